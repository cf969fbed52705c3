import { createSocket, type Socket } from 'node:dgram'
import { createServer, type Server } from 'node:http'
import { text } from 'node:stream/consumers'
import { composeMessage, equalNames, parseMessage, Rtype, readName } from '@windrose/dns'
import { type Network, PORTS } from './network.ts'

/** A notice as its receiver got it. */
export interface Received {
  /** Milliseconds of the monotonic clock. */
  readonly at: number
  /** The address of the sender. */
  readonly from: string
  readonly status: 'down' | 'up'
  readonly kind: string
  readonly subject: string
  /** Empty unless the notice says that it speaks for some places only. */
  readonly seenFrom: readonly string[]
  readonly text: string
}

/** What a world has outside its sites: a control server, a resolver, and a receiver of notices. */
export class Outside {
  readonly notices: Received[] = []
  onNotice: (notice: Received) => void = () => {}
  readonly #control: Socket = createSocket('udp4')
  readonly #resolver: Socket = createSocket('udp4')
  readonly #receiver: Server

  /** `hosts` are the IPv4 addresses that the resolver knows, by name. */
  constructor({ outside, hasResolver }: Network, hosts: ReadonlyMap<string, string>) {
    // A DNS server that answers every query by sending it back.
    this.#control.on('message', (packet, { address, port }) => {
      packet[2]! |= 0x80
      this.#control.send(packet, port, address)
    })
    this.#control.bind(PORTS.dns, outside)
    this.#resolver.on('message', (packet, { address, port }) => {
      const response = resolve(packet, hosts)
      if (response !== undefined) this.#resolver.send(response, port, address)
    })
    if (hasResolver) this.#resolver.bind(PORTS.resolver, outside)
    this.#receiver = createServer(async (request, response) => {
      const from = request.socket.remoteAddress ?? ''
      // A sender may be killed or cut off in the middle of a notice.
      const body = await text(request).catch(() => undefined)
      response.end()
      if (body !== undefined) this.#take(from, body)
    }).listen(PORTS.notices, outside)
  }

  async close(): Promise<void> {
    this.#control.close()
    this.#resolver.close()
    const closed = new Promise((done) => this.#receiver.close(done))
    this.#receiver.closeAllConnections()
    await closed
  }

  #take(from: string, body: string): void {
    const { status, kind, subject, seenFrom, text } = JSON.parse(body) as Received
    const notice = { at: performance.now(), from, status, kind, subject, seenFrom, text }
    this.notices.push(notice)
    this.onNotice(notice)
  }
}

function resolve(packet: Uint8Array, hosts: ReadonlyMap<string, string>): Uint8Array | undefined {
  const query = parseMessage(packet)
  if ('malformed' in query || query.questions.length !== 1) return undefined
  const { qname, qtype } = query.questions[0]!
  const answers = [...hosts].flatMap(([host, address]) => {
    const owner = readName(`${host}.`)
    if (qtype !== Rtype.A || 'problem' in owner || !equalNames(owner, qname)) return []
    return [{ owner, rtype: Rtype.A, rclass: 1, ttl: 1, rdata: Uint8Array.from(address.split('.'), Number) }]
  })
  return composeMessage({ ...query, qr: true, ra: true, answers })
}
