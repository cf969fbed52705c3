import { Rtype } from '@windrose/dns'
import { type Snapshot, type UpdatedRrset, updatedRrsetKey } from '@windrose/nameserver'
import type { PoolId } from '@windrose/text'

/** An address that a source adds to a pool. */
export interface AddedEndpoint extends PoolId {
  readonly address: string
  /** Its weight; 1 by default. */
  readonly weight?: number
  readonly source: string
  /** The team that has listed it. It does not count in a service of another team. */
  readonly team?: string | undefined
  /** Only while a key of DNS UPDATE lists it: the TTL that the key reads back, in seconds. */
  readonly ttl?: number
  /** With `ttl`: the names that the key wrote it under. Default: the name of the service. */
  readonly names?: readonly string[]
  /** Of the sources that list an address in a service, the earliest keeps it. Default 0. */
  readonly since?: number
  readonly standby?: true
  /** Its source reports that it cannot serve. */
  readonly ready?: false
  /** The host name under which the application is served there. */
  readonly routedHost?: string
  /** No administrator has allowed it to receive the secrets of checks: see `check-secrets.ts`. */
  readonly isUnapproved?: true
  /** Its source has never reported it as ready, so it is on standby. */
  readonly isStarting?: true
  /** It has just joined its list, and was not merely unknown to this server. */
  readonly isNew?: true
}

/** The records that keys read back. TTLs that servers took apart may differ: the lowest counts (RFC 2181 5.2). */
export function updatedRrsets(added: readonly AddedEndpoint[]): NonNullable<Snapshot['updated']> {
  const rrsets = Map.groupBy(
    added.filter(({ ttl }) => ttl !== undefined),
    (endpoint) => updatedRrsetKey(endpoint, endpoint.address.includes(':') ? Rtype.AAAA : Rtype.A),
  )
  return new Map(rrsets.entries().map(([key, endpoints]) => [key, rrsetOf(endpoints)]))
}

function rrsetOf(endpoints: readonly AddedEndpoint[]): UpdatedRrset {
  const ttl = endpoints.reduce((lowest, endpoint) => Math.min(lowest, endpoint.ttl!), Number.POSITIVE_INFINITY)
  const addresses = joinAddresses(endpoints)
  if (endpoints.every(({ names }) => names === undefined)) return { ttl, addresses }
  const records = endpoints.flatMap(({ service, address, names = [service] }) =>
    names.map((name) => ({ name, address })),
  )
  const byName = Map.groupBy(records, ({ name }) => name)
  return { ttl, addresses, byName: [...byName].map(([name, written]) => [name, joinAddresses(written)]) }
}

function joinAddresses(records: readonly { readonly address: string }[]): string {
  return records.map(({ address }) => address).join(' ')
}
