import { FDS_MAX, sendToUnix } from '@windrose/answering'
import { loadLibc } from '@windrose/system'

/** Messages from the server to systemd. */
export interface Supervisor {
  /** Queries are answered on these sockets. systemd keeps them during a restart if the unit allows it. */
  ready(sockets: readonly number[]): void
  /** This process is the main process of the unit now. It sends heartbeats until it ends or is replaced. */
  feedWatchdog(): void
  /** systemd closes the sockets that it keeps. */
  forgetSockets(): void
  reloading(): void
  /** The reload is over. */
  reloaded(): void
  stopping(): void
  /** Another process continues in place of this one. The watchdog stays on only if that process is known to feed it. */
  replacedBy(pid: number, feedsWatchdog: boolean): void
}

/** Connects to systemd. Without it, the messages go nowhere. */
export async function findSupervisor(): Promise<Supervisor> {
  const notify = await findSystemd()
  const forgetSockets = (): void => notify('FDSTOREREMOVE=1\nFDNAME=windrose')
  let heartbeats: NodeJS.Timeout | undefined
  return {
    forgetSockets,
    feedWatchdog: () => {
      heartbeats = startHeartbeats(notify)
    },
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
    replacedBy: (pid, feedsWatchdog) => {
      clearInterval(heartbeats)
      // A last heartbeat gives the next process the whole timeout. Its own heartbeats turn the watchdog on in any case.
      notify(`MAINPID=${pid}\n${feedsWatchdog ? 'WATCHDOG=1' : 'WATCHDOG_USEC=0'}`)
    },
  }
}

/**
 * Feeds the unit's watchdog, if it has one, from a timer of the main thread: systemd restarts a process whose event loop is stuck.
 * WATCHDOG_PID is ignored, because after a takeover it still names the first process.
 */
function startHeartbeats(notify: Notify): NodeJS.Timeout | undefined {
  const timeoutUs = Number(process.env['WATCHDOG_USEC'])
  if (!Number.isSafeInteger(timeoutUs) || timeoutUs <= 0) return undefined
  // A heartbeat never waits: a systemd that is stuck must not stall this thread.
  const beat = (): void => notify(`WATCHDOG=1\nWATCHDOG_USEC=${timeoutUs}`, [], false)
  beat()
  return setInterval(beat, Math.min(HEARTBEAT_MS, timeoutUs / 1000 / 2)).unref()
}

/** The timeout counts from the last heartbeat, so frequent ones leave nearly all of it for a long reload. */
const HEARTBEAT_MS = 2000

/** Descriptors that this process was started with. Programs that it starts do not inherit them. */
export function inheritedSockets(env: NodeJS.ProcessEnv = process.env): readonly number[] {
  const { LISTEN_PID: pid, LISTEN_FDS: count } = env
  for (const name of ['LISTEN_PID', 'LISTEN_FDS', 'LISTEN_FDNAMES']) delete env[name]
  if (pid !== String(process.pid) || count === undefined) return []
  return Array.from({ length: Number(count) || 0 }, (_, i) => FIRST_FD + i)
}

const FIRST_FD = 3

/** Notifies systemd, such as `READY=1` or `MAINPID=1234` (sd_notify(3)), or gives it sockets to keep. */
type Notify = (state: string, sockets?: readonly number[], mayWait?: boolean) => void

/**
 * Returns a function that does nothing if no service manager listens. If a message cannot be sent, the server continues; systemd
 * then reports that the start timed out.
 */
async function findSystemd(): Promise<Notify> {
  const path = process.env['NOTIFY_SOCKET']
  if (path === undefined || path === '') return () => undefined
  const libc = await loadLibc()
  if ('problem' in libc) return () => undefined
  return (state, sockets = [], mayWait = true) => {
    try {
      sendToUnix(libc, path, Buffer.from(state), sockets, mayWait)
    } catch {
      // See above.
    }
  }
}

/** For a process without sockets to keep, such as an agent: reports that it is ready, and feeds the watchdog from then on. */
export async function notifyReady(): Promise<void> {
  const notify = await findSystemd()
  notify('READY=1')
  startHeartbeats(notify)
}
