import type { TrafficBody } from '@windrose/api'
import { minOf } from '@windrose/system'
import { QueryTally, type SharedTally, type TallyList, TOPS } from './tally.ts'

const MINUTE = 60_000
const HOUR = 60 * MINUTE

/** How far statistics look back: an hour, a day or a week. */
export type TrafficSpan = TrafficBody['span']

/** How far back each span goes, the steps of its series, and the longer steps in which its lists forget. */
export const SPANS: Readonly<Record<TrafficSpan, Readonly<Record<'ms' | 'stepMs' | 'listStepMs', number>>>> = {
  hour: { ms: HOUR, stepMs: MINUTE, listStepMs: 5 * MINUTE },
  day: { ms: 24 * HOUR, stepMs: 15 * MINUTE, listStepMs: HOUR },
  week: { ms: 168 * HOUR, stepMs: HOUR, listStepMs: 12 * HOUR },
}

/** Makes a record with a value for each span. */
export function bySpan<T>(make: (span: TrafficSpan) => T): Record<TrafficSpan, T> {
  return { hour: make('hour'), day: make('day'), week: make('week') }
}

/** Tallies by the time at which their step begins, in epoch milliseconds. */
export type Steps = readonly (readonly [at: number, tally: SharedTally])[]

/** A `TimeSeries` as servers share and save it. */
export type SavedSeries = Readonly<Record<TrafficSpan, { readonly series: Steps; readonly lists: Steps }>>

/** Keys of a list that are kept of a finished step, and shared. */
export const KEYS_KEPT = 100
/** The keys of a list in the present step. It has more room than a finished one, so that a key can work its way up. */
export const KEYS_OPEN = 400

/** The lists that a time series keeps. */
export const TALLY_LISTS: readonly TallyList[] = ['queries', ...TOPS]
const SERIES: readonly TallyList[] = ['queries', 'sites']

/** The queries of this server in the last hour, day and week, in bounded memory: rare keys make room for frequent ones. */
export class TimeSeries {
  readonly #spans: Record<TrafficSpan, { series: Steps; lists: Steps }>

  constructor(saved?: SavedSeries) {
    this.#spans = bySpan((span) => ({ series: [], lists: [], ...saved?.[span] }))
  }

  add(at: number, tally: SharedTally): void {
    bySpan((span) => {
      const { ms, stepMs, listStepMs } = SPANS[span]
      const { series, lists } = this.#spans[span]
      this.#spans[span] = {
        series: addTo(within(series, at, ms), at - (at % stepMs), tally, SERIES),
        lists: addTo(within(lists, at, ms), at - (at % listStepMs), tally, TALLY_LISTS),
      }
    })
  }

  /** The steps of a span that end now. Its lists are added up; `since` is when the first of them began. */
  read(
    span: TrafficSpan,
    now: number,
  ): { readonly series: Steps; readonly since: number; readonly lists: SharedTally } {
    const { ms } = SPANS[span]
    const steps = within(this.#spans[span].lists, now, ms)
    const sum = new QueryTally()
    for (const [, tally] of steps) sum.add(tally, TALLY_LISTS)
    const since = Math.min(now, minOf(steps.map(([at]) => at)))
    return { series: within(this.#spans[span].series, now, ms), since, lists: sum.top(KEYS_KEPT) }
  }

  get saved(): SavedSeries {
    return { ...this.#spans }
  }
}

/** The steps that lie in a span. It also drops those that a wrong clock has put far into the future. */
function within(steps: Steps, now: number, ms: number): Steps {
  return steps.filter(([at]) => Math.abs(now - at) < ms)
}

function addTo(steps: Steps, step: number, tally: SharedTally, lists: readonly TallyList[]): Steps {
  const sum = new QueryTally()
  const known = steps.find(([at]) => at === step)
  for (const part of [known?.[1] ?? {}, tally]) sum.add(part, lists)
  const others = steps.filter((step) => step !== known)
  return [...(known === undefined ? others.map(finish) : others), [step, sum.top(KEYS_OPEN)]]
}

function finish([at, tally]: Steps[number]): Steps[number] {
  return [at, Object.fromEntries(Object.entries(tally).map(([list, counts]) => [list, counts.slice(0, KEYS_KEPT)]))]
}
