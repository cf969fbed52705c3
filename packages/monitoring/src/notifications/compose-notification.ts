import { KINDS } from '@windrose/api'
import type { Configuration, NotifyTarget } from '@windrose/config'
import type { Problem } from '@windrose/fleet'
import { minOf } from '@windrose/system'
import { poolOfId } from '@windrose/text'
import { type Incident, incidentId, toIncidentBody } from '../incidents/incident.ts'
import { joinIncidents } from '../incidents/join-incidents.ts'
import { limitIncident } from '../incidents/limit-incident.ts'
import { linkToNow } from '../status/dashboard-url.ts'
import { describeEnd, describeProblems, type TextContext } from './compose-text.ts'
import { hasNoAddress } from './evidence.ts'
import { type Alert, type Notification, shorten } from './formats/format.ts'
import { receiverFormatOf } from './formats/formats.ts'
import { type Group, groupOf } from './groups.ts'
import type { LogEntry, OpenUpdate } from './log-entries.ts'
import type { OpenGroup, Update } from './open-group.ts'
import type { Retries } from './retries.ts'
import { choiceOf } from './scopes.ts'
import type { TrackedProblem } from './tracked-problems.ts'

/** A notification that is due for one receiver. */
export interface Delivery {
  /** `end` resolves the whole group, and `resolve` only the updates that are `ending`. */
  readonly purpose: 'news' | 'repeat' | 'resolve' | 'end'
  readonly target: NotifyTarget
  readonly group: Group
  readonly open: OpenGroup
  readonly retries: Retries
  /** Those of the group come first. The others share its page. */
  readonly news: readonly TrackedProblem[]
  readonly isTicket?: boolean
  readonly seenFrom: readonly string[]
  /** The updates for which this server sees a reason. */
  readonly repeated: readonly Update[]
  readonly ending: readonly Update[]
  /** The latest incident of a site, as far as it concerns the receiver. */
  readonly incidents: (site: string) => Incident | undefined
}

/** The functions through which a notification reads other features. */
export interface Background extends Pick<TextContext, 'respondsWithErrors' | 'findChange'> {
  /** The record of an incident, by the id that any server gave it. */
  readonly findIncident: (id: string) => Incident | undefined
}

/** A notification, with what the log gets when the receiver has accepted it. */
export interface Draft {
  readonly notification: Notification
  readonly entry: Omit<LogEntry, 'at'>
  /** The update that it opens. */
  readonly added: OpenUpdate | undefined
  /** The names of the groups that it is about. */
  readonly groups: readonly string[]
}

type Context = Background & { readonly configuration: Configuration; readonly timeMs: number }

