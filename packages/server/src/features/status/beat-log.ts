import type { Fleet, IndexedEndpoint } from '@windrose/fleet'
import { stateOn } from '@windrose/fleet'
import { isUpState, TargetState } from '@windrose/health'

/** Time between two entries of the log. */
export const BEAT_LOG_MS = 15_000
const KEPT = 40

/** One moment: what each process reported on the targets of a list, by `vantage/name`. */
interface Beat {
  /** The hash of the common list. */
  readonly list: string
  readonly ids: readonly string[]
  readonly states: ReadonlyMap<string, Uint8Array>
}

/** How each voting process saw the targets in the last ten minutes. People see patterns in it that a single verdict hides. */
export class BeatLog {
  readonly #fleet: Pick<Fleet, 'voters' | 'endpointIndex'>
  readonly #beats: Beat[] = []

  constructor(fleet: Pick<Fleet, 'voters' | 'endpointIndex'>) {
    this.#fleet = fleet
  }

  /** Adds the present moment. Results that did not change share one array. */
  take(): void {
    const last = this.#beats.at(-1)?.states
    const states = new Map<string, Uint8Array>()
    for (const { vantage, name, states: published } of this.#fleet.voters()) {
      const key = `${vantage}/${name}`
      const before = last?.get(key)
      states.set(key, before !== undefined && Buffer.compare(before, published) === 0 ? before : published.slice())
    }
    const { common, list } = this.#fleet.endpointIndex
    this.#beats.push({ list: common.hash, ids: list.ids, states })
    if (this.#beats.length > KEPT) this.#beats.shift()
  }

  /**
   * One character for each moment, oldest first: `+` for a good probe, `-` for a failed one, `.` for no result. It starts again
   * when a reload changes the list of targets.
   */
  of(vantage: string, name: string, endpoint: IndexedEndpoint): string {
    const { hash } = this.#fleet.endpointIndex.common
    return this.#beats
      .map(({ list, ids, states }) => {
        const published = list === hash ? states.get(`${vantage}/${name}`) : undefined
        const placed = placedIn(ids, endpoint)
        const isKnown = published !== undefined && ![...placed.positions.values()].includes(-1)
        const state = isKnown ? stateOn(placed, published) : TargetState.none
        if (state === TargetState.none) return '.'
        return isUpState(state) && state !== TargetState.failing ? '+' : '-'
      })
      .join('')
  }
}

/** The targets of sources come, go and move. */
function placedIn(ids: readonly string[], endpoint: IndexedEndpoint): IndexedEndpoint {
  const positions = [...endpoint.positions].map(([id, now]) => [id, ids[now] === id ? now : ids.indexOf(id)] as const)
  return { ...endpoint, positions: new Map(positions) }
}
