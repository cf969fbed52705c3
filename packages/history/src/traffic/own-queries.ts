import type { TrafficReport } from './report.ts'
import { queriesOf, type SharedTally } from './tally.ts'
import type { TrafficSpan } from './time-series.ts'

/**
 * Estimates how many queries of each step were the fleet's checks of this name server. Counting them would slow down each query and
 * enlarge each report. But they ask for SOA at a steady rate, and reports of all releases have the sum of that type. So the sum is spread
 * as evenly as the unsteered queries of the steps allow. `rateMax`, in queries a second, keeps a flood of SOA queries visible.
 */
export function estimateOwnQueries(
  { series, since, lists }: TrafficReport['spans'][TrafficSpan],
  secondsOf: (at: number) => number,
  rateMax: number,
): readonly number[] {
  const steps = series.map(([at, tally]) => ({ at, seconds: secondsOf(at), unsteered: unsteeredOf(tally) }))
  const summed = steps.filter(({ at }) => at >= since).sort((a, b) => a.unsteered / a.seconds - b.unsteered / b.seconds)
  let queriesLeft = lists.types?.find(([type]) => type === 'SOA')?.[1] ?? 0
  if (queriesLeft === 0) return steps.map(() => 0)
  let secondsLeft = summed.reduce((sum, { seconds }) => sum + seconds, 0)
  let rate = rateMax
  for (const { seconds, unsteered } of summed) {
    if (unsteered > Math.ceil((queriesLeft * seconds) / secondsLeft)) {
      rate = Math.min(rateMax, queriesLeft / secondsLeft)
      break
    }
    queriesLeft -= unsteered
    secondsLeft -= seconds
  }
  return steps.map(({ seconds, unsteered }) => Math.min(unsteered, Math.max(0, rate) * seconds))
}

function unsteeredOf(tally: SharedTally): number {
  return Math.max(
    0,
    (tally.sites ?? []).reduce((rest, [, answers]) => rest - answers, queriesOf(tally)),
  )
}
