import type { Configuration } from '@windrose/config'
import type { ProbeTarget } from '@windrose/health'
import { printAddress } from '@windrose/ip'
import type { AliasAddresses, Snapshot } from '@windrose/nameserver'
import { type Family, Verdict } from '@windrose/steering'
import type { ZoneSet } from '@windrose/zone'
import { addressesFor } from './alias-names.ts'
import type { CompiledEndpoint } from './expand-alias.ts'
import { type ExpandedAlias, expandAlias } from './expand-alias.ts'
import { traceAlias } from './trace-alias.ts'

/** The present verdict of an endpoint; unknown if it is not served. */
export type VerdictOf = (id: string) => Verdict

/** Makes endpoints of the addresses that the aliases of one configuration have at present. */
export class AliasEndpoints {
  readonly configuration: Configuration
  /** Whether an old address is still served because its successors have no verdict yet. Then `expand` must be called again. */
  isWaiting = false
  readonly #aliases: readonly CompiledEndpoint[]
  readonly #probes: ReadonlyMap<string, ProbeTarget>
  /** The last result by row, with a text that is equal as long as the result is. */
  #last = new Map<number, ExpandedAlias & { readonly mark: string }>()

  constructor(configuration: Configuration) {
    this.configuration = configuration
    this.#aliases = configuration.endpoints.filter(({ endpoint }) => endpoint.isAlias === true)
    this.#probes = new Map(this.#aliases.length === 0 ? [] : configuration.probeTargets.map((one) => [one.id, one]))
  }

  /**
   * The aliases by row. Unchanged ones are the same objects as in the last result. Aliases of steered names are left out: those
   * have endpoints of their own.
   */
  expand(zones: ZoneSet, resolved: Snapshot['aliases'], verdictOf?: VerdictOf): ReadonlyMap<number, ExpandedAlias> {
    const found = this.#aliases.flatMap((configured) => {
      const end = traceAlias(zones, configured.endpoint.target)
      if (end.kind === 'steered') return []
      if (end.kind === 'static') return [{ configured, addresses: end.addresses }]
      const known = addressesFor(resolved, end.name, this.configuration.sites[configured.site]?.clientSubnet)
      return [{ configured, addresses: known && { ...known, ttl: Math.min(known.ttl, end.ttl) } }]
    })
    const empty = found.filter(
      ({ addresses }) => addresses === undefined || addresses.ipv4.length + addresses.ipv6.length === 0,
    )
    const unusable = this.#findUnusable(new Set(empty.map(({ configured }) => configured)))
    const before = this.#last
    this.#last = new Map()
    this.isWaiting = false
    for (const { configured, addresses: present } of found) {
      const row = configured.endpoint.index
      const last = before.get(row)
      const addresses = present && last && verdictOf ? this.#bridge(present, last, verdictOf) : present
      const mark = JSON.stringify([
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
      else this.#last.set(row, { ...expandAlias(alias, addresses, (id) => this.#probes.get(id)!), mark })
    }
    return this.#last
  }

  /** Aliases without an address are left out if their service has other endpoints. If not, the answer shows what is wrong. */
  #findUnusable(empty: ReadonlySet<CompiledEndpoint>): ReadonlySet<CompiledEndpoint> {
    if (empty.size === 0) return empty
    const usable = this.configuration.endpoints.filter((one) => one.endpoint.weight > 0 && !empty.has(one))
    const services = new Set(usable.map(({ service }) => service))
    return new Set([...empty].filter(({ service }) => services.has(service)))
  }

  /**
   * Keeps old addresses that are up while the present ones wait for their first verdict. Load balancers replace all their
   * addresses at once: without this, clients would move to another site each time.
   */
  #bridge(present: AliasAddresses, { alias, addresses: served }: ExpandedAlias, verdictOf: VerdictOf): AliasAddresses {
    if (alias.targets.length === 0) return present
    const bridge = (family: Family): readonly Uint8Array[] => {
      const ids = present[family].map((address) => `${alias.endpoint.id}/${printAddress(address)}`)
      const verdicts = ids.map(verdictOf)
      if (verdicts.includes(Verdict.up) || !verdicts.includes(Verdict.unknown)) return present[family]
      const kept = served.filter(({ endpoint: { kind, id } }) => kind === family && verdictOf(id) === Verdict.up)
      this.isWaiting ||= kept.length > 0
      return [...present[family], ...kept.map(({ endpoint }) => endpoint.target)]
    }
    return { ipv4: bridge('ipv4'), ipv6: bridge('ipv6'), ttl: present.ttl }
  }
}
