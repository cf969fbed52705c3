import { resolve } from 'node:path'
import {
  Distances,
  hasOnlySites,
  type NetworkRow,
  placeInIncluded,
  placeRows,
  readNetworkTable,
  type TableProblem,
  withoutTableComments,
} from '@windrose/geo'
import { formatPrefix, readPrefix } from '@windrose/ip'
import { decodeText } from '@windrose/system'
import { findUnreadable } from '@windrose/text'
import type { Compilation } from '../compilation.ts'
import type { Site } from '../configuration.ts'
import { issueMessage, issueTexts } from '../schema/findings.ts'
import { type NetworkSettings, networkFileSchema } from '../schema/geo.ts'
import { relativeFile } from '../values/relative-file.ts'

/** The rows of a CSV file or geofeed that the configuration names; undefined if the file is neither, or cannot be read. */
export function readTableFile(compilation: Compilation, name: string): NetworkRow[] | TableProblem | undefined {
  const octets = isYamlName(name) ? undefined : octetsOf(compilation, name)
  if (octets === undefined) return undefined
  const areSites = siteTest(compilation)
  const rows = readNetworkTable(octets, areSites)
  if (rows === undefined && !TABLE_NAME.test(name)) return undefined
  // A table that is too large is refused before it is decoded.
  if (rows !== undefined && 'problem' in rows) return rows
  const found = findUnreadable(decodeText(octets), (text) => withoutTableComments(text, areSites) ?? text)
  if (found !== undefined)
    return { line: found.line, problem: `${found.message} in column ${found.column}: ${found.hint}` }
  const problem =
    'not a table of networks: expected text with a header such as "prefix,site", or lines that begin with a prefix'
  return rows ?? { line: 1, problem }
}

/** Whether a file of networks is YAML, whatever it holds. */
export function isYamlName(name: string): boolean {
  return /\.(ya?ml|json)$/i.test(name)
}

const TABLE_NAME = /\.[ct]sv$/i

/** Whether an entry of `geo.databases` gives networks their sites, not their places. It then counts as one of `geo.networks`. */
export function listsSites(compilation: Compilation, name: string): boolean {
  const octets = TABLE_NAME.test(name) ? octetsOf(compilation, name) : undefined
  return octets !== undefined && hasOnlySites(octets, siteTest(compilation))
}

function octetsOf({ reader, document }: Compilation, name: string): Uint8Array | undefined {
  const file = relativeFile(document.source.file, name)
  return 'problem' in reader.readMaster(file) ? undefined : reader.contents().get(resolve(file))
}

/**
 * Returns a test of whether a table gives networks their sites. Without a header, the first row with a known site or a country code
 * decides, so that a slip such as "USA" costs only its line. "de" is a site if there is one of that name, and "DE" is a country.
 */
