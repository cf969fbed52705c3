import { dirname } from 'node:path'
import type { FileContents } from '@windrose/config'
import type { Disk, Log, Source } from '@windrose/system'
import type { CompileRefusal } from '../compile/compiled.ts'
import { logProblems, type ReloadFailure } from './reload-outcome.ts'

/** New contents for files, until each is compiled or refused. */
export class PendingZones {
  readonly #source: Source<FileContents>
  readonly #disk: Disk
  readonly #log: Log
  readonly #accepted = new Map<string, Uint8Array>()
  readonly #unsaved = new Map<string, Uint8Array>()
  /** Files whose newest text was refused. Without its text it may be compiled again. */
  readonly #refused = new Map<string, { readonly text?: Uint8Array; readonly failure: ReloadFailure }>()
  #saved: Promise<void> = Promise.resolve()

  constructor(source: Source<FileContents>, disk: Disk, log: Log) {
    this.#source = source
    this.#disk = disk
    this.#log = log
  }

  follow(onChange: () => void): void {
    this.#source.follow(onChange)
  }

  /** Zones that are served but not saved yet, or could not be saved, for example on a full disk. */
  get unsaved(): FileContents {
    return this.#unsaved
  }

  /** Resolves when all accepted zones are saved, or could not be. */
  get saved(): Promise<void> {
    return this.#saved
  }

  /** Why a file is older than its newest text; undefined if none is. */
  get failure(): ReloadFailure | undefined {
    return this.#refused.values().next().value?.failure
  }

  /** Whether this text was refused. */
  isRefused(file: string, text: Uint8Array): boolean {
    return this.#refused.get(file)?.text === text
  }

  /** Zones that are neither accepted nor refused yet. */
  get pending(): FileContents {
    const all = [...this.#source.current]
    return new Map(
      all.filter(([file, text]) => this.#accepted.get(file) !== text && this.#refused.get(file)?.text !== text),
    )
  }

  /** Begins to save accepted zones to their files. Nothing else waits for the disk, which may hang. */
  accept(texts: FileContents): void {
    for (const [file, text] of texts) {
      this.#accepted.set(file, text)
      this.#refused.delete(file)
      this.#unsaved.set(file, text)
    }
    this.#saved = this.#saved.then(() => this.#save(texts))
  }

  async #save(texts: FileContents): Promise<void> {
    for (const [file, text] of texts) {
      try {
        await this.#disk.makeFolder(dirname(file))
        await this.#disk.replace(file, text)
        // There may be a newer one already.
        if (this.#unsaved.get(file) === text) this.#unsaved.delete(file)
      } catch (error) {
        const message = `${file} not saved, served until the next restart: ${(error as Error).message}`
        this.#log.error({ component: 'config', event: 'draft_not_saved', file }, message)
      }
    }
  }

  /**
   * Marks the zones with errors as refused. If the errors are in none of them, marks all. `served` has the files that are in use,
   * `at` is in epoch milliseconds.
   */
  refuse(texts: FileContents, { refusal, problems }: CompileRefusal, served: FileContents, at: number): void {
    const faulty = new Set(problems.filter(({ severity }) => severity === 'error').map(({ position }) => position.file))
    const isKnown = texts.keys().some((file) => faulty.has(file))
    const refused = texts
      .keys()
      .filter((file) => !isKnown || faulty.has(file))
      .toArray()
    for (const hasOld of [true, false]) {
      const files = refused.filter((file) => served.has(file) === hasOld)
      if (files.length === 0) continue
      const instead = hasOld ? 'still serving the old one' : 'and there is no old one to serve'
      const message = `new text for ${files.join(', ')} refused, ${instead}: ${refusal}`
      for (const file of files) this.#refused.set(file, { text: texts.get(file)!, failure: { at, message, problems } })
      this.#log.error({ component: 'config', event: 'drafts_refused', files }, message)
    }
    logProblems(this.#log, problems)
  }

  /** Allows refused zones again. Their failures stay until then, so that an alert does not end and begin again. */
  retry(): void {
    for (const [file, { failure }] of this.#refused) this.#refused.set(file, { failure })
  }
}
