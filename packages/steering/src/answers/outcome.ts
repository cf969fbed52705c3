import type { Circle, Decision, Variant } from '../decision.ts'
import type { Endpoint } from '../service.ts'
import { shiftTo } from './client-bucket.ts'

/** The group of clients that get no address. */
export const NOBODY = -1

/** Share of some clients by group; NOBODY for empty answers. The shares sum to 1. */
type Shares = ReadonlyMap<number, number>

/**
 * Where a decision sends its clients, by groups of endpoints, such as their sites.
 *
 * Resolvers shuffle an answer, so its clients count evenly for its addresses. The counters of answers are split in the same way.
 */
export interface DecisionOutcome {
  readonly shares: Shares
  /**
   * The shares of each bucket, only if clients of different buckets are sent to different groups. The table has a position in `splits` for
   * each bucket.
   */
  readonly buckets: { readonly table: Int32Array; readonly splits: readonly Shares[] } | undefined
}

/** Where a decision sends its clients. `groupOf` returns NOBODY for an endpoint that adds no address to an answer. */
export function outcomeOfDecision(
  { variants, buckets }: Decision,
  groupOf: (endpoint: Endpoint) => number,
): DecisionOutcome {
  if (variants.length === 0) return { shares: splitAnswer([], groupOf), buckets: undefined }
  const splits: Shares[] = []
  const known = new Map<number | string | Circle, number>()
  const positionOf = ({ endpoints, turn }: Variant): number => {
    // The turns of a circle are one answer. Reading each would take quadratic time.
    if (turn !== undefined && known.has(turn.circle)) return known.get(turn.circle)!
    const split = splitAnswer(turn?.circle.endpoints ?? endpoints, groupOf)
    const key = split.size === 1 ? split.keys().next().value! : [...split].join(' ')
    if (!known.has(key)) known.set(key, splits.push(split) - 1)
    if (turn !== undefined) known.set(turn.circle, known.get(key)!)
    return known.get(key)!
  }
  const positions = variants.map(positionOf)
  // A single split has all clients, whatever rounding would make of the sum.
  if (splits.length === 1) return { shares: splits[0]!, buckets: undefined }
  const shares = new Map<number, number>()
  for (const [i, { share }] of variants.entries()) {
    for (const [group, part] of splits[positions[i]!]!) shares.set(group, (shares.get(group) ?? 0) + share * part)
  }
  const table = buckets && new Int32Array(buckets).map((variant) => positions[variant]!)
  return { shares, buckets: table && { table, splits } }
}

/** The outcome for clients that are known to get this variant. */
export function outcomeOfVariant(
  { endpoints, turn }: Variant,
  groupOf: (endpoint: Endpoint) => number,
): DecisionOutcome {
  return { shares: splitAnswer(turn?.circle.endpoints ?? endpoints, groupOf), buckets: undefined }
}

/** The share of each group in one answer. The groups are sorted, so that the order of the addresses changes nothing. */
function splitAnswer(endpoints: readonly Endpoint[], groupOf: (endpoint: Endpoint) => number): Shares {
  const groups = endpoints.map((endpoint) => groupOf(endpoint)).filter((group) => group !== NOBODY)
  if (groups.every((group) => group === groups[0])) return new Map([[groups[0] ?? NOBODY, 1]])
  const counts = new Map<number, number>()
  for (const group of groups.sort((a, b) => a - b)) counts.set(group, (counts.get(group) ?? 0) + 1)
  return new Map(counts.entries().map(([group, count]) => [group, count / groups.length]))
}

/** Clients that are in one group before a change and in another one after it. Clients that stay are moves to their own group. */
export interface ClientMove {
  readonly from: number
  readonly to: number
  /** Their share of all clients of the decision, 0 to 1. The shares of all moves sum to 1. */
  readonly share: number
}

/**
 * How clients move from one outcome to another.
 *
 * If answers are drawn or shuffled, no client belongs to a group: as many clients as possible are taken to stay, and what a group
 * loses goes to the groups that gain, in proportion to their gain. If both outcomes have buckets, this holds for each bucket alone.
 * `sameBuckets` states whether a client is in the same bucket before and after: buckets depend on the service's name.
 */
export function movesBetween(
  before: DecisionOutcome,
  after: DecisionOutcome,
  sameBuckets: boolean,
): readonly ClientMove[] {
  if (sameBuckets && before.buckets !== undefined && after.buckets !== undefined) {
    return moveBuckets(before.buckets, after.buckets)
  }
  return moveShares(before.shares, after.shares)
}

type Buckets = NonNullable<DecisionOutcome['buckets']>

function moveBuckets(
  { table: before, splits: were }: Buckets,
  { table: after, splits: are }: Buckets,
): readonly ClientMove[] {
  const counts = new Map<number, Map<number, number>>()
  const size = Math.max(before.length, after.length)
  for (let bucket = 0; bucket < size; bucket++) {
    const from = before[bucket >> shiftTo(before, size)]!
    const to = after[bucket >> shiftTo(after, size)]!
    const row = counts.getOrInsertComputed(from, () => new Map())
    row.set(to, (row.get(to) ?? 0) + 1)
  }
  const moves = new Map<string, ClientMove>()
  for (const [was, row] of counts) {
    for (const [is, count] of row) {
      for (const { from, to, share } of moveShares(were[was]!, are[is]!)) {
        const key = `${from} ${to}`
        moves.set(key, { from, to, share: (moves.get(key)?.share ?? 0) + (share * count) / size })
      }
    }
  }
  return [...moves.values()]
}

function moveShares(before: Shares, after: Shares): readonly ClientMove[] {
  const moves: ClientMove[] = []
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
