import type { KeyObject } from 'node:crypto'
import {
  type EntryWriter,
  type FleetKeys,
  formatPublicKey,
  isReplicas,
  maxOf,
  memberOf,
  readWriterKey,
  SILENCE_MS,
  Throttle,
  type Timing,
  within,
  writerKey,
} from '@windrose/system'
import { type BodyUpgrades, NEWER_FORMAT } from './entry.ts'
import { EntrySigner } from './entry-signer.ts'
import { OwnEntry } from './own-entry.ts'
import { PeerEntries, type StoreCache } from './peer-entries.ts'
import type { PeerEntry } from './peer-entry.ts'
import { Predecessor } from './predecessor.ts'
import type { Store } from './store.ts'
import { StoreSession, type StoreSessionContext } from './store-session.ts'

/** The options of `Replicator`. */
export interface ReplicatorOptions {
  readonly self: EntryWriter
  readonly namespace: string
  readonly stores: readonly Store[]
  /** The timers, with the time of a `LivedClock`. */
  readonly clock: Timing
  /** When this process started, in epoch milliseconds with fractions, so that no two processes are equal. */
  readonly startedAt: number
  /** A private Ed25519 key. Called for each signature, so that the key can change. */
  readonly sign?: (() => KeyObject | undefined) | undefined
  /** The keys of the fleet. If it returns keys, only entries signed with them count, and entries of other writers are not read. */
  readonly trust?: (() => FleetKeys | undefined) | undefined
  /**
   * Gets the body of a server's beat, at every read. If it returns false, that server is a stranger: it is not in `received`, and
   * its parts are neither read, copied nor recalled.
   */
  readonly isOfFleet?: ((body: unknown) => boolean) | undefined
  /** What `memory` returned before the restart. */
  readonly remembered?: ReplicatorMemory | undefined
  /**
   * Whether the process may write its entry. If both processes of a takeover wrote, each would raise its version above the other's, and
   * readers might be left with the highest version from the one that ends.
   */
  readonly mayWrite?: (() => boolean) | undefined
  /** Called with the writers that have a new entry. */
  readonly onReceived: (writers: readonly PeerEntry[]) => void
  /** Called at the start with the parts that an earlier process of this name has left in a store. */
  readonly onOwnPart?: ((part: string, body: unknown) => void) | undefined
  /** Called with each problem. A lasting one is reported once a minute. */
  readonly onProblem: (problem: StoreProblem) => void
  /** The parts that this process knows, by name. It skips all others: a later release may publish them. */
  readonly parts: PartLimits
  /**
   * The upgrades of each part's body, by its name. They are applied when it is read, and their number gives the format in which it is
   * written.
   */
  readonly upgrades?: Readonly<Record<string, BodyUpgrades>>
}

/** The size limit of each part, by its name. */
export type PartLimits = Readonly<Record<string, { readonly maxOctets: number }>>

/** A fault in what the stores contain, for the log. */
export interface StoreProblem {
  readonly event: 'entry_refused' | 'name_in_use' | 'own_key_not_trusted' | 'part_too_large'
  /** The key of the entry, such as `agent:eu-west/probe-1`. */
  readonly key: string
  readonly message: string
}

/** State that survives a restart, as plain JSON. */
export interface ReplicatorMemory {
  readonly start: number
  /** The last incarnation. The next process begins above it. */
  readonly incarnation: number
  /**
   * Entries by key, in the format of the stores. After a restart they let an agent continue with its checks, and older entries
   * are refused.
   */
  readonly entries: Readonly<Record<string, string>>
}

/**
 * Sends this process's data to all other processes and reads theirs, through every store that it can reach. A store needs no
 * setup, and one reachable store is enough.
 */
export class Replicator {
  readonly #options: ReplicatorOptions
  readonly #key: string
  readonly #own: OwnEntry
  readonly #entries: PeerEntries
  readonly #sessions: readonly StoreSession[]
  readonly #publishNow: Throttle
  readonly #reportedAt = new Map<string, number>()
  #beats = 0

