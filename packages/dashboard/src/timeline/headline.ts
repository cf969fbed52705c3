import type { AuditBody, IncidentBody, SourceChangeBody } from '@windrose/api'
import type { SiteFacts } from '@windrose/messages'
import {
  formatClock,
  formatStage,
  outagesOf,
  stagesOf,
  targetName,
  titlesOf,
  worstIncidentsFirst,
} from '@windrose/messages'
import { formatCount, formatRoughDuration, parseOverrideTarget } from '@windrose/text'
import { formatRecovery, isScheduled } from './changes.ts'
import { describeLoadedConfiguration, mergeLoads } from './merge-loads.ts'

type Change = Exclude<AuditBody['actions'][number], { kind: 'problem' }> | SourceChangeBody

interface Happened {
  readonly incidents: readonly IncidentBody[]
  readonly actions: AuditBody['actions']
  readonly sources?: AuditBody['sources']
}

/** One span before the first outage, or before `from`: a change in that time may be the cause. */
export function beforeOutages(incidents: readonly IncidentBody[], from: string, spanMs: number): string {
  const [first = from] = [from, ...incidents.map(({ firstFailureAt }) => firstFailureAt)].sort()
  return new Date(Date.parse(first) - spanMs).toISOString()
}

/** Names the last outage, or the worst of those that overlap it, and the last related change before it. */
export function timelineHeadline(
  { incidents, actions, sources = [] }: Happened,
  span: string,
  now: number,
  status: SiteFacts,
  /** When the server started, if that is within the span. */
  startedAt?: string,
): { readonly heading: string; readonly lead: string } {
  const changes = [...mergeLoads(actions).filter((action) => action.kind !== 'problem'), ...sources].sort((a, b) =>
    b.at.localeCompare(a.at),
  )
  const lastFailure = (incident: IncidentBody): string => stagesOf(incident).at(-1)!.at
  const newest = incidents
    .filter(({ isContradicted }) => !isContradicted)
    .sort((a, b) => lastFailure(b).localeCompare(lastFailure(a)))
  const together = newest.filter(({ upAt }) => upAt === null || upAt >= lastFailure(newest[0]!))
  const [last, ...others] = worstIncidentsFirst(together, status)
  if (last === undefined) {
    const [change] = changes
    const lead =
      change === undefined
        ? 'There were no changes.'
        : `The last change was ${describeAction(change)}, at ${formatClock(change.at, now)}.`
    const when =
      startedAt === undefined ? `in the last ${span}` : `since this server started at ${formatClock(startedAt, now)}`
    const whom = status.team === undefined ? '' : ` for team ${status.team}`
    return { heading: `No site went down${whom} ${when}.`, lead }
  }
  const describe = (incident: IncidentBody): string => {
    const stage = worstStage(incident)
    return `${titlesOf(status.sites)(incident.site)} ${formatStage(stage, incident, status)} at ${formatClock(stage.at, now)}`
  }
  const { at: failedAt } = worstStage(last)
  const down = Date.parse(failedAt)
  const before = changes
    .filter((change) => isRelated(change, last))
    .find(({ at }) => at < (failedAt === last.downAt ? last.firstFailureAt : failedAt))
  const also = others.slice(0, 2).map((incident) => ` ${describe(incident)}.`)
  if (others.length > 2) also.push(` ${formatCount(others.length - 2, 'more site')} failed.`)
  const change =
    before === undefined
      ? `No related change was found in the ${span} before.`
      : `The last related change, ${formatRoughDuration(down - Date.parse(before.at))} before, was ${describeAction(before)}.`
  const end = describeEnd(last, titlesOf(status.sites)(last.site), down, now)
  return {
    heading: `${describe(last)}.`,
    lead: `${change}${end}${also.join('')}`,
  }
}

/** How the failure ended that began at `down`. An incident stays open for minutes after its site has stopped flapping. */
function describeEnd(incident: IncidentBody, title: string, down: number, now: number): string {
  const [first, ...later] = outagesOf(incident).filter(({ to }) => to >= down)
  if (first === undefined || first.to === Infinity) return ''
  const last = later.at(-1)
  const how = last !== undefined ? 'recovered' : incident.isRemoved ? 'was removed' : formatRecovery(incident)
  const again =
    last === undefined
      ? ''
      : `, and failed again${later.length > 1 ? ', most recently' : ''} at ${formatClock(last.from, now)}`
  return ` ${title} ${how} after ${formatRoughDuration(first.to - down)}${again}.`
}

/** Whether a change was to the site of an incident, or may have affected one of its services. */
function isRelated(change: Change, { site, services }: IncidentBody): boolean {
  const isHurt = (name: string | undefined): boolean => services.some(({ service }) => service === name)
  if (change.kind === 'source') return isHurt(change.service)
  if (change.kind === 'configuration')
    return change.rollout?.step !== 'catch-up' && (change.services?.some(isHurt) ?? change.changes.length > 0)
  const target = parseOverrideTarget(change.override.target)
  return target.kind === 'site' ? target.site === site : isHurt(target.service)
}

/** The time at which most services went down; the first of equal ones. */
function worstStage(incident: IncidentBody): ReturnType<typeof stagesOf>[number] {
  return stagesOf(incident).reduce((worst, stage) => (stage.down.length > worst.down.length ? stage : worst))
}

function describeAction(action: Change): string {
  if (action.kind === 'source')
    return `to the endpoints of ${action.service}/${action.site}, by source ${action.source}`
  if (action.kind === 'configuration') {
    return action.error === null
      ? `to the configuration: ${describeLoadedConfiguration(action)}`
      : 'a rejected configuration'
  }
  const { target, action: what } = action.override
  const thing = `${what === 'drain' ? 'drain' : `override "${what}"`} of ${targetName(target)}`
  if (action.by === '') return `the ${action.action === 'expired' ? 'end' : 'start'} of the ${thing}`
  return `the ${thing}, ${isScheduled(action) ? 'scheduled' : action.action === 'made' ? 'set' : action.action} by ${action.by}`
}
