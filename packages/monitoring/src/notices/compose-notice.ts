import type { AlertKind, IncidentBody, Severity } from '@windrose/api'
import type { ServiceChoice } from '@windrose/core'
import { formatConnectedClients, formatIncident, type Headline } from '@windrose/messages'
import { formatFirst } from '@windrose/text'
import { type Incident, toIncidentBody } from '../incidents/incident.ts'
import { type Alert, harmsIn } from './alert.ts'
import { describeFindings } from './describe-findings.ts'
import { HARM_KINDS, type Harm } from './harms.ts'

/** A message to people: an incident or a problem has begun, has got worse, or is over. Commands and URLs get it as JSON. */
export interface Notice {
  readonly status: 'down' | 'up'
  readonly kind: AlertKind
  readonly subject: Alert['subject']
  readonly severity: Severity
  /** The places that it speaks for, if they are half of all places or fewer; otherwise empty. */
  readonly seenFrom: readonly string[]
  /** 0 in the first message of an incident, and one more in each that reports new harm. Its end has the last number. */
  readonly update: number
  /** The text for people. It begins with what matters most. */
  readonly text: string
  /** The link to the dashboard. */
  readonly link: string
  /** What lasts of a `site_down`, `isolated`, `answers_failing` or `requests_failing`, the worst first. */
  readonly harms: readonly NoticedHarm[]
  readonly incident: IncidentBody
}

/** A harm as a notice lists it. */
export interface NoticedHarm extends Pick<Harm, 'kind' | 'service' | 'clients'> {
  /** Whether it is a reason for this message. */
  readonly isNew: boolean
  readonly isFlapping: boolean
}

/** The facts that `composeNotice` needs besides the alert. */
export interface NoticeContext extends Pick<Notice, 'seenFrom' | 'link' | 'update' | 'severity' | 'harms'> {
  /** The present answer of the dashboard to whether users are affected. */
  readonly headline: () => Pick<Headline, 'isHurt' | 'heading'>
  /** Whether a pool of the chosen services is out of the answers, and responds with errors now. */
  readonly respondsWithErrors: (incident: Incident, isChosen: ServiceChoice) => boolean
  readonly titleOf: (site: string) => string
  /** Sentences about what else the page of a receiver with `page_after` stands for. */
  readonly remarks?: readonly string[]
  /** Present if the notice ends several incidents in a row. Its own incident joins these two. */
  readonly series?: { readonly first: Incident; readonly last: Incident }
}

/** Makes the notice of an alert. The headline says how things stand, and the rest what has changed since the last message. */
export function composeNotice(alert: Alert, context: NoticeContext): Notice {
  const { seenFrom, link, update, severity, titleOf, series } = context
  const { kind, subject } = alert
  const incident = toIncidentBody(alert.incident)
  const status = incident.upAt === null ? 'down' : 'up'
  const harms = worstFirst(context.harms)
  const news = harms.filter(({ isNew }) => isNew)
  const told = news.length > 0 ? news : harms
  const describe = (part: Incident): string =>
    status === 'up'
      ? formatIncident(toIncidentBody(part), titleOf)
      : describeHarms({ incident: part, subject, titleOf, harms: told })
  // The harms of the context are in the order of the findings.
  const findings = alert.findings?.filter((_, i) => news.length === 0 || context.harms[i]!.isNew)
  const ofIncident = (): string =>
    series ? describeSeries(alert.incident, series, describe) : describe(alert.incident)
  const what = findings ? describeFindings({ ...alert, findings }, titleOf) : ofIncident()
  const label = status === 'up' ? 'Resolved' : news.length > 0 ? 'New' : 'Ongoing'
  const text = [
    ...withHeading(`${label}${formatDoubt(seenFrom)}: ${what}.`, kind, status, context),
    ...(context.remarks ?? []),
    ...(kind === 'site_down' && status === 'down' ? describeConnected(alert.incident, context) : []),
    ...describeFlapping(told),
  ].join(' ')
  const listed = harms.filter(
    (harm) => kind === 'site_down' || kind === 'requests_failing' || harm.kind === 'no_address',
  )
  return { status, kind, subject, severity, seenFrom, update, text, link, harms: listed, incident }
}

/** The text for the repetition of one alert, which stands for the harms with these `keys`. Undefined if none is present. */
export function describePart(alert: Alert, context: NoticeContext, keys: ReadonlySet<string>): string | undefined {
  const present = harmsIn(alert).filter(({ isOver }) => !isOver)
  const harms = context.harms.flatMap((harm, i) => (keys.has(present[i]!.key) ? { ...harm, isNew: false } : []))
  if (harms.length === 0) return undefined
  const findings = alert.findings?.filter(({ key }) => keys.has(key))
  // The headline would speak of the harms of other alerts.
  const headline = harms.length < present.length ? () => ({ isHurt: false, heading: '' }) : context.headline
  return composeNotice({ ...alert, ...(findings && { findings }) }, { ...context, harms, headline }).text
}

