import type { Name } from '@windrose/dns'
import type { PrefixList } from '@windrose/ip'
import type { RateLimit } from './protection/gain-limit.ts'
import type { TsigKey } from './protection/tsig.ts'

/** How the server answers, apart from the content of its zones. Constant for the life of a snapshot. */
export interface ResponseSettings {
  /** Maximum size of a UDP response in octets, even if the client accepts more (RFC 9715: 1232 avoids fragments). */
  readonly udpPayload: number
  /** Whether ECS is used. If not, it is treated as an unknown option. */
  readonly clientSubnet: boolean
  /** Resolvers whose ECS is used; undefined: all. */
  readonly subnetResolvers?: PrefixList
  /** Octets of the NSID option (RFC 5001), at most 128; empty if the server has no identifier. */
  readonly nsid: Uint8Array
  /** Answer to CH TXT `version.bind` / `version.server`; if empty, these are refused. */
  readonly version: Uint8Array
  /** Answer to CH TXT `hostname.bind` / `id.server`; if empty, these are refused. */
  readonly hostname: Uint8Array
  /** Secrets of 16 octets for cookies (RFC 7873). New cookies use the first. If empty, each process makes its own. */
  readonly cookieSecrets: readonly Uint8Array[]
  readonly rateLimit: RateLimit
  /** The servers that zones are transferred from. NOTIFY (RFC 1996) is accepted only from them. */
  readonly primaries: PrefixList | undefined
  /** Keys for signed queries. If there are none, TSIG records are ignored. */
  readonly tsigKeys: readonly TsigKey[]
  /** Whether any zone takes DNS UPDATE (RFC 2136). If not, the opcode is not implemented. */
  readonly takesUpdates?: boolean
  readonly siteKeys?: readonly SiteKey[]
  /** The idle timeout sent to TCP clients in edns-tcp-keepalive (RFC 7828), in units of 100 ms; 0 omits the option. */
  readonly tcpKeepalive: number
}

/** A key that sets the endpoints of a site with DNS UPDATE in one zone, and reads them back. */
export interface SiteKey {
  readonly apex: Name
  readonly key: TsigKey
  readonly site: string
  readonly source: string
  /** The owners that it may change, by the keys of their names. Left out: all. */
  readonly names?: readonly string[]
  /** All templates of its zone, because the longest pattern counts. Left out: it creates no hosts. */
  readonly templates?: readonly { readonly suffix: string; readonly isGranted: boolean }[]
}

/** The default UDP payload size: 1280 (the least IPv6 MTU) - 40 (IPv6) - 8 (UDP). A response this long is never fragmented. */
export const UDP_PAYLOAD: number = 1232
