import { cellVerdict, Verdict } from '@windrose/steering'
import { findOverflow } from '@windrose/system'
import type { Server } from '../../core/server.ts'
import { presentEndpoints } from './lists/leases.ts'
import type { SourceJournal } from './lists/source-journal.ts'
import {
  type ListedContent,
  type ListedEndpoint,
  listKey,
  octetsOf,
  SOURCE_LIMITS,
  type SourceList,
  WHOLE_SITE,
} from './lists/source-list.ts'
import type { SourceRegistry } from './lists/source-registry.ts'
import { type GivenEndpoint, readEndpoints } from './read-endpoints.ts'
import { admitLists } from './template-hosts.ts'

/** What a source lists now at one site. */
export interface Listing {
  /** Callers of the API choose names without a colon. Sources that windrose reads itself are `KIND:NAME`. */
  readonly source: string
  readonly site: string
  /** By service. */
  readonly lists: ReadonlyMap<string, readonly GivenEndpoint[]>
  /** Whether these are all its lists at the site: its others become empty. */
  readonly isWhole?: boolean
  /** The caller, whose part of the shared limits counts. */
  readonly author: string
  /** The file that was read. */
  readonly content?: ListedContent | undefined
  /** The configuration names the source, so the limit of a pool does not apply. */
  readonly isDeclared?: boolean
  /** The endpoints go after this time, unless they are listed again. */
  readonly forMs?: number | undefined
  /** The source counts as failing if it lists nothing again within this time. */
  readonly staleAfterMs?: number | undefined
  /** Takes endpoints away without a grace period. */
  readonly isForced?: boolean | undefined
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

/** Nothing has changed. */
export interface ListingRefusal {
  readonly kind: 'invalid' | 'no_pool' | 'limit'
  readonly problem: string
}

/** The one way by which the API, files, SRV names, DNS UPDATE and Kubernetes change endpoints. */
export class SourceWriter {
  readonly registry: SourceRegistry
  readonly #server: Server
  readonly #journal: SourceJournal
  readonly #failures = new Map<string, SourceFailure>()

  constructor(server: Server, registry: SourceRegistry, journal: SourceJournal) {
    this.registry = registry
    this.#server = server
    this.#journal = journal
  }

