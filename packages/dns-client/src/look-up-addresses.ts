import { equalNames, formatName, type Name, Rcode, type Rr, Rtype } from '@windrose/dns'
import type { Prefix } from '@windrose/ip'
import { ResolverFailure, type Resolvers } from './resolvers.ts'

/** The addresses of a name in one family. */
export interface AddressLookup {
  /** The addresses in the order of the answer; empty if there are none. */
  readonly addresses: readonly Uint8Array[]
  /** The shortest TTL of the addresses and of the CNAMEs before them, in seconds; Infinity without addresses. */
  readonly ttl: number
  /** Whether the name exists; false for NXDOMAIN. */
  readonly exists: boolean
}

/**
 * Looks up the addresses of a name. It follows CNAMEs, and takes only the addresses at the end of the chain. `client` is the subnet to
 * resolve for (RFC 7871). Rejects with a ResolverFailure.
 */
export async function lookUpAddresses(
  resolvers: Resolvers,
  name: Name,
  qtype: typeof Rtype.A | typeof Rtype.AAAA,
  client?: Prefix,
): Promise<AddressLookup> {
  const chain: Rr[] = []
  for (let owner = name; ;) {
    const { rcode, answers, authorities } = await resolvers.ask(owner, qtype, client)
    const recordsOf = (rtype: number): Rr[] =>
      answers.filter((record) => record.rtype === rtype && equalNames(record.owner, owner))
    const known = chain.length
    for (let [cname] = recordsOf(Rtype.CNAME); cname !== undefined; [cname] = recordsOf(Rtype.CNAME)) {
      if (chain.push(cname) > CNAMES_MAX) {
        throw new ResolverFailure(`${formatName(name)} leads through more than ${CNAMES_MAX} CNAMEs`, 'SERVFAIL')
      }
      owner = cname.rdata
    }
    const found = recordsOf(qtype).filter(({ rdata }) => rdata.length === (qtype === Rtype.A ? 4 : 16))
    if (found.length > 0) {
      const ttl = [...chain, ...found].reduce((min, record) => Math.min(min, record.ttl), Number.POSITIVE_INFINITY)
      return { addresses: found.map(({ rdata }) => rdata), ttl, exists: true }
    }
    const exists = rcode !== Rcode.NXDOMAIN
    // Some forwarders stop in the middle of a chain. A denial of its last name would have a SOA record.
    const isUnfinished = exists && chain.length > known && !authorities.some(({ rtype }) => rtype === Rtype.SOA)
    if (!isUnfinished) return { addresses: [], ttl: Number.POSITIVE_INFINITY, exists }
  }
}

const CNAMES_MAX = 16