/** A service that was in both incidents is described by its last end, so "up again" still holds. */
function describeSeries(
  joined: Incident,
  { first, last }: NonNullable<NoticeContext['series']>,
  describe: (incident: Incident) => string,
): string {
  const services = joined.services.slice(0, first.services.length)
  return `${describe({ ...joined, services, upAt: first.upAt })}. It failed again later (${last.id}): ${describe(last)}`
}

/** Good news must not begin a page, nor bad news an end. A minority of the places cannot give good news for all users. */
function withHeading(
  change: string,
  kind: AlertKind,
  status: Notice['status'],
  { headline, seenFrom }: NoticeContext,
): readonly string[] {
  if (kind !== 'site_down' && kind !== 'endpoints_unconfirmed') return [change]
  const { isHurt, heading } = headline()
  if (isHurt) return status === 'up' ? [change, heading] : [heading, change]
  return status === 'up' && seenFrom.length === 0 ? [heading, change] : [change]
}

/** Lists each pool and each set of clients once. */
function worstFirst(harms: readonly NoticedHarm[]): readonly NoticedHarm[] {
  const sorted = HARM_KINDS.flatMap((kind) => harms.filter((harm) => harm.kind === kind))
  return Map.groupBy(sorted, ({ kind, clients }) => `${kind === 'no_address'} ${clients}`)
    .values()
    .map((same) => ({
      ...same[0]!,
      isNew: same.some(({ isNew }) => isNew),
      isFlapping: same.some(({ isFlapping }) => isFlapping),
    }))
    .toArray()
}

function formatDoubt(seenFrom: readonly string[]): string {
  return seenFrom.length > 0 ? `, seen from ${seenFrom.join(', ')} only` : ''
}

/** The sentence about some harms of an alert in the page of another. */
export function describeAlso(
  { alert, harms, seenFrom }: Pick<Notice, 'seenFrom'> & { readonly alert: Alert; readonly harms: readonly Harm[] },
  titleOf: NoticeContext['titleOf'],
): string {
  const keys = new Set(harms.map(({ key }) => key))
  const findings = alert.findings?.filter(({ key }) => keys.has(key))
  const worst = worstFirst(harms.map((harm) => ({ ...harm, isNew: false, isFlapping: false })))
  const what = findings
    ? describeFindings({ ...alert, findings }, titleOf)
    : describeHarms({ ...alert, titleOf, harms: worst })
  return `Also${formatDoubt(seenFrom)}: ${what}.`
}

/** A receiver hears only of its own services, and a repeated alert only of its own harms. */
function describeConnected(
  incident: Incident,
  { harms, respondsWithErrors, titleOf }: NoticeContext,
): readonly string[] {
  const services = new Set(harms.map(({ service }) => service))
  return respondsWithErrors(incident, (name) => services.has(name))
    ? [formatConnectedClients([titleOf(incident.site)])]
    : []
}

function describeFlapping(harms: readonly NoticedHarm[]): readonly string[] {
  const names = [...new Set(harms.flatMap(({ service, isFlapping }) => (isFlapping ? service : [])))]
  if (names.length === 0) return []
  const which = names[0] === '' ? '' : ` for ${formatFirst(names, NAMED)}`
  return [`It is flapping${which}, so this stays open until 15 minutes after the last failure.`]
}

function describeHarms({
  incident,
  subject,
  titleOf,
  harms,
}: Pick<Alert, 'incident' | 'subject'> & Pick<NoticeContext, 'titleOf' | 'harms'>): string {
  if (harms.length === 0) return `site ${titleOf(subject)} is flapping, and is up at the moment`
  const byName = new Map(incident.services.map((hurt) => [hurt.service, hurt]))
  const services = [...new Set(harms.map(({ service }) => byName.get(service)!))]
  const reason = services[0]!.outages?.at(-1)?.reason ?? incident.reason
  const pools = formatIncident(toIncidentBody({ ...incident, services, reason }), titleOf)
  const unserved = harms.flatMap(({ kind, clients }) => (kind === 'no_address' ? clients : []))
  return unserved.length === 0 ? pools : `no healthy address for ${formatFirst(unserved, NAMED)}; ${pools}`
}

const NAMED = 10
