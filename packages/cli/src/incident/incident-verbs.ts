import type { IncidentBody } from '@windrose/api'
import { CommandFailure, formatColumns, print, printJson, printNote } from '@windrose/terminal'
import { formatFirst, formatNumber, formatSpan } from '@windrose/text'
import { clientOf } from '../client/api-options.ts'
import { formatUtcTime, readDurationOption } from '../times.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { INCIDENT_LIST, INCIDENT_SHOW } from '../verbs/inspect.ts'
import { formatIncidentMarkdown, formatIncidentReport } from './format-report.ts'

/** The most that the API lists at once. */
const LISTED_MAX = 1000

/** `windrose incident list`. */
export async function listIncidents(input: InputOf<typeof INCIDENT_LIST>): Promise<void> {
  const { service, team, since } = input
  const from = new Date(Math.max(0, Date.now() - readDurationOption('--since', since))).toISOString()
  const body = await clientOf(input).call('GET /api/v1/incidents', { limit: LISTED_MAX, from, service, team })
  const { incidents, notes } = body
  if (input.json) printJson(body)
  else if (incidents.length === 0)
    print(
      `no incident${service ? ` of ${service}` : ''}${team ? ` of team ${team}` : ''} is recorded in the last ${since}`,
    )
  else
    print(`${formatColumns(HEADINGS, incidents.map(incidentRow))}\n\nmore: windrose incident show ${incidents[0]!.id}`)
  for (const note of notes) printNote(`note: ${note}`)
  if (incidents.length === LISTED_MAX) {
    printNote(`note: these are only the newest ${formatNumber(LISTED_MAX)}; narrow the list with --service`)
  }
}

const HEADINGS = ['ID', 'SITE', 'FIRST FAILED CHECK', 'LASTED', 'SERVICES', 'NO HEALTHY ADDRESS']

function incidentRow({
  id,
  site,
  firstFailureAt,
  upAt,
  isEndUnknown,
  isContradicted,
  services,
}: IncidentBody): readonly string[] {
  const lasted = isContradicted
    ? 'contradicted'
    : upAt === null
      ? 'ongoing'
      : `${isEndUnknown ? 'at least ' : '~'}${formatSpan(Date.parse(upAt) - Date.parse(firstFailureAt))}`
  const names = services.map(({ service }) => service)
  const unserved = services.flatMap((hurt) => hurt.unserved ?? [])
  // A record without `leftAt` lists no outages, so it does not say who had no address.
  const nobody = services.every(({ leftAt }) => leftAt === undefined) ? 'unknown' : '-'
  return [id, site, formatUtcTime(firstFailureAt), lasted, formatFirst(names, 3), formatFirst(unserved, 3) || nobody]
}

/** `windrose incident show`. */
export async function showIncident(input: InputOf<typeof INCIDENT_SHOW>): Promise<void> {
  const { id } = input
  // In a URL, these would lead to another path.
  if (/^\.{0,2}$/.test(id)) throw new CommandFailure(`invalid id "${id}": take one from "windrose incident list"`)
  const report = await clientOf(input).call('GET /api/v1/incidents/{id}', { id })
  if (input.json) printJson(report)
  else print(input.markdown ? formatIncidentMarkdown(report) : formatIncidentReport(report))
}
