import { createHash } from 'node:crypto'
import { matchGlob } from '@windrose/health'
import { maxOf } from '@windrose/system'
import type { HurtService, Incident } from '../incidents/incident.ts'
import { isOngoing, type Period } from '../incidents/periods.ts'
import { groupOverlapping } from '../incidents/reports/overlapping.ts'

/** The worst first. A pool that is `down` is also `partial`, so that its recovery, one endpoint after the other, is no news. */
export const HARM_KINDS = ['no_address', 'down', 'partial'] as const

/** One thing in an incident that people must be told. */
export interface Harm {
  /** The same on all servers. It is short, because each notice records the keys of thousands of services. */
  readonly key: string
  readonly kind: (typeof HARM_KINDS)[number]
  readonly service: string
  /** For `no_address`: `web over IPv6 in country:DE`. Otherwise the service. */
  readonly clients: string
  readonly isOver: boolean
}

/** All harm that an incident has done. A problem has no services, and is one harm. */
export function harmsOf(incident: Incident): readonly Harm[] {
  const { services, upAt } = incident
  if (services.length === 0)
    return [{ key: 'problem', kind: 'down', service: '', clients: '', isOver: upAt !== undefined }]
  if (!KNOWN.has(services)) KNOWN.set(services, services.flatMap(harmsTo))
  return KNOWN.get(services)!
}

const KNOWN = new WeakMap<Incident['services'], readonly Harm[]>()

function harmsTo({ service, outages = [], unserved = [] }: HurtService): readonly Harm[] {
  const harm = (kind: Harm['kind'], period: Period, clients = service, group = ''): Harm => {
    const key = createHash('sha256').update(`${service} ${kind} ${group}`).digest('base64url').slice(0, 8)
    return { key, kind, service, clients, isOver: !isOngoing(period) }
  }
  const last = outages.at(-1)
  return [
    ...unserved.flatMap((one) =>
      one.isCause ? one.groups.map((group) => harm('no_address', one, one.clients, group)) : [],
    ),
    ...(last === undefined
      ? []
      : [{ ...harm('down', last), ...(!last.isDown && { isOver: true }) }, harm('partial', last)]),
  ]
}

/** An incident as a receiver sees it that is limited to some services: it ends when these have recovered. */
export function limitTo(patterns: readonly string[], incident: Incident): Incident | undefined {
  if (!LIMITED.has(incident)) LIMITED.set(incident, new WeakMap())
  const known = LIMITED.get(incident)!
  if (!known.has(patterns)) known.set(patterns, limit(patterns, incident))
  return known.get(patterns)
}

const LIMITED = new WeakMap<Incident, WeakMap<readonly string[], Incident | undefined>>()

function limit(patterns: readonly string[], incident: Incident): Incident | undefined {
  const matching = incident.services.filter(({ service }) => patterns.some((pattern) => matchGlob(pattern, service)))
  // The incident of a site may last through several outages of these services.
  const outages = groupOverlapping(
    matching.flatMap((one) => one.outages ?? []),
    ({ seenAt, ended }) => [seenAt, ended?.latest ?? Number.POSITIVE_INFINITY],
  ).at(-1)
  if (outages === undefined) return undefined
  const first = outages[0]!
  const services = matching.filter(
    ({ now, outages: all }) => now !== 'over' || all?.some(({ seenAt }) => seenAt >= first.seenAt),
  )
  const own = { ...incident, services, reason: first.reason, firstFailureAt: first.began.latest!, downAt: first.seenAt }
  if (incident.upAt !== undefined || services.some(({ now }) => now !== 'over')) return own
  const ended = services.map(({ now: _, overAs, ...one }) => ({ ...one, ...(overAs && { endedAs: overAs }) }))
  return { ...own, services: ended, upAt: maxOf(outages.map((one) => one.ended?.latest ?? one.seenAt)) }
}
