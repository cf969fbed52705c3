import type { Draw } from '../../draw.ts'
import { WARM_MS } from '../../history.ts'
import { JUDGE_MS } from '../../play.ts'
import { askWithTtl } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { InitService } from './init-fleet.ts'

/** Loads are shares of what one pool can serve. Lists are in the order of the sites. */
export interface Surge {
  /** The load of the clients at each site, from SURGE_AT on. Before, none is above QUIET. */
  readonly demand: readonly number[]
  /** A pool answers the excess with errors. One that collapses lets requests time out, and serves none at 1.5 times its capacity. */
  readonly collapses?: boolean
  /** The share of requests that each pool fails whatever its load, by the milliseconds since SURGE_AT. With 1 it is dead. */
  readonly faults?: (ms: number) => readonly number[]
}

export const SURGE_AT: number = WARM_MS + 20_000

/**
 * Users behind caching resolvers, and pools that fail by the load that these really bring (C11). Each pool has one address. The curves
 * are assumptions, and nothing here looks at a probe or a verdict.
 */
export class Crowd {
  /** The share of all requests that have failed, for each step of the judges since SURGE_AT. */
  readonly failed: number[] = []
  readonly #service: InitService
  readonly #surge: Surge
  readonly #draw: Draw
  readonly #caches: readonly Cache[][]
  /** By pool: the share that fails by overload. Queues fill and empty within QUEUE_MS. */
  readonly #overloads: number[]

  constructor(service: InitService, surge: Surge, draw: Draw) {
    this.#service = service
    this.#surge = surge
    this.#draw = draw
    this.#caches = surge.demand.map(() => Array.from({ length: RESOLVERS }, () => ({ addresses: [], expiresAt: 0 })))
    this.#overloads = service.pools.map(() => 0)
  }

  readonly observe = (world: World): void => {
    const { now } = world.timeline
    if (now < WARM_MS) return
    const { collapses = false, faults } = this.#surge
    const loads = this.#measureLoads(world)
    const failing = loads.map((load, i) => {
      const aim = load <= 1 ? 0 : 1 - (collapses ? Math.max(0, 3 - 2 * load) : 1) / load
      this.#overloads[i]! += ((aim - this.#overloads[i]!) * JUDGE_MS) / QUEUE_MS
      const fault = now < SURGE_AT ? 0 : (faults?.(now - SURGE_AT)[i] ?? 0)
      const share = Math.max(fault, this.#overloads[i]!)
      const effect = fault === 1 ? 'silence' : collapses ? 'timeouts' : 'errors'
      world.network.grayFailures.set(this.#service.pools[i]![0]!, { effect, share })
      return share * load
    })
    if (now > SURGE_AT) this.failed.push(sum(failing) / sum(loads))
  }

  /** The failed share between two times after SURGE_AT. */
  failedShare(fromMs = 0, toMs: number = Number.POSITIVE_INFINITY): number {
    const some = this.failed.slice(fromMs / JUDGE_MS, toMs / JUDGE_MS)
    return sum(some) / Math.max(1, some.length)
  }

  #measureLoads(world: World): readonly number[] {
    const { now } = world.timeline
    const { name, pools } = this.#service
    const loads = pools.map(() => 0)
    for (const [site, most] of this.#surge.demand.entries()) {
      const demand = now < SURGE_AT ? Math.min(QUIET, most) : most
      for (const cache of this.#caches[site]!) {
        const answer =
          cache.expiresAt > now
            ? undefined
            : askWithTtl(world, this.#draw.pick(world.servers), name, world.layout.sites[site]!)
        if (answer !== undefined) {
          // The first answers have random ages, or all caches would expire together.
          cache.expiresAt = now + (cache.expiresAt === 0 ? this.#draw.fraction() : 1) * answer.ttlSeconds * 1000
          cache.addresses = answer.addresses
        }
        for (const address of cache.addresses)
          loads[pools.findIndex((pool) => pool.includes(address))]! += demand / RESOLVERS / cache.addresses.length
      }
    }
    return loads
  }
}

interface Cache {
  addresses: readonly string[]
  expiresAt: number
}

function sum(values: readonly number[]): number {
  return values.reduce((total, one) => total + one, 0)
}

const QUIET = 0.6
const RESOLVERS = 30
const QUEUE_MS = 3000
