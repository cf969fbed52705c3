import { leafPools } from '@windrose/guarantees'
import type { Endpoint, Pool, Service } from '@windrose/steering'
import { type AddressFailure, AddressMeter } from './address-meter.ts'
import type { DoubtfulAddresses } from './client-meter.ts'
import type { CountedResults } from './counted-results.ts'

/** The meters of the endpoints that have failed lately, by the vantage of a view and the endpoint's id. */
export type AddressMeters = Map<string, { readonly meter: AddressMeter; usedAt: number }>

/** The inputs of one step that measures the failed share of a service's addresses. */
export interface AddressStep {
  readonly results: CountedResults
  readonly isOnTrial: (endpoint: string) => boolean
  readonly now: number
  readonly elapsedMs: number
}

/**
 * Measures how the checked addresses of one service have fared in one step. Unchecked ones always pass, as in the alarm for dead answers
 * (A5).
 */
export class ServiceAddresses {
  /** Those that fail anywhere, or lack results, by id. */
  readonly doubtful: Map<string, { readonly endpoint: Endpoint; readonly pool: Pool }> = new Map()
  /** The ids of the endpoints that answer only through `on_all_down`. */
  readonly lastResort: string[] = []
  /** The number of all endpoints. */
  readonly size: number = 0
  /** By site: the weight of the clean ones. */
  readonly #clean = new Map<string, number>()
  readonly #meters: AddressMeters
  readonly #step: AddressStep
  readonly #views = new Map<string | undefined, DoubtfulAddresses>()

  constructor(service: Service, meters: AddressMeters, step: AddressStep) {
    this.#meters = meters
    this.#step = step
    for (const pool of leafPools(service)) {
      let clean = 0
      for (const endpoint of pool.endpoints) {
        const { configuration, endpoints } = step.results.index
        if (configuration.endpoints[endpoint.index]!.lastResortOf?.includes(service.index))
          this.lastResort.push(endpoint.id)
        if (endpoints[endpoint.index]!.counting.length === 0) continue
        if (step.results.isClean(endpoint.index)) clean += endpoint.weight
        else this.doubtful.set(endpoint.id, { endpoint, pool })
      }
      this.size += pool.endpoints.length
      if (clean > 0) this.#clean.set(pool.siteName, (this.#clean.get(pool.siteName) ?? 0) + clean)
    }
  }

  /** Without a `viewer`, all vantages count. */
  seenBy(viewer?: string): DoubtfulAddresses {
    return this.#views.getOrInsertComputed(viewer, () => this.#measure(viewer))
  }

  #measure(viewer: string | undefined): DoubtfulAddresses {
    const { results, isOnTrial, now, elapsedMs } = this.#step
    const addresses = { failing: new Map<string, AddressFailure>(), unknown: [] as string[], kept: new Set<string>() }
    for (const [id, { endpoint, pool }] of this.doubtful) {
      const key = viewer === undefined ? id : `${viewer} ${id}`
      const meter = this.#meters.get(key)?.meter ?? new AddressMeter()
      const failure = isOnTrial(id) ? undefined : meter.step(endpoint.index, viewer, results, elapsedMs)
      if (failure === undefined) {
        addresses.unknown.push(id)
        continue
      }
      this.#meters.set(key, { meter, usedAt: now })
      if (failure.failed > 0) addresses.failing.set(id, failure)
      const { counting } = results.index.endpoints[endpoint.index]!
      if (pool.allWhileAnyUp && (failure.isUnreached || counting.some((i) => results.isDown(i)))) addresses.kept.add(id)
    }
    return addresses
  }

  /** By site: the share that would fail without steering. An address that has never worked may be a spare, and is left out. */
  ownShares(): ReadonlyMap<string, number> {
    const { failing, unknown } = this.seenBy()
    const weights = new Map(this.#clean)
    const failed = new Map<string, number>()
    const skipped = new Set(unknown)
    for (const [id, { endpoint, pool }] of this.doubtful) {
      const site = pool.siteName
      const weight = endpoint.weight
      if (weight === 0 || skipped.has(id) || failing.get(id)?.isUnreached) continue
      weights.set(site, (weights.get(site) ?? 0) + weight)
      failed.set(site, (failed.get(site) ?? 0) + weight * (failing.get(id)?.failed ?? 0))
    }
    return new Map(weights.entries().map(([site, weight]) => [site, (failed.get(site) ?? 0) / weight]))
  }
}
