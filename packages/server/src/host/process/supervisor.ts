import { FDS_MAX, sendToUnix } from '@windrose/answering'
import { loadLibc } from '@windrose/system'

/** Messages from the server to systemd. */
export interface Supervisor {
  /** Queries are answered on these sockets. systemd keeps them during a restart if the unit allows it. */
  ready(sockets: readonly number[]): void
  /** systemd closes the sockets that it keeps. */
  forgetSockets(): void
  reloading(): void
  /** The reload is over. */
  reloaded(): void
  stopping(): void
  /** Another process continues in place of this one. */
  replacedBy(pid: number): void
}

export async function findSupervisor(): Promise<Supervisor> {
  const notify = await findSystemd()
  const forgetSockets = (): void => notify('FDSTOREREMOVE=1\nFDNAME=windrose')
  return {
    forgetSockets,
    ready: (sockets) => {
      notify('READY=1')
      // Keep only the present sockets.
      forgetSockets()
      for (let i = 0; i < sockets.length; i += FDS_MAX) {
        notify('FDSTORE=1\nFDNAME=windrose', sockets.slice(i, i + FDS_MAX))
      }
    },
    reloading: () => notify(`RELOADING=1\nMONOTONIC_USEC=${process.hrtime.bigint() / 1000n}`),
    reloaded: () => notify('READY=1'),
    stopping: () => notify('STOPPING=1'),
    replacedBy: (pid) => notify(`MAINPID=${pid}`),
  }
}

/** Descriptors that this process was started with. Programs that it starts do not inherit them. */
export function inheritedSockets(env: NodeJS.ProcessEnv = process.env): readonly number[] {
  const { LISTEN_PID: pid, LISTEN_FDS: count } = env
  for (const name of ['LISTEN_PID', 'LISTEN_FDS', 'LISTEN_FDNAMES']) delete env[name]
  if (pid !== String(process.pid) || count === undefined) return []
  return Array.from({ length: Number(count) || 0 }, (_, i) => FIRST_FD + i)
}

const FIRST_FD = 3

/** Notifies systemd, such as `READY=1` or `MAINPID=1234` (sd_notify(3)), or gives it sockets to keep. */
type Notify = (state: string, sockets?: readonly number[]) => void

/**
 * Returns a function that does nothing if no service manager listens. If a message cannot be sent, the server continues; systemd
 * then reports that the start timed out.
 */
async function findSystemd(): Promise<Notify> {
  const path = process.env['NOTIFY_SOCKET']
  if (path === undefined || path === '') return () => undefined
  const libc = await loadLibc()
  if ('problem' in libc) return () => undefined
  return (state, sockets = []) => {
    try {
      sendToUnix(libc, path, Buffer.from(state), sockets)
    } catch {
      // See above.
    }
  }
}

export async function notifySystemd(state: string): Promise<void> {
  const notify = await findSystemd()
  notify(state)
}
