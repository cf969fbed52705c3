import { existsSync } from 'node:fs'
import { isAbsolute, join, resolve } from 'node:path'
import { formatPrefix, readPrefix } from '@windrose/ip'
import type { Position } from '@windrose/text'
import { areaFromCodes, areasAround } from '../areas.ts'
import type { Draft } from '../draft.ts'
import { entryName } from '../names.ts'
import type { AnswerPlan, Area, PlanPart } from '../plan.ts'
import { asVscfHash, asVscfTexts, GdnsdSettings, quoteEntry } from './settings.ts'
import { readVscf, type Vscf, type VscfEntry, type VscfHash } from './vscf.ts'

/** The maps of the geoip plugin. For each area, they list datacenters in order, or say that the nearest one counts. */
export type GeoMaps = ReadonlyMap<string, ReadonlyMap<string, Area>>

/** Reads the maps of the geoip plugin. `folder` contains their databases and networks. */
export function readGeoMaps(draft: Draft, maps: VscfHash, folder: string): GeoMaps {
  const read = new Map<string, ReadonlyMap<string, Area>>()
  const databases = [draft.geo.get('databases') ?? []].flat() as string[]
  const isGiven = databases.length > 0
  const missing = new Set<string | undefined>()
  const ignoring: VscfEntry[] = []
  const inFolder = (path: string): string => (isAbsolute(path) ? path : join(folder, path))
  for (const { key, value } of maps.values()) {
    const settings = new GdnsdSettings(draft, value)
    const database = settings.take('geoip2_db')
    const file = database && inFolder(asVscfTexts(database.value)[0] ?? '')
    if (file !== undefined && !isGiven && existsSync(file)) databases.push(resolve(file))
    else if (database !== undefined && !isGiven) {
      const what =
        'is not here: clients are located by the database of windrose, which knows only countries and the states of the US'
      if (!missing.has(file)) draft.change(database.position, `${file} ${what}`, 'import with --database FILE')
      missing.add(file)
    }
    const ecs = settings.take('ignore_ecs')
    if (ecs !== undefined && asVscfTexts(ecs.value)[0] === 'true') ignoring.push(ecs)
    const nets = settings.take('nets')
    const networks =
      typeof nets?.value === 'string' ? readVscf(draft, inFolder(nets.value), nets.position) : nets?.value
    read.set(key, readAreas(draft, settings, networks))
  }
  if (databases.length > 0) draft.geo.set('databases', [...new Set(databases)])
  if (ignoring.length > 0 && ignoring.length === read.size) draft.server.set('ecs', false)
  else
    for (const entry of ignoring)
      draft.change(entry.position, 'ignore_ecs applies to all maps or to none: client subnets are used')
  return read
}

