import { type Arena, BATCH, IOV_LEN } from '@windrose/answering/transport/mmsg/arena'
import type { Libc } from '@windrose/system'
import { packetsReceived } from '../network/counters.ts'
import { receivingArena, sendingArena } from './client-arenas.ts'
import { ConnectedSockets, NO_WAIT } from './connected-sockets.ts'
import type { Flood, FloodResult } from './flood.ts'
import { RandomQueries } from './random-queries.ts'
import { SeededRandom } from './seeded-random.ts'

/**
 * Runs a flood to its end, and blocks the process during that time. One core can send it because it does little for each query:
 * the kernel cuts one message into a train of datagrams (UDP_SEGMENT), and drops the responses to the random names.
 */
export function runFlood(libc: Libc, flood: Flood): FloodResult {
  const sockets = new ConnectedSockets(libc, flood.target, 1)
  try {
    return new FloodRun(libc, sockets, flood).run()
  } finally {
    sockets.close()
  }
}

/** Queries in one message. One of them is honest. */
export const TRAIN = 64
/** If the generator is later than this, it skips the missed queries. */
const CATCH_UP_MS = 5
/** Time after the last query in which answers still count. */
const LAST_ANSWER_MS = 300

class FloodRun {
  readonly #libc: Libc
  readonly #fd: number
  readonly #flood: Flood
  readonly #honest: RandomQueries
  readonly #junk: RandomQueries
  readonly #random: SeededRandom
  readonly #outgoing: Arena
  readonly #incoming: Arena
  readonly #counts = { sent: 0, honestSent: 0, honestAnswered: 0, wrong: 0 }

  constructor(libc: Libc, sockets: ConnectedSockets, flood: Flood) {
    this.#libc = libc
    this.#fd = sockets.descriptors[0]!
    this.#flood = flood
    this.#honest = new RandomQueries(flood.honest, flood.seed)
    this.#junk = randomNames(flood, this.#honest.octets)
    this.#random = new SeededRandom(flood.seed)
    this.#outgoing = sendingArena(libc)
    this.#incoming = receivingArena(libc)
    for (let i = 0; i < TRAIN; i++) this.#junk.compose(this.#outgoing.octets, this.#queryStart(i))
    this.#outgoing.view.setUint32(this.#outgoing.iovec(0) + IOV_LEN, TRAIN * this.#junk.octets, true)
    sockets.cutMessages(this.#junk.octets)
    sockets.dropNameErrors()
  }

  run(): FloodResult {
    const { queriesPerSecond = Number.POSITIVE_INFINITY, device, leadMs, durationMs } = this.#flood
    const spacing = (1000 * TRAIN) / queriesPerSecond
    const before = packetsReceived(device)
    const start = performance.now()
    for (let now = start, due = start; now < start + leadMs + durationMs; now = performance.now()) {
      if (now < due) continue
      due = Math.max(due, now - CATCH_UP_MS) + spacing
      this.#send(now >= start + leadMs)
      this.#receive()
    }
    const seconds = (performance.now() - start) / 1000
    const responses = packetsReceived(device) - before
    this.#libc.usleep(LAST_ANSWER_MS * 1000)
    this.#receive()
    return { seconds, responses, ...this.#counts }
  }

  #queryStart(i: number): number {
    return this.#outgoing.packetStart(0) + i * this.#junk.octets
  }

  /** The honest query has a random position, because a full queue drops the end of a train more often than its start. */
  #send(hasHonest: boolean): void {
    const outgoing = this.#outgoing
    const counts = this.#counts
    for (let i = 0; i < TRAIN; i++) this.#junk.renew(outgoing.octets, this.#queryStart(i), (counts.sent + i) & 0xffff)
    const start = this.#queryStart(this.#random.below(TRAIN))
    if (hasHonest) {
      this.#honest.compose(outgoing.octets, start)
      this.#honest.renew(outgoing.octets, start, counts.honestSent & 0xffff)
    }
    if (this.#libc.sendmmsg(this.#fd, outgoing.address(outgoing.header(0)), 1, NO_WAIT) === 1) {
      counts.sent += TRAIN
      if (hasHonest) counts.honestSent++
    }
    this.#junk.compose(outgoing.octets, start)
  }

  #receive(): void {
    const incoming = this.#incoming
    for (let received = BATCH; received === BATCH;) {
      received = this.#libc.recvmmsg(this.#fd, incoming.address(incoming.header(0)), BATCH, NO_WAIT, 0n)
      for (let slot = 0; slot < received; slot++) this.#count(incoming.octets, incoming.packetStart(slot))
      if (received > 0) incoming.makeRoom(received)
    }
  }

  #count(octets: Uint8Array, at: number): void {
    if ((octets[at + 3]! & 0xf) === 0 && octets[at + 7] === this.#flood.records) this.#counts.honestAnswered++
    else this.#counts.wrong++
  }
}

/** Queries of `octets` each, because all datagrams of a train have one length. */
function randomNames({ honest, seed }: Flood, octets: number): RandomQueries {
  const padded = (letters: number): RandomQueries =>
    new RandomQueries({ ...honest, owner: `${'x'.repeat(letters)}*`, subnet: 'none' }, seed)
  return padded(octets - padded(0).octets)
}
