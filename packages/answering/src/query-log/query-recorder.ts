import { HEADER_OCTETS } from '@windrose/dns'
import { type Exchange, type Runtime, respond, respondTraced, SILENCE } from '@windrose/nameserver'
import { WorkerCell } from '../threads/worker-cells.ts'
import { type QueryRing, RESPONSE_ROOM } from './query-ring.ts'

/** Answers the queries of a thread and passes some of them to the query log. */
export class QueryRecorder {
  readonly #runtime: Runtime
  readonly #cells: Int32Array
  readonly #ring: QueryRing
  /** Queries left until the next one that is logged. */
  #left = 0

  constructor(runtime: Runtime, cells: Int32Array, ring: QueryRing) {
    this.#runtime = runtime
    this.#cells = cells
    this.#ring = ring
  }

  /** Answers a query as `respond` does, and logs it if it is its turn. */
  answer(exchange: Exchange): number {
    const oneIn = this.#cells[WorkerCell.logOneIn]!
    // A longer gap is left over from an earlier configuration: ignore it.
    if (oneIn === 0 || (--this.#left > 0 && this.#left < 2 * oneIn)) return respond(exchange, this.#runtime)
    // The gaps are random, from 1 to twice the mean: otherwise periodic queries might be logged always or never.
    this.#left = 1 + ((this.#runtime.random() >>> 0) % (2 * oneIn - 1))
    return this.#answerAndLog(exchange, oneIn)
  }

  #answerAndLog(exchange: Exchange, count: number): number {
    const start = performance.now()
    const { length, steeredTo, isPersonal } = respondTraced(exchange, this.#runtime)
    const tookUs = (performance.now() - start) * 1000
    const { query, source, family, out } = exchange
    if (length <= SILENCE || query.questionLength === 0) return length
    const hasClient = query.subnetLength > 0 && query.subnetFamily > 0
    const octets = query.subnetFamily === 1 ? 4 : 16
    this.#ring.put({
      timeMs: Date.now(),
      tookUs,
      count,
      resolver: source.subarray(0, family === 4 ? 4 : 16),
      client: hasClient ? { address: query.subnetAddress.subarray(0, octets), length: query.subnetSource } : undefined,
      epoch: steeredTo?.epoch ?? 0,
      names: [this.#runtime.snapshot.revision, steeredTo?.service, steeredTo?.site].filter(
        (name) => name !== undefined,
      ),
      response:
        length <= RESPONSE_ROOM && !isPersonal
          ? out.subarray(0, length)
          : out.slice(0, HEADER_OCTETS + query.questionLength).fill(0, ANCOUNT, HEADER_OCTETS),
    })
    return length
  }
}

/** Position of the answer count in a message (RFC 1035 4.1.1). */
const ANCOUNT = 6
