import {
  checkTimeMs,
  FOLLOW_UP_MS,
  OVERDUE_MIN_MS,
  type ProbeResult,
  type ProbeTarget,
  RENEWALS_PER_SECOND,
} from '@windrose/health'
import type { Cancel, Timing } from '@windrose/system'
import { TokenBucket } from '../token-bucket.ts'
import type { ProbeTurns } from './turns.ts'

/** The options of `Doubts`. */
export interface DoubtsOptions {
  readonly clock: Timing
  readonly turns: ProbeTurns
  /** Whether handshakes of an owner wait for this thread. */
  readonly isCongested: (owner: ProbeTarget['owner']) => boolean
  /** Whether more failures could take the target down. */
  readonly mayFall: (id: string) => boolean
  /** Starts a probe outside the schedule, now or soon. False if there is no room for it. */
  readonly probeNow: (id: string, mustConnect: boolean, isFollowUp: boolean) => boolean
  /** Called with a target that the other places should look at. */
  readonly onDoubt: (id: string) => void
}

/** What `Doubts` needs to know of one probe. */
export interface ProbeWatch {
  readonly onConnect: () => void
  /** Call it when the result has been counted, or has been dropped. */
  readonly onEnd: (result: ProbeResult | undefined) => void
}

/**
 * Starts extra probes for targets with `down_after`. It changes no result: it only brings probes forward.
 *
 *   miss      a probe that fails, or takes much longer than usual
 *   one       further probes follow, without waiting for the timeout: quickly until `fall` have begun, then four in `down_after`.
 *             They end with the first success, or with the verdict
 *   two       the doubt spreads, to the other places and to a sample of the same site. If half of a sample miss twice, the next
 *             one is eight times as large. So a dead site is covered in a few steps, and one dead endpoint costs little
 *
 * The doubt also has the machines of the same pool probed that are down. In a rolling deploy, the previous one is back by then, and the pool
 * needs it before it has passed `rise` probes (C3).
 *
 * An origin that accepts connections may only be busy, and more requests would queue there until they time out. So a probe with a
 * connection is not late before half of its timeout, and only `fall` of these wait at a time.
 *
 * The `OriginPace` limits the extra probes of each target, and first samples are limited for each site. Beyond the limits the schedule
 * alone finds the verdict.
 */
export class Doubts {
  readonly #options: DoubtsOptions
  readonly #watched = new Map<string, Watched>()
  /** By site. */
  readonly #samples = new Map<string, TokenBucket>()
  /** Each follow-up of a kept connection that is late costs a handshake, and its site may only be slow. */
  readonly #lateOnKept = new TokenBucket(RENEWALS_PER_SECOND, 1000 / RENEWALS_PER_SECOND)
  /** The number of targets with follow-ups. */
  #doubted = 0
  readonly #reports = new TokenBucket(REPORTS_BURST, 1000 / REPORTS_PER_SECOND)

  constructor(options: DoubtsOptions) {
    this.#options = options
  }

  /** Whether so many targets are in doubt that their probes need all the time of this thread. */
  get isCrowded(): boolean {
    return this.#doubted > CROWD
  }

