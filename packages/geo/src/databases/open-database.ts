import { readFileSync, statSync } from 'node:fs'
import { type Address, formatAddress, isSpecialPurpose } from '@windrose/ip'
import { composeGeofeed, placeRows } from '../geofeed/compose-geofeed.ts'
import { readNetworkTable, type TableProblem } from '../geofeed/network-table.ts'
import { type Database, type DatabaseProblem, firstLineOfError, openDatabaseOctets } from '../mmdb/database.ts'
import { defaultDatabase } from '../mmdb/default-database.ts'
import { type Place, readPlace } from '../places/place.ts'

/**
 * Opens a database: reads the whole file, checks that it is an undamaged MMDB, and recognises its schema. A geofeed, or a
 * CSV file of networks with places, is converted to an MMDB in memory.
 *
 * The octets are a copy, so the file may be replaced while they are in use. Files for only one address family are allowed: see
 * `missingFamilies`.
 *
 * With `keep`, for a file that does not change, this thread opens it only once.
 */
export function openDatabase(
  path: string,
  { keep = false }: { readonly keep?: boolean } = {},
): Database | DatabaseProblem {
  const known = kept.get(path)
  if (known !== undefined) return known
  let octets: Buffer
  let changedAt: number
  try {
    const found = statSync(path)
    // Reading a pipe or a device might never end.
    if (!found.isFile() && !found.isDirectory()) return { problem: `geo database ${path}: not a regular file` }
    octets = readFileSync(path)
    changedAt = found.mtimeMs
  } catch (error) {
    return { problem: `geo database ${path}: ${readProblem(error)}` }
  }
  const opened = openGeofeed(path, octets, changedAt) ?? openDatabaseOctets(path, octets)
  if (keep && !('problem' in opened)) kept.set(path, opened)
  return opened
}

const kept = new Map<string, Database>()

/** Converts a geofeed to a database. Undefined if the octets are not a table of networks. `changedAt` is in epoch milliseconds. */
function openGeofeed(path: string, octets: Buffer, changedAt: number): Database | DatabaseProblem | undefined {
  const rows = readNetworkTable(octets)
  if (rows === undefined) return undefined
  const refuse = ({ line, problem }: TableProblem): DatabaseProblem => ({
    problem: `geo database ${path}:${line}: ${problem}`,
  })
  if (!Array.isArray(rows)) return refuse(rows)
  const places = placeRows(rows, placeInIncluded)
  if (places.placed.length === 0) {
    const problem = 'no network has a place; expected lines such as 192.0.2.0/24,US,US-CA,San Jose'
    return refuse(places.problems[0] ?? { line: 1, problem })
  }
  const feed = composeGeofeed(places, Math.floor(changedAt / 1000))
  const database = openDatabaseOctets(path, Buffer.from(feed.octets), feed.records)
  if ('problem' in database) return database
  const lines = new Set(places.placed.filter(({ prefix }) => isSpecialPurpose(prefix.address)).map(({ line }) => line))
  return { ...database, feedProblems: places.problems, privateRows: rows.filter(({ line }) => lines.has(line)) }
}

/** The place of an address in the included database. */
export function placeInIncluded(address: Address): Place | undefined {
  includedPath ??= defaultDatabase()
  const database = openDatabase(includedPath, { keep: true })
  if ('problem' in database) return undefined
  const [record] = database.reader.getWithPrefixLength(formatAddress(address))
  return record === null ? undefined : readPlace(database.schema, record)
}

let includedPath: string | undefined

function readProblem(error: unknown): string {
  switch ((error as NodeJS.ErrnoException).code) {
    case 'ENOENT':
      return 'no such file; check the path under geo.databases'
    case 'EISDIR':
      return 'this is a directory; name the .mmdb file in it'
    case 'EACCES':
      return 'not readable; give read permission to the user that windrose runs as'
    default:
      return firstLineOfError(error)
  }
}
