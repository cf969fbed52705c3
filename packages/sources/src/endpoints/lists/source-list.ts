import { NAME_OCTETS_MAX, TTL_MAX } from '@windrose/dns'
import { guardOf, TIME, type TypeGuard } from '@windrose/fleet'
import { formatAddress, readAddress } from '@windrose/ip'
import * as z from 'zod'

/**
 * The endpoints that one source has in one pool, as servers share them. Times are in epoch milliseconds by the clock of the server
 * that took it: `timeAfter` makes durations of them. What counts of a list on one server is its `ListState`.
 */
export interface SourceList {
  /** A service, a host name that a template allows, or that of a site report (`site-report.ts`). */
  readonly service: string
  readonly site: string
  /** A name that a caller of the API has chosen, or `KIND:NAME` for sources that windrose reads itself. */
  readonly source: string
  readonly endpoints: readonly ListedEndpoint[]
  /** For each of `endpoints`: since when the source has listed it. An empty list has none. */
  readonly since?: readonly number[]
  /** The later priorities of an SRV name. They are not among `endpoints`. */
  readonly standby?: readonly ListedEndpoint[]
  /** Whether it has what a server found when it began to read a file or an SRV name. Those endpoints may have run for long. */
  readonly isInitial?: true
  /** The `at` of the latest version that its writer had received from another server. */
  readonly knewAt?: number
  /** Its version: when it was made, but always later than the list that it replaces. The last writer wins. */
  readonly at: number
  /** What the clock of its server showed. */
  readonly writtenAt: number
  /** `VANTAGE/NAME` of the server that took it. */
  readonly server: string
  /** The list belongs to the team that this names (`teamOfAuthor`), or else to the platform. */
  readonly author: string
  /** Only if it was read from a file. */
  readonly content?: ListedContent
  /** The end of its lease. */
  readonly expiresAt?: number
  /** If it is not replaced until then, its source counts as failing. The list still counts. */
  readonly staleAt?: number
  /** Whether a server has seen its lease end. The version stays the same, so any renewal replaces it. */
  readonly hasLapsed?: true
  /** Its writer did not record `hasLapsed`, so only the time of day can tell a new server whether the lease still runs. */
  readonly mayHaveLapsed?: true
  /** The addresses that were healthy when it lapsed, for servers that join later. */
  readonly lastResort?: readonly string[]
  /** Whether this version and all earlier ones that its writer knew had a lease, or were empty. Its tombstone expires sooner. */
  readonly isLeasedOnly?: true
  /** Whether it is part of a listing of a whole site, whose endpoints count together for the grace period. */
  readonly isWhole?: true
  /** Whether it lists nothing, but its source still has the host, and has only lost its address. */
  readonly lacksAddress?: true
  /** Whether it is that of a host, and none of its endpoints has been ready yet. */
  readonly isStarting?: true
  /** The `at` of the last version that removed endpoints by name or with `force`. */
  readonly forcedAt?: number
  /** Only if it is changed address by address. */
  readonly edits?: AddressEdits
}

/** When each address of a list was last added or removed, as the `at` of that version. */
export interface AddressEdits {
  /** By address. Those that the list does not have were removed by name. */
  readonly at: Readonly<Record<string, number>>
  /** All other addresses count as removed at this time: those of IPv4, and those of IPv6. */
  readonly others: readonly [ipv4: number, ipv6: number]
  /** The removed addresses in `at` that others have replaced, so that they get a grace period. */
  readonly replaced?: readonly string[]
}

/** A file, and since when it has had the endpoints of the list. Of two contents of a file, the later one counts. */
export interface ListedContent {
  readonly file: string
  readonly at: number
}

/** An endpoint in the list of a source. */
export interface ListedEndpoint {
  /** An IP address in canonical form. */
  readonly address: string
  /** The TTL that DNS UPDATE gave it, in seconds. Only its key sees that. */
  readonly ttl?: number
  /**
   * The names that DNS UPDATE added it under, the latest last, for the transfers of its key. Left out if that is only the name of
   * the service, as for a host.
   */
  readonly names?: readonly string[]
  /** Default 1. */
  readonly weight?: number
  readonly standby?: true
  /** The source reports that it cannot serve, which counts as a failed check. */
  readonly ready?: false
  /** The host name under which the application is served there. HTTP checks without a host ask for it. */
  readonly routedHost?: string
  /** No administrator has allowed it to receive the secrets of checks: see `approve-addresses.ts`. */
  readonly isUnapproved?: true
  /** The source has dropped it, but it stays until this time. */
  readonly heldUntil?: number
}

/** The limits of what sources may list. */
export const SOURCE_LIMITS = {
  /** Endpoints of one list. Held ones come on top. */
  endpoints: 1000,
  /** These four are shared among callers: see `SharedUsage`. They count only lists with endpoints. */
  allEndpoints: 50_000,
  poolEndpoints: 10_000,
  sources: 20_000,
  octets: 10_485_760,
  /** The size of all tombstones. With twice `octets`, they fit into one part of an entry. */
  tombstoneOctets: 10_485_760,
  /** Endpoints whose lease has ended, and that are remembered as a last resort. */
  lapsedEndpoints: 10_000,
  /** Addresses that were removed by name, and that one list remembers. */
  removedAddresses: 1000,
  /** The names that one address remembers. */
  addressNames: 16,
} as const

