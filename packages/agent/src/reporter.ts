import {
  applyResult,
  type Check,
  createTargetList,
  detectionMs,
  isInTransition,
  isUpState,
  type ProbeResult,
  type ProbeTarget,
  packStates,
  type RiseFall,
  TargetState,
  UNSEEN,
  unpackStates,
} from '@windrose/health'
import { type ControlReason, ControlRounds } from './control-rounds.ts'

/**
 * Decides what one agent reports about all targets, without sockets and timers. Times are milliseconds of one monotonic clock.
 *
 * It reports "down" only if a control server or another site has responded since the failures began. If neither does, the
 * agent is cut off: it does not vote, and when it is connected again, it forgets every "down" that it saw.
 *
 * What it sees while it is cut off matters to a server that hears nobody else. Its targets then fail one after the other, so it
 * shows "up" only for those that have answered since the cut, and "down" only when it knows about all of them.
 */
export class Reporter {
  readonly #tracked = new Map<string, Tracked>()
  /** Addresses that were ever up, with any check. */
  readonly #seenUp: Set<string>
  /** Targets that are down or failing. While there are any, control servers are queried. */
  readonly #troubled = new Set<string>()
  readonly #controls: ControlRounds
  #memory: ReporterMemory | undefined
  /** When the last run of failures started, and when the network was last known to work. */
  #changedAt = Number.NEGATIVE_INFINITY
  #clearedAt = Number.NEGATIVE_INFINITY
  /** When the last run of failures started that lacks only the answer of a control server. */
  #doubtedAt = Number.NEGATIVE_INFINITY
  #healedAt = Number.NEGATIVE_INFINITY
  #isCut = false
  /** Whether a target has recovered during a cut, since the last round. */
  #hasRecovery = false
  #cutAt = Number.NEGATIVE_INFINITY
  /** While cut off: targets that were up, and have neither answered since nor gone down. */
  readonly #undecided = new Set<string>()
  #sweeps = 0

  constructor(memory?: ReporterMemory) {
    this.#memory = memory
    this.#seenUp = new Set(memory?.seenUp)
    this.#controls = new ControlRounds(memory?.control)
  }

  get isCut(): boolean {
    return this.#isCut
  }

  get isUntested(): boolean {
    return this.#controls.isUntested
  }

  /** The control servers that may answer now. */
  listControls(): readonly string[] {
    return this.#isCut ? [] : this.#controls.listFirst()
  }

  /** A counter that grows whenever the states of many targets may have changed at once. */
  get sweeps(): number {
    return this.#sweeps
  }

  /** The state of a target, even while cut off. */
  stateOf(id: string): TargetState {
    return this.#tracked.get(id)?.shown ?? TargetState.none
  }

