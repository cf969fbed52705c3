import type { KeyObject } from 'node:crypto'
import { BEAT_MS, SILENCE_MS } from '@windrose/system'
import {
  type Beat,
  type BodyUpgrades,
  type EntryPart,
  type EntryVersion,
  FORMAT,
  isNewerVersion,
  NEWER_FORMAT,
  readBeat,
  readPart,
} from './entry.ts'
import type { EntrySigner } from './entry-signer.ts'
import type { Predecessor } from './predecessor.ts'
import type { ReadValue, StoreEntry } from './store.ts'

/** The state of this process's entry in one store. */
export interface OwnStoreState {
  /** The last version that this process wrote there. */
  written: EntryVersion
  octets: Buffer | undefined
  readonly parts: Map<string, Uint8Array>
  /** The version that another process wrote there under the same name. */
  other: EntryVersion | undefined
  /** Whether the store has an entry of a newer format under this name. */
  isNewerFormat: boolean
  /** Whether the last read returned what this process had written last. */
  hasLastWrite: boolean
}

/** The state of a store that this process has not written to yet. */
export function createOwnStoreState(): OwnStoreState {
  return {
    written: { incarnation: 0, beat: 0 },
    octets: undefined,
    parts: new Map(),
    other: undefined,
    isNewerFormat: false,
    hasLastWrite: false,
  }
}

/**
 * The entry that this process writes, with its version. A name belongs to one process for as long as that process writes. If two
 * took the same name because they could not see each other, the one that started first keeps it.
 */
export class OwnEntry {
  readonly #key: string
  readonly #start: number
  readonly #predecessor: Predecessor
  readonly #signer: EntrySigner
  readonly #upgradesOf: (part: string) => BodyUpgrades
  readonly #parts = new Map<string, { readonly part: number; readonly body: string; octets?: Uint8Array }>()
  #partsSignedAt = Number.NEGATIVE_INFINITY
  #partsSigner: KeyObject | undefined
  #body = '{}'
  #octets: Buffer | undefined
  #incarnation: number
  #beat = 0
  #hasName = false
  /** Another process that wrote under this name, and when it was seen. `writes`: how often its entry has grown. */
  #other: (EntryVersion & { readonly at: number; readonly writes: number }) | undefined

  constructor(
    key: string,
    start: number,
    predecessor: Predecessor,
    signer: EntrySigner,
    upgradesOf: (part: string) => BodyUpgrades,
  ) {
    this.#key = key
    this.#start = start
    this.#predecessor = predecessor
    this.#signer = signer
    this.#upgradesOf = upgradesOf
    // Readers ignore a version below the one that they remember, which the stores may have lost. The start time covers
    // the loss of the state file, and the saved incarnation covers a clock that has gone back.
    this.#incarnation = Math.max(Math.floor(start), predecessor.incarnation + 1)
  }

  get incarnation(): number {
    return this.#incarnation
  }

  /** Whether this process may write under the name. */
  get hasName(): boolean {
    return this.#hasName
  }

  /** Takes the name if no other process writes under it. Call it after `poll`. */
  claimName(now: number): boolean {
    const other = this.#other
    this.#hasName ||=
      other === undefined || now - other.at >= (other.writes >= ALIVE_WRITES ? SILENCE_MS : FIRST_WAIT_MS)
    return this.#hasName
  }

  /** Whether another process uses this name, so that others ignore this process. */
  get isDisplaced(): boolean {
    return !this.#hasName && (this.#other?.writes ?? 0) >= ALIVE_WRITES
  }

  publish(body: object): void {
    this.#body = JSON.stringify(body)
    this.renew()
  }

  /** Sets the content of a part, which is JSON. */
  publishPart(name: string, text: string): void {
    const known = this.#parts.get(name)
    if (known?.body === text) return
    this.#parts.set(name, { part: (known?.part ?? 0) + 1, body: text })
    this.renew()
  }

