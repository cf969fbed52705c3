import { isDeepStrictEqual } from 'node:util'
import type { Libc } from '@windrose/system'
import type { XdpAttachment } from './attachment.ts'
import { type MapEntries, readValue, replaceEntries } from './bpf.ts'
import { Detour, DetourReason } from './detours.ts'
import { AddressKey, filterKeys } from './filter-keys.ts'
import { filterRoutes, RouteKey } from './filter-routes.ts'
import { stackOn } from './network/links.ts'
import type { MachineNetwork } from './network/network-reader.ts'

/** Sets what the filter of an attachment takes. Each function but `takeNothing` throws a SocketError. */
export class FilterMaps {
  readonly #libc: Libc
  readonly #attachment: XdpAttachment
  /** By descriptor: what this process has written into a map. */
  readonly #written = new Map<number, MapEntries>()
  /** What the entries for routes were last made of. With thousands of routes, comparing is much cheaper than making them. */
  #routed: Parameters<typeof filterRoutes> | undefined

  constructor(libc: Libc, attachment: XdpAttachment) {
    this.#libc = libc
    this.#attachment = attachment
  }

  /** Fills the maps, so that the filter takes the queries for this machine. The attachment's interface must be in `network`. */
  takeQueries(network: MachineNetwork): void {
    const { index, addresses, routing } = this.#attachment
    const stack = stackOn(network.links.find((link) => link.index === index)!, network.links)
    const neighbours = network.neighbours.filter(({ link }) => stack.has(link))
    const routed: Parameters<typeof filterRoutes> = [{ groups: network.groups, neighbours }, stack]
    if (!this.#written.has(routing.routes) || !isDeepStrictEqual(routed, this.#routed)) {
      this.#write(routing.routes, RouteKey.octets, filterRoutes(...routed))
      this.#routed = routed
    }
    this.#write(addresses, AddressKey.octets, filterKeys(network, stack))
  }

  takeNothing(): void {
    this.#write(this.#attachment.addresses, AddressKey.octets, new Map())
  }

  /** The value for each DetourReason. */
  readDetours(): Buffer[] {
    const { detours } = this.#attachment.routing
    return Object.values(DetourReason).map((reason) => readValue(this.#libc, detours, reason, Detour.octets))
  }

  #write(map: number, keyOctets: number, entries: MapEntries): void {
    const before = this.#written.get(map)
    // After a failure its content is unknown.
    this.#written.delete(map)
    replaceEntries(this.#libc, map, keyOctets, entries, before)
    this.#written.set(map, entries)
  }
}
