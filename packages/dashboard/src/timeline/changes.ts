import type { AuditBody, IncidentBody, TransitionBody } from '@windrose/api'
import {
  departuresOf,
  expiriesOf,
  formatClock,
  formatDrained,
  formatExtent,
  formatIncidentEnd,
  formatRerouted,
  outagesOf,
  stagesOf,
  targetName,
} from '@windrose/messages'
import { formatCount, formatList, isHold, parseOverrideTarget, parsePoolId } from '@windrose/text'
import { mergeLoads } from './merge-loads.ts'

/** One line in the list of events. */
export interface TimelineEvent {
  /** Epoch milliseconds. */
  readonly at: number
  readonly kind: 'health' | 'override' | 'configuration' | 'source' | 'problem'
  readonly isHarm: boolean
  /** The site, endpoint or target of the event. */
  readonly subject: string
  readonly text: string
  /** The effect of the event. */
  readonly detail?: string
  /** The services or endpoints, for the filter: the text may only count them. */
  readonly names?: readonly string[]
  /** Equal for events that are alike. An event without it always has its own line. */
  readonly series?: string
}

/** The events from which the timeline is made. */
export interface TimelineHistory {
  readonly transitions: readonly TransitionBody[]
  readonly actions: AuditBody['actions']
  readonly sources?: AuditBody['sources']
  readonly incidents: readonly IncidentBody[]
}

/** Verdicts that change within this time are taken to have one cause. */
const TOGETHER_MS = 15_000

/**
 * Lists events newest first. Endpoints of a site that change together are one line. The first verdict of an endpoint is not an
 * event. `now` is the time of the server, in epoch milliseconds.
 */
export function listChanges(
  { transitions, actions, sources = [], incidents }: TimelineHistory,
  now: number,
): readonly TimelineEvent[] {
  const isOutage = ({ site, to, at }: Group): boolean =>
    to === 'down' &&
    incidents.some(
      (incident) =>
        incident.site === site && outagesOf(incident).some(({ from }) => Math.abs(at - from) <= TOGETHER_MS),
    )
  const groups = groupTransitions(transitions.filter((transition) => !confirmsOutage(transition, incidents))).filter(
    (group) => !isOutage(group),
  )
  const changes = [
    ...groups.map(describeGroup),
    ...mergeLoads(actions).map(describeAction),
    ...sources.map(describeSourceChange),
    ...incidents.flatMap((incident) => describeIncident(incident, actions, now)),
  ]
  return changes.sort((a, b) => b.at - a.at)
}

/** An endpoint that fails for the second time is flapping, and is called down only later. Its incident has told of that failure. */
function confirmsOutage({ endpoint, from, to, at }: TransitionBody, incidents: readonly IncidentBody[]): boolean {
  if (from !== 'flapping' || to !== 'down') return false
  const { service: name, site } = parsePoolId(endpoint)
  const time = Date.parse(at)
  return incidents.some(
    (incident) =>
      incident.site === site &&
      incident.services.some(({ service }) => service === name) &&
      outagesOf(incident).some((outage) => outage.from <= time && time <= outage.to),
  )
}

interface Group {
  readonly site: string
  readonly to: TransitionBody['to'] | 'passive'
  readonly at: number
  readonly endpoints: Set<string>
  readonly reason: string
}

function groupTransitions(transitions: readonly TransitionBody[]): readonly Group[] {
  const groups: Group[] = []
  for (const { endpoint, from, at, reason, ...turn } of [...transitions].sort((a, b) => a.sequence - b.sequence)) {
    const to = turn.isPassive ? 'passive' : turn.to
    if (from === 'unknown' && (to === 'up' || to === 'passive')) continue
    const { site } = parsePoolId(endpoint)
    const time = Date.parse(at)
    const group = groups.findLast(
      (candidate) => candidate.site === site && candidate.to === to && time - candidate.at < TOGETHER_MS,
    )
    if (group === undefined) groups.push({ site, to, at: time, endpoints: new Set([endpoint]), reason })
    else group.endpoints.add(endpoint)
  }
  return groups
}

function describeGroup({ site, to, at, endpoints, reason }: Group): TimelineEvent {
  const [first = ''] = endpoints
  const subject = endpoints.size === 1 ? first : `${formatCount(endpoints.size, 'endpoint')} at ${site}`
  // A flapping endpoint may be dead, and the event that says so comes up to ten minutes later.
  const state = to === 'flapping' ? 'failed repeatedly' : `${endpoints.size === 1 ? 'is' : 'are'} ${to}`
  const text = `${state}${reason === '' ? '' : `: ${reason}`}`
  return { at, kind: 'health', isHarm: to === 'down', subject, text, names: [...endpoints], series: `${site} ${to}` }
}

