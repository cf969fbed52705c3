import type { Endpoint } from '../service.ts'
import type { EndpointHealth } from './endpoint-health.ts'
import { isDrained, isForcedDown, isOnHold } from './endpoint-health.ts'
import type { HealthTable } from './health-table.ts'
import { healthOf } from './health-table.ts'

/** Endpoints by rank, the best first. The present result decides; the past only orders endpoints with the same result. */
export interface ByHealth {
  readonly up: readonly Endpoint[]
  /** Up now, but it has fallen repeatedly. */
  readonly flapping: readonly Endpoint[]
  /** Not probed yet, or stale, or up only for a minority because most outside vantages have never reached it. */
  readonly unknown: readonly Endpoint[]
  /** Down by the votes, although some place sees it up. */
  readonly disputed: readonly Endpoint[]
  /** Alive, but it leaves the work to another one. */
  readonly passive: readonly Endpoint[]
  readonly down: readonly Endpoint[]
  /** Down, and it sends no packet back, although other endpoints did. */
  readonly unreachable: readonly Endpoint[]
  /** It has failed every probe, but it shows a sign of life, such as a redirect. */
  readonly living: readonly Endpoint[]
  /** It has failed every probe, but it responds with another error, such as 5xx. */
  readonly responding: readonly Endpoint[]
  /** It has failed every probe, and does not respond. */
  readonly neverUp: readonly Endpoint[]
  /** Its source reports that it cannot serve, while a ready endpoint only fails its checks. */
  readonly unready: readonly Endpoint[]
}

/** The shared empty list of endpoints. */
export const NO_ENDPOINTS: readonly Endpoint[] = []
/** A `ByHealth` without endpoints. */
export const EMPTY_BY_HEALTH: ByHealth = {
  up: NO_ENDPOINTS,
  flapping: NO_ENDPOINTS,
  unknown: NO_ENDPOINTS,
  disputed: NO_ENDPOINTS,
  passive: NO_ENDPOINTS,
  down: NO_ENDPOINTS,
  unreachable: NO_ENDPOINTS,
  living: NO_ENDPOINTS,
  responding: NO_ENDPOINTS,
  neverUp: NO_ENDPOINTS,
  unready: NO_ENDPOINTS,
}

/** All endpoints of a `ByHealth`, the best rank first. */
export function endpointsByRank(sorted: ByHealth): readonly Endpoint[] {
  const { up, flapping, unknown, disputed, passive, down, unreachable, living, responding, neverUp, unready } = sorted
  return up.concat(flapping, unknown, disputed, passive, down, unreachable, living, responding, neverUp, unready)
}

/** The number of endpoints that have failed every probe. */
export function countNeverUp({ living, responding, neverUp }: ByHealth): number {
  return living.length + responding.length + neverUp.length
}

/**
 * The candidates of a pool. Each is in exactly one of these places:
 *
 *   forced down ....... forcedDown   never served: an operator said so
 *   drained ........... drained      served only when nothing else is up, flapping or unknown
 *   on standby ........ standby      served only when no other is up
 *   any other ......... inService    by its health; only these make the pool ok or failed
 */
export interface SortedCandidates {
  /** All that are in service. */
  readonly considered: readonly Endpoint[]
  readonly inService: ByHealth
  readonly standby: ByHealth
  readonly drained: ByHealth
  /** The part of `drained` that only a team has drained. */
  readonly drainedByTeam: ByHealth
  readonly forcedDown: readonly Endpoint[]
  /** The weight of the rejoined endpoints in service that do not count as up, because they flap or have a ramp. */
  readonly reserve: number
  /** Whether manual failback has drained the pool. */
  readonly isHeld: boolean
  /** Whether the pool has failed, but its manual failover is pending. */
  readonly isPending: boolean
}