  /** Whether the latest results contradict the state of a target. */
  isInTransition(id: string): boolean {
    const tracked = this.#tracked.get(id)
    const { riseFall = UNSEEN, address = '' } = tracked ?? {}
    // A control server has answered too late, so the verdict waits for one more failure.
    if (tracked?.shown === TargetState.failing && this.#isDoubted(tracked)) return true
    // After a start, a target that was up has no state until it answers or has failed `fall` times.
    return (
      isInTransition(riseFall) ||
      (riseFall.state === TargetState.none && riseFall.failures > 0 && this.#seenUp.has(address))
    )
  }

  /** Whether more failures could take a target down. */
  mayFall(id: string): boolean {
    const { riseFall = UNSEEN, address = '' } = this.#tracked.get(id) ?? {}
    return riseFall.state !== TargetState.down && riseFall.blind === 0 && this.#seenUp.has(address)
  }

  /** Whether further failures would change nothing: the target is reported as down, or its address was never up. */
  isLost(id: string): boolean {
    const tracked = this.#tracked.get(id)
    return tracked !== undefined && (tracked.shown === TargetState.down || !this.#seenUp.has(tracked.address))
  }

  /**
   * Replaces the targets. Known targets keep their state. `control` are DNS servers, `ADDRESS:PORT`; if empty, the network is assumed to
   * work.
   */
  setTargets(targets: readonly ProbeTarget[], control: readonly string[], now: number): void {
    this.#controls.set(control)
    const wanted = new Map(targets.map(({ id, address }) => [id, address]))
    for (const id of this.#tracked.keys()) if (!wanted.has(id)) this.#remove(id)
    const remembered = this.#recall([...wanted.keys()])
    for (const [id, address] of wanted) this.#add(id, address, remembered.has(id), now)
    if (control.length === 0 && this.#isCut) this.#clear(now)
    if (this.#seenUp.size > SEEN_UP_MAX) this.#forgetUnwatched()
  }

  /** Adds a target that goes on from the results of a known one. */
  inherit(id: string, earlier: string): void {
    const tracked = this.#tracked.get(earlier)
    if (this.#undecided.has(earlier)) this.#undecided.add(id)
    if (tracked !== undefined) this.#review(id, { ...tracked })
  }

  /** Removes some targets, and adds others. */
  changeTargets(added: readonly ProbeTarget[], gone: readonly string[], now: number): void {
    const wasWaiting = this.#undecided.size > 0
    for (const id of gone) this.#remove(id)
    for (const { id, address } of added) this.#add(id, address, false, now)
    if (wasWaiting && this.#undecided.size === 0) this.#reviewAll()
    // All addresses are saved every few seconds, so those that come and go must not pile up.
    if (this.#seenUp.size > 2 * this.#tracked.size + GONE_MAX) this.#forgetUnwatched()
  }

  #add(id: string, address: string, wasDown: boolean, now: number): void {
    if (this.#tracked.has(id)) return
    const riseFall = wasDown ? { ...UNSEEN, state: TargetState.down } : UNSEEN
    const times = { succeededAt: Number.NEGATIVE_INFINITY, failingSince: now, failedAt: now }
    this.#review(id, { address, riseFall, ...times, isBorneOut: false, shown: TargetState.none })
  }

  #remove(id: string): void {
    this.#tracked.delete(id)
    this.#troubled.delete(id)
    this.#undecided.delete(id)
  }

  #forgetUnwatched(): void {
    const addresses = new Set(this.#tracked.values().map(({ address }) => address))
    for (const address of this.#seenUp) if (!addresses.has(address)) this.#seenUp.delete(address)
  }

  /** Adds the result of a probe that has just ended. */
  take({ id, check }: ProbeTarget, result: TakenResult, now: number): void {
    const { outcome, durationMs, kind, followsBurst, isNeeded, silenceMs = 0 } = result
    const tracked = this.#tracked.get(id)
    const startedAt = now - durationMs
    if (tracked === undefined || isOvertaken(tracked, check, outcome, startedAt)) return
    if (outcome === 'success') this.#noteSuccess(id, tracked, startedAt, now)
    if (outcome === 'failure') {
      if (kind !== 'silent') tracked.reachedAt = startedAt
      // The probe started while the network was down, so its failure proves nothing.
      if (startedAt < this.#healedAt) return
      this.#noteFailure(tracked, startedAt, now)
    }
    const usualMs = (check.downAfterMs ?? 0) * (followsBurst ? AFTER_BURST : 1)
    const hasLasted = now - tracked.failingSince >= Math.max(usualMs, silenceMs)
    const counts = isNeeded ? { ...check, rise: 1 } : check
    tracked.riseFall = applyResult(tracked.riseFall, outcome, counts, hasLasted && this.#seenUp.has(tracked.address))
    if (this.#isDoubted(tracked)) this.#doubtedAt = Math.max(this.#doubtedAt, tracked.failedAt)
    if (this.#isCut) this.#reviewDuringCut({ id, check }, tracked, outcome, now)
    else this.#review(id, tracked)
  }

  #noteSuccess(id: string, tracked: Tracked, startedAt: number, now: number): void {
    this.#seenUp.add(tracked.address)
    if (this.#isCut && this.#troubled.has(id)) this.#noteRecovery(tracked, now)
    // "Down" was never reported, so one success is enough.
    if (this.#isDoubted(tracked)) tracked.riseFall = UNSEEN
    tracked.succeededAt = now
    tracked.reachedAt = startedAt
  }

  #noteFailure(tracked: Tracked, startedAt: number, now: number): void {
    const isFirst = tracked.riseFall.failures === 0 && tracked.riseFall.state !== TargetState.down
    if (isFirst) {
      Object.assign(tracked, { failedAt: now, failingSince: startedAt, isBorneOut: this.#controls.isEmpty })
      if (this.#seenUp.has(tracked.address)) this.#changedAt = now
      return
    }
    tracked.failingSince = Math.min(tracked.failingSince, startedAt)
    // A probe that began before the control server answered may have been lost in this side's own network.
    const isConfirmed = tracked.failedAt <= this.#clearedAt && startedAt >= this.#clearedAt
    tracked.isBorneOut ||= isConfirmed || this.#controls.isEmpty
  }

  /** A "down" is shown when no target is undecided any more. */
  #reviewDuringCut(
    { id, check }: Pick<ProbeTarget, 'id' | 'check'>,
    tracked: Tracked,
    outcome: TakenResult['outcome'],
    now: number,
  ): void {
    const { state } = tracked.riseFall
    const isDecided = (outcome === 'success' || !isUpState(state)) && this.#undecided.delete(id)
    this.#review(id, tracked)
    // A much slower check must not hold back the others.
    if (state === TargetState.down && now - this.#cutAt >= detectionMs(check)) tracked.shown = TargetState.down
    if (isDecided && this.#undecided.size === 0) this.#reviewAll()
  }

  /**
   * A target answers again while this side is cut off. If it was unreachable, the network probably works again. One that was reached
   * during the cut may only have restarted beside this agent. In both cases the control servers are asked at once.
   */
  #noteRecovery({ reachedAt = Number.NEGATIVE_INFINITY }: Tracked, now: number): void {
    if (reachedAt < this.#cutAt) this.#clear(now)
    this.#hasRecovery = true
  }

  /** Starts a round if one is due. Returns the control servers to query, one after another until one answers. */
  beginRound(now: number): readonly string[] {
    if (!this.#isCut && (this.#hasRecovery || this.#doubtedAt > this.#clearedAt))
      return this.#controls.begin('verdict', now)
    const hasChanged = this.#isCut ? this.#hasRecovery : this.#changedAt > this.#clearedAt
    const need: ControlReason | undefined = hasChanged
      ? 'change'
      : this.#isCut
        ? 'cut'
        : this.#troubled.size > 0
          ? 'trouble'
          : undefined
    return this.#controls.begin(need, now)
  }

  /**
   * Ends a round of queries to the control servers. `answered` is the control server that answered; undefined if none did. A response of
   * another site is as good.
   */
  endRound(answered: string | undefined, now: number, hasOtherSite = false): void {
    this.#hasRecovery = false
    if (this.#controls.end(answered) || hasOtherSite) {
      this.#clear(now)
      return
    }
    if (this.#isCut) return
    this.#isCut = true
    this.#cutAt = now
    for (const [id, { riseFall }] of this.#tracked) if (isUpState(riseFall.state)) this.#undecided.add(id)
    this.#reviewAll(this.#tracked.keys())
  }

  memory(): ReporterMemory {
    const { hash, ids } = createTargetList(this.#tracked.keys())
    // While cut off, targets that seem down must be checked again after a restart.
    const stateOf = (state: TargetState): TargetState =>
      this.#isCut && state === TargetState.down ? TargetState.none : state
    const states = Uint8Array.from(ids, (id) => stateOf(this.stateOf(id)))
    const down = ids.filter((_, position) => states[position] === TargetState.down)
    const memory = {
      seenUp: [...this.#seenUp],
      control: [...this.#controls.answered],
      list: hash,
      words: packStates(states),
    }
    return down.length === 0 ? memory : { ...memory, down }
  }

  /** Called when the network is known to work. */
  #clear(now: number): void {
    this.#clearedAt = now
    for (const id of this.#troubled) {
      const tracked = this.#tracked.get(id)!
      // A late answer may mean that the network was down during the failure. In that case another failure is needed.
      if (now - tracked.failedAt <= PROMPT_MS) tracked.isBorneOut = true
      if (this.#isCut)
        tracked.riseFall =
          tracked.riseFall.state === TargetState.failing ? { ...UNSEEN, state: TargetState.up } : UNSEEN
    }
    if (this.#isCut) this.#healedAt = now
    this.#isCut = false
    const hidden = [...this.#undecided]
    this.#undecided.clear()
    this.#reviewAll([...hidden, ...this.#troubled])
  }

  #reviewAll(ids: Iterable<string> = this.#troubled): void {
    this.#sweeps++
    for (const id of [...ids]) this.#review(id, this.#tracked.get(id)!)
  }

  #review(id: string, tracked: Tracked): void {
    const { riseFall, address, shown } = tracked
    const isHidden = this.#undecided.has(id) || (riseFall.state === TargetState.down && this.#undecided.size > 0)
    tracked.shown = isHidden
      ? TargetState.none
      : this.#isDoubted(tracked)
        ? isUpState(shown)
          ? TargetState.failing
          : TargetState.none
        : riseFall.state
    this.#tracked.set(id, tracked)
    if (
      riseFall.state !== TargetState.up &&
      (riseFall.state !== TargetState.none || riseFall.failures > 0) &&
      this.#seenUp.has(address)
    )
      this.#troubled.add(id)
    else this.#troubled.delete(id)
  }

  /** Whether the target looks down, but the network itself may have failed. */
  #isDoubted({ riseFall, isBorneOut }: Tracked): boolean {
    return riseFall.state === TargetState.down && !isBorneOut && !this.#isCut && !this.#controls.isEmpty
  }

  /**
   * The targets that were down before a restart, for the first list of targets. "Up" is not restored, because the target may
   * have died meanwhile.
   */
  #recall(ids: readonly string[]): ReadonlySet<string> {
    const memory = this.#memory
    if (memory === undefined || ids.length === 0) return NOTHING
    this.#memory = undefined
    if (memory.down !== undefined) return new Set(memory.down)
    const list = createTargetList(ids)
    const states = list.hash === memory.list ? unpackStates(memory.words, list.ids.length) : undefined
    return new Set(list.ids.filter((_, position) => states?.[position] === TargetState.down))
  }
}

/**
 * Whether a result is too late to count. Follow-ups overlap, and one that was under way when another succeeded counts neither for `fall`
 * nor for `rise`.
 */
function isOvertaken(tracked: Tracked, check: Check, outcome: TakenResult['outcome'], startedAt: number): boolean {
  if (check.downAfterMs === undefined || startedAt >= tracked.succeededAt) return false
  return outcome !== 'success' || tracked.riseFall.state === TargetState.down
}

/** The state that is kept for the next start, as plain JSON. */
export interface ReporterMemory {
  /** Addresses that were ever up. */
  readonly seenUp: readonly string[]
  /** Control targets that have ever answered. */
  readonly control: readonly string[]
  /** The targets that are down, by id: sources may change the list at any time. */
  readonly down?: readonly string[] | undefined
  /** Hash of the list of targets, and their packed states. They count if `down` is missing and the list is still the same. */
  readonly list: string
  readonly words: string
}

/** The part of a probe's result that a `Reporter` reads. */
export type TakenResult = Pick<ProbeResult, 'outcome' | 'durationMs' | 'kind' | 'followsBurst'> & {
  /** If the probe has timed out while the uplink of this vantage loses packets: for how long the failures must last. */
  readonly silenceMs?: number
  /** Whether its pool needs the target so much that one success brings it back (C3). */
  readonly isNeeded?: boolean
}

interface Tracked {
  readonly address: string
  riseFall: RiseFall
  /** When the last successful probe ended. */
  succeededAt: number
  /** When the last probe began that got any packet back. */
  reachedAt?: number
  /** When the first probe of the present run of failures began. */
  failingSince: number
  /** Time of the first failure in the present run. */
  failedAt: number
  /** Whether a control server has answered since then. */
  isBorneOut: boolean
  /** The state to report: that of `riseFall`, except for an unconfirmed "down". */
  shown: TargetState
}

/** Stretches the default `down_after` beyond half of an interval, in which a strict limit admits a probe. */
const AFTER_BURST = 1.35
/** A little more than the maximum duration of a round. */
const PROMPT_MS = 5000
/** The number of addresses in `seenUp` above which those that are no longer probed are removed. */
const SEEN_UP_MAX = 50_000
const GONE_MAX = 1000
const NOTHING: ReadonlySet<string> = new Set()
