import { isWithin, type Name, nameInRdata, nameKey, Rclass, Rcode, type Rr, Rtype, TTL_MAX } from '@windrose/dns'
import {
  findName,
  negativeTtl,
  nodeCut,
  nodeRrset,
  nodeService,
  ownerName,
  rrsetNode,
  rrsetRecords,
  rrsetType,
  type ZoneImage,
  type ZoneSet,
  zoneSoa,
} from '@windrose/zone'
import type { Answer } from '../answer.ts'
import { asciiOctets, textRdata } from '../wire/text-record.ts'

/** The answer of an RRset to a question for this owner. Used to compose bodies and to follow chains. */
export function rrsetAnswer(zones: ZoneSet, image: ZoneImage, rrset: number, owner: Name): Answer {
  return isDelegation(image, rrset) ? referralAnswer(zones, image, rrset) : positiveAnswer(zones, image, rrset, owner)
}

/** An RRset as the answer, with the addresses of the names in its rdata. */
function positiveAnswer(zones: ZoneSet, image: ZoneImage, rrset: number, owner: Name): Answer {
  const answers = rrsetRecords(image, rrset, owner)
  return createAnswer({ answers, additionals: pointsAtHosts(answers) ? targetAddresses(zones, answers) : [] })
}

/** The delegation at a cut: its NS RRset, and glue (RFC 1034 4.3.2 step 3b, RFC 9471). */
function referralAnswer(zones: ZoneSet, image: ZoneImage, cutNs: number): Answer {
  const cut = ownerName(image, cutNs)
  const authorities = rrsetRecords(image, cutNs)
  const addresses = targetAddresses(zones, authorities)
  return createAnswer({
    authoritative: false,
    authorities,
    glue: addresses.filter((address) => isWithin(address.owner, cut)),
    additionals: addresses.filter((address) => !isWithin(address.owner, cut)),
  })
}

/** NODATA: the zone's SOA, with the negative TTL of RFC 2308 5, but at most `max` seconds. */
export function negativeAnswer(image: ZoneImage, max: number = TTL_MAX): Answer {
  const ttl = Math.min(max, negativeTtl(image))
  return createAnswer({ authorities: rrsetRecords(image, zoneSoa(image)).map((soa): Rr => ({ ...soa, ttl })) })
}

/** The answer to ANY at a name with records and no CNAME: one HINFO that states why the answer is incomplete (RFC 8482 4.2). */
export function anyRecord(owner: Name, ttl = 3600): Rr {
  return { owner, rtype: Rtype.HINFO, rclass: Rclass.IN, ttl, rdata: RFC8482 }
}

/** The rdata of that HINFO: two character-strings, in the same format as TXT. */
const RFC8482: Uint8Array = textRdata([asciiOctets('RFC8482'), new Uint8Array(0)])

/** An authoritative answer with these parts, and empty otherwise. */
export function createAnswer(parts: Partial<Answer>): Answer {
  return {
    rcode: Rcode.NOERROR,
    authoritative: true,
    answers: [],
    spareAnswers: 0,
    authorities: [],
    glue: [],
    additionals: [],
    ...parts,
  }
}

/** Whether an RRset is the NS of a zone cut. The apex's own NS is an ordinary answer. */
export function isDelegation(image: ZoneImage, rrset: number): boolean {
  const node = rrsetNode(image, rrset)
  return rrsetType(image, rrset) === Rtype.NS && nodeCut(image, node) === node
}

function pointsAtHosts(records: readonly Rr[]): boolean {
  const rtype = records[0]?.rtype
  return rtype === Rtype.NS || rtype === Rtype.MX || rtype === Rtype.SRV
}

/** The static addresses of the names in an RRset's rdata (NS, MX, SRV), without duplicates. */
function targetAddresses(zones: ZoneSet, records: readonly Rr[]): Rr[] {
  const targets = new Map<string, Name>()
  for (const { rtype, rdata } of records) {
    const target = nameInRdata(rtype, rdata)
    if (target !== undefined) targets.set(nameKey(target), target)
  }
  return [...targets.values()].flatMap((target) => {
    const found = findName(zones, target)
    if (found === undefined || found.node < 0 || nodeService(found.image, found.node) >= 0) return []
    const rrsets = [Rtype.A, Rtype.AAAA].map((rtype) => nodeRrset(found.image, found.node, rtype))
    return rrsets.flatMap((rrset) => (rrset < 0 ? [] : rrsetRecords(found.image, rrset)))
  })
}
