import type { TsigKey } from '@windrose/nameserver'
import { type Primary, receiveZone, type ZoneRequest } from './receive-zone.ts'
import type { SoaTimes } from './soa-times.ts'

export interface SecondaryOptions extends Omit<ZoneRequest, 'serial' | 'refused' | 'key'> {
  /** All are asked, in this order: any of them may have the newest copy. */
  readonly primaries: readonly Primary[]
  /** Called for each request, so that a new key needs no restart. May throw. */
  readonly readKey: () => TsigKey | undefined
  /** The SOA numbers of the served copy; undefined if there is none. */
  readonly served: () => SoaTimes | undefined
  /** Whether the newest transferred copy was refused. */
  readonly isRefused: () => boolean
  /** When a primary last confirmed that copy, in milliseconds since 1970. */
  readonly confirmedAt: number
  readonly onZone: (zone: ZoneNews) => void
  /** A primary has confirmed the present copy. */
  readonly onConfirmed: () => void
}

/** A zone that was transferred. */
export interface ZoneNews {
  readonly from: Primary
  readonly serial: number
  /** A master file. */
  readonly text: string
}

/**
 * Keeps a copy of a zone current. Asks the primaries after the SOA's refresh time, after its retry time if none is usable (RFC
 * 1034 4.3.5), and at once after a NOTIFY (RFC 1996).
 */
export class SecondaryZone {
  readonly #options: SecondaryOptions
  /** The serial of the newest transferred copy, which may not be served yet. */
  #received: number | undefined
  #answeredAt: number
  #failure: string | undefined
  #isAsking = false
  #isAskedAgain = false
  #isStopped = false
  #timer: NodeJS.Timeout | undefined

  constructor(options: SecondaryOptions) {
    this.#options = options
    this.#answeredAt = options.confirmedAt
    this.refresh()
  }

  /** The serial of the served copy. */
  get serial(): number | undefined {
    return this.#options.served()?.serial
  }

  /** Why no primary was usable the last time; undefined if one was. */
  get failure(): string | undefined {
    return this.#failure
  }

  /** Whether no primary has answered for longer than the SOA's expire time (RFC 1035 3.3.13). */
  get isExpired(): boolean {
    const served = this.#options.served()
    return served !== undefined && this.#options.now() - this.#answeredAt > served.expire * 1000
  }

  /** Asks now. If a request is already running, asks again after it, because the zone may have changed since. */
  refresh(): void {
    if (this.#isAsking) {
      this.#isAskedAgain = true
      return
    }
    clearTimeout(this.#timer)
    this.#isAsking = true
    void this.#ask().then((waitS) => {
      this.#isAsking = false
      if (this.#isStopped) return
      if (this.#isAskedAgain) {
        this.#isAskedAgain = false
        this.refresh()
        return
      }
      // Vary the time, so that servers that started together do not always ask together.
      this.#timer = setTimeout(() => this.refresh(), waitS * 1000 * (0.9 + Math.random() / 10))
      this.#timer.unref()
    })
  }

  stop(): void {
    this.#isStopped = true
    clearTimeout(this.#timer)
  }

  /** Returns the seconds until the next request. */
  async #ask(): Promise<number> {
    const { primaries, served, onZone, onConfirmed, now } = this.#options
    const failures: string[] = []
    let waitS: number | undefined
    for (const from of primaries) {
      const received = await this.#askOne(from)
      if (this.#isStopped) return 0
      if (received.kind === 'failed') {
        failures.push(`${from.address} port ${from.port}: ${received.reason}`)
        continue
      }
      this.#answeredAt = now()
      this.#failure = undefined
      if (received.kind === 'new') {
        this.#received = received.serial
        onZone({ from, serial: received.serial, text: received.text })
      } else onConfirmed()
      waitS = bounded(received.refresh, REFRESH_MAX_S)
    }
    if (waitS !== undefined) return waitS
    this.#failure = failures.join('; ')
    // Retry sooner if there is no copy yet.
    const { retry = FIRST_RETRY_S } = served() ?? {}
    return bounded(retry, RETRY_MAX_S)
  }

  async #askOne(from: Primary): ReturnType<typeof receiveZone> {
    const { readKey, isRefused } = this.#options
    // The correction of a refused copy may have a lower serial.
    const serials = isRefused()
      ? { serial: this.serial, refused: this.#received }
      : { serial: this.#received ?? this.serial }
    try {
      return await receiveZone(from, { ...this.#options, key: readKey(), ...serials })
    } catch (error) {
      return { kind: 'failed', reason: (error as Error).message }
    }
  }
}

/** A day and an hour. Longer values in an SOA are mostly mistakes. */
const REFRESH_MAX_S = 86_400
const RETRY_MAX_S = 3600
const FIRST_RETRY_S = 5

function bounded(seconds: number, max: number): number {
  return Math.min(max, Math.max(1, seconds))
}
