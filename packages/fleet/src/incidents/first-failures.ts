import { type TargetList, TargetState } from '@windrose/health'

/** Remembers when each target began to fail. Its verdict changes only after several failures. */
export class FirstFailures {
  /** Start of the failures by target: in milliseconds of LivedClock, and in epoch milliseconds. */
  readonly #since = new Map<string, Moment>()
  #before: { readonly hash: string; readonly states: Uint8Array } = { hash: '', states: new Uint8Array() }

  /** `states` are the results by position in the list. */
  see({ ids, hash }: TargetList, states: Uint8Array, { now, timeMs }: Moment): void {
    const before = this.#before
    if (before.states === states && before.hash === hash) return
    for (const [i, state] of states.entries()) {
      if (before.hash === hash && before.states[i] === state) continue
      if (state !== TargetState.down && state !== TargetState.failing) this.#since.delete(ids[i]!)
      else if (!this.#since.has(ids[i]!)) this.#since.set(ids[i]!, { now, timeMs })
    }
    if (before.hash !== hash) {
      const listed = new Set(ids)
      for (const id of this.#since.keys()) if (!listed.has(id)) this.#since.delete(id)
    }
    this.#before = { hash, states }
  }

  /** Epoch milliseconds. */
  of(target: string): number | undefined {
    return this.#since.get(target)?.timeMs
  }

  /** For how many milliseconds a target has failed; `now` is in milliseconds of LivedClock. */
  lastedMs(target: string, now: number): number {
    return now - (this.#since.get(target)?.now ?? Number.NEGATIVE_INFINITY)
  }
}

interface Moment {
  readonly now: number
  readonly timeMs: number
}
