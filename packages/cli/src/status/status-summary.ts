import { type CauseBody, type StatusBody, seeRemedies } from '@windrose/api'
import {
  connectedClientsIn,
  countAlive,
  formatLosses,
  hasErrors,
  nextLosses,
  repeatsIncident,
  shownNotes,
  worstIncidentsFirst,
} from '@windrose/messages'
import { formatAgeBetween, paint } from '@windrose/terminal'
import { formatIncidentLine } from './incident-rows.ts'

/** The lines that somebody on call must see; none if all is healthy. */
export function wrongLines(status: StatusBody): readonly string[] {
  const { ready, waitingFor, config, geo, services, now } = status
  const refused = [config.lastError, geo.lastError].flatMap((failure) => failure ?? [])
  const lines = [
    ...(ready ? [] : [paint('yellow', `not ready: ${waitingFor.join('; ')}`)]),
    ...problemLines(status),
    ...refused.map(({ at, message }) => paint('yellow', `reload failed ${formatAgeBetween(at, now)} ago: ${message}`)),
    ...(config.lastError?.problems ?? []).map(
      ({ file, line, column, message }) => `  ${file}:${line}:${column}: ${message}`,
    ),
  ]
  if (config.restartNeeded.length > 0) {
    lines.push(paint('yellow', `restart needed to apply ${config.restartNeeded.join(', ')}`))
  }
  const total = services.reduce((sum, { endpoints }) => sum + endpoints.total, 0)
  const unwell = services.reduce((sum, { endpoints }) => sum - countAlive(endpoints), total)
  if (unwell > 0) lines.push(paint('yellow', `${unwell} of ${total} endpoints are not up`))
  return lines
}

/** Each cause with its consequences below it, then the other problems. */
function problemLines({ causes, problems, incidents, sites, team, now }: StatusBody): readonly string[] {
  const line = ({ level, message, since }: Pick<CauseBody, 'level' | 'message' | 'since'>): string =>
    paint(level === 'error' ? 'red' : 'yellow', `${level} for ${formatAgeBetween(since, now)}: ${message}`)
  const linesUnder = (cause: CauseBody | undefined): readonly string[] => [
    ...problems
      .filter((_, i) => causes.find((candidate) => candidate.problems.includes(i)) === cause)
      .filter((problem) => !repeatsIncident(problem, incidents))
      .map(line),
    ...worstIncidentsFirst(incidents, { sites, causes, team })
      .filter(({ id }) => causes.find((candidate) => candidate.incident === id) === cause)
      .map((incident) => line({ level: 'warn', since: incident.downAt, message: formatIncidentLine(incident) })),
  ]
  return [
    ...causes.flatMap((cause) => [line(cause), ...linesUnder(cause).map((text) => `  ${text}`)]),
    ...linesUnder(undefined),
  ]
}

/** Where the manual has the remedies for what `problemLines` shows. */
export function remedyLines({ causes, problems, incidents }: StatusBody): readonly string[] {
  const kinds = [...[...causes, ...problems].map(({ kind }) => kind), ...incidents.map(() => 'site_down')]
  return kinds.length === 0 ? [] : [`what to do: ${seeRemedies(kinds)}`]
}

/** The shares in the lines of incidents are true only of new connections (A4). */
export function connectionLines(status: StatusBody): readonly string[] {
  const staying = connectedClientsIn(status)
  if (staying !== undefined) return [paint('yellow', staying)]
  const hasMoved = status.incidents.some(({ services }) => services.some(({ leftAt }) => leftAt))
  return hasMoved ? ['DNS moves only new connections'] : []
}

/** The lines of the first notes of a status. */
export function noteLines(status: StatusBody): readonly string[] {
  const notes = shownNotes(status)
  const lines = notes.slice(0, NOTES_SHOWN).map(({ message }) => `note: ${message}`)
  return notes.length > NOTES_SHOWN ? [...lines, `and ${notes.length - NOTES_SHOWN} more (--json lists all)`] : lines
}

const NOTES_SHOWN = 10

/** Which single failures users would notice. */
export function lossLines(status: StatusBody): readonly string[] {
  const losses = nextLosses(status)
  const survived = losses.filter(({ missing, unknown }) => missing.length === 0 && !unknown).map(({ of }) => of)
  const [doubt] = losses.flatMap(({ unknown }) => unknown ?? [])
  const inDoubt = losses.filter(({ unknown }) => unknown).map(({ of }) => of)
  return [
    ...(survived.length === 0 || hasErrors(status) ? [] : [`survives the loss of ${formatLosses(survived)}`]),
    ...losses.flatMap(({ of, missing }) =>
      missing.length === 0 ? [] : [paint('yellow', `would not survive the loss of ${of}: ${missing.join('; ')}`)],
    ),
    ...(doubt === undefined ? [] : [`may not survive the loss of ${formatLosses(inDoubt)}: ${doubt}`]),
  ]
}
