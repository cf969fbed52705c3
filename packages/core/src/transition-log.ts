/** A change of an endpoint's verdict. */
export interface Transition {
  /** `service/site/target` */
  readonly endpoint: string
  readonly from: VerdictWord
  readonly to: VerdictWord
  /** The "down" of `from` or of `to` is that of a passive endpoint. */
  readonly wasPassive?: true
  readonly isPassive?: true
  /** Epoch milliseconds. */
  readonly at: number
  readonly reason: string
}

/** A verdict in the words of the log and the API. */
export type VerdictWord = 'unknown' | 'up' | 'down' | 'flapping'

/** The words for the values of `Verdict` of steering. */
export const VERDICT_WORDS: readonly VerdictWord[] = ['unknown', 'up', 'down', 'flapping']

/** A transition with its sequence number on this server. */
export interface LoggedTransition extends Transition {
  /** Grows with every transition, also over restarts: it is the time, or the next free number if that is taken. */
  readonly sequence: number
}

/** The latest transitions, limited in number. */
export class TransitionLog {
  readonly #kept: LoggedTransition[] = []
  readonly #max: number
  readonly #followers: ((transition: LoggedTransition) => void)[] = []
  #count = 0
  #last = 0

  /** The default is enough for an hour with a transition every few seconds. */
  constructor(max = 1000) {
    this.#max = max
  }

  /** Calls `onAdded` with each new transition. */
  follow(onAdded: (transition: LoggedTransition) => void): void {
    this.#followers.push(onAdded)
  }

  add(transition: Transition): void {
    this.#count++
    this.#last = Math.max(this.#last + 1, transition.at)
    const logged = { ...transition, sequence: this.#last }
    this.#kept.push(logged)
    if (this.#kept.length > this.#max) this.#kept.shift()
    for (const onAdded of this.#followers) onAdded(logged)
  }

  /** Number of transitions since the start, including dropped ones. */
  get count(): number {
    return this.#count
  }

  /** Newest first. */
  latest(limit: number): readonly LoggedTransition[] {
    return this.#kept.slice(Math.max(0, this.#kept.length - limit)).reverse()
  }

  /** Transitions after a sequence number, oldest first. */
  after(sequence: number, limit: number): readonly LoggedTransition[] {
    return this.#kept.filter((transition) => transition.sequence > sequence).slice(0, limit)
  }
}
