import { isDeepStrictEqual } from 'node:util'
import type { PlannedMoveBody } from '@windrose/api'
import type { ClientMap, Family, Pool, Service } from '@windrose/steering'
import type { RecentByService } from '../compare-states.ts'
import type { Side } from '../side.ts'
import type { ClientSpace } from '../simulate/client-space.ts'
import { type ClassCount, countClients } from '../simulate/count-clients.ts'
import { ServiceKinds } from '../simulate/service-kinds.ts'
import { ServiceMoves } from '../simulate/service-moves.ts'
import { SiteNumbers } from '../simulate/site-numbers.ts'
import { type CountryClasses, type WeighedClients, weighClients } from '../simulate/weigh-clients.ts'
import { databaseNames } from './database-names.ts'
import type { SteeredPair } from './plan-names.ts'

/** The moves of a service's clients, and the part of its names that they concern. */
export interface ServiceMovement {
  readonly body: PlannedMoveBody
  readonly part: number
}

/**
 * Computes where the clients of names move that both states steer, largest move first. `openSpace` is slow, and is called only
 * if clients must be counted.
 */
export function planMoves(
  before: Side,
  after: Side,
  pairs: readonly SteeredPair[],
  openSpace: () => ClientSpace,
  recent: RecentByService | undefined,
): readonly ServiceMovement[] {
  const sites = new SiteNumbers()
  const [siteBefore, siteAfter] = [sites.reader(before.configuration), sites.reader(after.configuration)]
  const census = new Census(openSpace, (recent?.size ?? 0) > 0 || namedClients(before) !== namedClients(after))
  const movesOf = (was: Service, is: Service): readonly KindMoves[] => {
    const maps = [before.snapshot.maps[was.clientMap], after.snapshot.maps[is.clientMap]] as const
    const bodies: KindMoves[] = []
    for (const [type, family] of TYPES) {
      if (!hasFamily(was, family) && !hasFamily(is, family)) continue
      const moves = new ServiceMoves(
        { side: before, service: was, siteOf: siteBefore },
        { side: after, service: is, siteOf: siteAfter },
        family,
      )
      if (!census.classPairs(...maps).some((pair) => moves.moved(pair.before, pair.after) > 0)) continue
      const weighed = census.weigh(...maps, recent?.get(was.name))
      const { units, ...shares } = moves.sum(weighed.all).print((site) => sites.name(site))
      const countries = weighed.names
        .map((country, i) => ({ country, share: Math.min(1, moves.sum(weighed.countries[i]!).moved() / (units || 1)) }))
        .filter(({ share }) => share > 0)
        .sort((a, b) => b.share - a.share)
        .slice(0, COUNTRIES_MAX)
      const body = { types: [type], by: weighed.by, ...shares, countries }
      const isAsIpv4 = isDeepStrictEqual(bodies[0], { ...body, types: ['A'] })
      bodies[isAsIpv4 ? 0 : bodies.length] = isAsIpv4 ? { ...body, types: ['A', type] } : body
    }
    return bodies
  }
  const kinds = new ServiceKinds(before, after, recent)
  const byKind = new Map<string, readonly KindMoves[]>()
  const all = distinctPairs(pairs).flatMap(({ was, is, part }): ServiceMovement[] => {
    if (!canDiffer(before, was, after, is)) return []
    const kind = kinds.of(was, is)
    if (!byKind.has(kind)) byKind.set(kind, movesOf(was, is))
    return byKind.get(kind)!.map((moves) => ({
      body: { service: was.name, serviceAfter: is.name, ...moves },
      part: moves.types[0] === 'A' || !hasFamily(was, 'ipv4') ? part : 0,
    }))
  })
  return all.sort((a, b) => b.body.moved - a.body.moved)
}

type KindMoves = Omit<PlannedMoveBody, 'service' | 'serviceAfter'>

/** All that can move IPv6 networks and leave the IPv4 networks of their places where they are. */
function namedClients({ configuration: { geo } }: Side): string {
  return JSON.stringify([
    databaseNames(geo),
    geo.rules,
    geo.learnt?.map?.hash,
    geo.mapSpecs.flatMap(({ areas = [] }) => areas),
  ])
}

const TYPES = [
  ['A', 'ipv4'],
  ['AAAA', 'ipv6'],
] as const
const COUNTRIES_MAX = 5

function hasFamily({ pools }: Service, family: Family): boolean {
  return pools.some(
    ({ endpoints, nested }) =>
      endpoints.some(({ kind }) => kind === family || kind === 'name') ||
      (nested !== undefined && hasFamily(nested.service, family)),
  )
}

