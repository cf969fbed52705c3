import { BEAT_MS, readWriterKey, SILENCE_MS } from '@windrose/system'
import {
  type Beat,
  type BodyUpgrades,
  type EntryPart,
  isNewerVersion,
  NEWER_FORMAT,
  readBeat,
  readPart,
} from './entry.ts'
import type { EntrySigner } from './entry-signer.ts'
import type { PeerEntry } from './peer-entry.ts'
import type { ReadValue, StoreEntry } from './store.ts'

/** What one store contained at the last read, by writer key. */
export type StoreCache = Map<string, LastRead>

interface LastRead {
  readonly octets: Uint8Array | undefined
  /** The beat; undefined if there is no entry, or no valid one. */
  readonly beat: Beat | undefined
  readonly isNewerFormat: boolean
  /** When it was read, in milliseconds of LivedClock. */
  polledAt: number
  readonly changedAt: number
  /** By name: do not read a part from this store before this time, because it was missing. */
  readonly missingUntil: Map<string, number>
}

interface Known extends PeerEntry, Beat {
  readonly octets: Uint8Array
  readonly parts: Map<string, KnownPart>
  /**
   * When a part may be read again, by name. Prevents a second read while one is running, and soon after a refused or large part.
   */
  readonly readAgainAt: Map<string, number>
  /** Parts that a store lacked. They may never arrive: a server copies only the parts that it knows, and a store may deny some. */
  readonly leftBehind: Set<string>
}

interface KnownPart extends EntryPart {
  readonly octets: Uint8Array
}

/** What `PeerEntries` needs to verify entries, and to tell which are of this fleet. */
export interface PeerEntriesOptions {
  readonly signer: EntrySigner
  /** A store that was read within this time, in milliseconds of LivedClock, counts as recently read. */
  readonly recentMs: number
  readonly wants: (part: string) => boolean
  readonly upgradesOf: (part: string) => BodyUpgrades
  readonly onRefused: (key: string, problem: string) => void
  readonly isOfFleet: (body: unknown) => boolean
}

/**
 * The newest entry of every other writer, from any store. This class decides what to read and write, but does no I/O. An invalid
 * entry does not affect the others.
 */
export class PeerEntries {
  readonly #options: PeerEntriesOptions
  readonly #known = new Map<string, Known>()
  /** The known writers without the servers of other fleets, of which only the beats are read. */
  readonly #received = new Map<string, Known>()

  constructor(options: PeerEntriesOptions) {
    this.#options = options
  }

  /** The entries of this fleet, by writer key. */
  get received(): ReadonlyMap<string, PeerEntry> {
    return this.#received
  }

  /** The entries by writer key, including the servers of other fleets. */
  get all(): ReadonlyMap<string, PeerEntry> {
    return this.#known
  }

