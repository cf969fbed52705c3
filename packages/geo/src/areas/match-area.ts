import { type Address, containsAddress, isSpecialPurpose } from '@windrose/ip'
import { continentCode } from '../countries/continents.ts'
import type { MapRule } from '../map-spec.ts'
import type { Located } from '../places/locate.ts'
import type { Place } from '../places/place.ts'
import type { Region } from '../places/region-table.ts'
import { AreaIndex } from './area-index.ts'
import { type AreaRule, type AreaTable, foldPlaceName } from './area-table.ts'

/** The area of an address, and the database that decided it. */
export interface MatchedArea {
  readonly rule: AreaRule
  /** The path of the database; undefined if a prefix matched. */
  readonly database: string | undefined
}

/**
 * The area of a table that contains an address, according to the databases in their order. Undefined for the default area.
 *
 * This is for explanations. Areas whose clients get the same share a number, and a class has only that number. A client map also
 * merges data to /24 and /56, so inside these it may have another area than this.
 */
export function matchArea(table: AreaTable, address: Address, located: readonly Located[]): MatchedArea | undefined {
  const index = new AreaIndex(table)
  const prefix = longestPrefix(index, address)
  if (prefix !== undefined) return { rule: prefix, database: undefined }
  if (isSpecialPurpose(address)) return undefined
  const numbered = located.find(({ place }) => place.asn !== undefined)
  const ofNetwork = numbered && index.ofNetwork(numbered.place.asn!)
  if (numbered !== undefined && ofNetwork !== undefined) return { rule: ofNetwork, database: numbered.database }
  const placing =
    located.find(({ place }) => place.coordinates !== undefined) ??
    located.find(({ place }) => place.country !== undefined || place.continent !== undefined)
  const ofRegion = placing && index.ofRegion(regionOf(placing.place))
  return placing && ofRegion && { rule: ofRegion, database: placing.database }
}

/** Whether a prefix of the table contains the address: even private space is then in an area. */
export function namesPrefixOf(table: AreaTable, address: Address): boolean {
  return longestPrefix(new AreaIndex(table), address) !== undefined
}

function longestPrefix({ prefixes }: AreaIndex, address: Address): AreaRule | undefined {
  const found = matchRule(prefixes, address)
  return found === undefined ? undefined : prefixes[found]!.rule
}

function regionOf({ country = '', continent, subdivisionNames, city }: Place): Region {
  return {
    country,
    continent: continent ?? continentCode(country),
    subdivisions: subdivisionNames.map(foldPlaceName),
    city: foldPlaceName(city ?? ''),
  }
}

/**
 * The index of the rule that applies to an address: the one with the longest prefix. Undefined if no rule matches.
 *
 * This is for explanations: rules with the same sites share a client class, whose `rule` is the first of them.
 */
export function matchRule(
  rules: readonly Pick<MapRule, 'prefix' | 'until'>[],
  address: Address,
  now = 0,
): number | undefined {
  let longest: number | undefined
  for (const [index, { prefix, until }] of rules.entries()) {
    if (!containsAddress(prefix, address) || (until !== undefined && until <= now)) continue
    if (longest === undefined || prefix.length > rules[longest]!.prefix.length) longest = index
  }
  return longest
}
