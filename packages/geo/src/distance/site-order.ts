import { type Corrections, rankByRoundTrip } from '../learnt/round-trips.ts'
import { Distances } from './distances.ts'
import type { Coordinates } from './great-circle.ts'

/** A site with coordinates. Sites without them are never chosen by distance. */
export interface PlacedSite extends Coordinates {
  /** Index into the configuration's sites. */
  readonly index: number
  /** -99 to 99: a positive value attracts clients, a negative one keeps them away. */
  readonly bias: number
}

/** Orders sites by their distance from a client. Make one object for a set of sites. */
export class SiteOrder {
  readonly #indexes: readonly number[]
  readonly #measure: Distances
  readonly #factors: readonly number[]
  readonly #preferred: number
  /** Positions of the sites in each group. */
  readonly #groups: readonly (readonly number[])[]
  /** By position: the distance from the current client. */
  readonly #distances: Float64Array

  /**
   * Lists the nearest `preferred` sites of each group. Groups are lists of site indexes; without them all sites are one group.
   */
  constructor(
    sites: readonly PlacedSite[],
    preferred: number,
    groups?: readonly (readonly number[])[],
    isAlongCables = false,
  ) {
    const byIndex = [...sites].sort((a, b) => a.index - b.index)
    this.#indexes = byIndex.map((site) => site.index)
    this.#measure = new Distances(byIndex, isAlongCables)
    this.#factors = byIndex.map((site) => biasFactor(site.bias))
    this.#preferred = preferred
    this.#groups = (groups ?? [this.#indexes]).map((group) =>
      [...this.#indexes.keys()].filter((position) => group.includes(this.#indexes[position]!)),
    )
    this.#distances = new Float64Array(byIndex.length)
  }

  /**
   * The indexes of the listed sites, nearest first; at equal distance the lower index comes first. `learnt` has the
   * corrections of the client's groups, the widest first.
   */
  nearest(client: Coordinates, learnt: readonly Corrections[] = []): number[] {
    const distances = this.#measure.km(client, this.#distances)
    if (learnt.length > 0) distances.set(rankByRoundTrip(this.#indexes, distances, learnt, this.#factors))
    else for (let i = 0; i < distances.length; i++) distances[i]! *= this.#factors[i]!
    return this.#listed().map((position) => this.#indexes[position]!)
  }

  #listed(): readonly number[] {
    if (this.#groups.length === 1) return this.#nearestOf(this.#groups[0]!)
    const listed = new Set(this.#groups.flatMap((group) => this.#nearestOf(group)))
    return [...listed].sort((a, b) => this.#distances[a]! - this.#distances[b]! || a - b)
  }

  #nearestOf(group: readonly number[]): number[] {
    const distances = this.#distances
    const nearest: number[] = []
    for (const position of group) {
      const distance = distances[position]!
      let rank = nearest.length
      while (rank > 0 && distance < distances[nearest[rank - 1]!]!) rank--
      if (rank >= this.#preferred) continue
      nearest.splice(rank, 0, position)
      if (nearest.length > this.#preferred) nearest.pop()
    }
    return nearest
  }
}

/**
 * The factor for a distance: 1 - b/100 for a bias b of 0 or more, 1 / (1 + b/100) below 0. So +50 halves a distance and -50
 * doubles it. (Amazon Route 53 documents only the first formula, which would give 1.5 for -50.)
 */
export function biasFactor(bias: number): number {
  return bias >= 0 ? 1 - bias / 100 : 1 / (1 + bias / 100)
}
