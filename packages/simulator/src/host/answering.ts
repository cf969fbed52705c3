import type { Answering } from '@windrose/answering'
import { checkTsig, labelLoadCells, labelQuestionCells, sign } from '@windrose/answering'
import type { Host } from '@windrose/core'
import { COUNTER_CELLS, createGains, Exchange, RELAYED, Runtime, respond, SILENCE } from '@windrose/nameserver'
import type { SimulatedProcess } from './process.ts'

type Options = Parameters<Host['startAnswering']>[0]

/** The real `respond` without threads and sockets. */
export class SimulatedAnswering implements Answering {
  readonly addresses: Answering['addresses']
  readonly transport: Answering['transport'] = { name: 'dgram', reason: 'simulated', countsDrops: false }
  readonly runtime: Runtime
  /** What the server draws from its queries. `respond` adds none, because the queries of judges must not count. */
  samples: ReturnType<Answering['takeSamples']> = []
  readonly #process: SimulatedProcess
  readonly #onUpdate: Options['onUpdate']
  #isStopped = false

  constructor(process: SimulatedProcess, { listen, snapshot, onUpdate }: Options) {
    const { chance } = process
    this.addresses = listen
    this.#process = process
    this.#onUpdate = onUpdate
    const ambient = {
      random: () => (chance.fraction() * 2 ** 32) | 0,
      counters: new Float64Array(COUNTER_CELLS),
      protection: { gains: GAINS, cookieSecret: Buffer.from(chance.hex(16), 'hex') },
      relay: { notify: () => undefined, hasRoom: true },
    }
    this.runtime = new Runtime({ ...ambient, sign, checkTsig }, snapshot)
  }

  /** The response to a message over TCP, if there is one. That to an UPDATE takes time. */
  respond(packet: Uint8Array, source: Uint8Array): Uint8Array | undefined | Promise<Uint8Array | undefined> {
    if (this.#isStopped) return undefined
    this.runtime.protection!.setTime(this.#process.clock.wallMs())
    EXCHANGE.take(packet)
    EXCHANGE.source.set(source)
    EXCHANGE.family = source.length === 4 ? 4 : 6
    EXCHANGE.takeTransport(true)
    const length = respond(EXCHANGE, this.runtime)
    if (length === RELAYED) return this.#onUpdate({ packet, source, isTcp: true })
    return length === SILENCE ? undefined : EXCHANGE.out.slice(0, length)
  }

  /** Each query of `send` counts as `times` queries: heavy traffic is cheap to play, and with 0 a judge brings no load. */
  weigh<T>(times: number, send: () => T): T {
    const counts = [this.runtime.load, this.runtime.questions].map((cells) => ({ cells, before: cells.slice() }))
    const result = send()
    for (const { cells, before } of counts) cells.set(before.map((count, i) => count + times * (cells[i]! - count)))
    return result
  }

  /** Counts answers for a site that no spill can move. */
  burden(site: string, answers: number): void {
    const { snapshot, load } = this.runtime
    // A site sheds nobody while all of its load belongs to services that must stay.
    const cell = snapshot.services
      .flatMap(({ pools, capacity }) => pools.map(({ siteName }) => capacity && siteName === site))
      .indexOf(true)
    if (cell >= 0) load[cell]! += answers
  }

  readonly publish: Answering['publish'] = (snapshot) => this.runtime.take(snapshot)
  readonly load: Answering['load'] = () => labelLoadCells(this.runtime.snapshot, this.runtime.load)
  readonly questions: Answering['questions'] = () =>
    labelQuestionCells(this.runtime.snapshot, this.runtime.questions, this.runtime.counters)
  readonly threads: Answering['threads'] = () => []
  readonly takeSamples: Answering['takeSamples'] = () => this.samples
  readonly takeNotified: Answering['takeNotified'] = () => new Set()
  readonly sockets: Answering['sockets'] = () => []
  yieldCpu(): void {}
  logQueries(): void {}

  async stop(): Promise<void> {
    this.#isStopped = true
  }
}

const EXCHANGE = new Exchange(new Uint8Array(0), new Uint8Array(65_535))
/** The rate limit does not apply to TCP, so all servers can share its large table. */
const GAINS = createGains(0)
