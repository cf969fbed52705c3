import { findUnreadable, lineComments, type Unreadable } from '@windrose/text'
import type { Word } from '../rdata/words.ts'

/** One entry of a master file: a record or a directive, on one line or on several within parentheses. */
export interface MasterFileEntry {
  /** Its words; never empty. */
  readonly words: readonly Word[]
  /** The line starts with a blank: the record has the same owner as the last one. */
  readonly isIndented: boolean
  /** The reason why the entry cannot be read at all. */
  readonly fault: SyntaxFault | undefined
}

/** A syntax error in a master file, with its position. */
export interface SyntaxFault {
  readonly line: number
  readonly column: number
  readonly message: string
}

/** The first character outside comments that would be misread unseen. Any octet may be data, so those of U+FFFD are, too. */
export function findUnreadableInMaster(text: string): Unreadable | undefined {
  // A byte order mark belongs to the encoding, not to the text.
  return findUnreadable(text, (all) => withoutComments(all.replace(/^\ufeff/, '')).replaceAll('\ufffd', '?'))
}

const withoutComments = lineComments(/;/)

/**
 * A cursor that splits a master file into entries (RFC 1035 section 5.1): words separated by blanks, strings in quotes, comments
 * after `;`, and parentheses that continue an entry over several lines. Escapes are kept as written. A quote ends the word before
 * it, as in BIND.
 */
export class EntryReader {
  readonly #text: string
  readonly #shortcut: { read(start: number, line: number): number } | undefined
  #position = 0
  #line = 1
  #lineStart = 0
  #words: Word[] = []
  #fault: SyntaxFault | undefined
  /** The parenthesis that was opened first, and how many are open. */
  #open: { line: number; column: number; lineEnd: number } | undefined
  #depth = 0
  /** Offset of the first line of the last entry that `next` returned. */
  start = 0
  /** Offset after its last line. */
  end = 0

  /**
   * Starts at the beginning of a text. `shortcut` is offered each line that begins an entry. If it has read the line, it returns the start
   * of the next one, or else -1.
   */
  constructor(text: string, shortcut?: { read(start: number, line: number): number }) {
    this.#text = text
    this.#shortcut = shortcut
    // A byte order mark belongs to the encoding, not to the text.
    if (text.startsWith('\ufeff')) this.#position = this.#lineStart = 1
  }

