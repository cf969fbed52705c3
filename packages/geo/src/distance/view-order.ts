import { Distances } from './distances.ts'
import type { Coordinates } from './great-circle.ts'

/** How clients get their view of the endpoints, by location. Plain data. */
export interface ViewSpec {
  /** Countries whose clients get the view of a certain vantage, ISO 3166-1 alpha-2, upper case. */
  readonly countries: readonly (readonly [country: string, view: number])[]
  /** Vantages for clients of all other countries, who get the view of the nearest one. Empty: they get the global view. */
  readonly nearest: readonly PlacedVantage[]
}

/** A vantage with its coordinates. */
export interface PlacedVantage extends Coordinates {
  /** Row of the health table, 1 or more. */
  readonly view: number
}

/** The spec under which all clients have the global view. */
export const GLOBAL_VIEW: ViewSpec = { countries: [], nearest: [] }

/** Finds the view of a client. Make one object for a map. */
export class ViewOrder {
  readonly #byCountry: ReadonlyMap<string, number>
  readonly #vantages: readonly PlacedVantage[]
  readonly #measure: Distances

  constructor({ countries, nearest }: ViewSpec, isAlongCables = false) {
    this.#byCountry = new Map(countries)
    this.#vantages = [...nearest].sort((a, b) => a.view - b.view)
    this.#measure = new Distances(this.#vantages, isAlongCables)
  }

  /**
   * The view for clients at a place: that of their country, otherwise that of the nearest vantage; at equal distance the first
   * one.
   */
  of(client: Coordinates, country: string): number {
    const own = this.#byCountry.get(country)
    if (own !== undefined || this.#vantages.length === 0) return own ?? 0
    const km = this.#measure.km(client)
    return this.#vantages[km.indexOf(Math.min(...km))]!.view
  }
}
