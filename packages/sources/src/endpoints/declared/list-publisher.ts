import type { DeclaredSource } from '@windrose/config'
import { formatTime } from '@windrose/core'
import { formatFirst } from '@windrose/text'
import { staleAtOf } from '../lists/list-state.ts'
import { listedIn, listKey, type SourceList } from '../lists/source-list.ts'
import { type GivenEndpoint, readEndpoints } from '../read-endpoints.ts'
import type { SourceListing, WithSources } from '../source-writer.ts'
import {
  type CurrentVersion,
  decideFileList,
  decideSrvList,
  type ListDecision,
  type OwnReading,
  STALE_MS,
} from './decide-list.ts'
import { KnownTargets, type TargetReading } from './known-targets.ts'
import { endpointsDigest, type KnownListReading, type ListReading, type ListReadings } from './readings.ts'

/**
 * What a file or an SRV name lists, or why that is unknown. `modifiedAt` is the time of a file, in epoch milliseconds. `lagMs` is
 * how much later other servers may see a change. `part` are some of its endpoints, if the others are unknown.
 */
export type SourceReading =
  | (TargetReading & { readonly modifiedAt?: number; readonly lagMs?: number })
  | { readonly problem: string; readonly part?: readonly GivenEndpoint[] }

/** The author of the empty list of a source that has left the configuration. */
export const REMOVED = 'removed from the configuration'

/** Keeps this server's reading of one file or SRV name, and writes the list of the fleet when `decide-list.ts` says so. */
export class ListPublisher {
  readonly key: string
  readonly #server: WithSources
  readonly #declared: DeclaredSource
  readonly #readings: ListReadings
  readonly #origin: string
  readonly #targets: KnownTargets
  #own: (OwnReading & { readonly lagMs: number }) | undefined
  #problem: string | undefined
  /** The last reading if it has unresolved targets, and the list that their endpoints were taken from. */
  #incomplete: { readonly reading: GoodReading; readonly listed: KnownListReading } | undefined
  #isReadElsewhere = true
  /** Whether another server has contradicted the first reading here: see `ListDecision`. */
  #isOverruled = false
  #part: readonly GivenEndpoint[] = []
  /** Whether the reading has changed, or has come back after a failure, since the last list from here. */
  #change: 'changed' | 'recovered' | undefined
  /** Caches the digest of the list, which is compared several times a second. */
  #listed: { readonly list: SourceList | undefined; readonly reading: KnownListReading } | undefined
  /** Why the last list from here was refused, and until when no other is tried. */
  #refusal: { readonly problem: string; readonly until: number } | undefined

  /** `before` has published the same list until its declaration changed. */
  constructor(server: WithSources, declared: DeclaredSource, readings: ListReadings, before?: ListPublisher) {
    this.#targets = before === undefined ? new KnownTargets() : before.#targets
    this.key = listKey(declared)
    this.#server = server
    this.#declared = declared
    this.#readings = readings
    this.#origin = declared.origin.slice(-150)
  }

