import { readAddress, readPrefix } from '@windrose/ip'
import { decodeText } from '@windrose/system'
import { findUndecoded, isFillerLine, readCellNumber } from '@windrose/text'
import { parse } from 'csv-parse/sync'
import { plainPlaceName } from '../places/gazetteer.ts'

/** The names that a column may have in a header, best first, as `plainPlaceName` writes them. */
const HEADINGS = {
  prefix: ['prefix', 'ipprefix', 'cidr', 'subnet', 'network', 'networkaddress', 'address', 'ipaddress', 'ip', 'range'],
  mask: ['mask', 'netmask', 'subnetmask', 'prefixlength', 'length', 'bits', 'cidr'],
  sites: ['sites', 'site', 'easite', 'sitename', 'scope', 'datacenter', 'datacentre', 'location'],
  country: ['countrycode', 'alpha2code', 'country', 'eacountry'],
  region: ['regioncode', 'subdivision', 'state', 'region', 'province'],
  city: ['city', 'town'],
  latitude: ['latitude', 'lat'],
  longitude: ['longitude', 'lon', 'lng', 'long'],
  vantage: ['vantage'],
  until: ['until'],
  comment: ['comment', 'description', 'comments', 'note', 'notes'],
} as const

type Column = keyof typeof HEADINGS

/** A line of a geofeed or of a CSV file of networks. A missing cell is empty. A mask is already part of the prefix. */
export type NetworkRow = Readonly<Record<Exclude<Column, 'mask'>, string>> & { readonly line: number }

/** Why a table or one of its rows cannot be used. */
export interface TableProblem {
  readonly line: number
  readonly problem: string
}

/** Whether the second column of a table without a header has sites, not countries. It gets the cells of the first rows. */
type SiteTest = (cells: readonly string[]) => boolean

/** The largest size of a network table: 64 MiB. */
export const TABLE_OCTETS_MAX: number = 64 << 20
/** The most rows of a network table. */
export const ROWS_MAX = 500_000

/**
 * Reads a geofeed (RFC 8805), or networks as address management tools and spreadsheets save them: with commas, semicolons or
 * tabs, with or without a header. Without a header the columns are those of a geofeed, or
 * prefix, sites and comment if `areSites` accepts the second column. Undefined if the file is not such a table at all.
 */
