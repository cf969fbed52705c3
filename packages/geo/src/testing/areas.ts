import { type Address, findLeaf, findScope, leafNumber, readPrefix } from '@windrose/ip'
import type { ClientMap } from '@windrose/steering'
import type { AreaMatcher, AreaTable } from '../areas/area-table.ts'
import { namedAreas } from '../areas/named-areas.ts'
import { compileClientMaps } from '../client-maps/compile-client-maps.ts'
import type { Coordinates } from '../distance/great-circle.ts'
import { type PlacedSite, SiteDistances } from '../distance/site-distances.ts'
import { SiteOrder } from '../distance/site-order.ts'
import type { MapSpec } from '../map-spec.ts'
import type { Database } from '../mmdb/database.ts'
import { mapPlaces } from '../places/place-map.ts'

/** A matcher as a configuration writes it. */
export function matcher(text: string): AreaMatcher {
  const read = readPrefix(text)
  if (read !== undefined) return { kind: 'prefix', prefix: read.prefix }
  const [kind, country = '', name = ''] = text.split(/[:/]/)
  switch (kind) {
    case 'asn':
      return { kind, asn: Number(country) }
    case 'city':
    case 'subdivision':
      return { kind, country, name }
    case 'country':
      return { kind, country }
    default:
      return { kind: 'continent', continent: country }
  }
}

/** Areas 1, 2, ... in their order; a list is one area. */
export function table(...areas: readonly (string | readonly string[])[]): AreaTable {
  return areas.flatMap((texts, i) => [texts].flat().map((text) => ({ of: matcher(text), area: i + 1 })))
}

/** Compiles the maps of specs together; missing parts have defaults. */
export function compileMaps(databases: readonly Database[], specs: readonly Partial<MapSpec>[], now = 0): ClientMap[] {
  const whole = specs.map((spec): MapSpec => ({ sites: [], preferred: 3, rules: [], ...spec }))
  const maps = compileClientMaps(mapPlaces(databases, namedAreas(whole)), whole, now)
  if ('problem' in maps) throw new Error(maps.problem)
  return maps
}

export function compileMap(databases: readonly Database[], spec: Partial<MapSpec>, now = 0): ClientMap {
  return compileMaps(databases, [spec], now)[0]!
}

/** The class of an address and its scope. */
export function findClass(map: ClientMap, address: Address): { number: number; length: number } {
  const family = address.length === 4 ? 4 : 6
  const leaf = findLeaf(map.world, address, 0, family)
  return { number: map.classOf[leafNumber(leaf)]!, length: findScope(map, leaf, address, family) }
}

/** Orders one set of sites for single clients. */
export function orderOf(
  sites: readonly PlacedSite[],
  preferred: number,
  groups?: readonly (readonly number[])[],
  isAlongCables = false,
): { readonly nearest: (client: Coordinates) => readonly number[] } {
  const spec = { sites, preferred, isAlongCables, ...(groups && { groups }) }
  const distances = new SiteDistances([spec])
  const order = new SiteOrder(spec, distances)
  return { nearest: (client) => order.nearest(distances.from(client)).sites }
}
