import { buildKey, type Configuration, stampOf } from '@windrose/config'
import {
  type AreaMatcher,
  areaProblem,
  compileClientMaps,
  type Database,
  formatMatcher,
  isDefaultDatabase,
  mapPlaces,
  mapSpecKey,
  matcherKey,
  namedAreas,
  openDatabase,
  type PlaceMap,
} from '@windrose/geo'
import type { Disk, Machine } from '@windrose/system'
import type { CompileRefusal, DatabaseSummary, Geography } from './compiled.ts'
import { type MapFolder, readSavedMaps, type SavedMaps } from './saved-map.ts'

/** Opened databases, and the locations of clients in them. */
export interface LocatedDatabases {
  readonly databases: readonly Database[]
  readonly map: PlaceMap
}

type Geo = Pick<Configuration['geo'], 'databases' | 'mapSpecs'>

/**
 * Compiles client maps for several configurations. Those that have the same databases and the same specs, in any order, share their
 * maps. `nowMs` is the time for which the maps are made, in epoch milliseconds: entries of `geo.networks` may end.
 */
export class Geographies {
  readonly #machine: Machine
  readonly #nowMs: number
  readonly #places: Map<string, LocatedDatabases | CompileRefusal> = new Map()
  /** By the `key` of a geography, and by the paths of its databases: a file that has just changed gives no key. */
  readonly #known: Map<string, SavedMaps> = new Map()

  constructor(machine: Machine, nowMs: number = machine.clock.wallMs()) {
    this.#machine = machine
    this.#nowMs = nowMs
  }

  /** Adds maps that were compiled elsewhere. */
  know(geography: Geography): void {
    const files = geography.databases.map(({ file }) => file)
    this.#known.set(geographyKey(files, buildKey(geography.specs.toSorted())), geography)
    if (geography.key !== undefined) this.#known.set(geography.key, geography)
  }

  /**
   * The maps of `before` or of `folder` are used again if their databases and specs are unchanged. Then, or if no service needs a
   * map, no database is opened.
   *
   * If a database cannot be used, compiling fails: a server that silently ignores where its clients are would be worse.
   */
  compile(geo: Geo, before?: Geography, folder?: MapFolder): Geography | CompileRefusal {
    const { databases, mapSpecs } = geo
    const restored = [...(before?.restored ?? [])]
    const made = { madeAt: this.#nowMs, ...(folder && { restored }) }
    if (mapSpecs.length === 0) return { maps: [], specs: [], databases: [], ...made }
    const specs = mapSpecs.map((spec) => mapSpecKey(spec, this.#nowMs))
    const all = buildKey(specs.toSorted())
    const stamps = databases.map((path) => stampOfDatabase(this.#machine.disk, path))
    const key = stamps.includes(undefined) ? undefined : buildKey([stamps, all])
    let known = this.#known.get(geographyKey(databases, all))
    if (key !== undefined) known ??= before?.key === key ? before : this.#known.get(key)
    if (key !== undefined && known === undefined && folder !== undefined) {
      known = readSavedMaps(this.#machine.disk, folder, key)
      if (known !== undefined) restored.push(key)
    }
    const found = known ?? this.#compile(geo, specs)
    if ('refusal' in found) return found
    this.#known.set(geographyKey(databases, all), found)
    const bySpec = new Map(found.specs.map((spec, i) => [spec, found.maps[i]!]))
    const summaries = found.databases.map((summary, i) => ({ ...summary, file: databases[i]! }))
    return { maps: specs.map((spec) => bySpec.get(spec)!), specs, databases: summaries, key, ...made }
  }

  #compile({ databases, mapSpecs }: Geo, specs: readonly string[]): SavedMaps | CompileRefusal {
    const places = this.places(databases, mapSpecs)
    if ('refusal' in places) return places
    const maps = compileClientMaps(places.map, mapSpecs, this.#nowMs)
    if ('problem' in maps) return { refusal: maps.problem, problems: [] }
    return { maps, specs, databases: places.databases.map(summariseDatabase) }
  }

  /** Locations are distinguished by area only if a policy uses areas. */
  places(files: readonly string[], mapSpecs: Configuration['geo']['mapSpecs'] = []): LocatedDatabases | CompileRefusal {
    const learnt = mapSpecs.find((spec) => spec.learnt !== undefined)?.learnt
    const key = geographyKey(files, `${[...new Set(areasOf(mapSpecs).map(matcherKey))].sort()} ${learnt?.hash}`)
    const places = this.#places.getOrInsertComputed(key, () => openPlaces(files, mapSpecs))
    return places
  }
}

/** The included database is the same in the server's own copy of the program, which reloads use. */
function stampOfDatabase(disk: Disk, path: string): string | undefined {
  if (!isDefaultDatabase(path)) return stampOf(path)
  try {
    return `included ${disk.statSync(path).size}`
  } catch {
    return undefined
  }
}

function geographyKey(files: readonly string[], spec = ''): string {
  return [...files, spec].join('\0')
}

function areasOf(mapSpecs: Configuration['geo']['mapSpecs']): readonly AreaMatcher[] {
  return mapSpecs.flatMap(({ areas = [] }) => areas.flat().map(({ of }) => of))
}

function openPlaces(
  files: readonly string[],
  mapSpecs: Configuration['geo']['mapSpecs'],
): LocatedDatabases | CompileRefusal {
  const databases: Database[] = []
  for (const path of files) {
    const opened = openDatabase(path)
    if ('problem' in opened) return { refusal: opened.problem, problems: [] }
    databases.push(opened)
  }
  for (const of of areasOf(mapSpecs)) {
    const problem = areaProblem(of, databases)
    if (problem === undefined) continue
    return { refusal: `the area ${formatMatcher(of)}: ${problem.message}; ${problem.hint}`, problems: [] }
  }
  try {
    return { databases, map: mapPlaces(databases, namedAreas(mapSpecs)) }
  } catch (error) {
    return { refusal: `geo databases: ${(error as Error).message}`, problems: [] }
  }
}

/** What the status shows of an opened database. */
export function summariseDatabase({ path, schema, metadata }: Database): DatabaseSummary {
  return {
    file: path,
    type: metadata.databaseType,
    precision: schema.precision,
    builtAt: metadata.buildEpoch.getTime(),
    attribution: ATTRIBUTIONS[schema.vendor],
  }
}

/** The attribution that the licence of a free database requires; empty for an unknown vendor. */
const ATTRIBUTIONS: Readonly<Record<Database['schema']['vendor'], string>> = {
  MaxMind: 'This product includes GeoLite data created by MaxMind, available from https://www.maxmind.com',
  'DB-IP': 'IP geolocation by DB-IP, https://db-ip.com',
  IPinfo: 'IP address data powered by IPinfo, https://ipinfo.io',
  'ip-location-db':
    'IP location data from ip-location-db (https://github.com/sapics/ip-location-db), with data of the NRO (https://www.nro.net)',
  unknown: '',
}
