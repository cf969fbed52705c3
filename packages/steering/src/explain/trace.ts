import { formatMore, formatNumber, formatPrecisePercent } from '@windrose/text'
import { type Choice, hasOnlyDead, isAmongHeld, isAmongTeamDrains } from '../answers/choice.ts'
import { answerLength } from '../answers/circle.ts'
import { BUCKETS } from '../answers/client-bucket.ts'
import type { Filled } from '../answers/fill-up.ts'
import { shuffledShares } from '../answers/shuffled-shares.ts'
import type { Lifetime } from '../answers/ttl.ts'
import type { ClientClass } from '../client-map.ts'
import { ANSWERS_MAX, type Decision, type TraceLine, type Variant } from '../decision.ts'
import type { HealthTable } from '../health/health-table.ts'
import type { PoolQuestion, PoolState } from '../health/pool-state.ts'
import type { Ramping } from '../health/ramp.ts'
import { getsNothing } from '../policies/geo.ts'
import { orderByTieBreak } from '../policies/tie-break.ts'
import type { Tier } from '../policies/tier.ts'
import type { Tiers } from '../policies/tiers.ts'
import type { SiteShares } from '../pools/site-shares.ts'
import type { Spill } from '../pools/spill.ts'
import type { ThinPools } from '../pools/thin-pools.ts'
import type { Endpoint, Family, Service } from '../service.ts'
import {
  listSites,
  nameThreshold,
  traceCandidates,
  traceEligible,
  traceNested,
  tracePanic,
  traceWeightless,
} from './trace-pools.ts'
import { listLabels, listTexts } from './trace-text.ts'

/** What `decide` was asked. */
export interface SteeringQuestion extends Pick<PoolQuestion, 'carrying'> {
  readonly service: Service
  readonly family: Family
  readonly client: ClientClass
  readonly health: HealthTable
  /** The shares of full sites; left out if no site is full. */
  readonly shares: SiteShares | undefined
  /** The percentage of a ramp up to which an endpoint counts as not yet back: the decision is for the clients that still wait for it. */
  readonly ramped: number
}

/** What each stage of a decision has found. The answers and the trace are both made from it. */
export interface StageResults {
  readonly pools: readonly PoolState[]
  readonly plan: Tiers
  readonly choice: Choice
  /** The service that answers because every pool is down. */
  readonly standIn: Service | undefined
  /** Positions of the pools that IPv4 avoids if it can, because their IPv6 fails. */
  readonly failing: ReadonlySet<number>
  /** The pools below `panic` that keep some of their clients. The other findings are about the clients that leave them. */
  readonly thin: readonly ThinPools[]
  /** If IPv6 follows IPv4 to its sites: the findings for IPv4. */
  readonly lead?: StageResults
  /** Endpoints of the other family that clients also need at the serving sites. */
  readonly witnesses?: readonly Endpoint[]
  /** If IPv6 is decided separately although there is IPv4: the basis on which IPv4 is served. */
  readonly basisOfIpv4?: Decision['basis']
  /** Index of the tier that takes the trickle; -1 for none. */
  readonly backup: number
  readonly spill: Spill
  readonly filled: Filled
  readonly lifetime: Lifetime
  /** Endpoints that came back and that some clients still wait for. */
  readonly ramping: readonly Ramping[]
  readonly outcome: BareDecision
}

/** A decision without its explanation. */
export type BareDecision = Omit<Decision, 'level' | 'trace' | 'leftOut'>

/** The explanation of a decision: every stage in order, in sentences, from the values that the decision was made from. */
export function writeTrace(
  question: SteeringQuestion,
  findings: StageResults,
  decideNested: (service: Service) => Decision,
): readonly TraceLine[] {
  const { service, family, client, health } = question
  return [
    ...traceClient(question, findings),
    ...traceCandidates(service, family),
    ...traceNested(service.pools, findings.pools, decideNested),
    ...traceEligible(findings.pools, client.view, health),
    ...traceWeightless(service.pools, family),
    ...tracePanic(findings, service.panic),
    ...traceTiers(service, findings),
    ...traceSpill(findings),
    ...traceOrder(service, findings),
    ...traceAnswers(service, findings),
    ...traceTtl(question, findings),
  ]
}

