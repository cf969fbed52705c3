import { type ClientClass, DEFAULT_AREA, UNPLACED } from '@windrose/steering'
import { AreaIndex } from '../areas/area-index.ts'
import type { SiteDistances } from '../distance/site-distances.ts'
import { SiteOrder } from '../distance/site-order.ts'
import type { MapSpec } from '../map-spec.ts'

/** Numbers the client classes of one map, each distinct one once. Number 0 is the class of clients that could not be placed. */
export class Classifier {
  readonly spec: MapSpec
  readonly tables: readonly AreaIndex[]
  readonly order: SiteOrder
  readonly classes: ClientClass[] = []
  readonly #numbers: Map<string, number> = new Map()

  constructor(spec: MapSpec, distances: SiteDistances) {
    this.spec = spec
    this.tables = (spec.areas ?? []).map((table) => new AreaIndex(table))
    this.order = new SiteOrder(spec, distances)
    this.number({ ...UNPLACED, areas: this.tables.map(() => DEFAULT_AREA) })
  }

  /** The number of a class. */
  number(clientClass: ClientClass): number {
    const key = clientClassKey(clientClass)
    const known = this.#numbers.get(key)
    if (known !== undefined) return known
    this.#numbers.set(key, this.classes.length)
    return this.classes.push(clientClass) - 1
  }

  /** The class with this number. Clients in special-purpose space get the class of unplaced ones. */
  at(number: number): ClientClass {
    return this.classes[number] ?? this.classes[0]!
  }
}

/** A key that is equal for equal classes. It leaves out `others`, which follows from the rest. */
function clientClassKey({ rule, view, sites, areas, endsSoon }: ClientClass): string {
  return `${rule} ${view} ${sites.join()} ${areas.join()} ${endsSoon}`
}
