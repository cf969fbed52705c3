import type { Check, ProbeResult, ProbeTarget } from '@windrose/health'
import type { Cancel, Clock, Timing } from '@windrose/system'
import { CheckLoad, type CheckStats, type ProbeCounts, type SkipReason, sumCounts } from './check-load.ts'
import { Doubts, type DoubtsOptions } from './doubts.ts'
import { fractionOf, type Turn, Turns } from './turns.ts'

/**
 * Decides when each target is probed.
 *
 *   first     soon after the start, spread over at most a second, so that verdicts are there when the server needs them. A
 *             target that a source adds later is probed at once
 *   then      once per interval, at an offset that depends on the target's id and the agent's name. So the load stays even,
 *             agents that were started together do not probe together, and delays do not add up. Each start is delayed by a
 *             random part of the jitter. With `down_after`, `Turns` sets the offset, and `Doubts` adds probes
 *   faster    at the check's fast interval, if it has one, while the latest results contradict the target's verdict
 *   skipped   if the target's last probe is still running, too many probes are running, or the check has reached its limit.
 *             There is no queue: it would delay all probes, and the next probe gives the same information
 *
 * If there is room for only some probes, all targets have the same chance: a skipped target is probed at a random time in its
 * next interval, because otherwise those with the same offset would always lose. A target without a verdict, or whose latest
 * results contradict it, is retried sooner.
 *
 * While this thread is busy, targets wait for their turn instead, because that ends soon, or there are too many for it anyway.
 *
 * Waits on the monotonic clock, so setting the system's clock at most moves a turn.
 */
export class Scheduler {
  readonly #options: SchedulerOptions
  readonly #entries = new Map<string, Entry>()
  readonly #origin: number
  readonly #loads = new Map<string, CheckLoad>()
  /** Targets that wait because this thread is busy, the longest waiting first. */
  readonly #waiting = new Set<Entry>()
  readonly #turns = new Turns()
  readonly #doubts: Doubts
  #running = 0

  constructor(options: SchedulerOptions) {
    this.#options = options
    this.#doubts = new Doubts({ ...options, turns: this.#turns, probeNow: (id) => this.#probeNow(id) })
    this.#origin = this.#now()
  }