  get partNames(): readonly string[] {
    return [...this.#parts.keys()]
  }

  /** Reads a part that a process of this name wrote; undefined if it is missing or invalid. */
  openPart(name: string, value: ReadValue): EntryPart | undefined {
    const json = value instanceof Uint8Array ? this.#signer.open(`${this.#key}:${name}`, this.#key, value) : ''
    const part = typeof json === 'string' ? json : readPart(json, [], this.#upgradesOf(name))
    return typeof part === 'string' ? undefined : part
  }

  /** Reads a beat that a process of this name wrote. Returns a text if it is missing or invalid. */
  openBeat(value: ReadValue): Beat | string {
    const json = value instanceof Uint8Array ? this.#signer.open(this.#key, this.#key, value) : ''
    return typeof json === 'string' ? json : readBeat(json, [])
  }

  /** Gives the next write a new version. */
  renew(): void {
    this.#octets = undefined
  }

  /** Checks what a store has under this name. `asked` is what this process had written when the read began. */
  check(place: OwnStoreState, asked: Pick<OwnStoreState, 'written' | 'octets'>, value: ReadValue, now: number): void {
    const octets = value instanceof Uint8Array ? value : undefined
    place.isNewerFormat = false
    place.hasLastWrite = octets !== undefined && (place.octets?.equals(octets) || asked.octets?.equals(octets)) === true
    if (place.hasLastWrite) return
    const entry = this.openBeat(octets)
    place.isNewerFormat = entry === NEWER_FORMAT
    const found = typeof entry === 'string' ? undefined : entry
    const isOwn = found?.start === this.#start
    // The store was emptied or restored, or another process wrote to it: the parts may be lost too.
    if (!isOwn || isNewerVersion(asked.written, found)) place.parts.clear()
    if (found === undefined || isOwn) return
    const isAbove = isNewerVersion(found, { incarnation: this.#incarnation, beat: this.#beat })
    if (isAbove) this.#riseAbove(found.incarnation)
    if (found.start === this.#predecessor.start) {
      if (isAbove && this.#hasName) this.#predecessor.noteRise(now)
      if (!this.#predecessor.isRival) return
    }
    const grows = place.other !== undefined && isNewerVersion(found, place.other)
    place.other = found
    if (this.#hasName) {
      if (!isAbove || found.start > this.#start) return
      this.#hasName = false
      this.#other = { ...found, at: now, writes: ALIVE_WRITES }
    } else if (this.#other === undefined || isNewerVersion(found, this.#other)) {
      // A version that is already known was copied by other servers, and does not show that its writer is alive.
      this.#other = { ...found, at: now, writes: (this.#other?.writes ?? 0) + Number(grows) }
    }
  }

  /** The entries that a store lacks: parts first, then the beat that names them. */
  write(place: OwnStoreState, now: number): readonly StoreEntry[] {
    // Parts expire. And after a change of keys, new processes know only the new key.
    const { signer } = this.#signer
    if (now - this.#partsSignedAt > PARTS_MS || signer !== this.#partsSigner) this.#dropSignedParts(now)
    this.#partsSigner = signer
    const entries: StoreEntry[] = []
    for (const [name, part] of this.#parts) {
      const key = `${this.#key}:${name}`
      part.octets ??= this.#signPart(key, part.part, 1 + this.#upgradesOf(name).length, part.body)
      if (place.parts.get(name) === part.octets) continue
      place.parts.set(name, part.octets)
      entries.push([key, part.octets])
    }
    this.#octets ??= this.#signBeat()
    entries.push([this.#key, this.#octets])
    place.written = { incarnation: this.#incarnation, beat: this.#beat }
    place.octets = this.#octets
    return entries
  }

  #signPart(key: string, version: number, bodyFormat: number, body: string): Buffer {
    const head = `"format":${FORMAT},"life":${this.#incarnation},"part":${version},"bodyFormat":${bodyFormat}`
    return this.#signer.close(key, `{${head},"body":${body}}`)
  }

  #signBeat(): Buffer {
    this.#beat++
    const parts = JSON.stringify(Object.fromEntries(this.#parts.entries().map(([name, { part }]) => [name, part])))
    const head = `"format":${FORMAT},"life":${this.#incarnation},"beat":${this.#beat},"start":${this.#start}`
    return this.#signer.close(this.#key, `{${head},"parts":${parts},"body":${this.#body}}`)
  }

  #riseAbove(incarnation: number): void {
    this.#incarnation = incarnation + 1
    this.renew()
    this.#dropSignedParts(this.#partsSignedAt)
  }

  #dropSignedParts(now: number): void {
    this.#partsSignedAt = now
    for (const part of this.#parts.values()) delete part.octets
  }
}

/** How long to watch a name before taking it. A living writer is seen to write within this time. */
const FIRST_WAIT_MS = 2 * BEAT_MS
/**
 * How often an entry must grow to prove that its writer lives. That of a dead process grows once, when other servers copy its last one into
 * a store that came back old.
 */
const ALIVE_WRITES = 2
const PARTS_MS = 3_600_000
