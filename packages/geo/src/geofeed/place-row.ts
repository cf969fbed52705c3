import { type Address, type Prefix, readPrefix } from '@windrose/ip'
import { countryCodes, countryCoordinates } from '../countries/country-coordinates.ts'
import type { Coordinates } from '../distance/great-circle.ts'
import { findInGazetteer, plainPlaceName } from '../places/gazetteer.ts'
import { isPlaced, type Place } from '../places/place.ts'
import type { NetworkRow, TableProblem } from './network-table.ts'

/** A network of a geofeed, and where it is. Unknown names are empty. */
export interface PlacedRow {
  readonly prefix: Prefix
  readonly point: Coordinates
  readonly country: string
  /** The part of the ISO 3166-2 code after the hyphen. */
  readonly regionCode: string
  readonly regionName: string
  readonly city: string
  /** Set if the row names a region or a city, and is placed without them. */
  readonly unknownName: string | undefined
}

/**
 * Places a row by the first of these that is known: its own coordinates, its city, its region, the place that `lookUp` has for its
 * address if that is in the row's country, and the middle of the country. Undefined for a row without a location, by which a
 * geofeed says that it has none (RFC 8805 section 2.1.2).
 */
export function placeRow(
  row: NetworkRow,
  lookUp: (address: Address) => Place | undefined,
): PlacedRow | TableProblem | undefined {
  const refuse = (problem: string): TableProblem => ({ line: row.line, problem })
  const prefix = readPrefix(row.prefix)?.prefix
  if (prefix === undefined) return refuse(`invalid prefix ${quoteCell(row.prefix)}: expected one such as 192.0.2.0/24`)
  const [, ofRegion, code = row.region] = /^([A-Z]{2})-(\w{1,3})$/.exec(row.region.toUpperCase()) ?? []
  const written = row.country || (ofRegion ?? '')
  const hasPoint = row.latitude !== '' || row.longitude !== ''
  if ((written === '' || written.toUpperCase() === 'ZZ') && !hasPoint) return undefined
  const country = written === '' ? '' : readCountry(written)
  if (country === undefined) return refuse(`invalid country ${quoteCell(written)}: expected a code such as DE`)
  if (ofRegion !== undefined && ofRegion !== country) return refuse(`the region ${row.region} is not in ${country}`)
  const own = { latitude: readDegrees(row.latitude), longitude: readDegrees(row.longitude) }
  if (hasPoint && !isPlaced(own.latitude, own.longitude)) {
    return refuse(
      `invalid coordinates ${quoteCell(`${row.latitude} ${row.longitude}`)}: expected degrees, such as 50.1 and 8.7`,
    )
  }
  const found = findInGazetteer(country, code, row.city)
  const named = hasPoint ? own : found.point
  const looked = named === undefined ? lookUp(prefix.address) : undefined
  const known = looked?.country === country ? looked : undefined
  // A row without a region must not take its network out of that region's area, which may be a fence.
  const region = code === '' && known !== undefined ? findInGazetteer(country, known.subdivision ?? '', '') : found
  return {
    prefix,
    point: named ?? known?.coordinates ?? countryCoordinates(country)!,
    country,
    regionCode: region.regionCode ?? code,
    regionName: region.regionName ?? '',
    city: row.city,
    unknownName: (named === undefined && (row.city || row.region)) || undefined,
  }
}

/** Reads a latitude or longitude. Spreadsheets in many countries write a decimal comma. */
function readDegrees(text: string): number {
  return text === '' ? Number.NaN : Number(text.replace(',', '.').replace('\u2212', '-'))
}

let codesByName: ReadonlyMap<string, string> | undefined

/** The code of a country, from its code or its English name. */
function readCountry(text: string): string | undefined {
  if (countryCoordinates(text.toUpperCase()) !== undefined) return text.toUpperCase()
  if (codesByName === undefined) {
    const names = new Intl.DisplayNames('en', { type: 'region' })
    // A withdrawn code has the name of its successor.
    const current = countryCodes().filter((code) => new Intl.Locale('und', { region: code }).region === code)
    codesByName = new Map(current.map((code) => [plainPlaceName(names.of(code)!), code]))
  }
  return codesByName.get(plainPlaceName(text))
}

/** Quotes a cell for a message: short, and without control characters. */
export function quoteCell(cell: string): string {
  return JSON.stringify(cell.slice(0, 60))
}
