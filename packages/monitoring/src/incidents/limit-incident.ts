import type { ServiceChoice } from '@windrose/core'
import { maxOf } from '@windrose/system'
import type { Incident } from './incident.ts'
import { groupOverlapping } from './overlapping.ts'

/** An incident as a receiver or a team sees it that is limited to some services: it ends when these have recovered. */
export function limitIncident(isChosen: ServiceChoice, incident: Incident): Incident | undefined {
  const known = LIMITED.getOrInsertComputed(incident, () => new WeakMap())
  return known.getOrInsertComputed(isChosen, () => limit(isChosen, incident))
}

const LIMITED = new WeakMap<Incident, WeakMap<ServiceChoice, Incident | undefined>>()

function limit(isChosen: ServiceChoice, incident: Incident): Incident | undefined {
  const matching = incident.services.filter(({ service }) => isChosen(service))
  // The incident of a site may last through several outages of these services.
  const outages = groupOverlapping(
    matching.flatMap((hurt) => hurt.outages ?? []),
    ({ seenAt, ended }) => [seenAt, ended?.latest ?? Number.POSITIVE_INFINITY],
  ).at(-1)
  if (outages === undefined) return undefined
  const first = outages[0]!
  const services = matching.filter(
    ({ now, outages: all }) => now !== 'over' || all?.some(({ seenAt }) => seenAt >= first.seenAt),
  )
  const own = { ...incident, services, reason: first.reason, firstFailureAt: first.began.latest!, downAt: first.seenAt }
  if (incident.upAt !== undefined || services.some(({ now }) => now !== 'over')) return own
  const ended = services.map(({ now: _, overAs, ...hurt }) => ({ ...hurt, ...(overAs && { endedAs: overAs }) }))
  return { ...own, services: ended, upAt: maxOf(outages.map((outage) => outage.ended?.latest ?? outage.seenAt)) }
}
