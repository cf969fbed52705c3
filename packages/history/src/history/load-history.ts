import type { LoadHistoryBody } from '@windrose/api'
import { formatTime, roundRate } from '@windrose/core'
import type { CountedAnswers, Fleet } from '@windrose/fleet'
import { maxOf, minOf } from '@windrose/system'
import type { HistoryFiles, HistoryLine, TimeRange } from './history-files.ts'

/** The means of one step, by site. */
export interface LoadLine extends HistoryLine {
  readonly kind: 'load'
  /** Answers a second of this server. */
  readonly answers: Readonly<Record<string, number>>
  /** The load from all servers, in the unit of the capacity. */
  readonly load: Readonly<Record<string, number>>
}

interface Step {
  /** The number of the step since 1970. */
  readonly step: number
  readonly startedAt: number
  /** Answers since the start of the process, by site. */
  readonly counted: ReadonlyMap<string, number>
  readonly loads: Map<string, { sum: number; samples: number }>
}

/** Collects the load of sites, and returns a line at the end of each step. */
export class LoadGatherer {
  #step: Step | undefined

  /** Call it often; `timeMs` is in epoch milliseconds. Counts answers only between two steps: there may be many pools. */
  poll(
    count: () => CountedAnswers,
    fleet: Pick<Fleet, 'capacity' | 'endpointIndex'>,
    timeMs: number,
  ): LoadLine | undefined {
    const number = Math.floor(timeMs / STEP_MS)
    const before = this.#step
    let line: LoadLine | undefined
    if (before === undefined || before.step !== number) {
      const bySite = sumBySite(count())
      line = before && closeStep(before, bySite, timeMs)
      this.#step = { step: number, startedAt: timeMs, counted: bySite, loads: new Map() }
    }
    const { loads } = this.#step!
    for (const { site, load } of fleet.capacity.sites(fleet.endpointIndex)) {
      if (load === undefined) continue
      const { sum, samples } = loads.get(site) ?? { sum: 0, samples: 0 }
      loads.set(site, { sum: sum + load, samples: samples + 1 })
    }
    return line
  }
}

function sumBySite({ pools }: CountedAnswers): ReadonlyMap<string, number> {
  const sums = new Map<string, number>()
  for (const { site, answers } of pools) sums.set(site, (sums.get(site) ?? 0) + answers)
  return sums
}

function closeStep(
  { step, startedAt, counted, loads }: Step,
  now: ReadonlyMap<string, number>,
  timeMs: number,
): LoadLine {
  const seconds = Math.max(1, (timeMs - startedAt) / 1000)
  const answers = [...now].map(([site, sum]) => [
    site,
    roundRate(Math.max(0, sum - (counted.get(site) ?? 0)) / seconds),
  ])
  const load = [...loads].map(([site, { sum, samples }]) => [site, roundRate(sum / samples)])
  return { kind: 'load', at: step * STEP_MS, answers: Object.fromEntries(answers), load: Object.fromEntries(load) }
}

/** The load of sites in steps, beginning with the first known step in the range. */
export async function readLoads(
  files: HistoryFiles,
  range: TimeRange,
  sites: readonly string[],
): Promise<LoadHistoryBody> {
  const lines = new Map<number, LoadLine>()
  for await (const line of files.read<LoadLine>('load', range)) lines.set(Math.floor(line.at / STEP_MS), line)
  const steps = [...lines.keys()]
  const first = steps.length === 0 ? Math.floor(range.to / STEP_MS) : minOf(steps)
  const last = steps.length === 0 ? first - 1 : maxOf(steps)
  const listed = Array.from({ length: last - first + 1 }, (_, i) => lines.get(first + i))
  return {
    from: formatTime(first * STEP_MS),
    stepSeconds: STEP_MS / 1000,
    sites: sites.map((site) => ({
      site,
      answers: listed.map((line) => line?.answers[site] ?? null),
      load: listed.map((line) => line?.load[site] ?? null),
    })),
  }
}

const STEP_MS = 300_000