  /** Adds a target, or renews what its id does not cover. */
  add(target: ProbeTarget): void {
    const { downAfterMs } = target.check
    if (downAfterMs === undefined) return
    const known = this.#watched.get(target.id)
    if (known !== undefined) this.#options.turns.remove(known.target)
    this.#options.turns.add(target)
    if (known !== undefined) known.target = target
    else {
      this.#watched.set(target.id, {
        target,
        durationsMs: [],
        lateMs: undefined,
        running: 0,
        connected: 0,
        startedAt: 0,
        run: newRun(),
      })
    }
  }

  remove(id: string): void {
    const watched = this.#watched.get(id)
    if (watched === undefined) return
    this.#watched.delete(id)
    this.#options.turns.remove(watched.target)
    this.#endRun(watched)
  }

  /** Begins to watch a probe. Call it for each one. `isOnKept`: it uses the connection of an earlier one, whose silence proves nothing. */
  watch(id: string, isOnKept: boolean): ProbeWatch | undefined {
    const watched = this.#watched.get(id)
    if (watched === undefined) return undefined
    const { clock, isCongested } = this.#options
    const { run, lateMs } = watched
    const patienceMs = Math.ceil(Math.max(lateMs ?? 0, watched.target.check.timeoutMs / 2))
    const startedAt = clock.monotonicMs()
    watched.running++
    watched.startedAt = startedAt
    run.isQueued = false
    if (!isOnKept) run.begun++
    let isMissed = false
    let isConnected = false
    const miss = (): void => {
      if (!isMissed && watched.run === run) this.#miss(watched, startedAt)
      isMissed = true
    }
    const missIfLate = (): void => {
      const now = clock.monotonicMs()
      if (isConnected && now < startedAt + patienceMs - 1) lookAfter(startedAt + patienceMs - now)
      else if (!isConnected && !isOnKept) miss()
      // While handshakes wait for this thread, further ones would only make all later.
      else if (!isCongested(watched.target.owner) && (isConnected || this.#lateOnKept.tryTake(now))) miss()
    }
    let cancel: Cancel | undefined
    // After a busy turn of the event loop, timers run before the responses are read that have arrived meanwhile.
    const lookAfter = (ms: number): void => {
      cancel = clock.after(ms, () => {
        cancel = clock.after(0, missIfLate)
      })
    }
    if (lateMs !== undefined) lookAfter(isOnKept ? patienceMs : lateMs)
    return {
      onConnect: () => {
        if (!isConnected) watched.connected++
        isConnected = true
      },
      onEnd: (result) => {
        cancel?.()
        watched.running--
        if (isConnected) watched.connected--
        if (result?.outcome === 'success') this.#succeed(watched, watched.run === run ? result.durationMs : undefined)
        if (result?.outcome !== 'failure') return
        if (isOnKept) run.begun++
        run.isAnswered = result.isAnswered === true
        run.mayBeLimit = result.unborneLoad !== undefined
        miss()
      },
    }
  }

  /** Whether another machine of a target's pool has just begun to fail, while the target was down. */
  isNeeded(id: string): boolean {
    return this.#options.clock.monotonicMs() < (this.#watched.get(id)?.neededUntil ?? 0)
  }

  /** Notes that an extra probe has found no room when its turn came. */
  noteRefusal(id: string): void {
    this.#watched.get(id)!.run.isQueued = false
  }

  /** Looks at a target that another place doubts, and at its site. */
  hear(id: string): void {
    const watched = this.#watched.get(id)
    if (watched === undefined) return
    if (this.#isUndoubted(id)) this.#probe(watched, false, true)
    this.#takeFirstSample(watched)
  }

  /** Follow-ups that were delayed together count once, so only the first has a `durationMs`. */
  #succeed(watched: Watched, durationMs: number | undefined): void {
    if (durationMs !== undefined) {
      watched.durationsMs = [durationMs, ...watched.durationsMs.slice(0, DURATIONS - 1)]
      watched.lateMs = overdueMs(watched.durationsMs)
    }
    this.#endRun(watched)
  }

  #endRun(watched: Watched): void {
    if (watched.run.cancel !== undefined) this.#doubted--
    watched.run.cancel?.()
    watched.run = newRun()
  }

  #miss(watched: Watched, startedAt: number): void {
    const { clock, mayFall, onDoubt } = this.#options
    const { run, target } = watched
    if (!mayFall(target.id)) return
    run.since ??= startedAt
    if (run.cancel === undefined) {
      this.#doubted++
      this.#followUp(watched)
    }
    if (++run.misses < 2) return
    run.hasSpread ||= run.mayBeLimit || this.#takeFirstSample(watched)
    if (run.misses > 2) return
    const { sample } = run
    if (sample !== undefined && ++sample.missed === Math.ceil(sample.size / 2))
      this.#takeSample(watched, SAMPLE * sample.size, true)
    if (!run.mayBeLimit && this.#reports.tryTake(clock.monotonicMs())) onDoubt(target.id)
  }

  #followUp(watched: Watched): void {
    const { clock, mayFall } = this.#options
    const { run, target } = watched
    const { fall, downAfterMs = 0 } = target.check
    run.cancel = undefined
    if (!mayFall(target.id)) return void this.#doubted--
    const spacedMs = Math.max(FOLLOW_UP_MS, downAfterMs / SPACED_PROBES)
    const waitMs = (): number => (run.isQueued ? FOLLOW_UP_MS : this.#nextAt(watched, spacedMs) - clock.monotonicMs())
    const isFull = watched.running >= (run.isAnswered ? 1 : fall + SPACED_PROBES) || watched.connected >= fall
    const isRefused = waitMs() <= 0 && (isFull || !this.#probe(watched, true, false))
    run.cancel = clock.after(isRefused ? spacedMs : Math.max(1, Math.ceil(waitMs())), () => this.#followUp(watched))
  }

  /** In a crowd only the last of the spaced probes is made. That one shows whether the failure has lasted. */
  #nextAt({ run, startedAt, target, running, connected, lateMs = 0 }: Watched, spacedMs: number): number {
    const { fall, timeoutMs, downAfterMs = 0 } = target.check
    // After prompt failures, the spaced probes complete the count as well.
    const needed =
      running === 0 && !this.isCrowded && downAfterMs >= SPACED_PROBES * FOLLOW_UP_MS
        ? Math.max(2, fall - SPACED_PROBES)
        : fall
    if (run.begun < Math.min(fall, needed)) return startedAt + FOLLOW_UP_MS
    const lastAt = run.since! + downAfterMs
    // The probes that wait for a response suffice for a verdict. So the next one looks as late as it can still prevent that.
    if (connected > 0 && startedAt + timeoutMs >= lastAt)
      return startedAt + Math.max(spacedMs, timeoutMs - Math.max(spacedMs, lateMs))
    if (!this.isCrowded) return startedAt + spacedMs
    return startedAt < lastAt ? lastAt : startedAt + downAfterMs
  }

  /** Returns false if the site has had enough of these for the moment. */
  #takeFirstSample(watched: Watched): boolean {
    const { site } = watched.target
    if (site === undefined) return true
    const isAllowed = this.#samples
      .getOrInsertComputed(site, () => new TokenBucket(SAMPLES_BURST, SAMPLE_MS))
      .tryTake(this.#options.clock.monotonicMs())
    if (!isAllowed) return false
    this.#takeSample(watched, SAMPLE, false)
    this.#probeFallenNeighbours(watched)
    return true
  }

  /** Probes the machines of a target's pool that are down, and lets them skip `rise`, unless most of the pool is still up. */
  #probeFallenNeighbours({ target }: Watched): void {
    const { clock, mayFall, turns } = this.#options
    const { pool, family, check } = target
    const isOfPool = ({ target: other }: Watched): boolean =>
      other.pool === pool && other.family === family && other.check.name === check.name
    const find = (count: number, isWanted: (watched: Watched) => boolean): readonly string[] =>
      turns.neighbours(target, count, (id) => isOfPool(this.#watched.get(id)!) && isWanted(this.#watched.get(id)!))
    const fallen = find(SAMPLE, (other) => other.lateMs !== undefined && !mayFall(other.target.id))
    if (fallen.length === 0 || find(fallen.length + 2, (other) => mayFall(other.target.id)).length > fallen.length + 1)
      return
    for (const id of fallen) {
      const other = this.#watched.get(id)!
      other.neededUntil = clock.monotonicMs() + checkTimeMs(check)[0] + check.timeoutMs
      this.#probe(other, true, true)
    }
  }

  /** Kept connections can show a failing response. Any other failure may be one of new connections only. */
  #takeSample({ target, run }: Watched, size: number, isFollowUp: boolean): void {
    const sample = { size: 0, missed: 0 }
    for (const id of this.#options.turns.neighbours(target, size, this.#isUndoubted)) {
      const other = this.#watched.get(id)!
      if (!this.#probe(other, isFollowUp, !run.isAnswered)) continue
      other.run.sample = sample
      sample.size++
    }
  }

  /** A target that has not answered its latest probe is looked after already. */
  readonly #isUndoubted = (id: string): boolean => {
    const { run, lateMs } = this.#watched.get(id)!
    return run.begun === 0 && !run.isQueued && lateMs !== undefined && this.#options.mayFall(id)
  }

  #probe({ target, run }: Watched, isFollowUp: boolean, mustConnect: boolean): boolean {
    run.isQueued = true
    const hasRoom = this.#options.probeNow(target.id, mustConnect, isFollowUp)
    if (!hasRoom) run.isQueued = false
    return hasRoom
  }
}

