import {
  COUNTED_MAX,
  type CountedProbes,
  EARLY_MAX,
  type EarlyScores,
  SAMPLED_MAX,
  type SampleCount,
  type SampleCounts,
  StateRow,
  type TargetDetail,
  type TargetIds,
  TargetState,
} from '@windrose/health'

/** The state of one target as this prober sees it. */
export interface Observation {
  readonly state: TargetState
  /** Why it has its state; undefined before the first result. */
  readonly detail: TargetDetail | undefined
  /** How its counted probe has ended. Undefined for a target that simply passes, or has no state. */
  readonly counted?: keyof CountedProbes | undefined
  /** Its entry in `EarlyScores`. */
  readonly early?: number | undefined
  readonly sampled?: SampleCount | undefined
  /** Whether the target has taken over the vote of a twin, and has not passed with its own timing yet. */
  readonly isUnproven?: boolean | undefined
}

/** What a prober sees of its targets, by id. */
export class Observations {
  readonly #byId = new Map<string, Observation>()
  readonly #unreliable = new Set<string>()
  readonly #passive = new Set<string>()
  /** A copy, so that a caller can compare it with an earlier one. */
  #passiveCopy: ReadonlySet<string> | undefined
  readonly #troubled = new Map<string, Observation>()
  #counted: CountedProbes | undefined
  readonly #earlyById = new Map<string, number>()
  #early: EarlyScores | undefined
  readonly #sampled = new Map<string, SampleCount>()
  #sampledCopy: SampleCounts | undefined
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

  /**
   * Keeps only these targets, and adds new ones. A new one begins with the vote of its earlier twin: if a change of timing silenced
   * this place even for a moment, one broken path elsewhere could make a tie. Returns the ids of the twins whose votes were taken over.
   */
  retain(
    targets: ReadonlyMap<string, unknown>,
    twins: ReadonlyMap<string, { readonly id: string }> = new Map(),
  ): ReadonlySet<string> {
    const taken = new Set<string>()
    for (const [id, twin] of twins) {
      const shown = this.#byId.get(twin.id)
      // A timing under which the endpoint has never passed may be a mistake that is being undone.
      if (shown === undefined || (shown.isUnproven && shown.detail !== undefined)) continue
      taken.add(twin.id)
      this.#byId.set(id, NO_OBSERVATION)
      // A rollout knows from the details whether the new timing has passed. The mark of a passive target travels in them.
      this.set(id, { ...shown, detail: shown.detail?.isPassive ? shown.detail : undefined, isUnproven: true })
    }
    for (const id of this.#byId.keys()) if (!targets.has(id)) this.#delete(id)
    for (const id of targets.keys()) if (!this.#byId.has(id)) this.#byId.set(id, NO_OBSERVATION)
    this.#row.touchAll()
    this.#revision++
    return taken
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

  /** The observation of a target; undefined if it is unknown. */
  get(id: string): Observation | undefined {
    return this.#byId.get(id)
  }

  set(id: string, observation: Observation): void {
    if (!this.#byId.has(id)) return
    if (this.#byId.get(id)!.state !== observation.state) this.#row.touch(id)
    this.#byId.set(id, observation)
    if (observation.detail?.failedPercent) this.#unreliable.add(id)
    else this.#unreliable.delete(id)
    if (observation.counted === undefined) this.#troubled.delete(id)
    else this.#troubled.set(id, observation)
    this.#counted = undefined
    this.#setEarly(id, observation.early)
    this.#setSampled(id, observation.sampled)
    this.#setPassive(id, observation.detail?.isPassive === true)
    this.#revision++
  }

  /** Clears all results. */
  forget(): void {
    for (const id of this.#byId.keys()) this.#byId.set(id, NO_OBSERVATION)
    this.#unreliable.clear()
    this.#passive.clear()
    this.#passiveCopy = undefined
    this.#troubled.clear()
    this.#earlyById.clear()
    this.#sampled.clear()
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

  /** The ids of the passive targets. Returns the same set as long as nothing changes. */
  passive(): ReadonlySet<string> {
    this.#passiveCopy ??= new Set(this.#passive)
    return this.#passiveCopy
  }

  /** The counted probes that the states do not show. Undefined while all is well, so that a healthy fleet sends nothing. */
  counted(): CountedProbes | undefined {
    if (this.#troubled.size + this.#unreliable.size === 0) return undefined
    if (this.#counted !== undefined) return this.#counted
    const lists = { failed: [] as string[], passed: [] as string[] }
    for (const [id, { state, counted }] of this.#troubled) {
      const hidden = state === TargetState.up ? 'failed' : 'passed'
      if (counted === hidden && lists[hidden].length < COUNTED_MAX[hidden]) lists[hidden].push(id)
    }
    this.#counted = lists
    return lists
  }

  /** The scores from quick samples. Undefined while all is well. Verdicts come first, if the list has no room for all. */
  early(): EarlyScores | undefined {
    if (this.#earlyById.size === 0) return undefined
    this.#early ??= Object.fromEntries([...this.#earlyById].sort(([, a], [, b]) => b - a).slice(0, EARLY_MAX))
    return this.#early
  }

  /**
   * The running counts of the targets in doubt. Undefined while all is well. If the list has no room for all, a target keeps its place in
   * it.
   */
  sampled(): SampleCounts | undefined {
    if (this.#sampled.size === 0) return undefined
    this.#sampledCopy ??= Object.fromEntries([...this.#sampled].slice(0, SAMPLED_MAX))
    return this.#sampledCopy
  }

  #setSampled(id: string, count: SampleCount | undefined): void {
    if (this.#sampled.get(id) === count) return
    if (count === undefined) this.#sampled.delete(id)
    else this.#sampled.set(id, count)
    this.#sampledCopy = undefined
  }

  #setEarly(id: string, early: number | undefined): void {
    if (this.#earlyById.get(id) === early) return
    if (early === undefined) this.#earlyById.delete(id)
    else this.#earlyById.set(id, early)
    this.#early = undefined
  }

  #setPassive(id: string, isPassive: boolean): void {
    if (this.#passive.has(id) === isPassive) return
    if (!this.#passive.delete(id)) this.#passive.add(id)
    this.#passiveCopy = undefined
  }

  #delete(id: string): void {
    this.#setPassive(id, false)
    this.#setEarly(id, undefined)
    this.#setSampled(id, undefined)
    if (this.#troubled.delete(id)) this.#counted = undefined
    this.#byId.delete(id)
    this.#unreliable.delete(id)
  }
}

const NO_OBSERVATION: Observation = { state: TargetState.none, detail: undefined }
