import { type Choice, chooseEndpoints, hasOnlyDead, serveUp } from '../answers/choice.ts'
import type { Spread } from '../answers/fill-buckets.ts'
import { fillUp } from '../answers/fill-up.ts'
import { mixByClient, mixByDraw } from '../answers/mix.ts'
import { isMoved, type SpreadRule, spreadMembers } from '../answers/spread-members.ts'
import { limitLifetime, listWithIpv6 } from '../answers/ttl.ts'
import { chooseSites } from '../answers/whole-sites.ts'
import type { Decision } from '../decision.ts'
import type { BareDecision, StageResults, SteeringQuestion } from '../explain/trace.ts'
import type { HealthTable } from '../health/health-table.ts'
import { countViews } from '../health/health-table.ts'
import { type PoolState, readPoolStates } from '../health/pool-state.ts'
import type { Tier } from '../policies/tier.ts'
import { mayMoveUp, splitTiers, type Tiers } from '../policies/tiers.ts'
import type { Service } from '../service.ts'
import { type Spill, spillOver } from './spill.ts'
import { findThinPools, NO_THIN_POOLS } from './thin-pools.ts'

/** Decides for a nested service, for the same client. */
export type DecideNested = (question: SteeringQuestion, nested: Service) => Decision

/**
 * Decides for one family. If one site has to serve both families, this is called for IPv4, and `ipv6` are the pools that have
 * IPv6: their state influences the choice of the site.
 */
export function evaluateFamily(
  question: SteeringQuestion,
  decideNested: DecideNested,
  ipv6: readonly PoolState[] = NO_POOLS,
): StageResults {
  const { service, client, health, shares } = question
  // A nested service that has nothing for this client may have something for another one.
  let isNestedForClient = false
  const decideInner = (nested: Service): Decision => {
    const decision = decideNested(question, nested)
    isNestedForClient ||= decision.dependsOnClient
    return decision
  }
  const pools = readPoolStates({ ...question, view: client.view }, decideInner)
  const plan = splitTiers(service.steps, pools, { client, health })
  const { tiers, choice, failing } =
    ipv6.length === 0
      ? { tiers: plan.tiers, choice: chooseEndpoints(plan.tiers), failing: NONE_FAILING }
      : chooseSites(plan.tiers, ipv6)
  const isRefused = hasOnlyDead(choice) && service.onAllDown !== 'serve_all'
  const byClient = plan.draw === 'consistent' || choice.nested.some(({ decision }) => decision.buckets !== undefined)
  const rule: SpreadRule = { service, draw: plan.draw, byClient }
  const standIn = findStandIn(service, plan, choice)
  const last = standIn && decideInner(standIn)
  const backup = isRefused || last !== undefined || plan.trickle === 0 ? -1 : findBackup(tiers, choice)
  const main = last ?? (isRefused ? NOTHING : spreadLoad(rule, { tiers, choice, backup, trickle: plan.trickle }))
  const takesPart = service.capacity === true && shares !== undefined && choice.basis === 'up'
  const preferred = plan.tiers[0]?.[0]?.pool.site ?? -1
  const spill = takesPart
    ? spillOver(rule, main, { tiers, preferred, serving: choice.tier, shares })
    : withoutSpill(main)
  const filled = fillUp(rule, spill.spread, { plan: { tiers }, choice, isRefused })
  const reached = Math.max(choice.tier, backup, filled.lastTier, spill.lastTier)
  const asksAll = mayMoveUp(plan, reached, question) || (plan.trickle > 0 && backup < 0)
  const lastTier = asksAll ? tiers.length - 1 : reached
  const consulted = listWithIpv6(choice, { tiers: plan.tiers, lastTier, ipv6 })
  const lifetime = limitLifetime(service, consulted, client.view, health)
  const outcome: BareDecision = {
    variants: filled.spread.variants,
    empty: last?.empty ?? (isRefused && service.onAllDown === 'servfail' ? 'servfail' : 'nodata'),
    pick: last?.pick ?? (byClient ? 'client' : 'random'),
    buckets: filled.spread.buckets,
    basis: isRefused || last !== undefined ? 'all-down' : isForcedDown(plan, choice) ? 'forced-down' : choice.basis,
    ttl: client.endsSoon
      ? Math.min(lifetime.ttl, service.ttl.min)
      : Math.min(lifetime.ttl, Math.max(service.ttl.min, last?.ttl ?? lifetime.ttl)),
    dependsOnClient: plan.dependsOnClient || hasViews(service, health) || isNestedForClient,
    validUntil: Math.min(lifetime.validUntil, last?.validUntil ?? Number.POSITIVE_INFINITY),
  }
  const thin =
    failing.size === 0 && !pools.some(({ condition }) => condition === 'panic')
      ? NO_THIN_POOLS
      : findThinPools({
          ...question,
          plan,
          choice,
          serving: tiers[choice.tier] ?? [],
          failing: ipv6.filter(({ position }) => failing.has(position)),
        })
  return { pools, plan, choice, failing, thin, standIn, backup, spill, filled, lifetime, ramping: [], outcome }
}

/**
 * The service that answers because every pool is down. Pools that are forced down count as down; pools without addresses of the
 * family do not.
 */
function findStandIn({ pools }: Service, plan: Tiers, choice: Choice): Service | undefined {
  const isDown = hasOnlyDead(choice) || isForcedDown(plan, choice)
  if (!isDown || plan.areas.some(({ fence }) => fence)) return undefined
  return pools.find(({ isLastResort }) => isLastResort)?.nested?.service
}

/** Whether every candidate is forced down. Pools without a candidate are in no tier. */
function isForcedDown({ tiers }: Tiers, { basis }: Choice): boolean {
  return basis === 'none' && tiers.length > 0
}

const NO_POOLS: readonly PoolState[] = []
const NONE_FAILING: ReadonlySet<number> = new Set()
const NOTHING: Spread = { variants: [], buckets: undefined }
const NOBODY_TAKEN: Spill['taken'] = new Map()

function withoutSpill(spread: Spread): Spill {
  return { spread, taken: NOBODY_TAKEN, lastTier: -1 }
}

/** The tier that gets the trickle: the next one that is up. -1 if there is none. */
function findBackup(tiers: readonly Tier[], { basis, tier }: Choice): number {
  if (basis !== 'up') return -1
  return tiers.findIndex((other, index) => index > tier && hasMembers(other))
}

function hasMembers(tier: Tier): boolean {
  const members = serveUp(tier)
  return members !== undefined && (members.endpoints.length > 0 || members.nested.length > 0)
}

interface Load {
  readonly tiers: readonly Tier[]
  readonly choice: Choice
  readonly backup: number
  readonly trickle: number
}

/** The answers of the serving tier, and the trickle that keeps the next tier in use. */
function spreadLoad(rule: SpreadRule, { tiers, choice, backup, trickle }: Load): Spread {
  const main = spreadMembers(rule, choice, tiers[choice.tier] ?? [])
  const members = backup < 0 ? undefined : serveUp(tiers[backup]!)
  if (members === undefined || main.variants.length === 0) return main
  const parts = [
    { share: 1 - trickle, spread: main },
    { share: trickle, spread: spreadMembers(rule, members, tiers[backup]!) },
  ]
  return rule.byClient ? mixByClient(parts, (bucket) => (isMoved(bucket, trickle) ? 1 : 0)) : mixByDraw(parts)
}

/** Whether the client's vantage influences the decision: without a client map every client has the global view. */
function hasViews(service: Service, health: HealthTable): boolean {
  return service.clientMap >= 0 && countViews(health) > 1
}
