import { WARM_MS } from '../../history.ts'
import { OUTSIDE } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import { askWithTtl } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { Staged } from './scene.ts'

interface Cache {
  addresses: readonly string[]
  expiresAt: number
}

/**
 * The truth of A9: the share of requests that fail at their first address. Each site has as many users as any other, behind resolvers
 * that ask any server, keep its answer for the TTL, and shuffle the addresses. Nothing here looks at a probe or a verdict.
 */
export class Users {
  readonly #service: Staged
  readonly #draw: RandomStream
  /** By site. `shares` has one value for each second of the timeline. */
  readonly #sites: ReadonlyMap<string, { readonly caches: readonly Cache[]; readonly shares: number[] }>

  constructor(service: Staged, sites: readonly string[], draw: RandomStream) {
    this.#service = service
    this.#draw = draw
    // Weighted answers are drawn, so longer TTLs need more resolvers for the same precision.
    const length = Math.max(MIN_RESOLVERS, (service.ttlSeconds ?? 0) / 2)
    const newCaches = (): Cache[] => Array.from({ length }, () => ({ addresses: [], expiresAt: 0 }))
    this.#sites = new Map(sites.map((site) => [site, { caches: newCaches(), shares: [0] }]))
  }

  readonly observe = (world: World): void => {
    const { now } = world.timeline
    if (now % 1000 !== 0) return
    const known = new Map<string, number>()
    const failingAt = (address: string): number =>
      known.get(address) ?? known.set(address, chanceToFail(world, address)).get(address)!
    for (const [site, { caches, shares }] of this.#sites) {
      const used = now < WARM_MS ? [] : caches
      for (const cache of used) if (cache.expiresAt <= now) this.#refresh(world, site, cache)
      shares.push(mean(used.map(({ addresses }) => (addresses.length === 0 ? 1 : mean(addresses.map(failingAt))))))
    }
  }

  /** The failed share between two times on the timeline, of the users at one site or of all. */
  failedShare(from: number, to: number, site?: string): number {
    if (site === undefined)
      return mean(
        this.#sites
          .keys()
          .map((client) => this.failedShare(from, to, client))
          .toArray(),
      )
    const indexAfter = (at: number): number => Math.max(0, Math.floor(at / 1000) + 1)
    return mean(this.#sites.get(site)!.shares.slice(indexAfter(from), indexAfter(to)))
  }

  /** The share that the users of the worst site have had at least, in each quarter of a time. */
  lastingShare(from: number, to: number): number {
    const quarterMs = (to - from) / 4
    const quartersAt = (site: string): number[] =>
      [0, 1, 2, 3].map((i) => this.failedShare(from + i * quarterMs, from + (i + 1) * quarterMs, site))
    return Math.max(...[...this.#sites.keys()].map((site) => Math.min(...quartersAt(site))))
  }

  /** A resolver whose server is silent serves the stale answer, and tries again a second later. */
  #refresh(world: World, site: string, cache: Cache): void {
    const answer = askWithTtl(world, this.#draw.pick(world.servers), this.#service.name, site)
    if (answer === undefined) return
    // The first answers have random ages, or all caches would expire together.
    const left = cache.expiresAt === 0 ? this.#draw.fraction() : 1
    cache.addresses = answer.addresses
    cache.expiresAt = world.timeline.now + left * answer.ttlSeconds * 1000
  }
}

const MIN_RESOLVERS = 15

function chanceToFail({ network }: World, address: string): number {
  return network.isUp(address) ? (network.grayFailureFor(OUTSIDE, address)?.share ?? 0) : 1
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / Math.max(1, values.length)
}
