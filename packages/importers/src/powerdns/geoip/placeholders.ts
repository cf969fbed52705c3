import { CONTINENT_CODES, continentOf, countryCodes } from '@windrose/geo'
import { LONG_COUNTRY_CODES } from './long-country-codes.ts'

/** A client by the values of the placeholders, in lower case. PowerDNS writes `unknown` for a missing one. */
export type GeoipClient = Readonly<Partial<Record<'cn' | 'co' | 'cc' | 're' | 'ci' | 'as', string>>>

/** `mapping_lookup_formats` and `custom_mapping`: the value of `%mp` is that of the first format that is a key. */
export interface CustomMapping {
  readonly formats: readonly string[]
  readonly values: ReadonlyMap<string, string>
}

const PLACEHOLDER = /%(%|mp|cn|co|cc|re|ci|as)/g
/** The placeholders for which no area stands: family, address, coordinates, name of the network, and time. */
const UNSTEERED = /%(?:af|ip[46]?|lat|lon|loc|na|hh|yy|dd|wds?|mos?)/
/** The placeholders whose values cannot be listed. */
const OPEN = /%(?:re|ci|as)/

/** Replaces the placeholders of a format by the values of a client. */
export function fillPlaceholders(format: string, client: GeoipClient, mapping: CustomMapping): string {
  return format.replace(PLACEHOLDER, (found, key: keyof GeoipClient | '%' | 'mp') => {
    if (key === '%') return found
    if (key !== 'mp') return client[key] ?? 'unknown'
    const keys = mapping.formats.map((lookupFormat) =>
      fillPlaceholders(lookupFormat, client, { ...mapping, formats: [] }),
    )
    return keys.map((filled) => mapping.values.get(filled)).find((value) => value !== undefined) ?? 'unknown'
  })
}

/** The first placeholder that windrose cannot steer by. */
export function findUnsteered(format: string): string | undefined {
  return UNSTEERED.exec(format.replaceAll('%%', ''))?.[0]
}

/** The first placeholder that gives a different text for too many clients to list them. */
export function findOpen(format: string): string | undefined {
  return OPEN.exec(format.replaceAll('%%', ''))?.[0]
}

/** Whether a format has a placeholder, supported or not. */
export function hasPlaceholder(format: string): boolean {
  return format.replaceAll('%%', '').search(PLACEHOLDER) >= 0 || findUnsteered(format) !== undefined
}

/** The values of the placeholders with which a format gives a name; undefined if it never does. A wildcard stands for any labels. */
export function matchFormat(format: string, name: string): GeoipClient | undefined {
  const labels = name.split('.')
  const isWildcard = labels[0] === '*' && labels.length > 1
  const own = isWildcard
    ? format
        .split('.')
        .slice(1 - labels.length)
        .join('.')
    : format
  const keys: string[] = []
  const pattern = own.replace(/%(mp|cn|co|cc|re|ci|as)|[^\w]/g, (found, key: string | undefined) => {
    if (key === undefined) return `\\${found}`
    keys.push(key)
    return `(${SHAPES[key] ?? '[^.]{1,63}?'})`
  })
  if (keys.length > PLACEHOLDERS_MAX) return undefined
  const found = new RegExp(`^${pattern}$`, 'i').exec(isWildcard ? name.slice(2) : name)
  if (found === null) return undefined
  const values = keys.map((key, i) => [key, found[i + 1]!.toLowerCase()])
  return Object.fromEntries(values.filter(([, value]) => value !== 'unknown'))
}

const SHAPES: Readonly<Record<string, string>> = {
  cn: '[a-z]{2}|unknown',
  cc: '[a-z]{2}|unknown',
  co: '[a-z]{2,3}|unknown',
  re: '[a-z0-9]{1,3}|unknown',
  // A legacy database gives `as64500`.
  as: '(?:as)?\\d{1,10}|unknown',
}

/** The most placeholders in one format. There are seven kinds, and a format needs none twice. */
const PLACEHOLDERS_MAX = 7

/**
 * The clients that stand for all continents and countries, by area. `%co` has two letters with an MMDB file, and three with a
 * legacy database. Databases disagree about the continent of a few countries, which then have several clients.
 */
export function worldClients(isLong: boolean): Map<string, GeoipClient[]> {
  const clients = new Map<string, GeoipClient[]>()
  for (const code of Object.values(CONTINENT_CODES)) clients.set(`continent:${code}`, [{ cn: code.toLowerCase() }])
  for (const country of countryCodes()) {
    const cc = country.toLowerCase()
    const continent = continentOf(country)
    const co = isLong ? (LONG_COUNTRY_CODES.get(cc) ?? cc) : cc
    const continents = [
      continent === undefined ? 'unknown' : CONTINENT_CODES[continent],
      OTHER_CONTINENT[country] ?? [],
    ]
    clients.set(
      `country:${country}`,
      continents.flat().map((code) => ({ cn: code.toLowerCase(), co, cc })),
    )
  }
  return clients
}

const OTHER_CONTINENT: Readonly<Record<string, string>> = { CY: 'EU', IO: 'AS', TL: 'OC', TR: 'EU' }
