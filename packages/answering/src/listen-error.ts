import { isUnspecifiedAddress } from '@windrose/ip'
import type { ListenAddress } from './threads/thread-data.ts'

/** Error for an address on which the server cannot listen. It states why, and what to do. */
export class ListenError extends Error {
  readonly code: string
  readonly address: ListenAddress

  constructor(transport: 'udp' | 'tcp', address: ListenAddress, code: string) {
    super(`cannot listen on ${transport} ${formatListenAddress(address)}: ${explain(code, address)}`)
    this.name = 'ListenError'
    this.code = code
    this.address = address
  }
}

/** Formats an address with its port: `127.0.0.1:53`, `[::1]:53`. */
export function formatListenAddress({ address, family, port }: ListenAddress): string {
  return family === 6 ? `[${address}]:${port}` : `${address}:${port}`
}

function explain(code: string, { address, port }: ListenAddress): string {
  // One address is enough to be in the way of all: on Ubuntu 127.0.0.53, of systemd-resolved.
  const other = isUnspecifiedAddress(address) ? "list this machine's own addresses in" : 'choose another port with'
  switch (code) {
    case 'EADDRINUSE':
      return `address already in use (EADDRINUSE); stop it, or ${other} "listen". "ss -lunpt sport = :${port}" names it`
    case 'EACCES':
      return `permission denied for a port below 1024 (EACCES); grant CAP_NET_BIND_SERVICE, or choose a port from 1024 up`
    case 'EADDRNOTAVAIL':
      return 'this machine does not have that address (EADDRNOTAVAIL), and only the transport mmsg can wait for it; "ip address" lists those it has'
    case 'EAFNOSUPPORT':
      return 'the kernel has no support for this address family (EAFNOSUPPORT); leave the address out of "listen"'
    default:
      return `system error ${code}`
  }
}

/** The name of an errno that bind or socket may return on Linux. */
export function errnoCode(errno: number): string {
  return ERRNO_CODES[errno] ?? `errno ${errno}`
}

const ERRNO_CODES: Readonly<Record<number, string>> = {
  1: 'EPERM',
  13: 'EACCES',
  24: 'EMFILE',
  97: 'EAFNOSUPPORT',
  98: 'EADDRINUSE',
  99: 'EADDRNOTAVAIL',
}
