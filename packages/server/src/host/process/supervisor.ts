import { FDS_MAX } from '@windrose/answering'
import { findSystemd } from './notify-systemd.ts'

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
  const say = await findSystemd()
  const forgetSockets = (): void => say('FDSTOREREMOVE=1\nFDNAME=windrose')
  return {
    forgetSockets,
    ready: (sockets) => {
      say('READY=1')
      // Keep only the present sockets.
      forgetSockets()
      for (let i = 0; i < sockets.length; i += FDS_MAX) {
        say('FDSTORE=1\nFDNAME=windrose', sockets.slice(i, i + FDS_MAX))
      }
    },
    reloading: () => say(`RELOADING=1\nMONOTONIC_USEC=${process.hrtime.bigint() / 1000n}`),
    reloaded: () => say('READY=1'),
    stopping: () => say('STOPPING=1'),
    replacedBy: (pid) => say(`MAINPID=${pid}`),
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
