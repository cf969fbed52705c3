import { type Fleet, type IndexedEndpoint, stateOn } from '@windrose/fleet'
import { evaluateRule, TargetState } from '@windrose/health'

/** Time between two entries of the log. */
export const BEAT_LOG_MS = 15_000
const KEPT = 40

/** One moment: what each process reported on the targets of a list, by `vantage/name`. */
interface Beat {
  /** The hash of the common list. */
  readonly list: string
  readonly ids: readonly string[]
  readonly states: ReadonlyMap<string, Uint8Array>
  /** The ids of the targets with a failed probe since the moment before. */
  readonly failed: ReadonlyMap<string, ReadonlySet<string>>
}

/**
 * Records how each voting server and agent saw the targets in the last ten minutes. People see patterns in it that a single verdict hides.
 */
export class BeatLog {
  readonly #fleet: Pick<Fleet, 'voters' | 'endpointIndex'>
  readonly #beats: Beat[] = []
  #failed = new Map<string, Set<string>>()

  constructor(fleet: Pick<Fleet, 'voters' | 'endpointIndex'>) {
    this.#fleet = fleet
  }

  /** Notes the failures that may be over by the next entry. Call it every BEAT_MS. */
  watch(): void {
    const { ids } = this.#fleet.endpointIndex.list
    const last = this.#beats.at(-1)
    for (const voter of this.#fleet.voters()) {
      const { vantage, name, counted } = voter
      const states = this.#statesOf(voter)
      const key = `${vantage}/${name}`
      const failed = this.#failed.getOrInsertComputed(key, () => new Set())
      for (const id of counted?.failed ?? []) failed.add(id)
      const before = last?.ids === ids ? last.states.get(key) : undefined
      if (before !== undefined && Buffer.compare(before, states) === 0) continue
      for (const state of [TargetState.failing, TargetState.down]) {
        // The last entry shows the targets that failed then, which may be thousands.
        for (let i = states.indexOf(state); i >= 0; i = states.indexOf(state, i + 1))
          if (before?.[i] !== state) failed.add(ids[i]!)
      }
    }
  }

  /** Adds the present moment. Results that did not change share one array. */
  take(): void {
    const last = this.#beats.at(-1)?.states
    const states = new Map<string, Uint8Array>()
    for (const voter of this.#fleet.voters()) {
      const key = `${voter.vantage}/${voter.name}`
      const published = this.#statesOf(voter)
      const before = last?.get(key)
      states.set(key, before !== undefined && Buffer.compare(before, published) === 0 ? before : published.slice())
    }
    const { common, list } = this.#fleet.endpointIndex
    this.#beats.push({ list: common.hash, ids: list.ids, states, failed: this.#failed })
    this.#failed = new Map()
    if (this.#beats.length > KEPT) this.#beats.shift()
  }

  /** The probes of a passive target are good ones. */
  #statesOf({ states, passive }: ReturnType<Fleet['voters']>[number]): Uint8Array {
    if (passive.size === 0) return states
    const { ids } = this.#fleet.endpointIndex.list
    return states.map((state, i) => (state === TargetState.down && passive.has(ids[i]!) ? TargetState.up : state))
  }

  /**
   * One character for each moment, oldest first: `+` for a good probe, `-` for a failed one, `!` for a good one that followed a failure,
   * `.` for no result. It starts again when a reload changes the list of targets.
   */
  of(vantage: string, name: string, endpoint: IndexedEndpoint): string {
    const { hash } = this.#fleet.endpointIndex.common
    return this.#beats
      .map(({ list, ids, states, failed }) => {
        const published = list === hash ? states.get(`${vantage}/${name}`) : undefined
        const placed = placedIn(ids, endpoint)
        const isKnown = published !== undefined && ![...placed.positions.values()].includes(-1)
        const state = isKnown ? stateOn(placed, published) : TargetState.none
        if (state === TargetState.none) return '.'
        if (state !== TargetState.up) return '-'
        const own = failed.get(`${vantage}/${name}`)
        if (!own?.size) return '+'
        const atWorst = evaluateRule(endpoint.rule, ({ target }) =>
          own.has(target) ? TargetState.down : (published![placed.positions.get(target)!] as TargetState),
        )
        return atWorst === TargetState.up ? '+' : '!'
      })
      .join('')
  }
}

/** The targets of sources come, go and move. */
function placedIn(ids: readonly string[], endpoint: IndexedEndpoint): IndexedEndpoint {
  const positions = [...endpoint.positions].map(([id, now]) => [id, ids[now] === id ? now : ids.indexOf(id)] as const)
  return { ...endpoint, positions: new Map(positions) }
}
