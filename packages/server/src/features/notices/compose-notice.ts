import type { Headline, IncidentBody } from '@windrose/api'
import { incidentText } from '@windrose/api'
import { groupBy } from '@windrose/system'
import { printFirst } from '@windrose/text'
import { type Incident, printIncident } from '../incidents/incident.ts'
import type { Alert, AlertKind } from './alert-watch.ts'
import { HARM_KINDS, type Harm } from './harms.ts'

/** A message to people: an incident or a problem has begun, has got worse, or is over. Commands and URLs get it as JSON. */
export interface Notice {
  readonly status: 'down' | 'up'
  readonly kind: AlertKind
  /** The site; for `cut_off` the server. */
  readonly subject: string
  /** The places that it speaks for, if they are half of all places or fewer; otherwise empty. */
  readonly seenFrom: readonly string[]
  /** 0 in the first message of an incident, and one more in each that reports new harm. Its end has the last number. */
  readonly update: number
  /** The text for people. It begins with what matters most. */
  readonly text: string
  /** The link to the dashboard. */
  readonly link: string
  /** What lasts of a `site_down`, the worst first. */
  readonly harms: readonly NoticedHarm[]
  readonly incident: IncidentBody
}

export interface NoticedHarm extends Pick<Harm, 'kind' | 'service' | 'clients'> {
  /** It is a reason for this message. */
  readonly isNew: boolean
  readonly isFlapping: boolean
}

export interface NoticeContext extends Pick<Notice, 'seenFrom' | 'link' | 'update' | 'harms'> {
  /** The present answer of the dashboard to whether users are affected. */
  readonly headline: () => Headline
  readonly titleOf: (site: string) => string
  /** Present if the notice ends several incidents in a row. Its own incident joins these two. */
  readonly series?: { readonly first: Incident; readonly last: Incident }
}

/** The headline says how things stand, and the rest what has changed since the last message. */
export function composeNotice(alert: Alert, context: NoticeContext): Notice {
  const { seenFrom, link, update, titleOf, series } = context
  const { kind, subject } = alert
  const incident = printIncident(alert.incident)
  const status = incident.upAt === null ? 'down' : 'up'
  const harms = worstFirst(context.harms)
  const news = harms.filter(({ isNew }) => isNew)
  const told = news.length > 0 ? news : harms
  const describe = (one: Incident): string => TEXTS[kind][status]({ incident: one, subject, titleOf, harms: told })
  const what = series ? describeSeries(alert.incident, series, describe) : describe(alert.incident)
  const label = status === 'up' ? 'Resolved' : news.length > 0 ? 'New' : 'Ongoing'
  const doubt = seenFrom.length > 0 ? `, seen from ${seenFrom.join(', ')} only` : ''
  const text = [...withHeading(`${label}${doubt}: ${what}.`, kind, status, context), ...describeFlapping(told)].join(
    ' ',
  )
  return { status, kind, subject, seenFrom, update, text, link, harms: kind === 'site_down' ? harms : [], incident }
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
  if (kind === 'cut_off') return [change]
  const { isHurt, heading } = headline()
  if (isHurt) return status === 'up' ? [change, heading] : [heading, change]
  return status === 'up' && seenFrom.length === 0 ? [heading, change] : [change]
}

/** Lists each pool and each set of clients once. */
function worstFirst(harms: readonly NoticedHarm[]): readonly NoticedHarm[] {
  const sorted = HARM_KINDS.flatMap((kind) => harms.filter((one) => one.kind === kind))
  return [...groupBy(sorted, ({ kind, clients }) => `${kind === 'no_address'} ${clients}`).values()].map((same) => ({
    ...same[0]!,
    isNew: same.some(({ isNew }) => isNew),
    isFlapping: same.some(({ isFlapping }) => isFlapping),
  }))
}

function describeFlapping(harms: readonly NoticedHarm[]): readonly string[] {
  const names = [...new Set(harms.flatMap(({ service, isFlapping }) => (isFlapping ? service : [])))]
  if (names.length === 0) return []
  const which = names[0] === '' ? '' : ` for ${printFirst(names, NAMED)}`
  return [`It is flapping${which}, so this stays open until 15 minutes after the last failure.`]
}

type Text = (about: Pick<Alert, 'incident' | 'subject'> & Pick<NoticeContext, 'titleOf' | 'harms'>) => string

const describeHarms: Text = ({ incident, subject, titleOf, harms }) => {
  if (harms.length === 0) return `site ${titleOf(subject)} is flapping, and is up at the moment`
  const byName = new Map(incident.services.map((one) => [one.service, one]))
  const services = [...new Set(harms.map(({ service }) => byName.get(service)!))]
  const reason = services[0]!.outages?.at(-1)?.reason ?? incident.reason
  const pools = incidentText(printIncident({ ...incident, services, reason }), titleOf)
  const unserved = harms.flatMap(({ kind, clients }) => (kind === 'no_address' ? clients : []))
  return unserved.length === 0 ? pools : `no healthy address for ${printFirst(unserved, NAMED)}; ${pools}`
}

const NAMED = 10

const TEXTS: Readonly<Record<AlertKind, Readonly<Record<Notice['status'], Text>>>> = {
  site_down: { down: describeHarms, up: ({ incident, titleOf }) => incidentText(printIncident(incident), titleOf) },
  endpoints_unconfirmed: {
    down: ({ incident, subject, titleOf }) => `site ${titleOf(subject)} lacks health data: ${incident.reason}`,
    up: ({ subject, titleOf }) => `site ${titleOf(subject)} has health data again`,
  },
  cut_off: {
    down: ({ subject }) =>
      `server ${subject} is cut off: the connectivity test fails, so its health checks do not count`,
    up: ({ subject }) => `server ${subject} is no longer cut off`,
  },
}
