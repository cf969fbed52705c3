import type { Configuration, Guarantee } from '@windrose/config'
import {
  type AreaMatcher,
  type Coordinates,
  compileClientMap,
  mapPlaces,
  matcherKey,
  nameAreas,
  openDatabase,
  type PlaceMap,
  printMatcher,
  walkTogether,
} from '@windrose/geo'
import { containsAddress, EMBEDDING_PREFIXES, type Prefix } from '@windrose/ip'
import { type ClientClass, type ClientMap, DEFAULT_AREA, SPECIAL_CLASS, UNPLACED } from '@windrose/steering'

/** The clients of a guarantee that have one class. */
export interface Group {
  readonly client: ClientClass
  /** The largest first. */
  readonly members: readonly Member[]
  /** Its IPv4 addresses. */
  readonly addresses: number
}

/** The clients of a group at one place. */
export interface Member {
  /** Undefined if no database places them. */
  readonly at: Coordinates | undefined
  /** Empty if it is unknown. */
  readonly country: string
  /** The area of the guarantee that `example` is in, if it says more than their country. */
  area: string | undefined
  /** Their largest prefix, in IPv4 if they have any. */
  example: Prefix
  /** IPv4 addresses. Those without a place count only where an area names them: most are not in use. */
  addresses: number
}

/** Finds the exact classes of an area's clients. It walks the address space once for each pair of an area and a client map. */
export class Clients {
  readonly #places: PlaceMap
  readonly #maps: readonly ClientMap[]
  readonly #areas = new Map<string, { readonly map: ClientMap; readonly groups: Map<number, readonly Group[]> }>()

  /** Throws if a database cannot be read. */
  constructor({ geo, guarantees = [] }: Pick<Configuration, 'geo' | 'guarantees'>, maps: readonly ClientMap[]) {
    const databases = geo.databases.map((path) => {
      const opened = openDatabase(path)
      if ('problem' in opened) throw new Error(opened.problem)
      return opened
    })
    this.#places = mapPlaces(databases, nameAreas(guarantees.flatMap(({ clients = [] }) => clients)))
    this.#maps = maps
  }

  /** The largest group first. `clientMap` is that of a service. */
  groups(clients: Guarantee['clients'], clientMap: number): readonly Group[] {
    const key = clients?.map(matcherKey).join() ?? 'all'
    const area = this.#areas.get(key) ?? { map: this.#mapOf(clients ?? []), groups: new Map() }
    this.#areas.set(key, area)
    if (!area.groups.has(clientMap)) area.groups.set(clientMap, this.#walk(clients, area.map, this.#maps[clientMap]))
    return area.groups.get(clientMap)!
  }

  /** Compiled like the map of a geo step, so an area has the same clients in both. Area i + 1 is matcher i. */
  #mapOf(matchers: readonly AreaMatcher[]): ClientMap {
    const table = matchers.map((of, i) => ({ of, area: i + 1 }))
    return compileClientMap(this.#places, { sites: [], preferred: 0, rules: [], areas: [table] })
  }

  #walk(clients: Guarantee['clients'], areas: ClientMap, map: ClientMap | undefined): readonly Group[] {
    const { places } = this.#places
    const byClass = new Map<number, Map<number, Member>>()
    for (const family of [4, 6] as const) {
      const space = { places: this.#places, before: areas.trie, after: map?.trie }
      walkTogether(space, family, (found, _network, areaClass, clientClass, length, octets) => {
        const area = areas.classes[areaClass]?.areas[0] ?? DEFAULT_AREA
        if (clients !== undefined && area === DEFAULT_AREA) return
        if (family === 6 && isEmbedding(octets, length)) return
        // A resolver in special-purpose space has the class of unplaced clients.
        const number = clientClass === SPECIAL_CLASS ? 0 : clientClass
        const place = areaClass === SPECIAL_CLASS ? 0 : found
        let members = byClass.get(number)
        if (members === undefined) {
          members = new Map()
          byClass.set(number, members)
        }
        let member = members.get(place)
        const size = family === 4 ? 4 : 16
        if (member === undefined) {
          member = {
            at: places.hasPoint(place) ? places.coordinates(place) : undefined,
            country: places.regions[places.region(place)]!.country,
            area: labelOf(clients?.[area - 1]),
            example: { address: octets.slice(0, size), length },
            addresses: 0,
          }
          members.set(place, member)
        } else if (length < member.example.length && size === member.example.address.length) {
          member.example = { address: octets.slice(0, size), length }
          member.area = labelOf(clients?.[area - 1])
        }
        if (family === 4 && (place !== 0 || clients !== undefined)) member.addresses += 2 ** (32 - length)
      })
    }
    const groups = [...byClass].map(([number, byPlace]): Group => {
      const members = [...byPlace.values()].sort(largestFirst)
      const addresses = members.reduce((sum, member) => sum + member.addresses, 0)
      return { client: map?.classes[number] ?? UNPLACED, members, addresses }
    })
    return groups.sort(largestFirst)
  }
}

function largestFirst(a: { readonly addresses: number }, b: { readonly addresses: number }): number {
  return b.addresses - a.addresses
}

function labelOf(of: AreaMatcher | undefined): string | undefined {
  return of === undefined || of.kind === 'country' || of.kind === 'continent' ? undefined : printMatcher(of)
}

/** Such clients are looked up by the IPv4 address inside theirs. */
function isEmbedding(octets: Uint8Array, length: number): boolean {
  if (octets[0]! > 0x20) return false
  return EMBEDDING_PREFIXES.some((prefix) => prefix.length <= length && containsAddress(prefix, octets))
}
