import { createSocket, type RemoteInfo, type Socket } from 'node:dgram'
import { readAddress } from '@windrose/ip'
import { Exchange, RELAYED, SILENCE } from '@windrose/nameserver'
import type { ProxyGate } from '../../proxy/proxy-gate.ts'
import type { RelayUpdate } from '../../relay/thread-relay.ts'
import { BUFFER_OCTETS } from '../../sockets/udp-socket.ts'
import type { ListenAddress } from '../../threads/thread-data.ts'
import { WorkerCell } from '../../threads/worker-cells.ts'

/** UDP on node:dgram: the same name server, one datagram per call. */
export class DgramListener {
  readonly wanted: ListenAddress
  readonly #socket: Socket
  readonly #answer: (exchange: Exchange) => number
  readonly #relay: RelayUpdate
  readonly #cells: Int32Array
  readonly #takeUpdates: () => void
  readonly #exchange = new Exchange(new Uint8Array(0), new Uint8Array(RESPONSE_OCTETS))
  #isClosed = false

  /**
   * `takeUpdates` is called before each answer, so that a new snapshot applies to every query that arrives after it was published.
   */
  constructor(
    wanted: ListenAddress,
    parts: { answer: (exchange: Exchange) => number; relay: RelayUpdate; cells: Int32Array; takeUpdates: () => void },
    gate?: ProxyGate,
  ) {
    this.wanted = wanted
    this.#answer = gate === undefined ? parts.answer : behind(gate, wanted.family, parts.answer)
    this.#relay = parts.relay
    this.#cells = parts.cells
    this.#takeUpdates = parts.takeUpdates
    this.#exchange.family = wanted.family
    this.#socket = createSocket({ type: wanted.family === 4 ? 'udp4' : 'udp6', ipv6Only: wanted.family === 6 })
  }

  listen(): Promise<ListenAddress> {
    const { address, port } = this.wanted
    return new Promise((resolve, reject) => {
      this.#socket.once('error', reject)
      this.#socket.bind({ address, port, exclusive: true }, () => {
        this.#socket.off('error', reject)
        this.#socket.on('error', () => this.#cells[WorkerCell.sendFailures]!++)
        this.#socket.on('message', (packet, from) => this.#receive(packet, from))
        this.#enlargeBuffers()
        resolve({ ...this.wanted, port: this.#socket.address().port })
      })
    })
  }

  close(): void {
    this.#isClosed = true
    try {
      this.#socket.close()
    } catch {
      // The socket was never bound.
    }
  }

  #receive(packet: Uint8Array, from: RemoteInfo): void {
    const exchange = this.#exchange
    exchange.take(packet)
    // A link-local source address ends with a percent sign and its interface.
    exchange.source.set(readAddress(from.address.split('%', 1)[0]!) ?? NO_ADDRESS)
    this.#takeUpdates()
    const length = this.#answer(exchange)
    if (length === RELAYED) this.#relay(exchange, (response) => this.#send(response, from))
    // dgram sends later, so copy the response out of the buffer that the next one will use.
    else if (length !== SILENCE) this.#send(exchange.out.slice(0, length), from)
  }

  #send(response: Uint8Array | undefined, to: RemoteInfo): void {
    if (response === undefined || this.#isClosed) return
    this.#socket.send(response, to.port, to.address, (error) => {
      if (error) this.#cells[WorkerCell.sendFailures]!++
    })
  }

  #enlargeBuffers(): void {
    try {
      this.#socket.setRecvBufferSize(BUFFER_OCTETS)
      this.#socket.setSendBufferSize(BUFFER_OCTETS)
    } catch {
      // The kernel allows only a smaller buffer: the server works, but handles smaller bursts.
    }
  }
}

type Answer = (exchange: Exchange) => number

/** `answer` for the datagrams of proxies, on a socket of this family. */
function behind(gate: ProxyGate, family: 4 | 6, answer: Answer): Answer {
  return (exchange) => {
    // The exchange still has the family of the last client.
    exchange.family = family
    return gate.unwrap(exchange) ? answer(exchange) : SILENCE
  }
}

/** Maximum size of a UDP response: configurations limit `server.edns_payload` to it. */
const RESPONSE_OCTETS = 4096
const NO_ADDRESS = new Uint8Array(4)