/** Each pair of services once. Queries are counted by service, so its names are taken to have equal parts of them. */
function distinctPairs(pairs: readonly SteeredPair[]): { was: Service; is: Service; part: number }[] {
  const names = new Map<Service | undefined, number>()
  for (const { before } of pairs) names.set(before, (names.get(before) ?? 0) + 1)
  const distinct = new Map<string, { was: Service; is: Service; part: number }>()
  for (const { before: was, after: is } of pairs) {
    if (was === undefined || is === undefined) continue
    const key = `${was.index} ${is.index}`
    distinct.set(key, { was, is, part: (distinct.get(key)?.part ?? 0) + 1 / names.get(was)! })
  }
  return [...distinct.values()]
}

type Maps = readonly [before: ClientMap | undefined, after: ClientMap | undefined]

interface Counted {
  readonly maps: Maps
  readonly countries: readonly CountryClasses[]
  /** Clients outside the IPv4 networks of countries; undefined if they were not counted. */
  readonly elsewhere: readonly (readonly ClassCount[])[] | undefined
  /** Each pair of classes that some client has. */
  readonly pairs: readonly ClassCount[]
}

/** Counts the clients once for each pair of client maps. */
class Census {
  readonly #openSpace: () => ClientSpace
  readonly #countsIpv6: boolean
  #space: ClientSpace | undefined
  readonly #known: Counted[] = []

  /** IPv6 takes most of the time, and has no weight unless queries are known. */
  constructor(openSpace: () => ClientSpace, countsIpv6: boolean) {
    this.#countsIpv6 = countsIpv6
    this.#openSpace = openSpace
  }

  /** Includes clients that have no weight. With one map in both states nothing needs to be counted. */
  classPairs(...maps: Maps): readonly ClassCount[] {
    if (maps[0] !== maps[1]) return this.#count(maps).pairs
    return Array.from({ length: maps[0]?.classes.length ?? 1 }, (_, one) => ({ before: one, after: one, units: 0 }))
  }

  weigh(...[before, after, recent]: [...Maps, Float64Array | undefined]): WeighedClients & { names: string[] } {
    if (before === undefined && after === undefined)
      return { by: recent === undefined ? 'population' : 'queries', all: [EVERYBODY], countries: [], names: [] }
    const { countries, elsewhere } = this.#count([before, after])
    const weighed = weighClients(countries, recent && { counts: recent, elsewhere })
    return { ...weighed, names: countries.map(({ country }) => country) }
  }

  #count(maps: Maps): Counted {
    const known = this.#known.find((one) => one.maps[0] === maps[0] && one.maps[1] === maps[1])
    if (known !== undefined) return known
    this.#space ??= this.#openSpace()
    const ipv4 = countClients(this.#space, ...maps, 4)
    const ipv6 = maps[0] === maps[1] || !this.#countsIpv6 ? undefined : countClients(this.#space, ...maps, 6)
    const elsewhere = ipv6 && [ipv6.countries.flat(), ipv4.named, ipv6.named]
    const rows = [[EVERYBODY], ...ipv4.countries, ipv4.named, ...(elsewhere ?? [])].flat()
    const counted = {
      maps,
      countries: this.#space.countries.map((country, i) => ({ country, classes: ipv4.countries[i]! })),
      elsewhere,
      pairs: [...new Map(rows.map((row) => [`${row.before} ${row.after}`, row])).values()],
    }
    this.#known.push(counted)
    return counted
  }
}

/** Class 0: all clients of a service without a client map, and those that a map cannot locate. */
const EVERYBODY: ClassCount = { before: 0, after: 0, units: 1 }

/** Whether any client may get another answer from `is` than from `was`. If not, there is no need to simulate them. */
function canDiffer(before: Side, was: Service, after: Side, is: Service): boolean {
  const [one, other] = [before.snapshot, after.snapshot]
  if (one.maps[was.clientMap] !== other.maps[is.clientMap]) return true
  if (is.capacity === true && one.shares !== other.shares) return true
  return fingerprint(before, was) !== fingerprint(after, is)
}

/** All that a decision reads of a service, with verdicts in place of the indexes, which other services shift. */
function fingerprint(side: Side, { index: _, clientMap: __, pools, ...service }: Service): string {
  const { cells, endpoints: rowLength, vantages } = side.snapshot.health
  const cellsOf = (index: number): number[] =>
    Array.from({ length: vantages.length + 1 }, (_cell, view) => cells[view * rowLength + index]!)
  const printPool = ({ endpoints, nested, ...pool }: Pool): unknown => [
    pool,
    nested && [nested.weight, fingerprint(side, nested.service)],
    endpoints.map(({ index, target: _target, addressOf, ...endpoint }) => [endpoint, addressOf?.id, cellsOf(index)]),
  ]
  return JSON.stringify([service, vantages, pools.map(printPool)])
}
