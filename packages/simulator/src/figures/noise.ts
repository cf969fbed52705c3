import { addToScore, type FailureScore, hasVerdict } from '@windrose/health'
import { Draw } from '../draw.ts'

/** The scoring code alone, second by second: how often clients leave a pool of a pair of sites that both fail by chance. */
export async function* noiseFigures(seed: number): AsyncGenerator<string> {
  for (const share of [0.02, 0.03, 0.05]) {
    const [quick, regular] = [true, false].map(
      (isQuick) => countMoves(new Draw(seed), share, isQuick, DAYS) / (DAYS / 4),
    )
    yield `${100 * share} % errors everywhere: ${quick!.toFixed(2)} moves in four days, ${regular!.toFixed(2)} without quick samples (of ${DAYS} days)`
  }
}

const DAYS = 40

/** Three vantages run the check of `init`. Their budgets are left out, so they take more quick samples than real ones. */
export function countMoves(draw: Draw, share: number, isQuick: boolean, days: number): number {
  const pools = [0, 1].map(() => [0, 1, 3].map((phase): Vantage => ({ phase, score: undefined, asked: 0 })))
  const most = (pool: number, holds: (score: FailureScore | undefined) => boolean): boolean =>
    pools[pool]!.filter(({ score }) => holds(score)).length >= 2
  const sample = (): 'failed' | 'passed' => (draw.chance(share) ? 'failed' : 'passed')
  let [moves, isAway] = [0, false]
  for (let second = 0; second < days * 86_400; second++) {
    for (const vantages of pools) {
      for (const one of vantages) {
        const isInDoubt = one.asked-- > 0 || one.score !== undefined
        if (isQuick && isInDoubt && !hasVerdict(one.score)) one.score = addToScore(one.score, sample(), 'quick')
        if (second % 5 !== one.phase) continue
        const before = one.score
        one.score = addToScore(before, sample())
        if (before === undefined && one.score !== undefined) for (const other of vantages) other.asked = ASKED
      }
    }
    const mayLeave = isAway || hasVerdict(pools[0]![0]!.score) || hasVerdict(pools[0]![1]!.score)
    const leaves: boolean = mayLeave && most(0, hasVerdict) && (isAway || most(1, (score) => score === undefined))
    moves += Number(leaves && !isAway)
    isAway = leaves
  }
  return moves
}

interface Vantage {
  /** The second of the interval in which it probes. */
  readonly phase: number
  score: FailureScore | undefined
  asked: number
}

const ASKED = 12
