import { formatName } from '@windrose/dns'
import { areaFromCodes } from '../../areas.ts'
import { valueKey } from '../../draft.ts'
import { type GeoipQuestion, recordsFor } from './geoip-answers.ts'
import type { GeoipRecord } from './geoip-records.ts'
import { LONG_COUNTRY_CODES } from './long-country-codes.ts'
import { findOpen, type GeoipClient, hasPlaceholder, matchFormat, worldClients } from './placeholders.ts'

/** The records that the clients of each area get, `default` first. */
export type RecordsByArea = ReadonlyMap<string, readonly GeoipRecord[]>

/** Tries the formats of a service for a client of each continent and country, and of each smaller area that the file names. */
export function recordsByArea(question: GeoipQuestion, formats: readonly string[]): RecordsByArea {
  const { draft, position, name, domain, own } = question
  const contents = (formats.length === 0 ? [own] : [...domain.names.values()]).flatMap(({ records = [] }) => records)
  const texts = [...formats, ...contents.map(({ content }) => content)]
  if (!texts.some(hasPlaceholder)) return new Map([['default', recordsFor(question, formats, {})]])
  const short = tryClients(question, formats, false)
  if (![...texts, ...domain.mapping.formats].some((text) => text.includes('%co'))) return short
  // Only the database decides what %co is. The names in the file show which one it was.
  const long = tryClients(question, formats, true)
  const [ofShort, ofLong] = [short, long].map((areas) => new Set(areas.values().map(contentKey)))
  if (ofLong!.size > ofShort!.size) return long
  if (ofLong!.size === ofShort!.size && [...ofLong!].some((key) => !ofShort!.has(key))) {
    const what = '%co is taken as the country code of two letters, as with an MMDB file'
    draft.toDo(position, `${name}: ${what}`, 'with a .dat file it had three: correct the names')
  }
  return short
}

function tryClients(question: GeoipQuestion, formats: readonly string[], isLong: boolean): RecordsByArea {
  const answer = (client: GeoipClient): GeoipRecord[] => recordsFor(question, formats, client)
  const world = worldClients(isLong)
  const areas = new Map([['default', answer({})]])
  for (const [area, clients] of [...world, ...smallAreas(question, formats, world)]) {
    // The continent of a country is left to the database, unless the country has an answer of its own.
    const outer = ({ cn, co, cc, re, ci }: GeoipClient): GeoipClient =>
      ({ ...(cc === undefined ? {} : { cn }), ...((re ?? ci) === undefined ? {} : { co, cc }) }) as GeoipClient
    const own = clients.find((client) => contentKey(answer(client)) !== contentKey(answer(outer(client))))
    if (own !== undefined) areas.set(area, answer(own))
  }
  return areas
}

/** The regions, cities and AS numbers for which the file has records or a mapping. */
function smallAreas(
  { draft, position, name, domain }: GeoipQuestion,
  formats: readonly string[],
  world: ReadonlyMap<string, readonly GeoipClient[]>,
): Map<string, GeoipClient[]> {
  const matches = (patterns: readonly string[], names: () => readonly string[]): GeoipClient[] =>
    patterns
      .filter((format) => findOpen(format) !== undefined)
      .flatMap((format) => names().flatMap((name) => matchFormat(format.replace(/\.$/, ''), name) ?? []))
  const owners = (): string[] =>
    domain.names
      .values()
      .map(({ owner }) => formatName(owner).slice(0, -1).replaceAll('\\032', ' '))
      .toArray()
  const isMapped = formats.some((format) => format.includes('%mp'))
  const found = [
    ...matches(formats, owners),
    ...matches(isMapped ? domain.mapping.formats : [], () => [...domain.mapping.values.keys()]),
  ]
  const countries = [...world.values()].flat().filter(({ cc }) => cc !== undefined)
  const areas = new Map<string, GeoipClient[]>()
  const change = (what: string): undefined =>
    draft.change(position, `${name}: ${what}`, 'correct the areas of the service')
  const regions = new Set(found.map(({ re }) => re))
  for (const match of found) {
    const { cn, co, cc, re, ci, as } = match
    // The name of a region also fits a format for cities.
    if (ci !== undefined && regions.has(ci)) continue
    if (as !== undefined) {
      const isPlaced = (cn ?? co ?? cc ?? re ?? ci) !== undefined
      if (isPlaced || findOpen(formats[0]!.replace('%mp', domain.mapping.formats[0] ?? '')) !== '%as') {
        change('windrose steers all clients of an AS alike, wherever they are')
      }
      areas.set(`asn:${as.replace(/^as/, '')}`, [match])
    } else if ((re ?? ci) !== undefined) {
      const clients = countries.filter((client) => (cc === undefined ? client.co === co : client.cc === cc))
      const country = clients[0]?.cc?.toUpperCase()
      if ((cc ?? co) === undefined)
        change('windrose needs the country of a region or city; these clients get the answer for their country')
      else if (![...LONG_COUNTRY_CODES].flat().includes((cc ?? co)!) && country === undefined)
        change(`windrose has no country "${cc ?? co}", and so none of its regions or cities`)
      if (country === undefined) continue
      const area = ci === undefined ? areaFromCodes({ country, subdivision: re }) : `city:${country}/${ci}`
      if (area !== undefined)
        areas.set(
          area,
          clients.map((client) => ({ ...match, ...client })),
        )
    }
  }
  return areas
}

/** A key that is equal for records that give the same answers. */
export function contentKey(records: readonly GeoipRecord[]): string {
  return valueKey(records.map(({ type, content, weight }) => [type, content, weight]))
}