  /** Decides again who is of this fleet, which may change without a new entry of that writer. */
  review(): void {
    for (const known of this.#known.values()) if (known.kind === 'server') this.#admit(known)
  }

  /** Whether some server was seen to write, and all its parts are here. */
  get hasLivingServer(): boolean {
    return this.#received
      .values()
      .some((known) => known.kind === 'server' && Number.isFinite(known.receivedAt) && this.#isWhole(known))
  }

  /** Whether all parts are here, of all servers that a store has. */
  hasServersOf(cache: StoreCache): boolean {
    return this.#known
      .values()
      .every((known) => known.kind !== 'server' || cache.get(known.key)?.beat === undefined || this.#isWhole(known))
  }

  /** Takes a value that was read under a writer's key. Returns the writer if the entry is new. */
  take(cache: StoreCache, key: string, value: ReadValue, now: number): PeerEntry | undefined {
    const known = this.#known.get(key)
    const before = cache.get(key)
    const found = this.#octetsOf(key, value)
    if (before !== undefined && isSame(before.octets, found)) {
      before.polledAt = now
      return undefined
    }
    const isKnown = known !== undefined && isSame(known.octets, found)
    // Copy it: the value is a slice of a larger buffer, which would otherwise stay in memory.
    const octets = isKnown ? known.octets : found && Buffer.from(found)
    const like = known === undefined ? [] : [known]
    const read = isKnown ? known : octets && this.#open(key, key, octets, (json) => readBeat(json, like))
    const beat = typeof read === 'string' ? undefined : read
    const missingUntil = before?.missingUntil ?? new Map()
    cache.set(key, { octets, beat, isNewerFormat: read === NEWER_FORMAT, polledAt: now, changedAt: now, missingUntil })
    if (octets === undefined || beat === undefined || (known !== undefined && !isNewerVersion(beat, known)))
      return undefined
    // An entry that is seen for the first time may be old, from a process that is gone.
    const isRecent = before?.beat !== undefined && now - before.polledAt <= this.#options.recentMs
    const receivedAt =
      isRecent && isNewerVersion(beat, before.beat) ? now : (known?.receivedAt ?? Number.NEGATIVE_INFINITY)
    return this.#learn(key, octets, beat, receivedAt, now)
  }

  /** The parts that are newer in this store than here and may be read now, with the keys of their writers. */
  partsToRead(cache: StoreCache, now: number): readonly (readonly [key: string, name: string])[] {
    const due: [string, string][] = []
    for (const [known, name] of this.#newerParts(cache, now)) {
      if (now < (known.readAgainAt.get(name) ?? now)) continue
      known.readAgainAt.set(name, now + BEAT_MS)
      due.push([known.key, name])
    }
    return due
  }

  /**
   * When the next part that is newer in this store than here may be read, in milliseconds of LivedClock; Infinity if there is
   * none.
   */
  nextPartAt(cache: StoreCache, now: number): number {
    let next = Number.POSITIVE_INFINITY
    for (const [known, name] of this.#newerParts(cache, now)) {
      next = Math.min(next, known.readAgainAt.get(name) ?? now)
    }
    return next
  }

  /** Takes a value that was read as a part of a writer. Returns the writer if the part is new. */
  takePart(cache: StoreCache, key: string, name: string, value: ReadValue, now: number): PeerEntry | undefined {
    const known = this.#known.get(key)
    if (known === undefined || !this.#lacks(known, name)) return undefined
    known.readAgainAt.delete(name)
    known.leftBehind.add(name)
    if (value === undefined) {
      cache.get(key)?.missingUntil.set(name, now + MISSING_MS)
      return undefined
    }
    const part = this.#openPart(key, name, value)
    known.readAgainAt.set(name, now + (part === undefined ? REFUSED_MS : part.octets.length / OCTETS_PER_MS))
    // Accept only the version that the beat names, or a newer one: an older part may be a replay.
    if (part?.incarnation !== known.incarnation || part.part < known.versions.get(name)!) return undefined
    known.leftBehind.delete(name)
    known.parts.set(name, part)
    return known
  }

  /**
   * Entries to copy to a store that their writers cannot reach, and the keys of writers that the store does not have yet.
   * `awaited` are the writers that are left out because their parts are still being read.
   */
  lacking(
    cache: StoreCache,
    now: number,
    only?: readonly string[],
  ): {
    readonly entries: readonly StoreEntry[]
    readonly unknown: readonly string[]
    readonly awaited: readonly string[]
  } {
    const entries: StoreEntry[] = []
    const unknown: string[] = []
    const awaited: string[] = []
    for (const [key, known] of this.#received) {
      if (only?.includes(key) === false) continue
      const cached = cache.get(key)
      // Writers that reach the store write there within a beat.
      if (cached === undefined || cached.isNewerFormat || now - cached.changedAt < BEAT_MS / 2) continue
      const found = cached.beat
      const isMissing = found === undefined && now - known.receivedAt < CARRY_MS
      // Readers take a change for a sign of life, so the last entry of a silent writer does not replace an older one.
      const isBehind =
        found !== undefined &&
        now - known.receivedAt < SILENCE_MS &&
        isNewerVersion(known, { incarnation: found.incarnation, beat: found.beat + 1 })
      if (!isMissing && !isBehind) continue
      // Write parts before the beat that names them.
      if (this.#awaitsParts(known, now)) {
        awaited.push(key)
        continue
      }
      for (const [name, part] of known.parts) {
        const isThere = found?.incarnation === part.incarnation && found.versions.get(name) === part.part
        if (!isThere) entries.push([`${key}:${name}`, part.octets])
      }
      entries.push([key, known.octets])
      if (found === undefined) unknown.push(key)
      // A part that was left out is copied with a later beat.
      const copied = [...known.parts].filter(([, part]) => part.incarnation === known.incarnation)
      const beat = { ...known, versions: new Map(copied.map(([name, { part }]) => [name, part])) }
      // `changedAt` stays, because a copy is no sign that the writer reaches the store.
      cache.set(key, { ...cached, octets: known.octets, beat, polledAt: now, missingUntil: new Map() })
    }
    return { entries, unknown, awaited }
  }

  /** Forgets writers that were removed from the fleet's keys. */
  dropRemoved(caches: readonly StoreCache[], isMember: (key: string) => boolean): void {
    for (const key of this.#known.keys()) {
      if (isMember(key)) continue
      this.#forget(key)
      for (const cache of caches) cache.delete(key)
    }
  }

  /** Forgets writers that are in no store any more. */
  tidy(caches: readonly StoreCache[], now: number): void {
    for (const [key, { receivedAt }] of this.#known) {
      const isGone =
        caches.length > 0 && caches.every((cache) => cache.has(key) && cache.get(key)!.octets === undefined)
      if (isGone && now - receivedAt > GONE_MS) this.#forget(key)
    }
    for (const cache of caches) {
      for (const [key, { isNewerFormat, polledAt }] of cache) {
        if (!this.#known.has(key) && !(isNewerFormat && now - polledAt < LISTED_MS)) cache.delete(key)
      }
    }
  }

  /** All entries in the format of the stores, with the parts named in `parts`. */
  save(parts: readonly string[]): Readonly<Record<string, string>> {
    const saved: Record<string, string> = {}
    for (const [key, known] of this.#received) {
      saved[key] = Buffer.from(known.octets).toString()
      for (const name of parts) {
        const part = known.parts.get(name)
        if (part !== undefined) saved[`${key}:${name}`] = Buffer.from(part.octets).toString()
      }
    }
    return saved
  }

  /** Loads the entries that `save` returned. */
  recall(saved: Readonly<Record<string, string>>, now: number): void {
    for (const [key, text] of Object.entries(saved)) {
      const [, writer = key, part] = /^(\w+:[^:]+):(\w+)$/.exec(key) ?? []
      if (part === undefined) this.take(new Map(), key, Buffer.from(text), now)
      else this.takePart(new Map(), writer, part, Buffer.from(text), now)
    }
  }

  #learn(key: string, octets: Uint8Array, beat: Beat, receivedAt: number, now: number): PeerEntry | undefined {
    const known = this.#known.get(key)
    const writer = known ?? readWriterKey(key)
    if (writer === undefined || (known === undefined && !this.#makeRoom(now))) {
      this.#options.onRefused(key, `there are more than ${WRITERS_MAX} writers`)
      return undefined
    }
    const { parts = new Map<string, KnownPart>(), readAgainAt = new Map<string, number>(), since = now } = known ?? {}
    const leftBehind = known?.leftBehind ?? new Set<string>()
    for (const name of parts.keys()) if (!beat.versions.has(name)) parts.delete(name)
    // Assign field by field: this runs for every writer at every beat, and spreading takes ten times as long.
    const { kind, vantage, name } = writer
    const { incarnation, beat: number, start, versions, body, tail } = beat
    const fromBeat = { incarnation, beat: number, start, versions, body, tail, octets, receivedAt }
    const received: Known = Object.assign(fromBeat, {
      kind,
      vantage,
      name,
      key,
      since,
      parts,
      readAgainAt,
      leftBehind,
    })
    this.#known.set(key, received)
    return this.#admit(received) ? received : undefined
  }

  #admit(known: Known): boolean {
    if (known.kind !== 'server' || this.#options.isOfFleet(known.body)) {
      this.#received.set(known.key, known)
      return true
    }
    this.#received.delete(known.key)
    known.parts.clear()
    return false
  }

  #forget(key: string): void {
    this.#known.delete(key)
    this.#received.delete(key)
  }

  /** Makes room for a new writer: if there are too many, forgets one that was never seen to write. False if there is none. */
  #makeRoom(now: number): boolean {
    if (this.#known.size < WRITERS_MAX) return true
    for (const [key, { receivedAt, since }] of this.#known) {
      if (Number.isFinite(receivedAt) || now - since < GONE_MS) continue
      this.#forget(key)
      return true
    }
    return false
  }

  *#newerParts(cache: StoreCache, now: number): Generator<readonly [Known, name: string]> {
    for (const [key, known] of this.#known) {
      const { beat: found, missingUntil } = cache.get(key) ?? {}
      if (found?.incarnation !== known.incarnation) continue
      for (const [name, part] of known.versions) {
        const isThere = (found.versions.get(name) ?? 0) >= part && now >= (missingUntil!.get(name) ?? now)
        if (isThere && this.#lacks(known, name)) yield [known, name]
      }
    }
  }

  /** Whether a part is wanted, but not known in the version that the beat names. */
  #lacks(known: Known, name: string): boolean {
    const part = known.parts.get(name)
    const isKnown = part?.incarnation === known.incarnation && part.part >= known.versions.get(name)!
    return known.versions.has(name) && !isKnown && this.#options.wants(name) && this.#received.has(known.key)
  }

  #isWhole(known: Known): boolean {
    return !known.versions.keys().some((name) => this.#lacks(known, name))
  }

  /** Whether a part may arrive soon. */
  #awaitsParts(known: Known, now: number): boolean {
    const isSoon = (name: string) =>
      !known.leftBehind.has(name) && (known.readAgainAt.get(name) ?? now) <= now + BEAT_MS
    return known.versions.keys().some((name) => isSoon(name) && this.#lacks(known, name))
  }

  #openPart(key: string, name: string, value: ReadValue): KnownPart | undefined {
    const parts = [...this.#known.values()].flatMap((known) => [...known.parts.values()])
    const partKey = `${key}:${name}`
    const found = this.#octetsOf(partKey, value)
    if (found === undefined) return undefined
    const octets = Buffer.from(found)
    if (parts.reduce((sum, part) => sum + part.octets.length, octets.length) > PARTS_OCTETS) {
      this.#options.onRefused(partKey, 'there is no room for it')
      return undefined
    }
    const like = [...this.#known.values()].flatMap((known) => known.parts.get(name) ?? [])
    const part = this.#open(partKey, key, octets, (json) => readPart(json, like, this.#options.upgradesOf(name)))
    return typeof part === 'string' ? undefined : { ...part, octets }
  }

  #octetsOf(key: string, value: ReadValue): Uint8Array | undefined {
    if (value === undefined || value instanceof Uint8Array) return value
    this.#options.onRefused(key, value.problem)
    return undefined
  }

  #open<T extends object>(
    key: string,
    writer: string,
    octets: Uint8Array,
    read: (json: Buffer) => T | string,
  ): T | string {
    const json = this.#options.signer.open(key, writer, octets)
    const entry = typeof json === 'string' ? json : read(json)
    if (typeof entry === 'string') this.#options.onRefused(key, entry)
    return entry
  }
}

function isSame(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  return a === b || (a !== undefined && b !== undefined && a.length === b.length && Buffer.compare(a, b) === 0)
}

const WRITERS_MAX = 2000
/** A writer may be forgotten after this many milliseconds of LivedClock without a new entry. */
const GONE_MS = 10 * BEAT_MS
/** An entry that is still in a store is found again within this time, even if its writer is unknown. */
const LISTED_MS = 120_000
/** How long after its last write a writer's entry is still copied to a store that does not have it. */
const CARRY_MS = 3_600_000
/** How long to wait after a missing part; other stores are read meanwhile. */
const MISSING_MS = 3 * BEAT_MS
const PARTS_OCTETS = 256 * 1024 * 1024
const REFUSED_MS = 60_000
/** Limits how often one part is read: a megabyte a second on average. */
const OCTETS_PER_MS = 1000
