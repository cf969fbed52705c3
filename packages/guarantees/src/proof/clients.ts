import type { Configuration, Guarantee } from '@windrose/config'
import {
  type AreaMatcher,
  areasNamedBy,
  type Coordinates,
  compileClientMaps,
  formatMatcher,
  type MapSpec,
  mapPlaces,
  matcherKey,
  openDatabase,
  type PlaceMap,
  walkTogether,
} from '@windrose/geo'
import { containsAddress, EMBEDDING_PREFIXES, type Prefix } from '@windrose/ip'
import { type ClientClass, type ClientMap, DEFAULT_AREA, SPECIAL_CLASS, UNPLACED } from '@windrose/steering'

/** The clients of a guarantee that have one class. */
export interface GuaranteeGroup {
  readonly client: ClientClass
  /** Its members, the largest first. */
  readonly members: readonly GroupMember[]
  /** The number of its IPv4 addresses. */
  readonly addresses: number
}

/** The clients of a group at one place. */
export interface GroupMember {
  /** Their point; undefined if no database places them. */
  readonly at: Coordinates | undefined
  /** Their country; empty if it is unknown. */
  readonly country: string
  /** The area of the guarantee that `example` is in, if it says more than their country. */
  readonly area: string | undefined
  /** Their largest prefix, in IPv4 if they have any. */
  readonly example: Prefix
  /** The number of their IPv4 addresses. Those without a place count only where an area names them: most are not in use. */
  addresses: number
}

/** The addresses that have one place, one district of the server, and one area in each guarantee. */
interface Part {
  readonly place: number
  /** Their district in the map of the guarantees' areas. */
  readonly areaDistrict: number
  readonly district: number
  /** The largest prefix, in IPv4 if there is any. */
  example: Prefix
  /** How many prefixes the walk had passed before the example: of two with equal size, the first one is shown. */
  position: number
  /** The number of its IPv4 addresses. */
  addresses: number
}

/** Finds the exact classes of an area's clients. It walks the address space once, for all areas and client maps. */
export class ClientFinder {
  readonly #places: PlaceMap['places']
  readonly #maps: readonly ClientMap[]
  /** The map and the groups of each guarantee's clients, by `clientsKey`. */
  readonly #areas: ReadonlyMap<
    string,
    { readonly map: ClientMap; readonly groups: Map<number, readonly GuaranteeGroup[]> }
  >
  /** The parts of the address space: those with the largest example first, IPv4 before IPv6. */
  readonly #parts: readonly Part[]

  /** Walks the address space. Throws if a database cannot be read. */
  constructor({ geo, guarantees = [] }: Pick<Configuration, 'geo' | 'guarantees'>, maps: readonly ClientMap[]) {
    const databases = geo.databases.map((path) => {
      const opened = openDatabase(path)
      if ('problem' in opened) throw new Error(opened.problem)
      return opened
    })
    const placeMap = mapPlaces(databases, areasNamedBy(guarantees.flatMap(({ clients = [] }) => clients)))
    const lists = new Map(guarantees.map(({ clients }) => [clientsKey(clients), clients ?? []]))
    const areaMaps = compileClientMaps(placeMap, lists.values().map(specOf).toArray())
    if ('problem' in areaMaps) throw new Error(areaMaps.problem)
    this.#places = placeMap.places
    this.#maps = maps
    this.#areas = new Map(lists.keys().map((key, i) => [key, { map: areaMaps[i]!, groups: new Map() }]))
    this.#parts = listParts(placeMap, areaMaps[0]?.world, maps[0]?.world)
  }

