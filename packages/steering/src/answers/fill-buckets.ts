import { ANSWERS_MAX, type BucketTable, FEW, type Variant } from '../decision.ts'
import { mixHash } from '../mix-hash.ts'
import type { Endpoint } from '../service.ts'
import { closeCircle, turnCircle } from './circle.ts'
import { claimBuckets } from './claim-buckets.ts'
import { BUCKETS, FINE_BUCKETS, packBuckets } from './client-bucket.ts'
import { groupPositions } from './group-targets.ts'
import { bestOfRow, type Contender, type Contest, openContest, rankRow } from './rendezvous.ts'
import { answerSize, targetKey, variantKey } from './variants.ts'

/** Answers with their shares, and the answer that each bucket of clients gets. */
export interface Spread {
  readonly variants: readonly Variant[]
  /** The variant of each bucket; undefined with fewer than two variants. */
  readonly buckets: BucketTable | undefined
}

/**
 * Gives every bucket of clients an answer: its best `answers` endpoints by weighted rendezvous hashing, best first. The result is
 * the same on every server, whatever the order of the file.
 *
 * An endpoint that goes down changes only the answers that contain it, and these return when it is up again. A new weight changes
 * only the answers that its endpoint enters, leaves, or moves within.
 *
 * Larger pools have too many rankings to list, and too many endpoints for BUCKETS:
 *
 *   1. With more than FEW rankings, the first address of a bucket is still its best endpoint. The others are ranked by first
 *      address and lane instead of by bucket. There are only a few lanes (bucket modulo 1, 2, 4 or 8), and the ranking is again by
 *      rendezvous, so an endpoint still changes only answers that contain it.
 *   2. With more than FEW endpoints, buckets are split into fine ones: see `firstTargets`.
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
  const count = new Set(candidates.map(targetKey)).size
  const lanes = countLanes(count, answers)
  if (size > 1 && lanes === WHOLE) return spread(wholeLists(contest, size))
  return spread(laneLists(contest, { size, count, lanes: Math.max(1, lanes) }))
}

/** The answer of each bucket. Buckets with the same key have the same answer. */
interface Lists {
  /** The key of each bucket. */
  readonly keys: Uint32Array
  readonly answerOf: (key: number, bucket: number) => Omit<Variant, 'share'>
}

/** The lane count that stands for one lane per bucket: every bucket is ranked completely. */
const WHOLE = 0

/**
 * The number of lanes into which the buckets are divided. WHOLE if all rankings of `answers` out of so many targets are FEW. Otherwise a
 * power of two that leaves FEW answers, or one for each target; most configuration changes do not change it.
 */
function countLanes(targets: number, answers: number): number {
  let rankings = 1
  for (let place = 0; place < Math.min(answers, targets); place++) rankings *= targets - place
  if (rankings <= FEW) return WHOLE
  let lanes = 1
  while (lanes * 2 * targets <= FEW) lanes *= 2
  return lanes
}

/**
 * Ranks all targets for every bucket. There are at most 8 targets, otherwise the rankings would not be few: so a list is a number with one
 * digit for each position.
 */
function wholeLists(contest: Contest, size: number): Lists {
  const { targets } = contest
  const rank = ranking(contest)
  const keys = new Uint32Array(BUCKETS)
  for (let bucket = 0; bucket < BUCKETS; bucket++) {
    for (const target of rank(bucket, size)) keys[bucket] = keys[bucket]! * targets.length + target
  }
  return { keys, answerOf: (_, bucket) => ({ endpoints: rank(bucket, size).map((target) => targets[target]!) }) }
}

interface Lanes {
  /** The number of endpoints in an answer. */
  readonly size: number
  /** The number of candidates. */
  readonly count: number
  readonly lanes: number
}

