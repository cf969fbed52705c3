import { type TargetDetail, type TargetList, TargetState } from '@windrose/health'

/** The state of one target as this prober sees it. */
export interface Observation {
  readonly state: TargetState
  /** Undefined before the first result. */
  readonly detail: TargetDetail | undefined
}

/** What a prober sees of its targets, by id. */
export class Observations {
  readonly #byId = new Map<string, Observation>()
  #isCut = false
  #revision = 0
  #states: { readonly list: TargetList; readonly revision: number; readonly states: Uint8Array } | undefined

  get revision(): number {
    return this.#revision
  }

  get isCut(): boolean {
    return this.#isCut
  }

  set isCut(isCut: boolean) {
    if (isCut !== this.#isCut) this.#revision++
    this.#isCut = isCut
  }

  /** Keeps only these targets, and adds new ones. */
  retain(targets: ReadonlyMap<string, unknown>): void {
    for (const id of this.#byId.keys()) if (!targets.has(id)) this.#byId.delete(id)
    for (const id of targets.keys()) if (!this.#byId.has(id)) this.#byId.set(id, NO_OBSERVATION)
    this.#revision++
  }

  /** Undefined for an unknown target. */
  get(id: string): Observation | undefined {
    return this.#byId.get(id)
  }

  set(id: string, observation: Observation): void {
    if (!this.#byId.has(id)) return
    this.#byId.set(id, observation)
    this.#revision++
  }

  /** Clears all results. */
  forget(): void {
    for (const id of this.#byId.keys()) this.#byId.set(id, NO_OBSERVATION)
    this.#revision++
  }

  /** Returns the same array as long as nothing changes. */
  states(list: TargetList): Uint8Array {
    if (this.#states?.list !== list || this.#states.revision !== this.#revision) {
      const { ids } = list
      const states = new Uint8Array(ids.length)
      // There may be 10,000 targets, and this loop takes a third of the time of Uint8Array.from.
      for (let i = 0; i < ids.length; i++) states[i] = this.#byId.get(ids[i]!)?.state ?? TargetState.none
      this.#states = { list, revision: this.#revision, states }
    }
    return this.#states.states
  }
}

const NO_OBSERVATION: Observation = { state: TargetState.none, detail: undefined }
