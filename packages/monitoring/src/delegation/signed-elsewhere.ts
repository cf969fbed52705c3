import { keyTag, type Message, type Name, Rcode, Rtype } from '@windrose/dns'
import { isOfKey } from '@windrose/dnssec'
import { recordsAt } from '@windrose/zone'
import { createResolvers, type DelegationOptions, servedAddressesOf } from './check-delegation.ts'
import type { DelegatedZone } from './delegated-zone.ts'
import { hostsIn, resolveHost } from './find-parent.ts'
import type { Delegation } from './read-delegation.ts'

/**
 * Whether a name server of the zone signs with a key that these DS records name. Never rejects. It asks as a resolver
 * would, so it needs no store, and finds servers of any release or maker.
 */
export function isSignedElsewhere(
  zone: DelegatedZone,
  ds: Delegation['ds'],
  options: DelegationOptions,
): Promise<boolean> {
  const { apex, zones } = zone
  const { host, port = 53 } = options
  async function askAddress(address: string): Promise<true> {
    const question = { address, port, qname: apex, qtype: Rtype.DNSKEY, dnssecOk: true, timeoutMs: ANSWER_MS, tries: 3 }
    if (isSignedWithNamedKey(await host.dns.ask(question), apex, ds)) return true
    throw new Error(`${address} lacks the keys`)
  }
  async function askHost(name: Name): Promise<true> {
    const own = servedAddressesOf(zone, name)
    const addresses = own.length > 0 ? own : await resolveHost(name, createResolvers(options))
    return Promise.any(addresses.slice(0, ASKED_MAX).map(askAddress))
  }
  const hosts = hostsIn(recordsAt(zones, apex, Rtype.NS), apex)
  return Promise.any(hosts.slice(0, ASKED_MAX).map(askHost)).catch(() => false)
}

/** A DNSKEY record alone is not enough: a zone file may have those of other providers, or of the lost key itself. */
function isSignedWithNamedKey({ rcode, aa, answers }: Message, apex: Name, ds: Delegation['ds']): boolean {
  if (rcode !== Rcode.NOERROR || !aa) return false
  const named = answers.filter(
    ({ rtype, rdata }) => rtype === Rtype.DNSKEY && ds.some((record) => isOfKey(record, apex, rdata)),
  )
  // RFC 4034 section 3.1: an RRSIG has its algorithm at octet 2, and the tag of its key at octet 16.
  const signatures = answers.filter(({ rtype, rdata }) => rtype === Rtype.RRSIG && rdata.length > 18)
  return named.some(({ rdata: key }) =>
    signatures.some(({ rdata }) => rdata[2] === key[3] && Buffer.from(rdata).readUInt16BE(16) === keyTag(key)),
  )
}

const ANSWER_MS = 3000
/** The most name servers of the zone that are asked, and the most addresses of each. */
const ASKED_MAX = 16
