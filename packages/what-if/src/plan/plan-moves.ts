import { isDeepStrictEqual } from 'node:util'
import type { PlannedMoveBody } from '@windrose/api'
import type { Service } from '@windrose/steering'
import type { RecentByService } from '../compare-states.ts'
import type { Side } from '../side.ts'
import type { Census } from '../simulate/census.ts'
import { ServiceKinds } from '../simulate/service-kinds.ts'
import { ServiceMoves } from '../simulate/service-moves.ts'
import { SiteNumbers } from '../simulate/site-numbers.ts'
import { answerableFamilies, canDiffer, distinctPairs, hasEndpointOfFamily } from './compared-pairs.ts'
import type { SteeredPair } from './plan-names.ts'

/** The moves of a service's clients, and the part of its names that they concern. */
export interface ServiceMovement {
  readonly body: PlannedMoveBody
  readonly part: number
  /** The share of recent queries that may move, as in `WeighedMoves`. */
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
  const siteBefore = sites.reader(before.configuration)
  const siteAfter = sites.reader(after.configuration)
  const movesOf = (was: Service, is: Service): readonly KindMoves[] => {
    const sided = [
      { side: before, service: was, siteOf: siteBefore },
      { side: after, service: is, siteOf: siteAfter },
    ] as const
    const clients = census.of(...sided)
    const bodies: KindMoves[] = []
    for (const [type, family] of answerableFamilies(was, is)) {
      const moves = new ServiceMoves(...sided, family)
      if (!clients.anyMove(moves)) continue
      const { by, sums, movedByCountry, queriesAtMost } = clients.weighBriefly(moves, recent?.get(was.name))
      const { units: _, ...shares } = sums.toBody((site) => sites.name(site))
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
    return byKind
      .getOrInsertComputed(kind, () => movesOf(was, is))
      .map(({ queriesAtMost, ...moves }) => ({
        queriesAtMost,
        body: { service: was.name, serviceAfter: is.name, ...moves },
        part: moves.types[0] === 'A' || !hasEndpointOfFamily(was, 'ipv4') ? part : 0,
      }))
  })
  return all.sort((a, b) => b.body.moved - a.body.moved)
}

type KindMoves = Omit<PlannedMoveBody, 'service' | 'serviceAfter'> & Pick<ServiceMovement, 'queriesAtMost'>

const COUNTRIES_MAX = 5