  take(reading: SourceReading): void {
    this.#part = ('part' in reading && reading.part) || []
    const listed = this.#readingOfList()
    this.#incomplete = 'unresolved' in reading && reading.unresolved ? { reading, listed } : undefined
    const endpoints = 'problem' in reading ? reading : readEndpoints(this.#targets.complete(reading, listed.endpoints))
    if ('problem' in endpoints) {
      this.#problem = reading === endpoints ? endpoints.problem : `${this.#origin}: ${endpoints.problem}`
      return
    }
    if (this.#problem !== undefined) this.#change ??= 'recovered'
    this.#problem = undefined
    const { modifiedAt, lagMs = 0 } = reading as GoodReading
    const before = this.#own
    const digest = endpointsDigest(endpoints)
    let contentAt = modifiedAt
    if (before?.digest === digest) contentAt = before.contentAt
    else if (before !== undefined) {
      this.#change = 'changed'
      // An older file was put back.
      if (modifiedAt !== undefined && modifiedAt <= before.contentAt!) contentAt = this.#server.host.clock.wallMs()
    }
    // A placeholder is older than any list, whenever it was installed.
    else if (modifiedAt !== undefined && endpoints.length === 0) contentAt = 0
    const isFirst =
      before === undefined || (before.isFirst && before.digest === digest && before.modifiedAt === modifiedAt)
    this.#own = { endpoints, digest, modifiedAt, contentAt, isFirst, lagMs }
  }

  /**
   * Tells the other servers what this one reads, at the next `flush`. An incomplete reading follows the list, and waits until that
   * is known: otherwise a new or restored server would vote with an empty or old one.
   */
  announce(isListKnown: boolean): void {
    const incomplete = this.#incomplete
    if (incomplete !== undefined && incomplete.listed !== this.#readingOfList()) this.take(incomplete.reading)
    const own = this.#problem === undefined && (isListKnown || incomplete === undefined) ? this.#own : undefined
    const isListed = own?.digest === this.#readingOfList().digest
    this.#readings.set(this.key, own, isListed)
  }

  /** Writes the list if it has changed or is due, and reports what is wrong. */
  async publish(): Promise<void> {
    const own = this.#own
    const others = this.#readings.ofOthers(this.key)
    if (own === undefined || this.#problem !== undefined) return this.#publishFailure(others)
    if (others === undefined) return
    const { sources, host, id } = this.#server
    const listed = this.#readingOfList()
    const current = this.#currentVersion()
    const change = this.#change
    const situation = { own, change, others, listed, current }
    const decision =
      this.#declared.kind === 'srv'
        ? decideSrvList(situation)
        : decideFileList(situation, this.#isOverruled, host.clock.wallMs())
    if (decision.action === 'overrule') this.#isOverruled = true
    if (decision.action === 'redate') this.#own = { ...own, contentAt: decision.contentAt }
    const isKept = decision.action === 'keep' || decision.action === 'overrule'
    if (isKept) this.#refusal = undefined
    this.#report(this.#problemOf(decision, current), new Map([[id, own], ...others]), own.lagMs)
    const now = sources.registry.clock.now()
    if (now < (this.#refusal?.until ?? now)) return
    // A source that has become empty stays changed while it waits for the other servers.
    if (!isKept || own.endpoints.length > 0 || own.digest === listed.digest) this.#change = undefined
    if (!('endpoints' in decision)) return
    // A vote may bring in what has just changed at another server.
    const isOwnReading = decision.endpoints === own.endpoints || listed.endpoints.length === 0
    const effect = await this.#write(decision, own.isFirst && change === undefined && isOwnReading)
    this.#refusal = 'problem' in effect ? { problem: effect.problem, until: now + RETRY_MS } : undefined
    if ('problem' in effect) this.#change ??= change
  }

  async #publishFailure(others: ReadonlyMap<string, ListReading> | undefined): Promise<void> {
    if (others?.size === 0) await this.#addPart()
    if (others !== undefined) this.#isReadElsewhere = others.size > 0
    // Not every server needs to have the file, or to know the name.
    const isSpare = this.#own === undefined && this.#isReadElsewhere
    if (this.#problem !== undefined) this.#server.sources.failures.set(this.#declared, this.#problem, { isSpare })
  }

  #currentVersion(): CurrentVersion | undefined {
    const { registry } = this.#server.sources
    const state = registry.stateOf(this.key)
    if (state === undefined || state.list.author === REMOVED) return undefined
    const { server, content } = state.list
    return {
      server,
      isOwn: server === this.#server.id,
      freshMs: (staleAtOf(state) ?? 0) - registry.clock.now(),
      contentAt: content?.file === this.#origin ? content.at : undefined,
    }
  }

  /** While no server has a whole reading, what is known to be there is added, and nothing is taken away. */
  async #addPart(): Promise<void> {
    const { endpoints } = this.#readingOfList()
    const listed = new Set(this.#part.length === 0 ? [] : endpoints.map(({ address }) => address))
    const added = this.#part.filter(({ address }) => !listed.has(address))
    this.#part = []
    if (added.length > 0) await this.#write({ endpoints: [...endpoints, ...added] }, true)
  }

  #write(
    { endpoints, contentAt }: { readonly endpoints: readonly GivenEndpoint[]; readonly contentAt?: number | undefined },
    isInitial: boolean,
  ): ReturnType<WithSources['sources']['replace']> {
    const version = { ...this.#authorOf(contentAt), isInitial }
    const { service, site, source } = this.#declared
    const lists = new Map([[service, endpoints]])
    const { sources, fleet } = this.#server
    const isTentative = !fleet.replication.hasHeard && !fleet.replication.hasCaughtUp
    return sources.replace({ source, site, lists, ...version, staleAfterMs: STALE_MS, isDeclared: true, isTentative })
  }

  #problemOf({ action }: ListDecision, current: CurrentVersion | undefined): string | undefined {
    if (action === 'report') return `${this.#origin} is older than the list from ${current!.server}: touch it to use it`
    return this.#refusal?.problem ?? this.#incomplete?.reading.unresolved?.problem
  }

  #report(problem: string | undefined, readings: ReadonlyMap<string, ListReading>, lagMs: number): void {
    const { failures } = this.#server.sources
    const { digest } = this.#readingOfList()
    const differing = [...readings].flatMap(([server, reading]) => (reading.digest === digest ? [] : server))
    if (problem !== undefined) failures.set(this.#declared, problem)
    else if (differing.length === 0) failures.clear(this.key)
    else {
      const reason = `the servers disagree: ${this.#origin} has other endpoints than the list at ${formatFirst(differing.sort(), SHOWN_MAX)}`
      failures.set(this.#declared, reason, { afterMs: lagMs + DISAGREEMENT_MS })
    }
  }

  #readingOfList(): KnownListReading {
    const list = this.#server.sources.registry.get(this.key)
    if (this.#listed === undefined || this.#listed.list !== list) {
      const endpoints = list === undefined ? [] : listedIn(list)
      this.#listed = { list, reading: { digest: endpointsDigest(endpoints), endpoints } }
    }
    return this.#listed.reading
  }

  /** People read the author in the history and the API, and servers compare `content`. */
  #authorOf(contentAt: number | undefined): Pick<SourceListing, 'author' | 'content'> {
    const file = this.#origin
    if (contentAt === undefined) return { author: file }
    return { author: `${file} of ${formatTime(contentAt)}`, content: { file, at: contentAt } }
  }
}

type GoodReading = Exclude<SourceReading, { problem: string }>

const RETRY_MS = 5000
/** Servers get a change at different times. */
const DISAGREEMENT_MS = 25_000
const SHOWN_MAX = 3
