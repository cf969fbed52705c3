import {
  type Coordinates,
  countryAt,
  findPlace,
  findPlaceOfSite,
  greatCircleKm,
  type NamedPlace,
  placeInIncluded,
} from '@windrose/geo'
import { readAddress } from '@windrose/ip'
import { CommandFailure, ExitCode } from '@windrose/terminal'
import { type GivenSite, invalid } from '../folder/read-answers.ts'

/** Where a site is, and how that was found. */
export interface SitePlace {
  readonly title: string | undefined
  readonly country: string
  readonly at: Coordinates
  /** A sentence for the user, who must be able to notice a wrong guess. */
  readonly assumption: string
}

/** Places a site by what follows its `@`, otherwise by its name, otherwise by its first address. Throws if none of them helps. */
export function placeSite({ name, place, addresses: [address = ''] }: GivenSite): SitePlace {
  const { coordinates, country } = placeInIncluded(readAddress(address)!) ?? {}
  if (place !== undefined) return placeAsGiven(name, place, country)
  const named = findPlaceOfSite(name, country)
  if (named !== undefined) {
    const found = fromNamed(name, named)
    if (coordinates === undefined || greatCircleKm(coordinates, named.at) < DOUBT_KM) return found
    const doubt = `but the geo database has ${address} in ${country}: if that is right, correct sites.${name}`
    return { ...found, assumption: `${found.assumption}, ${doubt}` }
  }
  if (coordinates === undefined || country === undefined) {
    const hint = `name an airport, a city or coordinates, such as ${name}@Frankfurt=${address}`
    throw new CommandFailure(`cannot tell where site ${name} is from its name or address: ${hint}`, ExitCode.usage)
  }
  const assumption = `${name} is in ${country} near ${formatPoint(coordinates)}, from the address ${address} (good to about 500 km)`
  return { title: undefined, country, at: coordinates, assumption }
}

/** The included database is good to about 500 km. */
const DOUBT_KM = 1500

function placeAsGiven(name: string, place: string, likelyCountry: string | undefined): SitePlace {
  const [, north, east] = /^(-?\d+(?:\.\d+)?),\s*(-?\d+(?:\.\d+)?)$/.exec(place) ?? []
  const at = { latitude: Number(north), longitude: Number(east) }
  if (Math.abs(at.latitude) <= 90 && Math.abs(at.longitude) <= 180) {
    const country = countryAt(at)
    return { title: undefined, country, at, assumption: `${name} is in ${country}, from its coordinates` }
  }
  const named = findPlace(place, likelyCountry)
  if (named !== undefined) return fromNamed(name, named)
  throw invalid('place', place, 'expected an airport code, the English name of a city, or LATITUDE,LONGITUDE')
}

function fromNamed(name: string, { airport, city, country, at }: NamedPlace): SitePlace {
  const source = airport === undefined ? 'the name of the city' : `the airport code ${airport}`
  return { title: city.slice(0, 40), country, at, assumption: `${name} is in ${city}, ${country}, from ${source}` }
}

/** `[50.04, 8.56]` */
export function formatPoint({ latitude, longitude }: Coordinates): string {
  return `[${Number(latitude.toFixed(2))}, ${Number(longitude.toFixed(2))}]`
}