export function readNetworkTable(
  octets: Uint8Array,
  areSites: SiteTest = () => false,
): NetworkRow[] | TableProblem | undefined {
  const start = findStart(headOf(octets), areSites)
  if (start === undefined) return undefined
  if (octets.length > TABLE_OCTETS_MAX) {
    return { line: 1, problem: `the file is larger than ${TABLE_OCTETS_MAX >> 20} MiB; convert it to an MMDB file` }
  }
  const { delimiter, columns, skipped } = start
  const text = decodeText(octets)
  const lines = text.split('\n')
  const head = lines.splice(0, skipped)
  if (lines.filter((line) => /^[^#]*\w/.test(line)).length > ROWS_MAX) {
    return { line: 1, problem: `the file has more than ${ROWS_MAX} networks; convert it to an MMDB file` }
  }
  const hasInfixComments = isGeofeed(start)
  const records = split(lines.join('\n'), { delimiter, hasInfixComments }, (cells, line) =>
    rowOf(cells, columns, line + skipped),
  )
  if (!Array.isArray(records)) return { ...records, line: records.line + skipped }
  // Feeds come from others, so only the cells that are used must be text.
  for (const row of findUndecoded(text) === undefined ? [] : records) {
    const found = findUndecoded(Object.values(row).join())
    if (found !== undefined) return { line: row.line, problem: `${found.message}: ${found.hint}` }
  }
  // Without a header, a line above the first valid prefix may be a title or a mistyped network. With no site it gets a warning.
  const doubtful = (start.hasHeader ? [] : head).flatMap((line, i) =>
    isFillerLine(line) ? [] : [rowOf(line.split(delimiter, 1), columns, i + 1)],
  )
  return [...doubtful, ...records]
}

/** Whether a table has a column of sites and none of places. Reads only its beginning. */
export function hasOnlySites(octets: Uint8Array, areSites: SiteTest): boolean {
  const { columns = {} } = findStart(headOf(octets), areSites) ?? {}
  return columns.sites !== undefined && columns.country === undefined && columns.latitude === undefined
}

/** The text of a table without its comments, with the same rows on the same lines. Undefined if it is no table. */
export function withoutTableComments(text: string, areSites: SiteTest): string | undefined {
  const start = findStart(text.slice(0, HEAD_OCTETS), areSites)
  if (start === undefined) return undefined
  const lines = text.split('\n')
  const head = lines.slice(0, start.skipped).map((line) => (line.trimStart().startsWith('#') ? '' : line))
  const { delimiter } = start
  const blanks = `[^\\S\\n${delimiter}]*`
  const quotedCell = `(?<![^\\n${delimiter}])${blanks}"[^"]*(?:""[^"]*)*"`
  const comment = `${isGeofeed(start) ? '' : `(?<![^\\n])${blanks}`}#[^\\n]*`
  const bare = lines
    .slice(start.skipped)
    .join('\n')
    .replace(new RegExp(`(${quotedCell})|${comment}`, 'g'), '$1')
  return [...head, ...(lines.length > start.skipped ? [bare] : [])].join('\n')
}

/** Whether the table is a geofeed. Only there may a comment follow the data (RFC 8805 section 2.1). */
function isGeofeed({ hasHeader, columns }: TableStart): boolean {
  return !hasHeader && columns.sites === undefined
}

type Columns = Partial<Record<Column, number>>

interface TableStart {
  readonly delimiter: string
  readonly columns: Columns
  /** The lines before the first network: titles, comments and the header. */
  readonly skipped: number
  readonly hasHeader: boolean
}

/** How far into the file the header or the first network may begin, in octets. */
const HEAD_OCTETS = 1 << 16

function findStart(head: string, areSites: SiteTest): TableStart | undefined {
  if (head.includes('\0')) return undefined
  const lines = head.split('\n')
  for (const [index, line] of lines.entries()) {
    // A list in YAML.
    if (/^\s*(- |\[)/.test(line)) return undefined
    for (const delimiter of line.trimStart().startsWith('#') ? [] : [',', ';', '\t', '|']) {
      const records = line.includes(delimiter)
        ? split(line, { delimiter, hasInfixComments: false }, (cells) => cells)
        : []
      const cells = (Array.isArray(records) && records[0]) || []
      const columns = columnsOf(cells)
      if (columns !== undefined) return { delimiter, columns, skipped: index + 1, hasHeader: true }
      if (cells.length < 2 || readPrefix(cells[0]!) === undefined) continue
      // The head may end inside quotes, so the rows before an error count.
      const second: string[] = []
      split(lines.slice(index).join('\n'), { delimiter, hasInfixComments: false }, (row) => second.push(row[1] ?? ''))
      return { delimiter, columns: areSites(second) ? SITE_LIST : GEOFEED, skipped: index, hasHeader: false }
    }
  }
  return undefined
}

const GEOFEED: Columns = { prefix: 0, country: 1, region: 2, city: 3 }
const SITE_LIST: Columns = { prefix: 0, sites: 1, comment: 2 }

/** The columns of a header; undefined if the cells are not one. */
function columnsOf(cells: readonly string[]): Columns | undefined {
  const names = cells.map(plainPlaceName)
  // Beside "network", a column "cidr" has the length.
  const isSplit = names.includes('cidr') && names.some((name) => ['network', 'address'].includes(name))
  const columns: Columns = {}
  for (const [column, headings] of Object.entries(HEADINGS) as [Column, readonly string[]][]) {
    const name = headings.find(
      (heading) => names.includes(heading) && (heading !== 'cidr' || isSplit === (column === 'mask')),
    )
    if (name !== undefined) columns[column] = names.indexOf(name)
  }
  return columns.prefix !== undefined && cells.filter((cell) => cell !== '').length > 1 ? columns : undefined
}

/** Splits a table into rows. `convert` gets each record at once, so that a long table is in memory in one form only. */
function split<Row>(
  text: string,
  { delimiter, hasInfixComments }: { readonly delimiter: string; readonly hasInfixComments: boolean },
  convert: (cells: string[], line: number) => Row,
): Row[] | TableProblem {
  const rows: Row[] = []
  try {
    parse(text, {
      delimiter,
      record_delimiter: '\n',
      comment: '#',
      comment_no_infix: !hasInfixComments,
      on_record: (cells, { lines }) => void rows.push(convert(cells, lines)),
      trim: true,
      relax_quotes: true,
      relax_column_count: true,
      skip_records_with_empty_values: true,
    })
    return rows
  } catch (error) {
    const { lines = 1, message } = error as Error & { lines?: number }
    return { line: lines, problem: `invalid CSV (${message.split(':')[0]}); check the quotes in or before this line` }
  }
}

function rowOf(cells: readonly string[], columns: Columns, line: number): NetworkRow {
  const cell = (index: number | undefined): string => (index === undefined ? '' : (cells[index]?.trim() ?? ''))
  return {
    line,
    prefix: withLength(cell(columns.prefix), cell(columns.mask)),
    sites: cell(columns.sites),
    country: cell(columns.country),
    region: cell(columns.region),
    city: cell(columns.city),
    latitude: cell(columns.latitude),
    longitude: cell(columns.longitude),
    vantage: cell(columns.vantage),
    until: cell(columns.until),
    comment: cell(columns.comment),
  }
}

/** Joins an address and its mask, which may be a length or a netmask such as 255.255.0.0. */
function withLength(prefix: string, maskCell: string): string {
  const [, address, own] = /^([^/]*)(?:\/(.*))?$/s.exec(prefix)!
  const length = readCellNumber(maskCell)
  const mask = own ?? (typeof length === 'number' && length <= 128 ? String(length) : maskCell.replace(/^.*\//, ''))
  if (mask === '' || address === '') return prefix
  const bits = [...(readAddress(mask) ?? [])].map((octet) => octet.toString(2).padStart(8, '0')).join('')
  return `${address!.trim()}/${/^(?=.)1*0*$/.test(bits) ? bits.lastIndexOf('1') + 1 : mask.trim()}`
}

function headOf(octets: Uint8Array): string {
  const head = decodeText(octets.subarray(0, HEAD_OCTETS))
  // The last line may be cut short.
  return octets.length > HEAD_OCTETS && head.includes('\n') ? head.slice(0, head.lastIndexOf('\n')) : head
}
