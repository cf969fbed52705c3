import { join } from 'node:path'
import type { AddedEndpoint } from '@windrose/snapshot'
import { type DamageReporter, type FileDraft, type Log, type Machine, Value } from '@windrose/system'
import { formatJournalLine, formatSavedAt, readJournal } from './journal-lines.ts'
import type { ListState } from './list-state.ts'
import { listKey } from './source-list.ts'
import { SourceRegistry } from './source-registry.ts'
import { SteadyClock } from './steady-clock.ts'
import type { Watermarks } from './tombstone-watermarks.ts'

/** The endpoints of sources that a server has left in its state directory, or has there now. Writes nothing. */
export function readSavedEndpoints(host: Machine, stateDir: string, log: Log): readonly AddedEndpoint[] {
  const registry = new SourceRegistry(new SteadyClock(host.clock))
  void new SourceJournal({ host, stateDir, log }, registry, () => undefined).leave()
  return registry.current
}

/**
 * Keeps the lists of sources in the state directory, one JSON line for each change: writing all of them at each change would
 * cost too much. Of the lines of one list the latest version counts, and a line that a crash has cut short is skipped.
 *
 * It writes in the background, one write at a time. Only the keys of changed lists wait, so a slow disk costs no further memory.
 */
export class SourceJournal {
  readonly #host: Machine
  readonly #log: Log
  readonly #file: string
  readonly #registry: SourceRegistry
  readonly #reportDamage: DamageReporter
  /** Stops a write that hangs from replacing the file of the next process. */
  readonly #left = new AbortController()
  #isOwn = false
  /** The file is rewritten when this many more octets have been appended. Undefined until this process has written it. */
  #room: number | undefined
  /** What the file was written with. */
  #written: { readonly marks: Watermarks; readonly offsetMs: number } | undefined
  #savedAt = Number.NEGATIVE_INFINITY
  /** The write that has not begun yet. */
  #next: Write | undefined
  /** Resolves when all writes, including that one, have ended. */
  #ended: Promise<void> = Promise.resolve()
  /** Why the file lacks lists; undefined if it has all. */
  readonly failure: Value<string | undefined> = new Value<string | undefined>(undefined)

