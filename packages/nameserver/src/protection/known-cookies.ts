import type { Exchange } from '../exchange.ts'

/**
 * The valid cookies seen last, each with its client's address. A resolver sends the same cookie for half an hour, and comparing it
 * takes a fraction of the time of its hash.
 */
export class KnownCookies {
  readonly #words: Int32Array = new Int32Array(SLOTS * SLOT_WORDS)

  /** Whether this cookie was added for this address. */
  has(exchange: Exchange): boolean {
    const words = this.#words
    const { cookie } = exchange.query
    const slot = slotOf(cookie)
    for (let i = 0; i < COOKIE_WORDS; i++) if (words[slot + i] !== cookie.getInt32(i * 4)) return false
    for (let i = 0; i < addressWords(exchange); i++) {
      if (words[slot + ADDRESS + i] !== addressWord(exchange, i)) return false
    }
    return words[slot + FAMILY] === exchange.family
  }

  /** Adds a cookie that was found valid. It replaces another one. */
  add(exchange: Exchange): void {
    const words = this.#words
    const { cookie } = exchange.query
    const slot = slotOf(cookie)
    for (let i = 0; i < COOKIE_WORDS; i++) words[slot + i] = cookie.getInt32(i * 4)
    for (let i = 0; i < addressWords(exchange); i++) words[slot + ADDRESS + i] = addressWord(exchange, i)
    words[slot + FAMILY] = exchange.family
  }

  clear(): void {
    this.#words.fill(0)
  }
}

/** 64 kB in all, and one cache line of the processor for each cookie. */
const SLOTS = 1024
const SLOT_WORDS = 16
const COOKIE_WORDS = 6
const ADDRESS: number = COOKIE_WORDS
const FAMILY = 10

/** The last octets of a cookie are those of its hash, so cookies are spread evenly. */
function slotOf(cookie: DataView): number {
  return (cookie.getInt32(20) & (SLOTS - 1)) * SLOT_WORDS
}

function addressWords({ family }: Exchange): number {
  return family === 4 ? 1 : 4
}

function addressWord({ source }: Exchange, word: number): number {
  const at = word * 4
  return (source[at]! << 24) | (source[at + 1]! << 16) | (source[at + 2]! << 8) | source[at + 3]!
}
