import { isDeepStrictEqual } from 'node:util'
import type { PlannedMoveBody } from '@windrose/api'
import type { Family, Pool, Service } from '@windrose/steering'
import type { RecentByService } from '../compare-states.ts'
import type { Side } from '../side.ts'
import type { Census } from '../simulate/census.ts'
import { ServiceKinds } from '../simulate/service-kinds.ts'
import { ServiceMoves } from '../simulate/service-moves.ts'
import { SiteNumbers } from '../simulate/site-numbers.ts'
import type { SteeredPair } from './plan-names.ts'

/** The moves of a service's clients, and the part of its names that they concern. */
export interface ServiceMovement {
  readonly body: PlannedMoveBody
  readonly part: number
  /** See `WeighedMoves`. */
  readonly queriesAtMost: number | undefined
}

/** Computes where the clients of names move that both states steer, largest move first. */
export function planMoves(
  before: Side,
  after: Side,
  pairs: readonly SteeredPair[],
  census: Census,
  recent: RecentByService | undefined,
): readonly ServiceMovement[] {
  const sites = new SiteNumbers()
  const [siteBefore, siteAfter] = [sites.reader(before.configuration), sites.reader(after.configuration)]
  const movesOf = (was: Service, is: Service): readonly KindMoves[] => {
    const sided = [
      { side: before, service: was, siteOf: siteBefore },
      { side: after, service: is, siteOf: siteAfter },
    ] as const
    const clients = census.of(...sided)
    const bodies: KindMoves[] = []
    for (const [type, family] of TYPES) {
      if (!hasFamily(was, family) && !hasFamily(is, family)) continue
      const moves = new ServiceMoves(...sided, family)
      if (!clients.anyMove(moves)) continue
      const { by, sums, movedByCountry, queriesAtMost } = clients.weighBriefly(moves, recent?.get(was.name))
      const { units: _, ...shares } = sums.print((site) => sites.name(site))
      const countries = [...movedByCountry()]
        .map(([country, share]) => ({ country, share }))
        .filter(({ share }) => share > 0)
        .sort((a, b) => b.share - a.share)
        .slice(0, COUNTRIES_MAX)
      const body = { types: [type], by, ...shares, countries, queriesAtMost }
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
    return byKind.get(kind)!.map(({ queriesAtMost, ...moves }) => ({
      queriesAtMost,
      body: { service: was.name, serviceAfter: is.name, ...moves },
      part: moves.types[0] === 'A' || !hasFamily(was, 'ipv4') ? part : 0,
    }))
  })
  return all.sort((a, b) => b.body.moved - a.body.moved)
}

type KindMoves = Omit<PlannedMoveBody, 'service' | 'serviceAfter'> & Pick<ServiceMovement, 'queriesAtMost'>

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
