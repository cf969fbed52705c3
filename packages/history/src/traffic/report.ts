import { fieldsOf } from '@windrose/fleet'
import { CLASS_COUNTS_MAX, type SharedClasses } from './class-counts.ts'
import type { Counts, SharedTally } from './tally.ts'
import { bySpan, KEYS_OPEN, type SavedSeries, SPANS, type Steps, TALLY_LISTS, type TrafficSpan } from './time-series.ts'

/** What a server publishes about its queries. Times are in epoch milliseconds. */
export interface TrafficReport {
  readonly at: number
  /** When the server counted its first query. */
  readonly firstAt: number
  readonly spans: Readonly<
    Record<TrafficSpan, { readonly series: Steps; readonly since: number; readonly lists: SharedTally }>
  >
  readonly classes: readonly SharedClasses[]
  /** When it last started after a crash, which lost the queries that it had not saved. */
  readonly restartedAt?: number | undefined
}

/** Reads what another process or release wrote. Whatever is malformed or beyond a limit is left out. */
export function readTrafficReport(body: unknown): TrafficReport | undefined {
  const { at, firstAt, spans, classes, restartedAt } = fieldsOf(body)
  if (!isAmount(at) || !isAmount(firstAt)) return undefined
  const readSpan = (span: TrafficSpan): TrafficReport['spans'][TrafficSpan] => {
    const { series, since, lists } = fieldsOf(fieldsOf(spans)[span])
    return { series: readSteps(series, span), since: isAmount(since) ? since : at, lists: readTally(lists) }
  }
  return {
    at,
    firstAt,
    spans: bySpan(readSpan),
    classes: readClasses(classes),
    ...(isAmount(restartedAt) && { restartedAt }),
  }
}

/** Reads a saved time series, and leaves out what is malformed. */
export function readSeries(body: unknown): SavedSeries {
  return bySpan((span) => {
    const { series, lists } = fieldsOf(fieldsOf(body)[span])
    return { series: readSteps(series, span), lists: readSteps(lists, span) }
  })
}

/** Reads the counts by client class, and leaves out what is malformed. */
export function readClasses(body: unknown): readonly SharedClasses[] {
  return listOf(body, CLASS_COUNTS_MAX).flatMap((entry) => {
    const { service, map, classes } = fieldsOf(entry)
    if (!isKey(service) || !isKey(map)) return []
    const counts = readPairs(classes, CLASS_COUNTS_MAX).filter(
      (pair): pair is [number, number] => Number.isInteger(pair[0]) && isAmount(pair[0]) && isAmount(pair[1]),
    )
    return { service, map, classes: counts }
  })
}

function readSteps(body: unknown, span: TrafficSpan): Steps {
  const { ms, stepMs } = SPANS[span]
  return readPairs(body, 2 * (ms / stepMs)).flatMap(([at, tally]) =>
    isAmount(at) ? [[at, readTally(tally)] as const] : [],
  )
}

function readTally(body: unknown): SharedTally {
  const fields = fieldsOf(body)
  const lists = [...TALLY_LISTS, 'sites'].filter((list) => list in fields)
  return Object.fromEntries(lists.map((list) => [list, readCounts(fields[list])]))
}

function readCounts(body: unknown): Counts {
  return readPairs(body, KEYS_OPEN).filter((pair): pair is [string, number] => isKey(pair[0]) && isAmount(pair[1]))
}

function listOf(body: unknown, max: number): readonly unknown[] {
  return Array.isArray(body) ? body.slice(0, max) : []
}

/** The pairs in a list, at most `max`. */
export function readPairs(body: unknown, max: number): (readonly unknown[])[] {
  return listOf(body, max).filter((pair): pair is unknown[] => Array.isArray(pair) && pair.length === 2)
}

/** Whether a value is a number that can be a count. */
export function isAmount(value: unknown): value is number {
  return typeof value === 'number' && value >= 0 && value <= Number.MAX_SAFE_INTEGER
}

/** The longest key is a name of 255 octets, each escaped. */
function isKey(value: unknown): value is string {
  return typeof value === 'string' && value.length <= 1024
}
