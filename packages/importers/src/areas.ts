import { continentOf } from '@windrose/geo'

/** Continent codes in the sources and in windrose.yaml. */
const CONTINENTS: Readonly<Record<string, string>> = {
  AF: 'africa',
  AN: 'antarctica',
  AS: 'asia',
  EU: 'europe',
  NA: 'north-america',
  OC: 'oceania',
  SA: 'south-america',
}

/** The codes by which a source names an area. */
export interface AreaCodes {
  readonly continent?: string | undefined
  readonly country?: string | undefined
  readonly subdivision?: string | undefined
}

/** Returns `continent:EU`, `country:DE` or `subdivision:US/CA`, for codes in any case; undefined if a code is invalid. */
export function areaFromCodes(codes: AreaCodes): string | undefined {
  const { continent = '', country = '', subdivision = '' } = codes
  return formatArea(continent.toUpperCase(), country.toUpperCase(), subdivision.toUpperCase())
}

function formatArea(continent: string, country: string, subdivision: string): string | undefined {
  if (country === '') return Object.hasOwn(CONTINENTS, continent) ? `continent:${continent}` : undefined
  if (!/^[A-Z]{2}$/.test(country)) return undefined
  if (subdivision === '') return `country:${country}`
  return /^[A-Z0-9]{1,3}$/.test(subdivision) ? `subdivision:${country}/${subdivision}` : undefined
}

/** The areas that contain a country or subdivision, smallest first: `country:US`, `continent:NA`. */
export function areasAround(area: string): string[] {
  const [, kind, country] = /^(country|subdivision|city):([A-Z]{2})/.exec(area) ?? []
  const continent = Object.keys(CONTINENTS).find((code) => CONTINENTS[code] === continentOf(country ?? ''))
  return [
    ...(kind === 'country' || country === undefined ? [] : [`country:${country}`]),
    ...(continent === undefined ? [] : [`continent:${continent}`]),
  ]
}
