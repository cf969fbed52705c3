import type { Libc } from '@windrose/system'
import type { HeldSockets } from '../sockets/held-sockets.ts'
import { F_DUPFD_CLOEXEC } from '../sockets/linux.ts'
import type { ListenAddress, ListenSocket } from '../threads/thread-data.ts'

/**
 * The listening TCP sockets. The accepting thread gets duplicates, so the sockets survive it: waiting connections are accepted by
 * the next thread, in this process or another. Without libc each thread binds its own.
 */
export class TcpSockets {
  readonly #libc: Libc | undefined
  #listen: readonly ListenSocket[]

  constructor(libc: Libc | undefined, listen: readonly ListenAddress[], held: HeldSockets) {
    this.#libc = libc
    this.#listen = listen.flatMap((place): ListenSocket[] => {
      const fds = held.take('tcp', place)
      return fds.length === 0 ? [place] : fds.map((fd) => ({ ...place, fd }))
    })
  }

  /** The sockets for a thread to listen on. The thread closes these duplicates. */
  copies(): readonly ListenSocket[] {
    return this.#listen.map(({ fd, ...place }) =>
      fd === undefined ? place : { ...place, fd: copyOf(this.#libc!, fd) },
    )
  }

  /** Keeps the sockets that a thread has bound. */
  keep(bound: readonly ListenSocket[]): void {
    this.#listen = bound.map(({ fd, ...place }, i) => {
      const own =
        this.#listen[i]?.fd ?? (fd === undefined || this.#libc === undefined ? undefined : copyOf(this.#libc, fd))
      return own === undefined ? place : { ...place, fd: own }
    })
  }

  get fds(): readonly number[] {
    return this.#listen.flatMap(({ fd }) => fd ?? [])
  }

  /** Closes the sockets. Call it before the thread stops accepting: otherwise clients would connect and get no answer. */
  close(): void {
    for (const fd of this.fds) this.#libc?.close(fd)
    this.#listen = []
  }
}

function copyOf(libc: Libc, fd: number): number {
  return libc.fcntl(fd, F_DUPFD_CLOEXEC, 0)
}
