import { serveUp, type TierMembers } from '../answers/choice.ts'
import type { Spread } from '../answers/fill-buckets.ts'
import { type MixPart, mixByClient, mixByDraw, numberBuckets } from '../answers/mix.ts'
import { type SpreadRule, spreadMembers } from '../answers/spread-members.ts'
import type { PoolState } from '../health/pool-state.ts'
import { mixHash } from '../mix-hash.ts'
import type { Tier } from '../policies/tier.ts'
import { type SiteShares, WHOLE_SHARE } from './site-shares.ts'

/** Answers, some of which lead to another site than the policy's choice because sites are full. */
export interface Spill {
  readonly spread: Spread
  /** By pool that takes clients of another site: the share of all clients that it takes. */
  readonly taken: ReadonlyMap<PoolState, number>
  /** The last tier that clients were offered to; -1 if no client was sent on. */
  readonly lastTier: number
}

/** Where the shares come from, and which tier serves. */
export interface Overflow {
  readonly tiers: readonly Tier[]
  /** The site that policy alone prefers. */
  readonly preferred: number
  readonly serving: number
  readonly shares: SiteShares
}

/**
 * Sends clients that a full site does not keep to other sites, along their own order of preference: each next healthy site takes
 * its part of the clients that reach it. Clients that no site takes stay, so no load is lost.
 *
 * Clients whose preferred site is down are guests at every site: the first healthy site takes its part of them, and the others go
 * on. Those that no site takes are spread like the rest. So a site that fails does not overload the next one.
 *
 * If answers are drawn, clients are moved by draw as well: load then follows the shares however clients are
 * distributed. If answers are picked by client, whole buckets move.
 */
export function spillOver(rule: SpreadRule, main: Spread, { tiers, preferred, serving, shares }: Overflow): Spill {
  const isCalm = serving === 0 && shares.keeps.every((share) => share === WHOLE_SHARE)
  if (isCalm || main.variants.length === 0) return { spread: main, taken: NOBODY, lastTier: -1 }
  const lost = serving === 0 ? undefined : preferred
  const stops = listStops(tiers, serving, shares)
  const homes = findHomes(main, stops)
  const ways = new Map([...new Set(homes)].map((home) => [home, shareOut(stops, home, lost !== undefined)]))
  const parts: MixPart[] = []
  const positions = new Map<number, readonly number[]>()
  const taken = new Map<PoolState, number>()
  for (const [home, { to }] of ways) {
    const own = onlyFrom(main, homes, home)
    const from = lost ?? stops[home]!.site
    positions.set(
      home,
      to.map((share, stop) => {
        const { state, members } = stops[stop]!
        if (share === 0) return -1
        if (stop !== home) taken.set(state, (taken.get(state) ?? 0) + own.share * share)
        const spread = stop === home ? (rule.byClient ? main : own.spread) : spreadMembers(rule, members, [state])
        const isGuest = stop !== home || lost !== undefined
        return parts.push({ share: own.share * share, spread: isGuest ? markFrom(spread, from) : spread }) - 1
      }),
    )
  }
  const numbers = rule.byClient ? numberBuckets(main) : undefined
  const partOf = (bucket: number): number => {
    const home = homes[numbers![bucket]!]!
    return positions.get(home)![pickPart(ways.get(home)!.to, (mixHash(bucket ^ SPILL_SEED) >>> 0) / 2 ** 32)]!
  }
  const isRefused = ways.values().some((way) => way.isRefused)
  return {
    spread: numbers === undefined ? mixByDraw(parts) : mixByClient(parts, partOf, numbers.length),
    taken,
    lastTier: isRefused
      ? tiers.length - 1
      : Math.max(-1, ...stops.map(({ state, tier }) => (taken.has(state) ? tier : -1))),
  }
}

const NOBODY: Spill['taken'] = new Map()

/** A pool that clients may be sent to, in the order in which they prefer it. */
interface Stop {
  readonly state: PoolState
  readonly members: TierMembers
  readonly tier: number
  readonly site: number
  /** The part of its clients that it keeps, 0 to 1. */
  readonly keeps: number
  readonly takes: number
}

function listStops(tiers: readonly Tier[], serving: number, { keeps, takes }: SiteShares): readonly Stop[] {
  const part = (shares: Uint16Array, site: number): number => (shares[site] ?? WHOLE_SHARE) / WHOLE_SHARE
  return tiers.slice(serving).flatMap((tier, behind) =>
    tier.flatMap((state): Stop[] => {
      const members = serveUp([state])
      if (members === undefined || members.endpoints.length + members.nested.length === 0) return []
      const { site } = state.pool
      return [{ state, members, tier: serving + behind, site, keeps: part(keeps, site), takes: part(takes, site) }]
    }),
  )
}

/** By variant: the stop of its first address. */
function findHomes({ variants }: Spread, stops: readonly Stop[]): readonly number[] {
  const byEndpoint = new Map<number, number>()
  for (const [stop, { members }] of stops.entries()) {
    const nested = members.nested.flatMap(({ decision }) =>
      decision.variants.flatMap(({ endpoints }) => endpoints.slice(0, 1)),
    )
    for (const { index } of [...members.endpoints, ...nested]) if (!byEndpoint.has(index)) byEndpoint.set(index, stop)
  }
  // A variant without an address stays where it is.
  return variants.map(({ endpoints: [first] }) => (first === undefined ? 0 : byEndpoint.get(first.index)!))
}

interface Way {
  /** By stop: the share of the clients that end there. They sum to 1. */
  readonly to: readonly number[]
  /** Whether some clients reached the end of the list: another site that comes up might take them. */
  readonly isRefused: boolean
}

/** Where the clients go that policy sends to one stop. */
function shareOut(stops: readonly Stop[], home: number, isLost: boolean): Way {
  const to = stops.map(() => 0)
  let left = 1
  for (const stop of [home, ...[...stops.keys()].filter((other) => other !== home)]) {
    const { keeps, takes } = stops[stop]!
    to[stop] = left * (stop === home && !isLost ? keeps : takes)
    left -= to[stop]!
  }
  if (left <= ROUNDING) return { to, isRefused: false }
  if (isLost && left < 1) return { to: to.map((share) => share / (1 - left)), isRefused: true }
  to[home]! += left
  return { to, isRefused: true }
}

/** The position of the share in which a point from 0 to 1 lies. */
export function pickPart(shares: readonly number[], point: number): number {
  let end = 0
  let last = 0
  for (let i = 0; i < shares.length; i++) {
    if (shares[i] === 0) continue
    last = i
    end += shares[i]!
    if (point < end) break
  }
  return last
}

function markFrom(spread: Spread, from: number): Spread {
  return { ...spread, variants: spread.variants.map((variant) => ({ ...variant, from })) }
}

/** The answers that lead to one stop, scaled to sum to 1, and their share. */
function onlyFrom(
  main: Spread,
  homes: readonly number[],
  home: number,
): { readonly spread: Spread; readonly share: number } {
  const own = main.variants.filter((_, i) => homes[i] === home)
  const whole = own.reduce((sum, { share }) => sum + share, 0)
  const variants = own.map((variant) => ({ ...variant, share: variant.share / whole }))
  return { spread: { variants, buckets: undefined }, share: whole }
}

const ROUNDING = 1e-12
/** The seed that makes the order in which buckets are moved independent of their answers. */
const SPILL_SEED = 0x2c1b3c6d
