import {
  type Check,
  hasRoles,
  isStale,
  isUnready,
  isUpState,
  switchoverMs,
  TargetState,
  unmarked,
  upForMs,
} from '@windrose/health'
import type { Override } from '@windrose/overrides'
import { setHealth } from '@windrose/steering'
import { addMs, earlierOf, type LivedTime, type Moment, maxOf, minOf, NO_END, type WallTime } from '@windrose/system'
import { type EndpointIndex, type IndexedEndpoint, stateOn } from '../table/endpoint-index.ts'
import { lacksContact } from '../votes/contact.ts'
import { isPassiveOn } from '../votes/passive-votes.ts'
import type { StepVotes } from '../votes/tally.ts'
import { endpointCell, rampLengthMs } from './endpoint-cell.ts'
import type { FirstFailures } from './first-failures.ts'
import { avoidedUntil, type EndpointRecord, memoryIn } from './records/endpoint-record.ts'
import { GLOBAL, returnsAt } from './records/pool-record.ts'

/** The data that the table is computed from. */
export interface VerdictInputs extends StepVotes, Moment {
  readonly overrides: readonly Override[]
  /** Overrides that begin later. When they change, `overrides` is a new list, too. */
  readonly planned: readonly Override[]
}

/** The record and the overrides of one endpoint, which give its health together with the present votes. */
export interface EndpointFacts {
  readonly record: EndpointRecord
  readonly override: Override | undefined
  readonly planned: readonly Override[]
  readonly failures: FirstFailures
  /** Whether its pool shares the clients of others. */
  readonly isSharing: boolean
}

/** Writes all views of an endpoint. From `dueAt` on, time alone may have changed them. */
export function writeEndpoint(
  endpointIndex: EndpointIndex,
  endpoint: IndexedEndpoint,
  { states, passive, seenUp, hasFailed, contact, now, timeMs }: VerdictInputs,
  { record, override, planned, failures, isSharing }: EndpointFacts,
): { readonly isNew: boolean; readonly dueAt: LivedTime } {
  const { configuration, targets } = endpointIndex
  const { health } = endpointIndex.table
  const { counting } = endpoint
  const isCut = lacksContact(contact)
  const isKept = counting.every((i) => states[0]![i] !== TargetState.none || targets[i]!.check.withoutData === 'keep')
  // Passing checks dispute the report of a source, which may be gone. So the endpoint is still preferred to a dead one.
  const probed =
    isUnready(endpoint.rule) && counting.length > 0 ? { ...endpoint, rule: unmarked(endpoint.rule) } : endpoint
  // The disk may be old: one failed probe outweighs it. But that must not move clients past the wait of a manual failover (H14).
  const mayContradict = !isCut && !configuration.endpoints[endpoint.index]!.manualFailback
  let isNew = false
  let dueAt = NO_END
  let changesInMs = Number.POSITIVE_INFINITY
  for (const [view, name] of [GLOBAL, ...health.vantages].entries()) {
    const row = states[view]!
    const memory = memoryIn(record, name)
    let stability = Number.POSITIVE_INFINITY
    for (const i of counting) {
      const { id, check } = targets[i]!
      const failingMs = row[i] === TargetState.failing ? failures.lastedMs(id, now) : Number.POSITIVE_INFINITY
      stability = Math.min(stability, steadySeconds(check, row[i]!, failingMs))
      // The next probe can change a role.
      if (hasRoles(check)) stability = Math.min(stability, check.intervalMs / 1000)
      dueAt = earlierOf(dueAt, addMs(now, shrinksInMs(check, failingMs)))
    }
    const state = stateOn(endpoint, row)
    const { rampMs } = configuration.health
    const isContradicted =
      memory.isRecalled && mayContradict && (memory.isContradicted === true || counting.some(hasFailed))
    const isUnconfirmed = state === TargetState.none && (isContradicted || (isStale(memory, now) && !isKept))
    // `AbsentEndpoints` has found that such an "up" is outdated.
    const isSeenUp = !isUpState(state) && isUpState(stateOn(probed, seenUp)) && record.absence !== 'provisional'
    const written = endpointCell({
      state,
      memory,
      isCut,
      isUnready: isUnready(endpoint.rule),
      isSeenUp,
      isUnconfirmed,
      isAbsent: record.absence !== undefined,
      response: record.response,
      // The clients of a vantage with a view get what that vantage sees.
      isUnreached: record.unreachedFrom?.some((vantage) => view === 0 || vantage === name) === true,
      isOutranked: record.isOutranked,
      failsOverAt: record.pool[record.family].failover?.at,
      isPassive: isPassiveOn(endpoint, row, passive[view]!),
      awaitsSuccessorUntil:
        memory.steppedDownAt === undefined
          ? undefined
          : addMs(memory.steppedDownAt, longestSwitchoverMs(endpointIndex, endpoint)),
      poolSettlesAt: () => addMs(returnsAt(record.pool[record.family].falls?.get(name)), rampLengthMs(rampMs)),
      avoidedUntil: avoidedUntil(record),
      shed: record.pool[record.family].move.to,
      isSharing,
      stability,
      override,
      rampMs,
      isNewcomer: (record.warmBefore ?? 0) > 0,
      now,
    })
    if (setHealth(health, endpoint.index, written.cell, view)) isNew = true
    dueAt = earlierOf(dueAt, written.dueAt)
    changesInMs = Math.min(changesInMs, written.changesInMs)
  }
  const starts = planned.flatMap(({ startsAt }) => startsAt ?? [])
  const at = Math.min(timeMs + changesInMs, override?.expiresAt ?? Number.POSITIVE_INFINITY, minOf(starts))
  const known = health.changesAt[endpoint.index]!
  // Rounded up to whole seconds, with a tolerance of 5 ms: LivedClock and the time of day are read one after the other.
  if (known !== at && !(Math.abs(known - 500 - at) <= 505)) {
    isNew = true
    health.changesAt[endpoint.index] = Math.ceil(at / 1000) * 1000
  }
  return { isNew, dueAt }
}

