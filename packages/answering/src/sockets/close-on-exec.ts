import type { Libc } from '@windrose/system'
import { F_SETFD, FD_CLOEXEC } from './linux.ts'

/** Sets whether descriptors are closed when a program is executed. If not, the programs that checks start inherit them. */
export function setCloseOnExec(libc: Libc, fds: readonly number[], isClosed: boolean): void {
  for (const fd of fds) libc.fcntl(fd, F_SETFD, isClosed ? FD_CLOEXEC : 0)
}