interface Watched {
  target: ProbeTarget
  /** The durations of its latest successful probes. */
  durationsMs: readonly number[]
  /** When a probe without a connection is late. Undefined before the first success. */
  lateMs: number | undefined
  running: number
  /** The running probes that have a connection. */
  connected: number
  /** When its latest probe began. */
  startedAt: number
  /** Until when its pool needs it, while it is down. */
  neededUntil?: number
  run: Run
}

/** The probes that have begun since the last success. */
interface Run {
  begun: number
  misses: number
  /** When the first missed probe began. */
  since?: number
  /** Whether an extra probe waits for its start. */
  isQueued: boolean
  /** Whether its last failure was a complete response on a connection that stays open. */
  isAnswered: boolean
  /** Whether a limiter explains its last failure. If that made others probe, their failures would keep the doubt alive. */
  mayBeLimit: boolean
  /** The sample that it is part of, and whether it has caused one. */
  sample?: { readonly size: number; missed: number }
  hasSpread: boolean
  /** Ends the timer of the next follow-up. */
  cancel: Cancel | undefined
}

function newRun(): Run {
  return {
    begun: 0,
    misses: 0,
    isQueued: false,
    isAnswered: false,
    mayBeLimit: false,
    hasSpread: false,
    cancel: undefined,
  }
}

/**
 * The time after which a probe is late. Twice the usual duration. The two slowest probes are left out: with a mean, one retransmission
 * would delay every doubt for the next minute.
 */
function overdueMs(durationsMs: readonly number[]): number {
  const usualMs = durationsMs.toSorted((a, b) => b - a)[Math.min(2, durationsMs.length >> 1)]!
  return Math.round(usualMs + Math.max(OVERDUE_MIN_MS, usualMs))
}

const DURATIONS = 8
/** The follow-ups that are spread over `down_after`, so that an endpoint that recovers in that time is seen. */
const SPACED_PROBES = 4
const CROWD = 200
const SAMPLE = 8
const SAMPLES_BURST = 4
const SAMPLE_MS = 500
/** The most doubts that are reported at once. Each report makes every other process read a store. */
const REPORTS_BURST = 16
const REPORTS_PER_SECOND = 4
