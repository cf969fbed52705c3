import { findOverflow } from '@windrose/system'
import { answeredOf, FAILING_MS, type HealthView, type HeldEndpoint, type ListState } from './list-state.ts'
import { DAY_MS, SOURCE_LIMITS, type SourceList, timeAfter } from './source-list.ts'

/*
 * Where leases end. A lease is a duration, which each server counts from the moment when it sees it. It ends only when all servers
 * were heard after that: its owner may be renewing it at one that is not, or may be unable to reach it.
 */

/** The length of the lease of a list; undefined if it has none. */
export function leaseOf(list: SourceList): number | undefined {
  return list.expiresAt === undefined ? undefined : Math.max(0, timeAfter(list, list.expiresAt))
}

/**
 * Starts the lease of a list. Release 0.2.0 does not mark leases that have ended, so what it has taken or saved (`isByWall`) is
 * judged by the time of day.
 */
export function startLease(state: ListState, isByWall: boolean, wallMs: number): ListState {
  const { list, listed, seenAt } = state
  if (list.expiresAt === undefined || listed.length === 0) return state
  const leftMs = isByWall ? list.expiresAt - wallMs : leaseOf(list)!
  return leftMs > 0 ? { ...state, endsAt: seenAt + leftMs } : { ...state, listed: [] }
}

/** After a time in which its owner may have been unable to renew it, a lease gives it as long again to do so. */
export function extendLease(state: ListState, silentMs: number, now: number): ListState {
  const { list, endsAt } = state
  const leastEnd = now + Math.min(leaseOf(list) ?? 0, silentMs)
  return endsAt === undefined || endsAt >= leastEnd ? state : { ...state, endsAt: leastEnd }
}

/** When a lease would have ended without extensions; Infinity if none runs. */
export function overdueAt({ list, seenAt, endsAt = Number.POSITIVE_INFINITY }: ListState): number {
  return Number.isFinite(endsAt) ? Math.min(endsAt, seenAt + leaseOf(list)!) : endsAt
}

/** `heardAt`: all servers have been heard since then. */
export function reviewLease(state: ListState, heardAt: number, health: HealthView): ListState {
  const { endsAt } = state
  const overdue = overdueAt(state)
  if (overdue > health.now) return state
  if (endsAt! <= heardAt || overdue + OVERDUE_MS <= health.now) return lapse(state, health)
  return dropDead(state, health)
}

/** Without this, machines that are gone would pile up in an overdue list, until the pool is skipped as mostly dead. */
function dropDead(state: ListState, health: HealthView): ListState {
  const { list, listed, failedAt: before } = state
  const down = listed.flatMap(({ address }): [string, number][] =>
    health.isDown(list, address) ? [[address, before?.get(address) ?? health.now]] : [],
  )
  const failedAt = new Map(down.filter(([, since]) => health.now - since < FAILING_MS))
  if (failedAt.size < down.length) {
    const living = listed.filter(({ address }) => failedAt.has(address) || !health.isDown(list, address))
    return { ...state, listed: living, failedAt }
  }
  const isSame = failedAt.size === (before?.size ?? 0) && down.every(([address]) => before?.has(address))
  return isSame ? state : { ...state, failedAt }
}

/** Ends a lease. Its endpoints that pass a check are kept as a last resort, and grace periods run on. */
export function lapse(state: ListState, health: HealthView): ListState {
  const { list, seenAt, listed } = state
  const until = Math.min(overdueAt(state), health.now) + OVERDUE_MS
  const held = [...listed, ...answeredOf(state)].flatMap((one): HeldEndpoint[] => {
    if ('why' in one) return [one]
    const { address, weight } = one
    if (!health.hasChecks(list, address) || !health.isHealthy(list, address)) return []
    return [{ address, ...(weight !== undefined && { weight }), why: 'lapsed', until }]
  })
  const lastResort = held.flatMap(({ address, why }) => (why === 'lapsed' ? address : []))
  return { list: { ...list, hasLapsed: true, ...(lastResort.length > 0 && { lastResort }) }, seenAt, listed: [], held }
}

/** The last resort of a list that had lapsed before this server first saw it. Only the time of day can tell how long ago. */
export function inheritLastResort(
  { endpoints, lastResort = [], expiresAt = 0 }: SourceList,
  now: number,
  wallMs: number,
): readonly HeldEndpoint[] {
  const until = now + OVERDUE_MS - Math.max(0, wallMs - expiresAt)
  const addresses = new Set(lastResort)
  return endpoints.flatMap(({ heldUntil: _, ...one }) =>
    addresses.has(one.address) ? { ...one, why: 'lapsed', until } : [],
  )
}

/** No endpoint is answered for longer after the end of its lease. */
export const OVERDUE_MS: number = DAY_MS

/** The lapsed lists, and overdue ones without endpoints, past the limit: the oldest of the authors that have the most. A list stays whole, so all its endpoints count. */
export function findExcessLapsed(states: readonly ListState[]): Iterable<ListState> {
  const lapsed = states.filter(
    ({ list, listed, endsAt, held }) =>
      listed.length === 0 && (list.hasLapsed ? held.length > 0 : endsAt !== undefined),
  )
  const sizeOf = ({ list }: ListState): number => list.endpoints.length
  if (lapsed.reduce((sum, one) => sum + sizeOf(one), 0) <= SOURCE_LIMITS.lapsedEndpoints) return []
  return findOverflow(
    lapsed.sort((a, b) => b.seenAt - a.seenAt),
    SOURCE_LIMITS.lapsedEndpoints,
    ({ list }) => list.author,
    sizeOf,
  )
}
