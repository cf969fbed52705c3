import { type CableRoute, CableRoutes, toAccessPoint } from './cable-routes.ts'
import { arcKm, type Coordinates, type UnitVector, unitVector } from './great-circle.ts'

/** Measures how far clients are from some points, along cables or along great circles. */
export class Distances {
  readonly #points: readonly UnitVector[]
  readonly #cables: readonly CableRoutes[] | undefined

  constructor(points: readonly Coordinates[], isAlongCables: boolean) {
    this.#points = points.map(unitVector)
    this.#cables = isAlongCables ? this.#points.map(routesTo) : undefined
  }

  /** Kilometres to each point, written `into` an array that the caller may use again. */
  km(client: Coordinates, into: Float64Array = new Float64Array(this.#points.length)): Float64Array {
    const at = unitVector(client)
    const access = this.#cables && toAccessPoint(at)
    for (let i = 0; i < into.length; i++) into[i] = access ? this.#cables![i]!.km(access) : arcKm(at, this.#points[i]!)
    return into
  }

  routes(client: Coordinates): readonly CableRoute[] {
    const at = unitVector(client)
    return this.#points.map(
      (point, i) => this.#cables?.[i]?.route(toAccessPoint(at)) ?? { km: arcKm(at, point), via: [] },
    )
  }
}

/** The cable routes to a point. They are memoized, because thousands of services may choose among the same few sites. */
function routesTo(point: UnitVector): CableRoutes {
  const key = point.join()
  if (known.size > KNOWN_MAX) known.clear()
  const routes = known.getOrInsertComputed(key, () => new CableRoutes(point))
  return routes
}

const known = new Map<string, CableRoutes>()
const KNOWN_MAX = 1000
