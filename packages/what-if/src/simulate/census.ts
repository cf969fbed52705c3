import type { Weight } from '@windrose/api'
import type { ClientMap, ClientMove } from '@windrose/steering'
import type { ClientSpace } from './client-space.ts'
import { type CountByClass, countClasses } from './count-classes.ts'
import { type ClassCount, type ClientCount, countClients } from './count-clients.ts'
import type { MoveSums } from './move-sums.ts'
import type { ServiceMoves, SidedService } from './service-moves.ts'
import { type CountryClasses, sumUnits, type WeighedClients, weighClients } from './weigh-clients.ts'

/** The clients of one family, with the names of their countries. */
export interface CountedFamily extends CountByClass {
  readonly byCountry: readonly CountryClasses[]
}

/** The clients by district. This can be sent to another thread, and holds until the map of the world or a database changes. */
export type CountedFamilies = Partial<Record<4 | 6, ClientCount & { readonly names: readonly string[] }>>

/** The moves of a service's clients, by their weight. */
export interface WeighedMoves {
  readonly by: Weight
  readonly sums: MoveSums
  /** The share of recent queries that may move. It is set only if they had to be divided by population. */
  readonly queriesAtMost?: number
  /** The clients of each country that move, as a share of all. Queries are assigned to countries by population. */
  readonly movedByCountry: () => ReadonlyMap<string, number>
}

type Counted = Pick<SidedService, 'side' | 'service'>

/** Counts clients for plans, simulations and drains. It walks the world once for all services, and only when asked. */
export class Census {
  readonly counted: CountedFamilies
  readonly #openSpace: () => ClientSpace
  #space: ClientSpace | undefined
  readonly #known = new Map<string, ClientCounts>()

  /** `counted` is from an earlier census of the same two states. */
  constructor(openSpace: () => ClientSpace, counted: CountedFamilies = {}) {
    this.#openSpace = openSpace
    this.counted = { ...counted }
  }

  /** The clients of a service in both states. Every call must be for the same two maps of the world. */
  of(was: Counted, is: Counted): ClientCounts {
    const [before, after] = [was, is].map(({ side, service }) => service && side.snapshot.maps[service.clientMap])
    const key = `${before?.key} ${after?.key}`
    const count = (family: 4 | 6): CountedFamily => {
      const districts = this.#count(was, is, family)
      const classes = countClasses(districts, before, after)
      const byCountry = districts.names.map((country, i) => ({ country, classes: classes.countries[i]! }))
      return Object.assign(classes, { byCountry })
    }
    return this.#known.getOrInsertComputed(key, () => new ClientCounts([before, after], count))
  }

  #count(was: Counted, is: Counted, family: 4 | 6): NonNullable<CountedFamilies[4]> {
    if (this.counted[family] === undefined) {
      this.#space ??= this.#openSpace()
      const [before, after] = [was, is].map(({ side }) => side.snapshot.maps[0]?.world)
      this.counted[family] = { ...countClients(this.#space, before, after, family), names: this.#space.countries }
    }
    return this.counted[family]
  }
}

/** All clients, by their classes in two client maps. */
export class ClientCounts {
  readonly #maps: readonly [before: ClientMap | undefined, after: ClientMap | undefined]
  readonly #count: (family: 4 | 6) => CountedFamily
  readonly #counted: Partial<Record<4 | 6, CountedFamily>> = {}
  readonly #pairs: Partial<Record<4 | 6, readonly ClassCount[]>> = {}

  constructor(maps: readonly [ClientMap | undefined, ClientMap | undefined], count: (family: 4 | 6) => CountedFamily) {
    this.#maps = maps
    this.#count = count
  }

  count(family: 4 | 6): CountedFamily {
    this.#counted[family] ??= this.#count(family)
    return this.#counted[family]
  }

  /** Whether any client moves, also one without weight, such as a private network. IPv6 takes most of the time, so it comes last. */
  anyMove(moves: ServiceMoves): boolean {
    const isMoved = ({ before, after }: ClassCount): boolean => moves.moved(before, after) > 0
    return (!this.#isSameMap && this.#pairsOf(4).some(isMoved)) || this.classPairs().some(isMoved)
  }

  /** Each pair of classes that a client can have, without its weight. */
  classPairs(): readonly ClassCount[] {
    if (!this.#isSameMap) return [...this.#pairsOf(4), ...this.#pairsOf(6)]
    const length = this.#maps[0]?.classes.length ?? 1
    return Array.from({ length }, (_, number) => ({ before: number, after: number, units: 0 }))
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

  /** The largest share of recent queries that may move. All queries of a class may come from those of its clients that move most. */
  #mostMoved(moves: ServiceMoves, recent: Float64Array): number {
    const most = new Float64Array(recent.length)
    for (const { before, after } of [...this.#pairsOf(4), ...this.#pairsOf(6)]) {
      most[before] = Math.max(most[before] ?? 0, moves.moved(before, after))
    }
    return (
      recent.reduce((sum, count, number) => sum + count * most[number]!, 0) /
      recent.reduce((sum, count) => sum + count, 0)
    )
  }

  /** Like `weigh`, but without countries where no client is located: the shares then need no database. */
  weighBriefly(moves: ServiceMoves, recent: Float64Array | undefined): WeighedMoves {
    if (this.#maps.some((map) => map !== undefined)) return this.weigh(moves, recent)
    return {
      by: recent === undefined ? 'population' : 'queries',
      sums: moves.sum([EVERYBODY]),
      movedByCountry: () => new Map(),
    }
  }

  get #isSameMap(): boolean {
    return this.#maps[0]?.key === this.#maps[1]?.key
  }

  #splits(moves: ServiceMoves, recent: Float64Array): boolean {
    const ways = new Map<number, readonly ClientMove[]>()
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
  const factor = sumUnits(all) / sumUnits(weighed.all) || 1
  const scale = (rows: readonly ClassCount[]): ClassCount[] =>
    rows.map((row) => ({ ...row, units: row.units * factor }))
  return { by, countries: weighed.countries.map(scale), all: scale(weighed.all) }
}
