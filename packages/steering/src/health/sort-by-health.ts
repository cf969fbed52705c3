import type { Endpoint } from '../service.ts'
import {
  BY_TEAM,
  cellAt,
  cellOpenPercent,
  cellResult,
  DISPUTED,
  DRAINED,
  FLAPPING,
  FORCED,
  type HealthTable,
  isAbsentCell,
  isHeldCell,
  isLivingCell,
  isPassiveCell,
  isRespondingCell,
  isUnreachedCell,
  isUnreadyCell,
  keepsClients,
  REJOINED,
  Verdict,
  WARMING,
} from './health-table.ts'

/** Endpoints by rank, the best first. The present result decides; the past only orders endpoints with the same result. */
export interface ByHealth {
  readonly up: readonly Endpoint[]
  /** Up now, but it has fallen repeatedly. */
  readonly flapping: readonly Endpoint[]
  /** Not probed yet, or stale, or up only for a minority because most vantages have never reached it. */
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

export const NOBODY: readonly Endpoint[] = []
export const NOTHING: ByHealth = {
  up: NOBODY,
  flapping: NOBODY,
  unknown: NOBODY,
  disputed: NOBODY,
  passive: NOBODY,
  down: NOBODY,
  unreachable: NOBODY,
  living: NOBODY,
  responding: NOBODY,
  neverUp: NOBODY,
  unready: NOBODY,
}

export function allOf(sorted: ByHealth): readonly Endpoint[] {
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
export interface Sorted {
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
  /** Manual failback has drained the pool. */
  readonly isHeld: boolean
  /** The pool has failed, but its manual failover is pending. */
  readonly isPending: boolean
}

/** How to read the cells of a pool. */
export interface Reading {
  readonly view: number
  readonly health: HealthTable
  /** Recovered endpoints whose ramp is at most this percentage still count as down. */
  readonly ramped: number
  /** The same for new endpoints, which count as unknown. */
  readonly warmed: number
  /** Whether the endpoints of `Sorted.reserve` count as up. */
  readonly usesReserve: boolean
  /** The flags that do not count. */
  readonly ignored: number
}

export function sortByHealth(candidates: readonly Endpoint[], reading: Reading): Sorted {
  const { view, health, ramped, warmed, usesReserve, ignored } = reading
  const considered: Endpoint[] = []
  const sorted = { inService: NOTHING, standby: NOTHING, drained: NOTHING, drainedByTeam: NOTHING }
  const forcedDown: Endpoint[] = []
  let reserve = 0
  let isHeld = false
  let isPending = false
  for (const endpoint of candidates) {
    const cell = cellAt(health, view, endpoint.index) & ~ignored
    if ((cell & FORCED) !== 0 && cellResult(cell) === Verdict.down) {
      forcedDown.push(endpoint)
      continue
    }
    const place = (cell & DRAINED) !== 0 ? 'drained' : endpoint.standby === true ? 'standby' : 'inService'
    const rank = rankOf(cell, (cell & WARMING) === 0 ? ramped : warmed)
    const isRejoined = cellResult(cell) === Verdict.up && (cell & REJOINED) !== 0 && !isUnreachedCell(cell)
    const isReserve = place === 'inService' && rank !== 'up' && isRejoined
    if (isReserve && !usesReserve) reserve += endpoint.weight
    if (place === 'inService') considered.push(endpoint)
    isHeld ||= isHeldCell(cell)
    isPending ||= keepsClients(cell) && health.failsOverAtOnce !== true
    sorted[place] = withEndpoint(sorted[place], isReserve && usesReserve ? 'up' : rank, endpoint)
    if (place === 'drained' && (cell & BY_TEAM) !== 0)
      sorted.drainedByTeam = withEndpoint(sorted.drainedByTeam, rank, endpoint)
  }
  return { considered, ...sorted, forcedDown, reserve, isHeld, isPending }
}

/** This runs on an answering thread for every class of clients: empty lists are shared, the others grow in place. */
function withEndpoint(sorted: ByHealth, rank: keyof ByHealth, endpoint: Endpoint): ByHealth {
  const own = sorted === NOTHING ? { ...NOTHING } : sorted
  if (own[rank] === NOBODY) (own as Record<keyof ByHealth, readonly Endpoint[]>)[rank] = [endpoint]
  else (own[rank] as Endpoint[]).push(endpoint)
  return own
}

export function rankOf(cell: number, ramped: number): keyof ByHealth {
  switch (cellResult(cell)) {
    case Verdict.up:
      if (isUnreachedCell(cell)) return 'unknown'
      if (cellOpenPercent(cell) > ramped) return 'up'
      if ((cell & FLAPPING) !== 0) return 'flapping'
      return (cell & WARMING) === 0 ? 'down' : 'unknown'
    case Verdict.down:
      if (isPassiveCell(cell)) return 'passive'
      if ((cell & DISPUTED) !== 0) return 'disputed'
      if (isUnreadyCell(cell)) return 'unready'
      return isAbsentCell(cell) ? 'unreachable' : 'down'
    default:
      if (isLivingCell(cell)) return 'living'
      if (isRespondingCell(cell)) return 'responding'
      return isAbsentCell(cell) ? 'neverUp' : 'unknown'
  }
}
