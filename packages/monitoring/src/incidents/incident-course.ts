import type { IncidentBody } from '@windrose/api'
import { formatTime } from '@windrose/core'
import { movedShare } from '@windrose/messages'
import { maxOf } from '@windrose/system'
import { destinationsMs, toDestinationsBody } from './destinations.ts'
import { type HurtService, type Incident, toIncidentBody } from './incident.ts'
import { groupOverlapping } from './overlapping.ts'
import { type IncidentPeriod, wasCached } from './periods.ts'

/** In epoch milliseconds. The end is infinite while nobody knows it. */
type Span = readonly [from: number, to: number]

/** The most spans in the course of an incident. A status has an incident every second, and a pool may flap for weeks. */
const SPANS_MAX = 50

/** An incident with its course over all its services. Now, the Timeline and the headlines take their times from that. */
export function toIncidentBodyWithCourse(incident: Incident): IncidentBody {
  return { ...toIncidentBody(incident), ...toCourseBody(incident) }
}

function toCourseBody({ services, servers, downAt }: Incident): Pick<IncidentBody, 'outages' | 'errors' | 'rerouted'> {
  if (services.every(({ outages }) => outages === undefined)) return {}
  const changedAt = maxOf(servers.flatMap(({ answersChangedAt }) => answersChangedAt ?? []))
  const toSpanBodies = (spans: readonly Span[]): NonNullable<IncidentBody['errors']> =>
    groupOverlapping(spans, (span) => span)
      .map((group): Span => [group[0]![0], maxOf(group.map(([, to]) => to))])
      // A team sees an incident from the last failure of its own services.
      .filter(([, to]) => to >= downAt)
      .slice(-SPANS_MAX)
      .map(([from, to]) => ({ from: formatTime(from), to: to === Infinity ? null : formatTime(to) }))
  const largest = findLargestMove(services)
  return {
    outages: toSpanBodies(
      services.flatMap(({ outages = [] }) => outages.map((outage): Span => [outage.seenAt, endOf(outage)])),
    ),
    errors: toSpanBodies(services.flatMap((hurt) => listErrors(hurt, changedAt))),
    ...(largest && { rerouted: { service: largest.service, periods: largest.destinations!.map(toDestinationsBody) } }),
  }
}

/** New connections fail while caches have a pool that is down. `changedAt` is when the last server changed its answers. */
function listErrors({ outages = [], unserved = [] }: HurtService, changedAt: number): readonly Span[] {
  const cached = outages.flatMap((outage) => {
    const { began, seenAt, leftAt = seenAt, keptAt, keptUntil, ttlMs, gaps = [] } = outage
    const leftUntil = wasCached(outage) ? Math.max(leftAt, changedAt) + ttlMs : 0
    const expiry = keptUntil ?? (keptAt === undefined ? leftUntil : Infinity)
    return [began.latest!, ...gaps.map(({ to }) => to)]
      .map((from, i): Span => [from, Math.min(endOf(outage), gaps[i]?.from ?? expiry)])
      .filter(([from, to]) => from <= to)
  })
  const stranded = unserved.map((period): Span => {
    const outage = outages.findLast(({ seenAt }) => seenAt <= endOf(period))
    return [
      period.began.latest!,
      Math.max(endOf(period), Math.min(period.cachedUntil ?? 0, outage ? endOf(outage) : 0)),
    ]
  })
  return [...cached, ...stranded]
}

function endOf({ ended }: IncidentPeriod): number {
  return ended?.latest ?? Infinity
}

/** The service that lost most queries in its longest move, so that a small one does not speak for all. Without queries, the largest share. */
function findLargestMove(services: readonly HurtService[]): HurtService | undefined {
  const moves = services.flatMap((service) => {
    const periods = service.destinations?.filter(({ moved }) => moved.length > 0) ?? []
    const [longest] = periods.sort((a, b) => destinationsMs(b) - destinationsMs(a))
    if (longest === undefined) return []
    const share = movedShare(longest.moved)
    return { service, share, queries: longest.by === 'queries' ? longest.units * share : 0 }
  })
  return moves.sort((a, b) => b.queries - a.queries || b.share - a.share)[0]?.service
}