function traceClient({ service, client, health }: SteeringQuestion, { plan }: StageResults): TraceLine[] {
  const sites = client.sites.map((site) => service.pools.find((pool) => pool.site === site)?.siteName ?? `site ${site}`)
  const rest = client.others === undefined ? "the configuration's order" : 'the others by their distance from the first'
  const order = sites.length === 0 ? rest : `${listTexts(sites)}, then ${rest}`
  const unlocated = service.clientMap < 0 ? 'the policy does not use the location' : 'location unknown: area default'
  const unordered = plan.areas.length > 0 ? 'no order of its own' : unlocated
  const area =
    client.rule >= 0 ? 'listed in geo.networks' : sites.length > 0 ? 'located by the geo database' : unordered
  const areas = plan.areas.map(
    (each) => `in the area ${each.label}${each.fence && !getsNothing(each) ? ', behind a fence' : ''}`,
  )
  const byResolver: TraceLine = {
    stage: 'client',
    text: 'ecs is off: located by the resolver, not by the client subnet',
  }
  return [
    ...(service.byResolver ? [byResolver] : []),
    { stage: 'client', text: formatView(client.view, health.vantages) },
    { stage: 'client', text: `${area}; sites: ${order}` },
    ...areas.map((text): TraceLine => ({ stage: 'client', text })),
  ]
}

function formatView(view: number, vantages: readonly string[]): string {
  if (view === 0) return 'health is judged by all vantages together'
  const vantage = vantages[view - 1]
  return vantage === undefined
    ? 'health is judged by all vantages together, because the vantage of this client has no view of its own'
    : `health is judged as vantage ${vantage} sees it`
}

function traceTiers(service: Service, findings: StageResults): TraceLine[] {
  const { lead, standIn } = findings
  const { plan, choice } = lead ?? findings
  const { tiers } = plan
  const refused = plan.areas.find(getsNothing)
  if (tiers.length === 0 && refused !== undefined)
    return [{ stage: 'tier', text: `the area ${refused.label} gets no answer` }]
  if (tiers.length === 0) return [{ stage: 'tier', text: 'there is no tier: no pool has a candidate' }]
  const steps = plan.steps.map((step) => step.kind).join(', ')
  const lines = [`${steps || 'no step'}: ${tiers.map((tier, i) => `${i + 1}. ${listSites(tier)}`).join('; ')}`]
  const serving = tiers[choice.tier]
  if (serving === undefined) lines.push('no tier may serve: every candidate is forced down')
  else {
    const passed = choice.basis === 'up' ? tiers.slice(0, choice.tier) : []
    const kept = new Set(findings.thin.flatMap(({ states }) => states.map(({ position }) => position)))
    for (const [i, tier] of passed.entries()) {
      const does = tier.some(({ position }) => kept.has(position)) ? 'serves in part' : 'is skipped'
      lines.push(`tier ${i + 1} ${does}: ${listConditions(tier)}`)
    }
    lines.push(`tier ${choice.tier + 1} (${listSites(serving)}) serves: ${explainChoice(choice)}`)
    if (isAmongTeamDrains(choice)) lines.push("a team's drain gives way before the platform's")
    if (hasOnlyDead(choice) && service.onAllDown !== 'serve_all') {
      lines.push(`on_all_down is ${service.onAllDown}: nothing is answered`)
    }
    if (lead !== undefined) lines.push(explainFollowing(lead, findings))
  }
  if (standIn !== undefined) lines.push(`on_all_down: ${standIn.name} answers instead`)
  return lines.map((text) => ({ stage: 'tier', text }))
}

function explainFollowing({ plan, choice }: StageResults, { pools }: StageResults): string {
  const known = new Set(pools.map(({ position }) => position))
  const lacking = plan.tiers[choice.tier]!.filter(({ position }) => !known.has(position))
  const has = lacking.length === 0 ? '' : `; no IPv6 address at ${listSites(lacking)}`
  return `IPv6 follows IPv4 to the same site (missing_family: same_site)${has}`
}

