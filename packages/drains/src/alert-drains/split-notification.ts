import { ApiError } from '@windrose/core'

/**
 * Cuts the alerts out of a notification while it arrives, so that each can be parsed alone: parsing a large one at once would stop
 * the main thread. It cuts out every object in a list of the outer object, and leaves `{"cut":NUMBER}` in its place. It validates
 * nothing: the body is JSON if all pieces and the rest are.
 */
export class NotificationSplitter {
  readonly #rest = new Text('the body without its alerts')
  #piece: Text | undefined
  #count = 0
  #depth = 0
  #isInList = false
  #isQuoted = false
  #isEscaped = false

  /** What is not cut out. */
  get rest(): string {
    return this.#rest.text
  }

  /** The objects that end in this chunk of the body. Throws an ApiError if one of them, or the rest, is too long. */
  split(chunk: string): readonly string[] {
    const pieces: string[] = []
    let start = 0
    for (let at = 0; at < chunk.length; at++) {
      const character = chunk[at]
      if (this.#isEscaped) this.#isEscaped = false
      else if (character === '"') this.#isQuoted = !this.#isQuoted
      else if (this.#isQuoted) this.#isEscaped = character === '\\'
      else if (character === '[' || character === '{') {
        if (++this.#depth === 2) this.#isInList = character === '['
        if (this.#depth !== 3 || !this.#isInList || character === '[') continue
        const placeholder = `{"cut":${this.#count++}}`
        this.#rest.add(chunk.slice(start, at) + placeholder, placeholder.length + ','.length)
        this.#piece = new Text(`alert ${this.#count}`)
        start = at
      } else if ((character === ']' || character === '}') && --this.#depth === 2 && this.#piece !== undefined) {
        pieces.push(this.#piece.add(chunk.slice(start, at + 1)).text)
        this.#piece = undefined
        start = at + 1
      }
    }
    ;(this.#piece ?? this.#rest).add(chunk.slice(start))
    return pieces
  }
}

class Text {
  text = ''
  readonly #what: string
  #room = TEXT_MAX

  constructor(what: string) {
    this.#what = what
  }

  /** `free` characters of it do not count. */
  add(more: string, free = 0): this {
    this.#room -= more.length - free
    if (this.#room < 0) throw new ApiError(413, `${this.#what} is larger than 1 MiB`)
    this.text += more
    return this
  }
}

const TEXT_MAX = 1024 * 1024
