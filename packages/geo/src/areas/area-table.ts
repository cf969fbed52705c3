import { formatPrefix, type Prefix } from '@windrose/ip'

/**
 * The areas of one geo step, by matcher. The most specific matcher wins: the longest prefix, then AS number, city, subdivision,
 * country, continent. A client that matches none is in the default area. Plain data.
 */
export type AreaTable = readonly AreaRule[]

/** One entry of an area table: which clients belong to which area. */
export interface AreaRule {
  readonly of: AreaMatcher
  /** Index into the step's areas. It may be the default one, for an exception inside another area. */
  readonly area: number
}

/**
 * The clients of an area. Codes are in upper case. Names of cities and subdivisions are compared with those in the databases
 * (English names, subdivisions also by code), ignoring case.
 */
export type AreaMatcher =
  | { readonly kind: 'prefix'; readonly prefix: Prefix }
  | { readonly kind: 'asn'; readonly asn: number }
  | { readonly kind: 'city'; readonly country: string; readonly name: string }
  | { readonly kind: 'subdivision'; readonly country: string; readonly name: string }
  | { readonly kind: 'country'; readonly country: string }
  | { readonly kind: 'continent'; readonly continent: string }

/** Formats a matcher as in a configuration: `country:DE`, `city:DE/Berlin`, `10.20.0.0/16`. */
export function formatMatcher(matcher: AreaMatcher): string {
  switch (matcher.kind) {
    case 'prefix':
      return formatPrefix(matcher.prefix)
    case 'asn':
      return `asn:${matcher.asn}`
    case 'city':
    case 'subdivision':
      return `${matcher.kind}:${matcher.country}/${matcher.name}`
    case 'country':
      return `country:${matcher.country}`
    case 'continent':
      return `continent:${matcher.continent}`
  }
}

/** A key that is equal for matchers that match the same clients. */
export function matcherKey(matcher: AreaMatcher): string {
  return 'name' in matcher ? formatMatcher({ ...matcher, name: foldPlaceName(matcher.name) }) : formatMatcher(matcher)
}

/** A name in the form used for comparison: case and the encoding of accents do not matter. */
export function foldPlaceName(name: string): string {
  return name.normalize('NFC').toLowerCase()
}
