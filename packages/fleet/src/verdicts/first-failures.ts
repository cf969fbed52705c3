import { goneFrom, type TargetIds, TargetState } from '@windrose/health'
import { elapsedMs, type LivedTime, LONG_AGO, type Moment, type WallTime } from '@windrose/system'

/** Remembers when each target began to fail. Its verdict changes only after several failures. */
export class FirstFailures {
  /** Start of the failures by target. */
  readonly #since = new Map<string, Moment>()
  #before: { readonly list: TargetIds; readonly states: Uint8Array } = { list: { ids: [] }, states: new Uint8Array() }

  /** Notes the targets that have begun to fail. `states` are the results by position in the list. */
  see(list: TargetIds, states: Uint8Array, { now, timeMs }: Moment): void {
    const before = this.#before
    if (before.states === states && before.list === list) return
    const { ids } = list
    for (let i = 0; i < states.length; i++) {
      const state = states[i]
      if (before.states[i] === state && before.list.ids[i] === ids[i]) continue
      if (state !== TargetState.down && state !== TargetState.failing) this.#since.delete(ids[i]!)
      else if (!this.#since.has(ids[i]!)) this.#since.set(ids[i]!, { now, timeMs })
    }
    for (const id of goneFrom(before.list, list)) this.#since.delete(id)
    this.#before = { list, states }
  }

  of(target: string): WallTime | undefined {
    return this.#since.get(target)?.timeMs
  }

  /** For how many milliseconds a target has failed. */
  lastedMs(target: string, now: LivedTime): number {
    return elapsedMs(this.#since.get(target)?.now ?? LONG_AGO, now)
  }
}
