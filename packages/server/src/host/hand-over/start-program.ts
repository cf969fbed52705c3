import { getSystemErrorMap } from 'node:util'
import type { Libc } from '@windrose/system'

/** A program with the standard streams and the environment of this process, which it outlives. */
export interface StartedProgram {
  readonly pid: number
  /** Its exit code or signal, in words; undefined while it runs. To be asked until it has ended. */
  end(): string | undefined
}

/**
 * Starts a program. Node's `spawn` forks, which copies the page tables of this process: meanwhile, and after it, the threads that
 * answer would wait for memory, 60 ms for each gigabyte. posix_spawn(3) copies nothing. Throws an error with the system's reason.
 */
export function spawnProgram(libc: Libc, [program = '', ...args]: readonly string[]): StartedProgram {
  const actions = new Uint8Array(STRUCT_OCTETS)
  libc.posix_spawn_file_actions_init(actions)
  // Node.js has marked them to be closed.
  for (const stream of [0, 1, 2]) libc.posix_spawn_file_actions_adddup2(actions, stream, stream)
  const attributes = new Uint8Array(STRUCT_OCTETS)
  libc.posix_spawnattr_init(attributes)
  libc.posix_spawnattr_setflags(attributes, POSIX_SPAWN_SETSID)
  const started = new Int32Array(1)
  const environment = Object.entries(process.env).map(([name, value]) => `${name}=${value}`)
  const errno = libc.posix_spawnp(
    started,
    program,
    actions,
    attributes,
    [program, ...args, null],
    [...environment, null],
  )
  if (errno !== 0) throw new Error(getSystemErrorMap().get(-errno)?.[1] ?? `error ${errno}`)
  const pid = started[0]!
  const status = new Int32Array(1)
  return {
    pid,
    end: () => {
      if (libc.waitpid(pid, status, WNOHANG) === 0) return undefined
      const signal = status[0]! & 0x7f
      return signal === 0 ? `code ${(status[0]! >> 8) & 0xff}` : `signal ${signal}`
    },
  }
}

/** More than the opaque structures have: 336 and 80 octets in glibc and musl. */
const STRUCT_OCTETS = 1024
const POSIX_SPAWN_SETSID = 0x80
const WNOHANG = 1
