import { type Row, type Tally, wholeMs } from './tally.ts'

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

/** Undefined if the line is malformed. A report reads a million values, so they are checked without a schema. */
export function readRow(text: string, day: number): Row | undefined {
  try {
    const [service, team, totals, sites, losses] = JSON.parse(text) as Line
    const tally: Tally = {
      measuredMs: count(totals[0]),
      lostMs: count(totals[1]),
      announcedMs: count(totals[2]),
      announcedLostMs: count(totals[3]),
      sites: new Map(),
      losses: losses.map((loss) => ({
        site: nameOrNull(loss[0]),
        incident: nameOrNull(loss[1]),
        from: day + count(loss[2]) * 1000,
        to: day + count(loss[3]) * 1000,
        lostMs: count(loss[4]),
      })),
    }
    for (const site of sites) tally.sites.set(name(site[0]), { measuredMs: count(site[1]), lostMs: count(site[2]) })
    return { service: name(service), team: nameOrNull(team), tally }
  } catch {
    return undefined
  }
}

function count(value: unknown): number {
  if (typeof value === 'number' && value >= 0 && value < 1e11) return value
  throw new TypeError('expected a count')
}

function name(value: unknown): string {
  if (typeof value === 'string') return value
  throw new TypeError('expected a name')
}

function nameOrNull(value: unknown): string | null {
  return value === null ? null : name(value)
}
