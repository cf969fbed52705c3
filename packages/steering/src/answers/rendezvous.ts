import { mixHash } from '../mix-hash.ts'
import { tieBreakHash } from '../policies/tie-break.ts'
import type { Endpoint } from '../service.ts'
import { leastNegativeLog, negativeLog } from './negative-log.ts'
import { targetKey } from './variants.ts'

/** An endpoint that competes for rows. */
export interface Contender {
  /** Its address or name: a position in the contest's targets. */
  readonly target: number
  /** 1 / weight: a score is multiplied by it. */
  readonly scale: number
  /** Two hashes of service and endpoint: 64 bits, so that no two endpoints of a service score alike everywhere. */
  readonly seed: number
  readonly second: number
}

/** All contenders, and the targets that they stand for. */
export interface Contest {
  readonly contenders: readonly Contender[]
  /** By target: the first endpoint that has it. */
  readonly targets: readonly Endpoint[]
}

/**
 * Prepares the contest of a service's endpoints, given in tie-break order. An address that is listed twice competes twice, which
 * equals competing once with both weights; it keeps its rows when one of the two leaves.
 */
export function openContest(service: string, endpoints: readonly Endpoint[]): Contest {
  const targets: Endpoint[] = []
  const byOctets = new Map<string, number>()
  const contenders = endpoints.map((endpoint): Contender => {
    const octets = targetKey(endpoint)
    const target = byOctets.getOrInsertComputed(octets, () => targets.push(endpoint) - 1)
    const seed = tieBreakHash(service, endpoint.id) | 0
    const second = tieBreakHash(`rendezvous of ${service}`, endpoint.id) | 0
    return { target, scale: 1 / endpoint.weight, seed, second }
  })
  return { contenders, targets }
}

/**
 * The `max` best targets of a row, best first: weighted rendezvous hashing (highest random weight: Thaler and Ravishankar
 * 1998; with weights: draft-ietf-bess-weighted-hrw).
 *
 * Every contender has a number u in (0, 1) for every row, by hash, and the lowest -ln(u) / weight wins: -ln(u) is exponentially
 * distributed, so a contender wins weight / sum of all rows. A score depends only on the contender and the row. So an endpoint
 * that leaves gives up only its own rows, gets exactly these back when it returns, and a new weight moves rows only to or from
 * its endpoint.
 */
export function rankRow(contenders: readonly Contender[], row: number, max: number): number[] {
  const ranked: number[] = []
  const scores: number[] = []
  for (const contender of contenders) {
    const { target, scale } = contender
    const hash = rowHash(contender, row)
    // Most contenders cannot be among the best: they need no logarithm.
    if (ranked.length === max && leastNegativeLog(hash) * scale >= scores[max - 1]!) continue
    const score = negativeLog(hash) * scale
    const known = ranked.indexOf(target)
    // The position to overwrite: that of the target's own worse score, else the last one, or a new one.
    let at = known >= 0 ? known : ranked.length < max ? ranked.length : max - 1
    if (at < ranked.length && score >= scores[at]!) continue
    for (; at > 0 && score < scores[at - 1]!; at--) {
      ranked[at] = ranked[at - 1]!
      scores[at] = scores[at - 1]!
    }
    ranked[at] = target
    scores[at] = score
  }
  return ranked
}

/** `rankRow` for one position, without making a list: many rows need only the best. */
export function bestOfRow(contenders: readonly Contender[], row: number): number {
  let best = -1
  let bestScore = Number.POSITIVE_INFINITY
  for (const contender of contenders) {
    const hash = rowHash(contender, row)
    if (leastNegativeLog(hash) * contender.scale >= bestScore) continue
    const score = negativeLog(hash) * contender.scale
    if (score >= bestScore) continue
    best = contender.target
    bestScore = score
  }
  return best
}

function rowHash({ seed, second }: Contender, row: number): number {
  return mixHash(second ^ mixHash(seed + imul(row, GOLDEN))) >>> 0
}

/** The step between the hashes of two rows: 2^32 divided by the golden ratio, so that neighbouring rows are far apart. */
const GOLDEN = 0x9e3779b9
const { imul } = Math
