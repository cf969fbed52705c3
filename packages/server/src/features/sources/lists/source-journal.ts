import { join } from 'node:path'
import type { AddedEndpoint } from '@windrose/snapshot'
import type { Draft, Log, Machine } from '@windrose/system'
import type { SourceList } from './source-list.ts'
import { SourceRegistry } from './source-registry.ts'

/** The endpoints of sources that a server has left in its state directory, or has there now. Writes nothing. */
export function readSavedEndpoints(host: Machine, stateDir: string, log: Log): readonly AddedEndpoint[] {
  const registry = new SourceRegistry()
  new SourceJournal({ host, stateDir, log }, registry).leave()
  return registry.current
}

/**
 * Keeps the lists of sources in the state directory, one JSON line for each change: writing all of them at each change would
 * cost too much. The order of the lines does not matter, and a line that a crash has cut short is skipped.
 */
export class SourceJournal {
  readonly #host: Machine
  readonly #log: Log
  readonly #file: string
  readonly #registry: SourceRegistry
  #isOwn = false
  /** The file is rewritten when this many more octets have been appended. Undefined until this process has written it. */
  #room: number | undefined
  /** Only while a repair is running: the lists that have changed since it began. */
  #missed: SourceList[] | undefined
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
    this.#room = undefined
  }

  /**
   * Tries again after a failure. A disk may be full for hours, so the lists are printed piece by piece: the attempt ends with the
   * first piece that does not fit, and other work runs in between. After `leaving`, the file belongs to the next process.
   */
  async repair(leaving: AbortSignal): Promise<void> {
    if (!this.#isOwn || this.failure === undefined || this.#missed !== undefined) return
    const missed: SourceList[] = []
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
    const { disk, clock } = this.#host
    let text: string
    try {
      text = disk.readSync(this.#file).toString()
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return
      const message = `state file ${this.#file} ignored: ${(error as Error).message}; its endpoints are lost unless a store has them`
      this.#log.error({ event: 'sources_unreadable', file: this.#file }, message)
      return
    }
    this.#registry.merge(text.split('\n').map(parseLine), 'received', clock.wallMs())
  }

  /** Writes at once, so that neither kill -9 nor the next process can miss a change. */
  #append(lists: readonly SourceList[]): void {
    for (const list of lists) this.#missed?.push(list)
    if (!this.#isOwn || lists.length === 0 || this.failure !== undefined) return
    const text = printLines(lists)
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
      const text = printLines(this.#registry.lists)
      this.#host.disk.replaceSync(this.#file, text, MODE)
      this.#noteRewritten(text.length)
    } catch (error) {
      this.#fail(error)
    }
  }

  async #rewriteInPieces(leaving: AbortSignal): Promise<void> {
    let octets = 0
    const write = async (draft: Draft): Promise<void> => {
      for (const piece of printPieces(this.#registry.lists)) {
        await draft.writeFile(piece)
        octets += piece.length
      }
    }
    await this.#host.disk.replace(this.#file, write, MODE, leaving).then(
      () => this.#noteRewritten(octets),
      (error) => this.#fail(error),
    )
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

function printLines(lists: readonly SourceList[]): string {
  return [...printPieces(lists)].join('')
}

function* printPieces(lists: readonly SourceList[]): Generator<string> {
  let piece = ''
  for (const list of lists) {
    piece += `${JSON.stringify(list)}\n`
    if (piece.length < PIECE_OCTETS) continue
    yield piece
    piece = ''
  }
  yield piece
}

function parseLine(line: string): unknown {
  try {
    return JSON.parse(line)
  } catch {
    return undefined
  }
}
