/**
 * Maps client addresses to classes in two steps. The map of the world gives an address its district, and is the same for all
 * services. A table gives each district its class; services with equal needs share it. Immutable.
 */
export interface ClientMap {
  /** A key that is equal for maps that give every address the same class number, on any server and whatever its other maps are. */
  readonly key: string
  /** The words of a prefix trie (`findClass` of @windrose/ip) with district numbers in its leaves. May lie on shared memory. */
  readonly world: Uint32Array
  /** The districts around each block of addresses, for wide ECS scopes (`findScope`). The same for all services, like `world`. */
  readonly surroundings: Uint32Array
  /** The class number of each district. May lie on shared memory. */
  readonly classOf: Uint32Array
  /** The classes, by number; number 0 is UNPLACED. */
  readonly classes: readonly ClientClass[]
}

/**
 * The class number of special-purpose space (private, loopback, documentation) that no entry of `geo.networks` names: such a client
 * is answered by its resolver's own place. It has no entry in `classes`.
 */
export const SPECIAL_CLASS: number = 0xffffff

/**
 * Everything about a client that steering depends on, interned: two clients with the same class get the same decision.
 */
export interface ClientClass {
  /** Index of the matching rule of `geo.networks`; -1 if the database placed the client. */
  readonly rule: number
  /** The vantage whose view of the health table applies; 0 is the global view. */
  readonly view: number
  /** The first sites in the client's order, as site indexes. */
  readonly sites: readonly number[]
  /** The order of the other sites: by their distance from the first one. It may repeat `sites`. */
  readonly others?: readonly number[] | undefined
  /** The client's area in each area table of the service's `geo` steps; DEFAULT_AREA if it is in none of the written areas. */
  readonly areas: readonly number[]
  /** Set if the matching rule expires soon: answers then get the shortest TTL that the service allows. */
  readonly endsSoon?: true
}

/** The area of clients that no other area of the table contains. */
export const DEFAULT_AREA = 0

/** The class of a client that cannot be placed: the area `default`, where the configuration's order of sites holds. */
export const UNPLACED: ClientClass = { rule: -1, view: 0, sites: [], areas: [] }
