import { addToScore, type FailureScore, hasVerdict } from '@windrose/health'
import { RandomStream } from '../random-stream.ts'

/** Measures, with the scoring code alone and second by second, how often chance makes a pool unreliable. Clients leave at most so often. */
export async function* noiseFigures(seed: number): AsyncGenerator<string> {
  for (const share of [0.02, 0.03, 0.05]) {
    const [quick, regular] = [true, false].map(
      (isQuick) => countVerdicts(new RandomStream(seed), share, isQuick, DAYS) / (DAYS / 4),
    )
    yield `${100 * share} % errors everywhere: ${quick!.toFixed(2)} verdicts in four days, ${regular!.toFixed(2)} without quick samples (of ${DAYS} days)`
  }
}

const DAYS = 40

/** Three vantages run the default check. Their budgets are left out, so they take more quick samples than real ones. */
function countVerdicts(draw: RandomStream, share: number, isQuick: boolean, days: number): number {
  const vantages = [0, 1, 3].map((phase): Vantage => ({ phase, score: undefined, asked: 0 }))
  const sample = (): 'failed' | 'passed' => (draw.chance(share) ? 'failed' : 'passed')
  let verdicts = 0
  let wasUnreliable = false
  for (let second = 0; second < days * 86_400; second++) {
    for (const vantage of vantages) {
      const isInDoubt = vantage.asked-- > 0 || vantage.score !== undefined
      if (isQuick && isInDoubt && !hasVerdict(vantage.score))
        vantage.score = addToScore(vantage.score, sample(), 'quick')
      if (second % 5 !== vantage.phase) continue
      const before = vantage.score
      vantage.score = addToScore(before, sample())
      if (before === undefined && vantage.score !== undefined) for (const other of vantages) other.asked = ASKED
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
