import { FAMILIES } from '@windrose/guarantees'
import { isUpState, TargetState, updateMemory } from '@windrose/health'
import type { EndpointHealth } from '@windrose/steering'
import {
  allSteps,
  type Endpoint,
  type Family,
  type HealthTable,
  healthOf,
  isCandidate,
  isNeverUp,
  isOnHold,
  isWorking,
  poolFailure,
  presentPoolState,
  type Service,
} from '@windrose/steering'
import { type LivedTime, NO_END, trueUntil } from '@windrose/system'
import { type EndpointRecord, isInMaintenance } from './endpoint-record.ts'
import {
  type FamilyRecord,
  familyFailure,
  GLOBAL,
  type PoolRecord,
  STEADY_MEMORY,
  UNSEEN_FAMILY,
} from './pool-record.ts'

/** The health of one pool's endpoints, after a step has written it. */
export interface PoolSnapshot {
  readonly service: Service
  readonly position: number
  readonly health: HealthTable
  /** The records of all endpoints, by row. */
  readonly rows: readonly EndpointRecord[]
  readonly now: LivedTime
}

type PresentState = ReturnType<typeof presentPoolState>

/** Decides whether a pool has failed, has served, and is excused. `isFirst` is true in the first step of a configuration. */
export function updatePool(record: PoolRecord, snapshot: PoolSnapshot, isFirst: boolean): void {
  const { service, position, health, rows, now } = snapshot
  const pool = service.pools[position]!
  const present = FAMILIES.map((family) => presentPoolState({ service, family, view: 0, health }, position))
  for (const [i, family] of FAMILIES.entries())
    record[family] = nextFamily(record[family], present[i], family, snapshot)

  const families = [record.ipv4, record.ipv6]
  const failure = poolFailure(pool, families.map(familyFailure))
  record.failure = failure === 'small' && (isFirst || record.failure === 'undersized') ? 'undersized' : failure
  const isUnknown = present.every((state) => state === undefined) || families.some(({ state }) => state === 'open')
  record.unknownUntil = trueUntil(isUnknown, record.unknownUntil, now)

  const weighted = pool.endpoints.filter(({ weight }) => weight > 0)
  const isKeptOut = isNonEmptyAndEvery(weighted, ({ index }) => rows[index]!.keptOutUntil === NO_END)
  record.keptOutUntil = trueUntil(isKeptOut, record.keptOutUntil, now)
  const dead = weighted.filter(({ index }) => healthOf(health, index).state === 'down')
  record.isInMaintenance = isNonEmptyAndEvery(dead, ({ index }) => isInMaintenance(rows[index]!))
}

function nextFamily(before: FamilyRecord, present: PresentState, family: Family, snapshot: PoolSnapshot): FamilyRecord {
  const { health, rows, now } = snapshot
  const candidates = candidatesOf(snapshot, family)
  if (candidates.length === 0 && before.state === 'empty') return before
  const hasOnlyOther = candidates.length === 0 && snapshot.service.pools[snapshot.position]!.endpoints.length > 0
  if (hasOnlyOther && before === UNSEEN_FAMILY) return NEVER_LISTED
  const cells = candidates.map(({ index }) => healthOf(health, index))
  const best = bestOf(cells)
  const state = candidates.length === 0 ? 'empty' : nextState(before, present, best)
  const serves = cells.some((cell) => cell.state === 'up')
  const passing = candidates.filter(({ index }) => isUpState(rows[index]!.memory.verdict))
  const isForced = ({ index }: Endpoint): boolean => healthOf(health, index).isForced
  return {
    ...before,
    state,
    since: state === before.state ? before.since : now,
    okUntil: trueUntil(state === 'ok', before.okUntil, now),
    servedUntil: trueUntil(serves, before.servedUntil, now),
    wasForcedDown: !serves && (before.servedUntil === NO_END ? passing.some(isForced) : before.wasForcedDown),
    best,
    passesChecks: passing.length > 0,
  }
}

/** The next state of a family. A source may list the first endpoints of a pool before they are ready. */
function nextState(before: FamilyRecord, present: PresentState, best: FamilyRecord['best']): FamilyRecord['state'] {
  const wasStarting = before.state === 'empty' || before.state === 'starting'
  const hasLostAll = before.best === 'alive' && best !== 'alive'
  return wasStarting && present !== 'ok' && !hasLostAll ? 'starting' : (present ?? 'open')
}

function bestOf(cells: readonly EndpointHealth[]): FamilyRecord['best'] {
  if (cells.some(isWorking)) return 'alive'
  return isNonEmptyAndEvery(cells, isNeverUp) ? 'never up' : 'not up'
}

/** Counts that a pool has gone down or come back, in each view. Returns the endpoints whose health may change by that. */
export function countFalls(
  record: PoolRecord,
  snapshot: PoolSnapshot,
  hasManualFailback: boolean,
): readonly Endpoint[] {
  const { service, position, health, now } = snapshot
  const isHarmless = hasManualFailback && !mayHaveLostClients(snapshot)
  return FAMILIES.flatMap((family) => {
    const before = record[family]
    for (const [view, name] of [GLOBAL, ...health.vantages].entries()) {
      const { falls } = record[family]
      const state = presentPoolState({ service, family, view, health }, position)
      const memory = falls?.get(name) ?? STEADY_MEMORY
      const result = state === 'ok' ? TargetState.up : TargetState.down
      if (state === undefined || result === memory.verdict || (isHarmless && view === 0 && state !== 'ok')) continue
      record[family] = { ...before, falls: new Map(falls).set(name, updateMemory(memory, result, now)) }
    }
    return record[family] === before ? [] : candidatesOf(snapshot, family)
  })
}

/** Whether a pool with manual failback may have lost clients. If a later tier had taken them, it would be held. */
function mayHaveLostClients({ service: { pools, steps }, position, health }: PoolSnapshot): boolean {
  if (pools[position]!.endpoints.some(({ index }) => isOnHold(healthOf(health, index)))) return true
  const tiers = allSteps(steps).flatMap((step) => (step.kind === 'failover' ? step.tiers : []))
  return tiers.some((tier) => tier.length > 1 && tier.includes(position))
}

function candidatesOf({ service, position }: PoolSnapshot, family: Family): readonly Endpoint[] {
  return service.pools[position]!.endpoints.filter((endpoint) => isCandidate(endpoint, family))
}

/** Unlike `every`, this is false for an empty list. */
function isNonEmptyAndEvery<T>(some: readonly T[], holds: (element: T) => boolean): boolean {
  return some.length > 0 && some.every(holds)
}

/** Most pools have only one family, so the records of the other share this object. */
const NEVER_LISTED: FamilyRecord = { ...UNSEEN_FAMILY, state: 'empty' }
