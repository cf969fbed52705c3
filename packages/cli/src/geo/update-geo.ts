import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { readConfiguration } from '@windrose/config'
import { type Database, missingFamilies, openDatabase } from '@windrose/geo'
import { simulateDatabase } from '@windrose/what-if'
import type { ControlClient } from '../control-client.ts'
import { CommandFailure, ExitCode } from '../exit-code.ts'
import { print, say } from '../output.ts'
import { reload } from '../reload-verb.ts'
import { sayProblems } from '../say-problems.ts'
import { downloadDatabase, type GeoSource } from './download.ts'

interface GeoUpdateWish extends GeoSource {
  /** Default: the database that is used if the configuration names none. */
  readonly to?: string | undefined
  readonly config: string
}

/**
 * `windrose geo update`: downloads a database, checks it, and then replaces the old file by a single rename. A running server
 * loads it. If anything fails, the old file stays.
 */
export async function updateGeo(client: ControlClient, wish: GeoUpdateWish): Promise<void> {
  if (wish.to !== undefined) {
    install(await fetchNext(wish, wish.to), wish.to)
    return
  }
  const { configuration, problems } = await readConfiguration(wish.config)
  if (configuration === undefined) {
    sayProblems(problems)
    throw new CommandFailure(`cannot read ${wish.config}: name your configuration with --config, or a file with --to`)
  }
  const { updated, databases } = configuration.geo
  if (updated === undefined) {
    print(`nothing to update: ${wish.config} names its own geo databases; update one with --to FILE`)
    return
  }
  const next = await fetchNext(wish, updated)
  if (missingFamilies([next]).length > 0) {
    rmSync(next.path)
    throw new CommandFailure(
      'the downloaded database cannot place all clients, keeping the present one: take a country or city database',
    )
  }
  const present = openDatabase(databases[0]!)
  if (!('problem' in present) && builtOn(present) >= builtOn(next)) {
    rmSync(next.path)
    const other =
      wish.package === MAXMIND ? '' : `; "--package ${MAXMIND}" is updated more often, under MaxMind's terms`
    print(`${wish.package} has nothing newer than the database in use, built ${builtOn(present)}${other}`)
    return
  }
  for (const { service, ipv4, ipv6 } of await simulateDatabase(wish.config, next.path)) {
    print(`${service}: ${percent(ipv4)} of IPv4 and ${percent(ipv6)} of IPv6 clients move to another site`)
  }
  install(next, updated)
  try {
    await reload(client, false)
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    say(`a running server uses it after "windrose reload": ${error.message}`)
  }
}

/** Downloads into a file next to `to`, and opens it. */
async function fetchNext(source: GeoSource, to: string): Promise<Database> {
  const octets = await downloadDatabase(source)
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
  throw new CommandFailure(`the downloaded file is not usable, keeping ${to}: ${database.problem}`)
}

const MAXMIND = 'geoip-country'

function install(next: Database, to: string): void {
  renameSync(next.path, to)
  print(`installed ${to}: ${next.schema.precision} database, built ${builtOn(next)}`)
}

function builtOn({ metadata }: Database): string {
  return metadata.buildEpoch.toISOString().slice(0, 10)
}

function percent(share: number): string {
  return `${(share * 100).toFixed(1)} %`
}
