import { BLOCKS_MAX, type BlockRow, SLOT_MS, sumBlocks, type TimeBlock } from './blocks.ts'
import { type LossPeriod, thinLosses } from './losses.ts'
import { type AvailabilityTally, DAY_MS, type ServiceDay, wholeMs } from './tally.ts'

/*
 * A row is stored as a line of JSON. It has arrays, because a year has hundreds of thousands of lines. A later release may add to the
 * end of each array. Times are seconds since the start of the day.
 *
 * The sums of the day come first. Unless the row is one block for the whole day, its blocks follow after a
 * tab. To JSON that is a space, and a report stops there.
 */

type Line = [service: string, team: string | null, ...StoredTally, blocks?: StoredBlock[]]
type StoredBlock = [from: number, to: number, ...StoredTally]
type StoredTally = [totals: StoredTotals, sites: StoredSite[], losses: StoredLoss[]]
type StoredTotals = [measuredMs: number, lostMs: number, announcedMs: number, announcedLostMs: number, ...LastResort]
type StoredSite = [site: string, measuredMs: number, lostMs: number]
type StoredLoss = [
  site: string | null,
  incident: string | null,
  from: number,
  to: number,
  lostMs: number,
  ...LastResort,
]
type LastResort = [lastResortMs?: number]

/** Formats a row as a line of a day's file. */
export function formatRow({ service, team, blocks }: BlockRow, day: number): string {
  const sum = sumBlocks(blocks)
  if (blocks.length > 1) sum.losses = thinLosses(sum.losses)
  const line = JSON.stringify([service, team, ...storeTally(sum, day)] satisfies Line)
  if (blocks[0]!.to - blocks[0]!.from === DAY_MS) return line
  const stored = blocks.map(({ from, to, tally }): StoredBlock => [from / 1000, to / 1000, ...storeTally(tally, day)])
  return `${line.slice(0, -1)}\t,${JSON.stringify(stored)}]`
}

function storeTally(tally: AvailabilityTally, day: number): StoredTally {
  const second = (time: number): number => Math.max(0, Math.round((time - day) / 1000))
  const { measuredMs, lostMs, announcedMs, announcedLostMs } = tally
  return [
    [wholeMs(measuredMs), wholeMs(lostMs), wholeMs(announcedMs), wholeMs(announcedLostMs), ...storeLastResort(tally)],
    [...tally.sites].map(([site, measured]) => [site, wholeMs(measured.measuredMs), wholeMs(measured.lostMs)]),
    tally.losses.map((loss) => {
      return [
        loss.site,
        loss.incident,
        second(loss.from),
        second(loss.to),
        wholeMs(loss.lostMs),
        ...storeLastResort(loss),
      ]
    }),
  ]
}

function storeLastResort({ lastResortMs = 0 }: Pick<LossPeriod, 'lastResortMs'>): LastResort {
  return lastResortMs > 0 ? [wholeMs(lastResortMs)] : []
}

/** Finds the service without parsing the line. Its name has no character that JSON escapes. */
export function serviceOfLine(text: string): string {
  return text.slice(2, text.indexOf('"', 2))
}

/** The sums of a line. Undefined if they are malformed. A report reads a million values, so they are checked without a schema. */
export function readRow(text: string, day: number): ServiceDay | undefined {
  try {
    const tab = text.indexOf('\t')
    const [service, team, totals, sites, losses] = JSON.parse(tab < 0 ? text : `${text.slice(0, tab)}]`) as Line
    return { service: name(service), team: nameOrNull(team), tally: readTally(totals, sites, losses, day) }
  } catch {
    return undefined
  }
}

/** The blocks of a line. Undefined if they are malformed, out of order or too many. */
export function readBlockRow(text: string, day: number): BlockRow | undefined {
  try {
    const [service, team, totals, sites, losses, stored] = JSON.parse(text) as Line
    const blocks = (stored ?? [[0, DAY_MS / 1000, totals, sites, losses]]).map((block): TimeBlock => {
      return {
        from: count(block[0]) * 1000,
        to: count(block[1]) * 1000,
        tally: readTally(block[2], block[3], block[4], day),
      }
    })
    const isInOrder = ({ from, to }: TimeBlock, i: number): boolean =>
      from % SLOT_MS === 0 && to % SLOT_MS === 0 && from < to && to <= (blocks[i + 1]?.from ?? DAY_MS)
    if (blocks.length === 0 || blocks.length > BLOCKS_MAX || !blocks.every(isInOrder)) return undefined
    return { service: name(service), team: nameOrNull(team), blocks }
  } catch {
    return undefined
  }
}

function readTally(totals: StoredTotals, sites: StoredSite[], losses: StoredLoss[], day: number): AvailabilityTally {
  const tally: AvailabilityTally = {
    measuredMs: count(totals[0]),
    lostMs: count(totals[1]),
    announcedMs: count(totals[2]),
    announcedLostMs: count(totals[3]),
    lastResortMs: count(totals[4] ?? 0),
    sites: new Map(),
    losses: losses.map((loss) => ({
      site: nameOrNull(loss[0]),
      incident: nameOrNull(loss[1]),
      from: day + count(loss[2]) * 1000,
      to: day + count(loss[3]) * 1000,
      lostMs: count(loss[4]),
      lastResortMs: count(loss[5] ?? 0),
    })),
  }
  for (const site of sites) tally.sites.set(name(site[0]), { measuredMs: count(site[1]), lostMs: count(site[2]) })
  return tally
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
