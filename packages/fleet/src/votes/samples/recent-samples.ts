import { positionsIn, type SampleCount, TargetState } from '@windrose/health'
import { type Endpoint, sumWeights } from '@windrose/steering'
import { elapsedMs, type LivedTime, LONG_AGO, laterOf } from '@windrose/system'
import type { EndpointIndex } from '../../table/endpoint-index.ts'
import { listVerdicts, type ScoreReport } from './score-votes.ts'

/** The recent samples that one vantage has of a group of endpoints, as an average for one endpoint. */
export interface Samples {
  /** The samples since the last update. */
  readonly count: number
  readonly failures: number
  /** The share that has failed in the last interval or two. */
  readonly share: number
}

/** The recent share of failed probes of some endpoints, by vantage and in all. */
export interface SampleSummary {
  readonly byVantage: ReadonlyMap<string, Samples>
  /** The mean of all vantages. */
  readonly share: number
  /** Whether most vantages have seen failures in the last half minute, or the last interval if that is longer. */
  readonly isFailing: boolean
  /** Whether there are no endpoints. Those that nobody probes have no vantages either, but count as working. */
  readonly isEmpty: boolean
}

/** One target at one process. */
interface Series extends Samples {
  readonly total: SampleCount | undefined
  readonly hasVerdict: boolean
  /** The number of samples on which `share` rests. Old ones weigh less. */
  readonly weight: number
  readonly failedAt: LivedTime
}

/**
 * Turns the running counts of probes in the heartbeats into the samples of the last moments. A target that nobody mentions counts as
 * passing.
 */
export class RecentSamples {
  /** By process, then by the id of the target. */
  #series: ReadonlyMap<string | undefined, ReadonlyMap<string, Series>> = new Map()
  #vantages: readonly (readonly [string, readonly ScoreReport[]])[] = []
  #now = LONG_AGO
  #elapsedMs = 0

  update(index: EndpointIndex, reports: readonly ScoreReport[], now: LivedTime): void {
    this.#elapsedMs = this.#now === LONG_AGO ? 0 : elapsedMs(this.#now, now)
    this.#now = now
    this.#vantages = [...Map.groupBy(reports, ({ vantage }) => vantage)]
    this.#series = new Map(reports.map((report) => [report.key, this.#follow(index, report)]))
  }

  /**
   * Sums up the samples of some endpoints. Endpoints count by their weights, and each by its worst check. One that `isClean` by its rule
   * does not depend on that check.
   */
  read(index: EndpointIndex, endpoints: readonly Endpoint[], isClean: (row: number) => boolean): SampleSummary {
    const byVantage = new Map<string, Samples>()
    let failing = 0
    for (const [vantage, reports] of this.#vantages) {
      const seen = endpoints.flatMap((endpoint) => {
        const all = reports
          .flatMap((report) => this.#seriesOf(index, endpoint, report))
          .sort((a, b) => b.share - a.share)
        const series = all.length > reports.length && isClean(endpoint.index) ? all.at(-1) : all[0]
        return series === undefined ? [] : { endpoint, series }
      })
      const weight = sumWeights(seen.map(({ endpoint }) => endpoint))
      if (weight === 0) continue
      const mean = (of: (series: Series) => number): number =>
        seen.reduce((sum, { endpoint, series }) => sum + endpoint.weight * of(series), 0) / weight
      const count = mean((samples) => samples.count)
      const failures = mean((samples) => samples.failures)
      byVantage.set(vantage, { count, failures, share: mean((samples) => samples.share) })
      if (mean(({ failedAt }) => Number(failedAt !== LONG_AGO)) >= FAILING_WEIGHT) failing++
    }
    const share = byVantage.values().reduce((sum, samples) => sum + samples.share / byVantage.size, 0)
    return { byVantage, share, isFailing: 2 * failing > byVantage.size, isEmpty: endpoints.length === 0 }
  }

  #seriesOf({ endpoints, targets }: EndpointIndex, { index }: Endpoint, report: ScoreReport): readonly Series[] {
    return endpoints[index]!.counting.flatMap((position) => {
      const { id, check } = targets[position]!
      if (report.states[position] === TargetState.none) return []
      return this.#series.get(report.key)!.get(id) ?? { ...PASSING, count: this.#elapsedMs / check.intervalMs }
    })
  }

  #follow({ list, targets }: EndpointIndex, report: ScoreReport): ReadonlyMap<string, Series> {
    const { key, sampled = {}, counted } = report
    const known = this.#series.get(key)
    const next = new Map<string, Series>()
    const failed = new Set(counted?.failed)
    const verdicts = new Set(listVerdicts(report))
    for (const id of new Set([...(known?.keys() ?? []), ...Object.keys(sampled), ...failed, ...verdicts])) {
      const intervalMs = targets[positionsIn(list).get(id) ?? -1]?.check.intervalMs
      if (intervalMs === undefined) continue
      const total = sampled[id]
      const hasVerdict = verdicts.has(id)
      // What a process reports when it is first heard may be minutes old.
      const before = known === undefined ? { ...PASSING, total, hasVerdict } : (known.get(id) ?? PASSING)
      const intervals = this.#elapsedMs / intervalMs
      const added =
        countAdded(before.total, total) ?? estimate(intervals, failed.has(id), hasVerdict && !before.hasVerdict)
      const series = { ...this.#add(before, added, intervalMs), total, hasVerdict }
      if (total !== undefined || hasVerdict || series.failedAt !== LONG_AGO) next.set(id, series)
    }
    return next
  }

  #add(before: Series, [count, reported]: SampleCount, intervalMs: number): Series {
    const failures = Math.min(count, reported)
    const kept = before.weight * Math.exp(-this.#elapsedMs / intervalMs / WINDOW)
    const share = count === 0 ? before.share : (before.share * kept + failures) / (kept + count)
    const failedAt = laterOf(before.failedAt, failures > 0 ? this.#now : LONG_AGO)
    const isOver = elapsedMs(failedAt, this.#now) > Math.max(LATELY_MS, intervalMs)
    return { ...before, count, failures, share, weight: kept + count, failedAt: isOver ? LONG_AGO : failedAt }
  }
}

/**
 * The samples that were added between two counts. Undefined without counts, or if they have begun at an unknown time, because the beat had
 * no room for them.
 */
function countAdded(before: SampleCount | undefined, total: SampleCount | undefined): SampleCount | undefined {
  if (total === undefined) return undefined
  if (before !== undefined && before[0] <= total[0] && before[1] <= total[1])
    return [total[0] - before[0], total[1] - before[1]]
  return total[0] <= VERDICT[0] ? total : undefined
}

/** Estimates the samples of a target whose counts had no room in the beat. Its counted probe stands for one interval. */
function estimate(intervals: number, hasFailed: boolean, isNewVerdict: boolean): SampleCount {
  return isNewVerdict ? VERDICT : [intervals, hasFailed ? Math.min(1, intervals) : 0]
}

/** The samples that a verdict stands for. */
const VERDICT: SampleCount = [8, 3]
/** In intervals: how far a share reaches back. */
const WINDOW = 1.5
const LATELY_MS = 30_000
/** The share of the weight that must fail for a pool to be failing. In a large pool, some endpoint always has a stray failure. */
const FAILING_WEIGHT = 0.3
const PASSING: Series = {
  count: 0,
  failures: 0,
  share: 0,
  weight: WINDOW,
  total: undefined,
  hasVerdict: false,
  failedAt: LONG_AGO,
}
