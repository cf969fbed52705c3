import type { NotifyTarget } from '@windrose/config'
import { ALERTMANAGER } from './alertmanager.ts'
import { MICROSOFT_TEAMS, SLACK } from './chats.ts'
import { EMAIL } from './email.ts'
import { type ReceiverFormat, STATELESS } from './format.ts'
import { PAGERDUTY } from './pagerduty.ts'

type FormatName = Extract<NotifyTarget, { format: string }>['format'] | 'command'

const PLAIN: ReceiverFormat = { ...STATELESS, compose: (message) => [message] }

const FORMATS: Readonly<Record<FormatName, ReceiverFormat>> = {
  command: PLAIN,
  json: PLAIN,
  slack: SLACK,
  teams: MICROSOFT_TEAMS,
  email: EMAIL,
  pagerduty: PAGERDUTY,
  alertmanager: ALERTMANAGER,
}

/** The `format` of a receiver, or `command`. */
export function receiverFormatName(target: NotifyTarget): FormatName {
  return target.kind === 'command' ? 'command' : target.format
}

/** The format in which a receiver gets its messages. */
export function receiverFormatOf(target: NotifyTarget): ReceiverFormat {
  return FORMATS[receiverFormatName(target)]
}