/** Composes the notification of a delivery. `previous` is the group's entry in the log. */
export function composeNotification(delivery: Delivery, previous: LogEntry | undefined, context: Context): Draft {
  const { purpose, target, group, open, news, seenFrom, repeated, ending } = delivery
  const { configuration, timeMs } = context
  const { keepsAlerts, mergesAlerts } = receiverFormatOf(target)
  const [isNews, isEnd] = [purpose === 'news', purpose === 'end']
  const first = isNews ? open.sent : open.last
  // Alertmanager delays an alert by minutes if it still has the group of one that has ended.
  const follows = first !== undefined || (mergesAlerts && previous !== undefined && timeMs - previous.at < GROUP_MS)
  const update = !isNews ? (first!.update ?? 0) : follows ? (previous!.update ?? 0) + 1 : 0
  const incident = chooseIncident(delivery, first, context)
  const flapping = new Set(findFlapping(delivery))
  const manualPools = listManualPools(configuration.endpoints)
  const texts = { ...context, manualPools, seenFrom, incidents: delivery.incidents, sites: configuration.sites }
  const describe = (label: 'New' | 'Ongoing', problems: readonly TrackedProblem[], at = timeMs): string => {
    const flaps = problems.some((problem) => flapping.has(problem) || (!isNews && problem.told?.isFlapping))
    return describeProblems(
      label,
      problems.flatMap((problem) => (problem.isSending ? problem.news : problem.records)),
      { ...texts, flaps, at },
    )
  }
  const all = open.updates.flatMap(({ problems }) => problems)
  const ownOf = (problems: readonly TrackedProblem[]): readonly TrackedProblem[] =>
    problems.filter(({ id }) => id.endsWith(`@${open.name}`))
  const text = isNews
    ? describe('New', news)
    : isEnd
      ? describeEnd(
          group,
          incident,
          ownOf(all).flatMap(({ records }) => records.slice(0, 1)),
          texts,
        )
      : ''
  const added = {
    update,
    at: timeMs,
    harms: '',
    text: shorten(text, KEPT_OCTETS_MAX),
    problems: news,
    ...(hasNoAddress(news.flatMap((problem) => problem.news)) && { noAddress: true }),
  }
  const tickets = [
    ...(first?.tickets ?? []).filter((number) => open.updates.some((known) => known.update === number)),
    ...(delivery.isTicket ? [update] : []),
  ]
  const after = isNews ? open.with(added, tickets) : isEnd ? [] : open.accepted
  const isIn = (updates: readonly Update[], number: number): boolean =>
    updates.some((candidate) => candidate.update === number)
  const isPage = (number: number): boolean => KINDS[group.kind].severity === 'page' && !tickets.includes(number)
  const lists = open.toEntry(after, [...flapping])
  const repeat = ({ update, problems, text = '', at, noAddress }: Update): Alert => {
    const holding = problems.filter(({ heldSince, isSending }) => heldSince !== undefined && !isSending)
    return {
      update,
      noAddress,
      text: holding.some(({ records }) => records[0]!.kind !== 'unreliable') ? describe('Ongoing', holding, at) : text,
    }
  }
  // Alertmanager forgets what is not repeated. PagerDuty gets its pages again, which the other side of a split may have resolved.
  const again = repeated.filter(
    ({ update }) => isIn(after, update) && (mergesAlerts || (purpose === 'repeat' && isPage(update))),
  )
  const ended = isEnd ? open.updates : isNews ? open.accepted.filter(({ update }) => !isIn(after, update)) : ending
  const alerts = {
    firing: [...again.map(repeat), ...(isNews ? [{ ...added, text }] : [])],
    ended: ended.map((over) => ({
      ...over,
      text: isEnd ? text : `Resolved, but other alerts stay open. It said: ${over.text ?? ''}`,
    })),
  }
  const status = isEnd ? 'up' : 'down'
  return {
    notification: {
      status,
      ...group,
      // An end or a repetition takes the route of the worst open update.
      severity: (isNews ? [added] : open.updates).some(({ update }) => isPage(update)) ? 'page' : 'ticket',
      seenFrom,
      update,
      text,
      link: linkToNow(configuration.control),
      harms: isEnd ? [] : listImpacts(ownOf([...new Set([...news, ...all])]), flapping),
      incident: toIncidentBody(incident),
      ...(keepsAlerts && { alerts }),
    },
    entry: {
      status,
      id: incident.id,
      since: first?.since ?? incident.downAt,
      update,
      tickets,
      ...(!isEnd && lists),
    },
    added: isNews ? lists.alerts!.at(-1) : undefined,
    groups: [...new Set([open.name, ...news.map(({ news: [record] }) => groupOf(record!))])],
  }
}

function listManualPools(endpoints: Configuration['endpoints']): ReadonlySet<string> {
  return MANUAL_POOLS.getOrInsertComputed(
    endpoints,
    () => new Set(endpoints.flatMap(({ endpoint, manualFailback }) => (manualFailback ? poolOfId(endpoint.id) : []))),
  )
}

const MANUAL_POOLS = new WeakMap<Configuration['endpoints'], ReadonlySet<string>>()