function laneLists(contest: Contest, { size, count, lanes }: Lanes): Lists {
  const { contenders, targets } = contest
  const firsts = firstTargets(contenders, count)
  if (size === 1) return { keys: firsts, answerOf: (first) => ({ endpoints: [targets[first]!] }) }
  if (size > ANSWERS_MAX && size === targets.length) {
    const circle = closeCircle(targets)
    return { keys: firsts, answerOf: (first) => turnCircle(circle, first) }
  }
  const seeds = new Map(contenders.toReversed().map(({ target, seed }) => [target, seed]))
  const rankAll = ranking(contest)
  // Ranking the whole pool for each first address takes quadratic time, so a huge pool is ranked in sections.
  const mask = (1 << (32 - Math.clz32((count - 1) / SECTION))) - 1
  const sections = Array.from({ length: mask + 1 }, (_, section) =>
    mask === 0 ? rankAll : ranking({ targets, contenders: contenders.filter(({ seed }) => (seed & mask) === section) }),
  )
  const answerOf = (key: number): Omit<Variant, 'share'> => {
    const first = Math.floor(key / lanes)
    const seed = seeds.get(first)!
    const row = mixHash(seed + (key % lanes))
    const near = sections[seed & mask]!(row, size - 1, first)
    const others = near.length === size - 1 ? near : rankAll(row, size - 1, first)
    return { endpoints: [first, ...others].map((target) => targets[target]!) }
  }
  return { keys: lanes === 1 ? firsts : firsts.map((first, bucket) => first * lanes + (bucket % lanes)), answerOf }
}

/** Most candidates in a section, on average. */
const SECTION = 1024

/**
 * By bucket: the best target. Each candidate beyond FEW has one in FEW of the buckets split, until all are. A pool that grew past a
 * single threshold would move all its clients at once.
 */
function firstTargets(contenders: readonly Contender[], count: number): Uint32Array {
  if (count <= FEW) return new Uint32Array(BUCKETS).map((_, bucket) => bestOfRow(contenders, bucket))
  const firsts = claimBuckets(contenders)
  const parts = FINE_BUCKETS / BUCKETS
  for (let bucket = ((count - FEW) * BUCKETS) / FEW; bucket < BUCKETS; bucket++) {
    firsts.fill(bestOfRow(contenders, bucket), bucket * parts, (bucket + 1) * parts)
  }
  return firsts
}

/** The `size` best targets of a row, at most one of a group. With `first`: those that may follow this target. */
type Ranking = (row: number, size: number, first?: number) => readonly number[]

function ranking({ targets, contenders }: Contest): Ranking {
  const groups = groupPositions(targets)
  const groupOf = new Uint32Array(targets.length)
  for (const [group, positions] of groups.entries()) for (const position of positions) groupOf[position] = group
  const members = groups.map((): Contender[] => [])
  for (const contender of contenders) members[groupOf[contender.target]!]!.push(contender)
  // A group ranks as its best member does.
  const asGroups = contenders.map((contender) => ({ ...contender, target: groupOf[contender.target]! }))
  return (row, size, first) => {
    const ranked =
      first === undefined
        ? rankRow(asGroups, row, size)
        : rankRow(asGroups, row, size + 1).filter((group) => group !== groupOf[first])
    if (groups.length === targets.length) return ranked.length > size ? ranked.slice(0, size) : ranked
    return ranked.slice(0, size).map((group) => bestOfRow(members[group]!, row))
  }
}

/** Numbers the variants in the order in which buckets use them. Two lanes with the same answer share a variant. */
function spread({ keys, answerOf }: Lists): Spread {
  const numbers = new Uint32Array(keys.length)
  let keyMax = 0
  for (let bucket = 0; bucket < keys.length; bucket++) if (keys[bucket]! > keyMax) keyMax = keys[bucket]!
  const byKey = new Int32Array(keyMax + 1).fill(-1)
  const counts = new Uint32Array(keyMax + 1)
  const byAnswer = new Map<string, number>()
  const answers: Omit<Variant, 'share'>[] = []
  for (let bucket = 0; bucket < keys.length; bucket++) {
    const key = keys[bucket]!
    if (byKey[key]! < 0) {
      const answer = answerOf(key, bucket)
      const text = variantKey(answer)
      byKey[key] = byAnswer.get(text) ?? answers.push(answer) - 1
      byAnswer.set(text, byKey[key]!)
    }
    counts[byKey[key]!]!++
    numbers[bucket] = byKey[key]!
  }
  const variants = answers.map((answer, number) => ({ ...answer, share: counts[number]! / keys.length }))
  return { variants, buckets: packBuckets(numbers, variants.length) }
}