/** How to read the cells of a pool. */
export interface HealthReadOptions {
  readonly view: number
  readonly health: HealthTable
  /** Recovered endpoints whose ramp is at most this percentage still count as down. */
  readonly ramped: number
  /** The same for new endpoints, which count as unknown. */
  readonly warmed: number
  /** Whether the endpoints of `SortedCandidates.reserve` count as up. */
  readonly usesReserve: boolean
  /** Whether endpoints that are up count as up, whatever their limits. */
  readonly ignoresLimits?: boolean
  readonly ignoresDrains?: boolean
}

/** Sorts the candidates of a pool by their health in one view. */
export function sortByHealth(candidates: readonly Endpoint[], reading: HealthReadOptions): SortedCandidates {
  const { view, health, ramped, warmed, usesReserve, ignoresLimits, ignoresDrains } = reading
  const considered: Endpoint[] = []
  const sorted = {
    inService: EMPTY_BY_HEALTH,
    standby: EMPTY_BY_HEALTH,
    drained: EMPTY_BY_HEALTH,
    drainedByTeam: EMPTY_BY_HEALTH,
  }
  const forcedDown: Endpoint[] = []
  let reserve = 0
  let isHeld = false
  let isPending = false
  for (const endpoint of candidates) {
    const cell = healthOf(health, endpoint.index, view)
    if (isForcedDown(cell)) {
      forcedDown.push(endpoint)
      continue
    }
    const isOut = !ignoresDrains && isDrained(cell)
    const place = isOut ? 'drained' : endpoint.standby === true ? 'standby' : 'inService'
    const isUp = cell.state === 'up' && !cell.isUnreached
    const rank = isUp && ignoresLimits ? 'up' : healthRank(cell, ramped, warmed)
    const isReserve = place === 'inService' && rank !== 'up' && isUp && cell.isRejoined
    if (isReserve && !usesReserve) reserve += endpoint.weight
    if (place === 'inService') considered.push(endpoint)
    isHeld ||= isOut && isOnHold(cell)
    isPending ||= cell.state === 'down' && cell.isFailoverPending && !isOut && health.failsOverAtOnce !== true
    sorted[place] = withEndpoint(sorted[place], isReserve && usesReserve ? 'up' : rank, endpoint)
    if (isOut && cell.drain?.owner === 'team') sorted.drainedByTeam = withEndpoint(sorted.drainedByTeam, rank, endpoint)
  }
  return { considered, ...sorted, forcedDown, reserve, isHeld, isPending }
}

/**
 * Adds an endpoint to a rank. This runs on an answering thread for every class of clients: empty lists are shared, the others grow in
 * place.
 */
function withEndpoint(sorted: ByHealth, rank: keyof ByHealth, endpoint: Endpoint): ByHealth {
  const own = sorted === EMPTY_BY_HEALTH ? { ...EMPTY_BY_HEALTH } : sorted
  if (own[rank] === NO_ENDPOINTS) (own as Record<keyof ByHealth, readonly Endpoint[]>)[rank] = [endpoint]
  else (own[rank] as Endpoint[]).push(endpoint)
  return own
}

/** The rank of a cell. An endpoint whose limit is at most `ramped` percent, or `warmed` for a new one, does not rank as up yet. */
export function healthRank(cell: EndpointHealth, ramped: number, warmed: number = ramped): keyof ByHealth {
  switch (cell.state) {
    case 'up': {
      const { limit } = cell
      if (cell.isUnreached) return 'unknown'
      if (limit === undefined || limit.percent > (limit.reason === 'warming' ? warmed : ramped)) return 'up'
      return RANKS_BY_LIMIT[limit.reason]
    }
    case 'passive':
      return 'passive'
    case 'down':
      return cell.isDisputed ? 'disputed' : cell.isOutranked ? 'unready' : cell.isSilent ? 'unreachable' : 'down'
    case 'unknown':
      return cell.failsWith === undefined ? 'unknown' : RANKS_BY_FAILURE[cell.failsWith]
  }
}

const RANKS_BY_LIMIT = { flapping: 'flapping', shedding: 'flapping', warming: 'unknown', recovering: 'down' } as const
const RANKS_BY_FAILURE = { life: 'living', error: 'responding', silence: 'neverUp' } as const