function readAreas(draft: Draft, settings: GdnsdSettings, networks: Vscf | undefined): ReadonlyMap<string, Area> {
  const datacenters = settings.list('datacenters') ?? []
  const coordinates = settings.hash('auto_dc_coords')
  const near = datacenters.filter((name) => coordinates.has(name))
  for (const name of near) {
    const [latitude = 0, longitude = 0] = asVscfTexts(coordinates.get(name)!.value).map(Number)
    const { position } = coordinates.get(name)!
    const site = draft.site(name, [latitude, longitude])
    if (site !== entryName(name))
      draft.change(position, `${name} has different coordinates in another map: those are used`)
  }
  const limit = settings.number('auto_dc_limit') || near.length
  if (near.length > 3 && limit > 3) draft.geo.set('preferred_sites', Math.min(limit, near.length, 16))
  const areas = new Map<string, Area>()
  const add = (area: string, { value, position, beside }: VscfEntry): void => {
    const sites = asVscfTexts(value)
    const isAuto = near.length > 0 && sites.length === 1 && sites[0] === 'auto'
    const unknown = isAuto ? undefined : sites.find((name) => !datacenters.includes(name))
    if (unknown !== undefined) draft.leaveOut(position, `${area}: the map has no datacenter "${unknown}"`, ENCLOSING)
    else if (sites.length === 0) draft.noAnswer(position, 'the map', area)
    else if (!areas.has(area))
      areas.set(area, { sites: isAuto ? near : sites, byDistance: isAuto, origin: { position, beside } })
  }
  const visit = (hash: VscfHash, outer: string): void => {
    for (const entry of hash.values()) {
      const area = entry.key.toLowerCase() === 'default' ? outer : areaWithin(draft, outer, entry)
      if (area === undefined) draft.leaveOut(entry.position, `${quoteEntry(entry)}: unknown area`, ENCLOSING)
      else if (isOutside(area, outer)) {
        const what = `${quoteEntry(entry)}: gdnsd never uses it, because ${entry.key} is not in ${outer}`
        draft.leaveOut(entry.position, what, `if its clients are to get this, add ${area} to the areas`)
      } else if (entry.value instanceof Map) visit(entry.value as VscfHash, area)
      else add(area, entry)
    }
  }
  visit(settings.hash('map'), 'default')
  for (const entry of asVscfHash(networks).values()) {
    const prefix = readPrefix(entry.key)?.prefix
    if (prefix === undefined) draft.leaveOut(entry.position, `${entry.key}: not a network`, 'correct it in the source')
    // gdnsd treats networks below ::/96 as IPv4.
    else
      add(
        formatPrefix(prefix).replace(/^::(\d+\.\d+\.\d+\.\d+)\/(\d+)$/, (_, ip, length) => `${ip}/${length - 96}`),
        entry,
      )
  }
  const fallback = { sites: near.length > 0 ? near : datacenters, byDistance: near.length > 0 }
  const last = areas.get('default') ?? fallback
  areas.delete('default')
  return areas.set('default', last)
}

const ENCLOSING = 'correct it in the source, or its clients get the answer of the enclosing area'

/** Whether databases place the country on another continent. They disagree on a few. */
function isOutside(area: string, outer: string): boolean {
  const [around] = areasAround(area)
  return (
    outer.startsWith('continent:') && around !== undefined && around !== outer && !/:(CC|CX|CY|IO|TF|TL)$/.test(area)
  )
}

/** Converts a key in the hierarchy of continent, country, subdivisions and city. Levels below the country may be missing. */
function areaWithin(draft: Draft, outer: string, { key, position }: VscfEntry): string | undefined {
  const [, kind, country] = /^(\w+):([A-Z]{2})/.exec(outer) ?? []
  if (kind === undefined) return areaFromCodes({ continent: key })
  if (kind === 'continent') return areaFromCodes({ country: key })
  if (/^[A-Za-z0-9]{1,3}$/.test(key)) return areaFromCodes({ country, subdivision: key })
  if (kind === 'subdivision')
    draft.change(position, `${key}: matches all cities of this name in ${country}, not only those of one subdivision`)
  return `city:${country}/${key}`
}

/** A geoip resource of gdnsd: its name and its datacenters. */
export interface MappedSites {
  readonly name: string
  readonly sites: ReadonlyMap<string, PlanPart>
  readonly skipsFirst: boolean
  readonly position: Position
}

/** The plan of a geoip resource: the datacenters in the order of the map for the client. */
export function planByMap(
  draft: Draft,
  areas: ReadonlyMap<string, Area>,
  { name, sites, skipsFirst, position }: MappedSites,
): AnswerPlan {
  const by = new Map<string, Area>()
  for (const [area, rule] of areas) {
    const served = rule.sites.filter((site) => sites.has(site))
    const isSkipped = skipsFirst && served.length > 1
    if (isSkipped && rule.byDistance === true)
      draft.change(position, `${name}: skip_first does not work with the nearest site, which serves too`)
    if (served.length > 0)
      by.set(area, { ...rule, sites: isSkipped && rule.byDistance !== true ? served.slice(1) : served })
    else draft.noAnswer(position, name, area)
  }
  return { by, sites, keepsSite: true }
}
