import { readFileSync } from 'node:fs'
import type { Host } from '@windrose/core'
import { COMMIT, VERSION } from '../../version.ts'

/**
 * A text that is unique to a process: `PID START BOOT`. START and BOOT are empty if /proc does not show them: then only the pid is left,
 * which a later process may have too.
 */
export function describeProcess(pid: number): string {
  // The command in the second field may contain spaces and brackets; the start time is the 20th field after it.
  const stat = read(`/proc/${pid}/stat`)
  const start = stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19] ?? ''
  return `${pid} ${start} ${read('/proc/sys/kernel/random/boot_id').trim()}\n`
}

/**
 * Whether the process with this description lives. It may have seen less of /proc than this one, or more: the service of systemd
 * sees no boot id, a shell does. So only what both know is compared.
 */
export function isProcessRunning(description: string): boolean {
  const pid = Number.parseInt(description, 10)
  try {
    process.kill(pid, 0)
  } catch (error) {
    // A process of another user that /proc hides did not write a description that this user can read.
    if ((error as NodeJS.ErrnoException).code !== 'EPERM' || read(`/proc/${pid}/stat`) === '') return false
  }
  const now = describeProcess(pid).trim().split(' ')
  return description
    .trim()
    .split(' ')
    .every((part, i) => !part || !now[i] || part === now[i])
}

function read(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return ''
  }
}

/** The version, the commit and the start of this process. */
export const THIS_PROCESS: Host['process'] = {
  version: VERSION,
  commit: COMMIT,
  pid: process.pid,
  startedAt: performance.timeOrigin,
}
