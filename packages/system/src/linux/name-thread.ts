import type { Libc } from './libc.ts'

const PR_SET_NAME = 15

/** Names the calling thread for `top -H`, `ps -L` and /proc/PID/task. The kernel keeps 15 octets. */
export function nameThread(libc: Libc, name: string): void {
  const octets = new Uint8Array(new SharedArrayBuffer(16))
  octets.set(new TextEncoder().encode(name).subarray(0, 15))
  libc.prctl(PR_SET_NAME, libc.addressOf(octets))
}
