import { WARM_MS } from '../../history.ts'
import { JUDGE_MS } from '../../play.ts'
import type { RandomStream } from '../../random-stream.ts'
import { askWithTtl } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { InitService } from './init-fleet.ts'

/**
 * The demand, the capacities and the faults from SURGE_AT on. Lists of machines are in the order of the sites, and then of the addresses.
 */
export interface Surge {
  /** The load of the clients at each site. */
  readonly demand: readonly number[]
  /** The load that each machine can serve; by default 1. */
  readonly capacities?: readonly number[]
  /** A machine answers the excess with errors. One that collapses lets requests time out, and serves none at 1.5 times its capacity. */
  readonly collapses?: boolean
  /** The share of requests that each machine fails whatever its load, by the milliseconds since SURGE_AT. With 1 it is dead. */
  readonly faults?: (ms: number) => readonly number[]
  /** The faults are slow responses: probes time out, and users wait. */
  readonly sparesUsers?: boolean
  /** Half of the users keep their connections for CONNECTION_MS on average, unless their machine dies. */
  readonly keepsConnections?: boolean
}

/** When the surge of clients begins. */
export const SURGE_AT: number = WARM_MS + 20_000

/**
 * Users behind caching resolvers, and machines that fail by the load that these really bring (C11, C13). A second crowd lives through
 * the same faults with a fixed answer. The curves are assumptions, and nothing here looks at a probe or a verdict.
 */
export class Crowd {
  /** By address: when it could last fail a probe, and when a resolver was last taken away from it, although it is its usual one. */
  readonly failedAt: Map<string, number> = new Map()
  readonly leftAt: Map<string, number> = new Map()
  readonly #name: string
  readonly #addresses: readonly string[]
  readonly #surge: Surge
  readonly #draw: RandomStream
  readonly #caches: readonly Cache[][]
  readonly #steered: Fate = { overloads: [], failed: [] }
  readonly #fixed: Fate = { overloads: [], failed: [] }
  /** By machine: its load before the surge, and that of kept connections if all users kept theirs. */
  #usual: readonly number[] = []
  #kept: readonly number[] = []

  constructor({ name, pools }: InitService, surge: Surge, draw: RandomStream) {
    this.#name = name
    this.#addresses = pools.flat()
    this.#surge = surge
    this.#draw = draw
    this.#caches = surge.demand.map(() => Array.from({ length: RESOLVERS }, () => ({ addresses: [], expiresAt: 0 })))
  }

  readonly observe = (world: World): void => {
    const { now } = world.timeline
    if (now < WARM_MS) return
    const answered = this.#measureLoads(world)
    if (now < SURGE_AT) {
      this.#usual = this.#kept = answered
      return
    }
    const { collapses, sparesUsers, keepsConnections } = this.#surge
    const faults = this.#surge.faults?.(now - SURGE_AT) ?? []
    this.#serve(this.#fixed, this.#usual, faults)
    this.#serve(this.#steered, keepsConnections ? this.#withKept(answered, faults) : answered, faults)
    for (const [i, address] of this.#addresses.entries()) {
      const share = either(faults[i], this.#steered.overloads[i])
      const effect = faults[i] === 1 ? 'silence' : collapses || (sparesUsers && faults[i]) ? 'timeouts' : 'errors'
      world.network.grayFailures.set(address, { effect, share: share < NEGLIGIBLE ? 0 : share })
      if (share >= NEGLIGIBLE) this.failedAt.set(address, now)
    }
  }

  /** The failed share between two times after SURGE_AT. */
  failedShare(fromMs = 0, toMs: number = Number.POSITIVE_INFINITY): number {
    const some = this.#steered.failed.slice(fromMs / JUDGE_MS, toMs / JUDGE_MS)
    return sum(some) / Math.max(1, some.length)
  }

  /** The failed share times its duration so far, with windrose and with a fixed answer. */
  get secondsLost(): { readonly steered: number; readonly fixed: number } {
    const secondsOf = ({ failed }: Fate): number => (sum(failed) * JUDGE_MS) / 1000
    return { steered: secondsOf(this.#steered), fixed: secondsOf(this.#fixed) }
  }

  #serve({ overloads, failed }: Fate, loads: readonly number[], faults: readonly number[]): void {
    const { capacities, collapses, sparesUsers } = this.#surge
    const failing = loads.map((load, i) => {
      const use = load / (capacities?.[i] ?? 1)
      const before = overloads[i] ?? 0
      const aim = use <= 1 ? 0 : 1 - (collapses ? Math.max(0, 3 - 2 * use) : 1) / use
      overloads[i] = before + ((aim - before) * JUDGE_MS) / QUEUE_MS
      return load * either(sparesUsers ? 0 : faults[i], overloads[i])
    })
    failed.push(sum(failing) / sum(loads))
  }

  /** A user whose connection ends takes the address that its resolver has now. */
  #withKept(answered: readonly number[], faults: readonly number[]): readonly number[] {
    const staying = this.#kept.map((load, i) => (faults[i] === 1 ? 0 : load * (1 - JUDGE_MS / CONNECTION_MS)))
    const connecting = 1 - sum(staying) / sum(answered)
    this.#kept = staying.map((load, i) => load + connecting * answered[i]!)
    return answered.map((load, i) => (load + this.#kept[i]!) / 2)
  }

  #measureLoads(world: World): readonly number[] {
    const loads = this.#addresses.map(() => 0)
    for (const [site, demand] of this.#surge.demand.entries()) {
      for (const [subnet, cache] of this.#caches[site]!.entries()) {
        if (cache.expiresAt <= world.timeline.now) this.#refresh(world, cache, site, subnet)
        for (const address of cache.addresses)
          loads[this.#addresses.indexOf(address)]! += demand / RESOLVERS / cache.addresses.length
      }
    }
    return loads
  }

  #refresh(world: World, cache: Cache, site: number, subnet: number): void {
    const { servers, layout, timeline } = world
    const answer = askWithTtl(world, this.#draw.pick(servers), this.#name, layout.sites[site]!, 'ipv4', subnet)
    if (answer === undefined) return
    // The first answers have even ages, or all caches would expire together.
    cache.expiresAt = timeline.now + (cache.usual ? 1 : (subnet + 1) / RESOLVERS) * answer.ttlSeconds * 1000
    cache.usual ??= answer.addresses
    for (const address of cache.usual)
      if (cache.addresses.includes(address) && !answer.addresses.includes(address))
        this.leftAt.set(address, timeline.now)
    cache.addresses = answer.addresses
  }
}

interface Cache {
  usual?: readonly string[]
  addresses: readonly string[]
  expiresAt: number
}

interface Fate {
  /** By machine: the share that fails by overload. Queues fill and empty within QUEUE_MS. */
  readonly overloads: number[]
  /** The share of all requests that have failed, for each step of the judges since SURGE_AT. */
  readonly failed: number[]
}

/** The chance that at least one of two independent failures happens. */
function either(a = 0, b = 0): number {
  return 1 - (1 - a) * (1 - b)
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}

/** Each has a network of its own, because steering moves a part of the clients by their networks. */
const RESOLVERS = 90
const QUEUE_MS = 3000
const CONNECTION_MS = 180_000
const NEGLIGIBLE = 0.001
