import { BEAT_MS, SILENCE_MS, Throttle, type Timing } from '@windrose/system'
import { createOwnStoreState, type OwnEntry } from './own-entry.ts'
import type { PeerEntries, StoreCache } from './peer-entries.ts'
import type { PeerEntry } from './peer-entry.ts'
import { CONNECTING, type ReadValue, type Store } from './store.ts'

/** What all sessions of one process share. */
export interface StoreSessionContext {
  /** The writer key of this process. */
  readonly key: string
  /** Whether the process is an agent, which reads little and copies no entries between stores. */
  readonly isAgent: boolean
  readonly own: OwnEntry
  /** Whether the process may write its entry. It may not while that belongs to the other process of a takeover. */
  readonly mayWrite: () => boolean
  readonly entries: PeerEntries
  /** The timers, with the time of a `LivedClock`. */
  readonly clock: Timing
  /** The size limit of a part, by its name. */
  readonly maxOctets: (part: string) => number
  /** Keys of the writers that the fleet's keys name. If it `isOpen`, there may be more, which have to be searched for in the store. */
  readonly members: () => { readonly named: readonly string[]; readonly isOpen: boolean }
  /** Whether entries under this key are read. */
  readonly isMember: (key: string) => boolean
  /** Whether the server that has written this body of a beat is of this fleet. */
  readonly isOfFleet: (body: unknown) => boolean
  readonly onReceived: (writers: readonly PeerEntry[]) => void
  /** Called with the parts that a store has from an earlier process of this name. */
  readonly onOwnPart: (part: string, body: unknown) => void
}

/** The work of one process with one store. A store that hangs does not delay the other sessions. */
export class StoreSession {
  readonly #store: Store
  readonly #context: StoreSessionContext
  /** What the store contained at the last read. */
  readonly cache: StoreCache = new Map()
  readonly #place = createOwnStoreState()
  readonly #hinted = new Set<string>()
  readonly #pollHinted: Throttle
  /** Number of beats for which hints may have been missed, because this process or the connection is new. */
  #newFor = NEW_BEATS
  /** Since when the store has answered all reads. Milliseconds of LivedClock. */
  #answersSince: number | undefined
  /** When the last beats began in which the store answered and lacked no write of this process. The newest comes first. */
  #workedAt: readonly number[] = []
  #watchedFrom = Number.NEGATIVE_INFINITY
  #isListed = false
  #isRefusing = false
  #isRead = false
  #isBusy = false
  #isReadingParts = false
  #isReturning = false