function longestSwitchoverMs({ targets }: EndpointIndex, { counting }: IndexedEndpoint): number {
  return maxOf([
    0,
    ...counting
      .map((i) => targets[i]!.check)
      .filter(hasRoles)
      .map(switchoverMs),
  ])
}

/** Seconds before probes can change a result; 0 if there is none. `failingMs` is the time since the first failure. */
function steadySeconds(check: Check, state: number, failingMs: number): number {
  const { intervalMs, fastIntervalMs = intervalMs, fall, rise, downAfterMs } = check
  if (state === TargetState.up) return upForMs(check) / 1000
  if (state === TargetState.down) return (intervalMs * rise) / 1000
  if (state !== TargetState.failing) return 0
  if (downAfterMs !== undefined) return Math.max(0, downAfterMs - check.timeoutMs - failingMs) / 1000
  const probesLeft = fall - 1 - Math.floor(failingMs / fastIntervalMs)
  return (Math.max(1, probesLeft) * fastIntervalMs) / 1000
}

/** The TTL of a failing endpoint shrinks with time. Returns the milliseconds until `steadySeconds` may lose a whole second. */
function shrinksInMs(check: Check, failingMs: number): number {
  const { intervalMs, fastIntervalMs = intervalMs, downAfterMs, timeoutMs } = check
  if (!Number.isFinite(failingMs)) return Number.POSITIVE_INFINITY
  if (downAfterMs === undefined) return fastIntervalMs - (failingMs % fastIntervalMs)
  const leftMs = downAfterMs - timeoutMs - failingMs
  return leftMs > 0 ? leftMs % 1000 : Number.POSITIVE_INFINITY
}

/** Gives the services with a planned change new answers, whose TTL ends before the change. It runs at most twice a second. */
export function watchPlannedChanges(
  { table, configuration }: EndpointIndex,
  timeMs: WallTime,
  moved: Set<number>,
): void {
  const { changesAt, seenAt } = table.health
  if (seenAt === undefined || Math.abs(timeMs - seenAt[0]!) < 500) return
  seenAt[0] = timeMs
  for (let i = 0; i < changesAt.length; i++) {
    if (changesAt[i] === Number.POSITIVE_INFINITY) continue
    const seconds = (changesAt[i]! - timeMs) / 1000
    for (const service of configuration.endpoints[i]!.servedBy) {
      // Begin a little before the longest TTL: from then on the TTL has to be shorter.
      if (seconds > 0 && seconds < configuration.services[service]!.ttl.max + 5) moved.add(service)
    }
  }
}