  constructor(options: ReplicatorOptions) {
    const { self, stores, clock, startedAt, remembered, parts, onReceived } = options
    const { onOwnPart = () => undefined, mayWrite = () => true, isOfFleet = () => true, upgrades = {} } = options
    this.#options = options
    this.#key = writerKey(self)
    const isAgent = self.kind === 'agent'
    const signer = new EntrySigner(options)
    const upgradesOf = (part: string): BodyUpgrades => (Object.hasOwn(upgrades, part) ? upgrades[part]! : [])
    const predecessor = new Predecessor(remembered?.start, remembered?.incarnation)
    this.#own = new OwnEntry(this.#key, startedAt, predecessor, signer, upgradesOf)
    this.#entries = new PeerEntries({
      signer,
      recentMs: isAgent ? AGENT_RECENT_MS : SILENCE_MS,
      wants: (part) => Object.hasOwn(parts, part),
      upgradesOf,
      isOfFleet,
      onRefused: (key, problem) =>
        this.#report({ event: 'entry_refused', key, message: `${key} is ignored: ${problem}` }),
    })
    this.#entries.recall(remembered?.entries ?? {}, clock.monotonicMs())
    const context: StoreSessionContext = {
      ...{ key: this.#key, isAgent, own: this.#own, entries: this.#entries, clock, onReceived, onOwnPart, mayWrite },
      isOfFleet,
      maxOctets: (part) => this.#maxOctets(part),
      members: () => this.#members(),
      isMember: (key) => this.#isMember(key),
    }
    this.#sessions = stores.map((store) => new StoreSession(store, context))
    this.#publishNow = new Throttle(clock, URGENT_MS, () => this.#publishUrgently())
  }

  /** All other writers of this fleet, by key. */
  get received(): ReadonlyMap<string, PeerEntry> {
    return this.#entries.received
  }

  /** The servers of other fleets in the same stores and namespace. */
  get strangers(): readonly PeerEntry[] {
    const { all, received } = this.#entries
    return all.size === received.size
      ? []
      : all
          .values()
          .filter(({ key }) => !received.has(key))
          .toArray()
  }

  /** Whether another process uses this name, so that others ignore this process. */
  get isDisplaced(): boolean {
    return this.#own.isDisplaced
  }

  /** Whether everything in the stores was read once, except in those that are lost. Before that, drains may be unknown. */
  get hasReadStores(): boolean {
    return this.#sessions.every(({ isReadOrLost }) => isReadOrLost)
  }

  get hasReadAllStores(): boolean {
    return this.#sessions.every(({ isRead }) => isRead)
  }

  /**
   * Whether some store was really read. It may be a new one, or come from a dump: so the others must be read or lost too, unless a
   * living server is known in full.
   */
  get hasReadFleet(): boolean {
    return this.#sessions.some(({ isRead }) => isRead) && (this.hasReadStores || this.#entries.hasLivingServer)
  }

  /** Whether some store is connected, and has not refused the last read. */
  get reachesStore(): boolean {
    return this.#sessions.some(({ isReached }) => isReached)
  }

  /**
   * The latest time after which a store has worked for so long that every living writer was heard, in milliseconds of LivedClock. It
   * stands still while no store works, because silence then proves nothing.
   */
  get watchedFrom(): number {
    return maxOf(this.#sessions.map(({ watchedFrom }) => watchedFrom))
  }

  /** Sets the body of the next beats. `isUrgent`: writes it at once and notifies others. */
  publish(body: object, isUrgent = false): void {
    this.#own.publish(body)
    if (isUrgent) this.#publishNow.ask()
  }

  /** Sets a part: larger data that changes less often. Its name has lower-case letters only. */
  publishPart(part: string, body: object, isUrgent = false): void {
    const text = JSON.stringify(body)
    this.#own.publishPart(part, text)
    if (isUrgent) this.#publishNow.ask()
    const octets = Buffer.byteLength(text) + ENVELOPE_OCTETS
    const max = this.#maxOctets(part)
    if (octets <= max) return
    const key = `${this.#key}:${part}`
    this.#report({
      event: 'part_too_large',
      key,
      message: `others ignore ${key}: ${octets} bytes, the limit is ${max}`,
    })
  }

  /**
   * Writes this process's entry and reads those of others. Call it every BEAT_MS without waiting for the last call: it resolves
   * when every store has answered or timed out.
   */
  async beat(): Promise<void> {
    const count = this.#beats++
    const caches = this.#sessions.map(({ cache }) => cache)
    this.#entries.dropRemoved(caches, (key) => this.#isMember(key))
    if (count % MINUTE_BEATS === 0) this.#tidy(caches)
    this.#own.renew()
    await Promise.all(this.#sessions.map((session) => session.beat(count)))
    if (this.#sessions.some(({ isOwnEntryNewer }) => isOwnEntryNewer)) {
      const message = `${this.#key} is not overwritten, because ${NEWER_FORMAT}: upgrade this machine, or delete that key in the store`
      this.#report({ event: 'entry_refused', key: this.#key, message })
    }
    if (!this.isDisplaced) return
    const message = `another process writes as ${this.#key}, so others ignore this one: give it another name`
    this.#report({ event: 'name_in_use', key: this.#key, message })
  }

  /** State to save for the next start. `parts` are the parts to include: an agent's `checks`. */
  memory(parts: readonly string[] = []): ReplicatorMemory {
    return { start: this.#options.startedAt, incarnation: this.#own.incarnation, entries: this.#entries.save(parts) }
  }

  /** Writes `farewell` as the last body, then closes the stores. A store that hangs does not get it. */
  async stop(farewell?: object): Promise<void> {
    if (farewell !== undefined) {
      this.#own.publish(farewell)
      await within(this.#options.clock, FAREWELL_MS, Promise.all(this.#sessions.map((session) => session.publish())))
    }
    await Promise.all(this.#options.stores.map((store) => store.close()))
  }

  #maxOctets(part: string): number {
    return this.#options.parts[part]?.maxOctets ?? PART_OCTETS
  }

  #publishUrgently(): void {
    for (const session of this.#sessions) void session.publish()
  }

  /** Whether the entry under this key is read. Agents read servers only. */
  #isMember(key: string): boolean {
    const isRead = this.#options.self.kind === 'server' || key.startsWith('server:')
    const trusted = this.#options.trust?.()
    return (
      isRead &&
      key !== this.#key &&
      (trusted ? memberOf(trusted, key) : readWriterKey(key)) !== undefined &&
      !isReplicas(key)
    )
  }

  #members(): ReturnType<StoreSessionContext['members']> {
    const trusted = this.#options.trust?.()
    const members = [...(trusted?.keys() ?? [])]
    return {
      named: members.filter((key) => this.#isMember(key)),
      isOpen: trusted === undefined || members.some(isReplicas),
    }
  }

  #tidy(caches: readonly StoreCache[]): void {
    const { clock, sign, trust } = this.#options
    this.#entries.tidy(caches, clock.monotonicMs())
    const own = sign?.()
    const trusted = trust?.()
    const listed = trusted?.get(memberOf(trusted, this.#key) ?? this.#key)
    const isTrusted = own && listed?.some((key) => formatPublicKey(key) === formatPublicKey(own))
    if (trusted === undefined || isTrusted) return
    const message = `others ignore ${this.#key}: its signing key is not among the fleet's keys`
    this.#report({ event: 'own_key_not_trusted', key: this.#key, message })
  }

  /** Reports each problem once a minute, and at most REPORTED_MAX of them. */
  #report(problem: StoreProblem): void {
    const now = this.#options.clock.monotonicMs()
    for (const [what, at] of this.#reportedAt) if (now - at >= REPORT_MS) this.#reportedAt.delete(what)
    const what = `${problem.event} ${problem.key}`
    if (this.#reportedAt.has(what) || this.#reportedAt.size >= REPORTED_MAX) return
    this.#reportedAt.set(what, now)
    this.#options.onProblem(problem)
  }
}

/** The limit of a part that this process writes but does not read. */
const PART_OCTETS = 4 * 1024 * 1024
/** The room for the head and the signature of a part. */
const ENVELOPE_OCTETS = 200
const URGENT_MS = 50
const FAREWELL_MS = 500
/** For how long an agent counts a server as recently heard. It reads each server only once in a while. */
const AGENT_RECENT_MS = 300_000
const MINUTE_BEATS = 30
const REPORT_MS = 60_000
const REPORTED_MAX = 20
