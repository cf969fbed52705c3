import { type Name, Rcode, Rtype } from '@windrose/dns'
import { APEX, Found, lookup, nodeName } from '@windrose/zone'
import { countZone } from '../count-question.ts'
import type { Exchange } from '../exchange.ts'
import type { TsigKey } from '../protection/tsig.ts'
import { writeAnswer, writeEmpty } from '../response/write-response.ts'
import type { Runtime } from '../runtime.ts'
import { updatedRrsetKey } from '../snapshot.ts'
import { createAnswer, negativeAnswer } from '../static/static-answer.ts'
import { addExtendedError, InfoCode } from '../wire/extended-error.ts'
import { HEADER_LENGTH } from '../wire/parse-query.ts'
import { findSiteKey, listOfName, parseAddressRecords } from './key-records.ts'

/**
 * Answers a site's key with the addresses that it has set, healthy or not. Tools such as Terraform compare them with what they
 * want, and send the difference. Undefined if the question is not for such addresses.
 *
 * There is no RRSIG: it would let a site pass its addresses off as the zone's answer. TSIG protects the response.
 */
export function readBack(exchange: Exchange, runtime: Runtime, key: TsigKey): number | undefined {
  const { qname, qtype: rtype } = exchange.query
  if (rtype !== Rtype.A && rtype !== Rtype.AAAA) return undefined
  const { snapshot, found } = runtime
  const owner: Name = exchange.packet.slice(HEADER_LENGTH, HEADER_LENGTH + qname.length)
  lookup(runtime.zones, qname, Rtype.A, found)
  if (found.kind === Found.outside) return undefined
  const rule = findSiteKey(snapshot, nodeName(found.image, APEX), key)
  const service = rule && listOfName(snapshot, rule, owner, found)
  if (rule === undefined || service === undefined) return undefined

  countZone(runtime)
  // A tool would forget the addresses that this server lacks, and never delete them.
  if (snapshot.unheard !== undefined) {
    addExtendedError(exchange, InfoCode.NOT_READY)
    return writeEmpty(exchange, runtime, Rcode.SERVFAIL, 0)
  }
  const rrset = snapshot.updated?.get(updatedRrsetKey({ ...rule, service }, rtype))
  if (rrset === undefined) return writeAnswer(exchange, runtime, negativeAnswer(found.image, 0))
  return writeAnswer(
    exchange,
    runtime,
    createAnswer({ answers: parseAddressRecords(owner, rtype, rrset.ttl, rrset.addresses) }),
  )
}
