import { formatName, formatRcode, formatRdata, formatRtype, parseMessage, Rtype } from '@windrose/dns'
import { formatPrefix, maskAddress, type Prefix } from '@windrose/ip'
import type { LoggedQuery } from './query-ring.ts'

/**
 * Formats a line of the query log, which `windrose replay` and `simulate` read. Client networks are cut to /24 and /56, so that a
 * line does not identify a person; answers do not depend on more. Undefined if the response cannot be parsed.
 */
export function formatLoggedQuery(query: LoggedQuery): string | undefined {
  const message = parseMessage(query.response)
  if ('malformed' in message) return undefined
  const { qname, qtype } = message.questions[0]!
  const [revision, service, site] = query.names
  const { client, resolver } = query
  const answer = message.answers
    .filter(({ rtype }) => rtype !== Rtype.RRSIG)
    .map(({ rtype, rdata }) => formatRdata(rtype, rdata))
  return JSON.stringify({
    time: new Date(query.timeMs).toISOString(),
    name: formatName(qname),
    type: formatRtype(qtype),
    client: client && formatNetwork(client),
    resolver: formatNetwork({ address: resolver, length: resolver.length * 8 }),
    count: query.count,
    rcode: formatRcode(message.rcode),
    answer: answer.length > 0 ? answer : undefined,
    service,
    site,
    epoch: service === undefined ? undefined : query.epoch,
    revision,
    took_us: Math.round(query.tookUs),
  })
}

function formatNetwork({ address, length }: Prefix): string {
  const shortened = Math.min(length, address.length === 4 ? 24 : 56)
  return formatPrefix({ address: maskAddress(address, shortened), length: shortened })
}
