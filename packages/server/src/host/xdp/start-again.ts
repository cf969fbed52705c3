import { setCloseOnExec } from '@windrose/answering'
import type { Libc } from '@windrose/system'
import { inheritedSockets } from '../process/supervisor.ts'

/**
 * Replaces the program of this process by a new run of itself, with the same pid, arguments and streams. It keeps the sockets from
 * systemd and `fds`. Returns only if that fails.
 */
export function startAgain(libc: Libc, fds: readonly number[], more: Readonly<Record<string, string>>): void {
  const environment = { ...process.env, ...more }
  const kept = [0, 1, 2, ...inheritedSockets({ ...environment }), ...fds]
  setCloseOnExec(libc, kept, false)
  const args = [process.execPath, ...process.execArgv, ...process.argv.slice(1), null]
  libc.execve(process.execPath, args, [...Object.entries(environment).map(([name, value]) => `${name}=${value}`), null])
  setCloseOnExec(libc, kept, true)
}
