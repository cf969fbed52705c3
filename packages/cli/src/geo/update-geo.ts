import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { includedAmong, readConfiguration, updatedFiles } from '@windrose/config'
import { type Database, missingFamilies, openDatabase, openDatabaseOctets, reduceDatabases } from '@windrose/geo'
import { CommandFailure, ExitCode, print, printNote, progress, reportProblems } from '@windrose/terminal'
import { simulateDatabase } from '@windrose/what-if'
import { clientOf } from '../client/api-options.ts'
import { reload } from '../serve/reload-verb.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { GEO_UPDATE } from '../verbs/manage.ts'
import { downloadDatabase, isDefaultSource } from './download.ts'

type Input = InputOf<typeof GEO_UPDATE>

/**
 * `windrose geo update`: downloads a database, checks it, and then replaces the old file by a single rename. A running server
 * loads it. If anything fails, the old file stays.
 */
export async function updateGeo(input: Input): Promise<void> {
  // First, so that a mistake in --api is found before anything is changed.
  const client = clientOf(input)
  progress('downloading and verifying the database')
  if (input.to !== undefined) {
    install(await fetchNext(input, input.to), input.to)
    return
  }
  const { configuration, problems } = await readConfiguration(input.config)
  if (configuration === undefined) {
    reportProblems(problems)
    throw new CommandFailure(`cannot read ${input.config}: name your configuration with --config, or a file with --to`)
  }
  const { updated, databases } = configuration.geo
  if (updated === undefined) {
    print(`nothing to update: ${input.config} names its own geo databases; update one with --to FILE`)
    return
  }
  const inUse = includedAmong(databases, updated)!
  const present = openDatabase(inUse)
  const source = input.package ?? input.edition ?? (input.url === undefined ? 'DB-IP' : 'the URL')
  const printCurrent = (database: Database): void =>
    print(`${source} has nothing newer than the database in use, built ${builtOn(database)}`)
  if (isDefaultSource(input) && !('problem' in present) && isOfThisMonth(present)) return printCurrent(present)
  const next = await fetchNext(input, updated)
  if (missingFamilies([next]).length > 0 || next.feedProblems !== undefined) {
    rmSync(next.path)
    throw new CommandFailure(
      'the downloaded database cannot locate all clients, keeping the current one: use a country or city database',
    )
  }
  const hasRegions = next.schema.precision === 'city'
  // Regions are better than countries of a later day.
  if (
    !('problem' in present) &&
    builtOn(present) >= builtOn(next) &&
    (!hasRegions || present.schema.precision === 'city')
  ) {
    rmSync(next.path)
    return printCurrent(present)
  }
  progress('computing which clients move')
  const moves = await simulateDatabase(
    input.config,
    databases.map((file) => (file === inUse ? next.path : file)),
  ).catch((error: Error) => {
    rmSync(next.path)
    throw unusable(inUse, error.message)
  })
  for (const { service, ipv4, ipv6 } of moves) {
    print(`${service}: ${percent(ipv4)} of IPv4 and ${percent(ipv6)} of IPv6 clients move to another site`)
  }
  const { regions, countries } = updatedFiles(updated)
  install(next, hasRegions ? regions : countries)
  // The newest file is used, and that may be the other one.
  rmSync(hasRegions ? countries : regions, { force: true })
  if (!hasRegions)
    printNote('warning: this database has only countries, and replaces the included one, which knows regions')
  try {
    await reload(input, client)
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    printNote(`a running server uses it after "windrose reload": ${error.message}`)
  }
}

/** Downloads into a file next to `to`, and opens it. */
async function fetchNext(input: Input, to: string): Promise<Database> {
  // On the command line, the key would be visible in the list of processes.
  const files = await downloadDatabase({ ...input, key: process.env['MAXMIND_LICENSE_KEY'] })
  const octets = input.reduce === true || isDefaultSource(input) ? reduce(files, input, to) : files[0]!
  const next = join(dirname(to), `.${basename(to)}.next`)
  try {
    mkdirSync(dirname(to), { recursive: true })
    writeFileSync(next, octets)
  } catch (error) {
    throw new CommandFailure(`cannot write ${next}: ${(error as Error).message}`, ExitCode.unreachable)
  }
  const database = openDatabase(next)
  if (!('problem' in database)) return database
  rmSync(next, { force: true })
  throw unusable(to, database.problem)
}

function reduce(files: readonly Uint8Array[], input: Input, to: string): Uint8Array {
  const databases = files.map(({ buffer, byteOffset, length }) => {
    const database = openDatabaseOctets('download', Buffer.from(buffer, byteOffset, length))
    if ('problem' in database) throw unusable(to, database.problem)
    if (database.schema.precision !== 'city') throw unusable(to, 'it has no coordinates; expected a City database')
    return database
  })
  // The files of ip-location-db do not name their vendor, whose licence asks for attribution.
  const type = input.package?.includes('dbip-city') ? 'DBIP-City-Lite' : databases[0]!.metadata.databaseType
  try {
    return reduceDatabases(databases, type)
  } catch (error) {
    throw unusable(to, (error as Error).message)
  }
}

function unusable(to: string, why: string): CommandFailure {
  return new CommandFailure(`the downloaded file is not usable, keeping ${to}: ${why}`)
}

/** Then DB-IP has no newer file, and a weekly update need not download it again. */
function isOfThisMonth(database: Database): boolean {
  return database.schema.hasCells && builtOn(database).startsWith(new Date().toISOString().slice(0, 7))
}

function install(next: Database, to: string): void {
  renameSync(next.path, to)
  print(`installed ${to}: ${next.schema.hasCells ? 'region' : next.schema.precision} database, built ${builtOn(next)}`)
}

function builtOn({ metadata }: Database): string {
  return metadata.buildEpoch.toISOString().slice(0, 10)
}

function percent(share: number): string {
  return `${(share * 100).toFixed(1)} %`
}
