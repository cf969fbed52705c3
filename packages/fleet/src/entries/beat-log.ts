import { isUpWord, Word } from '@windrose/health'
import type { Fleet } from '../fleet.ts'
import type { WatchedEndpoint } from '../verdicts/watched.ts'
import { wordOn } from '../verdicts/watched.ts'

/** Time between two entries of the log. */
export const BEAT_LOG_MS = 15_000
const KEPT = 40

/** One moment: what each process reported on the targets of a list, by `vantage/name`. */
interface Beat {
  readonly list: string
  readonly words: ReadonlyMap<string, Uint8Array>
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
    const last = this.#beats.at(-1)?.words
    const words = new Map<string, Uint8Array>()
    for (const { vantage, name, words: said } of this.#fleet.voters()) {
      const key = `${vantage}/${name}`
      const before = last?.get(key)
      words.set(key, before !== undefined && Buffer.compare(before, said) === 0 ? before : said.slice())
    }
    this.#beats.push({ list: this.#fleet.watched.list.hash, words })
    if (this.#beats.length > KEPT) this.#beats.shift()
  }

  /**
   * One character for each moment, oldest first: `+` for a good probe, `-` for a failed one, `.` for no result. It starts again
   * when a reload changes the list of targets.
   */
  of(vantage: string, name: string, endpoint: WatchedEndpoint): string {
    const { hash } = this.#fleet.watched.list
    return this.#beats
      .map(({ list, words }) => {
        const said = list === hash ? words.get(`${vantage}/${name}`) : undefined
        const word = said === undefined ? Word.none : wordOn(endpoint, said)
        if (word === Word.none) return '.'
        return isUpWord(word) && word !== Word.failing ? '+' : '-'
      })
      .join('')
  }
}
