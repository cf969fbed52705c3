import { FOLLOW_UP_MS, OVERDUE_MIN_MS, type ProbeResult, type ProbeTarget } from '@windrose/health'
import type { Cancel, Timing } from '@windrose/system'
import { Allowance } from './allowance.ts'
import type { Turns } from './turns.ts'

export interface DoubtsOptions {
  readonly clock: Timing
  readonly turns: Turns
  /** Whether more failures could take the target down. */
  readonly mayFall: (id: string) => boolean
  /** Starts a probe outside the schedule. False if there is no room for it. */
  readonly probeNow: (id: string) => boolean
  /** Called with a target that the other places should look at. */
  readonly onDoubt: (id: string) => void
}

/** What `Doubts` needs to know of one probe. */
export interface ProbeWatch {
  readonly onConnect: () => void
  /** Call it when the result has been counted. */
  readonly onEnd: (result: ProbeResult) => void
}

/**
 * Starts extra probes for targets with `down_after`. It changes no result: it only brings probes forward.
 *
 *   miss      a probe that fails, or takes much longer than usual
 *   one       further probes follow, without waiting for the timeout: quickly until `fall` have begun, then four in `down_after`.
 *             They end with the first success, or with the verdict
 *   two       the doubt spreads, to the other places and to some endpoints of the same site. These spread it further only if
 *             they miss twice themselves, so one lost packet or one dead endpoint costs little, however large the site is
 *
 * An origin that accepts connections may only be busy, and more requests would queue there until they time out. So a probe with a
 * connection is not late before half of its timeout, and only `fall` of these wait at a time.
 *
 * Extra probes are limited for each target and for the whole prober. Beyond the limits the schedule alone finds the verdict. Doubts
 * about another target or from another place get only half of each limit, so they cannot use up what a failure here needs.
 */
export class Doubts {
  readonly #options: DoubtsOptions
  readonly #watched = new Map<string, Watched>()
  readonly #probes = new Allowance(PROBER_BURST, 1000 / PROBER_PER_SECOND)
  readonly #reports = new Allowance(REPORTS_BURST, 1000 / REPORTS_PER_SECOND)

  constructor(options: DoubtsOptions) {
    this.#options = options
  }

