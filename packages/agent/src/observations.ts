import { StateRow, type TargetDetail, type TargetIds, TargetState } from '@windrose/health'

/** The state of one target as this prober sees it. */
export interface Observation {
  readonly state: TargetState
  /** Undefined before the first result. */
  readonly detail: TargetDetail | undefined
}

/** What a prober sees of its targets, by id. */
export class Observations {
  readonly #byId = new Map<string, Observation>()
  readonly #unreliable = new Set<string>()
  #isCut = false
  #revision = 0
  readonly #row = new StateRow((id) => this.#byId.get(id)?.state ?? TargetState.none)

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
    for (const id of this.#byId.keys()) if (!targets.has(id)) this.#delete(id)
    for (const id of targets.keys()) if (!this.#byId.has(id)) this.#byId.set(id, NO_OBSERVATION)
    this.#row.touchAll()
    this.#revision++
  }

  /** Removes some targets, and adds others. */
  change(added: readonly { readonly id: string }[], gone: readonly string[]): void {
    for (const id of gone) {
      this.#delete(id)
      this.#row.touch(id)
    }
    for (const { id } of added) if (!this.#byId.has(id)) this.#byId.set(id, NO_OBSERVATION)
    this.#revision++
  }

  /** Undefined for an unknown target. */
  get(id: string): Observation | undefined {
    return this.#byId.get(id)
  }

  set(id: string, observation: Observation): void {
    if (!this.#byId.has(id)) return
    if (this.#byId.get(id)!.state !== observation.state) this.#row.touch(id)
    this.#byId.set(id, observation)
    if (observation.detail?.failedPercent) this.#unreliable.add(id)
    else this.#unreliable.delete(id)
    this.#revision++
  }

  /** Clears all results. */
  forget(): void {
    for (const id of this.#byId.keys()) this.#byId.set(id, NO_OBSERVATION)
    this.#unreliable.clear()
    this.#row.touchAll()
    this.#revision++
  }

  /** Returns the same array as long as nothing changes. */
  states(list: TargetIds): Uint8Array {
    return this.#row.of(list)
  }

  /** The ids of the targets with a steady share of failed probes. */
  unreliable(): readonly string[] {
    return [...this.#unreliable]
  }

  #delete(id: string): void {
    this.#byId.delete(id)
    this.#unreliable.delete(id)
  }
}

const NO_OBSERVATION: Observation = { state: TargetState.none, detail: undefined }
