import type { Socket } from 'node:net'
import type { FailureKind, ProbeResult } from '@windrose/health'
import type { ProbeSignal } from './probe-signal.ts'

/**
 * One probe, from its start to its result.
 *
 * Only the first outcome counts: an answer after the deadline is ignored, and so is an error after the answer. When there is a
 * result, all sockets and processes of the probe are closed.
 */
export class ProbeAttempt {
  readonly result: Promise<ProbeResult>
  /** What the probe waits for. It is the reason if the deadline passes: `no answer`. */
  waitingFor = 'no connection'
  /** Whether the agent's resolver is being asked and may itself be silent. A passed deadline then reveals nothing about the target. */
  isResolving = false
  /** Whether the target has asked for fewer requests. */
  isRateLimited = false
  /** The application seems to run, even if the probe fails. A lost connection takes that back. */
  showsLife = false
  /** Whether the probe will open another connection if this one is lost. */
  mayReconnect = false
  readonly timeoutMs: number
  #settle: (result: ProbeResult) => void = () => undefined
  #over = false
  #awaitsPacket = false
  readonly #startedAt = performance.now()
  readonly #lostMs: () => number
  readonly #lostBefore: number
  readonly #busyMs: () => number
  /** While the kernel connects: the value of `#busyMs` when it began. */
  #busyBefore: number | undefined
  #deadline: NodeJS.Timeout
  /** The time of pauses that have ended, and the start of one that has not. */
  #pausedMs = 0
  #pausedAt: number | undefined
  #exchangeFrom: number | undefined
  #sparesSockets = false
  readonly #onEnd: (() => void)[] = []

  /**
   * `lostMs` returns the time in which the process did not run. It counts neither for the timeout nor for the duration. `busyMs` returns
   * the part of it that consists of short delays.
   */
  constructor(timeoutMs: number, signal: ProbeSignal, lostMs: () => number = noTime, busyMs: () => number = noTime) {
    this.#busyMs = busyMs
    this.timeoutMs = timeoutMs
    this.#lostMs = lostMs
    this.#lostBefore = lostMs()
    this.result = new Promise((resolve) => {
      this.#settle = resolve
    })
    this.#deadline = this.#expireIn(timeoutMs)
    const abort = () => this.giveUp('the prober is stopping')
    signal.addEventListener('abort', abort)
    this.onEnd(() => signal.removeEventListener('abort', abort))
    if (signal.aborted) abort()
  }

  get isOver(): boolean {
    return this.#over
  }

  succeed(reason: string, degraded = false, more?: Pick<ProbeResult, 'load' | 'isExpiring' | 'isPassive'>): void {
    this.#end('success', reason, degraded, more)
  }

  fail(reason: string, kind?: FailureKind): void {
    if (kind !== 'closed' || !this.mayReconnect) this.#end('failure', reason, false, kind && { kind })
  }

  /** Fails with a status of 500 or more. */
  failByServerError(reason: string, status: number): void {
    this.#end('failure', reason, false, { serverError: status })
  }

  /** Ends the probe as inconclusive: a problem of the agent itself reveals nothing about the target. */
  giveUp(reason: string): void {
    this.#end('inconclusive', reason, false)
  }

  /** Destroys the socket when the probe ends, and ignores its later errors, which would otherwise end the process. */
  hold(socket: Socket): void {
    socket.on('error', ignore)
    this.onEnd(() => this.#sparesSockets || socket.destroy())
  }

  /** Passes on the errors of a socket until the probe ends. A listener that stayed would keep the whole probe in memory with its connection. */
  onError(socket: Socket, listener: (error: Error) => void): void {
    socket.on('error', listener)
    this.onEnd(() => socket.off('error', listener))
  }

  /** Leaves the sockets open when the probe ends. */
  spareSockets(): void {
    this.#sparesSockets = true
  }

  /** The probe waits for the first packet of its target. If the deadline passes, the target is silent. */
  awaitPacket(waitingFor: string): void {
    this.waitingFor = waitingFor
    this.#awaitsPacket = true
  }

  /**
   * Notes that a connection is being opened. The kernel connects without this thread, so short delays do not extend that wait. A large site
   * that fails causes many.
   */
  beginConnect(): void {
    this.awaitPacket('no connection')
    this.#busyBefore = this.#busyMs()
  }

  endConnect(): void {
    this.#awaitsPacket = false
    this.#busyBefore = undefined
  }

  /** Notes that the connection is open, and that the request goes out now. */
  beginExchange(): void {
    this.#exchangeFrom = this.#ranMs
  }

  /** Stops the clock while the probe waits for this process. Returns the function that starts it again. */
  pause(): () => void {
    const pausedAt = this.#livedMs
    this.#pausedAt = pausedAt
    return () => {
      this.#pausedMs += this.#livedMs - pausedAt
      this.#pausedAt = undefined
    }
  }

  /** Calls `release` when the probe ends, or at once if it has ended. */
  onEnd(release: () => void): void {
    if (this.#over) release()
    else this.#onEnd.push(release)
  }

  get #ranMs(): number {
    return Math.max(0, (this.#pausedAt ?? this.#livedMs) - this.#pausedMs)
  }

  get #livedMs(): number {
    const busyMs = this.#busyBefore === undefined ? 0 : this.#busyMs() - this.#busyBefore
    return performance.now() - this.#startedAt - (this.#lostMs() - this.#lostBefore) + busyMs
  }

  #expireIn(waitMs: number): NodeJS.Timeout {
    const expire = () => {
      if (this.#over) return
      const leftMs = this.timeoutMs - this.#ranMs
      const reason = `${this.waitingFor} within ${this.timeoutMs} ms`
      if (leftMs > 0) this.#deadline = this.#expireIn(Math.ceil(leftMs))
      else if (this.isResolving) this.giveUp(reason)
      else this.fail(reason, this.#awaitsPacket ? 'silent' : undefined)
    }
    // After a busy turn of the event loop, timers run first. Read an answer that has already arrived before giving up.
    // The probe's sockets keep the process alive, so the timer does not need to.
    return setTimeout(() => setImmediate(expire), waitMs).unref()
  }

  #end(
    outcome: ProbeResult['outcome'],
    reason: string,
    degraded: boolean,
    more?: Pick<ProbeResult, 'load' | 'kind' | 'isExpiring' | 'isPassive' | 'serverError'>,
  ): void {
    if (this.#over) return
    this.#over = true
    clearTimeout(this.#deadline)
    const durationMs = this.#ranMs
    const waitedMs = this.#pausedMs + (this.#pausedAt === undefined ? 0 : this.#livedMs - this.#pausedAt)
    for (const release of this.#onEnd.splice(0)) release()
    const exchange = this.#exchangeFrom !== undefined && { exchangeMs: Math.max(0, durationMs - this.#exchangeFrom) }
    const wait = outcome === 'failure' && waitedMs > 0 && { waitedMs }
    const limit = this.isRateLimited && ({ isRateLimited: true } as const)
    const life = outcome === 'failure' && this.showsLife && more?.kind === undefined && ({ showsLife: true } as const)
    this.#settle({ outcome, reason, degraded, durationMs, ...exchange, ...wait, ...limit, ...life, ...more })
  }
}

function ignore(): void {}

function noTime(): number {
  return 0
}
