import { Rtype } from '@windrose/dns'
import { type Snapshot, updatedRrsetKey } from '@windrose/nameserver'

/** An address that a source adds to a pool. */
export interface AddedEndpoint {
  readonly service: string
  readonly site: string
  readonly address: string
  /** Default 1. */
  readonly weight?: number
  readonly source: string
  /** Only while a key of DNS UPDATE lists it: the TTL that the key reads back, in seconds. */
  readonly ttl?: number
  /** Of the sources that list an address in a service, the earliest keeps it. Default 0. */
  readonly since?: number
  readonly standby?: true
  /** Its source reports that it cannot serve. */
  readonly ready?: false
  /** It has just joined its list, and was not merely unknown to this server. */
  readonly isNew?: true
}

/** The records that keys read back. TTLs that servers took apart may differ: the lowest counts (RFC 2181 5.2). */
export function updatedRrsets(added: readonly AddedEndpoint[]): NonNullable<Snapshot['updated']> {
  const rrsets = new Map<string, { ttl: number; addresses: string[] }>()
  for (const endpoint of added) {
    const { address, ttl } = endpoint
    if (ttl === undefined) continue
    const key = updatedRrsetKey(endpoint, address.includes(':') ? Rtype.AAAA : Rtype.A)
    const rrset = rrsets.get(key) ?? { ttl, addresses: [] }
    rrsets.set(key, rrset)
    rrset.ttl = Math.min(rrset.ttl, ttl)
    rrset.addresses.push(address)
  }
  return new Map([...rrsets].map(([key, { ttl, addresses }]) => [key, { ttl, addresses: addresses.join(' ') }]))
}
