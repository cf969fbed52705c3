import type { ReceivedZone } from '@windrose/answering'
import type { Host } from '@windrose/core'
import { isNewerSerial, type Name, type SoaTimes } from '@windrose/dns'
import type { ServerAddress } from '@windrose/dns-client'
import type { TsigKey } from '@windrose/nameserver'
import type { Cancel } from '@windrose/system'

interface SecondaryOptions {
  readonly apex: Name
  /** All are asked, in this order: any of them may have the newest copy. */
  readonly primaries: readonly ServerAddress[]
  /** The listen address from which a primary can be reached, if there is one. */
  readonly sourceFor?: (primary: ServerAddress) => string | undefined
  /** Called for each request, so that a new key needs no restart. May reject. */
  readonly readKey: () => Promise<TsigKey | undefined>
  /** The SOA numbers of the served copy; undefined if there is none. */
  readonly served: () => SoaTimes | undefined
  /** Whether the newest transferred copy was refused. */
  readonly isRefused: () => boolean
  /** When a primary last confirmed that copy, in milliseconds since 1970. */
  readonly confirmedAt: Promise<number>
  readonly onZone: (zone: ZoneUpdate) => void
  /** A primary has confirmed the present copy. */
  readonly onConfirmed: () => void
}

/** A zone that was transferred. */
export interface ZoneUpdate {
  readonly from: ServerAddress
  readonly serial: number
  /** A master file. */
  readonly text: string
}

/**
 * Keeps a copy of a zone current. Asks the primaries after the SOA's refresh time, after its retry time if none is usable (RFC
 * 1034 4.3.5), and at once after a NOTIFY (RFC 1996).
 */
export class SecondaryZone {
  readonly #host: Host
  readonly #options: SecondaryOptions
  /** The serial of the newest transferred copy, which may not be served yet. */
  #received: number | undefined
  #answeredAt: number | undefined
  /** Why primaries were not usable when they were last asked. */
  readonly #failures = new Map<ServerAddress, string>()
  /** Failing primaries that are being asked in the background. */
  readonly #retried = new Set<ServerAddress>()
  /** Primaries that last accepted the address that the system chose, but not the listen address. */
  readonly #bySystem = new Set<ServerAddress>()
  #isAsking = false
  #isAskedAgain = false
  #isStopped = false
  #cancelTimer: Cancel | undefined

  constructor(host: Host, options: SecondaryOptions) {
    this.#host = host
    this.#options = options
    void options.confirmedAt.then((time) => {
      this.#answeredAt ??= time
    })
    this.refresh()
  }

  /** The serial of the served copy. */
  get serial(): number | undefined {
    return this.#options.served()?.serial
  }

  /** Why no primary was usable the last time; undefined if one was. */
  get failure(): string | undefined {
    return this.#failures.size === this.#options.primaries.length ? this.failures.join('; ') : undefined
  }