  /** Sets the targets to probe. Known targets keep their schedule. Running probes of removed targets are aborted. */
  setTargets(targets: readonly ProbeTarget[]): void {
    const wanted = new Map(targets.map((target) => [target.id, target]))
    for (const [id, entry] of this.#entries) if (!wanted.has(id)) this.#remove(entry)
    const added = [...wanted.values()].filter((target) => {
      const known = this.#entries.get(target.id)
      if (known !== undefined) known.target = target
      this.#doubts.add(target)
      return known === undefined
    })
    for (const load of this.#loads.values()) load.targets = 0
    for (const { check } of wanted.values()) this.#loadOf(check).targets++
    const spreadMs = Math.min(FIRST_SPREAD_MAX_MS, Math.max(FIRST_SPREAD_MIN_MS, added.length))
    for (const target of added) this.#add(target, spreadMs, this.#loadOf(target.check).targets)
  }

  /** Removes some targets, and adds others, whose first probes start at once, one each millisecond. */
  changeTargets(added: readonly ProbeTarget[], gone: readonly string[]): void {
    for (const entry of gone.flatMap((id) => this.#entries.get(id) ?? [])) {
      this.#loadOf(entry.target.check).targets--
      this.#remove(entry)
    }
    const unknown = added.filter(({ id }) => !this.#entries.has(id))
    for (const target of unknown) {
      this.#loadOf(target.check).targets++
      this.#doubts.add(target)
    }
    for (const target of unknown) this.#add(target, Math.min(FIRST_SPREAD_MAX_MS, unknown.length), unknown.length)
  }

  /** Takes effect for each target after its next probe. */
  takeTurn(turn: Turn): void {
    this.#turns.turn = turn
  }

  /** Looks at targets that another place doubts. */
  hearDoubts(ids: readonly string[]): void {
    for (const id of ids) this.#doubts.hear(id)
  }

  /** Stops all timers and running probes. Their results are dropped. */
  stop(): void {
    this.setTargets([])
  }

  get stats(): SchedulerStats {
    const checks = [...this.#loads.values()].map(({ stats }) => stats)
    return { targets: this.#entries.size, ...sumCounts(checks), checks }
  }

  /** `rivals` is the number of targets that share the rate of the check for their first probes. */
  #add(target: ProbeTarget, spreadMs: number, rivals: number): void {
    const place = fractionOf(`${this.#options.agent} ${target.id}`)
    const { intervalMs, initialDelayMs = 0, maxRate = Number.POSITIVE_INFINITY } = target.check
    const allowedMs = (rivals / maxRate) * 1000
    const startAt = this.#now() + initialDelayMs + place * Math.min(intervalMs, Math.max(spreadMs, allowedMs))
    const entry: Entry = {
      target,
      started: false,
      hurried: false,
      refusals: 0,
      cancel: undefined,
      isRunning: false,
      startedAt: startAt,
      aborts: new Set(),
      firstSlotAt: this.#origin + place * intervalMs,
      slot: 0,
    }
    // The second probe comes at least a whole interval after the first, so that the first result is valid for that long.
    entry.slot = slotFrom(entry, startAt + intervalMs) - 1
    this.#entries.set(target.id, entry)
    this.#fireAt(entry, startAt)
  }

  /** Starts waiting probes, as many as may run now. Called when a probe has ended, and has to be called when more may run. */
  admit(): void {
    for (const entry of this.#waiting) {
      if (this.#running >= this.#options.mayRun()) return
      this.#waiting.delete(entry)
      const now = this.#now()
      for (let slot = entry.slot + 1; slot < slotFrom(entry, now); slot++) {
        this.#loadOf(entry.target.check).skip('too_many_running')
      }
      this.#fire(entry)
    }
  }

  #remove(entry: Entry): void {
    this.#entries.delete(entry.target.id)
    this.#waiting.delete(entry)
    entry.cancel?.()
    for (const abort of entry.aborts) abort.abort()
    this.#doubts.remove(entry.target.id)
  }

  #fireAt(entry: Entry, time: number): void {
    entry.cancel = this.#options.clock.after(Math.max(1, time - this.#now()), () => this.#fire(entry))
  }

  #now(): number {
    return this.#options.clock.monotonicMs()
  }

  #fire(entry: Entry): void {
    const now = this.#now()
    const reason = this.#refuse(entry, now)
    if (reason === undefined) {
      const nextSlot = entry.refusals === 0 ? entry.slot + 1 : slotFrom(entry, now + entry.target.check.intervalMs)
      this.#start(entry, false)
      // At the fast interval, the result sets the time of the next probe.
      if (!entry.hurried) this.#fireInSlot(entry, nextSlot)
      return
    }
    if (reason !== 'still_running') entry.refusals++
    if (reason === 'too_many_running' && this.#running < this.#options.maxRunning) {
      this.#waiting.add(entry)
      return
    }
    const asksAgain = reason !== 'still_running' && (!entry.started || entry.hurried)
    if (!asksAgain || entry.refusals === 1) this.#loadOf(entry.target.check).skip(reason)
    if (asksAgain) this.#fireAt(entry, now + Math.min(RETRY_MS * entry.refusals, RETRY_MAX_MS))
    else this.#fireInSlot(entry, entry.slot + 1)
  }

  /** Extra probes leave half of the room to those of the schedule. */
  #probeNow(id: string): boolean {
    const entry = this.#entries.get(id)!
    const { check } = entry.target
    if (2 * this.#running >= this.#options.mayRun() || this.#loadOf(check).refuse(check, this.#now())) return false
    this.#start(entry, true)
    return true
  }

  #refuse({ target, isRunning }: Entry, now: number): SkipReason | undefined {
    if (isRunning) return 'still_running'
    if (this.#running >= this.#options.mayRun()) return 'too_many_running'
    return this.#loadOf(target.check).refuse(target.check, now)
  }

  /**
   * Sets the timer for this slot, or for the next one if it has passed. Probes missed during a pause of the process are not
   * repeated.
   */
  #fireInSlot(entry: Entry, slot: number): void {
    const { intervalMs, jitter, downAfterMs } = entry.target.check
    if (downAfterMs !== undefined) this.#moveToTurn(entry)
    entry.slot = Math.max(slot, slotFrom(entry, this.#now()))
    const late = this.#options.random() * (entry.refusals > 0 ? 1 : jitter)
    this.#fireAt(entry, entry.firstSlotAt + (entry.slot + late) * intervalMs)
  }

  /** Moves the slots to earlier times, so that no probe is late. Only the drift of clocks moves them a little to later ones. */
  #moveToTurn(entry: Entry): void {
    const { intervalMs } = entry.target.check
    const slotAt = entry.firstSlotAt + this.#options.clock.wallMs() - this.#now()
    const late = slotAt / intervalMs - this.#turns.phaseOf(entry.target)
    entry.firstSlotAt -= (late - Math.floor(late + DRIFT)) * intervalMs
  }

  async #start(entry: Entry, isExtra: boolean): Promise<void> {
    const abort = new AbortController()
    const load = this.#loadOf(entry.target.check)
    const watch = this.#doubts.watch(entry.target.id)
    entry.aborts.add(abort)
    entry.startedAt = this.#now()
    if (!isExtra) {
      entry.isRunning = true
      entry.started = true
      entry.refusals = 0
    }
    this.#running++
    load.begin(entry.target.check)
    const result = await this.#options.probe(entry.target, abort.signal, watch?.onConnect)
    this.#running--
    load.end(abort.signal.aborted ? undefined : result)
    entry.aborts.delete(abort)
    if (!isExtra) entry.isRunning = false
    this.admit()
    // One pause of this process spoils all probes that overlap, and must count as one inconclusive result.
    const counts = !abort.signal.aborted && !(isExtra && result.outcome === 'inconclusive')
    if (counts) this.#options.onResult(entry.target, result)
    watch?.onEnd(result)
    // `onResult` may have removed the target.
    if (this.#entries.get(entry.target.id) !== entry) return
    if (!entry.isRunning && !this.#waiting.has(entry)) this.#pace(entry)
  }

  /**
   * Switches a target to its fast interval and back. The normal interval then starts from the probe that settled the verdict, but a
   * target with `down_after` misses no turn.
   */
  #pace(entry: Entry): void {
    const { startedAt } = entry
    const { intervalMs, fastIntervalMs, downAfterMs } = entry.target.check
    const hurried = fastIntervalMs !== undefined && this.#options.isInTransition(entry.target)
    if (!hurried && !entry.hurried) return
    entry.hurried = hurried
    entry.cancel?.()
    if (hurried) this.#fireAt(entry, startedAt + fastIntervalMs)
    else this.#fireInSlot(entry, slotFrom(entry, startedAt + (downAfterMs === undefined ? intervalMs : 1)))
  }

  #loadOf(check: Check): CheckLoad {
    let load = this.#loads.get(check.name)
    if (load === undefined) {
      load = new CheckLoad(check)
      this.#loads.set(check.name, load)
    }
    return load
  }
}

export interface SchedulerOptions extends Pick<DoubtsOptions, 'mayFall' | 'onDoubt'> {
  /** The agent's name. */
  readonly agent: string
  readonly clock: Timing & Pick<Clock, 'wallMs'>
  /** Never rejects, and ends soon after the signal aborts. */
  readonly probe: (target: ProbeTarget, signal: AbortSignal, onConnect?: () => void) => Promise<ProbeResult>
  readonly onResult: (target: ProbeTarget, result: ProbeResult) => void
  /** Whether the latest results contradict the target's verdict. Called after `onResult`. */
  readonly isInTransition: (target: ProbeTarget) => boolean
  /** Returns a number from 0 to below 1. */
  readonly random: () => number
  /** Maximum number of probes at the same time. */
  readonly maxRunning: number
  /** How many of them may run now: fewer while the thread is busy. */
  readonly mayRun: () => number
}

export interface SchedulerStats extends ProbeCounts {
  readonly targets: number
  /** By name of the check. Removed checks are kept, so that counters never decrease. */
  readonly checks: readonly CheckStats[]
}

interface Entry {
  target: ProbeTarget
  started: boolean
  /** Whether the target is probed at its fast interval: each result sets the timer for the next probe. */
  hurried: boolean
  /** Number of times in a row that its probe was skipped for lack of room. */
  refusals: number
  /** Ends the timer of its next probe. */
  cancel: Cancel | undefined
  /** Whether a probe of the schedule is running. */
  isRunning: boolean
  /** When its latest probe began, extra ones included. */
  startedAt: number
  /** One for each running probe. */
  readonly aborts: Set<AbortController>
  /**
   * The monotonic time of slot 0. There is one slot per interval. Slots are counted instead of adding up times, which would cause
   * rounding errors.
   */
  firstSlotAt: number
  /** The slot that the timer is set for. Before the first probe, the slot before that of the second. */
  slot: number
}

/** On average one first probe starts per millisecond, within these limits. */
const FIRST_SPREAD_MIN_MS = 250
const FIRST_SPREAD_MAX_MS = 1000

/** Delay before a skipped target is retried. Grows with each attempt. */
const RETRY_MS = 50
const RETRY_MAX_MS = 1000

/** As a share of the interval. */
const DRIFT = 0.05

/** The first slot that starts at or after `time`. */
function slotFrom({ firstSlotAt, target }: Entry, time: number): number {
  return Math.ceil((time - firstSlotAt) / target.check.intervalMs)
}
