import { templateOf } from '@windrose/config'
import type { Server } from '@windrose/core'
import { findSecretLeak } from '@windrose/snapshot'
import { printableText } from '@windrose/text'
import { approveAddresses } from './approve-addresses.ts'
import { findOtherOwner, isLeftBehind, isOwnList, listsAtSite } from './list-owners.ts'
import { editsAfter, type ListEdit } from './lists/edits.ts'
import { markHeld } from './lists/grace.ts'
import { answeredHeldOf } from './lists/list-state.ts'
import { isSiteReport, reportService } from './lists/site-report.ts'
import type { SourceJournal } from './lists/source-journal.ts'
import {
  type ListedContent,
  type ListedEndpoint,
  listKey,
  listOctets,
  type SourceList,
  withoutStandby,
} from './lists/source-list.ts'
import type { SourceRegistry } from './lists/source-registry.ts'
import { type GivenEndpoint, readEndpoints } from './read-endpoints.ts'
import { RecentListings } from './recent-listings.ts'
import { SourceFailures } from './source-failures.ts'
import { admitLists } from './template-hosts.ts'

/** What a source lists now at one site. */
export interface SourceListing {
  /** Callers of the API choose names without a colon. Sources that windrose reads itself are `KIND:NAME`. */
  readonly source: string
  readonly site: string
  /** By service. */
  readonly lists: ReadonlyMap<string, readonly GivenEndpoint[]>
  /** Whether these are all its lists at the site: its others become empty. Those of other owners stay. */
  readonly isWhole?: boolean
  /** Of a whole listing: why further lists of it are refused already, by service or host name. They stay as they are. */
  readonly refused?: ReadonlyMap<string, string>
  /** Of a whole listing: the addresses that were refused, and are left out of `lists`, by service. */
  readonly leftOut?: ReadonlyMap<string, readonly { readonly address: string; readonly problem: string }[]>
  /** Of a whole listing: the services with an empty list that the source still has, without an address. */
  readonly addressless?: ReadonlySet<string>
  /** Of a whole listing: whether its caller may empty the lists that there are now. Asked before it is taken again. */
  readonly isAllowed?: () => boolean
  /** The caller, whose part of the shared limits counts. It names the owner of the lists. */
  readonly author: string
  /** Its caller may list any address, and is no administrator. So its addresses get no secrets of checks. */
  readonly isUnapproved?: boolean
  /** An administrator removes a list that it has named, even if a team owns it. */
  readonly isOfAnyOwner?: boolean
  /** The file that was read. */
  readonly content?: ListedContent | undefined
  /** The configuration names the source, so the limit of a pool does not apply. */
  readonly isDeclared?: boolean
  /** See `SourceList.isInitial`. */
  readonly isInitial?: boolean
  /** Whether it comes from a server that knows nothing of its fleet, and loses against any list that the fleet has. */
  readonly isTentative?: boolean
  /** The endpoints go after this time, unless they are listed again. */
  readonly forMs?: number | undefined
  /** The source counts as failing if it lists nothing again within this time. */
  readonly staleAfterMs?: number | undefined
  /** Takes endpoints away without a grace period. */
  readonly isForced?: boolean | undefined
  /** The same for the lists of only these services. */
  readonly forced?: ReadonlySet<string>
  /** The services whose last addresses stay for a moment, unless the listing is forced: see `BRIDGE_MS`. */
  readonly bridged?: ReadonlySet<string>
  /** Its caller cannot wait until the lists are answered, only until its UPDATE key reads them back. */
  readonly isHurried?: boolean
  /** By service, if the lists are the result of changes to single addresses. Other servers then apply only these changes. */
  readonly edits?: ReadonlyMap<string, ListEdit>
}

/** What a listing has changed. Endpoints are `service/site/address`. */
export interface ListingEffect {
  readonly added: readonly string[]
  readonly removed: readonly string[]
  /** Healthy endpoints that the source no longer lists, and when their grace period ends, in epoch milliseconds. */
  readonly held: readonly { readonly endpoint: string; readonly until: number }[]
  /** The lists of a whole listing that were refused. Each has kept its last endpoints. */
  readonly refused: readonly { readonly service: string; readonly problem: string }[]
}

/** Why a listing was refused. It has changed nothing. */
export interface ListingRefusal {
  readonly kind: 'invalid' | 'no_pool' | 'limit' | 'foreign' | 'secret'
  readonly problem: string
}

