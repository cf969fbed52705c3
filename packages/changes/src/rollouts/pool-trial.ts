import { type EndpointIndex, type Fleet, type IndexedEndpoint, stateOn } from '@windrose/fleet'
import { isUpState } from '@windrose/health'
import type { TrialLosses, TrialResult } from './client-trial.ts'

/**
 * Finds the pools that a revision leaves without an address that the `vantages` of its checks reach (C9). Make it just before the
 * revision is served.
 */
export class PoolTrial {
  readonly #fleet: Fleet
  /** The pools that this server could use, and those that were down for all. */
  readonly #usable = new Set<string>()
  readonly #down = new Set<string>()
  #named: { readonly of: EndpointIndex; readonly pools: readonly (readonly [string, Pool])[] } | undefined

  constructor(fleet: Fleet, wasUsable: (row: number) => boolean) {
    this.#fleet = fleet
    for (const [name, pool] of listPools(fleet)) {
      if (pool.some(({ index }) => wasUsable(index))) this.#usable.add(name)
      const record = fleet.verdicts.records.of(pool[0]!)
      // The votes would not do: the first server no longer votes on the earlier targets.
      if (!record.pool[record.family].passesChecks) this.#down.add(name)
    }
  }

  /** `results` are by row. Only endpoints that the revision has added or changed are `onTrial`. */
  poll(results: readonly TrialResult[], onTrial: ReadonlySet<number>, passive: ReadonlySet<number>): TrialLosses {
    const views = [...this.#fleet.votes.vantages.values()]
    const losses: TrialLosses['losses'][number][] = []
    let isWaiting = false
    for (const [name, pool] of this.#namedPools()) {
      if (pool.some(({ index }) => results[index] === 'healthy' || passive.has(index))) continue
      const tried = pool.filter(({ index }) => onTrial.has(index))
      // A new pool that nobody reaches has only spares.
      const isReached = tried.some((endpoint) => views.some((states) => isUpState(stateOn(endpoint, states))))
      if (!isReached && !this.#usable.has(name)) continue
      const rows = tried.flatMap(({ index }) => (results[index] === 'failing' ? index : []))
      if (tried.some(({ index }) => results[index] === 'unprobed')) isWaiting = true
      else if (rows.length > 0) losses.push({ text: `most vantages reach no ${name}`, rows })
    }
    return { losses, isWaiting }
  }

  #namedPools(): readonly (readonly [string, Pool])[] {
    const index = this.#fleet.endpointIndex
    if (this.#named?.of !== index) {
      const isNamed = ({ counting }: IndexedEndpoint): boolean => counting.some((i) => index.targets[i]!.check.vantages)
      const pools = [...listPools(this.#fleet)].filter(([name, pool]) => !this.#down.has(name) && pool.some(isNamed))
      this.#named = { of: index, pools }
    }
    return this.#named.pools
  }
}

/** The endpoints of one family that a pool can answer with. */
type Pool = readonly IndexedEndpoint[]

/** By a text such as `IPv6 address of pool web/fra`. */
function listPools({ endpointIndex: { endpoints, configuration }, verdicts }: Fleet): ReadonlyMap<string, Pool> {
  const serving = endpoints.filter(({ index }) => configuration.endpoints[index]!.endpoint.weight > 0)
  return Map.groupBy(serving, (endpoint) => {
    const { pool, family } = verdicts.records.of(endpoint)
    return `${family === 'ipv6' ? 'IPv6 ' : ''}address of pool ${pool.name}`
  })
}
