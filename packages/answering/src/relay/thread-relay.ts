import type { MessagePort } from 'node:worker_threads'
import { type Name, nameKey } from '@windrose/dns'
import type { Exchange, Relay } from '@windrose/nameserver'
import { WorkerCell } from '../threads/worker-cells.ts'
import { type DatagramRoute, RELAYED_MAX, type Relayed, type RelayedResponse } from './relayed.ts'

/** Passes the UPDATE of an exchange to the main thread, and calls `send` with its response. */
export type RelayUpdate = (exchange: Exchange, send: (response: Uint8Array | undefined) => void) => void

/**
 * The answering thread's end of the relay. The main thread counts in shared cells what it has finished, so the bounds also hold
 * for a thread without an event loop.
 */
export class ThreadRelay implements Relay {
  readonly #port: MessagePort
  readonly #cells: Int32Array
  readonly #waiting = new Map<number, Parameters<RelayUpdate>[1]>()

  constructor(port: MessagePort, cells: Int32Array) {
    this.#port = port
    this.#cells = cells
  }

  get hasRoom(): boolean {
    return this.#backlog(WorkerCell.updatesRelayed, WorkerCell.updatesDone) < RELAYED_MAX
  }

  /** Passes a NOTIFY on. The last message that fits names no zone, so it also stands for all that are dropped after it. */
  notify(zone: Name): void {
    const room = RELAYED_MAX - this.#backlog(WorkerCell.notifiesRelayed, WorkerCell.notifiesDone)
    if (room > 0) this.#post({ kind: 'notify', ...(room > 1 && { zone: nameKey(zone) }) }, WorkerCell.notifiesRelayed)
  }

  /** Passes an UPDATE on. With a route, the main thread sends the response itself. */
  pass({ packet, length, source, family, tcp }: Exchange, way: DatagramRoute | number): void {
    // Copies: a message would take the whole buffer of a view with it.
    const update = {
      packet: new Uint8Array(packet.subarray(0, length)),
      source: source.slice(0, family === 4 ? 4 : 16),
      isTcp: tcp,
    }
    this.#post({ kind: 'update', update, way }, WorkerCell.updatesRelayed)
  }

  /**
   * Listens for the main thread's responses, in a thread with an event loop, which sends them itself. Returns the function that passes an
   * UPDATE on.
   */
  listen(): RelayUpdate {
    this.#port.on('message', ({ way, response }: RelayedResponse) => {
      this.#waiting.get(way)?.(response)
      this.#waiting.delete(way)
    })
    // The thread ends when its sockets are closed.
    this.#port.unref()
    return (exchange, send) => {
      const way = this.#cells[WorkerCell.updatesRelayed]!
      this.#waiting.set(way, send)
      this.pass(exchange, way)
    }
  }

  #backlog(relayed: number, done: number): number {
    return (this.#cells[relayed]! - Atomics.load(this.#cells, done)) | 0
  }

  #post(message: Relayed, cell: number): void {
    this.#port.postMessage(message)
    this.#cells[cell]!++
  }
}