/** The news that has been told so often lately that it now stays open until it has calmed down. To people, a page flaps as a whole. */
function findFlapping({ target, group, news }: Delivery): readonly TrackedProblem[] {
  const isWhole = Boolean(target.pageAfterMs) && KINDS[group.kind].severity === 'page'
  const untold = news.filter(({ told, records }) => told === undefined && records[0]!.kind !== 'unreliable')
  const flapping = untold.filter(({ times }) => times >= (isWhole ? 1 : 2))
  return isWhole && flapping.length > 0 ? untold : flapping
}

/** The field `harms`: each pool and each set of clients once, the worst first. */
function listImpacts(
  problems: readonly TrackedProblem[],
  flapping: ReadonlySet<TrackedProblem>,
): NonNullable<Notification['harms']> {
  const all = problems.flatMap((problem) => {
    const { isSending: isNew, heldSince, news, records, told } = problem
    const isFlapping = flapping.has(problem) || (!isNew && told?.isFlapping === true)
    const isListed = ({ kind, impact }: Problem): boolean =>
      impact?.kind === 'no_address' ||
      kind === 'requests_failing' ||
      (kind === 'site_down' && (isNew || !impact!.awaitsFailback))
    const listed = (isNew ? news : heldSince === undefined ? [] : records).filter(isListed)
    return listed.map(({ impact }) => ({
      kind: impact!.kind,
      service: impact!.service,
      clients: impact!.clients,
      isNew,
      isFlapping,
    }))
  })
  const sorted = ['no_address', 'down', 'partial'].flatMap((kind) => all.filter((impact) => impact.kind === kind))
  return [...Map.groupBy(sorted, ({ kind, clients }) => `${kind === 'no_address'} ${clients}`).values()].map(
    (same) => ({
      ...same[0]!,
      isNew: same.some(({ isNew }) => isNew),
      isFlapping: same.some(({ isFlapping }) => isFlapping),
    }),
  )
}

/**
 * The incident of a notification. It keeps the id of the `first`, whichever server has sent that. Programs expect one for every kind, so
 * other problems get one without a site: none of them then takes a site for down.
 */
function chooseIncident(
  { purpose, target, group, open, news, incidents }: Delivery,
  first: LogEntry | undefined,
  context: Context,
): Incident {
  const { timeMs, configuration } = context
  const latest = group.kind === 'site_down' ? incidents(group.subject) : undefined
  const isSeen =
    news.length > 0 || open.updates.some(({ problems }) => problems.some(({ records }) => records.length > 0))
  if (latest !== undefined && (isSeen || latest.id === first?.id || latest.upAt! >= (first?.at ?? 0))) {
    const id = first?.id ?? latest.id
    if (purpose !== 'end') return { ...latest, id, upAt: undefined }
    // The incident that has the id may have begun earlier: this server was away, or the site failed again before the end was sent.
    const recorded = id === latest.id ? undefined : context.findIncident(id)
    const earlier = recorded && limitIncident(choiceOf(target, configuration), recorded)
    if (earlier === undefined || earlier.downAt >= latest.downAt) return { ...latest, id }
    // A record without an end does not show that all its services are up again.
    const services = earlier.services.filter(({ now }) => earlier.upAt !== undefined || now === 'over')
    return joinIncidents({ ...earlier, services }, latest)
  }
  const at = Math.min(
    first?.since ?? first?.at ?? minOf(news.map(({ records }) => records[0]!.since ?? timeMs)),
    timeMs,
  )
  const [problem] = [...news, ...open.updates.flatMap(({ problems }) => problems)].flatMap(({ records }) => records)
  return {
    id: first?.id ?? incidentId(group.subject === '' ? group.kind : open.name, at),
    site: group.kind === 'site_down' ? group.subject : '',
    reason: problem?.message ?? '',
    ...{ services: [], servers: [], full: [], isRemoved: false },
    ...{
      firstFailureAt: at,
      downAt: at,
      worseAt: at,
      cachesExpireAt: at,
      upAt: purpose === 'end' ? timeMs : undefined,
    },
  }
}

const KEPT_OCTETS_MAX = 500
/** With its default timers, Alertmanager has dropped the group of a resolved alert by then. */
const GROUP_MS = 360_000
