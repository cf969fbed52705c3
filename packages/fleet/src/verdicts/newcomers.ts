import { returnedAt, TargetState } from '@windrose/health'
import type { Endpoint } from '@windrose/steering'
import { elapsedMs, type LivedTime, LONG_AGO } from '@windrose/system'
import type { EndpointIndex } from '../table/endpoint-index.ts'
import { rampLengthMs } from './endpoint-cell.ts'
import type { EndpointRecord } from './records/endpoint-record.ts'

/*
 * A newcomer is an endpoint that a source has added, and that is not warm yet. `health.ramp` runs for it from its first "up".
 *
 * Clients that wait for a newcomer go to the warm endpoints of its pool. So it has no ramp if there were none, and its ramp ends when
 * fewer than half of them are left: then it replaces them.
 */

/** An endpoint in a row that has changed. */
export interface PlacedEndpoint {
  readonly configured: EndpointIndex['configuration']['endpoints'][number]
  readonly record: EndpointRecord
}

/** Ends the warm-up of a new endpoint once its ramp is over. One that has gone down since has the ramp of a recovery instead. */
export function endWarmUp(record: EndpointRecord, rampMs: number, now: LivedTime): void {
  const { memory } = record
  const isOver = memory.verdict === TargetState.up && elapsedMs(memory.turnedAt, now) >= rampLengthMs(rampMs)
  if (isOver || rampMs === 0 || returnedAt(memory) !== LONG_AGO) record.warmBefore = undefined
}

/**
 * Starts and ends the warm-up of new endpoints, after some rows have changed from `were` to `are`. Returns the rows whose ramp has ended by
 * that.
 */
export function followNewcomers(
  { services, health: { rampMs } }: EndpointIndex['configuration'],
  rows: readonly EndpointRecord[],
  { were, are }: Readonly<Record<'were' | 'are', readonly PlacedEndpoint[]>>,
  now: LivedTime,
): readonly number[] {
  if (rampMs === 0) return []
  const gone = new Set(were.map(({ record }) => record))
  const came = new Set(
    are.flatMap(({ record, configured }) => (!gone.delete(record) && configured.isNew ? record : [])),
  )
  const isWarm = (record: EndpointRecord): boolean => {
    if (!came.has(record)) endWarmUp(record, rampMs, now)
    return record.warmBefore === undefined
  }
  const warmGone = Map.groupBy(
    were.filter(({ record, configured }) => gone.has(record) && isWarm(record) && isServing(configured.endpoint)),
    ({ record }) => record.pool,
  )
  for (const record of came) record.warmBefore = 0
  const changed = new Set([...were, ...are].map(({ configured }) => services[configured.service]!))
  const ended: number[] = []
  for (const pool of [...changed].flatMap(({ pools }) => pools)) {
    const serving = pool.endpoints.filter(isServing)
    const warm = serving.filter(({ index }) => isWarm(rows[index]!)).length
    for (const { index } of serving) {
      const record = rows[index]!
      if (came.has(record)) record.warmBefore = warm + (warmGone.get(record.pool)?.length ?? 0)
      if (2 * warm >= (record.warmBefore ?? 0)) continue
      record.warmBefore = 0
      ended.push(index)
    }
  }
  return ended
}

function isServing({ weight, standby }: Endpoint): boolean {
  return weight > 0 && standby !== true
}