  /** Reads the file into the registry. */
  constructor(
    { host, stateDir, log }: { host: Machine; stateDir: string; log: Log },
    registry: SourceRegistry,
    reportDamage: DamageReporter,
  ) {
    this.#host = host
    this.#log = log
    this.#file = join(stateDir, SOURCES_FILE)
    this.#registry = registry
    this.#reportDamage = reportDamage
    this.#read()
    registry.followLists((changes, forgotten) => {
      if (!this.#isOwn) return
      const next = this.#nextWrite()
      for (const { list } of changes) next.keys.add(listKey(list))
      for (const key of forgotten) next.keys.delete(key)
      next.isRewrite ||= forgotten.length > 0
    })
  }

  /** Lets this process write the file. The process that it has replaced may have added lists until now. */
  own(): void {
    this.#read()
    this.#isOwn = true
    if (this.#registry.lists.length > 0) this.#nextWrite().isRewrite = true
  }

  /** Call it every moment. The next process must know how long none ran, and the times in the file must follow a step of the clock. */
  keepTime(): void {
    const { clock, watermarks } = this.#registry
    if (!this.#isOwn || this.#written === undefined) return
    if (Math.abs(clock.offsetMs - this.#written.offsetMs) > STEP_MS || watermarks.marks !== this.#written.marks)
      this.#nextWrite().isRewrite = true
    else if (clock.now() - this.#savedAt >= SAVED_AT_MS && this.#registry.hasTimes) this.#nextWrite().savesTime = true
  }

  /** Takes no more changes. Resolves when those until now are written, or cannot be. */
  async leave(): Promise<void> {
    this.#isOwn = false
    await this.#ended
    this.#left.abort()
  }

  /** Tries again after a failure. */
  repair(): Promise<void> {
    if (this.#isOwn && this.failure.current !== undefined) this.#nextWrite().isRepair = true
    return this.#ended
  }

  /** Resolves when all changes until now would survive a loss of power, or `failure` says why not. */
  flush(): Promise<void> {
    if (this.#isOwn) this.#nextWrite().isFlushed = true
    return this.#ended
  }

  #read(): void {
    const { disk } = this.#host
    let text: string
    try {
      text = disk.readSync(this.#file).toString()
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return
      const message = `state file ${this.#file} ignored: ${(error as Error).message}; its endpoints are lost unless a store has them`
      this.#log.error({ event: 'sources_unreadable', file: this.#file }, message)
      this.#reportDamage(this.#file, (error as Error).message)
      return
    }
    const damaged = readJournal(text, this.#registry)
    if (damaged > 0) this.#reportDamage(this.#file, `invalid lines: ${damaged}`)
  }

  #nextWrite(): Write {
    if (this.#next !== undefined) return this.#next
    const write: Write = { keys: new Set() }
    this.#next = write
    this.#ended = this.#ended.then(() => {
      this.#next = undefined
      return this.#write(write).catch((error) => this.failure.set(`${this.#file} not written: ${error.message}`))
    })
    return write
  }

  async #write({ keys, isRewrite, isRepair, isFlushed, savesTime }: Write): Promise<void> {
    const { disk } = this.#host
    if (this.failure.current !== undefined) return isRepair ? this.#rewrite() : undefined
    if (isRewrite) return this.#rewrite()
    if (keys.size > 0 || savesTime) {
      if (this.#room === undefined) return this.#rewrite()
      const text = this.#formatChanges(keys)
      if (this.#room < text.length) return this.#rewrite()
      this.#room -= text.length
      await disk.append(this.#file, text)
    }
    if (isFlushed && this.#room !== undefined) await disk.flush(this.#file)
  }

  #formatChanges(keys: Iterable<string>): string {
    const { clock } = this.#registry
    const lines = [...formatPieces(this.#statesOf(keys), clock.offsetMs)].join('')
    if (clock.now() - this.#savedAt < SAVED_AT_MS) return lines
    this.#savedAt = clock.now()
    return lines + formatSavedAt(this.#registry, false)
  }

  /** Writes the lists piece by piece: other work runs in between, and on a full disk the attempt ends with the first piece. */
  async #rewrite(): Promise<void> {
    const registry = this.#registry
    let octets = 0
    const write = async (draft: FileDraft): Promise<void> => {
      const { offsetMs } = registry.clock
      this.#written = { marks: registry.watermarks.marks, offsetMs }
      this.#savedAt = registry.clock.now()
      const states = this.#statesOf(registry.lists.map(listKey))
      for (const piece of formatPieces(states, offsetMs, formatSavedAt(registry, true))) {
        await draft.writeFile(piece)
        octets += piece.length
      }
    }
    await this.#host.disk.replace(this.#file, write, MODE, this.#left.signal)
    this.#room = octets + ROOM_OCTETS
    this.failure.set(undefined)
  }

  #statesOf(keys: Iterable<string>): readonly ListState[] {
    return [...keys].flatMap((key) => this.#registry.stateOf(key) ?? [])
  }
}

/** What one write has to do. All requests that come while another write runs share it. */
interface Write {
  /** The lists that have changed. */
  readonly keys: Set<string>
  savesTime?: boolean
  isRewrite?: boolean
  /** After a failure, only such a write is tried. */
  isRepair?: boolean
  isFlushed?: boolean
}

function* formatPieces(states: readonly ListState[], offsetMs: number, head = ''): Generator<string> {
  let piece = head
  for (const state of states) {
    piece += formatJournalLine(state, offsetMs)
    if (piece.length < PIECE_OCTETS) continue
    yield piece
    piece = ''
  }
  yield piece
}

const SOURCES_FILE = 'sources.jsonl'
const MODE = 0o600
const ROOM_OCTETS = 1024 * 1024
/** So much JSON takes less than a millisecond to make. */
const PIECE_OCTETS = 50_000
const SAVED_AT_MS = 10_000
/** Less is the rounding of the offset. */
const STEP_MS = 1000
