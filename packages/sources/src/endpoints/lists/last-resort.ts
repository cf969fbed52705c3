import { findOverflow } from '@windrose/system'
import type { HealthView } from './health-view.ts'
import { type HeldEndpoint, type ListState, timeFailure } from './list-state.ts'
import { DAY_MS, remainsOf, SOURCE_LIMITS, type SourceList } from './source-list.ts'

/*
 * The healthy endpoints of a lapsed list are remembered for a day, in case only the renewals have failed.
 *
 *            some client needs it                       not healthy for five minutes
 *   reserve --------------------------> lastResort ------------------------------------> gone
 *           <--------------------------
 *             no client needs it
 */

/** How long after the end of its lease an endpoint can be a last resort. */
export const LAST_RESORT_MS: number = DAY_MS

/**
 * Returns the healthy endpoints that are kept as a last resort after a lease has ended at `endedAt`. Those without a check are dropped,
 * because nothing would show that they are gone.
 */
export function reserveHealthy({ list, listed }: ListState, endedAt: number, health: HealthView): HeldEndpoint[] {
  const until = endedAt + LAST_RESORT_MS
  return listed
    .filter(({ address }) => health.hasChecks(list, address) && health.isHealthy(list, address))
    .map((endpoint) => ({ ...remainsOf(endpoint), hold: 'reserve', until }))
}

/** The reserve of a list that had lapsed before this server first saw it. Only the time of day can tell how long ago. */
export function inheritReserve(
  { endpoints, lastResort = [], expiresAt = 0 }: SourceList,
  now: number,
  wallMs: number,
): readonly HeldEndpoint[] {
  const until = now + LAST_RESORT_MS - Math.max(0, wallMs - expiresAt)
  const addresses = new Set(lastResort)
  return endpoints.flatMap(({ heldUntil: _, ...endpoint }) =>
    addresses.has(endpoint.address) ? { ...endpoint, hold: 'reserve', until } : [],
  )
}

/** The next state of an endpoint of a lapsed list: the same object if nothing changes, and undefined if it goes. */
export function stepLastResort(
  endpoint: HeldEndpoint,
  { list }: ListState,
  health: HealthView,
): HeldEndpoint | undefined {
  if (!health.hasVerdicts) return endpoint
  const hold = health.isNeeded(list, endpoint.address) ? 'lastResort' : 'reserve'
  const isFailing = hold === 'lastResort' && !health.isHealthy(list, endpoint.address)
  return timeFailure(hold === endpoint.hold ? endpoint : { ...endpoint, hold }, isFailing, health.now)
}

/**
 * The lists to give up because too many endpoints have lapsed: the oldest lists of the authors that have the most. Overdue lists
 * whose endpoints are all gone count too. A list is stored as a whole, so it counts with all its endpoints.
 */
export function findExcessLapsed(states: readonly ListState[]): Iterable<ListState> {
  const lapsed = states.filter(({ listed, lease, held }) =>
    lease.phase === 'lapsed' ? held.length > 0 : lease.phase !== 'none' && listed.length === 0,
  )
  const sizeOf = ({ list }: ListState): number => list.endpoints.length
  if (lapsed.reduce((sum, state) => sum + sizeOf(state), 0) <= SOURCE_LIMITS.lapsedEndpoints) return []
  return findOverflow(
    lapsed.sort((a, b) => b.seenAt - a.seenAt),
    SOURCE_LIMITS.lapsedEndpoints,
    ({ list }) => list.author,
    sizeOf,
  )
}
