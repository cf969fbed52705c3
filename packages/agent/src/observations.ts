import { type TargetDetail, type TargetList, Word } from '@windrose/health'

/** The state of one target as this prober sees it. */
export interface Sight {
  readonly word: Word
  /** Undefined before the first result. */
  readonly detail: TargetDetail | undefined
}

/** What a prober sees of its targets, by id. */
export class Outlook {
  readonly #sights = new Map<string, Sight>()
  #isCut = false
  #revision = 0
  #eyes: { readonly list: TargetList; readonly revision: number; readonly words: Uint8Array } | undefined

  get revision(): number {
    return this.#revision
  }

  get isCut(): boolean {
    return this.#isCut
  }

  set isCut(isCut: boolean) {
    if (isCut !== this.#isCut) this.#revision++
    this.#isCut = isCut
  }

  /** Keeps only these targets, and adds new ones. */
  retain(targets: ReadonlyMap<string, unknown>): void {
    for (const id of this.#sights.keys()) if (!targets.has(id)) this.#sights.delete(id)
    for (const id of targets.keys()) if (!this.#sights.has(id)) this.#sights.set(id, NOTHING_SEEN)
    this.#revision++
  }

  /** Undefined for an unknown target. */
  get(id: string): Sight | undefined {
    return this.#sights.get(id)
  }

  set(id: string, sight: Sight): void {
    if (!this.#sights.has(id)) return
    this.#sights.set(id, sight)
    this.#revision++
  }

  /** Clears all results. */
  forget(): void {
    for (const id of this.#sights.keys()) this.#sights.set(id, NOTHING_SEEN)
    this.#revision++
  }

  /** Returns the same array as long as nothing changes. */
  eyes(list: TargetList): Uint8Array {
    if (this.#eyes?.list !== list || this.#eyes.revision !== this.#revision) {
      const { ids } = list
      const words = new Uint8Array(ids.length)
      // There may be 10,000 targets, and this loop takes a third of the time of Uint8Array.from.
      for (let i = 0; i < ids.length; i++) words[i] = this.#sights.get(ids[i]!)?.word ?? Word.none
      this.#eyes = { list, revision: this.#revision, words }
    }
    return this.#eyes.words
  }
}

const NOTHING_SEEN: Sight = { word: Word.none, detail: undefined }
