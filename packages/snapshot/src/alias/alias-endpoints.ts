import type { Configuration } from '@windrose/config'
import type { ProbeTarget } from '@windrose/health'
import type { Snapshot } from '@windrose/nameserver'
import type { ZoneSet } from '@windrose/zone'
import type { CompiledEndpoint } from '../compiled-endpoint.ts'
import { confineAlias } from '../team-networks.ts'
import { aliasAddressesFor } from './alias-names.ts'
import { type ExpandedAlias, expandAlias } from './expand-alias.ts'
import {
  type AliasHealth,
  type FormerAddresses,
  type FoundAlias,
  keepFormerAddresses,
  NO_FORMER_ADDRESSES,
} from './former-addresses.ts'
import { traceAlias } from './trace-alias.ts'

/** Makes endpoints of the addresses that the aliases of one configuration have at present. */
export class AliasEndpoints {
  readonly configuration: Configuration
  readonly #aliases: readonly CompiledEndpoint[]
  readonly #probes: ReadonlyMap<string, ProbeTarget>
  /** The last result by row, with a text that is equal as long as the result is. */
  #last = new Map<number, ExpandedAlias & { readonly mark: string }>()

  /** The addresses in the last result, by the id of their alias. */
  #served: ReadonlyMap<string, readonly CompiledEndpoint[]>
  #former: FormerAddresses

  /** `before` is that of the last configuration. */
  constructor(configuration: Configuration, before?: AliasEndpoints) {
    this.#served = before === undefined ? new Map() : before.#served
    this.#former = before === undefined ? NO_FORMER_ADDRESSES : before.#former
    this.configuration = configuration
    this.#aliases = configuration.endpoints.filter(({ endpoint }) => endpoint.isAlias === true)
    this.#probes = new Map(
      this.#aliases.length === 0 ? [] : configuration.probeTargets.map((target) => [target.id, target]),
    )
  }

  /** Whether a former address is still served. Then `expand` must be called again. */
  get isWaiting(): boolean {
    return this.#former.kept.size > 0
  }

  /** The ids of the aliases that are served with addresses which their names no longer have. */
  get lastResorts(): readonly string[] {
    return [...this.#former.lastResorts.keys()]
  }

  /**
   * The aliases by row. Unchanged ones are the same objects as in the last result. Aliases of steered names are left out: those
   * have endpoints of their own.
   */
  expand(zones: ZoneSet, resolved: Snapshot['aliases'], health?: AliasHealth): ReadonlyMap<number, ExpandedAlias> {
    const named = this.#aliases.flatMap((configured): readonly FoundAlias[] => {
      const end = traceAlias(zones, configured.endpoint.target)
      if (end.kind === 'steered') return []
      if (end.kind === 'static') return [{ configured, addresses: end.addresses }]
      const known = aliasAddressesFor(resolved, end.name, this.configuration.sites[configured.site]?.clientSubnet)
      return [{ configured, addresses: known && { ...known, ttl: Math.min(known.ttl, end.ttl) } }]
    })
    const outsides = new Map<CompiledEndpoint, readonly string[]>()
    const confine = ({ configured, addresses: all }: FoundAlias): FoundAlias => {
      const { addresses, outside } = confineAlias(this.configuration, configured, all)
      if (outside.length > 0 && !outsides.has(configured)) outsides.set(configured, outside)
      return { configured, addresses }
    }
    const present = named.map(confine)
    const completed = health && keepFormerAddresses(present, this.#served, this.#former, health)
    this.#former = completed ?? NO_FORMER_ADDRESSES
    // The networks may have shrunk since a former address was served.
    const found = completed?.found.map(confine) ?? present
    const empty = found.filter(
      ({ addresses }) => addresses === undefined || addresses.ipv4.length + addresses.ipv6.length === 0,
    )
    const unusable = this.#findUnusable(new Set(empty.map(({ configured }) => configured)))
    const before = this.#last
    this.#last = new Map()
    for (const { configured, addresses } of found) {
      const row = configured.endpoint.index
      const last = before.get(row)
      const outside = outsides.get(configured)
      const mark = JSON.stringify([
        outside,
        unusable.has(configured),
        addresses?.ipv4.map(String),
        addresses?.ipv6.map(String),
        addresses?.ttl,
      ])
      const alias = unusable.has(configured)
        ? { ...configured, endpoint: { ...configured.endpoint, weight: 0 } }
        : configured
      if (last?.mark === mark) this.#last.set(row, last)
      else if (addresses === undefined) this.#last.set(row, { alias, addresses: [], probes: [], mark })
      else
        this.#last.set(row, {
          ...expandAlias(alias, addresses, (id) => this.#probes.get(id)!, this.configuration),
          ...(outside && { outside }),
          mark,
        })
    }
    this.#served = new Map(this.#last.values().map(({ alias, addresses }) => [alias.endpoint.id, addresses]))
    return this.#last
  }

  /** Aliases without an address are left out if their service has other endpoints. If not, the answer shows what is wrong. */
  #findUnusable(empty: ReadonlySet<CompiledEndpoint>): ReadonlySet<CompiledEndpoint> {
    if (empty.size === 0) return empty
    const usable = this.configuration.endpoints.filter(
      (configured) => configured.endpoint.weight > 0 && !empty.has(configured),
    )
    const services = new Set(usable.map(({ service }) => service))
    return new Set(empty.values().filter(({ service }) => services.has(service)))
  }
}
