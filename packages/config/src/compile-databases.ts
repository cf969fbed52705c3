import { existsSync } from 'node:fs'
import { basename, resolve } from 'node:path'
import {
  asksForPlaces,
  type Database,
  defaultDatabase,
  type MapSpec,
  missingFamilies,
  openDatabase,
} from '@windrose/geo'
import { type Compilation, report, reportAtKey, reportError } from './compilation.ts'
import type { Site } from './configuration.ts'
import type { DocumentPath } from './document-path.ts'
import { relativeFile } from './relative-file.ts'

/**
 * Opens the databases to see whether they are usable. If one is not, it reports a problem and returns undefined, because further
 * findings would only confuse. Without configured databases it uses the one that comes with windrose, or `updated` if that is
 * newer.
 */
export function openDatabases(compilation: Compilation, updated: string | undefined): Database[] | undefined {
  const names = compilation.settings.geo.databases
  return names === undefined ? openDefault(compilation, updated) : openNamed(compilation, names)
}

/** The absolute paths of the databases. If some client map needs locations, this warns of what the databases do not know. */
export function compileDatabases(
  compilation: Compilation,
  databases: readonly Database[] | undefined,
  { sites, mapSpecs }: { readonly sites: readonly Site[]; readonly mapSpecs: readonly MapSpec[] },
): string[] {
  if (databases === undefined) return []
  if (mapSpecs.some(asksForPlaces)) warnOfMissingFamilies(compilation, databases)
  const knowsCities = databases.some(({ schema }) => schema.precision === 'city')
  if (!knowsCities && mapSpecs.some(({ sites: chosen }) => chosen.length > 0)) warnOfSharedCountries(compilation, sites)
  return databases.map(({ path }) => resolve(path))
}

function openDefault(compilation: Compilation, updated: string | undefined): Database[] | undefined {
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
  if ('problem' in database) return refuse(database.problem)
  const file = updated && allowedDatabase(compilation, updated)
  if (file === undefined || !existsSync(file)) return [database]
  const newer = openDatabase(file)
  if ('problem' in newer) {
    const message = `${newer.problem}; using the database that comes with windrose`
    report(compilation, { severity: 'warning', path: ['geo'], message, hint: 'run "windrose geo update" again' })
    return [database]
  }
  return [newer.metadata.buildEpoch > database.metadata.buildEpoch ? newer : database]
}

function openNamed(compilation: Compilation, names: readonly string[]): Database[] | undefined {
  const opened = names.map((name, i) => {
    const file = allowedDatabase(compilation, relativeFile(compilation.document.source.file, name))
    const database =
      file === undefined ? { problem: `the server does not use a database ${basename(name)}` } : openDatabase(file)
    if (!('problem' in database)) return database
    reportError(compilation, [...DATABASES, i], database.problem)
    return undefined
  })
  const usable = opened.filter((database) => database !== undefined)
  return usable.length === names.length ? usable : undefined
}

function allowedDatabase({ reader: { sandbox } }: Compilation, file: string): string | undefined {
  return sandbox === undefined ? file : sandbox.databases.find((one) => basename(one) === basename(file))
}

function warnOfMissingFamilies(compilation: Compilation, databases: readonly Database[]): void {
  const missing = missingFamilies(databases)
  if (missing.length === 2) {
    const hint = 'an ASN database does not say where clients are: add a country or City database'
    reportError(compilation, DATABASES, 'none of them can place a client', hint)
    return
  }
  for (const family of missing) {
    const clients = family === 'ipv4' ? 'IPv4' : 'IPv6'
    const message = `none of them knows ${clients} addresses: their clients cannot be located`
    report(compilation, { severity: 'warning', path: DATABASES, message })
  }
}

/** With country data all clients of a country are at one point: of two sites in the country, one is never the nearest. */
function warnOfSharedCountries(compilation: Compilation, sites: readonly Site[]): void {
  const first = new Map<string, string>()
  for (const { name, country } of sites) {
    const before = country === undefined ? undefined : first.get(country)
    if (country !== undefined && before === undefined) first.set(country, name)
    if (before === undefined) continue
    const message = `is in ${country} like "${before}", and the geo data has only countries: it cannot tell which of the two is nearer`
    const hint = 'name a City database in geo.databases, or let failover or weighted choose between the two'
    reportAtKey(compilation, { severity: 'warning', path: ['sites', name], message, hint })
  }
}

const DATABASES: DocumentPath = ['geo', 'databases']
