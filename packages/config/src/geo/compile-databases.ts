import { existsSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import type { MapSpec } from '@windrose/geo'
import {
  asksForPlaces,
  type Database,
  defaultDatabase,
  isDefaultDatabase,
  missingFamilies,
  openDatabase,
} from '@windrose/geo'
import { type Compilation, reportError, reportFinding, reportUnchecked } from '../compilation.ts'
import { relativeFile } from '../values/relative-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { listsSites, reportLines } from './read-network-csv.ts'

/**
 * Opens the databases to see whether they are usable. If one is not, it reports a problem and returns undefined, because further
 * findings would only confuse. Without configured databases it uses the one that comes with windrose, or `updated` if that is
 * newer.
 */
export function openDatabases(compilation: Compilation, updated: string): Database[] | undefined {
  const names = compilation.settings.geo.databases
  return names === undefined ? openDefault(compilation, updated) : openNamed(compilation, names, updated)
}

/** The absolute paths of the databases. If some client map needs locations, this warns of what the databases do not know. */
export function compileDatabases(
  compilation: Compilation,
  databases: readonly Database[] | undefined,
  mapSpecs: readonly MapSpec[],
): string[] {
  // A plan needs some database for its client maps.
  if (databases === undefined) return compilation.isOffServer ? [openIncluded(compilation)?.path ?? []].flat() : []
  if (mapSpecs.some(asksForPlaces)) warnOfMissingFamilies(compilation, databases)
  return databases.map(({ path }) => resolve(path))
}

function openDefault(compilation: Compilation, updated: string): Database[] | undefined {
  let database = openIncluded(compilation)
  if (database === undefined) return undefined
  const warn = (message: string, hint: string): void =>
    reportFinding(compilation, { severity: 'warning', path: ['geo'], message, hint })
  for (const name of Object.values(updatedFiles(updated))) {
    const file = allowedDatabase(compilation, name)
    if (file === undefined || !existsSync(file)) continue
    const newer = openDatabase(file)
    if ('problem' in newer) {
      warn(`${newer.problem}; using the database that comes with windrose`, 'run "windrose geo update" again')
    } else if (newer.metadata.buildEpoch > database.metadata.buildEpoch) {
      // A later date is worth less than the states and the far places of IPv6, and all servers must accept the same areas.
      if (!newer.schema.hasOldCells) database = newer
      else {
        warn(
          `${file} lacks the states of the US; using the database that comes with windrose`,
          'run "windrose geo update", or delete the file',
        )
      }
    }
  }
  if (database.schema.precision === 'country') {
    warn(
      `${database.path} has only countries, and replaces the included database, which knows regions`,
      'delete it and run "windrose geo update" without --package; to keep it, name it in geo.databases',
    )
  }
  return [database]
}

/** The files that `windrose geo update` writes beside `updated`, for a database with coordinates and for one without. */
export function updatedFiles(updated: string): { readonly regions: string; readonly countries: string } {
  return { regions: updated, countries: join(dirname(updated), 'countries.mmdb') }
}

function openIncluded(compilation: Compilation): Database | undefined {
  const refuse = (message: string): undefined => {
    reportError(compilation, ['geo'], message, 'name a database in geo.databases')
  }
  let path: string
  try {
    path = defaultDatabase()
  } catch {
    return refuse('the geo database that comes with windrose is not installed')
  }
  const database = openDatabase(path, { keep: true })
  return 'problem' in database ? refuse(database.problem) : database
}

/** Geofeeds know few networks, so if there is nothing else, the included database follows them. */
function openNamed(compilation: Compilation, names: readonly string[], updated: string): Database[] | undefined {
  const opened = names.flatMap((name, i) => {
    if (namesIncluded(compilation, name)) return openDefault(compilation, updated) ?? [undefined]
    if (listsSites(compilation, name)) return []
    const file = allowedDatabase(compilation, relativeFile(compilation.document.source.file, name))
    if (compilation.isOffServer && file !== undefined && !existsSync(file)) {
      reportUnchecked(compilation, [...DATABASES, i], `${name} is not here; the included database stands in for it`)
      return [undefined]
    }
    const database =
      file === undefined ? { problem: `the server does not use a database ${basename(name)}` } : openDatabase(file)
    if ('problem' in database) reportError(compilation, [...DATABASES, i], database.problem)
    else reportLines(compilation, 'warning', database.path, database.feedProblems ?? [])
    return ['problem' in database ? undefined : database]
  })
  const usable = opened.filter((database) => database !== undefined)
  if (usable.length < opened.length) return undefined
  if (usable.some(({ feedProblems }) => feedProblems === undefined)) return usable
  const included = openDefault(compilation, updated)
  return included && [...usable, ...included]
}

/** Whether an entry of `geo.databases` stands for the included database. A file of that name comes first. */
function namesIncluded({ document, reader }: Compilation, name: string): boolean {
  return name === 'included' && (reader.sandbox !== undefined || !existsSync(relativeFile(document.source.file, name)))
}

/** The included database or its update, if it is one of the `databases` in use. */
export function includedAmong(databases: readonly string[], updated: string): string | undefined {
  const files = Object.values(updatedFiles(updated)).map((file) => resolve(file))
  return databases.find((file) => files.includes(file) || isDefaultDatabase(file))
}

function allowedDatabase({ reader: { sandbox } }: Compilation, file: string): string | undefined {
  return sandbox === undefined ? file : sandbox.databases.find((allowed) => basename(allowed) === basename(file))
}

function warnOfMissingFamilies(compilation: Compilation, databases: readonly Database[]): void {
  const missing = missingFamilies(databases)
  if (missing.length === 2) {
    const hint = 'an ASN database has no locations: add a country or City database'
    reportError(compilation, DATABASES, 'none of them can locate a client', hint)
    return
  }
  for (const family of missing) {
    const clients = family === 'ipv4' ? 'IPv4' : 'IPv6'
    const message = `none of them knows ${clients} addresses: their clients cannot be located`
    reportFinding(compilation, { severity: 'warning', path: DATABASES, message })
  }
}

const DATABASES: DocumentPath = ['geo', 'databases']
