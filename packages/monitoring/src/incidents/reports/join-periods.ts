import { maxOf, minOf } from '@windrose/system'
import { groupOverlapping } from '../overlapping.ts'
import type { Bounds, IncidentPeriod, PoolOutage } from '../periods.ts'

/** The server of one record. */
export interface RecordingServer {
  readonly server: string
  /** The record reaches until this time; Infinity while its server still writes it. */
  readonly recordedUntil: number
  /** When it came back from a stop, a pause or a cut. */
  readonly awayUntil: readonly number[]
}

/** A period in the record of one server. */
export type RecordedPeriod<Period extends IncidentPeriod> = Period & RecordingServer

/** One period as all servers have seen it. */
export interface JoinedPeriod<Period extends IncidentPeriod> {
  readonly seen: readonly RecordedPeriod<Period>[]
  readonly began: Bounds
  /** Null while it lasts. */
  readonly ended: Bounds | null
}

/** Joins the periods of several servers that are the same event. A server that has missed a part of it has wide bounds there. */
export function joinPeriods<Period extends IncidentPeriod>(
  periods: readonly RecordedPeriod<Period>[],
): readonly JoinedPeriod<Period>[] {
  const spanOf = (period: RecordedPeriod<Period> & Pick<PoolOutage, 'isUnreliable'>): [number, number] => {
    const { began, seenAt, ended, recordedUntil, isUnreliable } = period
    // One server may see the end of a short period before another sees its start.
    const from = Math.max(began.earliest ?? began.latest!, began.latest! - APART_MS)
    if (ended === undefined) return [from, recordedUntil]
    if (isUnreliable) return [from, ended.latest!]
    // A server that returns after hours knows only that the end was some time before.
    return [from, Math.max(seenAt, ended.earliest === began.latest ? seenAt : ended.latest!)]
  }
  return groupOverlapping(periods, spanOf).map((group) => {
    const seen = widenLate(group)
    const byServer = [...Map.groupBy(seen, ({ server }) => server).values()]
    return {
      seen,
      began: narrow(byServer.map(([first]) => first!.began)),
      ended: endOf(byServer.map((own) => own.at(-1)!)),
    }
  })
}

const APART_MS = 5000

/** A server that came back after the verdict of another has not watched the beginning, however late it noticed the failure. */
function widenLate<Period extends IncidentPeriod>(
  group: readonly RecordedPeriod<Period>[],
): readonly RecordedPeriod<Period>[] {
  const firstAt = minOf(group.map(({ seenAt }) => seenAt))
  return group.map((period) =>
    period.awayUntil.some((time) => time > firstAt && time <= period.seenAt)
      ? { ...period, began: { ...period.began, earliest: null } }
      : period,
  )
}

function endOf(periods: readonly RecordedPeriod<IncidentPeriod>[]): Bounds | null {
  const ends = periods.flatMap(({ ended, lastedUntil = 0 }) =>
    ended === undefined ? [] : { ...ended, earliest: Math.min(ended.latest!, Math.max(ended.earliest!, lastedUntil)) },
  )
  const openUntil = maxOf(periods.flatMap(({ ended, recordedUntil }) => (ended === undefined ? recordedUntil : [])))
  if (openUntil === Number.POSITIVE_INFINITY) return null
  return ends.some(({ latest }) => latest! >= openUntil) ? narrow(ends) : { earliest: openUntil, latest: null }
}

/** What all bounds have in common. If they have nothing, the servers disagree, and the result covers the sure part of each. */
function narrow(all: readonly Bounds[]): Bounds {
  const lower = all.flatMap(({ earliest }) => earliest ?? [])
  const upper = all.map(({ latest }) => latest!)
  const earliest = maxOf(lower)
  const latest = minOf(upper)
  if (earliest <= latest) return { earliest: lower.length === 0 ? null : earliest, latest }
  return { earliest: minOf(lower) <= latest ? minOf(lower) : null, latest: maxOf(upper) }
}

/**
 * When the servers last took a site out of the answers. One that was stopped or cut off counts only if it is alone: few users reached it.
 * The record of a lost server may lack the return of the site.
 */
export function leftOf(seen: readonly RecordedPeriod<PoolOutage>[]): Bounds | null {
  // Failures in quick succession may be joined, and the site was back in the answers between them.
  const watching = seen.filter(({ began }) => began.earliest !== null)
  const counted = watching.length > 0 ? watching : seen
  const backAt = maxOf(counted.flatMap(({ leftAt, keptAt = 0 }) => (leftAt === undefined ? keptAt : 0)))
  const times = counted.flatMap(({ leftAt = 0 }) => (leftAt > backAt ? leftAt : []))
  return times.length === 0 ? null : { earliest: watching.length > 0 ? minOf(times) : null, latest: maxOf(times) }
}
