import type { IncidentBody } from '@windrose/api'
import { incidentText } from '@windrose/api'
import { paint } from '../output.ts'

/** The events of an incident, each with its time. The last cached answers may expire in the future. */
export function incidentRows(incident: IncidentBody): readonly (readonly [at: string, text: string])[] {
  const { site, servers, downAt, cachesExpireAt, full, upAt } = incident
  const isOver = upAt !== null
  return [
    [downAt, paint('red', incidentText({ ...incident, upAt: null }))],
    ...servers.flatMap(({ server, answersChangedAt }): [string, string][] => {
      if (answersChangedAt !== null) return [[answersChangedAt, `server ${server} stopped answering with site ${site}`]]
      return isOver ? [] : [[downAt, paint('yellow', `server ${server} has not changed its answers yet`)]]
    }),
    ...(isOver && upAt < cachesExpireAt
      ? []
      : [[cachesExpireAt, `last cached answers with site ${site} expire`] as const]),
    ...periods(full).flatMap(({ site: name, since, until }): [string, string][] => [
      [since, paint('yellow', `site ${name} is too full`)],
      ...(until === null ? [] : [[until, `site ${name} is below its limit again`] as [string, string]]),
    ]),
    ...(isOver ? [[upAt, incidentText(incident)] as const] : []),
  ]
}

/** One period for each site, from the first to the last: a site at its limit may be full many times in a minute. */
function periods(full: IncidentBody['full']): IncidentBody['full'] {
  const bySite = new Map<string, IncidentBody['full'][number]>()
  for (const one of full) bySite.set(one.site, { ...one, since: bySite.get(one.site)?.since ?? one.since })
  return [...bySite.values()]
}
