import type { IncidentBody } from '@windrose/api'
import {
  departuresOf,
  expiriesOf,
  formatExtent,
  formatIncident,
  formatRerouted,
  largestMove,
  stagesOf,
} from '@windrose/messages'
import { paint } from '@windrose/terminal'
import { formatFirst } from '@windrose/text'

/** Formats an incident with one move for all its services: `site fra is down for web, api: timeout; clients are sent to iad, sin instead`. */
export function formatIncidentLine(incident: IncidentBody): string {
  const moves = incident.services
    .flatMap((service) => largestMove({ services: [service] }) ?? [])
    .filter(({ moved }) => moved.length > 0)
  if (incident.upAt !== null || moves.length < 2) return formatIncident(incident)
  // One sentence cannot stand for clients that get another site and for clients that get none.
  if (new Set(moves.flatMap(({ moved }) => moved.map(({ to }) => to === null))).size > 1)
    return formatIncident(incident)
  const services = incident.services.map(({ weighted: _, ...service }) => service)
  const sites = [...new Set(moves.flatMap(({ moved }) => moved.flatMap(({ to }) => to ?? [])))]
  const outcome = sites.length > 0 ? `are sent to ${sites.join(', ')} instead` : 'get no answer'
  return `${formatIncident({ ...incident, services })}; clients ${outcome}`
}

/** The command that prints the report of an incident. */
export function reportHint({ id }: IncidentBody): string {
  return `report: windrose incident show ${id}`
}

/** The events of an incident, each with its time. The last cached answers may expire in the future. */
export function incidentRows(
  incident: IncidentBody,
): readonly (readonly [at: string, text: string, ...below: string[]])[] {
  const { site, servers, downAt, full, upAt, rerouted } = incident
  const isOver = upAt !== null
  const [first, ...later] = stagesOf(incident)
  const services = incident.services.flatMap(
    ({ now: _, isFlapping: __, joinedAt, partialUntil, weighted, ...service }) => {
      // A later move must not stand beside the time of the start.
      const move = service.movedAt === undefined && weighted !== undefined && { weighted }
      return joinedAt === undefined
        ? { ...service, ...move, ...(partialUntil !== undefined && { partialUntil: null }) }
        : []
    },
  )
  const moves = rerouted === undefined || rerouted.periods.length < 2 ? [] : rerouted.periods
  const failed = `${first.down.length === 0 ? 'the failed endpoints of ' : ''}site ${site}`
  const unserved = incident.services.flatMap((service) => service.unserved ?? [])
  const stranded = unserved.length === 0 ? [] : [`clients of ${formatFirst(unserved, 5)} had no healthy address`]
  return [
    [
      downAt,
      paint('red', formatIncidentLine({ ...incident, services, upAt: null })),
      ...stranded,
      reportHint(incident),
    ],
    ...later.map((stage) => [stage.at, paint('red', `site ${site} ${formatExtent(stage)}`)] as const),
    // The time of a server is that of its first service. The others follow as their checks fail.
    ...servers.flatMap(({ server, answersChangedAt }): [string, string][] => {
      if (answersChangedAt !== null)
        return [[answersChangedAt, `server ${server} reacted to the first failed service at site ${site}`]]
      return isOver ? [] : [[downAt, paint('yellow', `server ${server} has not changed its answers yet`)]]
    }),
    ...departuresOf(incident).map(
      ({ at, services: left }) => [at, `${failed} left the answers of ${formatFirst(left, 5)}`] as const,
    ),
    ...moves.map((period) => [period.from, `site ${site}: ${formatRerouted(rerouted!.service, period)}`] as const),
    ...expiriesOf(incident).map(
      (at) => [new Date(at).toISOString(), `last cached answers with ${failed} expire`] as const,
    ),
    ...periods(full).flatMap(({ site: name, since, until }): [string, string][] => [
      [since, paint('yellow', `site ${name} is over capacity`)],
      ...(until === null ? [] : [[until, `site ${name} is within capacity again`] as [string, string]]),
    ]),
    ...(isOver ? [[upAt, formatIncident(incident)] as const] : []),
  ]
}

/** One period for each site, from the first to the last: a site at its limit may be full many times in a minute. */
function periods(full: IncidentBody['full']): IncidentBody['full'] {
  const bySite = new Map<string, IncidentBody['full'][number]>()
  for (const period of full)
    bySite.set(period.site, { ...period, since: bySite.get(period.site)?.since ?? period.since })
  return [...bySite.values()]
}
