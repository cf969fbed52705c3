import type { IncidentBody } from '@windrose/api'
import { incidentText } from '@windrose/api'
import { printIncident } from '../incidents/incident.ts'
import type { Alert, AlertKind } from './alert-watch.ts'

/** A message to people: an incident or a problem has begun, or it is over. Commands and URLs get it as JSON. */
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
  readonly incident: IncidentBody
}

export interface NoticeContext extends Pick<Notice, 'seenFrom' | 'link'> {
  /** The present answer of the dashboard to whether users are hurt. */
  readonly heading: (() => string) | undefined
  readonly titleOf: (site: string) => string
}

/** The heading ends the notice of an incident. It speaks of all users, so a minority of the places leaves it out. */
export function composeNotice(alert: Omit<Alert, 'canConfirm'>, context: NoticeContext): Notice {
  const { seenFrom, link, heading, titleOf } = context
  const { kind, subject } = alert
  const incident = printIncident(alert.incident)
  const status = incident.upAt === null ? 'down' : 'up'
  const what = TEXTS[kind][status]({ incident, subject, titleOf })
  const text =
    seenFrom.length > 0
      ? `seen from ${seenFrom.join(', ')} only: ${what}.`
      : `${what}.${kind === 'site_down' && heading !== undefined ? ` ${heading()}` : ''}`
  return { status, kind, subject, seenFrom, update: 0, text, link, incident }
}

type Text = (about: Pick<Notice, 'incident' | 'subject'> & Pick<NoticeContext, 'titleOf'>) => string

const siteText: Text = ({ incident, titleOf }) => incidentText(incident, titleOf)

const TEXTS: Readonly<Record<AlertKind, Readonly<Record<Notice['status'], Text>>>> = {
  site_down: { down: siteText, up: siteText },
  endpoints_unconfirmed: {
    down: ({ incident, subject, titleOf }) => `site ${titleOf(subject)} lacks health data: ${incident.reason}`,
    up: ({ subject, titleOf }) => `site ${titleOf(subject)} has health data again`,
  },
  cut_off: {
    down: ({ subject }) => `server ${subject} is cut off: no control server answers, so its health checks do not count`,
    up: ({ subject }) => `server ${subject} is no longer cut off`,
  },
}
