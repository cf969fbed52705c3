import { join } from 'node:path'
import type { AddedEndpoint } from '@windrose/snapshot'
import type { Draft, Log, Machine } from '@windrose/system'
import { printSavedAt, printState, readJournal } from './journal-lines.ts'
import { listKey } from './source-list.ts'
import { SourceRegistry } from './source-registry.ts'
import { SteadyClock } from './steady-clock.ts'
import type { Marks } from './tombstone-watermarks.ts'

/** The endpoints of sources that a server has left in its state directory, or has there now. Writes nothing. */
export function readSavedEndpoints(host: Machine, stateDir: string, log: Log): readonly AddedEndpoint[] {
  const registry = new SourceRegistry(new SteadyClock(host.clock))
  new SourceJournal({ host, stateDir, log }, registry).leave()
  return registry.current
}

/**
 * Keeps the lists of sources in the state directory, one JSON line for each change: writing all of them at each change would
 * cost too much. Of the lines of one list the latest version counts, and a line that a crash has cut short is skipped.
 */
export class SourceJournal {
  readonly #host: Machine
  readonly #log: Log
  readonly #file: string
  readonly #registry: SourceRegistry
  #isOwn = false
  /** The file is rewritten when this many more octets have been appended. Undefined until this process has written it. */
  #room: number | undefined
  /** Only while a repair is running: the keys of the lists that have changed since it began. */
  #missed: string[] | undefined
  /** What the file was written with. */
  #written: { readonly marks: Marks; readonly offsetMs: number } | undefined
  #savedAt = Number.NEGATIVE_INFINITY
  #flushed: Promise<void> = Promise.resolve()
  #nextFlush: Promise<void> | undefined
  /** Why the file lacks lists; undefined if it has all. */
  failure: string | undefined

  /** Reads the file into the registry. */
  constructor({ host, stateDir, log }: { host: Machine; stateDir: string; log: Log }, registry: SourceRegistry) {
    this.#host = host
    this.#log = log
    this.#file = join(stateDir, SOURCES_FILE)
    this.#registry = registry
    this.#read()
    registry.followLists((changes, forgotten) => {
      if (forgotten.length > 0 && this.#isWritable) this.#rewrite()
      else this.#append(changes.map(({ list }) => listKey(list)))
    })
  }

  /** Lets this process write the file. The process that it has replaced may have added lists until now. */
  own(): void {
    this.#read()
    this.#isOwn = true
    if (this.#registry.lists.length > 0) this.#rewrite()
  }

  /** Call it every moment. The next process must know how long none ran, and the times in the file must follow a step of the clock. */
  keepTime(): void {
    const { clock, watermarks } = this.#registry
    if (!this.#isWritable || this.#written === undefined) return
    if (Math.abs(clock.offsetMs - this.#written.offsetMs) > STEP_MS || watermarks.marks !== this.#written.marks)
      this.#rewrite()
    else if (clock.now() - this.#savedAt >= SAVED_AT_MS && this.#registry.hasTimes) this.#write('')
  }

  /** Ends all writing. */
  leave(): void {
    this.#isOwn = false
    this.#room = undefined
  }

  /**
   * Tries again after a failure. A disk may be full for hours, so the lists are printed piece by piece: the attempt ends with the
   * first piece that does not fit, and other work runs in between. After `leaving`, the file belongs to the next process.
   */
  async repair(leaving: AbortSignal): Promise<void> {
    if (!this.#isOwn || this.failure === undefined || this.#missed !== undefined) return
    const missed: string[] = []
    this.#missed = missed
    await this.#rewriteInPieces(leaving)
    this.#missed = undefined
    this.#append(missed)
    await this.flush()
  }

  /** Resolves when all changes until now would survive a loss of power. Calls during one flush share the next. */
  flush(): Promise<void> {
    this.#nextFlush ??= this.#flushed.then(async () => {
      this.#nextFlush = undefined
      if (this.#room !== undefined) await this.#host.disk.flush(this.#file).catch((error) => this.#fail(error))
    })
    this.#flushed = this.#nextFlush
    return this.#nextFlush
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
      return
    }
    readJournal(text, this.#registry)
  }

  get #isWritable(): boolean {
    return this.#isOwn && this.failure === undefined
  }

  /** Writes at once, so that neither kill -9 nor the next process can miss a change. */
  #append(keys: readonly string[]): void {
    for (const key of keys) this.#missed?.push(key)
    if (this.#isWritable && keys.length > 0) this.#write([...this.#printPieces(keys)].join(''))
  }

  #write(lines: string): void {
    const now = this.#registry.clock.now()
    const isDue = now - this.#savedAt >= SAVED_AT_MS
    const text = isDue ? lines + printSavedAt(this.#registry, false) : lines
    if (isDue) this.#savedAt = now
    if (this.#room === undefined || this.#room < text.length) {
      this.#rewrite()
      return
    }
    this.#room -= text.length
    try {
      this.#host.disk.appendSync(this.#file, text)
    } catch (error) {
      this.#fail(error)
    }
  }

  #rewrite(): void {
    try {
      const text = [...this.#printAll()].join('')
      this.#host.disk.replaceSync(this.#file, text, MODE)
      this.#noteRewritten(text.length)
    } catch (error) {
      this.#fail(error)
    }
  }

  async #rewriteInPieces(leaving: AbortSignal): Promise<void> {
    let octets = 0
    const write = async (draft: Draft): Promise<void> => {
      for (const piece of this.#printAll()) {
        await draft.writeFile(piece)
        octets += piece.length
      }
    }
    await this.#host.disk.replace(this.#file, write, MODE, leaving).then(
      () => this.#noteRewritten(octets),
      (error) => this.#fail(error),
    )
  }

  *#printAll(): Generator<string> {
    const registry = this.#registry
    this.#written = { marks: registry.watermarks.marks, offsetMs: registry.clock.offsetMs }
    this.#savedAt = registry.clock.now()
    const head = printSavedAt(registry, true)
    yield* this.#printPieces(registry.lists.map(listKey), head)
  }

  *#printPieces(keys: readonly string[], head = ''): Generator<string> {
    const { offsetMs } = this.#registry.clock
    let piece = head
    for (const key of keys) {
      const state = this.#registry.stateOf(key)
      if (state !== undefined) piece += printState(state, offsetMs)
      if (piece.length < PIECE_OCTETS) continue
      yield piece
      piece = ''
    }
    yield piece
  }

  #noteRewritten(octets: number): void {
    this.#room = octets + ROOM_OCTETS
    this.failure = undefined
  }

  #fail(error: unknown): void {
    this.#room = undefined
    this.failure = `${this.#file} not written: ${(error as Error).message}`
  }
}

const SOURCES_FILE = 'sources.jsonl'
const MODE = 0o600
const ROOM_OCTETS = 1024 * 1024
/** So much JSON takes less than a millisecond to make. */
const PIECE_OCTETS = 50_000
const SAVED_AT_MS = 10_000
/** Less is the rounding of the offset. */
const STEP_MS = 1000