function explainChoice(choice: Choice): string {
  if (choice.pending !== undefined) return PENDING
  if (isAmongHeld(choice)) return HELD
  return choice.basis === 'drained' && isAmongTeamDrains(choice) ? BY_TEAM : BASES[choice.basis]
}

const BY_TEAM = 'nothing else is healthy; it is the first with healthy endpoints that only a team has drained'
const PENDING = 'it has failed, but with manual failback it keeps its clients until probes show that it fails alone'
const HELD = 'nothing else is healthy; of the best pools that wait for a manual failback, it is the last'

const BASES: Readonly<Record<Choice['basis'], string>> = {
  up: 'it is the first with enough endpoints up',
  panic: 'all tiers are below the panic threshold; it is the first with an endpoint up',
  standby: 'nothing else is up; it is the first with healthy standby endpoints',
  flapping: 'nothing is steadily up; it is the first with flapping endpoints that are up now',
  unknown: 'nothing is up; it is the first with endpoints in an unknown state',
  drained: 'nothing else is healthy; it is the first with healthy drained endpoints',
  disputed: 'everything is down; it is the first with endpoints that are up from some vantage',
  'all-down': 'everything is down; failing open',
  unreachable: 'everything is unreachable; failing open',
  'never-up': 'no endpoint has ever been up; failing open',
  'forced-down': 'nothing may be served',
  none: 'nothing may be served',
}

function listConditions(tier: Tier): string {
  const words = {
    ok: 'without IPv6, which another site has up',
    passive: 'passive',
    unsure: 'no endpoint up',
    down: 'all down',
    aside: 'out of service',
  }
  const describe = (state: PoolState): string =>
    state.condition === 'panic' ? `below ${nameThreshold(state)}` : words[state.condition]
  return listTexts(tier.map((state) => `${state.pool.siteName} ${describe(state)}`))
}

function traceSpill({ plan, backup, choice, spill }: StageResults): TraceLine[] {
  const lines: string[] = []
  if (spill.taken.size > 0) {
    const parts = [...spill.taken].map(([{ pool }, share]) => `${formatPrecisePercent(share)} to ${pool.siteName}`)
    lines.push(`sites are full: ${listTexts(parts)}`)
  }
  if (plan.trickle > 0 && choice.basis === 'up') {
    const tier = backup < 0 ? '' : `tier ${backup + 1} (${listSites(plan.tiers[backup]!)})`
    lines.push(
      backup < 0 ? 'no healthy tier can take the trickle' : `${formatPrecisePercent(plan.trickle)} trickles to ${tier}`,
    )
  }
  if (lines.length === 0) lines.push('no load is moved to another site')
  return lines.map((text) => ({ stage: 'spill', text }))
}

function traceOrder({ name }: Service, { choice, plan, outcome, ramping }: StageResults): TraceLine[] {
  const order = outcome.variants.length === 0 ? [] : orderByTieBreak(name, choice.endpoints)
  const ramps = traceRamps(ramping)
  if (order.length === 0) {
    const nested = choice.nested.map(({ service, weight }) => `${service.name} (weight ${weight})`)
    return [
      { stage: 'order', text: nested.length === 0 ? 'nothing to order' : `services: ${listTexts(nested)}` },
      ...ramps,
    ]
  }
  const isWeighted = plan.draw !== 'round_robin' && order.some((endpoint) => endpoint.weight !== order[0]!.weight)
  const names = isWeighted ? listTexts(order.map((e) => `${e.label} (weight ${e.weight})`)) : listLabels(order)
  const how =
    outcome.pick === 'random'
      ? plan.draw === 'round_robin'
        ? 'picked at random'
        : 'picked at random by weight'
      : `by the client's bucket of ${formatNumber(outcome.buckets?.length ?? BUCKETS)}, filled by weight`
  return [{ stage: 'order', text: `by hash: ${names}; ${how}` }, ...ramps]
}

