import { dataViewOf, type Exchange } from '../exchange.ts'
import type { ResponseSettings } from '../settings.ts'
import { GainLimit } from './gain-limit.ts'

/** The memory of the rate limit and of cookies. All answering threads share it, and it survives reloads and thread restarts. */
export interface ProtectionMemory {
  /** The table of the rate limit, from `createGains`. */
  readonly gains: Int32Array
  /** 16 random octets, used for cookies if the settings have no secret. */
  readonly cookieSecret: Uint8Array
}

/** One thread's access to the rate limit, the cookie secrets and the clock. */
export class Protection {
  /** Seconds since 1970 modulo 2^32, as an integer. */
  seconds = 0
  /** Milliseconds modulo 2^32, as an integer. Only for differences. */
  milliseconds = 0
  /** The rate limit. A dry run replaces it for a while, so that its queries are charged to no client. */
  gains: GainLimit
  /** Valid cookies that were made with the first secret. */
  readonly knownCookies: KnownCookies = new KnownCookies()
  readonly #ownSecrets: readonly DataView[]
  #secrets: readonly DataView[] = []
  #settings: ResponseSettings | undefined

  constructor(memory: ProtectionMemory) {
    this.gains = new GainLimit(memory.gains)
    this.#ownSecrets = [dataViewOf(memory.cookieSecret)]
  }

  /** Sets the time, in milliseconds since 1970. Transports call it before each batch. */
  setTime(now: number): void {
    this.seconds = Math.floor(now / 1000) | 0
    this.milliseconds = now | 0
  }

  /** The secrets for cookies. New cookies use the first. */
  cookieSecrets(settings: ResponseSettings): readonly DataView[] {
    if (settings !== this.#settings) {
      this.#settings = settings
      this.knownCookies.clear()
      this.#secrets = settings.cookieSecrets.length > 0 ? settings.cookieSecrets.map(dataViewOf) : this.#ownSecrets
    }
    return this.#secrets
  }
}

/**
 * The valid cookies seen last, each with its client's address. A resolver sends the same cookie for half an hour, and comparing it
 * takes a fraction of the time of its hash.
 */
class KnownCookies {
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

/** How many cookies are kept: 64 kB in all, and one cache line of the processor for each. */
const SLOTS = 1024
const SLOT_WORDS = 16
const COOKIE_WORDS = 6
const ADDRESS: number = COOKIE_WORDS
const FAMILY = 10

/** The slot of a cookie. The last octets of a cookie are those of its hash, so cookies are spread evenly. */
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
