import type { Decision, Variant } from '../decision.ts'
import type { Endpoint } from '../service.ts'
import { shiftTo } from './client-bucket.ts'

/** The group of clients that get no address. */
export const NOBODY = -1

/**
 * Where a decision sends its clients, by groups of endpoints, such as their sites.
 *
 * A client counts for the group of the first address in its answer: most clients try that one first, and weights apply to it.
 */
export interface Outcome {
  /** Share of the clients by group; NOBODY for empty answers. The shares sum to 1. */
  readonly shares: ReadonlyMap<number, number>
  /** The group of each bucket, if clients of different buckets are sent to different groups. */
  readonly buckets: Int32Array | undefined
}

export function outcomeOf({ variants, buckets }: Decision, groupOf: (endpoint: Endpoint) => number): Outcome {
  if (variants.length === 0) return outcomeIn(NOBODY)
  const groups = variants.map(({ endpoints: [first] }) => (first === undefined ? NOBODY : groupOf(first)))
  const shares = new Map<number, number>()
  for (const [i, { share }] of variants.entries()) shares.set(groups[i]!, (shares.get(groups[i]!) ?? 0) + share)
  // A single group has all clients, whatever rounding made of the sum.
  if (shares.size === 1) return outcomeIn(groups[0]!)
  return { shares, buckets: buckets && new Int32Array(buckets).map((variant) => groups[variant]!) }
}

/** The outcome for clients that are known to get this variant. */
export function outcomeOfVariant({ endpoints: [first] }: Variant, groupOf: (endpoint: Endpoint) => number): Outcome {
  return outcomeIn(first === undefined ? NOBODY : groupOf(first))
}

function outcomeIn(group: number): Outcome {
  return { shares: new Map([[group, 1]]), buckets: undefined }
}

/** Clients that are in one group before a change and in another one after it. Clients that stay are moves to their own group. */
export interface Move {
  readonly from: number
  readonly to: number
  /** Of all clients of the decision, 0 to 1. The shares of all moves sum to 1. */
  readonly share: number
}

/**
 * How clients move from one outcome to another.
 *
 * If both outcomes give every bucket a group, a client moves when the group of its bucket changes. If answers are drawn, no
 * client belongs to a group: as many clients as possible are taken to stay, and what a group loses goes to the groups that gain,
 * in proportion to their gain. `sameBuckets` states whether a client is in the same bucket before and after: buckets depend on the
 * service's name.
 */
export function movesBetween(before: Outcome, after: Outcome, sameBuckets: boolean): readonly Move[] {
  if (sameBuckets && before.buckets !== undefined && after.buckets !== undefined) {
    return moveBuckets(before.buckets, after.buckets)
  }
  return moveShares(before.shares, after.shares)
}

function moveBuckets(before: Int32Array, after: Int32Array): readonly Move[] {
  const counts = new Map<number, Map<number, number>>()
  const size = Math.max(before.length, after.length)
  for (let bucket = 0; bucket < size; bucket++) {
    const from = before[bucket >> shiftTo(before, size)]!
    const to = after[bucket >> shiftTo(after, size)]!
    let row = counts.get(from)
    if (row === undefined) {
      row = new Map()
      counts.set(from, row)
    }
    row.set(to, (row.get(to) ?? 0) + 1)
  }
  return [...counts].flatMap(([from, row]) => [...row].map(([to, count]) => ({ from, to, share: count / size })))
}

function moveShares(before: ReadonlyMap<number, number>, after: ReadonlyMap<number, number>): readonly Move[] {
  const moves: Move[] = []
  const losses: [group: number, share: number][] = []
  for (const [group, share] of before) {
    const stays = Math.min(share, after.get(group) ?? 0)
    if (stays > 0) moves.push({ from: group, to: group, share: stays })
    if (share - stays > ROUNDING) losses.push([group, share - stays])
  }
  const gains = [...after]
    .map(([group, share]): [group: number, share: number] => [group, share - (before.get(group) ?? 0)])
    .filter(([, gain]) => gain > ROUNDING)
  const gained = gains.reduce((sum, [, gain]) => sum + gain, 0)
  for (const [from, loss] of losses) {
    for (const [to, gain] of gains) moves.push({ from, to, share: loss * (gain / gained) })
  }
  return moves
}

/** Two sums of shares that differ by less than this differ only by rounding. */
const ROUNDING = 1e-12
