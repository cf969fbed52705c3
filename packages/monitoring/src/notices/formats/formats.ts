import type { NotifyTarget } from '@windrose/config'
import { ALERTMANAGER } from './alertmanager.ts'
import { SLACK, TEAMS } from './chats.ts'
import { EMAIL } from './email.ts'
import { type Format, STATELESS } from './format.ts'
import { PAGERDUTY } from './pagerduty.ts'

type FormatName = Extract<NotifyTarget, { format: string }>['format'] | 'command'

const PLAIN: Format = { ...STATELESS, print: (message) => [message] }

const FORMATS: Readonly<Record<FormatName, Format>> = {
  command: PLAIN,
  json: PLAIN,
  slack: SLACK,
  teams: TEAMS,
  email: EMAIL,
  pagerduty: PAGERDUTY,
  alertmanager: ALERTMANAGER,
}

/** The `format` of a receiver, or `command`. */
export function formatNameOf(target: NotifyTarget): FormatName {
  return target.kind === 'command' ? 'command' : target.format
}

/** The format in which a receiver gets its messages. */
export function formatOf(target: NotifyTarget): Format {
  return FORMATS[formatNameOf(target)]
}
