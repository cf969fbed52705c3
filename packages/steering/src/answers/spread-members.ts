import { FEW } from '../decision.ts'
import { sumWeights } from '../health/pool-state.ts'
import { orderByTieBreak, tieBreakHash } from '../policies/tie-break.ts'
import type { Tier } from '../policies/tier.ts'
import type { DrawKind, Endpoint, Service } from '../service.ts'
import type { TierMembers } from './choice.ts'
import { closeCircle, turnCircle } from './circle.ts'
import { BUCKETS } from './client-bucket.ts'
import type { Spread } from './fill-buckets.ts'
import { groupPositions } from './group-targets.ts'
import { memoizedBuckets, memoizedSpread } from './memoized-spreads.ts'
import { type MixPart, mixByClient, mixByDraw } from './mix.ts'
import { rankRow } from './rendezvous.ts'
import { buildVariants, mergeTargets } from './variants.ts'

/** How the answers of one service are spread. */
export interface SpreadRule {
  readonly service: Service
  readonly draw: DrawKind
  readonly byClient: boolean
  /** Most endpoints in one answer, if it is not the service's number. */
  readonly answers?: number
}

/**
 * The answers that the members of a tier give: its own endpoints by the policy's draw, and nested services by their own
 * decisions. Weights decide between the endpoints and each nested service.
 */
export function spreadMembers(rule: SpreadRule, members: TierMembers, tier: Tier): Spread {
  const isWorthKeeping = tier.length === 1 || members.endpoints.length > FEW
  if (!isWorthKeeping || members.nested.length > 0 || rule.byClient) return spreadAll(rule, members, tier)
  const { draw, answers = rule.service.answers } = rule
  const { endpoints } = members
  const { candidates } = tier[0]!
  return memoizedSpread({ draw, answers, endpoints, candidates }, () => spreadAll(rule, members, tier))
}

/** At most `count` of these endpoints of a tier, to follow other addresses in an answer. Names cannot follow. */
export function spreadFollowers(rule: SpreadRule, endpoints: readonly Endpoint[], tier: Tier, count: number): Spread {
  const addresses = endpoints.filter(({ kind }) => kind !== 'name')
  const own = orderByTieBreak(rule.service.name, addresses)
  const targets = mergeTargets(own)
  // If there is nothing to choose, their order does not matter.
  if (count >= targets.length && groupPositions(targets).length === targets.length) {
    return { variants: [{ endpoints: targets.map(({ endpoint }) => endpoint), share: 1 }], buckets: undefined }
  }
  return spreadEndpoints({ ...rule, draw: rule.draw === 'all' ? 'weighted' : rule.draw, answers: count }, own, tier)
}

function spreadAll(rule: SpreadRule, members: TierMembers, tier: Tier): Spread {
  const own = orderByTieBreak(rule.service.name, foldAliases(members.endpoints))
  const total = sumWeights(own) + members.nested.reduce((sum, { weight }) => sum + weight, 0)
  const parts: MixPart[] = []
  const names: string[] = []
  if (own.length > 0) {
    names.push('')
    parts.push({
      share: sumWeights(own) / total,
      spread: unfoldAliases(spreadEndpoints(rule, own, tier), members.endpoints),
    })
  }
  for (const { service, weight, decision } of members.nested) {
    names.push(service.name)
    parts.push({ share: weight / total, spread: decision })
  }
  if (parts.length === 0) return { variants: [], buckets: undefined }
  if (!rule.byClient) return mixByDraw(parts)
  return mixByClient(parts, contestOf(rule.service.name, parts, names))
}

function spreadEndpoints(
  { service, draw, byClient, answers: max = service.answers }: SpreadRule,
  own: readonly Endpoint[],
  tier: Tier,
): Spread {
  const isAlike = draw === 'round_robin'
  const endpoints = isAlike ? own.map((endpoint) => ({ ...endpoint, weight: 1 })) : own
  const answers = draw === 'all' ? Number.POSITIVE_INFINITY : max
  const candidates = foldAliases(tier.flatMap((state) => state.candidates))
  const spread = byClient
    ? memoizedBuckets(service, endpoints, answers, candidates)
    : { variants: buildVariants(endpoints, answers), buckets: undefined }
  if (!isAlike) return spread
  const byIndex = new Map(own.map((endpoint) => [endpoint.index, endpoint]))
  const restore = (alike: readonly Endpoint[]): readonly Endpoint[] => alike.map(({ index }) => byIndex.get(index)!)
  const whole = spread.variants[0]?.turn?.circle
  const circle = whole && closeCircle(restore(whole.endpoints))
  const variants = spread.variants.map((variant) => ({
    ...variant,
    ...(circle ? turnCircle(circle, variant.turn!.first) : { endpoints: restore(variant.endpoints) }),
  }))
  return { ...spread, variants }
}

/** Which part a bucket belongs to: by weighted rendezvous, so that a part that leaves moves only its own clients. */
function contestOf(service: string, parts: readonly MixPart[], names: readonly string[]): (bucket: number) => number {
  const contenders = parts.map(({ share }, target) => ({
    target,
    scale: 1 / share,
    seed: tieBreakHash(service, `part ${names[target]}`) | 0,
    second: tieBreakHash(`parts of ${service}`, names[target]!) | 0,
  }))
  return (bucket) => rankRow(contenders, bucket, 1)[0]!
}

/**
 * Whether a bucket is in the share of one part that goes to another. The order of the buckets never changes, so a growing share
 * only adds clients.
 */
export function isMoved(bucket: number, share: number): boolean {
  return rankOf(bucket) < Math.round(share * BUCKETS)
}

/** A permutation of the buckets: neighbours are far apart. */
function rankOf(bucket: number): number {
  return Math.imul(bucket, RANK_STEP) & (BUCKETS - 1)
}

/** The step of the permutation. It is odd, so that all ranks occur, and near to BUCKETS divided by the golden ratio. */
const RANK_STEP = 2531

/**
 * Replaces addresses by their alias. Each address has its own verdict, but in a draw they are one endpoint with the weight of
 * the alias: its share does not grow with the number of its addresses, and `consistent` moves no client when they change.
 */
function foldAliases(endpoints: readonly Endpoint[]): readonly Endpoint[] {
  if (endpoints.every(({ addressOf }) => addressOf === undefined)) return endpoints
  const folded = endpoints.map((endpoint) => endpoint.addressOf ?? endpoint)
  return [...new Map(folded.map((endpoint) => [endpoint.index, endpoint])).values()]
}

/** Answers each alias that was drawn with all of its addresses that are among `serving`. */
function unfoldAliases(spread: Spread, serving: readonly Endpoint[]): Spread {
  if (serving.every(({ addressOf }) => addressOf === undefined)) return spread
  const addresses = new Map<number, Endpoint[]>()
  for (const endpoint of serving) {
    const alias = endpoint.addressOf?.index
    if (alias === undefined) continue
    addresses.getOrInsert(alias, []).push(endpoint)
  }
  const unfold = (endpoint: Endpoint): readonly Endpoint[] => addresses.get(endpoint.index) ?? [endpoint]
  const variants = spread.variants.map((variant) => ({ ...variant, endpoints: variant.endpoints.flatMap(unfold) }))
  return { ...spread, variants }
}
