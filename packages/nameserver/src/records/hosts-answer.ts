import { type Name, Rtype } from '@windrose/dns'
import type { Answer } from '../answer.ts'
import { type Exchange, isAtItsAddress } from '../exchange.ts'
import type { Runtime } from '../runtime.ts'
import { BodyHalf, bodyHalf } from '../static/body-image.ts'
import { rrsetAnswer } from '../static/static-answer.ts'
import { steer } from '../steered/steer.ts'
import { pointsAtHosts, steeredHosts } from '../steered/steered-hosts.ts'
import { variantAddressRecords } from './hinted-records.ts'

/**
 * Whether the RRset that was found has steered hosts whose addresses this client gets. The hosts were looked up when the body was
 * composed.
 */
export function hasSteeredHosts(exchange: Exchange, { bodies, found }: Runtime): boolean {
  return (
    pointsAtHosts(exchange.query.qtype) &&
    isAtItsAddress(exchange) &&
    bodyHalf(bodies, found.rrset, BodyHalf.leadsOn) === 1
  )
}

/**
 * MX and SRV records of steered hosts, with the addresses that the same client would get for A and AAAA as additional records
 * (RFC 1035 3.3.9, RFC 2782). Their TTL is that of a direct answer, and the ECS scope is at least as narrow.
 */
export function hostsAnswer(exchange: Exchange, runtime: Runtime, owner: Name): Answer {
  const { snapshot, found, journal } = runtime
  const { image, rrset } = found
  const answer = rrsetAnswer(snapshot.zones, image, rrset, owner)
  const additionals = [...answer.additionals]
  for (const { host, service: index } of steeredHosts(snapshot.zones, image, rrset)) {
    const service = snapshot.services[index]
    if (service === undefined) continue
    if (journal !== undefined) journal.hinted = host
    for (const rtype of [Rtype.A, Rtype.AAAA]) {
      additionals.push(...variantAddressRecords(runtime, steer(exchange, runtime, service, rtype === Rtype.AAAA), host))
    }
  }
  return { ...answer, additionals }
}
