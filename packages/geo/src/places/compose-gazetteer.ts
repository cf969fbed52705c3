import type { Database } from '../mmdb/database.ts'
import { compilePath, FieldReader } from '../mmdb/field-reader.ts'
import { dataOffset, readTreeRecord } from '../mmdb/search-tree.ts'
import { type CountryNames, type Gazetteer, type NamedPoint, plainPlaceName } from './gazetteer.ts'

/** An entry of ISO 3166-2. */
export interface Subdivision {
  /** The ISO 3166-2 code, such as US-CA. */
  readonly code: string
  /** The code of the country or of the larger subdivision. */
  readonly parent: string
  readonly names: readonly string[]
}

/** How many cities the gazetteer keeps. It takes those with the most networks. */
const CITIES_MAX = 40_000

/**
 * Makes the gazetteer from DB-IP's files in the schema of ip-location-db. The point of a region or a city is the mean of its
 * networks. DB-IP has no codes, so regions are matched by name.
 */
export function composeGazetteer(databases: readonly Database[], subdivisions: readonly Subdivision[]): Gazetteer {
  const regions = new Map<string, Sum>()
  const cities = new Map<string, Sum>()
  const parts = new Map<string, number>()
  for (const { tree } of databases) {
    const fields = new FieldReader(tree)
    const counts = new Map<number, number>()
    for (let half = 0; half < tree.nodeCount * 2; half++) {
      const record = readTreeRecord(tree, half >> 1, half & 1)
      if (record > tree.nodeCount) counts.set(record, (counts.get(record) ?? 0) + 1)
    }
    for (const [record, count] of counts) {
      const offset = dataOffset(tree, record)
      const [country = '', first = '', second = '', district = ''] = TEXTS.map((path) => fields.string(offset, path))
      const [latitude = 0, longitude = 0] = NUMBERS.map((path) => fields.number(offset, path))
      const partKey = `${country} ${regionKey(first)}`
      const part = first === '' ? 0 : (parts.get(partKey) ?? parts.size + 1)
      if (part > 0) parts.set(partKey, part)
      const add = (sums: Map<string, Sum>, key: string, name: string): void => {
        if (name === '') return
        const sum = sums.getOrInsert(key, { country, name, part, latitude: 0, longitude: 0, count: 0 })
        if (sum.part !== part) sum.part = 0
        sum.latitude += latitude * count
        sum.longitude += longitude * count
        sum.count += count
      }
      // As in "London (Soho)".
      const city = district.replace(/ \(.*/, '')
      add(regions, `${country} 1 ${regionKey(first)}`, first)
      add(regions, `${country} 2 ${regionKey(second)}`, second)
      add(cities, `${country} ${first} ${plainPlaceName(city)}`, city)
    }
  }
  const gazetteer: Gazetteer = {}
  const namesOf = (country: string): CountryNames => {
    gazetteer[country] ??= { regions: {}, cities: [] }
    return gazetteer[country]
  }
  const find = ({ code, parent, names }: Subdivision): Sum | undefined =>
    (parent.includes('-') ? [2, 1] : [1, 2])
      .flatMap((level) => names.map((name) => regions.get(`${code.slice(0, 2)} ${level} ${regionKey(name)}`)))
      .find((sum) => sum !== undefined)
  for (const subdivision of subdivisions) {
    const parent = subdivisions.find(({ code }) => code === subdivision.parent)
    const larger = parent && find(parent)
    const sum = find(subdivision) ?? (larger && { ...larger, name: '' })
    if (sum !== undefined) namesOf(sum.country).regions[subdivision.code.slice(3)] = meanOf(sum)
  }
  for (const sum of [...cities.values()].sort((a, b) => b.count - a.count).slice(0, CITIES_MAX)) {
    namesOf(sum.country).cities.push(meanOf(sum))
  }
  return gazetteer
}

const TEXTS = ['country_code', 'state1', 'state2', 'city'].map((key) => compilePath([key]))
const NUMBERS = ['latitude', 'longitude'].map((key) => compilePath([key]))

interface Sum {
  readonly country: string
  readonly name: string
  part: number
  latitude: number
  longitude: number
  count: number
}

/** A key for matching the names of regions. Sources differ in whether a name says what kind of region it is. */
function regionKey(name: string): string {
  return plainPlaceName(name.replace(/\[.*/, '').replace(KINDS, '')).replace(/sk(iy|y|aya)$/, '')
}

const KINDS =
  /\b(province|region|county|state|district|department|governorate|of|autonomous|republic|respublika|kra[iy]|oblast|sheng|shi|zizhiqu|zhuangzu|huizu|uygur)\b/gi

function meanOf({ name, part, latitude, longitude, count }: Sum): NamedPoint {
  return [name, Math.round((latitude / count) * 10) / 10, Math.round((longitude / count) * 10) / 10, part]
}
