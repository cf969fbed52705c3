import {
  AWAITED,
  COMPARISON,
  findFront,
  PATTERN,
  type ProbeResult,
  type ProbeTarget,
  SUSPICION,
  whileAwaited,
} from '@windrose/health'
import type { Clock, Timing } from '@windrose/system'
import type { OriginLimits } from '../origin-limits.ts'
import { ProbeAbort } from '../probes/probe-signal.ts'
import type { CheckStats, ProbeCounts, SkipReason } from './check-load.ts'
import { Doubts, type DoubtsOptions } from './doubts.ts'
import { runAlone, type ScheduleEntry, slotFrom } from './entry.ts'
import { OriginPace } from './origin-pace.ts'
import { ProbeRunner, type ProbeRunnerOptions } from './probe-runner.ts'
import { QuickSamples, type QuickSamplesOptions } from './quick-samples.ts'
import { type LateCheck, RealIntervals } from './real-intervals.ts'
import { Sampler } from './sampler.ts'
import { hashToFraction, ProbeTurns, type Turn } from './turns.ts'

/**
 * Decides when each target is probed. The `ProbeRunner` runs the probes.
 *
 *   first     soon after the start, spread over at most a second, so that verdicts are there when the server needs them. A
 *             target that a source adds later is probed at once
 *   then      once per interval, at an offset that depends on the target's id and the agent's name. So the load stays even,
 *             agents that were started together do not probe together, and delays do not add up. Each start is delayed by a
 *             random part of the jitter. With `down_after`, `ProbeTurns` sets the offset, and `Doubts` adds probes
 *   faster    at the check's fast interval, if it has one, while the latest results contradict the target's verdict, and every
 *             few seconds while a manual failover waits for them
 *   quick     `QuickSamples` adds probes that only count for the score, while that is in doubt
 *   slower    if the `OriginPace` of the target says so. It also limits all extra probes
 *   skipped   if the target's last probe is still running, too many probes are running, or the check has reached its limit.
 *             The next probe gives the same information
 *
 * If there is room for only some probes, all targets have the same chance: a skipped target is probed at a random time in its
 * next interval, because otherwise those with the same offset would always lose. A target without a verdict, or whose latest
 * results contradict it, is retried sooner.
 *
 * While this thread is busy, targets wait in the `StartQueue` instead, because that ends soon, or there are too many for it anyway.
 * They also wait for the limit of a check that several owners use (`LimitQueue`), and if they are down, for an origin that is slow
 * to make handshakes (`HandshakeLimit`).
 *
 * Waits on the monotonic clock, so setting the system's clock at most moves a turn.
 */
export class Scheduler {
  readonly #options: SchedulerOptions
  readonly #entries = new Map<string, ScheduleEntry>()
  readonly #origin: number
  readonly #runner: ProbeRunner
  readonly #intervals: RealIntervals
  readonly #turns = new ProbeTurns()
  readonly #doubts: Doubts
  readonly #quick: QuickSamples

