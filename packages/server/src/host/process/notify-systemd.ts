import { sendToUnix } from '@windrose/answering'
import { loadLibc } from '@windrose/system'

/** Notifies systemd, such as `READY=1` or `MAINPID=1234` (sd_notify(3)), or gives it sockets to keep. */
export type Notify = (state: string, sockets?: readonly number[]) => void

/**
 * Returns a function that does nothing if no service manager listens. If a message cannot be sent, the server continues; systemd
 * then reports that the start timed out.
 */
export async function findSystemd(): Promise<Notify> {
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
