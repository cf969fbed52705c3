import { type Configuration, type FileContents, readConfiguration } from '@windrose/config'
import { printName } from '@windrose/dns'
import { createTable } from '@windrose/fleet'
import { composeBodies } from '@windrose/nameserver'
import { compileZones, isChallenge } from '@windrose/zone'
import { aliasNames } from '../alias/alias-names.ts'
import { buildSnapshot } from '../build-snapshot.ts'
import { copyZones } from '../copy/copy-zones.ts'
import { nextDay } from '../copy/zone-serials.ts'
import { countErrors } from '../start-refused.ts'
import { Geographies } from './compile-geography.ts'
import type {
  Compiled,
  CompiledZones,
  CompileRefusal,
  ConfigurationFiles,
  Geography,
  ServedConfiguration,
} from './compiled.ts'
import { firstProblems } from './first-problems.ts'
import { proveSnapshot } from './prove-snapshot.ts'

/**
 * Compiles the configuration, its zones and the client maps, then tests the result with every kind of query.
 *
 * This may take long for large files, so the server runs it in a separate thread. `geographies` may hold client maps that are
 * already compiled.
 */
export async function compileEverything(
  { file, listen, contents: given, sandbox }: ConfigurationFiles,
  geographies: Pick<Geographies, 'compile'> = new Geographies(),
): Promise<Compiled | CompileRefusal> {
  const options = { ...(listen === undefined ? {} : { listen }), contents: given, sandbox }
  const { configuration, contents, problems } = await readConfiguration(file, options)
  if (configuration === undefined || problems.some((problem) => problem.severity === 'error')) {
    return { refusal: countErrors(problems), problems: firstProblems(problems, file) }
  }
  const geography = geographies.compile(configuration.geo)
  if ('refusal' in geography) return geography
  const { zones: configured, copies, problems: ofCopies } = copyZones(configuration, Math.floor(Date.now() / 1000))
  const zones = compileZones(configured)
  const bodies = composeBodies(zones)
  const compiled = {
    configuration: summarise(configuration),
    zones,
    bodies,
    ...keysOf(configuration.zones),
    copies,
    geography,
    contents: share(contents),
    warnings: firstProblems([...problems, ...ofCopies], file),
  }
  // Whether the names of others can be resolved must not decide whether our zones are served.
  const aliases = new Map(
    aliasNames(compiled.configuration, zones).map(({ key }) => [key, { ipv4: [], ipv6: [], ttl: 1 }]),
  )
  const flaw = proveSnapshot(buildSnapshot(compiled, createTable(compiled.configuration), aliases), configuration.zones)
  return flaw === undefined ? compiled : { refusal: flaw, problems: [] }
}

/** Compiles new master files with the present client maps. Most of the result is unchanged and is not sent to the main thread. */
export async function compileZonesAgain(
  files: ConfigurationFiles,
  geography: Geography,
): Promise<CompiledZones | CompileRefusal> {
  const compiled = await compileEverything(files, { compile: () => geography })
  if ('refusal' in compiled) return compiled
  const { geography: _, configuration, ...parts } = compiled
  return { ...parts, summaries: configuration.zones }
}

function keysOf(zones: Configuration['zones']): Pick<Compiled, 'keys'> {
  if (zones.every(({ signing }) => signing === undefined)) return {}
  const times = zones.flatMap(({ signing, secondaries }) => {
    if (signing === undefined) return []
    return secondaries === undefined ? [signing.changesAt] : [signing.changesAt, nextDay(Date.now() / 1000)]
  })
  const changeAt = 1000 * Math.min(...times)
  const ending = zones.flatMap(({ apex, signing }) =>
    signing?.endsAt === undefined ? [] : [{ zone: printName(apex), at: signing.endsAt * 1000 }],
  )
  return { keys: { signers: zones.map(({ signing }) => signing?.signer), changeAt, ending } }
}

/** Copies the files to shared memory, so that threads can pass them on at no cost. */
function share(contents: FileContents): FileContents {
  return new Map(
    [...contents].map(([path, octets]) => {
      if (octets.buffer instanceof SharedArrayBuffer) return [path, octets]
      const shared = new Uint8Array(new SharedArrayBuffer(octets.length))
      shared.set(octets)
      return [path, shared]
    }),
  )
}

function summarise(configuration: Configuration): ServedConfiguration {
  const zones = configuration.zones.map((zone) => ({
    apex: printName(zone.apex),
    records: zone.records.length,
    steered: zone.steered.filter((name) => !isChallenge(name)).length,
  }))
  return { ...configuration, zones }
}
