import { FAILING_MS } from '@windrose/snapshot'
import type { HealthView } from './health-view.ts'
import { LAST_RESORT_MS, reserveHealthy } from './last-resort.ts'
import { answeredHeldOf, type ListState } from './list-state.ts'
import { type SourceList, timeAfter } from './source-list.ts'

/*
 * A lease is a duration, which each server counts from the moment when it sees the list. A renewal is a new version of the list,
 * and so begins at `none` again.
 *
 *           start              tick: its time is over              tick: all servers were heard
 *   none ----------> running --------------------------> overdue ---------------------------------> lapsed
 *                       |                                   |      after `endsAt`, or a day is over    ^
 *                       +-----------------------------------+------------------------------------------+
 *                                         lapse: another server has seen it end
 *
 * An overdue list still counts, because its owner may be renewing it at a server that is not heard, or may be unable to reach one.
 * `last-resort.ts` says what becomes of the endpoints of a lapsed list.
 */

/** Something that happens to the lease of a list. */
export type LeaseEvent =
  /** `leftMs` is undefined for a list without a lease. */
  | { readonly kind: 'start'; readonly leftMs: number | undefined }
  /** The owner may have been unable to renew for `silentMs`, and gets that time back. */
  | { readonly kind: 'extend'; readonly silentMs: number }
  /** Time has passed, or verdicts have changed. All servers have been heard since `heardAt`. */
  | { readonly kind: 'tick'; readonly heardAt: number }
  | { readonly kind: 'lapse' }

/** The state of a list after an event of its lease. Returns the same object if the event changes nothing. */
export function stepLease(state: ListState, event: LeaseEvent, health: HealthView): ListState {
  const { list, listed, lease, seenAt } = state
  switch (event.kind) {
    case 'start': {
      if (event.leftMs === undefined || listed.length === 0) return state
      if (event.leftMs <= 0) return { ...state, listed: [] }
      return { ...state, lease: { phase: 'running', endsAt: seenAt + event.leftMs } }
    }
    case 'extend': {
      const endsAt = health.now + Math.min(leaseOf(list) ?? 0, event.silentMs)
      return 'endsAt' in lease && lease.endsAt < endsAt ? { ...state, lease: { ...lease, endsAt } } : state
    }
    case 'tick': {
      if (!('endsAt' in lease) || health.now < overdueAt(state)) return state
      const isOver = lease.endsAt <= event.heardAt || overdueAt(state) + OVERDUE_MS <= health.now
      return isOver ? toLapsed(state, health) : toOverdue(state, lease.endsAt, health)
    }
    case 'lapse':
      return toLapsed(state, health)
  }
}

/** Drops endpoints that stay down. Otherwise machines that are gone would pile up, until the pool is skipped as mostly dead. */
function toOverdue(state: ListState, endsAt: number, health: HealthView): ListState {
  const { list, lease } = state
  const before = lease.phase === 'overdue' ? lease.downSince : undefined
  const downSince = new Map<string, number>()
  const listed = state.listed.filter(({ address }) => {
    if (!health.isDown(list, address)) return true
    const since = before?.get(address) ?? health.now
    if (health.now - since < FAILING_MS) downSince.set(address, since)
    return downSince.has(address)
  })
  const isSame = before?.size === downSince.size && downSince.keys().every((address) => before.has(address))
  return isSame ? state : { ...state, listed, lease: { phase: 'overdue', endsAt, downSince } }
}

/** Marks the list for the other servers. Its grace periods run on. */
function toLapsed(state: ListState, health: HealthView): ListState {
  const reserve = reserveHealthy(state, Math.min(overdueAt(state), health.now), health)
  const lastResort = reserve.map(({ address }) => address)
  return {
    list: { ...state.list, hasLapsed: true, ...(lastResort.length > 0 && { lastResort }) },
    seenAt: state.seenAt,
    lease: { phase: 'lapsed' },
    listed: [],
    held: [...reserve, ...answeredHeldOf(state)],
  }
}

/** The length of the lease of a list in milliseconds; undefined if it has none. */
export function leaseOf(list: SourceList): number | undefined {
  return list.expiresAt === undefined ? undefined : Math.max(0, timeAfter(list, list.expiresAt))
}

/** When a lease would have ended without extensions; Infinity if it is neither running nor overdue. */
export function overdueAt({ list, seenAt, lease }: ListState): number {
  return 'endsAt' in lease ? Math.min(lease.endsAt, seenAt + leaseOf(list)!) : Number.POSITIVE_INFINITY
}

/** How long a lease can be overdue. No endpoint is answered for longer after the end of its lease. */
export const OVERDUE_MS: number = LAST_RESORT_MS
