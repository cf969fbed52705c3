import { addToScore, type FailureScore, hasVerdict } from '@windrose/health'
import { Draw } from '../draw.ts'

/** The scoring code alone, second by second: how often chance makes a pool unreliable. Clients leave at most so often. */
export async function* noiseFigures(seed: number): AsyncGenerator<string> {
  for (const share of [0.02, 0.03, 0.05]) {
    const [quick, regular] = [true, false].map(
      (isQuick) => countVerdicts(new Draw(seed), share, isQuick, DAYS) / (DAYS / 4),
    )
    yield `${100 * share} % errors everywhere: ${quick!.toFixed(2)} verdicts in four days, ${regular!.toFixed(2)} without quick samples (of ${DAYS} days)`
  }
}

const DAYS = 40

/** Three vantages run the default check. Their budgets are left out, so they take more quick samples than real ones. */
function countVerdicts(draw: Draw, share: number, isQuick: boolean, days: number): number {
  const vantages = [0, 1, 3].map((phase): Vantage => ({ phase, score: undefined, asked: 0 }))
  const sample = (): 'failed' | 'passed' => (draw.chance(share) ? 'failed' : 'passed')
  let verdicts = 0
  let wasUnreliable = false
  for (let second = 0; second < days * 86_400; second++) {
    for (const one of vantages) {
      const isInDoubt = one.asked-- > 0 || one.score !== undefined
      if (isQuick && isInDoubt && !hasVerdict(one.score)) one.score = addToScore(one.score, sample(), 'quick')
      if (second % 5 !== one.phase) continue
      const before = one.score
      one.score = addToScore(before, sample())
      if (before === undefined && one.score !== undefined) for (const other of vantages) other.asked = ASKED
    }
    const isUnreliable = vantages.filter(({ score }) => hasVerdict(score)).length >= 2
    verdicts += Number(isUnreliable && !wasUnreliable)
    wasUnreliable = isUnreliable
  }
  return verdicts
}

interface Vantage {
  /** The second of the interval in which it probes. */
  readonly phase: number
  score: FailureScore | undefined
  asked: number
}

const ASKED = 12
