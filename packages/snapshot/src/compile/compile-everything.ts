import {
  buildKey,
  type ChangeAuthor,
  type ConfiguredZone,
  heldGuarantees,
  readConfiguration,
  shownProblems,
} from '@windrose/config'
import { formatName, nameKey } from '@windrose/dns'
import { loadChains } from '@windrose/dnssec'
import { createTable } from '@windrose/fleet'
import { proofProblems, proveChange } from '@windrose/guarantees'
import { composeBodies } from '@windrose/nameserver'
import type { Machine } from '@windrose/system'
import type { Problem } from '@windrose/text'
import { BuildCache, linkZones } from '@windrose/zone'
import { aliasNames } from '../alias/alias-names.ts'
import { buildSnapshot } from '../build-snapshot.ts'
import { copyZones, warnOfLostNames } from '../copy/copy-zones.ts'
import { runTimeRecordsWith } from '../copy/run-time-records.ts'
import { nextDay } from '../copy/zone-serials.ts'
import { countErrors } from '../start-refused.ts'
import { Geographies } from './compile-geography.ts'
import type {
  Compiled,
  CompiledZones,
  CompileRefusal,
  CompileRequest,
  ConfigurationFiles,
  Geography,
  OwnHashes,
} from './compiled.ts'
import { hashOwnFiles } from './hash-own-files.ts'
import { proveSnapshot } from './prove-snapshot.ts'
import { mapFolder } from './saved-map.ts'

/** Does what a Compiler is asked for, in this thread. The configuration, its zones and databases are read from the real disk. */
export async function compileRequest(
  machine: Machine,
  asked: CompileRequest,
): Promise<Compiled | CompiledZones | Geography | OwnHashes | CompileRefusal> {
  if (asked.kind === 'hashes') return hashOwnFiles(asked.files, asked.known)
  if (asked.kind === 'geography') return new Geographies(machine).compile(asked.geo)
  if (asked.kind === 'zones') return compileZonesAgain(machine, asked.files, asked.geography)
  return compileEverything(machine, asked.files)
}

/**
 * Compiles the configuration, its zones and the client maps, then tests the result with every kind of query.
 *
 * This may take long for large files, so the server runs it in a separate thread. `geographies` may hold client maps that are
 * already compiled.
 */