  /** The groups of a guarantee's `clients` in the `clientMap` of a service, the largest first. */
  groups(clients: Guarantee['clients'], clientMap: number): readonly GuaranteeGroup[] {
    const area = this.#areas.get(clientsKey(clients))!
    return area.groups.getOrInsertComputed(clientMap, () => this.#group(clients, area.map, this.#maps[clientMap]))
  }

  #group(clients: Guarantee['clients'], areas: ClientMap, map: ClientMap | undefined): readonly GuaranteeGroup[] {
    const places = this.#places
    const byClass = new Map<number, Map<number, GroupMember>>()
    for (const part of this.#parts) {
      const areaClass = areas.classOf[part.areaDistrict]!
      const area = areas.classes[areaClass]?.areas[0] ?? DEFAULT_AREA
      if (clients !== undefined && area === DEFAULT_AREA) continue
      const clientClass = map?.classOf[part.district] ?? 0
      // A resolver in special-purpose space has the class of unplaced clients.
      const number = clientClass === SPECIAL_CLASS ? 0 : clientClass
      const place = areaClass === SPECIAL_CLASS ? 0 : part.place
      const members = byClass.get(number) ?? byClass.set(number, new Map()).get(number)!
      if (!members.has(place)) {
        members.set(place, {
          at: places.hasPoint(place) ? places.coordinates(place) : undefined,
          country: places.regions[places.region(place)]!.country,
          area: labelOf(clients?.[area - 1]),
          example: part.example,
          addresses: 0,
        })
      }
      if (place !== 0 || clients !== undefined) members.get(place)!.addresses += part.addresses
    }
    const groups = [...byClass].map(([number, byPlace]): GuaranteeGroup => {
      const members = [...byPlace.values()].sort(largestFirst)
      const addresses = members.reduce((sum, member) => sum + member.addresses, 0)
      return { client: map?.classes[number] ?? UNPLACED, members, addresses }
    })
    return groups.sort(largestFirst)
  }
}

function clientsKey(clients: Guarantee['clients']): string {
  return clients?.map(matcherKey).join() ?? 'all'
}

/**
 * A map spec for the areas of a guarantee. It is like that of a geo step, so an area has the same clients in both. Area i + 1 is matcher i.
 */
function specOf(matchers: readonly AreaMatcher[]): MapSpec {
  return { sites: [], preferred: 0, rules: [], areas: [matchers.map((of, i) => ({ of, area: i + 1 }))] }
}

function listParts(places: PlaceMap, before: Uint32Array | undefined, after: Uint32Array | undefined): Part[] {
  const byPlace = Array.from({ length: places.places.size }, () => new Map<number, Part>())
  let position = 0
  for (const family of [4, 6] as const) {
    const size = family === 4 ? 4 : 16
    walkTogether({ places, before, after }, family, (place, _network, areaDistrict, district, length, octets) => {
      if (family === 6 && isEmbedding(octets, length)) return
      const key = areaDistrict * 2 ** 24 + district
      let part = byPlace[place]!.get(key)
      if (part === undefined) {
        const example = { address: octets.slice(0, size), length }
        part = { place, areaDistrict, district, example, position, addresses: 0 }
        byPlace[place]!.set(key, part)
      } else if (length < part.example.length && size === part.example.address.length) {
        part.example = { address: octets.slice(0, size), length }
        part.position = position
      }
      if (family === 4) part.addresses += 2 ** (32 - length)
      position++
    })
  }
  return byPlace
    .flatMap((parts) => [...parts.values()])
    .sort(
      ({ example: a, position: first }, { example: b, position: second }) =>
        a.address.length - b.address.length || a.length - b.length || first - second,
    )
}

function largestFirst(a: { readonly addresses: number }, b: { readonly addresses: number }): number {
  return b.addresses - a.addresses
}

function labelOf(of: AreaMatcher | undefined): string | undefined {
  return of === undefined || of.kind === 'country' || of.kind === 'continent' ? undefined : formatMatcher(of)
}

/** Whether a prefix embeds IPv4 addresses. Such clients are looked up by the IPv4 address inside theirs. */
function isEmbedding(octets: Uint8Array, length: number): boolean {
  if (octets[0]! > 0x20) return false
  return EMBEDDING_PREFIXES.some((prefix) => prefix.length <= length && containsAddress(prefix, octets))
}
