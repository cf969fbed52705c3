import { type Name, nameKey, Rclass, type Rr, Rtype } from '@windrose/dns'
import type { Exchange } from '../exchange.ts'
import type { Runtime } from '../runtime.ts'

/**
 * The TXT records that prove to a certificate authority who controls a name (RFC 8555 8.4). Their TTL is 0, so that resolvers do
 * not answer with the records of an earlier certificate request.
 */
export function challengeRecords({ query }: Exchange, { snapshot }: Runtime, owner: Name): Rr[] {
  if (query.qtype !== Rtype.TXT) return []
  const values = snapshot.challenges?.get(nameKey(owner)) ?? []
  return values.map((rdata) => ({ owner, rtype: Rtype.TXT, rclass: Rclass.IN, ttl: 0, rdata }))
}