/** The one way by which the API, files, SRV names, DNS UPDATE and Kubernetes change endpoints. */
export class SourceWriter {
  readonly registry: SourceRegistry
  readonly failures: SourceFailures
  readonly recent: RecentListings<SourceListing>
  readonly #server: Server
  readonly #journal: SourceJournal

  constructor(server: Server, registry: SourceRegistry, journal: SourceJournal) {
    this.registry = registry
    this.failures = new SourceFailures(registry, server.log)
    this.recent = new RecentListings(registry)
    this.#server = server
    this.#journal = journal
  }

  /** Replaces lists of a source. Resolves when this server answers with them and has them on disk, or cannot write them. */
  async replace(given: SourceListing): Promise<ListingEffect | ListingRefusal> {
    const listing = { ...given, author: given.author.slice(0, 200), forced: this.#forcedOf(given) }
    const { served, host } = this.#server
    const { source, site, isWhole = false } = listing
    const timeMs = host.clock.wallMs()
    const read = this.#read(listing)
    if ('problem' in read) return read
    const { lists, refused } = read
    const serviceKey = (service: string): string => listKey({ service, site, source })
    const unforced = new Map(lists.entries().filter(([service]) => !isForced(listing, service)))
    const after = new Map([...lists, ...this.#withHeld(listing, unforced, timeMs)])
    const next = [...after].flatMap(([service, endpoints]) => this.#next(listing, service, endpoints, timeMs) ?? [])
    const overuse = this.#findOveruse(listing, next)
    if (overuse !== undefined) return { kind: 'limit', problem: overuse }
    const reports = isWhole ? [this.#next(listing, reportService(listing.author), [], timeMs)!] : []
    const changes = this.registry.merge([...next, ...reports], 'taken')
    if (isWhole) this.recent.add({ ...given, author: listing.author })
    if (!listing.isDeclared) this.#noteRefused(listing, read)
    const held = [...lists.keys()].flatMap((service) =>
      answeredHeldOf(this.registry.stateOf(serviceKey(service)) ?? { held: [] }).map(({ address, until }) => ({
        endpoint: `${service}/${site}/${address}`,
        until: until + this.registry.clock.offsetMs,
      })),
    )
    const saved = this.#journal.flush()
    // Nobody acknowledges a declared source, and its next reading must not wait for the disk.
    await Promise.all([listing.isHurried ? served.listed() : served.joined(), listing.isDeclared ? undefined : saved])
    return {
      added: changes.flatMap(({ list, added }) => added.map((address) => `${list.service}/${site}/${address}`)),
      removed: changes.flatMap(({ list, removed }) => removed.map((address) => `${list.service}/${site}/${address}`)),
      held,
      refused,
    }
  }

  /** A grace period would bring the machines that another team has left behind into the answers. */
  #forcedOf({ site, source, lists, forced = new Set() }: SourceListing): ReadonlySet<string> {
    const { configuration } = this.#server.served.current.compiled
    const leftBehind = lists
      .keys()
      .filter((service) => {
        const known = this.registry.get(listKey({ service, site, source }))
        return known !== undefined && isLeftBehind(configuration, known)
      })
      .toArray()
    return new Set([...forced, ...leftBehind])
  }

  /** Reports refusals as problems, because nobody may read the response. A name without a list is reported for the whole site. */
  #noteRefused(
    { site, source, author, isWhole, leftOut, refused: earlier = new Map() }: SourceListing,
    { lists, refused }: ReadLists,
  ): void {
    for (const service of [...lists.keys(), ...(isWhole ? [reportService(author)] : [])])
      this.failures.clear(listKey({ service, site, source }))
    for (const [name, problem] of [
      ...earlier,
      ...refused.map(({ service, problem }) => [service, problem] as const),
    ].slice(0, REFUSED_MAX)) {
      const key = listKey({ service: name, site, source })
      const hasList = this.registry.endpointsOf(key).length > 0 && isOwnList(this.registry.get(key), author)
      const service = hasList ? name : reportService(author)
      const reason = printableText(`the list of ${name} was refused: ${problem}`, 500)
      this.failures.set({ service, site, source }, reason, { author: author || source })
    }
    for (const [service, [first]] of [...(leftOut ?? [])].filter(([name]) => lists.has(name)).slice(0, REFUSED_MAX)) {
      const reason = `${first!.address} was refused: ${first!.problem}`
      this.failures.set({ service, site, source }, reason, { author: author || source, isPartial: true })
    }
  }

  /** The lists to replace, by service. One wrong list of a whole listing does not stop the others. */
  #read(listing: SourceListing): ReadLists | ListingRefusal {
    const { source, site, author, lists: given, isWhole } = listing
    const { served } = this.#server
    const { configuration } = served.current.compiled
    if (!/^[\w.:-]{1,255}$/.test(source)) {
      return {
        kind: 'invalid',
        problem: `invalid source ${JSON.stringify(source.slice(0, 60))}: expected letters, digits, "_", "-" and "."`,
      }
    }
    if (isWhole && !configuration.sites.some(({ name }) => name === site)) {
      return { kind: 'no_pool', problem: `there is no site ${JSON.stringify(site.slice(0, 63))}` }
    }
    const lists = new Map<string, readonly ListedEndpoint[]>()
    const refused: ListingEffect['refused'][number][] = []
    const admit = admitLists(served, this.registry, author)
    const configured = served.configured.configuration
    const isApproved = approveAddresses(configured, this.registry, listing)
    const readList = (service: string, sent: readonly GivenEndpoint[]): readonly ListedEndpoint[] | ListingRefusal => {
      const key = listKey({ service, site, source })
      // A list can be emptied after its pool has left the configuration.
      const known = isSiteReport(service) ? undefined : this.registry.stateOf(key)
      const pool = sent.length === 0 && known !== undefined ? undefined : admit(service, site)
      if (pool !== undefined) return { kind: 'no_pool', problem: pool.problem }
      const valid = readEndpoints(sent)
      if ('problem' in valid) return { kind: 'invalid', ...valid }
      const endpoints = valid.map((endpoint) =>
        isApproved(service, endpoint.address) ? endpoint : { ...endpoint, isUnapproved: true as const },
      )
      const foreign = listing.isOfAnyOwner ? undefined : findOtherOwner(configuration, known, author, endpoints)
      if (foreign !== undefined) return { kind: 'foreign', problem: foreign }
      // An edit must be able to remove one address, even if those that stay are ignored.
      const named = listing.edits?.get(service)?.named
      const leak = endpoints
        .filter(({ address, isUnapproved }) => isUnapproved && (named?.includes(address) ?? true))
        .map((endpoint) => findSecretLeak(configured, { ...endpoint, service, source }))
        .find(Boolean)
      if (leak !== undefined) return { kind: 'secret', problem: leak }
      const growth = listing.isDeclared ? 0 : endpoints.length - this.registry.endpointsOf(key).length
      const problem = this.registry.usage.findPoolOveruse({ service, site, author }, growth)
      return problem === undefined ? endpoints : { kind: 'limit', problem }
    }
    for (const [service, sent] of given) {
      const read = readList(service, sent)
      if (!('problem' in read)) lists.set(service, read)
      else if (isWhole) refused.push({ service, problem: read.problem })
      else return read
    }
    for (const { service } of isWhole ? listsAtSite(this.registry, listing).own : [])
      if (!given.has(service) && !listing.refused?.has(service)) lists.set(service, [])
    return { lists, refused }
  }

  /** The lists with the endpoints that stay for a grace period. */
  #withHeld({ site, source, bridged, isWhole }: SourceListing, lists: Lists, wallMs: number): Lists {
    const { registry } = this
    const { graceMs } = this.#server.served.current.compiled.configuration.sources
    const replacements = [...lists].map(([service, endpoints]) => ({
      before: registry.stateOf(listKey({ service, site, source })),
      endpoints,
      isBridged: bridged?.has(service),
    }))
    const times = { graceMs, wallMs, offsetMs: registry.clock.offsetMs }
    const marked = markHeld(replacements, times, registry.viewHealth(), isWhole)
    return new Map(lists.keys().map((service, i) => [service, marked[i]!]))
  }

  /** Returns an error message if these versions exceed the author's quota. A listing that adds no endpoints or names is always taken. */
  #findOveruse(listing: SourceListing, next: readonly SourceList[]): string | undefined {
    const steps = next.map((list) => {
      const known = this.registry.get(listKey(list))
      return {
        list,
        known,
        before: this.registry.endpointsOf(listKey(list)).length,
        after: list.endpoints.length + (list.standby?.length ?? 0),
      }
    })
    const isNoLarger = ({ list, known, before, after }: (typeof steps)[number]): boolean =>
      after <= before && nameOctetsOf(list) <= nameOctetsOf(known)
    if (steps.every(isNoLarger)) return undefined
    const growth = { endpoints: 0, octets: 0 }
    for (const { list, known, before, after } of steps) {
      growth.endpoints += after - before
      growth.octets += (after > 0 ? listOctets(list) : 0) - (before > 0 ? listOctets(known!) : 0)
    }
    return this.registry.usage.findOveruse(listing, growth)
  }

