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

export interface AliasHealth {
  /** The present verdict of an address of an alias; unknown if it is not served. */
  readonly verdictOf: (id: string) => Verdict
  /** Whether a service has an endpoint up that is of no alias. */
  readonly hasOthersUp: (service: string) => boolean
  /** Monotonic milliseconds. */
  readonly now: number
}

/** Makes endpoints of the addresses that the aliases of one configuration have at present. */
export class AliasEndpoints {
  readonly configuration: Configuration
  /** Whether an old address is still served because no successor is up yet. Then `expand` must be called again. */
  isWaiting = false
  readonly #aliases: readonly CompiledEndpoint[]
  readonly #probes: ReadonlyMap<string, ProbeTarget>
  /** The last result by row, with a text that is equal as long as the result is. */
  #last = new Map<number, ExpandedAlias & { readonly mark: string }>()

  /** The addresses in the last result, by the id of their alias. */
  #served: ReadonlyMap<string, readonly CompiledEndpoint[]>
  /** Since when aliases have their old addresses as a last resort, by id. */
  #lastResorts: ReadonlyMap<string, number>

  /** `before` is that of the last configuration. */
  constructor(configuration: Configuration, before?: AliasEndpoints) {
    this.#served = before === undefined ? new Map() : before.#served
    this.#lastResorts = before === undefined ? new Map() : before.#lastResorts
    this.configuration = configuration
    this.#aliases = configuration.endpoints.filter(({ endpoint }) => endpoint.isAlias === true)
    this.#probes = new Map(this.#aliases.length === 0 ? [] : configuration.probeTargets.map((one) => [one.id, one]))
  }

  /** The ids of the aliases that are served with addresses which their names no longer have. */
  get lastResorts(): readonly string[] {
    return [...this.#lastResorts.keys()]
  }

  /**
   * The aliases by row. Unchanged ones are the same objects as in the last result. Aliases of steered names are left out: those
   * have endpoints of their own.
   */
  expand(zones: ZoneSet, resolved: Snapshot['aliases'], health?: AliasHealth): ReadonlyMap<number, ExpandedAlias> {
    const present = this.#aliases.flatMap((configured): readonly Found[] => {
      const end = traceAlias(zones, configured.endpoint.target)
      if (end.kind === 'steered') return []
      if (end.kind === 'static') return [{ configured, addresses: end.addresses }]
      const known = addressesFor(resolved, end.name, this.configuration.sites[configured.site]?.clientSubnet)
      return [{ configured, addresses: known && { ...known, ttl: Math.min(known.ttl, end.ttl) } }]
    })
    this.isWaiting = false
    const found = health === undefined ? present : this.#bridge(present, health)
    const empty = found.filter(
      ({ addresses }) => addresses === undefined || addresses.ipv4.length + addresses.ipv6.length === 0,
    )
    const unusable = this.#findUnusable(new Set(empty.map(({ configured }) => configured)))
    const before = this.#last
    this.#last = new Map()
    for (const { configured, addresses } of found) {
      const row = configured.endpoint.index
      const last = before.get(row)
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
    this.#served = new Map([...this.#last.values()].map(({ alias, addresses }) => [alias.endpoint.id, addresses]))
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
   * Keeps old addresses that are up while no present one is. Load balancers replace all their addresses at once: until the new ones
   * have a verdict, clients would move to another site each time. After that the old ones are a last resort, because the resolver
   * may be wrong.
   */
  #bridge(found: readonly Found[], health: AliasHealth): readonly Found[] {
    const { verdictOf, now } = health
    const verdictsOf = ({ configured, addresses }: Found, family: Family): readonly Verdict[] =>
      (addresses?.[family] ?? []).map((address) => verdictOf(`${configured.endpoint.id}/${printAddress(address)}`))
    const isUp = (one: Found): boolean =>
      one.configured.endpoint.weight > 0 && FAMILIES.some((family) => verdictsOf(one, family).includes(Verdict.up))
    const upServices = new Set(found.filter(isUp).map(({ configured }) => configured.service))
    const before = this.#lastResorts
    const lastResorts = new Map<string, number>()
    this.#lastResorts = lastResorts
    return found.map((one) => {
      const { configured, addresses: present } = one
      const { id } = configured.endpoint
      if (present === undefined || configured.targets.length === 0) return one
      const since = before.get(id) ?? now
      const isNeeded = (): boolean =>
        now - since < LAST_RESORT_MS &&
        !upServices.has(configured.service) &&
        !health.hasOthersUp(this.configuration.services[configured.service]!.name)
      const bridge = (family: Family): readonly Uint8Array[] => {
        const verdicts = verdictsOf(one, family)
        if (verdicts.includes(Verdict.up)) return present[family]
        const isNew = verdicts.includes(Verdict.unknown)
        const old = this.#served.get(id) ?? []
        const named = new Set(present[family].map(printAddress))
        // A last resort that nobody can check for a while would not come back.
        const isGood = (verdict: Verdict): boolean =>
          verdict === Verdict.up || (before.has(id) && verdict !== Verdict.down)
        const kept = old.filter(
          ({ endpoint }) =>
            endpoint.kind === family && isGood(verdictOf(endpoint.id)) && !named.has(printAddress(endpoint.target)),
        )
        if (kept.length === 0 || !(isNew || isNeeded())) return present[family]
        if (!isNew || before.has(id)) lastResorts.set(id, since)
        this.isWaiting = true
        return [...present[family], ...kept.map(({ endpoint }) => endpoint.target)]
      }
      return { configured, addresses: { ipv4: bridge('ipv4'), ipv6: bridge('ipv6'), ttl: present.ttl } }
    })
  }
}

interface Found {
  readonly configured: CompiledEndpoint
  readonly addresses: AliasAddresses | undefined
}

const FAMILIES: readonly Family[] = ['ipv4', 'ipv6']
const LAST_RESORT_MS = 86_400_000
