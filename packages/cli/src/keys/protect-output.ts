import { fchmodSync, fstatSync } from 'node:fs'
import { printNote, surroundings } from '@windrose/terminal'

/**
 * Makes a file private if the secret is redirected into it. The shell usually creates the file of `> FILE` readable by everybody. One that
 * has content is a log, and keeps its mode.
 */
export function protectOutput(secret: 'token' | 'key'): void {
  const { stdout } = surroundings()
  if (!('fd' in stdout) || typeof stdout.fd !== 'number') return
  const output = fstatSync(stdout.fd)
  if (!output.isFile() || (output.mode & 0o004) === 0) return
  if (output.size === 0) {
    try {
      fchmodSync(stdout.fd, output.mode & 0o740)
      printNote('only the owner and the group of the output file can read it now')
      return
    } catch {
      // It belongs to another user, or its file system has no modes.
    }
  }
  printNote(`warning: the ${secret} goes to a world-readable file; run: chmod o-r FILE`)
}
