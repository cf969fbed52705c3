import { leafPools } from '@windrose/guarantees'
import { type HealthTable, healthOf, isWorking, type Service } from '@windrose/steering'
import { maxOf } from '@windrose/system'
import type { AvoidedPool } from '../step-incidents.ts'

/** How long caches keep the answers of a service that name one site. */
interface CacheTime {
  /** When the answers expire that were given before the present ones, in epoch milliseconds. */
  readonly earlierUntil: number
  /** The longest TTL of the present answers; 0 if none names the site. */
  readonly ttlMs: number
}

/** For each site, how long answers with it may stay in caches. */
export type CacheTimes = ReadonlyMap<string, CacheTime>

/** Returns when all answers with a site expire that were given until `at`. Those of an earlier process may have had the longest TTL. */
export function cachedUntil(known: CacheTimes | undefined, service: Service, site: string, at: number): number {
  const { earlierUntil = 0, ttlMs = service.ttl.max * 1000 } = known?.get(site) ?? {}
  return ttlMs === 0 ? earlierUntil : Math.max(earlierUntil, at + ttlMs)
}

/** The cache times after a change of a service's answers. A TTL ends when the checks could change a verdict: see `limitLifetime`. */
export function followCacheTimes(
  known: CacheTimes | undefined,
  service: Service,
  {
    avoided,
    health,
    at,
  }: { readonly avoided: readonly AvoidedPool[]; readonly health: HealthTable; readonly at: number },
): CacheTimes {
  const { min, max } = service.ttl
  const times = new Map<string, CacheTime>()
  for (const pool of leafPools(service)) {
    const site = pool.siteName
    const cells = pool.endpoints.map(({ index }) => healthOf(health, index))
    // Endpoints that are down are in no answer beside others. A nested service has bounds of its own.
    const answered = cells.some(isWorking) ? cells.filter(isWorking) : cells
    const stability = service.pools.includes(pool) ? maxOf(answered.map((cell) => cell.stability)) : max
    const isOut = avoided.some((pool) => pool.site === site && pool.reach === 0)
    const ttlMs = Math.max(isOut ? 0 : 1000 * Math.max(1, min, Math.min(max, stability)), times.get(site)?.ttlMs ?? 0)
    times.set(site, { earlierUntil: cachedUntil(known, service, site, at), ttlMs })
  }
  return times
}
