import { equalNames, type Name, nameKey, Rclass, Rcode, Rtype } from '@windrose/dns'
import { readAddress } from '@windrose/ip'
import { APEX, lookup, nodeName } from '@windrose/zone'
import { countZone } from '../count-question.ts'
import type { Exchange } from '../exchange.ts'
import { isSameKey, type TsigKey } from '../protection/tsig.ts'
import type { Runtime } from '../runtime.ts'
import { updatedRrsetKey } from '../snapshot.ts'
import { answered, negativeAnswer } from '../static/static-answer.ts'
import { addExtendedError, InfoCode } from '../wire/extended-error.ts'
import { HEADER_LENGTH } from '../wire/parse-query.ts'
import { writeAnswer, writeEmpty } from '../wire/write-response.ts'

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
  const [service, site] = snapshot.services[found.service]?.name.split('/') ?? []
  if (service === undefined || found.wildcard) return undefined
  const apex = nodeName(found.image, APEX)
  const rule = snapshot.settings.siteKeys?.find((one) => equalNames(one.apex, apex) && isSameKey(one.key, key))
  if (rule === undefined || (site ?? rule.site) !== rule.site) return undefined
  if (rule.names?.includes(nameKey(owner)) === false) return undefined

  countZone(runtime)
  // A tool would forget the addresses that this server lacks, and never delete them.
  if (snapshot.unheard !== undefined) {
    addExtendedError(exchange, InfoCode.NOT_READY)
    return writeEmpty(exchange, runtime, Rcode.SERVFAIL, 0)
  }
  const rrset = snapshot.updated?.get(updatedRrsetKey({ ...rule, service }, rtype))
  if (rrset === undefined) return writeAnswer(exchange, runtime, negativeAnswer(found.image, 0))
  const { ttl, addresses } = rrset
  const answers = addresses
    .split(' ')
    .map((address) => ({ owner, rtype, rclass: Rclass.IN, ttl, rdata: readAddress(address)! }))
  return writeAnswer(exchange, runtime, answered({ answers }))
}