  /** Replaces lists of a source. Resolves when this server answers with them and has them on disk. */
  async replace(given: Listing): Promise<ListingEffect | ListingRefusal> {
    const listing = { ...given, author: given.author.slice(0, 200) }
    const { served, host } = this.#server
    const { source, site, isWhole = false } = listing
    const timeMs = host.clock.wallMs()
    const read = this.#read(listing, timeMs)
    if ('problem' in read) return read
    const { lists, refused } = read
    const keyOf = (service: string): string => listKey({ service, site, source })
    const before = new Map(
      [...lists.keys()].map((service) => [service, presentEndpoints(this.registry.get(keyOf(service)), timeMs)]),
    )
    const after = listing.isForced ? lists : this.#hold(site, before, lists, timeMs)
    const next = [...after].flatMap(([service, endpoints]) => this.#next(listing, service, endpoints, timeMs) ?? [])
    const overuse = this.#findOveruse(listing, next, timeMs)
    if (overuse !== undefined) return { kind: 'limit', problem: overuse }
    const whole = isWhole ? this.#next(listing, WHOLE_SITE, [], timeMs) : undefined
    const changes = this.registry.merge(whole === undefined ? next : [...next, whole], 'taken', timeMs)
    for (const service of isWhole ? [WHOLE_SITE] : lists.keys()) this.#failures.delete(keyOf(service))
    await Promise.all([served.joined(), this.#journal.flush()])
    return {
      added: changes.flatMap(({ list, added }) => added.map((address) => `${list.service}/${site}/${address}`)),
      removed: changes.flatMap(({ list, removed }) => removed.map((address) => `${list.service}/${site}/${address}`)),
      held: [...after].flatMap(([service, endpoints]) =>
        endpoints.flatMap(({ address, heldUntil: until }) =>
          until === undefined ? [] : { endpoint: `${service}/${site}/${address}`, until },
        ),
      ),
      refused,
    }
  }

  /** Notes that a source could not be read, or that `author` has sent garbage. It is a problem until its list is next replaced. */
  fail(list: Pick<SourceList, 'service' | 'site' | 'source'>, reason: string, author = ''): void {
    this.#failures.set(listKey(list), { reason, author, at: this.#server.host.clock.wallMs() })
    if (this.#failures.size <= 2 * FAILURES_MAX) return
    const overflow = findOverflow([...this.#failures], FAILURES_MAX, ([, failure]) => failure.author)
    for (const [key] of overflow) this.#failures.delete(key)
  }

  /** The last failure of each source that this server has seen fail, by the key of its list. */
  get failures(): ReadonlyMap<string, SourceFailure> {
    const timeMs = this.#server.host.clock.wallMs()
    for (const [key, { at }] of this.#failures) {
      const list = this.registry.get(key)
      // Another server has got a good list since, or there is no list that could be old.
      const isOver = presentEndpoints(list, timeMs).length === 0 && timeMs - at > FAILURE_MS
      if (isOver || (list !== undefined && list.at > at)) this.#failures.delete(key)
    }
    return this.#failures
  }

  /** The lists to replace, by service. One wrong list of a whole listing does not stop the others. */
  #read(listing: Listing, timeMs: number): ReadLists | ListingRefusal {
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
    const readList = (service: string, sent: readonly GivenEndpoint[]): readonly ListedEndpoint[] | ListingRefusal => {
      const known = this.registry.get(listKey({ service, site, source }))
      // A list can be emptied after its pool has left the configuration.
      const pool = sent.length === 0 && known !== undefined ? undefined : admit(service, site)
      if (pool !== undefined) return { kind: 'no_pool', problem: pool.problem }
      const endpoints = readEndpoints(sent)
      if ('problem' in endpoints) return { kind: 'invalid', ...endpoints }
      const growth = listing.isDeclared ? 0 : endpoints.length - presentEndpoints(known, timeMs).length
      const problem = this.registry.usage.findPoolOveruse({ service, site, author }, growth)
      return problem === undefined ? endpoints : { kind: 'limit', problem }
    }
    for (const [service, sent] of given) {
      const read = readList(service, sent)
      if (!('problem' in read)) lists.set(service, read)
      else if (isWhole) refused.push({ service, problem: read.problem })
      else return read
    }
    for (const list of isWhole ? this.registry.inForce : []) {
      if (list.source === source && list.site === site && !given.has(list.service)) lists.set(list.service, [])
    }
    return { lists, refused }
  }

  /**
   * A source that suddenly lists less than half as much may be broken, so the dropped endpoints that still pass their checks stay
   * for a while. Those that are held already keep their time: a broken source repeats itself.
   */
  #hold(site: string, before: Lists, after: Lists, timeMs: number): Lists {
    const { configuration, table } = this.#server.fleet.endpointIndex
    const { graceMs } = this.#server.served.current.compiled.configuration.sources
    const listedBefore = [...before.values()].flat().filter(({ heldUntil }) => heldUntil === undefined).length
    const isSudden = graceMs > 0 && sizeOf(after) < listedBefore / 2
    const isUp = ({ endpoint }: (typeof configuration.endpoints)[number]): boolean =>
      cellVerdict(table.health.cells[endpoint.index]!) === Verdict.up
    const healthy = new Set(isSudden ? configuration.endpoints.filter(isUp).map(({ endpoint }) => endpoint.id) : [])
    // The source has recovered.
    const isOver = !isSudden && sizeOf(after) >= sizeOf(before) / 2
    return new Map(
      [...after].map(([service, endpoints]) => {
        const listed = new Set(endpoints.map(({ address }) => address))
        const held = (isOver ? [] : before.get(service)!).flatMap((one) => {
          if (listed.has(one.address)) return []
          if (one.heldUntil !== undefined) return [one]
          return healthy.has(`${service}/${site}/${one.address}`) ? [{ ...one, heldUntil: timeMs + graceMs }] : []
        })
        return [service, [...endpoints, ...held.slice(0, SOURCE_LIMITS.endpoints)]]
      }),
    )
  }

  /** Why the author may not have these next versions of its lists. A listing that adds no endpoints is always taken. */
  #findOveruse(listing: Listing, next: readonly SourceList[], timeMs: number): string | undefined {
    const steps = next.map((list) => {
      const known = this.registry.get(listKey(list))
      return { list, known, before: presentEndpoints(known, timeMs).length, after: list.endpoints.length }
    })
    if (steps.every(({ before, after }) => after <= before)) return undefined
    const growth = { endpoints: 0, octets: 0 }
    for (const { list, known, before, after } of steps) {
      growth.endpoints += after - before
      growth.octets += (after > 0 ? octetsOf(list) : 0) - (before > 0 ? octetsOf(known!) : 0)
    }
    return this.registry.usage.findOveruse(listing, growth)
  }

  /** The next version of a list; undefined if the stores need not know. */
  #next(
    listing: Listing,
    service: string,
    endpoints: readonly ListedEndpoint[],
    timeMs: number,
  ): SourceList | undefined {
    const { source, site, author, content, forMs, isWhole } = listing
    const key = listKey({ service, site, source })
    const known = this.registry.get(key)
    const staleAfterMs = isWhole && service !== WHOLE_SITE ? undefined : listing.staleAfterMs
    const times = {
      ...(forMs === undefined ? {} : { expiresAt: timeMs + forMs }),
      ...(staleAfterMs === undefined ? {} : { staleAt: timeMs + staleAfterMs }),
    }
    const isTimed = [times.expiresAt, times.staleAt, known?.expiresAt, known?.staleAt].some(
      (time) => time !== undefined,
    )
    // A single list is written even if it looks unchanged: this server may not have the latest one.
    const isSame = JSON.stringify(known?.endpoints ?? []) === JSON.stringify(endpoints)
    if (isWhole && isSame && !isTimed) return undefined
    const at = Math.max(timeMs, (known?.at ?? 0) + 1)
    const server = this.#server.id
    const knewAt = known?.server === server ? known.knewAt : known?.at
    return {
      service,
      site,
      source,
      endpoints,
      ...(endpoints.length > 0 && { since: this.registry.sinceOf(key, endpoints, timeMs) }),
      ...(knewAt !== undefined && { knewAt }),
      at,
      server,
      author,
      ...(content !== undefined && { content }),
      ...times,
    }
  }
}

export interface SourceFailure {
  readonly reason: string
  /** The caller that has sent it; empty if windrose reads the source itself. */
  readonly author: string
  /** Epoch milliseconds. */
  readonly at: number
}

type Lists = ReadonlyMap<string, readonly ListedEndpoint[]>

interface ReadLists extends Pick<ListingEffect, 'refused'> {
  readonly lists: Lists
}

const FAILURES_MAX = 1000
const FAILURE_MS = 600_000

function sizeOf(lists: Lists): number {
  return [...lists.values()].reduce((sum, { length }) => sum + length, 0)
}

/** A server with the writer of its lists. */
export type WithSources = Server & { readonly sources: SourceWriter }
