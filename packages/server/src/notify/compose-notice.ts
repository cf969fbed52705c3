import type { IncidentBody } from '@windrose/api'
import { incidentText } from '@windrose/api'
import { printIncident } from '../control/bodies/print-values.ts'
import type { Matter, MatterKind } from './matters.ts'

/** A message to people: an incident or a problem has begun, or it is over. Commands and URLs get it as JSON. */
export interface Notice {
  readonly status: 'down' | 'up'
  readonly kind: MatterKind
  /** The site; for `cut_off` the server. */
  readonly subject: string
  /** The places that it speaks for, if they are half of all places or fewer; otherwise empty. */
  readonly seenFrom: readonly string[]
  /** The text for people. */
  readonly text: string
  /** The link to the dashboard. */
  readonly link: string
  readonly incident: IncidentBody
}

export interface NoticeContext extends Pick<Notice, 'seenFrom' | 'link'> {
  /** The present answer of the dashboard to whether users are hurt. */
  readonly heading: (() => string) | undefined
}

/** The heading ends the notice of an incident. It speaks of all users, so a minority of the places leaves it out. */
export function composeNotice(matter: Omit<Matter, 'vouch'>, { seenFrom, link, heading }: NoticeContext): Notice {
  const { kind, subject } = matter
  const incident = printIncident(matter.incident)
  const status = incident.upAt === null ? 'down' : 'up'
  const what = TEXTS[kind][status](incident, subject)
  const text =
    seenFrom.length > 0
      ? `seen from ${seenFrom.join(', ')} only: ${what}.`
      : `${what}.${kind === 'site_down' && heading !== undefined ? ` ${heading()}` : ''}`
  return { status, kind, subject, seenFrom, text, link, incident }
}

type Text = (incident: IncidentBody, subject: string) => string

const TEXTS: Readonly<Record<MatterKind, Readonly<Record<Notice['status'], Text>>>> = {
  site_down: { down: incidentText, up: incidentText },
  endpoints_unconfirmed: {
    down: ({ reason }) => reason,
    up: (_, site) => `site ${site} has no unconfirmed endpoints any more`,
  },
  cut_off: {
    down: (_, server) => `server ${server} is cut off: no control server answers it, so it cannot judge any site`,
    up: (_, server) => `server ${server} is no longer cut off`,
  },
}

/** https://api.slack.com/reference/surfaces/formatting#escaping */
export function printForSlack({ status, text, link }: Notice): object {
  const escaped = text.replace(/[&<>]/g, (sign) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;' })[sign]!)
  return { text: `${status === 'up' ? ':white_check_mark:' : ':rotating_light:'} ${escaped} <${link}|windrose>` }
}
