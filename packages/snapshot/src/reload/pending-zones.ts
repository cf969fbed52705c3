import { mkdir } from 'node:fs/promises'
import { dirname } from 'node:path'
import type { FileContents } from '@windrose/config'
import type { Log, Source } from '@windrose/system'
import { replaceFile } from '@windrose/system'
import type { CompileRefusal } from '../compile/compiled.ts'
import { logProblems, type ReloadFailure } from './reload-outcome.ts'

/** New contents for files, from several sources, until each is compiled or refused. */
export class PendingZones {
  readonly #sources: readonly Source<FileContents>[]
  readonly #log: Log
  readonly #accepted = new Map<string, Uint8Array>()
  readonly #unsaved = new Map<string, Uint8Array>()
  /** Files whose newest draft was refused. Without its text it may be compiled again. */
  readonly #refused = new Map<string, { readonly text?: Uint8Array; readonly failure: ReloadFailure }>()
  #saved: Promise<void> = Promise.resolve()

  constructor(sources: readonly Source<FileContents>[], log: Log) {
    this.#sources = sources
    this.#log = log
  }

  follow(onChange: () => void): void {
    for (const source of this.#sources) source.follow(onChange)
  }

  /** Drafts that are served but not saved yet, or could not be saved, for example on a full disk. */
  get unsaved(): FileContents {
    return this.#unsaved
  }

  /** Resolves when all accepted drafts are saved, or could not be. */
  get saved(): Promise<void> {
    return this.#saved
  }

  /** Why a file is older than its newest draft; undefined if none is. */
  get failure(): ReloadFailure | undefined {
    return this.#refused.values().next().value?.failure
  }

  /** Whether this draft was refused. */
  isRefused(file: string, text: Uint8Array): boolean {
    return this.#refused.get(file)?.text === text
  }

  /** Drafts that are neither accepted nor refused yet. */
  get pending(): FileContents {
    const all = this.#sources.flatMap(({ current }) => [...current])
    return new Map(
      all.filter(([file, text]) => this.#accepted.get(file) !== text && this.#refused.get(file)?.text !== text),
    )
  }

  /** Begins to save accepted drafts to their files. Nothing else waits for the disk, which may hang. */
  accept(pendingZones: FileContents): void {
    for (const [file, text] of pendingZones) {
      this.#accepted.set(file, text)
      this.#refused.delete(file)
      this.#unsaved.set(file, text)
    }
    this.#saved = this.#saved.then(() => this.#save(pendingZones))
  }

  async #save(pendingZones: FileContents): Promise<void> {
    for (const [file, text] of pendingZones) {
      try {
        await mkdir(dirname(file), { recursive: true })
        await replaceFile(file, (draft) => draft.writeFile(text))
        // There may be a newer one already.
        if (this.#unsaved.get(file) === text) this.#unsaved.delete(file)
      } catch (error) {
        const message = `${file} not saved, served until the next restart: ${(error as Error).message}`
        this.#log.error({ component: 'config', event: 'draft_not_saved', file }, message)
      }
    }
  }

  /**
   * Marks the drafts with errors as refused. If the errors are in none of them, marks all. `served` has the files that are in use,
   * `at` is in epoch milliseconds.
   */
  refuse(pendingZones: FileContents, { refusal, problems }: CompileRefusal, served: FileContents, at: number): void {
    const faulty = new Set(problems.filter(({ severity }) => severity === 'error').map(({ position }) => position.file))
    const isKnown = [...pendingZones.keys()].some((file) => faulty.has(file))
    const refused = [...pendingZones.keys()].filter((file) => !isKnown || faulty.has(file))
    for (const hasOld of [true, false]) {
      const files = refused.filter((file) => served.has(file) === hasOld)
      if (files.length === 0) continue
      const instead = hasOld ? 'still serving the old one' : 'and there is no old one to serve'
      const message = `new text for ${files.join(', ')} refused, ${instead}: ${refusal}`
      for (const file of files)
        this.#refused.set(file, { text: pendingZones.get(file)!, failure: { at, message, problems } })
      this.#log.error({ component: 'config', event: 'drafts_refused', files }, message)
    }
    logProblems(this.#log, problems)
  }

  /** Allows refused drafts again. Their failures stay until then, so that an alert does not end and begin again. */
  retry(): void {
    for (const [file, { failure }] of this.#refused) this.#refused.set(file, { failure })
  }
}
