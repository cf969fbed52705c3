import { isMissing } from '@windrose/answering'
import type { Server } from '@windrose/core'
import { THIS_SERVER } from '@windrose/fleet'
import type { SocketAddress } from '@windrose/ip'

/**
 * Reports each address of the listeners as a problem while the machine lacks it. Its sockets are bound all the same, so they
 * work as soon as it comes. A server that has no address for queries is not ready. Resolves after the first look.
 */
export async function watchAddresses(
  { host, fleet, readiness }: Server,
  all: readonly SocketAddress[],
  forQueries: readonly SocketAddress[],
): Promise<void> {
  const distinct = [...new Map(all.map((place) => [place.address, place])).values()]
  async function poll(): Promise<void> {
    const missing = new Set<string>()
    for (const place of distinct) if (await isMissing(place)) missing.add(place.address)
    const isDeaf = forQueries.every(({ address }) => missing.has(address))
    readiness.waitFor('addresses', () => (isDeaf ? 'DNS: this machine has none of the listen addresses' : undefined))
    const effect = isDeaf ? 'this server gets no queries' : 'this server answers on its other addresses'
    fleet.problems.set(
      'address_missing',
      [...missing].map((address) => ({
        level: isDeaf ? 'error' : 'warn',
        subject: address,
        about: THIS_SERVER,
        message: `listen address ${address} is missing on this machine: ${effect}`,
      })),
    )
  }
  host.clock.every(POLL_MS, () => void poll())
  await poll()
}

const POLL_MS = 2000
