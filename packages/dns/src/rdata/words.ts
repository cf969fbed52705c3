import type { Name } from '../name.ts'

/** One word of a master file as it is written: with its escapes, but without quotes around it. */
export interface Word {
  readonly text: string
  readonly quoted: boolean
  /** The line of the word, from 1. */
  readonly line: number
  readonly column: number
  /** Set if a semicolon follows without a blank. */
  readonly touchesComment?: true
}

/** What is wrong with a word. */
export interface WordProblem {
  readonly word: Word
  readonly message: string
  readonly hint?: string
}

/** Gives the xn-- form of a name in Unicode, or the same text if it has none. */
export type ToAscii = (name: string) => string

/** A cursor over the words of one record. It keeps the first problem: after it, every `next` returns undefined. */
export class Words {
  /** The origin of names without a final dot. */
  readonly origin: Name
  readonly toAscii: ToAscii | undefined
  problem: WordProblem | undefined
  /** Likely mistakes in words that are valid. */
  readonly warnings: WordProblem[] = []
  readonly #words: readonly Word[]
  #position: number

  constructor(words: readonly Word[], position: number, origin: Name, toAscii?: ToAscii) {
    this.toAscii = toAscii
    this.#words = words
    this.#position = position
    this.origin = origin
  }

  get atEnd(): boolean {
    return this.problem !== undefined || this.#position >= this.#words.length
  }

  /** The next word, without moving on. */
  peek(): Word | undefined {
    return this.problem === undefined ? this.#words[this.#position] : undefined
  }

  /** The next word. If there is none, this is a problem, and the message states what was expected. */
  next(expected: string): Word | undefined {
    if (this.problem !== undefined) return undefined
    const word = this.#words[this.#position]
    if (word !== undefined) {
      this.#position++
      return word
    }
    const last = this.#words[this.#words.length - 1]!
    this.refuse(last, `the record ends after "${last.text}": expected ${expected}`)
    return undefined
  }

  /** The next word as a decimal number from 0 to `max`; 0, with a problem, if it is invalid. */
  number(what: string, max: number): number {
    const word = this.next(what)
    if (word === undefined) return 0
    if (!word.quoted && /^[0-9]{1,10}$/.test(word.text) && Number(word.text) <= max) return Number(word.text)
    this.invalid(word, what, `a number from 0 to ${max}`)
    return 0
  }

  warn(word: Word, message: string, hint: string): void {
    this.warnings.push({ word, message, hint })
  }

  /** Records a problem: the word is not a valid `what`. */
  invalid(word: Word, what: string, expected: string, hint?: string): void {
    this.refuse(word, `invalid ${what} "${word.text}": expected ${expected}`, hint)
  }

  /** Records a problem with a word, unless there already is one. */
  refuse(word: Word, message: string, hint?: string): void {
    this.problem ??= hint === undefined ? { word, message } : { word, message, hint }
  }
}
