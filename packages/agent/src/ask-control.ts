import { randomInt } from 'node:crypto'
import { composeMessage, HEADER_OCTETS, queryMessage, ROOT, Rtype } from '@windrose/dns'
import { exchangeUdp, splitServerAddress } from '@windrose/dns-client'

/**
 * Whether a DNS server answers within the time limit. Any response to the query for the root's NS records counts. `address` is
 * `ADDRESS:PORT`, with IPv6 in brackets.
 */
export function askControl(address: string, timeoutMs: number): Promise<boolean> {
  const { edns: _, ...query } = queryMessage({ qname: ROOT, qtype: Rtype.NS, id: randomInt(65_536) })
  return exchangeUdp(splitServerAddress(address), {
    compose: () => composeMessage(query),
    // Even a truncated response shows that the way is open.
    read: (octets) => (octets.length >= HEADER_OCTETS && octets.readUInt16BE() === query.id) || undefined,
    waitsMs: [timeoutMs],
  }).catch(() => false)
}