  /** The primaries that were not usable, each with the reason. */
  get failures(): readonly string[] {
    return this.#options.primaries.flatMap((primary) => {
      const reason = this.#failures.get(primary)
      return reason === undefined ? [] : [`${primary.address} port ${primary.port}: ${reason}`]
    })
  }

  /** Why a primary was not usable the last time; undefined if it was. */
  failureOf({ address, port }: ServerAddress): string | undefined {
    return this.#failures.entries().find(([primary]) => primary.address === address && primary.port === port)?.[1]
  }

  /** Whether no primary has answered for longer than the SOA's expire time (RFC 1035 3.3.13). */
  get isExpired(): boolean {
    const served = this.#options.served()
    if (served === undefined || this.#answeredAt === undefined) return false
    return this.#host.clock.wallMs() - this.#answeredAt > served.expire * 1000
  }

  /** Asks now. If a request is already running, asks again after it, because the zone may have changed since. */
  refresh(): void {
    if (this.#isAsking) {
      this.#isAskedAgain = true
      return
    }
    this.#cancelTimer?.()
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
      const { clock, chance } = this.#host
      this.#cancelTimer = clock.after(waitS * 1000 * (0.9 + chance.fraction() / 10), () => this.refresh())
    })
  }

  /** A transfer that is running has no effect. */
  stop(): void {
    this.#isStopped = true
    this.#cancelTimer?.()
  }

  /**
   * Takes the copy of the first primary that sends one, whatever its serial. Undefined if none does: see `failure`. After
   * `signal` is aborted, it takes none.
   */
  async retransfer(signal: AbortSignal): Promise<Omit<ZoneUpdate, 'text'> | undefined> {
    for (const from of this.#options.primaries) {
      const times = await this.#take(from, { signal })
      if (times !== undefined) return { from, serial: times.serial }
    }
    return undefined
  }

  /** Returns the seconds until the next request. */
  async #ask(): Promise<number> {
    const { primaries, served } = this.#options
    const failing = primaries.filter((primary) => this.#failures.has(primary))
    let times: SoaTimes | undefined
    for (const from of primaries) if (!failing.includes(from)) times = (await this.#take(from)) ?? times
    for (const from of failing) {
      // A silent primary must not hold up the changes of one that works.
      if (times === undefined) times = await this.#take(from)
      else if (!this.#retried.has(from)) {
        this.#retried.add(from)
        void this.#take(from).then(() => this.#retried.delete(from))
      }
    }
    // Retry sooner if there is no copy yet.
    if (times === undefined) return bounded(served()?.retry ?? FIRST_RETRY_S, RETRY_MAX_S)
    return bounded(times.refresh, REFRESH_MAX_S)
  }

  /** Asks one primary and hands on its copy. Undefined if it is not usable. */
  async #take(from: ServerAddress, forced?: Forced): Promise<SoaTimes | undefined> {
    const isUnwanted = (): boolean => this.#isStopped || forced?.signal.aborted === true
    if (isUnwanted()) return undefined
    const { onZone, onConfirmed } = this.#options
    const before = this.#received
    const received = await this.#askOne(from, forced)
    if (isUnwanted()) return undefined
    if (received.kind === 'failed') {
      this.#failures.set(from, received.reason)
      return undefined
    }
    this.#failures.delete(from)
    this.#answeredAt = this.#host.clock.wallMs()
    // Another primary may have sent a newer copy meanwhile.
    const isOvertaken =
      forced === undefined && this.#received !== before && !isNewerSerial(received.serial, this.#received!)
    if (received.kind === 'new' && !isOvertaken) {
      this.#received = received.serial
      onZone({ from, serial: received.serial, text: received.text })
    } else onConfirmed()
    return received
  }

  /** A primary mostly allows the address to which it sends NOTIFY. If that fails, the system chooses one. */
  async #askOne(primary: ServerAddress, forced: Forced | undefined): Promise<ReceivedZone> {
    const { clock, receiveZone } = this.#host
    const { apex, readKey, isRefused, sourceFor } = this.#options
    // The correction of a refused copy may have a lower serial.
    const serials = isRefused()
      ? { serial: this.serial, refused: this.#received }
      : { serial: this.#received ?? this.serial }
    const sources = [...new Set([sourceFor?.(primary), undefined])]
    const reasons = new Set<string>()
    try {
      const request = {
        apex,
        key: await readKey(),
        now: clock.wallMs,
        ...(forced ? { ...forced, serial: undefined } : serials),
      }
      for (const from of this.#bySystem.has(primary) ? sources.reverse() : sources) {
        const received = await receiveZone(primary, { ...request, from })
        if (received.kind === 'failed') reasons.add(received.reason)
        else {
          if (from === undefined) this.#bySystem.add(primary)
          else this.#bySystem.delete(primary)
          return received
        }
      }
    } catch (error) {
      reasons.add((error as Error).message)
    }
    return { kind: 'failed', reason: [...reasons].join(', ') }
  }
}

/** A transfer that an operator has requested. */
interface Forced {
  readonly signal: AbortSignal
}

/** A day and an hour. Longer values in an SOA are mostly mistakes. */
const REFRESH_MAX_S = 86_400
const RETRY_MAX_S = 3600
const FIRST_RETRY_S = 5

function bounded(seconds: number, max: number): number {
  return Math.min(max, Math.max(1, seconds))
}
