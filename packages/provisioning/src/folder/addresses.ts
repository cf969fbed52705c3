import { isPrivateAddress, readAddress } from '@windrose/ip'
import type { DesignedServer } from './member.ts'
import { withPort } from './read-answers.ts'

/** The port of the stores that `init` sets up. */
export const STORE_PORT = 6380

/** The port of the control API that `init` sets up. */
export const API_PORT = 8053

/** The port of the metrics that `init` sets up. */
export const METRICS_PORT = 9153

/** A server as it sees itself. Behind NAT it listens on its private addresses, and may not reach its public ones. */
export function fromInside(server: DesignedServer): DesignedServer {
  return {
    ...server,
    addresses: server.addresses.map((address) => ({ ...address, address: address.private ?? address.address })),
  }
}

/** The address at which other machines reach a server's store and control API. */
export function storeAddressOf(server: DesignedServer): string {
  return server.addresses[0]!.address
}

/** The address and port of a server's control API. */
export function apiOf(server: DesignedServer): string {
  return withPort(storeAddressOf(server), API_PORT)
}

/**
 * The address and port of a server's metrics. They need no token, so they get a private address of the server, or else loopback. NAT makes
 * an address public.
 */
export function metricsOf(server: DesignedServer): string {
  const own = fromInside(server).addresses.find((_, i) => isPrivateAddress(readAddress(server.addresses[i]!.address)!))
  return withPort(own?.address ?? '127.0.0.1', METRICS_PORT)
}

/** The URL of a server's store. */
export function storeUrl(server: DesignedServer): string {
  return `rediss://${withPort(storeAddressOf(server), STORE_PORT)}`
}
