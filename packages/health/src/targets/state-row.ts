import type { TargetState } from '../target-state.ts'
import { changedPositions, positionsIn, type TargetIds } from './target-list.ts'

/** States that are known by id, by position in a list. Of ten thousand targets one has changed, and only that is looked up. */
export class StateRow {
  readonly #stateOf: (id: string, position: number) => TargetState
  readonly #touched = new Set<string>()
  #ids: readonly string[] = []
  #states = new Uint8Array()

  constructor(stateOf: (id: string, position: number) => TargetState) {
    this.#stateOf = stateOf
  }

  /** Notes that the state of a target may have changed. */
  touch(id: string): void {
    if (this.#touched.add(id).size > this.#ids.length) this.touchAll()
  }

  touchAll(): void {
    this.#ids = []
    this.#states = new Uint8Array()
    this.#touched.clear()
  }

  /** Returns the same array as long as nothing changes, and never changes one that it has returned. */
  of(list: TargetIds): Uint8Array {
    const { ids } = list
    if (ids === this.#ids && this.#touched.size === 0) return this.#states
    const states = new Uint8Array(ids.length)
    states.set(this.#states.subarray(0, ids.length))
    for (const i of changedPositions(this.#ids, ids)) if (i < ids.length) states[i] = this.#stateOf(ids[i]!, i)
    for (const id of this.#touched) {
      const i = positionsIn(list).get(id)
      if (i !== undefined) states[i] = this.#stateOf(id, i)
    }
    this.#touched.clear()
    this.#ids = ids
    this.#states = states
    return states
  }
}
