import { readFileSync } from 'node:fs'
import type { Coordinates } from '../distance/great-circle.ts'
import { includedFile } from '../mmdb/default-database.ts'
import { POPULATIONS } from '../population/populations.ts'
import { gazetteer, namesOfCity, plainPlaceName } from './gazetteer.ts'

/** An airport or a city. */
export interface NamedPlace {
  /** The IATA code, if the text was that of an airport or its city. */
  readonly airport?: string
  readonly city: string
  readonly country: string
  readonly at: Coordinates
}

/**
 * Finds the place that people name by an IATA code (`fra`, `lon`) or by a city's English name (`Sao Paulo`, `Portland, US`).
 * Of several cities with one name it takes that in `likelyCountry`, otherwise the largest.
 */
export function findPlace(text: string, likelyCountry?: string): NamedPlace | undefined {
  const [, name = text, country] = /^(.+),\s*([a-z]{2})$/i.exec(text) ?? []
  if (country !== undefined) return citiesCalled(name).find((city) => city.country === country.toUpperCase())
  const airport = findAirport(name)
  if (airport !== undefined) return airport
  const cities = citiesCalled(name)
  return cities.find((city) => city.country === likelyCountry) ?? cities[0]
}

/** The place that a site is named after. Sites in one city are often numbered: `fra1`, `fra-2`. */
export function findPlaceOfSite(name: string, likelyCountry?: string): NamedPlace | undefined {
  return findPlace(withoutNumber(name), likelyCountry)
}

/** The airport that a site is named after. Unlike `findPlaceOfSite`, it does not load the list of cities. */
export function findAirportOfSite(name: string): NamedPlace | undefined {
  return findAirport(withoutNumber(name))
}

function withoutNumber(name: string): string {
  return name.replace(/-?\d+$/, '')
}

function findAirport(text: string): NamedPlace | undefined {
  if (!/^[a-z]{3}$/i.test(text)) return undefined
  const code = text.toUpperCase()
  const start = `${CITY_CODES[code] ?? code},`
  const line = readFileSync(includedFile('airports.csv'), 'utf8')
    .split('\n')
    .find((row) => row.startsWith(start))
  if (line === undefined) return undefined
  const [airport = '', country = '', latitude, longitude, city = ''] = line.split(',')
  return { airport, city: city || airport, country, at: { latitude: Number(latitude), longitude: Number(longitude) } }
}

/** IATA's codes for cities with several airports, which data centres are often named after, and one airport of each. */
const CITY_CODES: Readonly<Record<string, string>> = Object.fromEntries(
  (
    'BJS:PEK BUE:EZE BUH:OTP CHI:ORD JKT:CGK LON:LHR MIL:MXP MOW:SVO NYC:JFK OSA:KIX PAR:CDG REK:KEF RIO:GIG ROM:FCO ' +
    'SAO:GRU SEL:ICN STO:ARN TOR:YYZ TYO:HND WAS:DCA YMQ:YUL YTO:YYZ'
  )
    .split(' ')
    .map((pair) => pair.split(':')),
)

/** The cities with a name. The largest first. The gazetteer only ranks cities within a country, so sizes are estimated by Zipf's law. */
function citiesCalled(name: string): NamedPlace[] {
  const wanted = plainPlaceName(name)
  const found = Object.entries(gazetteer()).flatMap(([country, { cities }]) =>
    cities.flatMap(([city, latitude, longitude], rank) => {
      if (!namesOfCity(city).includes(wanted)) return []
      const size = (POPULATIONS[country] ?? 0) / (rank + 1)
      return [{ place: { city, country, at: { latitude, longitude } }, size }]
    }),
  )
  return found.sort((a, b) => b.size - a.size).map(({ place }) => place)
}