  /** The next entry, or undefined at the end of the file. Empty lines are skipped. */
  next(): MasterFileEntry | undefined {
    while (this.#position < this.#text.length) {
      const next = this.#shortcut?.read(this.#position, this.#line) ?? -1
      if (next >= 0) {
        this.#position = this.#lineStart = next
        this.#line++
        continue
      }
      const isIndented = isBlank(this.#text[this.#position]!)
      this.#words = []
      this.#fault = undefined
      this.start = this.#position
      this.#readEntry()
      this.end = this.#position
      if (this.#words.length > 0 || this.#fault !== undefined) {
        return { words: this.#words, isIndented, fault: this.#fault }
      }
    }
    return undefined
  }

  #readEntry(): void {
    while (this.#position < this.#text.length) {
      const character = this.#text[this.#position]!
      if (character === '\n') {
        this.#endLine()
        if (this.#open === undefined) return
      } else if (character === ';') this.#skipLine()
      else if (character === '(') {
        // Parentheses may be nested, but a line that starts in the first column is more likely another record.
        if (this.#open !== undefined && this.#line > this.#open.line && !isBlank(this.#text[this.#lineStart]!)) {
          this.#giveUpParenthesis(`before another one opens in line ${this.#line}`)
          return
        }
        this.#open ??= { ...this.#here(), lineEnd: this.#lineEnd() }
        this.#depth++
        this.#position++
      } else if (character === ')') {
        if (this.#open === undefined) this.#blame(this.#here(), 'this parenthesis was never opened')
        else if (--this.#depth === 0) this.#open = undefined
        this.#position++
      } else if (isBlank(character)) this.#position++
      else this.#readWord()
    }
    if (this.#open !== undefined) this.#giveUpParenthesis('before the end of the file')
  }

  /** Reads a word or a quoted string. */
  #readWord(): void {
    const line = this.#line
    const column = this.#position - this.#lineStart + 1
    const quoted = this.#text[this.#position] === '"'
    const start = this.#position
    if (!quoted) this.#skipWord()
    const text = quoted ? this.#readQuoted() : this.#text.slice(start, this.#position)
    if (text === undefined) return
    const touchesComment = !quoted && this.#text[this.#position] === ';'
    this.#words.push(touchesComment ? { text, quoted, line, column, touchesComment } : { text, quoted, line, column })
  }

  #skipWord(): void {
    const text = this.#text
    let at = this.#position
    while (at < text.length) {
      const code = text.charCodeAt(at)
      if (code < ENDS_WORD.length && ENDS_WORD[code] === 1) break
      at += code === BACKSLASH && at + 1 < text.length && text[at + 1] !== '\n' ? 2 : 1
    }
    this.#position = at
  }

  /**
   * The text between two quotes. It must end on the same line, except for escaped line ends. Undefined, with a fault, if the
   * second quote is missing.
   */
  #readQuoted(): string | undefined {
    const position = this.#here()
    const start = ++this.#position
    while (this.#position < this.#text.length && this.#text[this.#position] !== '\n') {
      if (this.#text[this.#position] === '"') return this.#text.slice(start, this.#position++)
      if (this.#text[this.#position] === '\\') this.#position++
      if (this.#text[this.#position] === '\n') this.#endLine()
      else this.#position++
    }
    this.#position = Math.min(this.#position, this.#text.length)
    this.#blame(position, 'this quote is not closed on its line')
    return undefined
  }

  /**
   * Ends an entry whose parenthesis is never closed, and would swallow the rest of the file. Reading continues at the next line that is not
   * indented, which is probably the next record, so that its mistakes are found as well.
   */
  #giveUpParenthesis(when: string): void {
    const open = this.#open!
    this.#open = undefined
    this.#depth = 0
    this.#fault = undefined
    this.#blame(open, `this parenthesis is not closed ${when}`)
    this.#position = open.lineEnd
    this.#line = open.line
    while (this.#position < this.#text.length) {
      this.#endLine()
      if (!CONTINUES.has(this.#text[this.#position] ?? '')) return
      this.#skipLine()
    }
  }

  #blame({ line, column }: { line: number; column: number }, message: string): void {
    this.#fault ??= { line, column, message }
  }

  #here(): { line: number; column: number } {
    return { line: this.#line, column: this.#position - this.#lineStart + 1 }
  }

  #lineEnd(): number {
    const end = this.#text.indexOf('\n', this.#position)
    return end < 0 ? this.#text.length : end
  }

  #skipLine(): void {
    this.#position = this.#lineEnd()
  }

  /** Skips the line feed. */
  #endLine(): void {
    this.#position++
    this.#line++
    this.#lineStart = this.#position
  }
}

/** By character code: 1 if it ends a word. */
const ENDS_WORD = Uint8Array.from({ length: 128 }, (_, code) =>
  Number(' \t\r\n;()"'.includes(String.fromCharCode(code))),
)
const BACKSLASH = 0x5c
/** First characters of lines that do not start a new record. */
const CONTINUES: ReadonlySet<string> = new Set([' ', '\t', '\r', '\n', ';', ')'])

function isBlank(character: string): boolean {
  return character === ' ' || character === '\t' || character === '\r'
}

/**
 * Whether an entry is a directive, which starts with `$` in the first column. In a name, an initial dollar sign is escaped with a
 * backslash.
 */
export function isDirective(entry: MasterFileEntry): boolean {
  return !entry.isIndented && !entry.words[0]!.quoted && entry.words[0]!.text.startsWith('$')
}
