import {
  formatName,
  isMetaRtype,
  isWithin,
  type Message,
  type Name,
  Rclass,
  Rcode,
  type Rr,
  Rtype,
} from '@windrose/dns'
import { InfoCode } from '@windrose/nameserver'
import { type UpdateRefusal, updateRefusal } from './update-outcome.ts'

/** An UPDATE message (RFC 2136 section 2). The type ANY stands for all RRsets of a name. */
export interface DnsUpdate {
  /** `equal`: the RRset consists of the records of this kind, and no others. */
  readonly prerequisites: readonly (Rr & { readonly kind: 'present' | 'absent' | 'equal' })[]
  readonly changes: readonly (Rr & { readonly kind: 'add' | 'delete' | 'delete_rrset' })[]
}

/** Prerequisites and changes of one message together: enough to replace a full list, address by address. */
const UPDATE_RECORDS_MAX = 2000

/** The zone that an UPDATE names (RFC 2136 3.1.1). */
export function readUpdateZone({ questions }: Message): Name | UpdateRefusal {
  const [question] = questions
  if (questions.length !== 1 || question?.qtype !== Rtype.SOA) {
    return updateRefusal(Rcode.FORMERR, 'the zone section must have one entry of type SOA')
  }
  if (question.qclass !== Rclass.IN)
    return updateRefusal(Rcode.NOTAUTH, 'only class IN is served', InfoCode.NOT_AUTHORITATIVE)
  return question.qname
}

/** Reads the other sections, with the checks of RFC 2136 3.2 and 3.4.1 that need no zone data. */
export function readUpdate(zone: Name, { answers, authorities }: Message): DnsUpdate | UpdateRefusal {
  const records = [...answers, ...authorities]
  if (records.length > UPDATE_RECORDS_MAX) {
    return updateRefusal(Rcode.REFUSED, `${records.length} records: one message may have ${UPDATE_RECORDS_MAX}`)
  }
  const outside = records.find(({ owner }) => !isWithin(owner, zone))
  if (outside !== undefined)
    return updateRefusal(Rcode.NOTZONE, `${formatName(outside.owner)} is not in ${formatName(zone)}`)
  const prerequisites = answers.flatMap((rr) => withKind(rr, prerequisiteKind(rr)))
  const changes = authorities.flatMap((rr) => withKind(rr, changeKind(rr)))
  if (prerequisites.length + changes.length === records.length) return { prerequisites, changes }
  const section = prerequisites.length < answers.length ? 'prerequisite' : 'update'
  return updateRefusal(Rcode.FORMERR, `a record of the ${section} section has an invalid class, type, TTL or data`)
}

function withKind<Kind>(rr: Rr, kind: Kind | undefined): (Rr & { readonly kind: Kind })[] {
  return kind === undefined ? [] : [{ ...rr, kind }]
}

/** RFC 2136 2.4. */
function prerequisiteKind({ rclass, ttl, rdata }: Rr): DnsUpdate['prerequisites'][number]['kind'] | undefined {
  if (ttl !== 0) return undefined
  if (rclass === Rclass.IN) return 'equal'
  if (rdata.length > 0) return undefined
  return rclass === Rclass.ANY ? 'present' : rclass === Rclass.NONE ? 'absent' : undefined
}

/** RFC 2136 2.5. */
function changeKind({ rclass, rtype, ttl, rdata }: Rr): DnsUpdate['changes'][number]['kind'] | undefined {
  if (isMetaRtype(rtype) && !(rtype === Rtype.ANY && rclass === Rclass.ANY)) return undefined
  if (rclass === Rclass.IN) return 'add'
  if (ttl !== 0) return undefined
  if (rclass === Rclass.NONE) return 'delete'
  return rclass === Rclass.ANY && rdata.length === 0 ? 'delete_rrset' : undefined
}
