import type { LoadFigure } from '@windrose/health'

/** The reported load of a site with a capacity, and what was learned from earlier reports. */
export interface ReportedLoad {
  /** The last figure, in the site's own unit. */
  readonly figure: number | undefined
  /** The age of the figure, in milliseconds. */
  readonly ageMs: number
  /** The load that one answer per second causes; undefined until it was measured. */
  readonly perAnswer: number | undefined
  /** Answers a second that lead to the site: the mean of about half a minute, and that of about ten minutes. */
  readonly sent: number
  readonly sentLong: number
  /** How long answers have been counted, in milliseconds. */
  readonly countedMs: number
  /** Why there is no current figure. */
  readonly problem: string | undefined
}

/** The load of a site before its first report. */
export const NOTHING_REPORTED: ReportedLoad = {
  figure: undefined,
  ageMs: 0,
  perAnswer: undefined,
  sent: 0,
  sentLong: 0,
  countedMs: 0,
  problem: 'no load reported yet',
}

/**
 * Updates the load per answer with a new figure. A figure lags behind the answers: requests follow within a TTL, and sessions
 * last for an unknown time. So the limit of a site is converted to answers, which are counted without delay, and the ratio
 * changes only when the short and the long mean of answers both contradict it.
 */
export function learnLoad(
  before: ReportedLoad,
  reading: LoadFigure,
  { answers, most, elapsedMs }: { readonly answers: number; readonly most: number; readonly elapsedMs: number },
): ReportedLoad {
  const countedMs = before.countedMs + elapsedMs
  // At the beginning, use the plain mean of the whole time.
  const follow = (mean: number, halfLifeMs: number): number =>
    mean + (answers - mean) * Math.max(1 - 2 ** (-elapsedMs / halfLifeMs), elapsedMs / countedMs)
  const sent = follow(before.sent, SENT_HALF_LIFE_MS)
  const sentLong = follow(before.sentLong, SENT_LONG_HALF_LIFE_MS)
  const counted = { ...before, sent, sentLong, countedMs }
  if ('problem' in reading) return { ...counted, ageMs: before.ageMs + elapsedMs, problem: reading.problem }
  const { figure } = reading
  const known = { ...counted, figure, ageMs: 0, problem: undefined }
  // The load of an idle site is mostly not caused by answers.
  if (countedMs < SETTLED_MS || sent < SENT_MIN || figure < most * IDLE_PART) return known
  const least = figure / Math.max(sent, sentLong) / NOISE
  const greatest = (figure / Math.min(sent, sentLong)) * NOISE
  const perAnswer = before.perAnswer ?? figure / sent
  // A single figure may be wrong, so the ratio moves only part of the way. It rises fast, because overload is urgent, and falls
  // slowly, because apparent room may come from a late figure.
  const part = perAnswer < least ? RISE_PART : FALL_PART
  return { ...known, perAnswer: perAnswer + (Math.max(least, Math.min(greatest, perAnswer)) - perAnswer) * part }
}

/** Answers a second that cause this load; undefined if unknown: there was no figure, or the last one is too old. */
export function answerRateFor(load: number, { perAnswer, ageMs }: ReportedLoad): number | undefined {
  return perAnswer === undefined || ageMs > FIGURE_STANDS_MS ? undefined : load / perAnswer
}

/** The half-life of the short mean of the answers. About the delay with which users follow an answer. */
const SENT_HALF_LIFE_MS = 20_000
const SENT_LONG_HALF_LIFE_MS = 600_000
/**
 * The time for which answers are counted before the load is learned. After a start users arrive one after another, but their load was there
 * from the beginning.
 */
const SETTLED_MS = 30_000
const SENT_MIN = 0.5
const IDLE_PART = 0.02
const RISE_PART = 0.3
const FALL_PART = 0.02
/** The ratio of two figures that is taken for noise. Figures vary by a few percent without a cause. */
const NOISE = 1.03
/** How long a site keeps using its last figure: under overload, checks are the first thing to fail. */
export const FIGURE_STANDS_MS = 300_000
