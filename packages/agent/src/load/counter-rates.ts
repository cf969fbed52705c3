import type { LoadFigure, ProbeResult } from '@windrose/health'

/** Turns the totals of Prometheus counters into their increase per second since the previous probe of the target. */
export class CounterRates {
  readonly #readings = new Map<string, { readonly total: number; readonly at: number }>()

  /** Returns the result with a rate in place of a total. `now` is in milliseconds of the monotonic clock. */
  convert(id: string, result: ProbeResult, now: number): ProbeResult {
    const { load } = result
    if (load === undefined || !('isTotal' in load)) return result
    const before = this.#readings.get(id)
    this.#readings.set(id, { total: load.figure, at: now })
    // After a reset nobody knows how much was counted before it, and too low a rate would make a busy site look free.
    if (before === undefined || load.figure < before.total || now <= before.at) return { ...result, load: NO_RATE }
    return { ...result, load: { figure: ((load.figure - before.total) * 1000) / (now - before.at) } }
  }

  forget(id: string): void {
    this.#readings.delete(id)
  }

  /** Forgets all other targets. */
  retain(targets: ReadonlyMap<string, unknown>): void {
    for (const id of this.#readings.keys()) if (!targets.has(id)) this.#readings.delete(id)
  }
}

const NO_RATE: LoadFigure = { problem: 'the metric is a counter: its rate needs one more probe' }
