import { isDeepStrictEqual } from 'node:util'
import { nameKey, readName } from '@windrose/dns'
import { createTable, type Fleet, indexEndpoints, reindexChanged, type Table } from '@windrose/fleet'
import { type Snapshot, textRdata } from '@windrose/nameserver'
import type { Challenge } from '@windrose/overrides'
import { type Cancel, type Clock, type Log, Memo, type Source, TimeShare, Value } from '@windrose/system'
import { type AddedEndpoint, updatedRrsets } from './added-endpoint.ts'
import { AliasEndpoints } from './alias/alias-endpoints.ts'
import { buildSnapshot, continueSigning } from './build-snapshot.ts'
import type { Compiled } from './compile/compiled.ts'
import { type RunTimeRecords, runTimeRecordsOf } from './copy/run-time-records.ts'
import { type MergedEndpoints, mergeEndpoints } from './merge-endpoints.ts'
import { type FleetHearing, withoutFleet } from './unheard.ts'

/** The served state, until a source changes. */
export interface Generation {
  readonly compiled: Compiled
  readonly table: Table
  readonly snapshot: Snapshot
}

/** The first state, with what `Served` needs to continue from it. */
export interface FirstGeneration extends Generation {
  /** Without the addresses of aliases. */
  readonly configured: Compiled
  readonly aliasEndpoints: AliasEndpoints
  readonly merged: MergedEndpoints
}

/**
 * Creates the first state. The fleet fills its health table. `aliases` and `added` are from before a restart: they are endpoints
 * from the start, so they get their saved verdicts back.
 */
export function createGeneration(
  configured: Compiled,
  aliases: Snapshot['aliases'] = new Map(),
  added: readonly AddedEndpoint[] = [],
): FirstGeneration {
  const aliasEndpoints = new AliasEndpoints(configured.configuration)
  const expanded = aliasEndpoints.expand(configured.zones, aliases)
  const merged = mergeEndpoints(configured.configuration, added, expanded)
  const compiled = { ...configured, configuration: merged.configuration }
  const table = createTable(compiled.configuration)
  const snapshot = {
    ...buildSnapshot(compiled, table, aliases, continueSigning(compiled, undefined)),
    updated: updatedRrsets(added),
  }
  return { compiled, table, snapshot, configured, aliasEndpoints, merged }
}

/** The configuration with these addresses of its aliases and these endpoints of sources, as a server would serve it. */
export function withAliases<T extends Pick<Compiled, 'configuration' | 'zones'>>(
  compiled: T,
  aliases: Snapshot['aliases'] | undefined,
  added: readonly AddedEndpoint[] = [],
): T {
  if (aliases === undefined) return compiled
  const expanded = new AliasEndpoints(compiled.configuration).expand(compiled.zones, aliases)
  // Nothing is known of names that only this configuration has.
  const known = new Map(
    expanded.entries().filter(([, { addresses, outside }]) => addresses.length > 0 || outside !== undefined),
  )
  return { ...compiled, configuration: mergeEndpoints(compiled.configuration, added, known).configuration }
}

/** All that the served state is made from. */
export interface ServedSources {
  readonly files: Source<Compiled>
  readonly aliases: Source<Snapshot['aliases']>
  readonly endpoints: Source<readonly AddedEndpoint[]>
  readonly challenges: Source<readonly Challenge[]>
  /** Transferred zones that are older than their SOA allows: `gslb.example.com.` */
  readonly expired: Source<readonly string[]>
  /** Signed zones that are left to the name servers which have their keys. */
  readonly keyless: Source<readonly string[]>
  readonly hearing: Source<FleetHearing>
}

/**
 * Builds the served state from all sources. Snapshots are made only here: when a source changes, the parts that depend on it are
 * made again, and followers get the new state.
 */
