import { buildKey, type Configuration, stampOf } from '@windrose/config'
import {
  type AreaMatcher,
  areaProblem,
  compileClientMaps,
  type Database,
  isDefaultDatabase,
  mapPlaces,
  mapSpecKey,
  matcherKey,
  namedAreas,
  openDatabase,
  type PlaceMap,
  printMatcher,
} from '@windrose/geo'
import type { ClientMap } from '@windrose/steering'
import type { Disk, Machine } from '@windrose/system'
import type { CompileRefusal, DatabaseSummary, Geography } from './compiled.ts'
import { type MapFolder, readSavedMap } from './saved-map.ts'

/** Opened databases, and the locations of clients in them. */
export interface Places {
  readonly databases: readonly Database[]
  readonly map: PlaceMap
}

/**
 * Compiles client maps for several configurations. Databases and maps that they share are opened and compiled only once. `nowMs`
 * is the time for which the maps are made, in epoch milliseconds: entries of `geo.networks` may end.
 */
export class Geographies {
  readonly #machine: Machine
  readonly #nowMs: number
  readonly #places: Map<string, Places | CompileRefusal> = new Map()
  readonly #maps: Map<string, ClientMap> = new Map()

  constructor(machine: Machine, nowMs: number = machine.clock.wallMs()) {
    this.#machine = machine
    this.#nowMs = nowMs
  }

  /** Adds maps that were compiled elsewhere, just now. */
  know(
    { databases, mapSpecs }: Pick<Configuration['geo'], 'databases' | 'mapSpecs'>,
    maps: readonly ClientMap[],
  ): void {
    const now = this.#machine.clock.wallMs()
    for (const [i, spec] of mapSpecs.entries()) this.#maps.set(keyOf(databases, mapSpecKey(spec, now)), maps[i]!)
  }

  /**
   * Maps of `before` and of `folder` are used again if their databases are unchanged. If all are, or no service needs a map,
   * no database is opened.
   *
   * If a database cannot be used, compiling fails: a server that silently ignores where its clients are would be worse.
   */
  compile(
    { databases, mapSpecs }: Configuration['geo'],
    before?: Geography,
    folder?: MapFolder,
  ): Geography | CompileRefusal {
    const now = this.#nowMs
    const restored = [...(before?.restored ?? [])]
    const made = { madeAt: now, ...(folder && { restored }) }
    if (mapSpecs.length === 0) return { maps: [], databases: [], ...made }
    const keys = mapSpecs.map((spec) => keyOf(databases, mapSpecKey(spec, now)))
    const stamps = databases.map((path) => stampOfDatabase(this.#machine.disk, path))
    const stamped = stamps.includes(undefined) ? [] : mapSpecs.map((spec) => buildKey([stamps, mapSpecKey(spec, now)]))
    const kept = new Map(before?.keys?.map((key, i) => [key, before.maps[i]!]))
    let known = before?.databases
    for (const [i, key] of stamped.entries()) {
      const saved = folder === undefined || kept.has(key) ? undefined : readSavedMap(this.#machine.disk, folder, key)
      if (saved !== undefined) {
        kept.set(key, saved.map)
        known = saved.databases
        restored.push(key)
      }
      if (kept.has(key)) this.#maps.set(keys[i]!, kept.get(key)!)
    }
    const wanted = mapSpecs.filter((_, i) => !this.#maps.has(keys[i]!))
    let summaries: Geography['databases'] | undefined = known?.map((summary, i) => ({
      ...summary,
      file: databases[i] ?? summary.file,
    }))
    if (summaries === undefined || wanted.length > 0) {
      const places = this.places(databases, mapSpecs)
      if ('refusal' in places) return places
      const maps = compileClientMaps(places.map, wanted, now)
      for (const [i, spec] of wanted.entries()) this.#maps.set(keyOf(databases, mapSpecKey(spec, now)), maps[i]!)
      summaries = places.databases.map(summariseDatabase)
    }
    return { maps: keys.map((key) => this.#maps.get(key)!), databases: summaries, keys: stamped, ...made }
  }

  /** Locations are distinguished by area only if a policy uses areas. */
  places(files: readonly string[], mapSpecs: Configuration['geo']['mapSpecs'] = []): Places | CompileRefusal {
    const learnt = mapSpecs.find((spec) => spec.learnt !== undefined)?.learnt
    const key = keyOf(files, `${areasOf(mapSpecs).map(matcherKey).sort()} ${learnt?.hash}`)
    const places = this.#places.get(key) ?? openPlaces(files, mapSpecs)
    this.#places.set(key, places)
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

function keyOf(files: readonly string[], spec = ''): string {
  return [...files, spec].join('\0')
}

function areasOf(mapSpecs: Configuration['geo']['mapSpecs']): readonly AreaMatcher[] {
  return mapSpecs.flatMap(({ areas = [] }) => areas.flat().map(({ of }) => of))
}

function openPlaces(files: readonly string[], mapSpecs: Configuration['geo']['mapSpecs']): Places | CompileRefusal {
  const databases: Database[] = []
  for (const path of files) {
    const opened = openDatabase(path)
    if ('problem' in opened) return { refusal: opened.problem, problems: [] }
    databases.push(opened)
  }
  for (const of of areasOf(mapSpecs)) {
    const problem = areaProblem(of, databases)
    if (problem === undefined) continue
    return { refusal: `the area ${printMatcher(of)}: ${problem.message}; ${problem.hint}`, problems: [] }
  }
  try {
    return { databases, map: mapPlaces(databases, namedAreas(mapSpecs)) }
  } catch (error) {
    return { refusal: `geo databases: ${(error as Error).message}`, problems: [] }
  }
}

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
