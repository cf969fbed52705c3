import type { PlannedLoadBody, PlannedLossBody } from '@windrose/api'
import { listDependants } from '@windrose/fleet'
import { cellVerdict, DRAINED, type Service, Verdict } from '@windrose/steering'
import type { Side } from '../side.ts'
import type { SteeredPair } from './plan-names.ts'

/** By service index, then by what follows its name (nothing, ` over IPv6`, ` in country:DE`): the sites that can serve them. */
type Supports = readonly ReadonlyMap<string, ReadonlySet<string>>[]

/** Compares on which sites the clients of each service can fall back, before and after a change. */
export class Fallbacks {
  readonly #sides: readonly [Side, Side]
  readonly #before: Supports
  readonly #after: Supports

  constructor(before: Side, after: Side) {
    this.#sides = [before, after]
    this.#before = supportsOf(before)
    this.#after = supportsOf(after)
  }

  /** The clients that have no healthy endpoint after the change, but had one before, or are new. */
  unserved(before: Service | undefined, after: Service): readonly string[] {
    return this.#compare(before, after).flatMap(({ clients, had, has }) =>
      has.size === 0 && had?.size !== 0 ? [clients] : [],
    )
  }

  /** The sites and risk groups whose loss is survived before the change, but not after it. `loads` has all sites with a capacity. */
  losses(pairs: readonly SteeredPair[], loads: readonly PlannedLoadBody[]): readonly PlannedLossBody[] {
    const [before, after] = this.#sides
    const compared = pairs.flatMap((pair) =>
      pair.before && pair.after ? this.#compare(pair.before, pair.after).filter(({ has }) => has.size > 0) : [],
    )
    const lostBefore = new Map(lossesOf(before))
    const [servedBefore, servedAfter] = [servingSites(this.#before), servingSites(this.#after)]
    return lossesOf(after).flatMap(([of, sites]) => {
      const were = lostBefore.get(of) ?? sites
      const hurt = compared.filter(({ had, has }) => isWithin(has, sites) && !isWithin(had!, were))
      const isOverCapacity =
        lacksRoom(after, servedAfter, sites, loads) && !lacksRoom(before, servedBefore, were, loads)
      const unserved = [...new Set(hurt.map(({ clients }) => clients))]
      return unserved.length > 0 || isOverCapacity ? [{ of, unserved, isOverCapacity }] : []
    })
  }

  #compare(before: Service | undefined, after: Service) {
    const were = before && this.#before[before.index]!
    const are = this.#after[after.index]!
    // A fence that is new takes clients that all sites served. A family that is gone has no site left.
    const parts = new Set([...are.keys(), ...(were?.has(IPV6) && !this.#hasIpv6(after) ? [IPV6] : [])])
    return [...parts].map((part) => ({
      clients: after.name + part,
      had: were?.get(part) ?? were?.get(''),
      has: are.get(part) ?? NO_SITES,
    }))
  }

  #hasIpv6({ pools }: Service): boolean {
    return pools.some(
      ({ endpoints, nested }) =>
        endpoints.some(({ kind, weight }) => kind !== 'ipv4' && weight > 0) ||
        (nested !== undefined && this.#hasIpv6(nested.service)),
    )
  }
}

const IPV6 = ' over IPv6'
const NO_SITES: ReadonlySet<string> = new Set()

function supportsOf({ configuration, snapshot: { health } }: Side): Supports {
  const { services, sites, endpoints } = configuration
  const isInService = (index: number): boolean =>
    cellVerdict(health.cells[index]!) !== Verdict.down && (health.cells[index]! & DRAINED) === 0
  const supports = services.map(() => new Map<string, ReadonlySet<string>>())
  for (const { part, service, endpoints: some } of listDependants(configuration)) {
    const serving = some.filter(isInService).map((index) => sites[endpoints[index]!.site]?.name ?? '')
    supports[service]!.set(part, new Set(serving))
  }
  return supports
}

function servingSites(supports: Supports): ReadonlySet<string> {
  return new Set(supports.flatMap((parts) => [...(parts.get('') ?? [])]))
}

function lossesOf({ configuration: { sites } }: Side): readonly (readonly [string, readonly string[]])[] {
  const groups = [...new Set(sites.flatMap(({ riskGroups }) => riskGroups))].map((group) => {
    const members = sites.filter(({ riskGroups }) => riskGroups.includes(group)).map(({ name }) => name)
    return [`risk group ${group}`, members] as const
  })
  return [...sites.map(({ name }) => [name, [name]] as const), ...groups]
}

function isWithin(sites: ReadonlySet<string>, lost: readonly string[]): boolean {
  return sites.size <= lost.length && [...sites].every((site) => lost.includes(site))
}

/** Whether the present load is more than the remaining sites take together. False if capacities are missing or not comparable. */
function lacksRoom(
  { configuration: { sites } }: Side,
  serving: ReadonlySet<string>,
  lost: readonly string[],
  loads: readonly PlannedLoadBody[],
): boolean {
  const left = sites.filter(({ name }) => serving.has(name) && !lost.includes(name)).map(({ capacity }) => capacity)
  const unit = left[0]?.unit
  if (unit === undefined || left.some((capacity) => capacity?.unit !== unit)) return false
  const load = loads.reduce((sum, one) => sum + (one.unit === unit ? (one.before ?? 0) : 0), 0)
  return load > left.reduce((sum, capacity) => sum + capacity!.value, 0)
}
