import { WorkerCell } from '../threads/worker-cells.ts'
import type { Relayed, RelayedResponse, RelayedUpdate, SendDatagram } from './relayed.ts'

/** Returns the signed response to an UPDATE, or undefined for none. Must not reject. */
export type AnswerUpdate = (update: RelayedUpdate) => Promise<Uint8Array | undefined>

/** The thread that a message came from. */
export interface RelayingThread {
  readonly cells: Int32Array
  readonly post: (response: RelayedResponse) => void
}

/** The main thread's end of the relay, for all answering threads. */
export class MainRelay {
  readonly #answer: AnswerUpdate
  readonly #send: SendDatagram
  #notified: { readonly zone: string | undefined; readonly cells: Int32Array }[] = []
  #isClosed = false

  constructor(answer: AnswerUpdate, send: SendDatagram) {
    this.#answer = answer
    this.#send = send
  }

  async take(message: Relayed, { cells, post }: RelayingThread): Promise<void> {
    if (message.kind === 'notify') {
      this.#notified.push({ zone: message.zone, cells })
      return
    }
    const { update, way } = message
    const response = await this.#answer(update)
    Atomics.add(cells, WorkerCell.updatesDone, 1)
    if (typeof way === 'number') post({ way, response })
    else if (response !== undefined && !this.#isClosed) this.#send(way, response)
  }

  /**
   * Takes the zones that were notified: see `Answering.takeNotified`. Only this makes room for more, so the caller's pace bounds the cost
   * of a flood.
   */
  takeNotified(): ReadonlySet<string> | 'all' {
    const notified = this.#notified
    this.#notified = []
    for (const { cells } of notified) Atomics.add(cells, WorkerCell.notifiesDone, 1)
    const zones = notified.flatMap(({ zone }) => zone ?? [])
    return zones.length < notified.length ? 'all' : new Set(zones)
  }

  /** Stops sending responses. Call it before the sockets are closed: their descriptors may be used again. */
  close(): void {
    this.#isClosed = true
  }
}
