import { equalNames, formatRcode, type Message, type Name, Rcode, type Rr, Rtype } from '@windrose/dns'
import { type DnsClient, NoResponse, type ServerAddress } from '@windrose/dns-client'
import { addressesIn, hostsIn } from './find-parent.ts'

/** The parent's records for a zone. */
export interface Delegation {
  readonly hosts: readonly Name[]
  /** The longest TTL of the NS records and the glue, in seconds. */
  readonly ttl: number
  /** The addresses of a host in the referral. Undefined if the parent's server also serves the zone, and so sends no referral. */
  readonly glueOf: ((host: Name) => readonly string[]) | undefined
  readonly ds: readonly Uint8Array[]
}

/** Asks one name server of the parent. Rejects if it does not answer, or is lame. */
export async function readDelegation(dns: DnsClient, apex: Name, parent: ServerAddress): Promise<Delegation> {
  const referral = await askOne(dns, parent, apex, Rtype.NS)
  const { answers, aa } = await askOne(dns, parent, apex, Rtype.DS)
  // A lame server has no DS record of any zone.
  if (!aa && answers.length === 0) throw new NoResponse(parent, 'is not authoritative')
  const { additionals } = referral
  const isOwn = hostsIn(referral.answers, apex).length > 0
  return {
    hosts: hostsIn([...referral.answers, ...referral.authorities], apex),
    ttl: [...referral.answers, ...referral.authorities, ...additionals].reduce(
      (max, { rtype, ttl }) => (OF_REFERRAL.has(rtype) ? Math.max(max, ttl) : max),
      0,
    ),
    glueOf: isOwn ? undefined : (host) => addressesIn(additionals.filter(({ owner }) => equalNames(owner, host))),
    ds: answers.filter((record) => isDsOf(record, apex)).map(({ rdata }) => rdata),
  }
}

async function askOne(dns: DnsClient, parent: ServerAddress, qname: Name, qtype: number): Promise<Message> {
  const response = await dns.ask({ ...parent, qname, qtype, tcp: false, timeoutMs: PARENT_MS })
  if (response.rcode === Rcode.NOERROR || response.rcode === Rcode.NXDOMAIN) return response
  throw new NoResponse(parent, `returned ${formatRcode(response.rcode)}`)
}

function isDsOf({ rtype, owner }: Rr, apex: Name): boolean {
  return rtype === Rtype.DS && equalNames(owner, apex)
}

const OF_REFERRAL: ReadonlySet<number> = new Set([Rtype.NS, Rtype.A, Rtype.AAAA])
const PARENT_MS = 3000