export class Served extends Value<Generation> {
  readonly #sources: ServedSources
  readonly #fleet: Pick<Fleet, 'adopt' | 'endpointIndex'>
  readonly #log: Log
  readonly #clock: Clock
  /** Lists of sources may change many times a second, also in the middle of a step of the fleet. */
  readonly #joining: TimeShare
  readonly #listing: TimeShare
  #aliasEndpoints: AliasEndpoints
  #cancelWaiting: Cancel | undefined
  #merged: MergedEndpoints
  readonly #runTime = new Memo<RunTimeRecords>()

  constructor(
    sources: ServedSources,
    first: FirstGeneration,
    fleet: Pick<Fleet, 'adopt' | 'endpointIndex'>,
    clock: Clock,
    log: Log,
  ) {
    super({ compiled: first.compiled, table: first.table, snapshot: first.snapshot })
    this.#sources = sources
    this.#fleet = fleet
    this.#log = log
    this.#clock = clock
    this.#joining = new TimeShare(clock, JOINING_SHARE, () => this.#makeNext())
    this.#listing = new TimeShare(clock, JOINING_SHARE, () => this.#refreshUpdated())
    this.#aliasEndpoints = first.aliasEndpoints
    this.#merged = first.merged
    const { files, aliases, endpoints, challenges, expired, keyless, hearing } = sources
    for (const source of [files, aliases]) source.follow(() => this.#makeNext())
    endpoints.follow(() => this.#joining.ask())
    for (const problem of first.merged.refused) log.warn({ event: 'endpoint_ignored' }, problem)
    for (const source of [challenges, expired, keyless, hearing]) source.follow(() => this.#refreshRecords())
    if (challenges.current.length > 0 || hearing.current !== 'heard') this.#refreshRecords()
  }

  /** The configuration without the endpoints of sources and the addresses of aliases. */
  get configured(): Compiled {
    return this.#sources.files.current
  }

  /** The ids of the aliases whose old addresses are all that some clients have. */
  get lastResortAliases(): readonly string[] {
    return this.#aliasEndpoints.lastResorts
  }

  /** What is left out for the sake of the networks of teams, or of the secrets of checks. */
  get unprobed(): MergedEndpoints['unprobed'] {
    return this.#merged.unprobed
  }

  /** What is answered to everybody, but is in no file. */
  get runTimeRecords(): RunTimeRecords {
    const { snapshot } = this.current
    return this.#runTime.of(snapshot, [], () => runTimeRecordsOf(snapshot))
  }

  /** Like `follow`, but only for changes that come from files: the configuration, zones, keys and client maps. */
  followFiles(onChange: () => void): void {
    // This object follows `files` since it was made, so `current` is up to date by then.
    this.#sources.files.follow(onChange)
  }

  /** Resolves when the present lists of sources are served. */
  joined(): Promise<void> {
    return this.#joining.settled()
  }

  /**
   * Resolves when the keys of DNS UPDATE read their present lists back. Among many services that is much sooner than `joined`,
   * which may wait a second for its share of the time.
   */
  listed(): Promise<void> {
    this.#listing.ask()
    return this.#listing.settled()
  }

  /**
   * A new configuration gets a new health table. Otherwise the table is kept, and only the rows of changed endpoints are filled
   * again.
   */
  #makeNext(): void {
    const { files, aliases, endpoints } = this.#sources
    const { configuration: next, zones } = files.current
    const isSame = next.endpoints === this.#aliasEndpoints.configuration.endpoints
    if (!isSame) this.#aliasEndpoints = new AliasEndpoints(next, this.#aliasEndpoints)
    const expanded = this.#aliasEndpoints.expand(zones, aliases.current, {
      index: this.#fleet.endpointIndex,
      rows: this.#merged.placement.rows,
      now: this.#clock.monotonicMs(),
    })
    this.#cancelWaiting?.()
    if (this.#aliasEndpoints.isWaiting) this.#cancelWaiting = this.#clock.after(WAITING_POLL_MS, () => this.#makeNext())
    const before = this.#merged
    const merged = mergeEndpoints(next, endpoints.current, expanded, isSame ? before : undefined)
    this.#merged = merged
    const { configuration, changed, refused } = merged
    const logged = new Set(before.refused)
    for (const problem of refused) {
      if (!logged.has(problem)) this.#log.warn({ event: 'endpoint_ignored' }, problem)
    }
    const { maps } = files.current.geography
    if (isSame)
      this.#fleet.adopt({ ...reindexChanged(this.#fleet.endpointIndex, configuration, changed), maps }, changed)
    else this.#fleet.adopt(indexEndpoints(configuration, createTable(configuration), maps))
    const { table } = this.#fleet.endpointIndex
    const compiled = { ...files.current, configuration }
    const signing = continueSigning(compiled, this.current.snapshot.signing)
    const snapshot = {
      ...buildSnapshot(compiled, table, aliases.current, signing),
      updated: this.#updatedRrsets(),
    }
    this.set({ compiled, table, snapshot: this.#withRunTimeRecords(snapshot, configuration) })
  }

  /** The same object while only other sources change, so that the threads get no new copy. */
  #updatedRrsets(): NonNullable<Snapshot['updated']> {
    const known = this.current.snapshot.updated
    const next = updatedRrsets(this.#sources.endpoints.current)
    return known !== undefined && isDeepStrictEqual(known, next) ? known : next
  }

  #refreshUpdated(): void {
    const { snapshot } = this.current
    const updated = this.#updatedRrsets()
    if (updated !== snapshot.updated) this.set({ ...this.current, snapshot: { ...snapshot, updated } })
  }

  /** Updates only challenges, expired zones and what is withheld, and keeps everything that is expensive to make. */
  #refreshRecords(): void {
    const { snapshot, compiled } = this.current
    this.set({ ...this.current, snapshot: this.#withRunTimeRecords(snapshot, compiled.configuration) })
  }

  /** The same snapshot with the present challenges and expired zones. */
  #withRunTimeRecords(snapshot: Snapshot, { zones }: Pick<Compiled['configuration'], 'zones'>): Snapshot {
    const { challenges: _, expired: __, keyless: wasKeyless, unheard, ...rest } = snapshot
    const challenges = this.#sources.challenges.current
    const expired = this.#sources.expired.current
    const hearing = this.#sources.hearing.current
    const keyless = new Set(this.#sources.keyless.current.map((apex) => apex.toLowerCase()))
    const next: Snapshot = {
      ...rest,
      ...((unheard ?? wasKeyless) && { copies: this.configured.copies }),
      ...(hearing === 'heard' ? {} : withoutFleet(this.configured, hearing === 'outdated')),
      ...(challenges.length === 0 ? {} : { challenges: recordsOf(challenges) }),
      ...(expired.length === 0 ? {} : { expired: zones.map(({ apex }) => expired.includes(apex)) }),
    }
    if (keyless.size === 0) return next
    return {
      ...next,
      keyless: zones.map(({ apex }) => keyless.has(apex.toLowerCase())),
      // A secondary must keep its signed copy.
      copies: this.configured.copies.filter(
        (copy) => next.copies?.includes(copy) && !keyless.has(copy.apex.toLowerCase()),
      ),
    }
  }
}

/** The share of the main thread's time that new endpoints may take in the long run. */
const JOINING_SHARE = 0.05

/** How often to check whether the new addresses of an alias have a verdict. */
const WAITING_POLL_MS = 1000

/** The TXT records of all challenges, without duplicate values. */
function recordsOf(challenges: readonly Challenge[]): NonNullable<Snapshot['challenges']> {
  const values = new Map<string, Set<string>>()
  for (const { name, value } of challenges) values.getOrInsertComputed(name, () => new Set()).add(value)
  const records = [...values].flatMap(([text, texts]) => {
    const name = readName(text)
    if ('problem' in name) return []
    return [[nameKey(name), [...texts].map((text) => textRdata([new TextEncoder().encode(text)]))] as const]
  })
  return new Map(records)
}
