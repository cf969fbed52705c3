import { viewOf } from '../exchange.ts'
import type { ResponseSettings } from '../settings.ts'
import { GainLimit } from './gain-limit.ts'
import { KnownCookies } from './known-cookies.ts'

/** The memory of the rate limit and of cookies. All answering threads share it, and it survives reloads and thread restarts. */
export interface ProtectionMemory {
  /** See createGains. */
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
  readonly gains: GainLimit
  /** Valid cookies that were made with the first secret. */
  readonly knownCookies: KnownCookies = new KnownCookies()
  readonly #ownSecrets: readonly DataView[]
  #secrets: readonly DataView[] = []
  #settings: ResponseSettings | undefined

  constructor(memory: ProtectionMemory) {
    this.gains = new GainLimit(memory.gains)
    this.#ownSecrets = [viewOf(memory.cookieSecret)]
  }

  /** Transports set the time before each batch, in milliseconds since 1970. */
  setTime(now: number): void {
    this.seconds = Math.floor(now / 1000) | 0
    this.milliseconds = now | 0
  }

  /** The secrets for cookies. New cookies use the first. */
  cookieSecrets(settings: ResponseSettings): readonly DataView[] {
    if (settings !== this.#settings) {
      this.#settings = settings
      this.knownCookies.clear()
      this.#secrets = settings.cookieSecrets.length > 0 ? settings.cookieSecrets.map(viewOf) : this.#ownSecrets
    }
    return this.#secrets
  }
}
