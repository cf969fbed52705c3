import {
  type Check,
  mayUseTls,
  type ProbeResult,
  type ProbeTarget,
  type SampleOutcome,
  type SamplePace,
} from '@windrose/health'
import type { Timing } from '@windrose/system'
import { ProbeAbort, type ProbeSignal } from '../probes/probe-signal.ts'
import type { ConnectionReuse, ProbeHooks } from '../probes/probing.ts'
import { CheckLoad, type CheckStats, type ProbeCounts, type SkipReason, sumCounts } from './check-load.ts'
import type { Doubts } from './doubts.ts'
import { type ScheduleEntry, slotAt } from './entry.ts'
import { HandshakeLimit } from './handshake-limit.ts'
import { KeptConnections } from './kept-connections.ts'
import { LimitQueue } from './limit-queue.ts'
import { OwnerCounts, type TargetOwner } from './owner-counts.ts'
import { type Lane, StartQueue } from './start-queue.ts'

/** The options of `ProbeRunner`. */
export interface ProbeRunnerOptions {
  readonly clock: Timing
  /** Runs one probe. Never rejects, and ends soon after the signal aborts. */
  readonly probe: (
    target: ProbeTarget,
    signal: ProbeSignal,
    hooks: ProbeHooks,
    pace?: SamplePace,
  ) => Promise<ProbeResult>
  readonly onResult: (target: ProbeTarget, result: ProbeResult) => void
  /** Called for the probes that a `Sampler` picks, also if another probe has overtaken them. */
  readonly onSample?: (target: ProbeTarget, sample: SampleOutcome, pace: SamplePace, unborneLoad?: number) => void
  /** The same for the counted probes: the first one in each interval, whatever came before. */
  readonly onCounted?: (target: ProbeTarget, hasFailed: boolean, durationMs: number) => void
  /** The milliseconds for which this process could not run so far. */
  readonly lostMs?: () => number
  /** Whether handshakes of an owner wait for this thread. */
  readonly isCongested: (owner: TargetOwner) => boolean
  /** Whether further failures of the target would change nothing. */
  readonly isLost: (id: string) => boolean
  /** The file descriptors that probes and kept connections may take. */
  readonly descriptors?: number | undefined
  /** Maximum number of probes at the same time. By default, as many as there are descriptors for. */
  readonly maxRunning?: number | undefined
  readonly renewalsPerSecond?: number | undefined
}

/** Called after each probe. `needsRetry`: it has no result, because its kept connection proved nothing. */
export type ProbeEndListener = (entry: ScheduleEntry, isExtra: boolean, needsRetry: boolean) => void

interface Purpose {
  readonly isSample: boolean
  readonly isCounted: boolean
}

/** Runs the probes that the `Scheduler` and `Doubts` ask for, within the limits of the prober and of each check. */
export class ProbeRunner {
  readonly #options: ProbeRunnerOptions
  readonly #doubts: Doubts
  readonly #onEnd: ProbeEndListener
  readonly #loads = new Map<string, CheckLoad>()
  readonly #queue: StartQueue
  readonly #connections: KeptConnections
  readonly #limits = new Map<CheckLoad, LimitQueue>()
  readonly #handshakes: HandshakeLimit
  readonly #targets = new OwnerCounts()
  readonly #running = new OwnerCounts()
  #forgotten = sumCounts([])

  constructor(options: ProbeRunnerOptions, doubts: Doubts, onEnd: ProbeEndListener) {
    this.#options = options
    this.#doubts = doubts
    this.#onEnd = onEnd
    const { clock, isCongested, descriptors = 0, renewalsPerSecond } = options
    const keptMax = descriptors - Math.max(RUNNING_MIN, descriptors / 4)
    this.#handshakes = new HandshakeLimit(clock)
    this.#queue = new StartQueue(clock, isCongested)
    this.#connections = new KeptConnections(clock, keptMax, renewalsPerSecond)
  }

  get checks(): readonly CheckStats[] {
    return this.#loads
      .values()
      .map(({ stats }) => stats)
      .toArray()
  }

