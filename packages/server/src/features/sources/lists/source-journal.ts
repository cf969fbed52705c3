import { closeSync, fsync, openSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { type Log, replaceFileSync } from '@windrose/system'
import type { SourceList } from './source-list.ts'
import type { SourceRegistry } from './source-registry.ts'

/**
 * Keeps the lists of sources in the state directory, one JSON line for each change: writing all of them at each change would
 * cost too much. The order of the lines does not matter, and a line that a crash has cut short is skipped.
 */
export class SourceJournal {
  readonly #file: string
  readonly #registry: SourceRegistry
  readonly #log: Log
  readonly #now: () => number
  #isOwn = false
  /** Open for appending, while the file is complete. */
  #descriptor: number | undefined
  /** The file is rewritten when this many more octets have been appended. */
  #room = 0
  #flushed: Promise<void> = Promise.resolve()
  #nextFlush: Promise<void> | undefined
  /** Why the file lacks lists; undefined if it has all. */
  failure: string | undefined

  /** Reads the file into the book. */
  constructor(stateDir: string, registry: SourceRegistry, log: Log, now: () => number) {
    this.#file = join(stateDir, SOURCES_FILE)
    this.#registry = registry
    this.#log = log
    this.#now = now
    this.#read()
    registry.followLists((changes) =>
      this.#append(changes.flatMap(({ list, cause }) => (cause === 'expired' ? [] : list))),
    )
  }

  /** Lets this process write the file. The process that it has replaced may have added lists until now. */
  own(): void {
    this.#read()
    this.#isOwn = true
    if (this.#registry.lists.length > 0) this.#rewrite()
  }

  /** Ends all writing. */
  leave(): void {
    this.#isOwn = false
    this.#close()
  }

  /** Tries again after a failure. */
  repair(): void {
    if (this.#isOwn && this.failure !== undefined) this.#rewrite()
  }

  /** Resolves when all changes until now would survive a loss of power. Calls during one flush share the next. */
  flush(): Promise<void> {
    this.#nextFlush ??= this.#flushed.then(async () => {
      this.#nextFlush = undefined
      if (this.#descriptor !== undefined) await promisify(fsync)(this.#descriptor).catch((error) => this.#fail(error))
    })
    this.#flushed = this.#nextFlush
    return this.#nextFlush
  }

  #read(): void {
    let text: string
    try {
      text = readFileSync(this.#file, 'utf8')
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return
      const message = `state file ${this.#file} ignored: ${(error as Error).message}; its endpoints are lost unless a store has them`
      this.#log.error({ event: 'sources_unreadable', file: this.#file }, message)
      return
    }
    this.#registry.merge(text.split('\n').map(parseLine), 'received', this.#now())
  }

  /** Writes at once, so that neither kill -9 nor the next process can miss a change. */
  #append(lists: readonly SourceList[]): void {
    if (!this.#isOwn || lists.length === 0 || this.failure !== undefined) return
    const text = printLines(lists)
    this.#room -= text.length
    try {
      if (this.#descriptor === undefined || this.#room < 0) this.#rewrite()
      else writeFileSync(this.#descriptor, text)
    } catch (error) {
      this.#fail(error)
    }
  }

  #rewrite(): void {
    this.#close()
    try {
      const text = printLines(this.#registry.lists)
      replaceFileSync(this.#file, text, { mode: 0o600 })
      this.#descriptor = openSync(this.#file, 'a')
      this.#room = text.length + ROOM_OCTETS
      this.failure = undefined
    } catch (error) {
      this.#fail(error)
    }
  }

  #fail(error: unknown): void {
    this.failure = `${this.#file} not written: ${(error as Error).message}`
  }

  #close(): void {
    const descriptor = this.#descriptor
    this.#descriptor = undefined
    // A flush may still be using it.
    if (descriptor !== undefined) void this.#flushed.then(() => closeSync(descriptor))
  }
}

const SOURCES_FILE = 'sources.jsonl'
const ROOM_OCTETS = 1024 * 1024

function printLines(lists: readonly SourceList[]): string {
  return lists.map((list) => `${JSON.stringify(list)}\n`).join('')
}

function parseLine(line: string): unknown {
  try {
    return JSON.parse(line)
  } catch {
    return undefined
  }
}