export async function compileEverything(
  machine: Machine,
  { file, listen, contents: given, sandbox, before, added, allowsFleetFile, ...known }: ConfigurationFiles,
  geographies: Pick<Geographies, 'compile'> = new Geographies(machine),
): Promise<Compiled | CompileRefusal> {
  const cache = new BuildCache(before?.builds)
  const hosts = known.hosts ?? added?.map(({ service }) => service)
  const options = { ...(listen && { listen }), contents: given, sandbox, hosts, cache, knownFiles: before?.files }
  const {
    configuration,
    zones: loaded,
    knownFiles,
    zoneKeys,
    heldKeys,
    contents,
    problems,
  } = await readConfiguration(file, {
    ...options,
    zoneKeys: known.zoneKeys,
    heldKeys: known.heldKeys,
    chainsIn: known.isStart ? (stateDir) => loadChains(machine.disk, stateDir) : undefined,
    allowsFleetFile,
    revision: known.revision,
    isSent: known.isSent,
    toleratesMistakes: known.toleratesMistakes ?? known.isBaseline,
    team: known.team,
    teams: known.teams,
  })
  if (configuration === undefined || problems.some((problem) => problem.severity === 'error')) {
    return { refusal: countErrors(problems), problems: firstProblems(problems, file) }
  }
  const folder = known.mapBuild === undefined ? undefined : mapFolder(configuration.stateDir, known.mapBuild)
  const geography = geographies.compile(configuration.geo, before?.geography, folder)
  if ('refusal' in geography) return geography
  const doubts =
    known.holdsGuarantees === true
      ? proofProblems(
          proveChange(known.inForce, {
            configuration: { ...configuration, guarantees: heldGuarantees(configuration, changerOf(known)) },
            maps: geography.maps,
          }),
        )
      : []
  const broken = doubts.find(({ severity }) => severity === 'error')
  if (broken !== undefined) return { refusal: broken.message, problems: firstProblems(doubts, file) }
  const runTime = added === undefined ? known.runTime : runTimeRecordsWith(configuration, added)
  const now = Math.floor(machine.clock.wallMs() / 1000)
  const { zones: served, copies } = copyZones(machine.disk, loaded, configuration, now, cache, runTime, known.serials)
  const zones = linkZones(served)
  const apexes = buildKey(served.map(({ apex }) => nameKey(apex)).sort())
  const bodies = composeBodies(zones, { cache, keys: served.map(({ key }) => `${key} among ${apexes}`) })
  const compiled = {
    configuration,
    zones,
    bodies,
    ...keysOf(served, now),
    copies,
    geography,
    contents,
    kept: { files: knownFiles, builds: cache.kept, zoneKeys, heldKeys },
    warnings: firstProblems([...problems, ...doubts, ...warnOfLostNames(served, configuration.services)], file),
    slips: problems.filter(({ slip }) => slip !== undefined),
  }
  if (known.isBaseline === true) return compiled
  // Whether the names of others can be resolved must not decide whether our zones are served.
  const aliases = new Map(
    aliasNames(compiled.configuration, zones).map(({ key }) => [key, { ipv4: [], ipv6: [], ttl: 1 }]),
  )
  const proof = proveSnapshot(
    buildSnapshot(compiled, createTable(compiled.configuration), aliases),
    served,
    before?.proven,
  )
  return 'flaw' in proof ? { refusal: proof.flaw, problems: [] } : { ...compiled, kept: { ...compiled.kept, ...proof } }
}

function changerOf({ isSent, team, teams, isRollback = false }: Omit<ConfigurationFiles, 'file'>): ChangeAuthor {
  if (team !== undefined) return { team, isRollback }
  return isSent === true || teams !== undefined ? 'platform' : 'server'
}

/** Compiles new master files with the present client maps. Most of the result is unchanged and is not sent to the main thread. */
async function compileZonesAgain(
  machine: Machine,
  files: ConfigurationFiles,
  geography: Geography,
): Promise<CompiledZones | CompileRefusal> {
  const compiled = await compileEverything(machine, files, { compile: () => geography })
  if ('refusal' in compiled) return compiled
  const { geography: _, configuration, ...parts } = compiled
  return { ...parts, summaries: configuration.zones }
}

/** `now` is in epoch seconds. */
function keysOf(zones: readonly ConfiguredZone[], now: number): Pick<Compiled, 'keys'> {
  if (zones.every(({ signing }) => signing === undefined)) return {}
  const times = zones.flatMap(({ signing, secondaries }) => {
    if (signing === undefined) return []
    return secondaries === undefined ? [signing.changesAt] : [signing.changesAt, nextDay(now)]
  })
  const changeAt = 1000 * times.reduce((first, time) => Math.min(first, time))
  const ending = zones.flatMap(({ apex, signing }) =>
    signing?.endsAt === undefined ? [] : [{ zone: formatName(apex), at: signing.endsAt * 1000 }],
  )
  const folders = zones.map(({ signing }) => signing?.folder)
  return { keys: { signers: zones.map(({ signing }) => signing?.signer), folders, changeAt, ending } }
}

/**
 * The first problems of a configuration, errors before warnings if there are too many. A zone file may have a hundred thousand:
 * the log and the API would be busy with them for seconds.
 */
function firstProblems(problems: readonly Problem[], file: string): readonly Problem[] {
  const shown = shownProblems(problems)
  if (shown.length === problems.length) return problems
  const message = `and ${problems.length - shown.length} more problems`
  const hint = `"windrose check ${file}" lists all`
  const rest: Problem = { severity: 'warning', position: { file, line: 1, column: 1 }, message, hint }
  return [...shown, rest]
}
