import type { HealthTable } from '../health/health-table.ts'
import { healthOf } from '../health/health-table.ts'
import type { PoolState } from '../health/pool-state.ts'
import { endpointsByRank } from '../health/sort-by-health.ts'
import type { Tier } from '../policies/tier.ts'
import type { Endpoint, Service } from '../service.ts'
import type { Choice } from './choice.ts'

/** How long a decision is good for, and which endpoint limits it. */
export interface Lifetime {
  /** Seconds, an integer within the service's bounds. */
  readonly ttl: number
  /** Seconds until checks could first change the decision; Infinity if they never can. */
  readonly stability: number
  /** The endpoint that could change first; undefined when none can. */
  readonly first: Endpoint | undefined
  /** Epoch milliseconds at which time alone would change the decision; Infinity if it would not. */
  readonly validUntil: number
}

/**
 * Computes the TTL of a decision. The TTL is the time until the decision could first change, within the service's bounds. (An idea of
 * gdnsd: a verdict limits how long answers based on it may be cached.)
 *
 * So unless the bounds raise the TTL, no new verdict changes the decision before the TTL ends. The TTL also ends before
 * `validUntil`, when the end of an override could change it. `pools` are the ones that were consulted.
 */
export function limitLifetime(
  service: Service,
  pools: readonly ConsultedPool[],
  view: number,
  health: HealthTable,
): Lifetime {
  let stability = Number.POSITIVE_INFINITY
  let first: Endpoint | undefined
  let validUntil = Number.POSITIVE_INFINITY
  let nestedTtl = Number.POSITIVE_INFINITY
  let aliasTtl = Number.POSITIVE_INFINITY
  for (const { state, byChecks } of pools) {
    if (state.nested !== undefined) {
      const { decision } = state.nested
      validUntil = Math.min(validUntil, decision.validUntil)
      nestedTtl = Math.min(nestedTtl, decision.ttl)
      continue
    }
    for (const endpoint of state.candidates) {
      aliasTtl = Math.min(aliasTtl, endpoint.addressOf?.resolved?.ttl ?? aliasTtl)
      validUntil = Math.min(validUntil, health.changesAt[endpoint.index] ?? Number.POSITIVE_INFINITY)
    }
    for (const endpoint of byChecks) {
      const seconds = healthOf(health, endpoint.index, view).stability
      if (seconds >= stability) continue
      stability = seconds
      first = endpoint
    }
  }
  const ttl = Math.floor(Math.max(service.ttl.min, Math.min(service.ttl.max, stability, nestedTtl)))
  return { ttl: Math.min(ttl, aliasTtl, secondsBefore(validUntil, health)), stability, first, validUntil }
}

/** Ends the TTL before a known change, whatever the bounds say. At least one second: 0 would not be cached at all. */
function secondsBefore(validUntil: number, { seenAt }: HealthTable): number {
  if (seenAt === undefined || validUntil === Number.POSITIVE_INFINITY) return Number.POSITIVE_INFINITY
  return Math.max(1, Math.floor((validUntil - seenAt[0]! - SEEN_EVERY_MS) / 1000))
}

/** Longest time between two updates of `seenAt`. */
const SEEN_EVERY_MS = 3000

/** A pool that could have changed the decision, and its endpoints whose verdicts could have. */
export interface ConsultedPool {
  readonly state: PoolState
  readonly byChecks: readonly Endpoint[]
}

/**
 * The pools of the tiers up to the one that serves. On any basis worse than up these are all pools, because an ok pool anywhere
 * would have been better.
 *
 * `lastTier` is a later tier that was also asked: for a trickle, for sharing, for full sites, or to fill up an answer. Drained
 * endpoints count only if nothing is up or unknown, and standby endpoints only if nothing else is up: before that their verdicts
 * are not used. A forced-down endpoint counts, too: its cell has a limit only if the override ends, and then the answer changes.
 */
export function listConsulted(choice: Choice, tiers: readonly Tier[], lastTier: number): readonly ConsultedPool[] {
  const reached = choice.basis === 'up' ? tiers.slice(0, Math.max(choice.tier, lastTier) + 1) : tiers
  const asksStandby = choice.basis !== 'up' && choice.basis !== 'panic'
  const asksDrained = asksStandby && !['standby', 'flapping', 'unknown'].includes(choice.basis)
  return reached.flat().map((state) => {
    const drained = asksDrained ? endpointsByRank(state.drained) : []
    const standby = asksStandby ? endpointsByRank(state.standby) : []
    return { state, byChecks: [...state.considered, ...state.forcedDown, ...standby, ...drained] }
  })
}

/**
 * `listConsulted`, and the IPv6 pools that influenced the choice of the site: those of the consulted sites. If one of these is
 * not healthy, the state of every other site matters.
 */
export function listWithIpv6(
  choice: Choice,
  { tiers, lastTier, ipv6 }: { tiers: readonly Tier[]; lastTier: number; ipv6: readonly PoolState[] },
): readonly ConsultedPool[] {
  const consulted = listConsulted(choice, tiers, lastTier)
  if (ipv6.length === 0) return consulted
  const positions = new Set(consulted.map(({ state }) => state.position))
  const asked = ipv6.filter(({ position }) => positions.has(position))
  if (choice.basis === 'up' && asked.every(({ condition }) => condition === 'ok')) {
    return [...consulted, ...asked.map((state) => ({ state, byChecks: [...state.considered, ...state.forcedDown] }))]
  }
  const all = listConsulted(choice, tiers, tiers.length - 1)
  return [...all, ...ipv6.map((state) => ({ state, byChecks: state.candidates }))]
}

/** The lifetime of two decisions together: the shorter TTL, and the earlier end. */
export function shorterLifetime(a: Lifetime, b: Lifetime): Lifetime {
  const { ttl, stability, first } = a.ttl <= b.ttl ? a : b
  return { ttl, stability, first, validUntil: Math.min(a.validUntil, b.validUntil) }
}
