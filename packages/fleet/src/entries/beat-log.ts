import { isUpState, TargetState } from '@windrose/health'
import type { Fleet } from '../fleet.ts'
import type { WatchedEndpoint } from '../verdicts/watched.ts'
import { stateOn } from '../verdicts/watched.ts'

/** Time between two entries of the log. */
export const BEAT_LOG_MS = 15_000
const KEPT = 40

/** One moment: what each process reported on the targets of a list, by `vantage/name`. */
interface Beat {
  readonly list: string
  readonly states: ReadonlyMap<string, Uint8Array>
}

/** How each voting process saw the targets in the last ten minutes. People see patterns in it that a single verdict hides. */
export class BeatLog {
  readonly #fleet: Pick<Fleet, 'voters' | 'watched'>
  readonly #beats: Beat[] = []

  constructor(fleet: Pick<Fleet, 'voters' | 'watched'>) {
    this.#fleet = fleet
  }

  /** Adds the present moment. Results that did not change share one array. */
  take(): void {
    const last = this.#beats.at(-1)?.states
    const states = new Map<string, Uint8Array>()
    for (const { vantage, name, states: said } of this.#fleet.voters()) {
      const key = `${vantage}/${name}`
      const before = last?.get(key)
      states.set(key, before !== undefined && Buffer.compare(before, said) === 0 ? before : said.slice())
    }
    this.#beats.push({ list: this.#fleet.watched.list.hash, states })
    if (this.#beats.length > KEPT) this.#beats.shift()
  }

  /**
   * One character for each moment, oldest first: `+` for a good probe, `-` for a failed one, `.` for no result. It starts again
   * when a reload changes the list of targets.
   */
  of(vantage: string, name: string, endpoint: WatchedEndpoint): string {
    const { hash } = this.#fleet.watched.list
    return this.#beats
      .map(({ list, states }) => {
        const said = list === hash ? states.get(`${vantage}/${name}`) : undefined
        const state = said === undefined ? TargetState.none : stateOn(endpoint, said)
        if (state === TargetState.none) return '.'
        return isUpState(state) && state !== TargetState.failing ? '+' : '-'
      })
      .join('')
  }
}