function traceRamps(ramping: readonly Ramping[]): TraceLine[] {
  return [false, true].flatMap((isShedding) => {
    const parts = ramping
      .filter((ramp) => ramp.isShedding === isShedding)
      .map(({ endpoint, percent }) => `${endpoint.label} ${isShedding ? 'keeps' : 'for'} ${percent} % of the clients`)
    const text = `${isShedding ? 'shedding' : 'ramping up'}: ${listTexts(parts)}`
    return parts.length === 0 ? [] : { stage: 'order', text }
  })
}

function traceAnswers(service: Service, { choice, outcome, filled }: StageResults): TraceLine[] {
  const { variants } = outcome
  if (variants.length === 0) {
    return [{ stage: 'answers', text: `none: the answer is ${outcome.empty === 'servfail' ? 'SERVFAIL' : 'NODATA'}` }]
  }
  const size = variants.reduce((max, variant) => Math.max(max, answerLength(variant)), 0)
  const name = choice.endpoints.some((endpoint) => endpoint.kind === 'name')
  const max = Number.isFinite(service.answers) ? service.answers : 'all'
  const why = name ? ' (a CNAME is answered alone)' : service.answers < size ? '' : ` (answers: ${max})`
  const shares = variants.map((variant) => `${formatPrecisePercent(variant.share)} ${formatAnswer(variant)}`)
  const of = choice.nested.length === 0 ? ` of ${choice.endpoints.length + filled.added.length}` : ''
  const added = filled.added.length === 0 ? '' : `; topped up with ${listLabels(filled.added)}`
  return [{ stage: 'answers', text: `${size}${of}${why}: ${listTexts(shares)}${added}` }, ...traceShuffle(variants)]
}

/**
 * The lines of the trace on resolvers that shuffle. There are some only if the order of the addresses matters, because resolvers do not
 * keep it.
 */
function traceShuffle(variants: readonly Variant[]): TraceLine[] {
  const asFirst = new Map<number | undefined, number>()
  for (const { endpoints, share } of variants) {
    const first = endpoints[0]?.index
    asFirst.set(first, (asFirst.get(first) ?? 0) + share)
  }
  // The addresses of an alias have no order of their own.
  const shares = [...shuffledShares(variants)].filter(([{ addressOf }]) => addressOf === undefined)
  if (shares.every(([{ index }, share]) => Math.abs(share - (asFirst.get(index) ?? 0)) <= share * NOTICEABLE)) return []
  const parts = shares.map(([{ label }, share]) => `${formatPrecisePercent(share)} ${label}`)
  return [{ stage: 'answers', text: `resolvers may shuffle an answer; clients then use ${listTexts(parts)}` }]
}

/** The relative difference from which a share is mentioned. Tables of buckets miss a share by less. */
const NOTICEABLE = 0.1

function formatAnswer(variant: Variant): string {
  const labels = variant.endpoints.slice(0, ANSWERS_MAX).map(({ label }) => label)
  return labels.length === 0 ? 'no address' : labels.join(' ') + formatMore(answerLength(variant) - labels.length)
}

function traceTtl({ service, client }: SteeringQuestion, { lifetime, outcome }: StageResults): TraceLine[] {
  const { min, max } = service.ttl
  const { first, stability } = lifetime
  const byChecks = first === undefined ? 'no check could change this' : `${first.label} could change in ${stability} s`
  const change = client.endsSoon ? 'the entry in geo.networks expires soon' : byChecks
  const text = `${outcome.ttl} s: ${change}; the service's ttl is ${min} to ${max} s`
  const scope =
    outcome.dependsOnClient || outcome.buckets !== undefined
      ? 'other clients may get a different answer'
      : outcome.variants.length > 1
        ? 'one of these answers is drawn for each query, with the same shares for every client'
        : 'every client gets the same answer'
  return [
    { stage: 'ttl', text },
    { stage: 'ttl', text: scope },
  ]
}