  /** Whether these are the first endpoints of a host at a site, and none of them has been ready. */
  #isStarting(key: string, service: string, endpoints: readonly ListedEndpoint[]): boolean {
    if (endpoints.length === 0 || endpoints.some(({ ready }) => ready !== false)) return false
    const known = this.registry.get(key)
    const isNew = known?.isStarting || (this.registry.endpointsOf(key).length === 0 && !known?.lacksAddress)
    return isNew && templateOf(this.#server.served.configured.configuration.templates, service) !== undefined
  }

  /** The next version of a list; undefined if the stores need not know. */
  #next(
    listing: SourceListing,
    service: string,
    all: readonly ListedEndpoint[],
    timeMs: number,
  ): SourceList | undefined {
    const endpoints = withoutStandby(all)
    const standby = all.filter((endpoint) => endpoint.standby)
    const { source, site, author, content, forMs, isWhole } = listing
    const { registry } = this
    const key = listKey({ service, site, source })
    const known = registry.get(key)
    const isOfSite = isWhole === true && !isSiteReport(service)
    // Only a listing of a whole site is large enough to leave out what is unchanged: `RecentListings` makes up for that.
    const isTimed = (forMs ?? known?.expiresAt ?? known?.staleAt) !== undefined
    const lacksAddress = listing.addressless?.has(service) || undefined
    const isSame =
      JSON.stringify(known?.endpoints ?? []) === JSON.stringify(endpoints) && known?.lacksAddress === lacksAddress
    // Another server may still hold what the last version dropped, even if this one does not.
    const endsGrace = listing.isForced && known?.forcedAt !== known?.at
    const changesOwner = endpoints.length > 0 && !isOwnList(known, author)
    if (isOfSite && isSame && !isTimed && !endsGrace && !changesOwner) return undefined
    const at = listing.isTentative ? (known?.at ?? 0) + 1 : registry.nextAt(key)
    const server = this.#server.id
    const knewAt = known?.server === server ? known.knewAt : known?.at
    const forcedAt = isForced(listing, service) ? at : known?.forcedAt
    const staleAfterMs = isOfSite ? undefined : listing.staleAfterMs
    const isLeasedOnly =
      forMs === undefined ? endpoints.length === 0 && known?.isLeasedOnly : known === undefined || known.isLeasedOnly
    const edit = listing.edits?.get(service)
    return {
      service,
      site,
      source,
      endpoints,
      ...(endpoints.length > 0 && { since: registry.sinceOf(key, endpoints) }),
      ...(standby.length > 0 && { standby }),
      ...(listing.isInitial && { isInitial: true }),
      ...(knewAt !== undefined && { knewAt }),
      at,
      writtenAt: timeMs,
      server,
      author,
      ...(content !== undefined && { content }),
      ...(forMs !== undefined && { expiresAt: timeMs + forMs }),
      ...(staleAfterMs !== undefined && { staleAt: timeMs + staleAfterMs }),
      ...(isLeasedOnly && { isLeasedOnly }),
      ...(isOfSite && { isWhole: true }),
      ...(lacksAddress && { lacksAddress }),
      ...(this.#isStarting(key, service, endpoints) && { isStarting: true }),
      ...(forcedAt !== undefined && { forcedAt }),
      ...(edit !== undefined && { edits: editsAfter(known, edit, { endpoints, at }, registry.watermarks.floor) }),
    }
  }
}

function isForced(listing: SourceListing, service: string): boolean {
  return listing.isForced === true || listing.forced?.has(service) === true
}

function nameOctetsOf(list: SourceList | undefined): number {
  return list?.endpoints.reduce((sum, { names }) => sum + (names?.join(' ').length ?? 0), 0) ?? 0
}

type Lists = ReadonlyMap<string, readonly ListedEndpoint[]>

interface ReadLists extends Pick<ListingEffect, 'refused'> {
  readonly lists: Lists
}

/** So many refused lists of one listing become problems and log lines. */
const REFUSED_MAX = 20

/** A server with the writer of its lists. */
export type WithSources = Server & { readonly sources: SourceWriter }