/** The events of one outage: its start, its effects and its end. */
function describeIncident(
  incident: IncidentBody,
  actions: TimelineHistory['actions'],
  now: number,
): readonly TimelineEvent[] {
  const { site, reason, firstFailureAt, downAt, full, upAt, isRemoved, rerouted } = incident
  const names = incident.services.map(({ service }) => service)
  const change = (
    at: string | number,
    subject: string,
    text: string,
    isHarm = false,
    detail?: string,
  ): TimelineEvent => ({
    ...{ at: new Date(at).getTime(), kind: 'health', isHarm, subject, text, names },
    ...(detail === undefined ? {} : { detail }),
  })
  const inSeries = (event: TimelineEvent, name: string): TimelineEvent => ({
    ...event,
    series: `${incident.id} ${name}`,
  })
  // A pool with manual failback may be drained before the incident sees it, but it went down with the others.
  const drained = actions.flatMap((action) => {
    if (action.kind !== 'override' || action.action !== 'made' || !isHold(action.override)) return []
    const { service = '', site: where } = parseOverrideTarget(action.override.target)
    return where === site && Math.abs(Date.parse(action.at) - Date.parse(downAt)) < TOGETHER_MS ? service : []
  })
  const [first, ...later] = stagesOf(incident)
  const down = [...new Set([...first.down, ...drained.filter((service) => !first.partial.includes(service))])]
  const moves = (rerouted?.periods ?? []).map((period) => ({
    at: Date.parse(period.from),
    text: formatRerouted(rerouted!.service, period),
  }))
  const firstMove = moves.slice(0, 1).find(({ at }) => at - Date.parse(downAt) < TOGETHER_MS)
  const outages = outagesOf(incident)
  const extent = outages.length === 0 ? { down: [], partial: [], flapping: names } : { ...first, down }
  const endedAt = upAt === null ? Infinity : Date.parse(upAt)
  return [
    change(firstFailureAt, site, 'first failed a check'),
    change(downAt, site, `${formatExtent(extent)}: ${reason}`, true, firstMove?.text),
    ...moves
      .filter((move) => move !== firstMove)
      .map(({ at, text }) => inSeries(change(at, `Clients of ${site}:`, text), 'moves')),
    ...outages.flatMap(({ from, to }) => [
      ...(from > Date.parse(downAt) ? [inSeries(change(from, site, 'failed again', true), 'down')] : []),
      ...(to < endedAt - TOGETHER_MS ? [inSeries(change(to, site, 'passes its checks again'), 'up')] : []),
    ]),
    ...later.map((stage) => change(stage.at, site, formatExtent(stage), true)),
    ...departuresOf(incident).map(({ at, services }) => ({
      ...change(at, site, `left the answers of ${formatList(services)}`),
      names: services,
      series: incident.id,
    })),
    ...expiriesOf(incident).flatMap((at) => (at < now ? change(at, 'Cached answers', `for ${site} have expired`) : [])),
    // A site at its limit may be full many times in a minute.
    ...full
      .filter(({ site: name }, i) => full.findIndex((fullSite) => fullSite.site === name) === i)
      .map((fullSite) => change(fullSite.since, fullSite.site, 'is over capacity', true)),
    ...(upAt === null
      ? []
      : [change(upAt, site, isRemoved ? 'was removed from the configuration' : formatRecovery(incident))]),
  ]
}

/** Formats the end of an incident: `recovered`, or what has happened instead. */
export function formatRecovery(incident: IncidentBody): string {
  if (incident.isEndUnknown) return formatIncidentEnd(incident)
  return incident.services.some(({ endedAs }) => endedAs !== undefined) ? formatIncidentEnd(incident) : 'recovered'
}

function describeSourceChange({ at, service, site, source, message }: AuditBody['sources'][number]): TimelineEvent {
  const text = message.replace(`source ${source} of ${service}/${site} `, `source ${source} `)
  return { at: Date.parse(at), kind: 'source', isHarm: false, subject: `${service}/${site}:`, text, series: 'source' }
}

function describeAction(action: AuditBody['actions'][number]): TimelineEvent {
  const at = Date.parse(action.at)
  if (action.kind === 'configuration') {
    const { reason, team, server, by, changes, error } = action
    const text =
      error === null
        ? `loaded by ${server}${by === 'start' ? ' at startup' : by === '' ? '' : ` (${by})`}`
        : `rejected by ${server}: ${error}`
    const more = changes.length > 3 ? '; and more' : ''
    const detail = changes.length === 0 ? {} : { detail: changes.slice(0, 3).join('; ') + more }
    return {
      at,
      kind: 'configuration',
      isHarm: false,
      subject: `Configuration${team === undefined ? '' : ` of team ${team}`}${reason === undefined ? '' : ` "${reason}"`}`,
      text,
      ...detail,
    }
  }
  if (action.kind === 'problem') {
    const isOver = action.action === 'ended'
    const subject = isOver ? 'Resolved:' : action.level === 'error' ? 'Critical:' : 'Warning:'
    const series = `${subject} ${action.problem ?? action.message}`
    return {
      at,
      series,
      names: [action.subject],
      kind: 'problem',
      isHarm: !isOver && action.level === 'error',
      subject,
      text: action.message,
    }
  }
  const { action: kind, reason, target, startsAt } = action.override
  const what = kind === 'drain' ? 'drain' : `override "${kind}"`
  const made = isScheduled(action)
    ? `${what} scheduled for ${formatClock(startsAt, at)}`
    : kind === 'drain'
      ? formatDrained(action.override)
      : `forced ${kind}`
  const text =
    action.action === 'made'
      ? `${made} by ${action.by}: ${reason}`
      : `${what} ${action.action}${action.by === '' ? '' : ` by ${action.by}`}`
  // An override of a whole site must not hide among those of pools.
  const isWhole = ['site', 'service'].includes(parseOverrideTarget(target).kind)
  const series = [action.action, kind, action.by, isWhole ? target : 'part'].join()
  return { at, kind: 'override', isHarm: false, subject: targetName(target), text, series, names: [targetName(target)] }
}

/** Whether the action made an override that begins later. */
export function isScheduled({ action, at, override }: AuditBody['actions'][number] & { kind: 'override' }): boolean {
  return action === 'made' && override.startsAt > at
}
