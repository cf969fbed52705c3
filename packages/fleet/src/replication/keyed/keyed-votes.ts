import type { Prober } from '@windrose/agent'
import { goneFrom, packDetails, readDetails, type TargetDetail, type TargetIds, TargetState } from '@windrose/health'
import type { Replicator } from '@windrose/store'
import { SILENCE_MS } from '@windrose/system'
import { NO_MARKS } from '../entries/passive-marks.ts'
import { type KeyedEntries, KeyedReader } from './keyed-reader.ts'
import { KeyedWriter } from './keyed-writer.ts'

type Results = Pick<Prober, 'states' | 'detail' | 'revision'> & Partial<Pick<Prober, 'passive'>>

/**
 * Publishes the results of targets that only endpoints of sources have. The id of a target has `[state]`, or
 * `[state, reason, state of the reason, latency, load?, ...flags]`. The flags are those of `PackedDetails`, and a healthy target
 * has none.
 */
export class VotesWriter {
  readonly #writer: KeyedWriter
  readonly #prober: Results
  /** The details that were sent, by target. */
  readonly #details = new Map<string, TargetDetail | undefined>()
  #published: { readonly list: TargetIds; readonly first: number; readonly states: Uint8Array }
  #passive = NO_MARKS
  #detailed = { revision: -1, at: Number.NEGATIVE_INFINITY }

  constructor(replicator: Pick<Replicator, 'publishPart'>, prober: Results) {
    this.#writer = new KeyedWriter('votes', replicator)
    this.#prober = prober
    this.#published = { list: { ids: [] }, first: 0, states: new Uint8Array() }
  }

  /** Sends the states that have changed, at once. The targets are those of the list from position `first` on. */
  publish(list: TargetIds, first: number): void {
    const { ids } = list
    if (ids.length === first && this.#details.size === 0) return
    const states = this.#prober.states(list)
    const published = this.#published
    const were = this.#passive
    const passive = this.#prober.passive?.() ?? NO_MARKS
    if (published.list === list && published.states === states && were === passive) return
    this.#passive = passive
    this.#published = { list, first, states }
    for (const id of goneFrom(published.list, list)) this.#withdraw(id)
    const known = published.first === first ? published.list.ids : []
    for (let i = 0; i < ids.length; i++) {
      // A passive target that dies keeps its state.
      const hasOtherMark = were !== passive && were.has(ids[i]!) !== passive.has(ids[i]!)
      if (ids[i] === known[i] && (i < first || (states[i] === published.states[i] && !hasOtherMark))) continue
      if (i < first) this.#withdraw(ids[i]!)
      else this.#publishVote(ids[i]!, states[i]!)
    }
    this.#writer.flush(true)
  }

  /** Sends reasons, latencies and loads that have changed without the state. `now` is in milliseconds of LivedClock. */
  publishDetails(now: number): void {
    const { revision } = this.#prober
    if (revision === this.#detailed.revision || now - this.#detailed.at < DETAIL_MS) return
    this.#detailed = { revision, at: now }
    const { list, first, states } = this.#published
    for (let i = first; i < list.ids.length; i++) {
      const id = list.ids[i]!
      if (this.#prober.detail(id) !== this.#details.get(id)) this.#publishVote(id, states[i]!)
    }
    this.#writer.flush(false)
  }

  #publishVote(id: string, state: number): void {
    const detail = this.#prober.detail(id)
    if (detail === undefined && state === TargetState.none) {
      this.#withdraw(id)
      return
    }
    this.#details.set(id, detail)
    const { reasons, latency, loads } = packDetails([detail])
    const fields = reasons.flatMap(([reason, upState]) => [reason, upState, latency[0]])
    const load = loads.map(([, load]) => load)
    const flags = reasons.flatMap(([, , , ...all]) => all)
    const rest = detail?.isUp === false || flags.some((flag) => flag !== false) ? [load[0] ?? null, ...flags] : load
    this.#writer.set(id, [state, ...fields, ...rest])
  }

  #withdraw(id: string): void {
    this.#details.delete(id)
    this.#writer.delete(id)
  }
}

/** Reads what the `VotesWriter` of one server or agent has published. */
export class VotesReader {
  readonly #reader = new KeyedReader('votes')
  /** The versions of the levels that a beat has named, and that have not arrived yet. */
  #awaited: { readonly versions: KeyedEntries['versions']; readonly since: number } | undefined
  #isCurrent = false
  /** The targets that the writer finds unreliable. */
  readonly unreliable: Set<string> = new Set()
  /** The targets that the writer finds passive. */
  readonly passive: Set<string> = new Set()

  /**
   * Whether the votes are as recent as the beats. Beats come first, and a server may copy them to other stores without
   * these parts. So it is false when a writer returns, until its levels are here, and when they are late by SILENCE_MS.
   */
  get isCurrent(): boolean {
    return this.#isCurrent
  }

  /** Returns the targets whose votes have changed. `now` is in milliseconds of LivedClock. */
  read(writer: KeyedEntries, isVoting: boolean, now: number): readonly string[] {
    const { versions } = writer
    const awaited = this.#awaited ?? { versions, since: now }
    const hasArrived = this.#reader.has(awaited.versions, writer)
    this.#isCurrent = isVoting && (hasArrived || (this.#isCurrent && now - awaited.since < SILENCE_MS))
    if (!isVoting || this.#reader.has(versions, writer)) this.#awaited = undefined
    else this.#awaited = hasArrived ? { versions, since: now } : awaited
    const changed = this.#reader.read(writer)
    for (const id of changed) {
      const vote = this.#reader.get(id)
      if (Array.isArray(vote) && vote[FAILED_PERCENT] > 0) this.unreliable.add(id)
      else this.unreliable.delete(id)
      if (Array.isArray(vote) && vote[IS_PASSIVE] === true) this.passive.add(id)
      else this.passive.delete(id)
    }
    return changed
  }

  /** Whether the writer has said anything about a target, if only that it has no state. */
  has(id: string): boolean {
    return Array.isArray(this.#reader.get(id))
  }

  state(id: string): TargetState {
    const vote = this.#reader.get(id)
    return Array.isArray(vote) && STATES.includes(vote[0]) ? vote[0] : TargetState.none
  }

  detail(id: string): TargetDetail | undefined {
    const vote = this.#reader.get(id)
    if (!Array.isArray(vote)) return undefined
    const [, reason, upState, latency, load, ...flags] = vote
    return readDetails({ reasons: [[reason, upState, [0], ...flags]], latency: [latency], loads: [[0, load]] }, 1)(0)
  }
}

const STATES: readonly unknown[] = Object.values(TargetState)
/** The positions of these flags in a vote. */
const FAILED_PERCENT = 8
const IS_PASSIVE = 9
const DETAIL_MS = 5000
