import { type NamedAreas, NO_AREAS } from '../areas/named-areas.ts'
import { countryCoordinates } from '../countries/country-coordinates.ts'
import type { Coordinates } from '../distance/great-circle.ts'
import type { Database } from '../mmdb/database.ts'
import { type CompiledPath, FieldReader } from '../mmdb/field-reader.ts'
import { memoizeRecords } from '../mmdb/record-numbers.ts'
import { VAGUE_KM } from '../mmdb/schema.ts'
import { dataOffset } from '../mmdb/search-tree.ts'
import { isPlaced } from './place.ts'
import { compileField, type Region, RegionTable } from './region-table.ts'

/** The places of one or more databases, by number. Number 0 is an unknown place. */
export class PlaceTable {
  readonly #latitudes: number[] = [Number.NaN]
  readonly #longitudes: number[] = [Number.NaN]
  readonly #regionOf: number[] = [0]
  readonly #regions: RegionTable
  readonly #areRegionsNamed: boolean
  /** By region: the place of all records without coordinates of their own. */
  readonly #regionPlaces: number[] = [0]

  /** Places are distinct if they differ in one of the `named` areas. */
  constructor(named: NamedAreas = NO_AREAS) {
    this.#regions = new RegionTable(named)
    this.#areRegionsNamed = named.regions
  }

  get size(): number {
    return this.#latitudes.length
  }

  /** The regions, by number. */
  get regions(): readonly Region[] {
    return this.#regions.list
  }

  /** Whether a place has coordinates. Without them only its region is known. */
  hasPoint(place: number): boolean {
    return !Number.isNaN(this.#latitudes[place]!)
  }

  /** The coordinates of a place that has them. */
  coordinates(place: number): Coordinates {
    return { latitude: this.#latitudes[place]!, longitude: this.#longitudes[place]! }
  }

  /** The region number of a place. */
  region(place: number): number {
    return this.#regionOf[place]!
  }

  /** Returns a function that gives the place number of a record in the search tree. It reads each distinct record once. */
  reader(database: Database): (record: number) => number {
    const { tree, schema } = database
    const fields = new FieldReader(tree)
    const latitude = compileField(schema, 'latitude')
    const longitude = compileField(schema, 'longitude')
    const radius = compileField(schema, 'radius')
    const regionAt = this.#regions.reader(database, fields)
    return memoizeRecords((record) => {
      const offset = dataOffset(tree, record)
      const own = { latitude: firstNumber(fields, offset, latitude), longitude: firstNumber(fields, offset, longitude) }
      const isVague = radius.length > 0 && firstNumber(fields, offset, radius) >= VAGUE_KM
      const region = regionAt(offset, isVague)
      const isOfCountry = isVague && countryCoordinates(this.regions[region]!.country) !== undefined
      return isPlaced(own.latitude, own.longitude) && !isOfCountry
        ? this.#add(own, region)
        : this.#placeOfRegion(region)
    })
  }

  #add(point: Coordinates, region: number): number {
    this.#regionOf.push(region)
    this.#longitudes.push(point.longitude)
    return this.#latitudes.push(point.latitude) - 1
  }

  /** The place in the middle of the country. If that is unknown, there is a place only if areas need regions. */
  #placeOfRegion(region: number): number {
    const known = this.#regionPlaces[region]
    if (known !== undefined) return known
    const point = countryCoordinates(this.regions[region]!.country)
    const place = point === undefined && !this.#areRegionsNamed ? 0 : this.#add(point ?? POINTLESS, region)
    this.#regionPlaces[region] = place
    return place
  }
}

const POINTLESS: Coordinates = { latitude: Number.NaN, longitude: Number.NaN }

function firstNumber(fields: FieldReader, offset: number, paths: readonly CompiledPath[]): number {
  for (const path of paths) {
    const number = fields.number(offset, path)
    if (!Number.isNaN(number)) return number
  }
  return Number.NaN
}
