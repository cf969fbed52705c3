import type { PoolState } from '../health/pool-state.ts'
import { countNeverUp } from '../health/sort-by-health.ts'
import type { Tier } from '../policies/tier.ts'
import { type Choice, chooseEndpoints, serveAlike, servingLevel } from './choice.ts'

/** The choice of a site for both families, as IPv4 sees it. */
export interface SiteChoice {
  readonly choice: Choice
  /** The tiers without the avoided pools. */
  readonly tiers: readonly Tier[]
  /** Positions of the pools whose IPv6 addresses are in a worse state than those of another site. */
  readonly failing: ReadonlySet<number>
}

/**
 * Chooses sites by the state of both families: a site that lost its IPv6 is avoided like one that lost its IPv4, as long as
 * another one has both. So a client goes to one site for both families, and to no dead address.
 *
 * IPv4 never gets worse by this: if no site has both, IPv6 is ignored. It is also ignored if it is equally bad everywhere,
 * because the checks may run on a machine without IPv6. `ipv6` are the pools with IPv6.
 */
export function chooseSites(tiers: readonly Tier[], ipv6: readonly PoolState[]): SiteChoice {
  const choice = chooseEndpoints(tiers)
  const levels = ipv6.every(isOk) ? ALL_WELL : levelsOf(tiers, ipv6)
  const best = Math.min(...levels.values())
  const failing = new Set([...levels].flatMap(([position, level]) => (level > best ? position : [])))
  for (const { position, isPending } of ipv6) if (isPending) failing.delete(position)
  if (failing.size === 0 || choice.tier < 0) return { choice, tiers, failing }
  const kept = tiers.map((tier) => tier.filter(({ position }) => !failing.has(position)))
  const { endpoints, nested } = serveAlike(choice, kept[choice.tier]!)
  const isLeft = endpoints.length + nested.length === 0
  // Clients leave a site because of its IPv6 only if another site has some.
  const whole = isLeft ? kept.map((tier) => tier.filter(({ position }) => levels.get(position) === best)) : kept
  const other = chooseEndpoints(whole)
  return other.level === choice.level ? { choice: other, tiers: whole, failing } : { choice, tiers, failing }
}

const ALL_WELL: ReadonlyMap<number, number> = new Map()

function isOk({ condition }: PoolState): boolean {
  return condition === 'ok'
}

/** By position: how good the IPv6 of a pool is, 0 for the best. Only pools that also have IPv4. */
function levelsOf(tiers: readonly Tier[], ipv6: readonly PoolState[]): ReadonlyMap<number, number> {
  const positions = new Set(tiers.flatMap((tier) => tier.map(({ position }) => position)))
  return new Map(
    ipv6.flatMap((state) =>
      positions.has(state.position) && !isAbsent(state) ? [[state.position, servingLevel(state)]] : [],
    ),
  )
}

/**
 * Whether a pool counts as having no addresses of its family. Those that are new, have never been up or are on standby do not count: their
 * site is as good as without them.
 */
export function isAbsent({ candidates, inService, nested }: PoolState): boolean {
  if (nested !== undefined) return ['unknown', 'never-up', 'standby'].includes(nested.decision.basis)
  const unseen = inService.unknown.length + countNeverUp(inService)
  return unseen === candidates.length || candidates.every(({ standby }) => standby === true)
}
