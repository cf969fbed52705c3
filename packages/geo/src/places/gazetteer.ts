import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { type Coordinates, greatCircleKm } from '../distance/great-circle.ts'
import { includedFile } from '../mmdb/default-database.ts'

/** A name as DB-IP writes it, and its point. `part` numbers the first-level region that contains it: 0 for none, or several. */
export type NamedPoint = readonly [name: string, latitude: number, longitude: number, part: number]

/** The points of a country's regions and cities. */
export interface CountryNames {
  /** The regions, by the part of the ISO 3166-2 code after the hyphen. The name is empty if the point is that of a larger region. */
  readonly regions: Record<string, NamedPoint>
  /** The cities, beginning with those that have the most networks. */
  readonly cities: NamedPoint[]
}

/** The points of regions and cities, by country code. */
export type Gazetteer = Record<string, CountryNames>

/** A name without case, accents, spaces and punctuation: geofeeds write "Sao Paulo" and "São Paulo". */
export function plainPlaceName(name: string): string {
  return name
    .normalize('NFD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '')
}

/** The plain names of a city: its full one, and the one without what people leave out. */
export function namesOfCity(city: string): string[] {
  return [...new Set([city, city.replace(ADDITION, '')])].map(plainPlaceName)
}

/** The part of a city's name that people leave out, as in Frankfurt am Main, Newcastle upon Tyne and Quebec City. */
const ADDITION = / (?:am |an der |upon |\(|City$).*/

/** What the gazetteer knows of a geofeed's entry. */
export interface FoundName {
  /** The point of the city, or else of the region. */
  readonly point: Coordinates | undefined
  readonly regionCode: string | undefined
  readonly regionName: string | undefined
}

/** Looks up a region, by code or name, and a city. Either may be empty. A city outside the region is not the one that is meant. */
export function findInGazetteer(country: string, region: string, city: string): FoundName {
  // A geofeed has many networks in few places.
  const key = `${country}\n${region}\n${city}`
  if (found.size > FOUND_MAX) found.clear()
  const name = found.getOrInsertComputed(key, () => searchName(country, region, city))
  return name
}

const found = new Map<string, FoundName>()
const FOUND_MAX = 50_000

function searchName(country: string, region: string, city: string): FoundName {
  const { regions, cities } = namesOf(country)
  const stated = regions.get(plainPlaceName(region))
  const namesakes = cities.get(plainPlaceName(city)) ?? []
  const named = stated === undefined ? namesakes[0] : (nearestInside(namesakes, stated[1]) ?? stated[1])
  // Without a stated region, a city that has no namesake implies its own.
  const part = region === '' && namesakes.length === 1 ? named![3] : 0
  const inPart = part === 0 ? [] : [...new Set(regions.values())].filter(([, point]) => point[3] === part)
  const [regionCode, ofRegion] = stated ?? (inPart.length === 1 ? inPart[0]! : [])
  return { point: named && pointOf(named), regionCode, regionName: ofRegion?.[0] || undefined }
}

function nearestInside(cities: readonly NamedPoint[], region: NamedPoint): NamedPoint | undefined {
  const kmTo = (city: NamedPoint): number => greatCircleKm(pointOf(city), pointOf(region))
  return cities
    .filter((city) => (city[3] === 0 || region[3] === 0 ? kmTo(city) <= REGION_KM : city[3] === region[3]))
    .sort((a, b) => kmTo(a) - kmTo(b))[0]
}

/**
 * How far from the middle of its region a city may be. Where the parts are unknown, a city that is further from the middle of the region is
 * another one of the same name.
 */
const REGION_KM = 1000

/** The country of the nearest city. Near a border it may be the wrong one. */
export function countryAt(point: Coordinates): string {
  let nearest = { country: '', km: Number.POSITIVE_INFINITY }
  for (const [country, { cities }] of Object.entries(gazetteer())) {
    for (const city of cities) {
      const km = greatCircleKm(point, pointOf(city))
      if (km < nearest.km) nearest = { country, km }
    }
  }
  return nearest.country
}

interface NameIndex {
  readonly regions: Map<string, readonly [code: string, region: NamedPoint]>
  readonly cities: Map<string, NamedPoint[]>
}

const indexes = new Map<string, NameIndex>()

function namesOf(country: string): NameIndex {
  const known = indexes.get(country)
  if (known !== undefined) return known
  const { regions = {}, cities = [] } = gazetteer()[country] ?? {}
  const index: NameIndex = { regions: new Map(), cities: new Map() }
  for (const entry of Object.entries(regions)) {
    for (const key of [entry[0], entry[1][0]]) if (key !== '') index.regions.set(plainPlaceName(key), entry)
  }
  for (const city of cities) {
    for (const key of namesOfCity(city[0])) index.cities.set(key, [...(index.cities.get(key) ?? []), city])
  }
  indexes.set(country, index)
  return index
}

let included: Gazetteer | undefined

/** The included gazetteer. It is read at the first call. */
export function gazetteer(): Gazetteer {
  included ??= JSON.parse(gunzipSync(readFileSync(includedFile('gazetteer.json.gz'))).toString()) as Gazetteer
  return included
}

function pointOf([, latitude, longitude]: NamedPoint): Coordinates {
  return { latitude, longitude }
}
