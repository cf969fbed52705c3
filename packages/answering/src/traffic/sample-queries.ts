import { type Exchange, SILENCE } from '@windrose/nameserver'
import { WorkerCell } from '../threads/worker-cells.ts'
import type { SampleRing } from './sample-ring.ts'

type Answer = (exchange: Exchange) => number

/**
 * Draws queries for the statistics. Each query is drawn on its own and before it is read, and weighs the inverse of its chance,
 * so sums of weights are unbiased however the rate changes and whatever rhythm the queries have.
 */
export class QuerySampler {
  readonly #ring: SampleRing
  readonly #cells: Int32Array
  /** The state of a linear congruential generator. Its upper half is random enough, and costs one multiplication. */
  readonly #state: Int32Array
  readonly #startedAt = new Float64Array(1)

  constructor(ring: SampleRing, cells: Int32Array, seed: number) {
    this.#ring = ring
    this.#cells = cells
    this.#state = Int32Array.of(seed)
  }

  /** Decides whether to draw the next query. Call it before the query is answered. Returns its weight, or 0 if it is not drawn. */
  begin(): number {
    const state = (Math.imul(this.#state[0]!, 1664525) + 1013904223) | 0
    this.#state[0] = state
    const { mask } = this.#ring
    if (((state >>> 16) & mask) !== 0) return 0
    this.#startedAt[0] = performance.now()
    return mask + 1
  }

  /** Records a query that was drawn, after its answer. `length` is that of the response. */
  end(exchange: Exchange, length: number, weight: number): void {
    const tookNs = Math.min(TOOK_NS_MAX, (performance.now() - this.#startedAt[0]!) * 1e6) | 0
    if (length <= SILENCE || exchange.query.questionLength === 0) return
    this.#ring.put(exchange, weight, tookNs, this.#cells[WorkerCell.takenVersion]!)
  }

  /** Wraps `answer`, so that some of its queries are drawn. */
  around(answer: Answer): Answer {
    return (exchange) => {
      const weight = this.begin()
      const length = answer(exchange)
      if (weight > 0) this.end(exchange, length, weight)
      return length
    }
  }
}

/** The longest time that is recorded: a second, which V8 still holds as a small integer. */
const TOOK_NS_MAX = 1e9
