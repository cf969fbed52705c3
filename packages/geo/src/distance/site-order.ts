import type { ClientClass } from '@windrose/steering'
import type { Coordinates } from './great-circle.ts'
import { orderByRoundTrip } from './round-trips.ts'
import { type MeasuredSites, type SiteDistances, sortByDistance } from './site-distances.ts'

/** How a client map orders its sites. */
export interface OrderSpec extends MeasuredSites {
  /** How many sites are ordered by their distance from the client. The others follow by their distance from the first one. */
  readonly preferred: number
  /**
   * Groups of sites from which services choose, as lists of site indexes: a class lists the nearest `preferred` sites of each
   * group. Left out, all sites are one group.
   */
  readonly groups?: readonly (readonly number[])[]
}

/** The part of a class that says in which order a client gets the sites. */
export type Order = Pick<ClientClass, 'sites' | 'others'>

/** The orders that begin with the same sites. */
interface Branch {
  readonly sites: readonly number[]
  /** By the index of the next site. */
  readonly next: Map<number, Branch>
  order?: Order
}

/** Orders the sites of one client map. */
export class SiteOrder {
  readonly #spec: OrderSpec
  readonly #distances: SiteDistances
  /** The columns of this map's sites. They are sorted again for each client. */
  readonly #columns: number[]
  /** By column: the groups of its site. */
  readonly #groupsOf: ReadonlyMap<number, readonly number[]>
  /** By group: how many of its sites the current client has. */
  readonly #counts: number[]
  readonly #root: Branch = { sites: [], next: new Map() }
  readonly #fromPoints = new Map<string, readonly number[]>()

  /** `distances` must have the sites of the spec. */
  constructor(spec: OrderSpec, distances: SiteDistances) {
    const { sites, groups = [sites.map(({ index }) => index)] } = spec
    this.#spec = spec
    this.#distances = distances
    this.#columns = sites.map((site) => distances.columnOf(site, spec.isAlongCables))
    this.#groupsOf = new Map(
      sites.map(({ index }, i) => [
        this.#columns[i]!,
        groups
          .keys()
          .filter((g) => groups[g]!.includes(index))
          .toArray(),
      ]),
    )
    this.#counts = groups.map(() => 0)
  }

  /** The order for a client with these distances, and with these learnt corrections. Equal orders are the same object. */
  nearest(km: readonly number[], corrections?: readonly (number | undefined)[]): Order {
    const columns = sortByDistance(this.#columns, km)
    const { sites } = this.#distances
    if (corrections !== undefined) orderByRoundTrip(columns, km, sites, corrections)
    const counts = this.#counts
    for (let group = 0; group < counts.length; group++) counts[group] = 0
    let branch = this.#root
    for (const column of columns) {
      let isListed = false
      for (const group of this.#groupsOf.get(column)!) if (counts[group]!++ < this.#spec.preferred) isListed = true
      if (isListed) branch = follow(branch, sites[column]!)
      else if (counts.length === 1 && counts[0]! > this.#spec.preferred) break
    }
    branch.order ??= this.startingWith(
      branch.sites,
      this.#spec.sites.find(({ index }) => index === branch.sites[0]),
    )
    return branch.order
  }

  /** The order in which the other sites follow `sites` by their distance from a point. */
  startingWith(sites: readonly number[], at: Coordinates | undefined): Order {
    if (at === undefined || this.#spec.sites.every(({ index }) => sites.includes(index))) return { sites }
    const point = `${at.latitude} ${at.longitude}`
    if (!this.#fromPoints.has(point)) {
      const columns = sortByDistance([...this.#columns], this.#distances.from(at))
      this.#fromPoints.set(
        point,
        columns.map((column) => this.#distances.sites[column]!),
      )
    }
    // The list has all sites, so that the classes with one first site can share it.
    return { sites, others: this.#fromPoints.get(point)! }
  }
}

function follow({ sites, next }: Branch, site: number): Branch {
  const known = next.get(site)
  if (known !== undefined) return known
  const branch = { sites: [...sites, site], next: new Map() }
  next.set(site, branch)
  return branch
}
