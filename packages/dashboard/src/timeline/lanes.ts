import type { AuditBody, IncidentBody, StatusBody, TransitionBody } from '@windrose/api'
import { outagesOf, stagesOf, targetName } from '@windrose/messages'
import { formatList, parsePoolId } from '@windrose/text'
import { describeLoadedConfiguration, mergeLoads } from './merge-loads.ts'

/** A period on the timeline, in epoch milliseconds; a moment has the same start and end. */
export interface TimelineMark {
  readonly from: number
  readonly to: number
  /**
   * `down`: the site was down for a service; `part`: some endpoints were down; `full`; `set`: an override; `loaded`: a new configuration.
   */
  readonly kind: 'down' | 'part' | 'full' | 'set' | 'loaded' | 'refused'
  readonly text?: string
}

interface Happened {
  readonly incidents: readonly IncidentBody[]
  readonly transitions: readonly TransitionBody[]
  /** Newest first. */
  readonly actions: AuditBody['actions']
  /** Those that last. */
  readonly problems: StatusBody['problems']
  /** Whether an endpoint is down now. The history may lack its recovery, such as after a new check or its removal. */
  readonly isDown: (endpoint: string) => boolean
}

/** The marks in a time range: a lane for each site, one for overrides and one for configurations. */
export function layLanes(
  { incidents, transitions, actions, problems, isDown }: Happened,
  start: number,
  end: number,
): {
  readonly sites: ReadonlyMap<string, readonly TimelineMark[]>
  readonly overrides: readonly TimelineMark[]
  readonly loads: readonly TimelineMark[]
} {
  const sites = new Map<string, TimelineMark[]>()
  const add = (site: string, mark: TimelineMark): void => {
    if (mark.to >= start && mark.from <= end) sites.set(site, [...(sites.get(site) ?? []), mark])
  }
  // An incident, a problem and its end may cover the same period.
  const addFull = (site: string, from: number, to: number): void => {
    const isKnown = sites.get(site)?.some((mark) => mark.kind === 'full' && mark.from <= to && mark.to >= from)
    if (!isKnown) add(site, { from, to, kind: 'full', text: 'over capacity' })
  }
  for (const { endpoint, from, to } of downtimes(transitions, start)) {
    add(parsePoolId(endpoint).site, { from, to: to ?? (isDown(endpoint) ? end : from), kind: 'part' })
  }
  for (const incident of incidents) {
    const { site, full } = incident
    const stages = stagesOf(incident).filter(({ down }) => down.length > 0)
    for (const [i, { at }] of stages.entries()) {
      const until = i + 1 < stages.length ? Date.parse(stages[i + 1]!.at) : end
      const text = `down for ${formatList(
        stages.slice(0, i + 1).flatMap(({ down }) => down),
        2,
      )}`
      // An incident stays open between the failures of a site that flaps.
      for (const outage of outagesOf(incident)) {
        const from = Math.max(outage.from, Date.parse(at))
        const to = Math.min(outage.to, until)
        if (from <= to) add(site, { from, to, kind: 'down', text })
      }
    }
    for (const fullSite of full) {
      addFull(fullSite.site, Date.parse(fullSite.since), fullSite.until === null ? end : Date.parse(fullSite.until))
    }
  }
  for (const { kind, subject, since } of problems) if (kind === 'site_full') addFull(subject, Date.parse(since), end)
  for (const [i, action] of actions.entries()) {
    if (action.kind !== 'problem' || action.problem !== 'site_full' || action.action !== 'ended') continue
    const { subject, at } = action
    const began = actions.slice(i + 1).find((action) => action.kind === 'problem' && action.subject === subject)
    addFull(subject, began === undefined ? start : Date.parse(began.at), Date.parse(at))
  }
  return { sites, overrides: layOverrides(actions, end), loads: layLoads(actions) }
}

/** The text of a mark with the period that it may fill. It ends with its mark, or begins with it if that `isEarly`. */
interface Label extends Omit<TimelineMark, 'kind'> {
  readonly isEarly: boolean
}

/** Gives labels at least a quarter of the lane each. Of those that would cover each other, the latest is shown. */
export function layLabels(marks: readonly TimelineMark[], start: number, end: number): readonly Label[] {
  const room = (end - start) / 4
  const labels: Label[] = []
  for (const { from, to, text } of [...marks].sort((a, b) => b.to - a.to || b.from - a.from)) {
    const isEarly = to < start + room
    const until = isEarly ? Math.max(from, start) + room : to
    const later = labels.at(-1)
    if (text === undefined || (later && later.to - until < room)) continue
    if (later) labels[labels.length - 1] = { ...later, from: until }
    labels.push({ from: isEarly ? from : start, to: until, text, isEarly })
  }
  return labels
}

interface Downtime {
  readonly endpoint: string
  readonly from: number
  /** Absent if no end is recorded. */
  readonly to?: number
}

/**
 * The periods in which endpoints were down. If the first known transition of an endpoint is its recovery, it was down from the
 * start.
 */
function downtimes(transitions: readonly TransitionBody[], start: number): readonly Downtime[] {
  const fellAt = new Map<string, number>()
  const times: Downtime[] = []
  for (const { endpoint, from, to, at, wasPassive, isPassive } of [...transitions].sort(
    (a, b) => a.sequence - b.sequence,
  )) {
    if (from === 'down' && !wasPassive)
      times.push({ endpoint, from: fellAt.get(endpoint) ?? start, to: Date.parse(at) })
    if (to === 'down' && !isPassive) fellAt.set(endpoint, Date.parse(at))
    else fellAt.delete(endpoint)
  }
  return [...times, ...[...fellAt].map(([endpoint, from]) => ({ endpoint, from }))]
}

function layOverrides(actions: AuditBody['actions'], now: number): readonly TimelineMark[] {
  const marks = new Map<string, TimelineMark>()
  for (const action of [...actions].reverse()) {
    if (action.kind !== 'override') continue
    const { id, target, author, startsAt } = action.override
    const from = Date.parse(startsAt)
    const isOver = action.action === 'cleared' || action.action === 'expired'
    const to = isOver ? Date.parse(action.at) : now
    if (from <= to) marks.set(id, { from, to, kind: 'set', text: `${targetName(target)}, ${author}` })
    // It was cancelled before it began.
    else marks.delete(id)
  }
  return [...marks.values()]
}

function layLoads(actions: AuditBody['actions']): readonly TimelineMark[] {
  return mergeLoads(actions).flatMap((action): TimelineMark | readonly [] => {
    if (action.kind !== 'configuration') return []
    const at = Date.parse(action.at)
    return {
      from: at,
      to: at,
      kind: action.error === null ? 'loaded' : 'refused',
      text: action.error === null ? describeLoadedConfiguration(action) : 'rejected',
    }
  })
}
