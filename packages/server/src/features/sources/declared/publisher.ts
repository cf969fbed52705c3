import { readEarlierContent } from '@windrose/compat'
import type { DeclaredSource } from '@windrose/config'
import { printFirst } from '@windrose/text'
import { printTime } from '../../../control/print-values.ts'
import { type ListState, staleAtOf } from '../lists/list-state.ts'
import { type ListedEndpoint, listedIn, listKey, type SourceList } from '../lists/source-list.ts'
import { type GivenEndpoint, readEndpoints } from '../read-endpoints.ts'
import type { Listing, WithSources } from '../source-writer.ts'
import { KnownTargets, type TargetReading } from './known-targets.ts'
import { digestOf, firstPriorityOf, type Known, type Reading, type Readings, vote } from './readings.ts'

/**
 * What a file or an SRV name lists, or why that is unknown. `modifiedAt` is the time of a file, in epoch milliseconds. `lagMs` is
 * how much later other servers may see a change. `part` are some of its endpoints, if the others are unknown.
 */
export type SourceReading =
  | (TargetReading & { readonly modifiedAt?: number; readonly lagMs?: number })
  | { readonly problem: string; readonly part?: readonly GivenEndpoint[] }

/** A list that no server has renewed for so long counts as failing. */
export const STALE_MS = 300_000

/** The author of the empty list of a source that has left the configuration. */
export const REMOVED = 'removed from the configuration'

/**
 * Makes the readings of one file or SRV name the list of the fleet. All servers do the same, and may read different things, so it
 * writes only changes and renewals. The readings of an SRV name are votes. Of two contents of a file the later one counts. In both,
 * a server that finds nothing, or that is new, takes nothing away from one that still reads the list.
 */
export class Publisher {
  readonly key: string
  readonly #server: WithSources
  readonly #declared: DeclaredSource
  readonly #readings: Readings
  readonly #origin: string
  readonly #targets: KnownTargets
  #own: OwnReading | undefined
  #problem: string | undefined
  /** The last reading if it has unresolved targets, and the list that their endpoints were taken from. */
  #incomplete: { readonly reading: GoodReading; readonly listed: Known } | undefined
  #isReadElsewhere = true
  /** Another server has read the list against the first reading here. That holds also while the other one is away. */
  #isOverruled = false
  #part: readonly GivenEndpoint[] = []
  /** Whether the reading has changed, or has come back after a failure, since the last list from here. */
  #change: 'changed' | 'recovered' | undefined
  /** Lists and readings change seldom, and are compared several times a second. */
  #listed: { readonly list: SourceList | undefined; readonly reading: Known } | undefined
  /** Why the last list from here was refused, and until when no other is tried. */
  #refusal: { readonly problem: string; readonly until: number } | undefined

