import { ANSWERS_MAX, FEW, type Variant } from '../decision.ts'
import type { Endpoint } from '../service.ts'
import { closeCircle, turnCircle } from './circle.ts'
import { deal } from './deal.ts'
import { type Grouped, groupPositions } from './group-targets.ts'
import type { SampledSet } from './sample-sets.ts'
import { turnSets } from './turn-sets.ts'

/**
 * The possible answers with their shares: a selection of sets that respects the weights, not all combinations.
 *
 * With n endpoints of which m are in an answer:
 *
 *   m = 1 ......... n variants, each with its share of the weight
 *   1 < m < n ..... sets by weighted sampling without replacement, each turned so that any of its members may be first
 *   m = n ......... n rotations of the whole list
 *
 * All three are one rule, and it is exact for any n: an endpoint is in an answer with probability
 * min(1, m * weight / sum), and it is the *first* address with probability weight / sum, because many clients try the first
 * address only.
 *
 * `endpoints` come in tie-break order with weights above 0. An address that occurs twice is answered once, with the weight of
 * both. An answer has at most one endpoint of a group: sets are made of groups, and each group chooses a member by weight. If one
 * of the endpoints is a name (CNAME target), every answer is a single endpoint: a CNAME stands alone (RFC 1034 3.6.2).
 */
export function buildVariants(endpoints: readonly Endpoint[], answers: number): readonly Variant[] {
  if (endpoints.length === 0) return []
  const targets = mergeTargets(endpoints)
  const groups = groupPositions(targets)
  const size = answerSize(endpoints, answers, groups.length)
  const weights = groups.map((group) => group.reduce((sum, position) => sum + targets[position]!.weight, 0))
  if (size > ANSWERS_MAX && size === targets.length) {
    const circle = closeCircle(targets.map(({ endpoint }) => endpoint))
    const sum = weights.reduce((total, weight) => total + weight, 0)
    return weights.map((weight, first) => ({ ...turnCircle(circle, first), share: weight / sum }))
  }
  const turned = memoizedSets(weights, size)
  if (groups.length === targets.length) {
    return turned.map(({ members, share }) => ({
      endpoints: members.map((member) => targets[member]!.endpoint),
      share,
    }))
  }
  const later = groups.map((group, i) =>
    group.map((position) => ({
      endpoint: targets[position]!.endpoint,
      share: targets[position]!.weight / weights[i]!,
    })),
  )
  // The first place is dealt from lists of its own, so that it also goes by weight.
  const first = later.map((members) => [...members])
  const hands = turned.map(({ members, share }) => ({
    share,
    lists: members.map((group, place) => (place === 0 ? first : later)[group]!),
  }))
  return deal(hands).map(({ items, share }) => ({ endpoints: items.map(({ endpoint }) => endpoint), share }))
}

/**
 * Memoizes `turnSets` for small pools with equal weights, which most pools are. Their sets depend only on their size, which a source
 * changes all the time.
 */
function memoizedSets(weights: readonly number[], size: number): readonly SampledSet[] {
  const isSmall = size <= MEMOIZED_SIZE_MAX && weights.length <= FEW
  if (!isSmall || weights.some((weight) => weight !== weights[0])) return turnSets(weights, size)
  const key = `${weights.length} ${weights[0]} ${size}`
  if (evenSets.size >= REMEMBERED_MAX) evenSets.clear()
  const sets = evenSets.getOrInsertComputed(key, () => turnSets(weights, size))
  return sets
}

/** The largest answer whose sets are memoized. Together these take about a megabyte. */
const MEMOIZED_SIZE_MAX = 8
const REMEMBERED_MAX = 128
const evenSets = new Map<string, readonly SampledSet[]>()

/** Endpoints in one answer: as many as asked for and available, at least one; exactly one if there is a name. */
export function answerSize(endpoints: readonly Endpoint[], answers: number, targets: number): number {
  if (endpoints.some((endpoint) => endpoint.kind === 'name')) return 1
  return Math.max(1, Math.min(Math.floor(answers), targets))
}

interface Target extends Grouped {
  readonly endpoint: Endpoint
}

/** Each address once, with the weights of all endpoints that have it. */
export function mergeTargets(endpoints: readonly Endpoint[]): readonly Target[] {
  const byOctets = new Map<string, { endpoint: Endpoint; weight: number; group: number | undefined }>()
  for (const endpoint of endpoints) {
    const octets = targetKey(endpoint)
    const same = byOctets.get(octets)
    if (same === undefined) byOctets.set(octets, { endpoint, weight: endpoint.weight, group: endpoint.group })
    else same.weight += endpoint.weight
  }
  return [...byOctets.values()]
}

/** A key that is equal for endpoints that have the same address or name. Aliases are all different: each site can have other addresses. */
export function targetKey({ id, kind, target, isAlias }: Endpoint): string {
  return isAlias === true ? id : `${kind} ${String.fromCharCode(...target)}`
}

/** A key that is equal for variants that give the same answer to clients of the same site. */
export function variantKey({ endpoints, turn, from }: Omit<Variant, 'share'>): string {
  if (turn !== undefined) return `${from ?? ''}:${endpoints[0]!.index} of ${turn.circle.hash}`
  return `${from ?? ''}:${endpoints.map(({ index }) => index).join()}`
}
