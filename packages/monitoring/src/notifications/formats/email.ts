import type { Mail } from '@windrose/core'
import { printableText } from '@windrose/text'
import { type Notification, type ReceiverFormat, STATELESS, shorten, TEXT_OCTETS_MAX } from './format.ts'

/** The format for e-mail. */
export const EMAIL: ReceiverFormat = {
  ...STATELESS,
  isMail: true,
  compose: (message, { messageId }) => [composeMail(message, messageId)],
}

/** The subject begins with a fixed tag, so that a mail filter can tell pages from tickets. */
function composeMail(message: Notification, id: string): Mail {
  const { status, severity, text, link, incident } = message
  const news = text.replace(/^(New|Resolved): /, '')
  // Mail programs would decode "=?...?=" in a name or reason as an encoded word (RFC 2047).
  const summary = shorten(printableText(news, TEXT_OCTETS_MAX), SUMMARY_OCTETS).replaceAll('=?', '= ?')
  const lines = [
    shorten(text, TEXT_OCTETS_MAX),
    '',
    `Incident: ${incident.id}`,
    ...(link === '' ? [] : [`Dashboard: ${link}`]),
  ]
  return {
    id,
    subject: `[windrose ${status === 'up' ? 'resolved' : severity}] ${summary}`,
    text: `${lines.join('\n')}\n`,
  }
}

const SUMMARY_OCTETS = 140