export function siteTest({
  settings: { sites },
}: Pick<Compilation, 'settings'>): (cells: readonly string[]) => boolean {
  const names = new Set(
    Object.entries(sites).flatMap(([name, { title = name }]) => [name.toLowerCase(), title.toLowerCase()]),
  )
  const hasSite = (cell: string): boolean =>
    Object.hasOwn(sites, cell) ||
    (cell.length > 2 && [cell, ...cell.split(BETWEEN_SITES)].some((word) => names.has(word.toLowerCase())))
  return (cells) => {
    const clear = cells.find((cell) => hasSite(cell) || /^[a-z]{2}\s*(#|$)/i.test(cell))
    return clear === undefined ? cells[0]!.length > 2 : hasSite(clear)
  }
}

const BETWEEN_SITES = /[\s,;|]+/

function hasPlace({ country, latitude }: NetworkRow): boolean {
  return country !== '' || latitude !== ''
}

/**
 * The networks in the rows of a table, with their lines. A row with a place and no site of this configuration gets all sites,
 * the nearest first.
 */
export function* networksOfTable(
  compilation: Compilation,
  {
    file,
    rows,
    sites,
  }: { readonly file: string; readonly rows: readonly NetworkRow[]; readonly sites: readonly Site[] },
): Generator<{ readonly line: number; readonly entry: NetworkSettings }> {
  const names = new Map(
    sites.flatMap(({ name, title = name }) => [title, name].map((key) => [key.toLowerCase(), name])),
  )
  const sitesOf = ({ sites: cell }: NetworkRow): string[] =>
    (names.has(cell.toLowerCase()) ? [cell] : cell.split(BETWEEN_SITES).filter((word) => word !== '')).map((word) =>
      Object.hasOwn(compilation.settings.sites, word) ? word : (names.get(word.toLowerCase()) ?? word),
    )
  const goesByPlace = (row: NetworkRow): boolean =>
    hasPlace(row) && !sitesOf(row).some((name) => names.has(name.toLowerCase()))
  const { placed, problems } = placeRows(rows.filter(goesByPlace), placeInIncluded)
  const nearestFirst = orderOfSites(sites, compilation.settings.geo.distance !== 'great_circle')
  const places = new Map(placed.map((row) => [row.line, row]))
  const withoutSite: TableProblem[] = []
  let isAnyUsable = false
  for (const row of rows) {
    const { line, vantage, until, comment } = row
    const place = places.get(line)
    if (place === undefined && goesByPlace(row)) continue
    const own = place === undefined ? sitesOf(row) : nearestFirst(place.point)
    if (own.length === 0) {
      const problem =
        readPrefix(row.prefix) === undefined
          ? 'invalid prefix: expected one such as 192.0.2.0/24'
          : 'the network has no site and no place near one'
      withoutSite.push({ line, problem: `${problem}; the line is skipped` })
      continue
    }
    const prefix = place === undefined ? row.prefix : formatPrefix(place.prefix)
    const written = {
      prefix,
      sites: own,
      ...(vantage && { vantage }),
      ...(until && { until }),
      ...(comment && { comment }),
    }
    const { data, error } = networkFileSchema.element.safeParse(written, { error: issueMessage })
    if (data !== undefined) {
      isAnyUsable = true
      yield { line, entry: data }
      continue
    }
    const issue = error.issues[0]!
    const { message, hint } = issueTexts(issue)
    const problem = `${String(issue.path[0])}: ${message}${hint === undefined ? '' : `; ${hint}`}`
    reportLines(compilation, 'error', file, [{ line, problem }])
  }
  reportLines(compilation, 'warning', file, [...problems, ...withoutSite])
  if (rows.length === 0) reportLines(compilation, 'warning', file, [{ line: 1, problem: 'the table has no networks' }])
  else if (!isAnyUsable) {
    const problem = 'no line has a usable network; expected the columns "prefix" and "site" or "country"'
    reportLines(compilation, 'error', file, [{ line: 1, problem }])
  }
}

function orderOfSites(
  sites: readonly Site[],
  isAlongCables: boolean,
): (point: { latitude: number; longitude: number }) => string[] {
  const placed = sites.flatMap(({ name, latitude, longitude }) =>
    latitude === undefined || longitude === undefined ? [] : [{ name, latitude, longitude }],
  )
  const distances = new Distances(placed, isAlongCables)
  return (point) => {
    const km = distances.km(point)
    return [...placed.keys()].sort((a, b) => km[a]! - km[b]!).map((i) => placed[i]!.name)
  }
}

/** Reports the first problems of a table at their lines, and counts the rest. */
export function reportLines(
  { problems }: Compilation,
  severity: 'error' | 'warning',
  file: string,
  found: readonly TableProblem[],
): void {
  for (const [i, { line, problem }] of found.slice(0, LINES_SHOWN).entries()) {
    const more = i === LINES_SHOWN - 1 ? found.length - LINES_SHOWN : 0
    const hint = more > 0 ? { hint: `lines with further problems: ${more}` } : {}
    problems.push({ severity, position: { file, line, column: 1 }, message: problem, ...hint })
  }
}

const LINES_SHOWN = 5
