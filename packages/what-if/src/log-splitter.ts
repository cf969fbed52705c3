/** A line of a log, or an object of a JSON array. The first line is 1. */
export interface LogEntry {
  readonly line: number
  readonly text: string
}

/** The longest entry, in characters. Of a longer entry only one character more is kept. */
export const ENTRY_MAX = 65_536

/** Cuts the pieces of a text into lines. If it begins with an array, or an object of several lines, it cuts out the objects. */
export class LogSplitter {
  #isJson: boolean | undefined
  #rest = ''
  #line = 1
  /** The line in which the object in `#rest` began. */
  #first = 1
  #depth = 0
  #isQuoted = false
  #isEscaped = false

  split(piece: string): readonly LogEntry[] {
    if (this.#isJson === undefined) {
      const text = this.#rest + piece
      this.#rest = text
      if (text.trimStart().length < 2 && text.length < ENTRY_MAX) return []
      this.#isJson = /^\s*(\[\s*(\{|\]|$)|\{\n)/.test(text)
      this.#rest = ''
      return this.split(text)
    }
    if (this.#isJson) return this.#objects(piece)
    const lines = (this.#rest + piece).split('\n')
    this.#rest = lines.pop()!.slice(0, ENTRY_MAX + 1)
    return lines.map((text) => ({ line: this.#line++, text }))
  }

  end(): readonly LogEntry[] {
    const lines = this.#rest.split('\n')
    return this.#isJson
      ? [{ line: this.#first, text: this.#rest }]
      : lines.map((text) => ({ line: this.#line++, text }))
  }

  #objects(piece: string): readonly LogEntry[] {
    const entries: LogEntry[] = []
    let start = 0
    for (let at = 0; at < piece.length; at++) {
      const character = piece[at]
      if (character === '\n') this.#line++
      if (this.#isEscaped) this.#isEscaped = false
      else if (character === '"') this.#isQuoted = !this.#isQuoted
      else if (this.#isQuoted) this.#isEscaped = character === '\\'
      else if (character === '{' && this.#depth++ === 0) {
        start = at
        this.#first = this.#line
      } else if (character === '}' && this.#depth > 0 && --this.#depth === 0) {
        entries.push({ line: this.#first, text: this.#rest + piece.slice(start, at + 1) })
        this.#rest = ''
      }
    }
    if (this.#depth > 0) this.#rest = (this.#rest + piece.slice(start)).slice(0, ENTRY_MAX + 1)
    return entries
  }
}
