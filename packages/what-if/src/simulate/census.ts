import type { Weight } from '@windrose/api'
import type { ClientMap, Move } from '@windrose/steering'
import type { ClientSpace } from './client-space.ts'
import { type ClassCount, type ClientCount, countClients } from './count-clients.ts'
import type { MoveSums } from './move-sums.ts'
import type { ServiceMoves, SidedService } from './service-moves.ts'
import { type CountryClasses, unitsOf, type WeighedClients, weighClients } from './weigh-clients.ts'

/** The clients of one family, with the names of their countries. */
export interface CountedFamily extends ClientCount {
  readonly byCountry: readonly CountryClasses[]
}

/** What has been counted for a pair of client maps. It can be sent to another thread, and holds until a map or database changes. */
export type CountedFamilies = Partial<Record<4 | 6, CountedFamily>>

/** The moves of a service's clients, by their weight. */
export interface WeighedMoves {
  readonly by: Weight
  readonly sums: MoveSums
  /** Only if population had to divide recent queries: the share of those that may move. */
  readonly queriesAtMost?: number
  /** The clients of each country that move, as a share of all. Queries are assigned to countries by population. */
  readonly movedByCountry: () => ReadonlyMap<string, number>
}

type Counted = Pick<SidedService, 'side' | 'service'>

/** The one count of clients, for plans, simulations and drains. It counts once for each pair of client maps, and only when asked. */
export class Census {
  readonly #openSpace: () => ClientSpace
  #space: ClientSpace | undefined
  readonly #known: Clients[] = []

  constructor(openSpace: () => ClientSpace) {
    this.#openSpace = openSpace
  }

  /** The clients of a service in both states. `counted` is from an earlier census of the same maps. */
  of(was: Counted, is: Counted, counted: CountedFamilies = {}): Clients {
    const [before, after] = [was, is].map(({ side, service }) => service && side.snapshot.maps[service.clientMap])
    const known = this.#known.find(({ maps }) => maps[0] === before && maps[1] === after)
    if (known !== undefined) return known
    const space = (): ClientSpace => {
      this.#space ??= this.#openSpace()
      return this.#space
    }
    this.#known.push(new Clients([before, after], space, { ...counted }))
    return this.#known.at(-1)!
  }
}

/** All clients, by their classes in two client maps. */
export class Clients {
  readonly maps: readonly [before: ClientMap | undefined, after: ClientMap | undefined]
  readonly counted: CountedFamilies
  readonly #space: () => ClientSpace
  readonly #pairs: Partial<Record<4 | 6, readonly ClassCount[]>> = {}

  constructor(maps: Clients['maps'], space: () => ClientSpace, counted: CountedFamilies) {
    this.maps = maps
    this.#space = space
    this.counted = counted
  }

  count(family: 4 | 6): CountedFamily {
    if (this.counted[family] === undefined) {
      const space = this.#space()
      const count = countClients(space, ...this.maps, family)
      const byCountry = space.countries.map((country, i) => ({ country, classes: count.countries[i]! }))
      this.counted[family] = { ...count, byCountry }
    }
    return this.counted[family]
  }

  /** Includes clients without weight, such as private networks. IPv6 takes most of the time, so it comes last. */
  anyMove(moves: ServiceMoves): boolean {
    const isMoved = ({ before, after }: ClassCount): boolean => moves.moved(before, after) > 0
    return (!this.#isSameMap && this.#pairsOf(4).some(isMoved)) || this.classPairs().some(isMoved)
  }

  /** Each pair of classes that a client can have, without its weight. */
  classPairs(): readonly ClassCount[] {
    if (!this.#isSameMap) return [...this.#pairsOf(4), ...this.#pairsOf(6)]
    const length = this.maps[0]?.classes.length ?? 1
    return Array.from({ length }, (_, one) => ({ before: one, after: one, units: 0 }))
  }

  /**
   * Weighs by `recent` queries if there are some. They are counted by class, so if the change sends the clients of one class
   * different ways, population decides how many queries go each way: the result is then called an estimate by population.
   */
  weigh(moves: ServiceMoves, recent: Float64Array | undefined): WeighedMoves {
    const { byCountry } = this.count(4)
    const isFollowed = recent !== undefined && !this.#isSameMap
    const elsewhere = isFollowed
      ? [this.count(6).countries.flat(), this.count(4).named, this.count(6).named]
      : undefined
    const asked = weighClients(byCountry, recent && { counts: recent, elsewhere })
    const isSplit = isFollowed && this.#splits(moves, recent)
    const weighed = isSplit ? inUnitsOf(weighClients(byCountry), asked) : asked
    const sums = moves.sum(weighed.all)
    const shareOf = (classes: readonly ClassCount[]): number =>
      Math.min(1, moves.sum(classes).moved() / (sums.units || 1))
    const movedByCountry = (): ReadonlyMap<string, number> =>
      new Map(byCountry.map(({ country }, i) => [country, shareOf(weighed.countries[i]!)]))
    return { by: weighed.by, sums, movedByCountry, ...(isSplit && { queriesAtMost: this.#mostMoved(moves, recent) }) }
  }

  /** All queries of a class may come from those of its clients that move most. */
  #mostMoved(moves: ServiceMoves, recent: Float64Array): number {
    const most = new Float64Array(recent.length)
    for (const { before, after } of [...this.#pairsOf(4), ...this.#pairsOf(6)]) {
      most[before] = Math.max(most[before] ?? 0, moves.moved(before, after))
    }
    return (
      recent.reduce((sum, count, one) => sum + count * most[one]!, 0) / recent.reduce((sum, count) => sum + count, 0)
    )
  }

  /** The same, but without countries where no client is located: the shares then need no database. */
  weighBriefly(moves: ServiceMoves, recent: Float64Array | undefined): WeighedMoves {
    if (this.maps.some((map) => map !== undefined)) return this.weigh(moves, recent)
    return {
      by: recent === undefined ? 'population' : 'queries',
      sums: moves.sum([EVERYBODY]),
      movedByCountry: () => new Map(),
    }
  }

  get #isSameMap(): boolean {
    return this.maps[0] === this.maps[1]
  }

  #splits(moves: ServiceMoves, recent: Float64Array): boolean {
    const ways = new Map<number, readonly Move[]>()
    for (const { before, after } of [...this.#pairsOf(4), ...this.#pairsOf(6)]) {
      if (!(recent[before]! > 0)) continue
      const way = moves.of(before, after)
      if ((ways.get(before) ?? way) !== way) return true
      ways.set(before, way)
    }
    return false
  }

  /** Each pair of classes that some client has. */
  #pairsOf(family: 4 | 6): readonly ClassCount[] {
    if (this.#pairs[family] === undefined) {
      const { countries, named } = this.count(family)
      const rows = [[EVERYBODY], ...countries, named].flat()
      this.#pairs[family] = [...new Map(rows.map((row) => [`${row.before} ${row.after}`, row])).values()]
    }
    return this.#pairs[family]
  }
}

/** Class 0: all clients of a service without a client map, and those that a map cannot locate. */
const EVERYBODY: ClassCount = { before: 0, after: 0, units: 1 }

function inUnitsOf({ by, all }: WeighedClients, weighed: WeighedClients): WeighedClients {
  const factor = unitsOf(all) / unitsOf(weighed.all) || 1
  const scale = (rows: readonly ClassCount[]): ClassCount[] =>
    rows.map((row) => ({ ...row, units: row.units * factor }))
  return { by, countries: weighed.countries.map(scale), all: scale(weighed.all) }
}