  /** `before` has published the same list until its declaration changed. */
  constructor(server: WithSources, declared: DeclaredSource, readings: Readings, before?: Publisher) {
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
    const [before, digest] = [this.#own, digestOf(endpoints)]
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
    const { sources, id } = this.#server
    const { failures, registry } = sources
    const [own, state, listed] = [this.#own, registry.stateOf(this.key), this.#readingOfList()]
    const known = this.#readings.ofOthers(this.key)
    const others = new Map(known?.readings)
    if (state !== undefined && known?.silent.includes(state.list.server))
      others.set(state.list.server, firstPriorityOf(listed))
    if (own === undefined || this.#problem !== undefined) {
      if (known !== undefined && others.size === 0) await this.#addPart()
      // Not every server needs to have the file, or to know the name.
      if (known !== undefined) this.#isReadElsewhere = others.size > 0
      if (this.#problem !== undefined)
        failures.set(this.#declared, this.#problem, { isSpare: own === undefined && this.#isReadElsewhere })
      return
    }
    if (known === undefined) return
    const decision = this.#decide(own, state, others)
    const now = registry.clock.now()
    if (decision === undefined) this.#refusal = undefined
    const problem = decision !== undefined && 'problem' in decision ? decision.problem : this.#refusal?.problem
    const unresolved = this.#incomplete?.reading.unresolved
    this.#report(problem ?? unresolved?.problem, new Map([[id, own], ...others]), own.lagMs)
    if (now < (this.#refusal?.until ?? now)) return
    const change = this.#change
    // A change that waits for the other servers is still a change.
    if (decision !== undefined || own.endpoints.length > 0 || own.digest === listed.digest) this.#change = undefined
    if (decision === undefined || 'problem' in decision) return
    // A vote may bring in what has just changed at another server.
    const isOwnReading = decision.endpoints === own.endpoints || listed.endpoints.length === 0
    const effect = await this.#write({ ...decision, isInitial: own.isFirst && change === undefined && isOwnReading })
    this.#refusal = 'problem' in effect ? { problem: effect.problem, until: now + RETRY_MS } : undefined
    if ('problem' in effect) this.#change ??= change
  }

  /** While no server has a whole reading, what is known to be there is added, and nothing is taken away. */
  async #addPart(): Promise<void> {
    const { endpoints } = this.#readingOfList()
    const listed = new Set(this.#part.length === 0 ? [] : endpoints.map(({ address }) => address))
    const added = this.#part.filter(({ address }) => !listed.has(address))
    this.#part = []
    if (added.length > 0)
      await this.#write({ endpoints: [...endpoints, ...added], author: this.#origin, isInitial: true })
  }

  #write({
    endpoints,
    ...version
  }: Omit<Version, 'endpoints'> & { readonly endpoints: readonly GivenEndpoint[] }): ReturnType<
    WithSources['sources']['replace']
  > {
    const { service, site, source } = this.#declared
    const lists = new Map([[service, endpoints]])
    const { sources, fleet } = this.#server
    const isTentative = !fleet.hasHeard && !fleet.hasCaughtUp
    return sources.replace({ source, site, lists, ...version, staleAfterMs: STALE_MS, isDeclared: true, isTentative })
  }

  /** The version of the list to write; undefined if the present one stays. */
  #decide(
    own: OwnReading,
    state: ListState | undefined,
    others: ReadonlyMap<string, Reading>,
  ): Version | { readonly problem: string } | undefined {
    const { id, sources } = this.#server
    const listed = this.#readingOfList()
    const endpoints = this.#declared.kind === 'srv' ? countVotes(own, listed, others) : own.endpoints
    if (endpoints === undefined) return undefined
    const version = (contentAt = own.contentAt): Version => ({ endpoints, ...this.#authorOf(contentAt) })
    if (state === undefined || state.list.author === REMOVED) return endpoints.length > 0 ? version() : undefined
    const { list } = state
    const isOwn = list.server === id
    const leftMs = (staleAtOf(state) ?? 0) - sources.registry.clock.now()
    const content = list.content ?? readEarlierContent(list.author)
    const listAt = content?.file === this.#origin ? content.at : undefined
    if ((endpoints === own.endpoints ? own.digest : digestOf(endpoints)) === listed.digest) {
      // With an earlier time, the list could be undone by a file that is older than this one.
      if (listAt !== undefined && own.contentAt! > listAt) return version()
      // The last writer renews first, so the others need not.
      return this.#change === 'recovered' || leftMs < (isOwn ? 0.6 : 0.3) * STALE_MS ? version(listAt) : undefined
    }
    const isStillRead = [...others.values()].some(({ digest }) => digest === listed.digest)
    if (endpoints.length === 0) {
      // The server that wrote the list may be the only one that can read it.
      if (isStillRead || (own.isFirst && !isOwn && !others.has(list.server))) return undefined
      if (own.isFirst) return version()
    }
    if (this.#declared.kind === 'srv') return version()
    const has = new Set(endpoints.map(({ address }) => address))
    if (own.isFirst && isStillRead && listed.endpoints.some(({ address }) => !has.has(address)))
      this.#isOverruled = true
    if (own.isFirst && this.#isOverruled) return undefined
    const wallMs = this.#server.host.clock.wallMs()
    if (listAt === undefined) return this.#change === 'changed' || isOwn || leftMs <= 0 ? version() : undefined
    if (own.contentAt! > listAt) return version()
    // The file was replaced while this server was down, or was touched to end a conflict, or one of the two clocks is wrong.
    if (isOwn || (leftMs <= 0 && own.modifiedAt! > listAt) || (this.#change === 'changed' && listAt > wallMs)) {
      own.contentAt = Math.max(wallMs, listAt + 1)
      return version()
    }
    return leftMs > 0
      ? undefined
      : { problem: `${this.#origin} is older than the list from ${list.server}: touch it to use it` }
  }

  #report(problem: string | undefined, readings: ReadonlyMap<string, Reading>, lagMs: number): void {
    const { failures } = this.#server.sources
    const { digest } = this.#readingOfList()
    const differing = [...readings].flatMap(([server, reading]) => (reading.digest === digest ? [] : server))
    if (problem !== undefined) failures.set(this.#declared, problem)
    else if (differing.length === 0) failures.clear(this.key)
    else {
      const reason = `the servers disagree: ${this.#origin} has other endpoints than the list at ${printFirst(differing.sort(), SHOWN_MAX)}`
      failures.set(this.#declared, reason, { afterMs: lagMs + DISAGREEMENT_MS })
    }
  }

  #readingOfList(): Known {
    const list = this.#server.sources.registry.get(this.key)
    if (this.#listed === undefined || this.#listed.list !== list) {
      const endpoints = list === undefined ? [] : listedIn(list)
      this.#listed = { list, reading: { digest: digestOf(endpoints), endpoints } }
    }
    return this.#listed.reading
  }

  /** Release 0.2.0 reads the time of the content in the author: keep this form while it may be in a fleet. */
  #authorOf(contentAt: number | undefined): Pick<Listing, 'author' | 'content'> {
    const file = this.#origin
    if (contentAt === undefined) return { author: file }
    return { author: `${file} of ${printTime(contentAt)}`, content: { file, at: contentAt } }
  }
}

/** Undefined for a moment after the list has changed, until the servers that agreed with the last one have said what they read. */
function countVotes(
  own: Known,
  listed: Known,
  others: ReadonlyMap<string, Reading>,
): readonly ListedEndpoint[] | undefined {
  const differing = [...others.values()].some(({ digest }) => digest !== own.digest)
  if (!differing) return own.endpoints
  const votes = [own, ...others.values()].map(
    ({ digest, endpoints }) =>
      endpoints ?? [own, listed, firstPriorityOf(listed)].find((one) => one.digest === digest)?.endpoints,
  )
  return votes.includes(undefined) ? undefined : vote(votes as (readonly ListedEndpoint[])[])
}

type GoodReading = Exclude<SourceReading, { problem: string }>

interface Version extends Pick<Listing, 'author' | 'content' | 'isInitial'> {
  readonly endpoints: readonly ListedEndpoint[]
}

interface OwnReading extends Known {
  readonly modifiedAt: number | undefined
  /** Since when the file has had these endpoints: writing the same ones again does not make it newer. */
  contentAt: number | undefined
  /** This process has seen no change of it, not even a new write. */
  readonly isFirst: boolean
  readonly lagMs: number
}

const RETRY_MS = 5000
/** Servers get a change at different times. */
const DISAGREEMENT_MS = 25_000
const SHOWN_MAX = 3
