import { KINDS } from '@windrose/api'
import { formatFirst, formatList } from '@windrose/text'
import type { Alert, Finding } from './alert.ts'

/** Composes the text of a notice about an alert that has no real incident. */
export function describeFindings(alert: Required<Alert>, titleOf: (site: string) => string): string {
  const { kind, subject, incident, findings } = alert
  const title = titleOf(subject)
  const isOver = incident.upAt !== undefined
  const problem = `problem ${kind}${subject && ` of ${subject}`}`
  if (!isOver && findings.every((finding) => finding.isOver))
    return `${problem} is flapping, and is absent at the moment`
  const messages = distinct(findings.map(({ message }) => message))
  const unserved = distinct(findings.flatMap((finding) => (finding.kind === 'no_address' ? finding.clients : [])))
  switch (kind) {
    case 'site_down':
      return `no server sees the failure at site ${title} any more`
    case 'endpoints_unconfirmed':
      return isOver ? `site ${title} has health data again` : `site ${title} lacks health data: ${incident.reason}`
    case 'cut_off':
      if (isOver) return `server ${subject} is no longer cut off`
      return `server ${subject} is cut off: the connectivity test fails, so its health checks do not count`
    case 'answers_failing':
      if (isOver)
        return `clients of ${formatFirst(unserved, NAMED) || 'the reported services'} no longer get failing answers, unless an operator has announced that`
      return unserved.length === 1
        ? messages[0]!
        : `answers fail for ${formatFirst(unserved, NAMED)}. For example, ${messages[0]}`
    case 'requests_failing': {
      const services = formatFirst(distinct(findings.map(({ service }) => service)), NAMED)
      if (isOver)
        return 'the failed share of all reported services is low again, unless an operator has announced an outage'
      return messages.length === 1 ? messages[0]! : `requests fail for ${services}. For example, ${messages[0]}`
    }
    case 'isolated': {
      if (isOver) return `${title} no longer reports that it is isolated`
      const sites = formatList(distinct(findings.map(({ site = '' }) => titleOf(site))).sort(), NAMED)
      const lacks = unserved.length === 0 ? '' : `, and has no healthy address for ${formatFirst(unserved, NAMED)}`
      return `${title} cannot reach ${sites}${lacks} (${messages[0]}). It hears fewer than half of the vantages, so the fault may be its own`
    }
    case 'zone_unresolvable':
      return isOver
        ? 'no checked zone has a lost delegation or a broken chain of trust any more'
        : joinMessages(messages)
    case 'name_servers_unreachable':
      return isOver ? 'each zone has a reachable name server again' : joinMessages(messages)
    default:
      return isOver
        ? `${problem} has ended${incident.reason && `. It was: ${incident.reason}`}`
        : joinMessages(KINDS[kind].togetherMs === undefined ? messages : withServices(findings))
  }
}

/** One machine may serve a thousand services, and is named once. */
function withServices(findings: readonly Finding[]): readonly string[] {
  return [...Map.groupBy(findings, ({ message }) => message)].map(([message, same]) => {
    const services = distinct(same.map(({ service }) => service))
    return `${services.length === 1 ? 'service' : 'services'} ${formatFirst(services, MESSAGES)}: ${message}`
  })
}

function joinMessages(messages: readonly string[]): string {
  const more = messages.length - MESSAGES
  return [...messages.slice(0, MESSAGES), ...(more > 0 ? [`and ${more} more: see windrose status`] : [])].join('; ')
}

function distinct(texts: readonly string[]): string[] {
  return [...new Set(texts)]
}

const NAMED = 10
const MESSAGES = 5
