import { type FileRr, isWithin, keyTag, type Name, nameInRdata, printName, type Rr, Rtype } from '@windrose/dns'
import { askServer, type ServerAddress } from '@windrose/dns-client'
import type { DelegatedZone } from '@windrose/server'
import { buildZone, linkZones } from '@windrose/zone'

/**
 * The records of a zone that a delegation depends on, as one of its name servers has them. They stand in for the configuration on
 * a machine that has none. Rejects if the server does not answer for the zone.
 */
export async function readServedZone(apex: Name, server: ServerAddress): Promise<DelegatedZone> {
  const ask = async (qname: Name, qtype: number): Promise<readonly Rr[]> => {
    const { aa, answers } = await askServer({ ...server, qname, qtype, tcp: false, timeoutMs: ANSWER_MS })
    if (!aa) throw new Error('not authoritative')
    return answers.filter(({ rtype }) => rtype === qtype)
  }
  const atApex = (await Promise.all(APEX_TYPES.map((rtype) => ask(apex, rtype)))).flat()
  const hosts = atApex.flatMap(({ rtype, rdata }) => (rtype === Rtype.NS ? (nameInRdata(rtype, rdata) ?? []) : []))
  const inZone = hosts.filter((host) => isWithin(host, apex))
  const addresses = await Promise.all(inZone.flatMap((host) => [ask(host, Rtype.A), ask(host, Rtype.AAAA)]))
  const position = { file: printName(apex), line: 1, column: 1 }
  const records = [...atApex, ...addresses.flat()].map((record): FileRr => ({ ...record, position }))
  const { zone, problems } = buildZone({ apex, steered: [], position, records })
  if (zone === undefined) throw new Error(problems[0]?.message)
  const keys = atApex
    .filter(({ rtype }) => rtype === Rtype.DNSKEY)
    .map(({ rdata }) => ({ algorithm: rdata[3]!, tag: keyTag(rdata), ...NO_PRIVATE_KEY }))
  return { apex, zones: linkZones([zone]), signer: keys.length > 0 ? { zoneKeys: [], entryKeys: keys } : undefined }
}

/** These keys are compared with DS records, and never sign. */
const NO_PRIVATE_KEY = { handle: undefined, signatureOctets: 0, hashA: 0, hashB: 0 }

const APEX_TYPES = [Rtype.SOA, Rtype.NS, Rtype.DNSKEY, Rtype.CDS]
const ANSWER_MS = 3000
