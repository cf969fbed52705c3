import { chooseLevel, serveAlike, servingLevel, type TierMembers } from '../answers/choice.ts'
import type { Spread } from '../answers/fill-buckets.ts'
import { fillUp } from '../answers/fill-up.ts'
import { NO_ADDRESS } from '../answers/mix.ts'
import { type SpreadRule, spreadMembers } from '../answers/spread-members.ts'
import { type Lifetime, limitLifetime, listConsulted, shorterLifetime } from '../answers/ttl.ts'
import { isAbsent } from '../answers/whole-sites.ts'
import { isAllDown } from '../decision.ts'
import type { StageResults, SteeringQuestion } from '../explain/trace.ts'
import { type PoolState, readPoolStates } from '../health/pool-state.ts'
import type { Tier } from '../policies/tier.ts'
import { mayMoveUp, splitTiers, type Tiers } from '../policies/tiers.ts'
import type { Endpoint } from '../service.ts'
import { type DecideNested, evaluateFamily } from './evaluate-family.ts'
import { followSites } from './follow-sites.ts'

/**
 * Decides for a service whose clients go to one site for both address families.
 *
 * IPv4 chooses the site and IPv6 follows: the same shares, the same site for the same bucket of clients, and no address if the
 * site has none. IPv4 leads because a client without IPv6 has no alternative, while networks without IPv4 translate. IPv6 is
 * decided separately if it is in a better state than IPv4, or if the site's IPv6 is dead and another site's is not: no client is
 * sent to a dead address while there is a better one.
 */
export function evaluateTogether(question: SteeringQuestion, decideNested: DecideNested): StageResults {
  const { client, family } = question
  const byIpv6: SteeringQuestion = { ...question, family: 'ipv6' }
  let isNestedForClient = false
  const ipv6 = readPoolStates({ ...byIpv6, view: client.view }, (nested) => {
    const decision = decideNested(byIpv6, nested)
    isNestedForClient ||= decision.dependsOnClient
    return decision
  })
  if (ipv6.length === 0) return evaluateFamily(question, decideNested)
  const found = evaluateFamily({ ...question, family: 'ipv4' }, decideNested, ipv6)
  const isForClient = isNestedForClient && !found.outcome.dependsOnClient
  const lead = isForClient ? { ...found, outcome: { ...found.outcome, dependsOnClient: true } } : found
  const sites = positionsServed(lead)
  const witnesses = listServing(lead, sites, ipv6)
  if (family === 'ipv4') return { ...lead, witnesses }
  const followed = follow(question, { lead, sites, ipv6, witnesses })
  if (followed !== undefined) return followed
  const alone = evaluateFamily(question, decideNested)
  if (lead.pools.length === 0) return alone
  const lifetime = shorterLifetime(alone.lifetime, lead.lifetime)
  const ttl = Math.min(alone.outcome.ttl, lifetime.ttl)
  const validUntil = Math.min(alone.outcome.validUntil, lifetime.validUntil)
  const dependsOnClient = alone.outcome.dependsOnClient || lead.outcome.dependsOnClient
  const basisOfIpv4 = lead.outcome.basis
  return {
    ...alone,
    thin: lead.thin.length > 0 ? lead.thin : alone.thin,
    witnesses,
    basisOfIpv4,
    lifetime,
    outcome: { ...alone.outcome, ttl, validUntil, dependsOnClient },
  }
}

/** By endpoint in the IPv4 answers: the position of its pool. */
type SitesServed = ReadonlyMap<number, number>

/** What both families rely on: while a site is coming back, a client returns to it for both families at once. */
function listServing({ outcome }: StageResults, sites: SitesServed, ipv6: readonly PoolState[]): readonly Endpoint[] {
  const serving = new Set<Endpoint>()
  for (const { endpoints } of outcome.variants) for (const endpoint of endpoints) serving.add(endpoint)
  const served = new Set(sites.values())
  for (const { position, inService } of ipv6) {
    if (served.has(position)) for (const endpoint of inService.up) serving.add(endpoint)
  }
  return [...serving]
}

/** The pool of each endpoint in the IPv4 answers. It searches the serving tier first, because most answers come from it. */
function positionsServed({ plan, choice, outcome }: StageResults): SitesServed {
  const missing = new Set<number>()
  for (const { endpoints } of outcome.variants) for (const { index } of endpoints) missing.add(index)
  const positions = new Map<number, number>()
  const first = Math.max(0, choice.tier)
  for (let i = 0; i < plan.tiers.length && missing.size > 0; i++) {
    for (const { position, candidates, nested } of plan.tiers[(first + i) % plan.tiers.length]!) {
      const within = nested?.decision.variants.flatMap(({ endpoints }) => endpoints) ?? candidates
      for (const { index } of within) if (missing.delete(index)) positions.set(index, position)
    }
  }
  return positions
}

interface Lead {
  readonly lead: StageResults
  readonly sites: SitesServed
  readonly ipv6: readonly PoolState[]
  readonly witnesses: readonly Endpoint[]
}

