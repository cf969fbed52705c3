import { readTime } from '@windrose/system'
import { CommandFailure, ExitCode } from '@windrose/terminal'
import { readDurationOption } from '../times.ts'

/** The options that choose the time of a report. */
export interface RangeOptions {
  readonly since: string
  readonly month?: string | undefined
  readonly from?: string | undefined
  readonly to?: string | undefined
}

/** The time of a report, in epoch milliseconds. Without `to`, it lasts until now. */
export interface ReportRange {
  readonly from: number
  readonly to?: number
  /** Says how the report differs from what was asked. */
  readonly note?: string
}

const DAY_MS = 86_400_000
const DAYS_KEPT = 400

/** The time that `windrose availability` reports on. The history has days in UTC, so dates are in UTC too. Throws a CommandFailure. */
export function readRange({ since, month, from, to }: RangeOptions, now: number): ReportRange {
  if (month !== undefined) {
    const first = readDay('--month', month, `${month}-01`, 'a month such as 2026-03')
    const next = new Date(first).setUTCMonth(new Date(first).getUTCMonth() + 1)
    return checkRange({ from: first, to: next }, `--month ${month}`, `--month ${month}`, now)
  }
  if (from === undefined) {
    if (to !== undefined) throw refusal(`--to ${to}: add the first day with --from`)
    return readSince(since, now)
  }
  const first = readDay('--from', from, from, DATE)
  if (to === undefined) return checkRange({ from: first }, `--from ${from}`, '', now)
  const last = readDay('--to', to, to, DATE)
  if (last < first) throw refusal(`--to ${to}: this is before --from ${from}; swap the two dates`)
  return checkRange({ from: first, to: last + DAY_MS }, `--from ${from}`, `--to ${to}`, now)
}

/** Formats the day (UTC) of a time in epoch milliseconds: `2026-03-09`. */
export function formatReportDay(time: number): string {
  return new Date(time).toISOString().slice(0, 10)
}

const DATE = 'a date such as 2026-03-01'

function readSince(since: string, now: number): ReportRange {
  if (/^\d{4}-\d\d/.test(since))
    throw refusal(`--since ${since}: expected a duration such as 30d; for a date use --from, and for a month --month`)
  const sinceMs = readDurationOption('--since', since)
  if (sinceMs > DAYS_KEPT * DAY_MS) throw refusal(`--since ${since}: servers keep 13 months; use at most ${DAYS_KEPT}d`)
  const note = `the history has whole days (UTC), so this covers more than ${since}`
  return { from: now - sinceMs, ...(sinceMs % DAY_MS !== 0 && { note }) }
}

function readDay(option: string, given: string, date: string, expected: string): number {
  if (!/^\d{4}-\d\d-\d\d$/.test(date)) throw refusal(`${option} ${given}: expected ${expected}`)
  const time = readTime(date, { zone: 'utc' })
  if (typeof time !== 'number')
    throw refusal(`${option} ${given}: the calendar does not have this; expected ${expected}`)
  return time
}

/** `start` and `end` are the options that have set the two ends. */
function checkRange(range: ReportRange, start: string, end: string, now: number): ReportRange {
  const oldest = (Math.floor(now / DAY_MS) - DAYS_KEPT + 1) * DAY_MS
  const kept = `servers keep ${DAYS_KEPT} days, from ${formatReportDay(oldest)} on`
  if (range.from > now) throw refusal(`${start}: this is in the future; in UTC, today is ${formatReportDay(now)}`)
  if ((range.to ?? now) <= oldest) throw refusal(`${end}: this is too long ago; ${kept}`)
  return range.from < oldest ? { ...range, from: oldest, note: `${kept}, so the report begins there` } : range
}

function refusal(message: string): CommandFailure {
  return new CommandFailure(message, ExitCode.usage)
}
