import type { Answering } from '@windrose/answering'
import { checkTsig, nameLoad, nameQuestions, sign } from '@windrose/answering'
import { COUNTER_CELLS, createGains, Exchange, RELAYED, Runtime, respond, SILENCE } from '@windrose/nameserver'
import type { Host } from '@windrose/server'
import type { SimulatedProcess } from './process.ts'

type Options = Parameters<Host['startAnswering']>[0]

/** The real `respond` without threads and sockets. */
export class SimulatedAnswering implements Answering {
  readonly addresses: Answering['addresses']
  readonly transport: Answering['transport'] = { name: 'dgram', reason: 'simulated', countsDrops: false }
  readonly runtime: Runtime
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
    EXCHANGE.tcp = true
    const length = respond(EXCHANGE, this.runtime)
    if (length === RELAYED) return this.#onUpdate({ packet, source, isTcp: true })
    return length === SILENCE ? undefined : EXCHANGE.out.slice(0, length)
  }

  readonly publish: Answering['publish'] = (snapshot) => this.runtime.take(snapshot)
  readonly load: Answering['load'] = () => nameLoad(this.runtime.snapshot, this.runtime.load)
  readonly questions: Answering['questions'] = () =>
    nameQuestions(this.runtime.snapshot, this.runtime.questions, this.runtime.counters)
  readonly threads: Answering['threads'] = () => []
  readonly takeSamples: Answering['takeSamples'] = () => []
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