  /** The counts of all checks. They include the checks that are gone, so they never fall. */
  get totals(): ProbeCounts {
    return sumCounts([this.#forgotten, ...this.checks])
  }

  /** Forgets the checks without targets. Call it after a whole change, so that a check whose targets are replaced keeps its counts. */
  forgetUnused(): void {
    for (const load of this.#loads.values()) this.#forgetIfUnused(load)
  }

  #forgetIfUnused(load: CheckLoad): void {
    if (!load.isUnused) return
    const { stats } = load
    this.#forgotten = sumCounts([this.#forgotten, stats])
    this.#loads.delete(stats.name)
    this.#limits.delete(load)
  }

  /** Whether a further connection could be kept. */
  get canKeep(): boolean {
    return !this.#connections.isFull
  }

  loadOf(check: Check): CheckLoad {
    const load = this.#loads.getOrInsertComputed(check.name, () => new CheckLoad(check))
    return load
  }

  /** Counts a target that comes or goes. */
  count({ check, owner }: ProbeTarget, change: 1 | -1): void {
    const load = this.loadOf(check)
    this.#targets.add(owner, change)
    load.targets.add(owner, change)
    this.#connections.count(check, change)
    if (change > 0) this.#limits.get(load)?.renew(check)
  }

  /** Calls the entry's `start` when it is its turn. */
  enqueue(entry: ScheduleEntry): void {
    const { target, hurried, start } = entry
    if (this.#mayRenew(target)) this.#connections.closeIfDue(target.id)
    const isCostly = mayUseTls(target.check) && !this.#connections.hasIdle(target)
    this.#awaitTurn(entry, 'withdraw', hurried ? 'urgent' : isCostly ? 'costly' : 'cheap', start)
  }

  /** Starts a probe outside the schedule, now or soon. False if there is no room for it. */
  enqueueExtra(entry: ScheduleEntry, mustConnect: boolean): boolean {
    const { id, check } = entry.target
    const reason = this.refuse(entry, true)
    const isLimited = reason !== 'too_many_running' && reason !== 'still_running'
    if (reason !== undefined && !(isLimited && this.#sharedLimitOf(check) !== undefined)) return false
    if (mustConnect) this.#connections.close(id)
    this.#awaitTurn(entry, 'withdrawExtra', 'urgent', () => {
      if (this.refuse(entry, true) === undefined) this.start(entry, true)
      else this.#doubts.noteRefusal(id)
    })
    return true
  }

  /**
   * A probe waits for this thread, then for the limit of its check if owners share that, and then for an origin that is slow. One that
   * waits keeps its place.
   */
  #awaitTurn(
    entry: ScheduleEntry,
    withdraw: 'withdraw' | 'withdrawExtra',
    lane: Lane,
    start: ScheduleEntry['start'],
  ): void {
    if (entry[withdraw] !== undefined) return
    let waitedFor: SkipReason | undefined
    const begin = (): void => {
      entry[withdraw] = undefined
      start(waitedFor)
    }
    const awaitOrigin = (): void => {
      if (!this.#isPaced(entry) || this.#handshakes.hasRoom(entry.target)) return void begin()
      waitedFor = 'still_running'
      entry[withdraw] = this.#handshakes.wait(entry, begin)
    }
    const awaitLimit = (): void => {
      const { check } = entry.target
      const limit = this.#sharedLimitOf(check)
      if (limit === undefined) return void awaitOrigin()
      entry[withdraw] = () => limit.delete(awaitOrigin)
      limit.add(awaitOrigin, lane, entry.target)
      // If there was room, the probe has gone on by now. Otherwise this is what it waits for.
      waitedFor ??= this.loadOf(check).refuse(check, this.#options.clock.monotonicMs())
    }
    entry[withdraw] = () => this.#queue.delete(awaitLimit)
    this.#queue.add(awaitLimit, lane, entry.target.owner)
  }

  /**
   * Whether the kept connection of a target may be renewed now. A renewal must not make a target wait that is about to return. One that
   * gets errors may need a new connection to return.
   */
  #mayRenew(target: ProbeTarget): boolean {
    if (!this.#options.isLost(target.id)) return this.#handshakes.hasSpareRoom(target)
    return this.#handshakes.hasRoom(target) || this.#connections.isErring(target.id)
  }

  /** Whether a probe waits for its origin. None does if its failure could change a vote, or if it costs the origin no handshake. */
  #isPaced({ target, reached, isRunning }: ScheduleEntry): boolean {
    return reached !== 'nothing' && !isRunning && this.#options.isLost(target.id) && !this.#connections.hasIdle(target)
  }

  #sharedLimitOf(check: Check): LimitQueue | undefined {
    if ((check.maxRate ?? check.maxConcurrent) === undefined) return undefined
    const load = this.loadOf(check)
    if (!load.targets.isShared) return undefined
    return this.#limits.getOrInsertComputed(load, () => new LimitQueue(this.#options.clock, load, check))
  }

  /** Why a probe may not start now; undefined if it may. */
  refuse({ target: { check, owner }, lastRun }: ScheduleEntry, isExtra: boolean): SkipReason | undefined {
    // A probe of the schedule waits for the command instead, or extra ones could take all its turns.
    if (isExtra && lastRun !== undefined) return 'still_running'
    const { descriptors = 0, maxRunning = Math.max(RUNNING_MIN, descriptors - this.#connections.size) } = this.#options
    const own = this.#running.of(owner)
    const left = maxRunning - (this.#running.total - own)
    const room = this.#targets.isShared && left > 1 ? Math.floor(OWNER_SHARE * left) : left
    if (own >= (isExtra ? EXTRA_SHARE : 1) * room) return 'too_many_running'
    return this.loadOf(check).refuse(check, this.#options.clock.monotonicMs())
  }

  /** Whether a quick sample would take nothing from the probes that find a dead target. */
  hasSpareRoom(entry: ScheduleEntry): boolean {
    const { check, owner } = entry.target
    if (this.#doubts.isCrowded || this.#options.isCongested(owner) || this.#queue.hasWaiting(owner)) return false
    if (!this.#handshakes.hasSpareRoom(entry.target)) return false
    return this.refuse(entry, true) === undefined && this.loadOf(check).hasSpareRoom(check)
  }

  /** Takes a quick sample, on a connection of its own. Ask `hasSpareRoom` first. */
  async sampleQuickly(entry: ScheduleEntry): Promise<void> {
    const { target } = entry
    const load = this.#occupy(target)
    const signal = load.spare
    const handshake = this.#handshakes.watch(entry, false)
    const hooks = { onConnect: handshake?.onConnect, onHandshake: handshake?.onHandshake }
    const { result, connectMs } = await this.#probeTimed(target, signal, hooks, 'quick')
    handshake?.onEnd(result)
    this.#release(target, load, signal.aborted ? undefined : result)
    const sample = signal.aborted || entry.removed.aborted ? undefined : entry.sampler.takeQuick(result, connectMs)
    // The regular probes must confirm this failure, and an old connection may not show it.
    if (sample !== undefined && sample !== 'passed') entry.newConnections = CONFIRMING_PROBES
    if (sample !== undefined) this.#options.onSample?.(entry.target, sample, 'quick', result.unborneLoad)
    this.#admit(load)
  }

  /** Runs a probe. Ask `refuse` first. */
  async start(entry: ScheduleEntry, isExtra: boolean): Promise<void> {
    const { target } = entry
    entry.abort ??= new ProbeAbort()
    const signal = entry.abort
    if (!isExtra && entry.newConnections > 0 && this.hasSpareRoom(entry)) this.#connections.close(target.id)
    if (!isExtra && entry.newConnections > 0) entry.newConnections--
    const isOnKept = this.#connections.hasIdle(target)
    const watch = this.#doubts.watch(target.id, isOnKept)
    const handshake = isOnKept ? undefined : this.#handshakes.watch(entry, this.#isPaced(entry))
    const onConnect = (): void => {
      watch?.onConnect()
      handshake?.onConnect()
    }
    entry.startedAt = this.#options.clock.monotonicMs()
    const isSample = !isExtra && entry.sampler.isDue(target.check, entry.startedAt)
    const slot = slotAt(entry, entry.startedAt)
    // Follow-ups put off the scheduled probe, often beyond its slot. So one of them may be the counted probe.
    const isCounted = slot !== entry.countedSlot
    entry.countedSlot = slot
    const run = (reuse?: ConnectionReuse): Promise<ProbeResult> => {
      const hooks = { onConnect, onHandshake: handshake?.onHandshake, reuse }
      if (!isSample && !isCounted) return this.#options.probe(target, signal, hooks)
      return this.#runToEnd(entry, signal, hooks, { isSample, isCounted })
    }
    if (!isExtra) {
      entry.isRunning = true
      entry.started = true
      entry.refusals = 0
    }
    entry.running++
    const load = this.#occupy(target)
    const ended = await (target.check.keepConnectionMs === undefined
      ? run()
      : this.#connections.probe(target, signal, run))
    const result = signal.aborted ? undefined : ended
    entry.running--
    this.#release(target, load, result)
    for (const unneeded of this.#connections.pickInTurn(this.#queue.isBehind || this.#doubts.isCrowded))
      if (this.#mayRenew(unneeded)) this.#connections.closeIfDue(unneeded.id)
    if (!isExtra) entry.isRunning = false
    // One pause of this process spoils all probes that overlap, and must count as one inconclusive result.
    if (result !== undefined && !(isExtra && result.outcome === 'inconclusive'))
      this.#options.onResult(entry.target, result)
    if (result !== undefined) entry.sampler.see(result)
    watch?.onEnd(result)
    // The others could only repeat this result, each with a handshake.
    if (result?.outcome === 'success') this.#abort(entry)
    this.#onEnd(entry, isExtra, ended === undefined && !signal.aborted)
    handshake?.onEnd(result)
    this.#admit(load)
  }

  #occupy({ owner, check }: ProbeTarget): CheckLoad {
    const load = this.loadOf(check)
    this.#running.add(owner, 1)
    load.begin(check)
    return load
  }

  #release({ owner }: ProbeTarget, load: CheckLoad, result: ProbeResult | undefined): void {
    this.#running.add(owner, -1)
    load.end(result)
    this.#forgetIfUnused(load)
  }

  #admit(load: CheckLoad): void {
    this.#limits.get(load)?.admit()
    this.#queue.admit()
  }

  /** `connectMs` is the time that this process ran until the probe had connected. */
  async #probeTimed(
    target: ProbeTarget,
    signal: ProbeSignal,
    hooks: ProbeHooks,
    pace: SamplePace,
  ): Promise<{ readonly result: ProbeResult; readonly connectMs: number | undefined }> {
    const { clock, probe, lostMs } = this.#options
    const { family, connectTo } = target
    const ranMs = (): number => clock.monotonicMs() - (lostMs?.() ?? 0)
    const startedAt = ranMs()
    let connectMs: number | undefined
    const onConnect = (): void => {
      // The time of a name would include its lookup.
      if (family !== 'name' || connectTo !== undefined) connectMs ??= Math.max(0, ranMs() - startedAt)
      hooks.onConnect?.()
    }
    const result = await probe(target, signal, { onConnect, onHandshake: hooks.onHandshake, reuse: hooks.reuse }, pace)
    return { result, connectMs }
  }

  /** A sample or counted probe that a follow-up overtakes may be about to time out. So it goes on, but changes no state. */
  async #runToEnd(
    entry: ScheduleEntry,
    overtaken: ProbeSignal,
    hooks: ProbeHooks,
    { isSample, isCounted }: Purpose,
  ): Promise<ProbeResult> {
    const { clock, onSample, onCounted } = this.#options
    const { result, connectMs } = await this.#probeTimed(entry.target, entry.removed, hooks, 'regular')
    const { idle, left } = hooks.reuse ?? {}
    const kept = idle === undefined ? 'none' : left === undefined ? 'lost' : 'open'
    const course = { kept, isOvertaken: overtaken.aborted, isOnlyCounted: !isSample, connectMs } as const
    const sample = entry.removed.aborted ? undefined : entry.sampler.take(result, course, clock.monotonicMs())
    if (sample !== undefined && isSample) onSample?.(entry.target, sample, 'regular', result.unborneLoad)
    if (sample !== undefined && isCounted) onCounted?.(entry.target, sample === 'failed', result.durationMs)
    else if (isCounted) entry.countedSlot = undefined
    return overtaken.aborted ? { ...result, outcome: 'inconclusive' } : result
  }

  /** Ends all probes of a target, and its connection. */
  remove(entry: ScheduleEntry): void {
    entry.withdraw?.()
    entry.removed.abort()
    this.#loads.get(entry.target.check.name)?.endSpare()
    this.#abort(entry)
    this.#connections.remove(entry.target.id)
  }

  /** Ends the running probes of a target, and an extra one that waits. */
  #abort(entry: ScheduleEntry): void {
    entry.withdrawExtra?.()
    entry.withdrawExtra = undefined
    if (entry.running === 0) return
    entry.abort?.abort()
    entry.abort = undefined
  }
}

/** Kept connections leave a quarter of the descriptors to running probes, and at least so many. */
const RUNNING_MIN = 1000
/** The probes on new connections after a failed quick sample: as many as decide on an early verdict, most of the time. */
const CONFIRMING_PROBES = 15
/** Extra probes leave the rest of the room to those of the schedule. */
const EXTRA_SHARE = 3 / 4
/** Probes that hang keep their descriptors for seconds. So an owner takes only this share of the room that the others leave. */
const OWNER_SHARE = 7 / 8