/** IPv6 at the sites that IPv4 chose; undefined if it has to be decided separately. */
function follow(question: SteeringQuestion, { lead, sites, ipv6, witnesses }: Lead): StageResults | undefined {
  const { service } = question
  const main = lead.spill.spread
  if (main.variants.length === 0 || lead.standIn !== undefined) return undefined
  const plan = new FollowedPlan(question, lead, ipv6)
  const served = new Set<number>()
  for (const { endpoints } of main.variants) for (const { index } of endpoints) served.add(sites.get(index)!)
  const serving = ipv6.filter(({ position }) => served.has(position))
  const isWell = serving.length > 0 && serving.every(({ condition }) => condition === 'ok')
  const best = isWell ? 0 : Math.min(...plan.tiers.flat().map(servingLevel))
  if (lead.choice.level > best) return undefined
  const present = serving.filter((state) => servingLevel(state) === best)
  if (serving.some((state) => servingLevel(state) > best && !isAbsent(state))) return undefined
  const basis = present.length === 0 ? lead.choice : chooseLevel(lead.choice, best)
  if (isAllDown(basis.basis) && service.onAllDown !== 'serve_all') return undefined
  const members = serveAlike(basis, present)
  const byClient =
    lead.outcome.pick === 'client' || members.nested.some(({ decision }) => decision.buckets !== undefined)
  const rule: SpreadRule = { service, draw: plan.draw, byClient }
  const isOneSite =
    served.size === 1 && main.variants.every((variant) => variant.from === undefined && variant.endpoints.length > 0)
  const spread = isOneSite ? answerHere(rule, members, present) : followSites(rule, main, { sites, basis, present })
  const choice = { ...basis, ...members }
  const filled = fillUp(rule, spread, { plan, choice, isRefused: false })
  const taken = new Map(
    [...lead.spill.taken].flatMap(([{ position }, share]) => {
      const state = ipv6.find((other) => other.position === position)
      return state === undefined ? [] : [[state, share]]
    }),
  )
  const { standIn, failing, thin, backup, spill, ramping, outcome } = lead
  const lifetime =
    filled.lastTier > lead.filled.lastTier ? filledLifetime(question, lead, plan, filled.lastTier) : lead.lifetime
  // Written out, because copying `lead` with `...` takes longer than the rest of this function.
  return {
    pools: ipv6,
    plan,
    choice,
    standIn,
    failing,
    thin,
    lead,
    witnesses,
    backup,
    spill: { spread, taken, lastTier: spill.lastTier },
    filled,
    lifetime,
    ramping,
    outcome: {
      variants: filled.spread.variants,
      empty: outcome.empty,
      pick: byClient ? 'client' : 'random',
      buckets: filled.spread.buckets,
      basis: choice.basis,
      ttl: Math.min(outcome.ttl, lifetime.ttl),
      dependsOnClient: outcome.dependsOnClient,
      validUntil: lifetime.validUntil,
    },
  }
}

/** The lifetime of an answer that is filled up from tiers that IPv4 has not consulted. Their IPv4 counts too, because it can join tiers. */
function filledLifetime(question: SteeringQuestion, lead: StageResults, plan: Tiers, reached: number): Lifetime {
  const { service, client, health } = question
  const both = plan.tiers.map((tier, i) => [...tier, ...(lead.plan.tiers[i] ?? [])])
  const asksAll = mayMoveUp({ tiers: both, readsVerdicts: plan.readsVerdicts }, reached, question)
  const consulted = listConsulted(lead.choice, both, asksAll ? both.length - 1 : reached)
  return shorterLifetime(lead.lifetime, limitLifetime(service, consulted, client.view, health))
}

/** The plan of IPv4, with the IPv6 of the same pools. Few decisions need its tiers, so they are made on demand. */
class FollowedPlan implements Tiers {
  readonly dependsOnClient: boolean
  readonly steps: Tiers['steps']
  readonly draw: Tiers['draw']
  readonly trickle: number
  readonly readsVerdicts: boolean
  readonly areas: Tiers['areas']
  readonly #question: SteeringQuestion
  readonly #lead: StageResults
  readonly #ipv6: readonly PoolState[]
  #tiers: readonly Tier[] | undefined

  constructor(question: SteeringQuestion, lead: StageResults, ipv6: readonly PoolState[]) {
    const { plan } = lead
    this.dependsOnClient = plan.dependsOnClient
    this.steps = plan.steps
    this.draw = plan.draw
    this.trickle = plan.trickle
    this.readsVerdicts = plan.readsVerdicts
    this.areas = plan.areas
    this.#question = question
    this.#lead = lead
    this.#ipv6 = ipv6
  }

  get tiers(): readonly Tier[] {
    this.#tiers ??= this.#followTiers()
    return this.#tiers
  }

  /** Makes the tiers. Pools without IPv4 come last, in the order of the policy. */
  #followTiers(): readonly Tier[] {
    const { service, client, health } = this.#question
    const { plan, pools } = this.#lead
    const states = new Map(this.#ipv6.map((state) => [state.position, state]))
    const followed = plan.tiers.map((tier) => tier.flatMap(({ position }) => states.get(position) ?? []))
    for (const { position } of pools) states.delete(position)
    const rest = [...states.values()]
    return rest.length === 0 ? followed : [...followed, ...splitTiers(service.steps, rest, { client, health }).tiers]
  }
}

/** The answers if IPv4 has a single site; `present` is its pool, if it has IPv6. */
function answerHere(rule: SpreadRule, members: TierMembers, present: readonly PoolState[]): Spread {
  return present.length === 0 ? NO_ADDRESS : spreadMembers(rule, members, present)
}
