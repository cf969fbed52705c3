import { LuaFault } from './values.ts'

const BLANK = /(?:\s|--\[(=*)\[[\s\S]*?\]\1\]|--[^\n]*)*/y
const TOKENS: Readonly<Record<Token['kind'], RegExp>> = {
  word: /[A-Za-z_]\w*/y,
  number: /0[xX][\da-fA-F]+|\d+\.?\d*(?:[eE][-+]?\d+)?/y,
  text: /"(?:[^"\\\n]|\\[\s\S])*"|'(?:[^'\\\n]|\\[\s\S])*'|\[\[[\s\S]*?\]\]/y,
  symbol: /[=~<>]=|\.\.|[^\s\w"']/y,
  end: /$/y,
}

interface Token {
  readonly kind: 'word' | 'number' | 'text' | 'symbol' | 'end'
  readonly text: string
}

/** A cursor over the tokens of Lua code. */
export class LuaTokens {
  readonly #tokens: Token[] = []
  #next = 0

  constructor(code: string) {
    for (let at = 0; this.#tokens.at(-1)?.kind !== 'end';) {
      const match = (pattern: RegExp): string | undefined => {
        pattern.lastIndex = at
        return pattern.exec(code)?.[0]
      }
      at += match(BLANK)?.length ?? 0
      const kinds = Object.keys(TOKENS) as Token['kind'][]
      const kind = kinds.find((candidate) => match(TOKENS[candidate]) !== undefined)
      if (kind === undefined) throw new LuaFault(`cannot read ${code.slice(at, at + 20)}`)
      const text = match(TOKENS[kind])!
      at += text.length
      this.#tokens.push({ kind, text: kind === 'text' ? contentOf(text) : text })
    }
  }

  get next(): Token {
    return this.#tokens[this.#next]!
  }

  /** Whether the next token is this keyword or symbol. */
  is(text: string, ahead = 0): boolean {
    const token = this.#tokens[this.#next + ahead]
    return token?.text === text && (token.kind === 'word' || token.kind === 'symbol')
  }

  skip(): void {
    this.#next++
  }

  /** Skips the token if it is next. */
  take(text: string): boolean {
    const isNext = this.is(text)
    if (isNext) this.skip()
    return isNext
  }

  expect(text: string): void {
    if (!this.take(text)) this.refuse(`: expected ${text}`)
  }

  name(): string {
    const { kind, text } = this.next
    if (kind !== 'word') this.refuse(': expected a name')
    this.skip()
    return text
  }

  /** One or more of something, with commas between them. */
  several<T>(read: () => T): T[] {
    const items = [read()]
    while (this.take(',')) items.push(read())
    return items
  }

  refuse(expected = ''): never {
    const { kind, text } = this.next
    throw new LuaFault(`${kind === 'end' ? 'the code ends too early' : `"${text}" is not understood here`}${expected}`)
  }
}

/** The content of a quoted text, with escapes resolved. */
function contentOf(text: string): string {
  if (text.startsWith('[[')) return text.slice(2, -2).replace(/^\r?\n/, '')
  const codes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' }
  return text.slice(1, -1).replace(/\\(\d{1,3}|[\s\S])/g, (_, code: string) => {
    return /\d/.test(code) ? String.fromCharCode(Number(code)) : (codes[code] ?? code)
  })
}