  constructor(store: Store, context: StoreSessionContext) {
    this.#store = store
    this.#context = context
    this.#pollHinted = new Throttle(context.clock, HINT_MS, () => void this.#followHints())
    store.listen((key) => this.#onHint(key))
  }

  /** Reads and writes once. `count` is the number of beats before this one. */
  async beat(count: number): Promise<void> {
    if (this.#isBusy) return
    this.#isBusy = true
    let parts: Promise<void> | undefined
    try {
      const { own, mayWrite, isAgent, clock } = this.#context
      const wasUp = this.#store.link.up
      const beganAt = clock.monotonicMs()
      const isThere = await this.#poll(await this.#findWriters(count))
      this.#newFor = isThere ? this.#newFor - 1 : NEW_BEATS
      this.#isRefusing = wasUp && !isThere
      if (!isThere) return
      if (this.#place.hasLastWrite || this.#place.octets === undefined) this.#noteWorking(beganAt)
      parts = this.#readParts()
      const isFirstWrite = mayWrite() && this.#place.written.incarnation === 0
      // An agent needs none of its earlier parts, and may not read them.
      if (!isAgent && isFirstWrite && !(await this.#readOwnParts())) return
      this.#answersSince ??= clock.monotonicMs()
      // Send a hint at the first write and once a minute, for processes that missed the first hint.
      const sendsHint = isFirstWrite || count % LIST_BEATS === 0
      await Promise.all([own.claimName(clock.monotonicMs()) && this.#write(sendsHint), isAgent || this.#carry()])
    } finally {
      this.#isBusy = false
    }
    // The next beat can begin while parts are still being read.
    await parts
    this.#noteRead()
  }

  /** Whether all parts of the servers in the store were read once. */
  get isRead(): boolean {
    return this.#isRead
  }

  get isReached(): boolean {
    return this.#store.link.up && !this.#isRefusing
  }

  /** See `Replicator.watchedFrom`. */
  get watchedFrom(): number {
    return this.#watchedFrom
  }

  /** Whether the store has an entry of a newer format under this process's name. */
  get isOwnEntryNewer(): boolean {
    return this.#place.isNewerFormat
  }

  /** Whether a server's entry has a newer format. What it holds is unknown, so the store counts as lost, and not as empty. */
  get #hasNewerServer(): boolean {
    return (
      this.isOwnEntryNewer ||
      this.cache.entries().some(([key, entry]) => entry.isNewerFormat && key.startsWith('server:'))
    )
  }

  /** Whether everything in the store was read once, or the store is lost. */
  get isReadOrLost(): boolean {
    const { up, reason } = this.#store.link
    return this.#isRead || this.#isRefusing || (!up && reason !== CONNECTING) || this.#hasNewerServer
  }

  /** Writes now, and sends a hint. Does nothing until a beat has made the first write. */
  async publish(): Promise<void> {
    if (!this.#context.own.hasName || this.#place.written.incarnation === 0) return
    // Only the former entry shows whether the store has lost the parts. Commands keep their order, so the write need not wait.
    await Promise.all([this.#poll([]), this.#write(true)])
  }

  /** Counts beats and not seconds, because a slow store slows the beats of all writers alike. */
  #noteWorking(at: number): void {
    const before = at - (this.#workedAt[0] ?? at) > SILENCE_MS ? [] : this.#workedAt
    this.#workedAt = [at, ...before].slice(0, SETTLED_BEATS)
    if (this.#workedAt.length === SETTLED_BEATS) this.#watchedFrom = this.#workedAt[SILENCE_MS / BEAT_MS - 1]!
  }

  /** Counts the store as read once it has answered for SILENCE_MS. What is still missing then was evicted, is invalid or is too large. */
  #noteRead(): void {
    const { entries, clock } = this.#context
    if (this.#isRead || this.#isReadingParts || this.#answersSince === undefined || this.#hasNewerServer) return
    const isLate = clock.monotonicMs() - this.#answersSince >= SILENCE_MS
    this.#isRead = isLate || (this.#isListed && entries.hasServersOf(this.cache))
  }

  /** Reads these keys. Gives undefined if the store does not answer. */
  #read(keys: readonly string[], max: number): Promise<readonly ReadValue[] | undefined> {
    return this.#store.read(keys, max).catch(() => {
      this.#answersSince = undefined
      return undefined
    })
  }

  /** Keys of the writers to read. At the start and once a minute, searches the store for writers whose hints were missed. */
  async #findWriters(count: number): Promise<readonly string[]> {
    const { isAgent, entries, members, isMember } = this.#context
    const { named, isOpen } = members()
    const known = isOpen ? [...new Set([...named, ...entries.all.keys()])] : named
    if (this.#newFor <= 0 && count % LIST_BEATS > 0)
      return isAgent ? known.slice(count % known.length).slice(0, 1) : known
    const listed = isOpen ? await this.#store.list().catch(() => undefined) : []
    this.#isListed = listed !== undefined
    if (listed === undefined) return known
    return [...new Set([...known, ...listed.filter(isMember).slice(0, LISTED_MAX)])]
  }

  /** Reads the entries of these writers. False if the store does not answer. */
  async #poll(writers: readonly string[]): Promise<boolean> {
    const { key, own, entries, clock, onReceived } = this.#context
    const asked = { ...this.#place }
    const max = Math.min(BEAT_OCTETS, Math.floor(ALL_OCTETS / (writers.length + 1)))
    const values = await this.#read([key, ...writers], max)
    if (values === undefined) return false
    own.check(this.#place, asked, values[0], clock.monotonicMs())
    const changed = writers.flatMap(
      (writer, i) => entries.take(this.cache, writer, values[i + 1], clock.monotonicMs()) ?? [],
    )
    entries.review()
    if (changed.length > 0) onReceived(changed)
    return true
  }

  /**
   * Reads the parts of an earlier process of this name, before the first write replaces them. A process that has lost its disk finds them
   * only here. Returns false if that fails.
   */
  async #readOwnParts(): Promise<boolean> {
    const { key, own, onOwnPart, maxOctets, isOfFleet } = this.#context
    const names = own.partNames
    if (names.length === 0) return true
    const values = await this.#read(
      [...names.map((name) => `${key}:${name}`), key],
      Math.max(BEAT_OCTETS, ...names.map(maxOctets)),
    )
    if (values === undefined) return false
    // A server of another fleet may have the same name.
    const beat = own.openBeat(values.at(-1))
    const isForeign = typeof beat !== 'string' && !isOfFleet(beat.body)
    for (const [i, name] of names.entries()) {
      const part = own.openPart(name, values[i])
      if (part !== undefined && !isForeign) onOwnPart(name, part.body)
    }
    return true
  }

  async #write(sendsHint: boolean): Promise<void> {
    const { own, mayWrite, clock, key } = this.#context
    if (!mayWrite() || this.isOwnEntryNewer) return
    const written = this.#store.write(own.write(this.#place, clock.monotonicMs()))
    if (sendsHint) this.#store.hint(key)
    // Later beats name the parts that this failed write contained, so write them again.
    await written.catch(() => this.#place.parts.clear())
  }

  async #carry(only?: readonly string[]): Promise<void> {
    const { entries, clock } = this.#context
    const lacking = entries.lacking(this.cache, clock.monotonicMs(), only)
    if (only === undefined && lacking.awaited.length > 0)
      clock.after(BEAT_MS / 2, () => void this.#carryBetweenBeats(lacking.awaited))
    // If this fails, the next read finds out what is missing.
    if (lacking.entries.length > 0) await this.#store.write(lacking.entries).catch(() => undefined)
    for (const key of lacking.unknown) this.#store.hint(key)
  }

  /** A writer that beats just before this process may name a new part each time. Its entry is then complete only between beats. */
  async #carryBetweenBeats(writers: readonly string[]): Promise<void> {
    if (await this.#poll(writers)) await this.#carry(writers)
  }

  /** Reads new parts, a few at a time to limit the memory that is needed. */
  async #readParts(mayReturn = true): Promise<void> {
    if (this.#isReadingParts) return
    this.#isReadingParts = true
    const { entries, clock } = this.#context
    try {
      // Parts that become due meanwhile are read too, but only for a limited number of rounds.
      for (let i = 0; i < PARTS_ROUNDS; i++) {
        const due = entries.partsToRead(this.cache, clock.monotonicMs())
        if (due.length === 0) break
        for (let j = 0; j < due.length; j += PARTS_AT_ONCE) {
          await Promise.all(due.slice(j, j + PARTS_AT_ONCE).map((part) => this.#readPart(...part)))
        }
      }
    } finally {
      this.#isReadingParts = false
    }
    this.#noteRead()
    if (mayReturn) this.#returnForParts()
  }

  /**
   * If a part changed again soon after it was read, reads it before the next beat. Only once: a writer whose parts never match
   * its beats must not keep this process busy.
   */
  #returnForParts(): void {
    const { entries, clock } = this.#context
    const wait = entries.nextPartAt(this.cache, clock.monotonicMs()) - clock.monotonicMs()
    if (this.#isReturning || wait > BEAT_MS / 2) return
    this.#isReturning = true
    clock.after(Math.max(wait, HINT_MS), () => {
      this.#isReturning = false
      void this.#readParts(false)
    })
  }

  async #readPart(writer: string, name: string): Promise<void> {
    const { entries, clock, onReceived, maxOctets } = this.#context
    const values = await this.#read([`${writer}:${name}`], maxOctets(name))
    const received = entries.takePart(this.cache, writer, name, values?.[0], clock.monotonicMs())
    if (received !== undefined) onReceived([received])
  }

  #onHint(key: string): void {
    if (this.#hinted.size >= HINTS_MAX || !this.#context.isMember(key)) return
    this.#hinted.add(key)
    this.#pollHinted.ask()
  }

  async #followHints(): Promise<void> {
    const writers = [...this.#hinted]
    this.#hinted.clear()
    if (await this.#poll(writers)) await this.#readParts()
  }
}

/** The beats between two searches for writers: a minute. In between, an agent reads one server at each beat. */
const LIST_BEATS = 30
const NEW_BEATS = 3
/** After so many beats of a store that has returned, the other writers have connected to it too. */
const SETTLED_BEATS = 5
const LISTED_MAX = 2000
/** The time between two reads that follow hints, and the number of writers in one read. */
const HINT_MS = 50
const HINTS_MAX = 100
/** Maximum size of one beat, and of all beats in one read. */
const BEAT_OCTETS = 256 * 1024
const ALL_OCTETS = 64 * 1024 * 1024
const PARTS_AT_ONCE = 32
const PARTS_ROUNDS = 3
