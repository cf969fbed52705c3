import {
  type Fleet,
  type ListedEndpoint,
  listKey,
  presentEndpoints,
  SOURCE_LIMITS,
  type SourceList,
  WHOLE_SITE,
} from '@windrose/fleet'
import type { Served } from '@windrose/snapshot'
import { cellVerdict, Verdict } from '@windrose/steering'
import { admitLists } from './admit-hosts.ts'
import { type GivenEndpoint, readEndpoints } from './read-endpoints.ts'
import type { SourceJournal } from './source-journal.ts'

/** What a source lists now at one site. */
export interface Listing {
  /** Callers of the API choose names without a colon. Sources that windrose reads itself are `KIND:NAME`. */
  readonly source: string
  readonly site: string
  /** By service. */
  readonly lists: ReadonlyMap<string, readonly GivenEndpoint[]>
  /** Whether these are all its lists at the site: its others become empty. */
  readonly isWhole?: boolean
  readonly author: string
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

interface Parts {
  readonly fleet: Fleet
  readonly served: Served
  readonly self: { readonly vantage: string; readonly name: string }
  /** Epoch milliseconds. */
  readonly now: () => number
}

/** The one way by which the API, files, SRV names, DNS UPDATE and Kubernetes change endpoints. */
export class SourceDesk {
  readonly #parts: Parts
  readonly #journal: SourceJournal
  readonly #failures = new Map<string, SourceFailure>()

  constructor(parts: Parts, journal: SourceJournal) {
    this.#parts = parts
    this.#journal = journal
  }

  /** Replaces lists of a source. Resolves when this server answers with them and has them on disk. */
  async replace(listing: Listing): Promise<ListingEffect | ListingRefusal> {
    const { fleet, served, now } = this.#parts
    const { source, site, isWhole = false } = listing
    const timeMs = now()
    const read = this.#read(listing)
    if ('problem' in read) return read
    const { lists, refused } = read
    const keyOf = (service: string): string => listKey({ service, site, source })
    const before = new Map(
      [...lists.keys()].map((service) => [service, presentEndpoints(fleet.sources.get(keyOf(service)), timeMs)]),
    )
    const after = listing.isForced ? lists : this.#hold(site, before, lists, timeMs)
    const total = fleet.sources.endpointCount + sizeOf(after) - sizeOf(before)
    if (total > SOURCE_LIMITS.allEndpoints && sizeOf(after) > sizeOf(before)) {
      return {
        kind: 'limit',
        problem: `all sources together would have ${total} endpoints: the limit is ${SOURCE_LIMITS.allEndpoints}`,
      }
    }
    const next = [...after].flatMap(([service, endpoints]) => this.#next(listing, service, endpoints, timeMs) ?? [])
    const heard = isWhole ? this.#next(listing, WHOLE_SITE, [], timeMs) : undefined
    const changes = fleet.sources.merge(heard === undefined ? next : [...next, heard], 'taken', timeMs)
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

  /** Notes that a source could not be read, or has sent garbage. It is a problem until its list is next replaced. */
  fail(list: Pick<SourceList, 'service' | 'site' | 'source'>, reason: string): void {
    const key = listKey(list)
    if (this.#failures.size >= FAILURES_MAX && !this.#failures.has(key)) return
    this.#failures.set(key, { reason, at: this.#parts.now() })
  }

  /** The last failure of each source that this server has seen fail, by the key of its list. */
  get failures(): ReadonlyMap<string, SourceFailure> {
    const { fleet, now } = this.#parts
    for (const [key, { at }] of this.#failures) {
      const list = fleet.sources.get(key)
      // Another server has got a good list since, or there is no list that could be old.
      const isOver = presentEndpoints(list, now()).length === 0 && now() - at > FAILURE_MS
      if (isOver || (list !== undefined && list.at > at)) this.#failures.delete(key)
    }
    return this.#failures
  }

  /** The lists to replace, by service. One wrong list of a whole listing does not stop the others. */
  #read({ source, site, lists: given, isWhole }: Listing): ReadLists | ListingRefusal {
    const { fleet, served } = this.#parts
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
    const admit = admitLists(served, fleet.sources)
    for (const [service, endpoints] of given) {
      // A list can be emptied after its pool has left the configuration.
      const isEmptied = endpoints.length === 0 && fleet.sources.get(listKey({ service, site, source })) !== undefined
      const pool = isEmptied ? undefined : admit(service, site)
      const read = pool ?? readEndpoints(endpoints)
      if (!('problem' in read)) lists.set(service, read)
      else if (isWhole) refused.push({ service, problem: read.problem })
      else return { kind: read === pool ? 'no_pool' : 'invalid', problem: read.problem }
    }
    for (const list of isWhole ? fleet.sources.lists : []) {
      const isOwn = list.source === source && list.site === site && list.service !== WHOLE_SITE
      if (isOwn && !given.has(list.service)) lists.set(list.service, [])
    }
    return { lists, refused }
  }

  /**
   * A source that suddenly lists less than half as much may be broken, so the dropped endpoints that still pass their checks stay
   * for a while. Those that are held already keep their time: a broken source repeats itself.
   */
  #hold(site: string, before: Lists, after: Lists, timeMs: number): Lists {
    const { configuration, table } = this.#parts.fleet.watched
    const { graceMs } = this.#parts.served.current.compiled.configuration.sources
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

  /** The next version of a list; undefined if the stores need not know. */
  #next(
    listing: Listing,
    service: string,
    endpoints: readonly ListedEndpoint[],
    timeMs: number,
  ): SourceList | undefined {
    const { fleet, self } = this.#parts
    const { source, site, author, forMs, isWhole } = listing
    const known = fleet.sources.get(listKey({ service, site, source }))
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
    return {
      service,
      site,
      source,
      endpoints,
      at,
      server: `${self.vantage}/${self.name}`,
      author: author.slice(0, 200),
      ...times,
    }
  }
}

export interface SourceFailure {
  readonly reason: string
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
