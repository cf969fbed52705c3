import { VARIANTS_MAX, type Variant } from '../decision.ts'
import type { Endpoint } from '../service.ts'
import { BUCKETS } from './client-bucket.ts'
import { groupPositions } from './group-targets.ts'
import { mixHash } from './mix-hash.ts'
import { bestOfRow, type Contender, type Contest, openContest, rankRow } from './rendezvous.ts'
import { answerSize, targetKey } from './variants.ts'

/** Answers with their shares, and the answer that each bucket of clients gets. */
export interface Spread {
  readonly variants: readonly Variant[]
  /** Undefined with fewer than two variants. */
  readonly buckets: Uint8Array | undefined
}

/**
 * Gives every bucket of clients an answer: its best `answers` endpoints by weighted rendezvous hashing, best first. The result is
 * the same on every server, whatever the order of the file.
 *
 * An endpoint that goes down changes only the answers that contain it, and these return when it is up again. A new weight changes
 * only the answers that its endpoint enters, leaves, or moves within.
 *
 * A decision holds at most VARIANTS_MAX different answers. If the endpoints could give more, precision is given up in this order:
 *
 *   1. The addresses after the first. The first address of a bucket is still its best endpoint and moves as little as before. The
 *      others are ranked by first address and lane instead of by bucket. There are only a few lanes (bucket modulo 1, 2, 4 or 8),
 *      and the ranking is again by rendezvous, so an endpoint still changes only answers that contain it.
 *   2. The first position for endpoints beyond VARIANTS_MAX. Endpoints that win a row of their own come first in some bucket,
 *      which favours heavy ones; when one of them goes down, one other takes its place. The remaining endpoints only follow
 *      others.
 *
 * The rule is chosen by `candidates`, all endpoints of the tier whatever their health. So a verdict never changes the rule, which
 * would change unrelated answers. `endpoints` are the ones that serve, in tie-break order, with weights above 0.
 */
export function fillBuckets(
  service: string,
  endpoints: readonly Endpoint[],
  answers: number,
  candidates: readonly Endpoint[],
): Spread {
  if (endpoints.length === 0) return { variants: [], buckets: undefined }
  const contest = openContest(service, endpoints)
  const size = answerSize(endpoints, answers, groupPositions(contest.targets).length)
  const lanes = countLanes(new Set(candidates.map(targetKey)).size, answers)
  const lists = size > 1 && lanes === WHOLE ? wholeLists(contest, size) : laneLists(contest, size, lanes)
  return spread(contest, lists)
}

/** How to find the answer of a bucket: buckets with the same key have the same list of targets. */
interface Lists {
  readonly keyOf: (bucket: number) => number
  /** Call this right after `keyOf`. */
  readonly listOf: (key: number) => readonly number[]
}

/** One lane per bucket: every bucket is ranked completely. */
const WHOLE = 0

/**
 * WHOLE if all rankings of `answers` out of so many targets fit into a decision. Otherwise a power of two such that each target
 * can come first in every lane; most configuration changes do not change it.
 */
function countLanes(targets: number, answers: number): number {
  let rankings = 1
  for (let place = 0; place < Math.min(answers, targets); place++) rankings *= targets - place
  if (rankings <= VARIANTS_MAX) return WHOLE
  let lanes = 1
  while (lanes * 2 * Math.min(targets, VARIANTS_MAX) <= VARIANTS_MAX) lanes *= 2
  return lanes
}

/** There are at most 8 targets, otherwise the rankings would not fit: so a list is a number with one digit for each position. */
function wholeLists({ targets, contenders }: Contest, size: number): Lists {
  let list: readonly number[] = []
  const keyOf = (bucket: number): number => {
    list = rankGroups(targets, contenders, bucket, size)
    let key = 0
    for (const target of list) key = key * targets.length + target
    return key
  }
  return { keyOf, listOf: () => list }
}

function laneLists(contest: Contest, size: number, lanes: number): Lists {
  const laneCount = Math.max(1, lanes)
  const { contenders, targets } = contest
  const isGrouped = hasGroups(targets)
  const heads = limitTargets(contest)
  const keyOf = (bucket: number): number => bestOfRow(heads, bucket) * laneCount + (bucket % laneCount)
  const listOf = (key: number): readonly number[] => {
    const first = Math.floor(key / laneCount)
    if (size === 1) return [first]
    const { seed } = contenders.find(({ target }) => target === first)!
    const others = contenders.filter(({ target }) => target !== first)
    const row = mixHash(seed + (key % laneCount))
    if (!isGrouped) return [first, ...rankRow(others, row, size - 1)]
    return oneOfGroup(targets, [first, ...rankRow(others, row, targets.length)], size)
  }
  return { keyOf, listOf }
}

function rankGroups(
  targets: readonly Endpoint[],
  contenders: readonly Contender[],
  row: number,
  size: number,
): readonly number[] {
  if (!hasGroups(targets)) return rankRow(contenders, row, size)
  return oneOfGroup(targets, rankRow(contenders, row, targets.length), size)
}

function hasGroups(targets: readonly Endpoint[]): boolean {
  return targets.some(({ group }) => group !== undefined)
}

/** The best of each group, at most `size` of them. */
function oneOfGroup(targets: readonly Endpoint[], ranked: readonly number[], size: number): readonly number[] {
  const taken = new Set<number>()
  const list: number[] = []
  for (const target of ranked) {
    const { group } = targets[target]!
    if (group !== undefined && taken.has(group)) continue
    if (group !== undefined) taken.add(group)
    list.push(target)
    if (list.length === size) break
  }
  return list
}

/** Numbers the variants in the order in which buckets use them. Two lanes with the same list share a variant. */
function spread({ targets }: Contest, { keyOf, listOf }: Lists): Spread {
  const buckets = new Uint8Array(BUCKETS)
  const byKey: number[] = []
  const byList = new Map<string, number>()
  const found: { readonly endpoints: readonly Endpoint[]; buckets: number }[] = []
  for (let bucket = 0; bucket < BUCKETS; bucket++) {
    const key = keyOf(bucket)
    let number = byKey[key]
    if (number === undefined) {
      const list = listOf(key)
      const endpoints = list.map((target) => targets[target]!)
      number = byList.get(list.join()) ?? found.push({ endpoints, buckets: 0 }) - 1
      byList.set(list.join(), number)
      byKey[key] = number
    }
    found[number]!.buckets++
    buckets[bucket] = number
  }
  const variants = found.map((variant) => ({ endpoints: variant.endpoints, share: variant.buckets / BUCKETS }))
  return { variants, buckets: variants.length > 1 ? buckets : undefined }
}

function limitTargets({ contenders, targets }: Contest): readonly Contender[] {
  if (targets.length <= VARIANTS_MAX) return contenders
  const chosen = new Set(rankRow(contenders, SELECTION_ROW, VARIANTS_MAX))
  return contenders.filter(({ target }) => chosen.has(target))
}

/** The row after those of the buckets. */
const SELECTION_ROW = BUCKETS
