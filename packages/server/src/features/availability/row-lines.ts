import { type Row, wholeMs } from './tally.ts'

/*
 * A row is stored as a line of JSON. It has arrays, because a year has hundreds of thousands of lines. A later release may add to the
 * end of each array. The times of a loss are seconds since the start of the day.
 */

type Line = [service: string, team: string | null, totals: StoredTotals, sites: StoredSite[], losses: StoredLoss[]]
type StoredTotals = [measuredMs: number, lostMs: number, announcedMs: number, announcedLostMs: number]
type StoredSite = [site: string, measuredMs: number, lostMs: number]
type StoredLoss = [site: string | null, incident: string | null, from: number, to: number, lostMs: number]

export function printRow({ service, team, tally }: Row, day: number): string {
  const second = (time: number): number => Math.max(0, Math.round((time - day) / 1000))
  return JSON.stringify([
    service,
    team,
    [wholeMs(tally.measuredMs), wholeMs(tally.lostMs), wholeMs(tally.announcedMs), wholeMs(tally.announcedLostMs)],
    [...tally.sites].map(([site, { measuredMs, lostMs }]) => [site, wholeMs(measuredMs), wholeMs(lostMs)]),
    tally.losses.map((one) => [one.site, one.incident, second(one.from), second(one.to), wholeMs(one.lostMs)]),
  ] satisfies Line)
}

/** Finds the service without parsing the line. Its name has no character that JSON escapes. */
export function serviceOfLine(text: string): string {
  return text.slice(2, text.indexOf('"', 2))
}

/** Undefined if the line is malformed. */
export function readRow(text: string, day: number): Row | undefined {
  const line = parse(text)
  if (line === undefined) return undefined
  const [service, team, [measuredMs, lostMs, announcedMs, announcedLostMs]] = line
  const sites = new Map(line[3].map(([site, measured, lost]) => [site, { measuredMs: measured, lostMs: lost }]))
  const losses = line[4].map(([site, incident, from, to, lost]) => {
    return { site, incident, from: day + from * 1000, to: day + to * 1000, lostMs: lost }
  })
  return { service, team, tally: { measuredMs, lostMs, announcedMs, announcedLostMs, sites, losses } }
}

function parse(text: string): Line | undefined {
  try {
    const value: unknown = JSON.parse(text)
    return isLine(value) ? (value as Line) : undefined
  } catch {
    return undefined
  }
}

/** Unlike a schema of zod, these checks do not copy the values, of which a report reads millions. */
type Check = (value: unknown) => boolean

function tupleOf(...checks: readonly Check[]): Check {
  return (value) => Array.isArray(value) && checks.every((check, i) => check(value[i]))
}

function listOf(check: Check): Check {
  return (value) => Array.isArray(value) && value.every(check)
}

const isText: Check = (value) => typeof value === 'string'
const isTextOrNull: Check = (value) => value === null || isText(value)
const isCount: Check = (value) => typeof value === 'number' && value >= 0 && value < 1e11
const isLine = tupleOf(
  isText,
  isTextOrNull,
  tupleOf(isCount, isCount, isCount, isCount),
  listOf(tupleOf(isText, isCount, isCount)),
  listOf(tupleOf(isTextOrNull, isTextOrNull, isCount, isCount, isCount)),
)
