import { type Address, formatPrefix } from '@windrose/ip'
import { composeMmdb, type MmdbContent } from '../mmdb/compose-mmdb.ts'
import type { MmdbRecord } from '../mmdb/data.ts'
import type { Place } from '../places/place.ts'
import type { NetworkRow, TableProblem } from './network-table.ts'
import { type PlacedRow, placeRow, quoteCell } from './place-row.ts'

/** The rows of a geofeed that have a place, and what is wrong with the rows. */
export interface PlacedRows {
  readonly placed: readonly (PlacedRow & { readonly line: number })[]
  readonly problems: readonly TableProblem[]
}

/** Places the rows. An invalid one is left out (RFC 8805 section 2.1.3), and so is one that repeats a prefix. */
export function placeRows(rows: readonly NetworkRow[], lookUp: (address: Address) => Place | undefined): PlacedRows {
  const placed: PlacedRows['placed'][number][] = []
  const problems: TableProblem[] = []
  const lines = new Map<string, number>()
  for (const row of rows) {
    const { line } = row
    const result = placeRow(row, lookUp)
    if (result === undefined) continue
    if ('problem' in result) {
      problems.push({ line, problem: `${result.problem}; the line is skipped` })
      continue
    }
    const text = formatPrefix(result.prefix)
    if (lines.has(text)) {
      problems.push({ line, problem: `${text} is already in line ${lines.get(text)}; the line is skipped` })
      continue
    }
    lines.set(text, line)
    placed.push({ ...result, line })
    if (result.unknownName === undefined) continue
    problems.push({
      line,
      problem: `no point is known for ${quoteCell(result.unknownName)}; it is placed by its country`,
    })
  }
  return { placed, problems }
}

/** A geofeed as an MMDB file. */
export interface ComposedGeofeed {
  readonly octets: Uint8Array
  /** All records: a sample could miss the only one with a city. */
  readonly records: readonly MmdbRecord[]
}

/** Converts a geofeed, so that it is used like any other database. `buildEpoch` is in seconds since 1970. */
export function composeGeofeed({ placed }: PlacedRows, buildEpoch: number): ComposedGeofeed {
  const entries: MmdbContent['entries'] = placed.map(({ prefix, point, country, regionCode, regionName, city }) => ({
    prefix,
    record: { country_code: country, region_code: regionCode, region: regionName, city, ...point },
  }))
  return {
    octets: composeMmdb({ databaseType: 'geofeed', buildEpoch, ipVersion: 6, recordSize: 32, entries }),
    records: entries.map(({ record }) => record),
  }
}
