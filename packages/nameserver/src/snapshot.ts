import type { Name } from '@windrose/dns'
import type { ClientMap, HealthTable, Service, SiteShares } from '@windrose/steering'
import type { BlockList, ZoneSet } from '@windrose/zone'
import type { Signing } from './dnssec/signing.ts'
import type { ResponseSettings } from './settings.ts'
import type { Unheard } from './unheard.ts'
import type { ZoneCopy } from './zone-copy.ts'

/** The latest resolved addresses of a name outside our zones. */
export interface AliasAddresses {
  readonly ipv4: readonly Uint8Array[]
  readonly ipv6: readonly Uint8Array[]
  /** TTL of the addresses, in seconds. */
  readonly ttl: number
}

/**
 * The key of alias addresses that were resolved for the clients of one pool. `cell` is the pool's load cell: see
 * `cellsByEndpoint`.
 */
export function poolAliasKey(cell: number, name: string): string {
  return `${cell} ${name}`
}

/** The A or AAAA records that one key has in one pool. Spaces separate the addresses: one string is quickly copied to a thread. */
export interface UpdatedRrset {
  readonly ttl: number
  readonly addresses: string
  /** The addresses by the names that the key wrote them under. Left out if that is only the name of the service, as for a host. */
  readonly byName?: readonly (readonly [name: string, addresses: string])[]
}

/** The key of the A or AAAA records that one source has in one pool. */
export function updatedRrsetKey(
  { service, site, source }: Readonly<Record<'service' | 'site' | 'source', string>>,
  rtype: number,
): string {
  return `${service}/${site}/${source} ${rtype}`
}

/**
 * Everything that a query may read. Immutable, except for the health table and the shares, whose changes move the epochs.
 * Replaced as a whole.
 */
export interface Snapshot {
  /** The revision of the configuration. */
  readonly revision: string
  readonly zones: ZoneSet
  /** The static responses, composed once for `zones`: a BodyImage for each. */
  readonly bodies: BlockList
  readonly services: readonly Service[]
  readonly maps: readonly ClientMap[]
  readonly health: HealthTable
  /** How full sites share their clients with others. */
  readonly shares: SiteShares
  /** By service: changes whenever the service's variants or TTL may have changed. In shared memory. */
  readonly epochs: Int32Array
  /** The addresses of names outside our zones that services answer with, by the key of the name or by `poolAliasKey`. */
  readonly aliases: ReadonlyMap<string, AliasAddresses>
  /** The current TXT rdata of names of the ACME_SERVICE, by the key of the name; undefined if there are none. */
  readonly challenges?: ReadonlyMap<string, readonly Uint8Array[]>
  /** The records that the keys of sites have set with DNS UPDATE, by `updatedRrsetKey`. */
  readonly updated?: ReadonlyMap<string, UpdatedRrset>
  /** Configured zones that have not been transferred yet; undefined if there are none. */
  readonly awaited?: readonly Name[]
  /** By zone: whether its copy is older than its SOA allows. Undefined if none is. */
  readonly expired?: readonly boolean[]
  /** By zone: whether it gets SERVFAIL, because only other name servers have its DNSSEC keys. Undefined if none does. */
  readonly keyless?: readonly boolean[]
  /** What the fleet may know that this server does not; undefined once the server has heard its fleet. */
  readonly unheard?: Unheard
  readonly settings: ResponseSettings
  /** The keys and signatures; undefined if no zone is signed. */
  readonly signing?: Signing
  /** The zones that other name servers may transfer; undefined if there are none. */
  readonly copies?: readonly ZoneCopy[]
}
