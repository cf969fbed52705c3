import { type Address, formatPrefix, maskAddress, readPrefix } from '@windrose/ip'
import type { Corrections } from '../distance/round-trips.ts'

/** What `windrose learn` found out, for the sites of one configuration. Plain data. */
export interface LearntMap {
  /** The hash of the file. */
  readonly hash: string
  /** Epoch milliseconds from which it is too old to be used. */
  readonly until: number
  /** The corrections, by the name of the group: `AS4134/CN`, or a /20 or /40. */
  readonly groups: ReadonlyMap<string, Corrections>
}

/** One line of the file. */
export interface LearntRow {
  readonly group: string
  readonly site: string
  readonly ms: number
  readonly votes: number
}

/** The fewest networks that a group needs for a site. With fewer, a few liars would decide, and people could be told apart. */
export const VOTES_MIN = 9
/** How long a learnt map is used after it was made. */
export const LEARNT_LIFE_MS: number = 14 * 86_400_000
/** The most rows of a learnt map. */
export const LEARNT_ROWS_MAX = 500_000

/** The groups of a client, the widest first. */
export function clientGroups(
  address: Address,
  asn: number | undefined,
  country: string | undefined,
): readonly string[] {
  const length = address.length === 4 ? 20 : 40
  const prefix = formatPrefix({ address: maskAddress(address, length), length })
  return asn === undefined || !country ? [prefix] : [providerGroup(asn, country), prefix]
}

/** The name of the group of one provider's clients in one country, such as `AS4134/CN`. */
export function providerGroup(asn: number, country: string): string {
  return `AS${asn}/${country}`
}

/** The AS number in the name of a group; undefined for a group that is a prefix. */
export function asnOfGroup(group: string): number | undefined {
  const [, asn] = /^AS(\d{1,10})\/[A-Z]{2}$/.exec(group) ?? []
  return asn === undefined ? undefined : Number(asn)
}

/** Indexes the rows of a learnt map by group and site. `sites` are the names of the sites, by index. Rows of other sites are left out. */
export function groupRows(rows: readonly LearntRow[], sites: readonly string[]): LearntMap['groups'] {
  const indexes = new Map(sites.map((name, index) => [name, index]))
  const groups = new Map<string, Map<number, { ms: number; votes: number }>>()
  for (const { group, site, ms, votes } of rows) {
    const index = indexes.get(site)
    if (index !== undefined) groups.getOrInsertComputed(group, () => new Map()).set(index, { ms, votes })
  }
  return new Map(groups.entries().filter(([, corrections]) => corrections.size > 1))
}

/** Formats the file of a learnt map. `madeAt` is in epoch milliseconds. */
export function formatLearnt(rows: readonly LearntRow[], madeAt: number): string {
  const lines = rows.map(({ group, site, ms, votes }) => `${group},${site},${ms},${votes}\n`)
  return `${TITLE}${new Date(madeAt).toISOString()}\n${HEAD}\n${lines.join('')}`
}

/** Reads what `formatLearnt` wrote. */
export function readLearnt(
  text: string,
):
  | { readonly madeAt: number; readonly rows: readonly LearntRow[] }
  | { readonly line: number; readonly problem: string } {
  const [title = '', head, ...lines] = text.trimEnd().split(/\r\n?|\n/)
  const madeAt = title.startsWith(TITLE) ? Date.parse(title.slice(TITLE.length).trim()) : Number.NaN
  if (Number.isNaN(madeAt)) return { line: 1, problem: `expected "${TITLE}TIME"` }
  if (head?.trim() !== HEAD) return { line: 2, problem: `expected "${HEAD}"` }
  if (lines.length > LEARNT_ROWS_MAX) return { line: 3, problem: `more than ${LEARNT_ROWS_MAX} rows` }
  const rows: LearntRow[] = []
  for (const [i, line] of lines.entries()) {
    if (line.trim() === '') continue
    const [, group = '', site = '', ms, votes] =
      /^([^,]+),([^,]+),(-?\d{1,5}(?:\.\d+)?),(\d{1,9})$/.exec(line.trim()) ?? []
    if (!isGroup(group) || Number(votes) < VOTES_MIN) {
      return { line: i + 3, problem: `expected a row such as AS64500/DE,fra,-12.5,40, with ${VOTES_MIN} votes or more` }
    }
    rows.push({ group, site, ms: Number(ms), votes: Number(votes) })
  }
  return { madeAt, rows }
}

function isGroup(text: string): boolean {
  const prefix = readPrefix(text)?.prefix
  return (
    asnOfGroup(text) !== undefined || (prefix !== undefined && clientGroups(prefix.address, undefined, '')[0] === text)
  )
}

const TITLE = '# windrose learnt map, format 1, made at '
const HEAD = 'group,site,correction,votes'