/** The key of a list: `web/fra/asg`. */
export function listKey({ service, site, source }: Pick<SourceList, 'service' | 'site' | 'source'>): string {
  return `${service}/${site}/${source}`
}

/** Whether the server of a list wrote it without knowing an earlier version. */
export function hasMissed(list: SourceList, earlier: SourceList): boolean {
  return list.server !== earlier.server && (list.knewAt ?? 0) < earlier.at
}

/** The endpoints that the source wants, without those that stay for a grace period. */
export function listedIn({ endpoints, standby = [] }: SourceList): readonly ListedEndpoint[] {
  return [...endpoints.filter(({ heldUntil }) => heldUntil === undefined), ...standby]
}

/** What stays of an endpoint that its source no longer lists. */
export function remainsOf({ address, weight, isUnapproved }: ListedEndpoint): ListedEndpoint {
  return { address, ...(weight !== undefined && { weight }), ...(isUnapproved && { isUnapproved }) }
}

/** The endpoints that are not on standby. */
export function withoutStandby<Item extends Pick<ListedEndpoint, 'standby'>>(
  endpoints: readonly Item[],
): readonly Item[] {
  return endpoints.filter(({ standby }) => !standby)
}

/** How long after the list was written one of its times comes. Only durations mean the same on all servers. */
export function timeAfter({ writtenAt }: SourceList, time: number): number {
  return time - writtenAt
}

/** The address family as an index: 0 for IPv4, and 1 for IPv6. */
export function familyIndexOf(address: string): 0 | 1 {
  return address.includes(':') ? 1 : 0
}

/** The size of a list on disk and in the stores. */
export function listOctets(list: SourceList): number {
  return Buffer.byteLength(JSON.stringify(list)) + 1
}

/** Whether a list is a later version than another. The name of the server breaks a tie. */
export function isLaterList(a: SourceList, b: SourceList): boolean {
  return a.at === b.at ? a.server > b.server : a.at > b.at
}

/** A day in milliseconds. */
export const DAY_MS = 86_400_000

const NAME = z.string().regex(/^[\w*.:-]{1,255}$/)
const TEXT = z.string().max(512)
/** An octet of a name may be printed as `\DDD`. */
const NAME_TEXT_MAX = 4 * NAME_OCTETS_MAX
const FLAG = z.literal(true).optional()
const ADDRESS = z.string().refine(isCanonical)

/** The schema of a `ListedEndpoint`. */
export const LISTED_ENDPOINT: z.ZodType = z.object({
  address: ADDRESS,
  ttl: z.int().min(0).max(TTL_MAX).optional(),
  names: z.array(z.string().max(NAME_TEXT_MAX)).max(SOURCE_LIMITS.addressNames).optional(),
  weight: z.int().min(0).max(65_535).optional(),
  standby: FLAG,
  ready: z.literal(false).optional(),
  routedHost: z.string().refine(isHostName).optional(),
  isUnapproved: FLAG,
  heldUntil: TIME.optional(),
})

/** Whether another server, or the disk, has given a well-formed list. */
export const isSourceList: TypeGuard<SourceList> = guardOf(
  z.object({
    service: NAME,
    site: NAME,
    source: NAME,
    endpoints: z.array(LISTED_ENDPOINT).max(2 * SOURCE_LIMITS.endpoints),
    since: z
      .array(TIME)
      .max(2 * SOURCE_LIMITS.endpoints)
      .optional(),
    standby: z.array(LISTED_ENDPOINT).max(SOURCE_LIMITS.endpoints).optional(),
    isInitial: FLAG,
    knewAt: TIME.optional(),
    at: TIME,
    server: TEXT,
    author: TEXT,
    content: z.object({ file: TEXT, at: TIME }).optional(),
    expiresAt: TIME.optional(),
    staleAt: TIME.optional(),
    writtenAt: TIME,
    hasLapsed: FLAG,
    mayHaveLapsed: FLAG,
    lastResort: z
      .array(z.string().max(64))
      .max(2 * SOURCE_LIMITS.endpoints)
      .optional(),
    isLeasedOnly: FLAG,
    isWhole: FLAG,
    lacksAddress: FLAG,
    isStarting: FLAG,
    forcedAt: TIME.optional(),
    edits: z
      .object({
        at: z.record(ADDRESS, TIME),
        others: z.tuple([TIME, TIME]),
        replaced: z.array(ADDRESS).exactOptional(),
      })
      .optional(),
  }),
)

/** Whether a text can be sent as a Host header and as SNI. */
export function isHostName(text: string): boolean {
  return text.length <= 253 && /^[\w-]{1,63}(\.[\w-]{1,63})*$/.test(text)
}

function isCanonical(text: string): boolean {
  const address = readAddress(text)
  return address !== undefined && formatAddress(address) === text
}