  /** Adds a target, or renews what its id does not cover. */
  add(target: ProbeTarget): void {
    const { downAfterMs, fall, intervalMs } = target.check
    if (downAfterMs === undefined) return
    const known = this.#watched.get(target.id)
    if (known !== undefined) this.#options.turns.remove(known.target)
    this.#options.turns.add(target)
    if (known !== undefined) known.target = target
    else {
      const probes = new Allowance(2 * (fall + SPACED_PROBES), intervalMs)
      this.#watched.set(target.id, {
        target,
        probes,
        durationsMs: [],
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
    endRun(watched)
  }

  /** Call it when any probe begins. */
  watch(id: string): ProbeWatch | undefined {
    const watched = this.#watched.get(id)
    if (watched === undefined) return undefined
    const { clock } = this.#options
    const { run, target } = watched
    const lateMs = overdueMs(watched.durationsMs)
    const startedAt = clock.monotonicMs()
    watched.running++
    watched.startedAt = startedAt
    run.begun++
    let [isMissed, isConnected] = [false, false]
    const miss = (): void => {
      if (!isMissed && watched.run === run) this.#miss(watched)
      isMissed = true
    }
    let cancel = lateMs === undefined ? undefined : clock.after(lateMs, miss)
    return {
      onConnect: () => {
        if (isConnected) return
        isConnected = true
        watched.connected++
        if (lateMs === undefined || lateMs >= target.check.timeoutMs / 2) return
        cancel?.()
        cancel = clock.after(Math.max(1, startedAt + target.check.timeoutMs / 2 - clock.monotonicMs()), miss)
      },
      onEnd: ({ outcome, durationMs }) => {
        cancel?.()
        watched.running--
        if (isConnected) watched.connected--
        if (outcome === 'failure') miss()
        if (outcome !== 'success') return
        // Follow-ups that were delayed together count once.
        if (watched.run === run) watched.durationsMs = [durationMs, ...watched.durationsMs.slice(0, DURATIONS - 1)]
        endRun(watched)
      },
    }
  }

  /** Looks at a target that another place doubts, and at its site. */
  hear(id: string): void {
    const watched = this.#watched.get(id)
    if (watched === undefined) return
    this.#lookAt(id)
    this.#lookAround(watched)
  }

  #miss(watched: Watched): void {
    const { clock, mayFall, onDoubt } = this.#options
    const { run, target } = watched
    if (!mayFall(target.id)) return
    if (run.cancel === undefined) this.#followUp(watched)
    if (++run.misses !== 2) return
    this.#lookAround(watched)
    if (!this.#reports.has(clock.monotonicMs())) return
    this.#reports.take(clock.monotonicMs())
    onDoubt(target.id)
  }

  #followUp(watched: Watched): void {
    const { clock, mayFall } = this.#options
    const { run, target } = watched
    const { fall, downAfterMs = 0 } = target.check
    run.cancel = undefined
    if (!mayFall(target.id)) return
    const spacedMs = Math.max(FOLLOW_UP_MS, downAfterMs / SPACED_PROBES)
    const waitMs = (): number => watched.startedAt + (run.begun < fall ? FOLLOW_UP_MS : spacedMs) - clock.monotonicMs()
    const isFull = watched.running >= fall + SPACED_PROBES || watched.connected >= fall
    const isRefused = waitMs() <= 0 && (isFull || !this.#probe(watched, 0))
    run.cancel = clock.after(isRefused ? spacedMs : Math.max(1, waitMs()), () => this.#followUp(watched))
  }

  #lookAround({ target }: Watched): void {
    for (const id of this.#options.turns.neighbours(target, NEIGHBOURS)) this.#lookAt(id)
  }

  #lookAt(id: string): void {
    const watched = this.#watched.get(id)!
    // A target that has not answered its latest probe is looked after already.
    if (watched.run.begun === 0 && watched.durationsMs.length > 0 && this.#options.mayFall(id))
      this.#probe(watched, 1 / 2)
  }

  #probe({ target, probes }: Watched, reserve: number): boolean {
    const now = this.#options.clock.monotonicMs()
    if (!probes.has(now, reserve) || !this.#probes.has(now, reserve) || !this.#options.probeNow(target.id)) return false
    probes.take(now)
    this.#probes.take(now)
    return true
  }
}

interface Watched {
  target: ProbeTarget
  /** Its extra probes: enough for two doubts in a row, and then one in each interval. */
  readonly probes: Allowance
  /** Of its latest successful probes. */
  durationsMs: readonly number[]
  running: number
  /** The running probes that have a connection. */
  connected: number
  /** When its latest probe began. */
  startedAt: number
  run: Run
}

/** The probes that have begun since the last success. */
interface Run {
  begun: number
  misses: number
  /** Ends the timer of the next follow-up. */
  cancel: Cancel | undefined
}

function newRun(): Run {
  return { begun: 0, misses: 0, cancel: undefined }
}

function endRun(watched: Watched): void {
  watched.run.cancel?.()
  watched.run = newRun()
}

/**
 * Twice the usual duration; undefined before the first success. The two slowest probes are left out: with a mean, one
 * retransmission would delay every doubt for the next minute.
 */
function overdueMs(durationsMs: readonly number[]): number | undefined {
  const usualMs = durationsMs.toSorted((a, b) => b - a)[Math.min(2, durationsMs.length >> 1)]
  return usualMs === undefined ? undefined : usualMs + Math.max(OVERDUE_MIN_MS, usualMs)
}

const DURATIONS = 8
/** The follow-ups that are spread over `down_after`, so that an endpoint that recovers in that time is seen. */
const SPACED_PROBES = 4
const NEIGHBOURS = 8
const PROBER_BURST = 500
const PROBER_PER_SECOND = 100
/** Each report makes every other process read a store. */
const REPORTS_BURST = 16
const REPORTS_PER_SECOND = 4
