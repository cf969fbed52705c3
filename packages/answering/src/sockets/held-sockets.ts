import { isUnspecifiedAddress } from '@windrose/ip'
import type { Libc } from '@windrose/system'
import type { ListenAddress } from '../threads/thread-data.ts'
import * as linux from './linux.ts'
import { F_SETFD, FD_CLOEXEC } from './linux.ts'
import { bindTcpFreely, isMissing } from './missing-address.ts'
import { readSockaddr, SOCKADDR_OCTETS } from './socket-address.ts'
import { sharedOctets } from './udp-socket.ts'

/** A socket that is bound, and that no listener has taken yet. */
interface HeldSocket extends ListenAddress {
  readonly fd: number
  readonly kind: 'udp' | 'tcp'
}

/**
 * Sockets that the process inherits, from the server that it replaces or from systemd. The kernel reports their type and address,
 * so it does not matter where they come from. Each is used by the thread that listens on its address. TCP sockets for missing
 * addresses take the same way, because Node cannot bind them.
 */
export class HeldSockets {
  #left: readonly HeldSocket[]
  readonly #libc: Libc | undefined

  constructor(libc?: Libc, fds: readonly number[] = []) {
    this.#libc = libc
    this.#left = libc === undefined ? [] : fds.flatMap((fd) => identify(libc, fd) ?? [])
  }

  has(wanted: ListenAddress): boolean {
    return this.#left.some((held) => isAt(held, wanted))
  }

  /** Binds and holds a TCP socket if the machine lacks this address. Does nothing without libc. Throws a ListenError. */
  async bindIfMissing(wanted: ListenAddress): Promise<void> {
    if (this.#libc === undefined || this.has(wanted) || !(await isMissing(wanted))) return
    this.#left = [...this.#left, { ...wanted, kind: 'tcp', fd: bindTcpFreely(this.#libc, wanted) }]
  }

  /** The sockets that are not for `wanted`. */
  except(wanted: readonly ListenAddress[]): readonly HeldSocket[] {
    return this.#left.filter((held) => !wanted.some((place) => isAt(held, place)))
  }

  /** The socket that keeps this address from being bound: one of the two stands for all addresses of the machine. */
  inTheWayOf(wanted: ListenAddress): ListenAddress | undefined {
    if (this.has(wanted)) return undefined
    const others = this.#left.filter(({ port, family }) => port === wanted.port && family === wanted.family)
    return others.find(({ address }) => isUnspecifiedAddress(address) || isUnspecifiedAddress(wanted.address))
  }

  /** Removes and returns the descriptors of the sockets bound to this address. The caller must close them. */
  take(kind: HeldSocket['kind'], wanted: ListenAddress): readonly number[] {
    const taken = this.#left.filter((held) => held.kind === kind && isAt(held, wanted))
    this.#left = this.#left.filter((held) => !taken.includes(held))
    return taken.map(({ fd }) => fd)
  }

  /** Closes the sockets that are left, except those for `wanted`. Returns whether there were any. */
  closeExcept(wanted: readonly ListenAddress[]): boolean {
    const rest = this.except(wanted)
    for (const { fd } of rest) this.#libc?.close(fd)
    this.#left = this.#left.filter((held) => !rest.includes(held))
    return rest.length > 0
  }
}

function isAt(held: ListenAddress, { address, port }: ListenAddress): boolean {
  return held.address === address && held.port === port
}

function identify(libc: Libc, fd: number): HeldSocket | undefined {
  const octets = sharedOctets(SOCKADDR_OCTETS + 8)
  const view = new DataView(octets.buffer)
  const base = libc.addressOf(octets)
  const type = base + BigInt(SOCKADDR_OCTETS)
  const length = base + BigInt(SOCKADDR_OCTETS + 4)
  view.setUint32(SOCKADDR_OCTETS + 4, SOCKADDR_OCTETS, true)
  const bound = libc.getsockname(fd, base, length) === 0 ? readSockaddr(octets) : undefined
  if (bound === undefined) return undefined
  // Do not pass the socket on to programs that health checks start.
  setCloseOnExec(libc, [fd], true)
  view.setUint32(SOCKADDR_OCTETS + 4, 4, true)
  libc.getsockopt(fd, linux.SOL_SOCKET, linux.SO_TYPE, type, length)
  return { fd, kind: view.getUint32(SOCKADDR_OCTETS, true) === linux.SOCK_STREAM ? 'tcp' : 'udp', ...bound }
}

/** Sets whether descriptors are closed when a program is executed. If not, the programs that checks start inherit them. */
export function setCloseOnExec(libc: Libc, fds: readonly number[], isClosed: boolean): void {
  for (const fd of fds) libc.fcntl(fd, F_SETFD, isClosed ? FD_CLOEXEC : 0)
}