  constructor(options: SchedulerOptions) {
    this.#options = options
    this.#doubts = new Doubts({
      ...options,
      turns: this.#turns,
      probeNow: (id, mustConnect, isFollowUp) => {
        const entry = this.#entries.get(id)!
        const evidence = isFollowUp || this.#quick.hasPattern(entry) ? 'verdict' : 'hint'
        return entry.pace.allows(entry.target, evidence, this.#now()) && this.#runner.enqueueExtra(entry, mustConnect)
      },
    })
    this.#origin = this.#now()
    this.#quick = new QuickSamples({
      ...options,
      hasSpareRoom: (entry) => this.#runner.hasSpareRoom(entry),
      start: (entry) => void this.#runner.sampleQuickly(entry),
    })
    const probe: ProbeRunnerOptions['probe'] = async (target, signal, hooks, pace) => {
      const begun = this.#entries.get(target.id)!.pace.load.begin(target.check, this.#now())
      const own = begun.followsBurst ? { ...hooks, followsBurst: true } : hooks
      const run = (): Promise<ProbeResult> => options.probe(target, signal, own, pace)
      const result = await (target.check.type === 'command' ? runAlone(this.#entries.get(target.id)!, run) : run())
      const entry = this.#entries.get(target.id)
      const ended = { ...begun, isOnKept: hooks.reuse?.idle !== undefined, mayFall: options.mayFall(target.id) }
      return entry?.pace.review(target, result, ended, this.#now()) ?? result
    }
    const onSample: ProbeRunnerOptions['onSample'] = (target, sample, pace, unborneLoad) => {
      const entry = this.#entries.get(target.id)!
      const { counts, released } = entry.pace.weigh(sample, unborneLoad)
      for (let i = 0; i < released; i++) options.onSample?.(target, 'failed', 'quick')
      if (counts && pace === 'regular') this.#quick.see(entry, sample)
      if (counts) options.onSample?.(target, sample, pace)
    }
    this.#runner = new ProbeRunner({ ...options, probe, onSample }, this.#doubts, this.#onEnd)
    this.#intervals = new RealIntervals(this.#origin)
  }

  /** Sets the targets to probe. Known targets keep their schedule. Running probes of removed targets are aborted. */
  setTargets(targets: readonly ProbeTarget[]): void {
    const wanted = new Map(targets.map((target) => [target.id, target]))
    for (const [id, entry] of this.#entries) if (!wanted.has(id)) this.#remove(entry)
    const added = this.#renew([...wanted.values()])
    const spreadMs = Math.min(FIRST_SPREAD_MAX_MS, Math.max(FIRST_SPREAD_MIN_MS, added.length))
    for (const target of added) this.#add(target, spreadMs, this.#runner.loadOf(target.check).targets.total)
    this.#runner.forgetUnused()
  }

  /** Removes some targets, and adds others, whose first probes start at once, one each millisecond. Known ones keep their schedule. */
  changeTargets(added: readonly ProbeTarget[], gone: readonly string[]): void {
    for (const entry of gone.flatMap((id) => this.#entries.get(id) ?? [])) this.#remove(entry)
    const unknown = this.#renew(added)
    for (const target of unknown) this.#add(target, Math.min(FIRST_SPREAD_MAX_MS, unknown.length), unknown.length)
    this.#runner.forgetUnused()
  }

  /** Sets this place's turn. It takes effect for each target after its next probe. */
  takeTurn(turn: Turn): void {
    this.#turns.turn = turn
  }

  /** Looks at targets that another place doubts. */
  hearDoubts(ids: readonly string[]): void {
    for (const id of ids) {
      const marked = this.#entries.get(id.slice(id.startsWith(PATTERN) ? PATTERN.length : 1))
      if (marked !== undefined && id.startsWith(SUSPICION)) this.#quick.hear(marked, id.startsWith(PATTERN))
      else if (marked !== undefined && id.startsWith(COMPARISON)) this.#quick.compare(marked)
      else if (marked !== undefined && id.startsWith(AWAITED)) this.#await(marked)
      else this.#doubts.hear(id)
    }
  }

  #await(entry: ScheduleEntry): void {
    entry.awaitedUntil = this.#now() + AWAITED_MS
    if (entry.started && !entry.isRunning && entry.queuedAt === undefined) this.#pace(entry)
  }

  /** Whether a target that is down may rise with one success, because its pool is losing another machine. */
  isNeeded(id: string): boolean {
    return this.#doubts.isNeeded(id)
  }

  /** Whether a target gets the quick samples of a comparison. */
  isCompared(id: string): boolean {
    return this.#entries.has(id) && this.#quick.isCompared(this.#entries.get(id)!)
  }

  /** Takes a quick sample of each of these targets, as far as there is room. */
  sample(ids: readonly string[]): void {
    for (const entry of ids.flatMap((id) => this.#entries.get(id) ?? [])) this.#quick.takeOne(entry)
  }

  /** Stops all timers and running probes. Their results are dropped. */
  stop(): void {
    this.setTargets([])
  }

  get stats(): SchedulerStats {
    const { checks, totals } = this.#runner
    return { targets: this.#entries.size, ...totals, checks, behind: this.#intervals.behindAt(this.#now()) }
  }

  /** Counts the targets, and renews what the ids of known ones do not cover. Returns the others. */
  #renew(targets: readonly ProbeTarget[]): readonly ProbeTarget[] {
    for (const target of targets) {
      const known = this.#entries.get(target.id)
      if (known !== undefined) {
        this.#runner.count(known.target, -1)
        known.target = target
      }
      this.#runner.count(target, 1)
      this.#doubts.add(target)
    }
    return targets.filter(({ id }) => !this.#entries.has(id))
  }

  /** `rivals` is the number of targets that share the rate of the check for their first probes. */
  #add(target: ProbeTarget, spreadMs: number, rivals: number): void {
    const place = hashToFraction(`${this.#options.agent} ${target.id}`)
    const { intervalMs, initialDelayMs = 0, maxRate = Number.POSITIVE_INFINITY } = target.check
    const allowedMs = (rivals / maxRate) * 1000
    const front = this.#entries.get(findFront(target)?.id ?? '')
    const delayMs = front?.started ? 0 : initialDelayMs
    const startAt = this.#now() + delayMs + place * Math.min(intervalMs, Math.max(spreadMs, allowedMs))
    const entry: ScheduleEntry = {
      target,
      started: false,
      hurried: false,
      awaitedUntil: Number.NEGATIVE_INFINITY,
      refusals: 0,
      cancel: undefined,
      isRunning: false,
      startedAt: startAt,
      routineAt: undefined,
      running: 0,
      abort: undefined,
      lastRun: undefined,
      countedSlot: undefined,
      newConnections: 0,
      reached: 'nothing',
      unpacedAt: 0,
      pace: new OriginPace(this.#options.limits, this.#turns, front?.pace),
      sampler: new Sampler(),
      removed: new ProbeAbort(),
      start: (waitedFor) => this.#fire(entry, waitedFor),
      withdraw: undefined,
      withdrawExtra: undefined,
      queuedAt: undefined,
      firstSlotAt: front ? front.firstSlotAt + intervalMs / 2 : this.#origin + place * intervalMs,
      slot: 0,
    }
    // The second probe comes at least a whole interval after the first, so that the first result is valid for that long.
    entry.slot = slotFrom(entry, startAt + intervalMs) - 1
    this.#entries.set(target.id, entry)
    this.#fireAt(entry, startAt)
  }

  #remove(entry: ScheduleEntry): void {
    this.#entries.delete(entry.target.id)
    entry.cancel?.()
    this.#runner.count(entry.target, -1)
    this.#runner.remove(entry)
    this.#doubts.remove(entry.target.id)
    this.#quick.end(entry)
  }

  /** With many targets, the probes of a moment start together: waking up costs as much as a probe. */
  #fireAt(entry: ScheduleEntry, time: number): void {
    const tickMs = Math.min(TICK_MAX_MS, entry.target.check.intervalMs / TICKS)
    const at = entry.started && this.#entries.size > MANY_TARGETS ? Math.ceil(time / tickMs) * tickMs : time
    entry.cancel = this.#options.clock.after(Math.max(1, at - this.#now()), () => this.#enqueue(entry))
  }

  #now(): number {
    return this.#options.clock.monotonicMs()
  }

  #enqueue(entry: ScheduleEntry): void {
    const now = this.#now()
    const isDue = !entry.started || entry.pace.isDue(entry.target, entry.startedAt, now)
    const isStrained = entry.pace.isStrained(entry.target.check, now)
    // A verdict that is under way slows down to the regular pace, but does not stop.
    const restsUntil = entry.startedAt + entry.target.check.intervalMs
    if (isStrained && entry.hurried && now < restsUntil - 1) return void this.#fireAt(entry, restsUntil)
    if (!entry.hurried && (isStrained || !this.#options.takeTurn(entry.target, isDue))) {
      entry.routineAt = undefined
      return void this.#fireInSlot(entry, entry.slot + 1)
    }
    entry.queuedAt = now
    this.#runner.enqueue(entry)
  }

  #fire(entry: ScheduleEntry, waitedFor: SkipReason | undefined): void {
    const now = this.#now()
    const { check } = entry.target
    const reason = entry.isRunning ? 'still_running' : this.#runner.refuse(entry, false)
    const missed = Math.floor((now - entry.queuedAt!) / check.intervalMs)
    for (let i = 0; i < missed; i++) this.#runner.loadOf(check).skip(waitedFor ?? 'too_many_running')
    entry.queuedAt = undefined
    this.#measure(entry, reason ?? waitedFor, now)
    if (reason === undefined) {
      const nextSlot = entry.refusals === 0 ? entry.slot + 1 : slotFrom(entry, now + check.intervalMs)
      this.#runner.start(entry, false)
      // At the fast interval, the result sets the time of the next probe.
      if (!entry.hurried) this.#fireInSlot(entry, nextSlot)
      return
    }
    if (reason !== 'still_running') entry.refusals++
    const asksAgain = reason !== 'still_running' && (!entry.started || entry.hurried)
    if (!asksAgain || entry.refusals === 1) this.#runner.loadOf(check).skip(reason)
    if (asksAgain) this.#fireAt(entry, now + Math.min(RETRY_MS * entry.refusals, RETRY_MAX_MS))
    else this.#fireInSlot(entry, entry.slot + 1)
  }

  /** A probe that is late by a configured limit, or by its own last one, is no sign that the prober falls behind. */
  #measure(entry: ScheduleEntry, reason: SkipReason | undefined, now: number): void {
    if (reason === 'too_many_running' && this.#options.maxRunning === undefined)
      return void this.#intervals.noteNoDescriptor()
    if (entry.target.check.keepConnectionMs !== undefined && !this.#runner.canKeep) this.#intervals.noteNoDescriptor()
    // The last probe waits for this thread, and not for its origin.
    if (reason === 'still_running' && this.#options.isCongested(entry.target.owner)) return
    const isRoutine = reason === undefined && entry.started && !entry.hurried
    if (isRoutine && entry.routineAt !== undefined)
      this.#intervals.add(entry.target.check, now - entry.routineAt, entry.target.owner)
    entry.routineAt = isRoutine ? now : undefined
  }

  /**
   * Sets the timer for this slot, or for the next one if it has passed. Probes missed during a pause of the process are not
   * repeated, and none follows the last one by less than half an interval.
   */
  #fireInSlot(entry: ScheduleEntry, slot: number): void {
    const { intervalMs, jitter, downAfterMs } = entry.target.check
    if (downAfterMs !== undefined) this.#moveToTurn(entry)
    entry.slot = Math.max(slot, slotFrom(entry, this.#now()))
    const late = this.#options.random() * (entry.refusals > 0 ? 1 : jitter)
    this.#fireAt(
      entry,
      Math.max(entry.firstSlotAt + (entry.slot + late) * intervalMs, entry.startedAt + intervalMs / 2),
    )
  }

  /** Moves the slots to earlier times, so that no probe is late. Only the drift of clocks moves them a little to later ones. */
  #moveToTurn(entry: ScheduleEntry): void {
    const { intervalMs } = entry.target.check
    const slotAt = entry.firstSlotAt + this.#options.clock.wallMs() - this.#now()
    const late = slotAt / intervalMs - this.#turns.phaseOf(entry.target)
    entry.firstSlotAt -= (late - Math.floor(late + DRIFT)) * intervalMs
  }

  readonly #onEnd = (entry: ScheduleEntry, isExtra: boolean, needsRetry: boolean): void => {
    // `onResult` may have removed the target.
    if (this.#entries.get(entry.target.id) !== entry) return
    if (needsRetry && this.#runner.refuse(entry, isExtra) === undefined) return void this.#runner.start(entry, isExtra)
    if (entry.isRunning || entry.queuedAt !== undefined) return
    if (!needsRetry) return void this.#pace(entry)
    // The target has no result for this interval, so it asks for room until it gets some, as before its first probe.
    entry.started = false
    entry.cancel?.()
    // The retry belongs to the last slot, and must not use up the next.
    entry.slot--
    this.#enqueue(entry)
  }

  /** Switches a target to its fast interval and back. It misses no turn, or the next change would take longer than its check says. */
  #pace(entry: ScheduleEntry): void {
    const { startedAt } = entry
    const hurriedMs = this.#hurriedMs(entry)
    const hurried = hurriedMs !== undefined
    if (!hurried && !entry.hurried) return
    entry.hurried = hurried
    entry.cancel?.()
    if (!hurried) this.#fireInSlot(entry, slotFrom(entry, startedAt + 1))
    // The end of a follow-up that is under way sets the timer.
    else if (entry.running === 0) this.#fireAt(entry, startedAt + hurriedMs)
  }

  /** The time between its probes; undefined for the regular schedule. */
  #hurriedMs({ target, awaitedUntil, sampler, pace }: ScheduleEntry): number | undefined {
    const { isInTransition, mayFall } = this.#options
    // One failure tells a failover enough. More would take the target down sooner than its check says.
    const isAwaited = this.#now() < awaitedUntil && (sampler.isPassing || !mayFall(target.id))
    const { intervalMs, fastIntervalMs } = isAwaited ? whileAwaited(target.check) : target.check
    if (fastIntervalMs !== undefined && isInTransition(target) && (isAwaited || pace.mayHurry(target.id)))
      return fastIntervalMs
    return isAwaited ? intervalMs : undefined
  }
}

/** The options of `Scheduler`. */
export interface SchedulerOptions
  extends ProbeRunnerOptions,
    Pick<DoubtsOptions, 'mayFall' | 'onDoubt'>,
    Pick<QuickSamplesOptions, 'scores'> {
  readonly limits: OriginLimits
  /** Whether a regular probe may begin, given whether its pace allows it. Called once for each. */
  readonly takeTurn: (target: ProbeTarget, isDue: boolean) => boolean
  /** The agent's name. */
  readonly agent: string
  readonly clock: Timing & Pick<Clock, 'wallMs'>
  /** Whether the latest results contradict the target's verdict. Called after `onResult`. */
  readonly isInTransition: (target: ProbeTarget) => boolean
  /** Returns a number from 0 to below 1. */
  readonly random: () => number
}

/** The counts of probes, in all and by check. */
export interface SchedulerStats extends ProbeCounts {
  readonly targets: number
  /** By name of the check. Removed checks are kept, so that counters never decrease. */
  readonly checks: readonly CheckStats[]
  readonly behind?: LateCheck | undefined
}

/** On average one first probe starts per millisecond, within these limits. */
const FIRST_SPREAD_MIN_MS = 250
const FIRST_SPREAD_MAX_MS = 1000

/** Delay before a skipped target is retried. Grows with each attempt. */
const RETRY_MS = 50
const RETRY_MAX_MS = 1000

/** For how long a request of a manual failover holds. A server repeats its request in each beat, and one beat may be lost. */
const AWAITED_MS = 5000

/** By how much the drift of clocks may delay a slot, as a share of the interval. */
const DRIFT = 0.05

const MANY_TARGETS = 200
/** A probe is delayed by at most one of so many ticks in its interval. */
const TICKS = 50
const TICK_MAX_MS = 100
