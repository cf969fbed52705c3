import { roundRate } from '@windrose/core'
import { type CountedAnswers, countsBefore } from '@windrose/fleet'

/** Time between two measurements. */
export const ANSWER_RATES_MS = 60_000
const KEPT = 60

/** The answers a second of this server in each minute of the last hour, by service and site. */
export class AnswerRates {
  /** By `service/site`. Pools without answers in the last hour have no entry. */
  readonly #rates = new Map<string, Float32Array>()
  #pools: CountedAnswers['pools'] = []
  #takenAt: number
  /** Number of measurements since the start. */
  #taken = 0

  /** `timeMs` is from a clock that never goes back. */
  constructor(timeMs: number) {
    this.#takenAt = timeMs
  }

  /** Ends a minute. `pools` are the answers since the start of the process. */
  take({ pools }: Pick<CountedAnswers, 'pools'>, timeMs: number): void {
    const seconds = Math.max(1, (timeMs - this.#takenAt) / 1000)
    const place = this.#taken++ % KEPT
    for (const [pool, rates] of this.#rates) {
      rates[place] = 0
      if (rates.every((rate) => rate === 0)) this.#rates.delete(pool)
    }
    const known = countsBefore(this.#pools)
    for (const [i, { service, site, answers }] of pools.entries()) {
      const more = answers - known(service, site, i)
      if (more <= 0) continue
      const pool = `${service}/${site}`
      const rates = this.#rates.getOrInsertComputed(pool, () => new Float32Array(KEPT))
      rates[place] = more / seconds
    }
    this.#pools = pools
    this.#takenAt = timeMs
  }

  /** One number for each minute, oldest first; fewer than 60 in the first hour. */
  of(service: string, site: string): readonly number[] {
    const rates = this.#rates.get(`${service}/${site}`)
    const known = Math.min(this.#taken, KEPT)
    return Array.from({ length: known }, (_, i) => roundRate(rates?.[(this.#taken - known + i) % KEPT] ?? 0))
  }
}
