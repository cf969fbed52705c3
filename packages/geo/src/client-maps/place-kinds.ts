import { DEFAULT_AREA } from '@windrose/steering'
import { type SiteDistances, sortByDistance } from '../distance/site-distances.ts'
import type { Order } from '../distance/site-order.ts'
import { GLOBAL_VIEW, ViewOrder } from '../distance/view-order.ts'
import type { MapSpec } from '../map-spec.ts'
import type { PlaceTable } from '../places/place-table.ts'
import type { Classifier } from './classifier.ts'

interface PlaceKind {
  readonly region: number
  /** The distances of its first place; undefined if that has no coordinates. */
  readonly km: readonly number[] | undefined
  /** Its view under each distinct way to choose views. */
  readonly views: readonly number[]
}

/**
 * Groups the places that have one view, one order of all sites, and one region if a map has areas. A City database has half a
 * million places, but with 20 sites only some thousand kinds. Each bias counts as a further site.
 * Kind 0 is that of the unknown place.
 */
export class PlaceKinds {
  /** The kind of each place, by place number. */
  readonly kindOf: Int32Array
  readonly #places: PlaceTable
  readonly #kinds: PlaceKind[] = [{ region: 0, km: undefined, views: [] }]
  /** By spec: an index into the `views` of a kind. */
  readonly #ways = new Map<MapSpec, number>()

  constructor(places: PlaceTable, specs: readonly MapSpec[], distances: SiteDistances) {
    this.#places = places
    this.kindOf = new Int32Array(places.size)
    const ways = new Map<string, number>()
    const viewOrders: ViewOrder[] = []
    for (const spec of specs) {
      const { views = GLOBAL_VIEW, isAlongCables = false } = spec
      const key = JSON.stringify([views, isAlongCables])
      this.#ways.set(
        spec,
        ways.getOrInsertComputed(key, () => viewOrders.push(new ViewOrder(views, isAlongCables)) - 1),
      )
    }
    const columns = [...distances.sites.keys()]
    const numbers = new Map<string, number>()
    const hasAreas = specs.some(({ areas = [] }) => areas.length > 0)
    for (let place = 1; place < places.size; place++) {
      const region = places.region(place)
      const at = places.coordinates(place)
      const km = places.hasPoint(place) ? distances.from(at) : undefined
      const views = km === undefined ? [] : viewOrders.map((order) => order.of(at, places.regions[region]!.country))
      const key = `${hasAreas && region} ${views} ${km && sortByDistance(columns, km)}`
      if (!numbers.has(key)) numbers.set(key, this.#kinds.push({ region, km, views }) - 1)
      this.kindOf[place] = numbers.get(key)!
    }
  }

  get size(): number {
    return this.#kinds.length
  }

  /** Writes the class of each kind in one map. */
  classify(classifier: Classifier, into: Uint32Array): void {
    const { spec, tables, order } = classifier
    const { regions } = this.#places
    const way = this.#ways.get(spec)!
    const known = new Map<Order, Map<number, number>>()
    into[0] = 0
    for (let kind = 1; kind < this.#kinds.length; kind++) {
      const { region, km, views } = this.#kinds[kind]!
      const sites = km === undefined ? NO_ORDER : order.nearest(km)
      const view = views[way] ?? 0
      const ofOrder = known.get(sites) ?? known.set(sites, new Map()).get(sites)!
      const key = view * regions.length + (tables.length === 0 ? 0 : region)
      let number = ofOrder.get(key)
      if (number === undefined) {
        const areas = tables.map((table) => table.ofRegion(regions[region]!)?.area ?? DEFAULT_AREA)
        number = classifier.number({ rule: -1, view, ...sites, areas })
        ofOrder.set(key, number)
      }
      into[kind] = number
    }
  }
}

const NO_ORDER: Order = { sites: [] }
