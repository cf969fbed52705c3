import { type Arena, BATCH, IOV_LEN, MSG_LEN } from '@windrose/answering/transport/mmsg/arena'
import type { Libc } from '@windrose/system'
import { receivingArena, sendingArena } from './client-arenas.ts'
import { arrivalOf, ConnectedSockets, NO_WAIT } from './connected-sockets.ts'
import { LatencyHistogram } from './latency-histogram.ts'
import type { Load, LoadResult, Pace } from './load.ts'
import { RandomQueries } from './random-queries.ts'

/**
 * Sends random queries over batched sockets and counts the answers. It only sleeps if the load says so, because it usually has its
 * own core, and would otherwise also measure the time to wake up.
 */
export class LoadGenerator {
  readonly #libc: Libc
  /** One set of buffers for sending, and one for receiving. */
  readonly #outgoing: Arena
  readonly #incoming: Arena

  constructor(libc: Libc) {
    this.#libc = libc
    this.#outgoing = sendingArena(libc)
    this.#incoming = receivingArena(libc)
  }

  /** Runs one load to its end, and blocks the process during that time. */
  run(load: Load): LoadResult {
    const sockets = new ConnectedSockets(this.#libc, load.target, load.sockets)
    try {
      return new LoadRun({ libc: this.#libc, outgoing: this.#outgoing, incoming: this.#incoming, sockets, load }).run()
    } finally {
      sockets.close()
    }
  }
}

interface RunParts {
  readonly libc: Libc
  readonly outgoing: Arena
  readonly incoming: Arena
  readonly sockets: ConnectedSockets
  readonly load: Load
}

/** Number of IDs, far above the number of pending queries of a socket. */
const IDS = 4096
/** Time after which a pending query is lost, unless the load sets another. */
const LOST_AFTER_MS = 500
/** Maximum number of queries in one call at an open pace, so that a generator that is late sends no bursts. */
const OPEN_BURST = 32
const REST_US = 500
/** Much shorter than the time that a server needs for the pending queries of a closed loop. */
const CLOSED_REST_US = 50
/** If the generator is later than this, it skips the missed queries. */
const CATCH_UP_MS = 5

class LoadRun {
  readonly #parts: RunParts
  readonly #queries: RandomQueries
  readonly #lostAfterMs: number
  readonly #receiveHeaders: bigint
  readonly #sendHeaders: bigint
  readonly #latency = new LatencyHistogram()
  /** When each query was due, in ms, by socket and ID; 0 for none. IDs start again after IDS. */
  readonly #sentAt: Float64Array
  /** By socket: the next ID, the number of pending queries, and the time of the last answer. */
  readonly #next: Int32Array
  readonly #onTheWay: Int32Array
  readonly #heardAt: Float64Array
  readonly #rcodes: number[] = new Array<number>(16).fill(0)
  #sent = 0
  #answered = 0
  #lost = 0
  #unexpected = 0
  #records = 0
  #behind = 0
  #skipped = 0
  readonly #rests: boolean
  /** With `rests`: how much the clock of this process is behind the kernel's, in ms. No datagram is received before it arrives. */
  #behindKernel = Number.NEGATIVE_INFINITY

  constructor(parts: RunParts) {
    const { outgoing, incoming, load } = parts
    this.#parts = parts
    this.#lostAfterMs = load.lostAfterMs ?? LOST_AFTER_MS
    this.#queries = new RandomQueries(load.queries, load.seed, load.ipv6Blocks)
    this.#layOut()
    parts.sockets.cutMessages(this.#queries.octets)
    this.#rests = load.pace.kind === 'open' && load.pace.rests === true
    if (this.#rests) parts.sockets.stampArrivals()
    this.#sendHeaders = outgoing.address(outgoing.header(0))
    this.#receiveHeaders = incoming.address(incoming.header(0))
    this.#sentAt = new Float64Array(load.sockets * IDS)
    this.#next = new Int32Array(load.sockets)
    this.#onTheWay = new Int32Array(load.sockets)
    this.#heardAt = new Float64Array(load.sockets).fill(performance.now())
  }

  /**
   * Queries are sent as one message that the kernel splits into datagrams of equal length (UDP_SEGMENT). Otherwise sending would
   * cost the generator more than answering costs a fast server, and the server would wait for it.
   */
  #layOut(): void {
    for (let i = 0; i < BATCH; i++) this.#queries.compose(this.#parts.outgoing.octets, this.#queryStart(i))
  }

  #queryStart(i: number): number {
    return this.#parts.outgoing.packetStart(0) + i * this.#queries.octets
  }

  run(): LoadResult {
    const { load } = this.#parts
    const start = performance.now()
    if (load.pace.kind === 'closed') this.#runClosed(start + load.durationMs, load.pace)
    else this.#runOpen(start, load.pace)
    const seconds = (performance.now() - start) / 1000
    const answered = this.#answered
    this.#awaitRest()
    return {
      seconds,
      sent: this.#sent,
      answered,
      lost: this.#lost,
      unexpected: this.#unexpected,
      rcodes: this.#rcodes,
      records: this.#records,
      latency: {
        p50: this.#latency.quantile(0.5),
        p99: this.#latency.quantile(0.99),
        p999: this.#latency.quantile(0.999),
        max: this.#latency.quantile(1),
      },
      behind: this.#behind,
      skipped: this.#skipped,
    }
  }

  #runClosed(deadline: number, { window, rests }: Extract<Pace, { kind: 'closed' }>): void {
    const { sockets, load, libc } = this.#parts
    const share = Math.max(1, Math.floor(window / load.sockets))
    let now = performance.now()
    while (now < deadline) {
      const before = this.#sent
      for (let socket = 0; socket < sockets.descriptors.length; socket++) {
        this.#receive(socket)
        now = performance.now()
        const due = share - this.#onTheWay[socket]!
        // Waits for half a batch, so that the server's batches do not depend on this loop.
        if (due > share >> 1) this.#send(socket, due, now, 0)
      }
      if (rests && this.#sent === before) libc.usleep(CLOSED_REST_US)
    }
  }

  #runOpen(start: number, { queriesPerSecond }: Extract<Pace, { kind: 'open' }>): void {
    const { sockets, load, libc } = this.#parts
    const spacing = 1000 / queriesPerSecond
    const end = start + load.durationMs
    let socket = 0
    // When the next query is due.
    let intended = start + spacing
    for (let now = performance.now(); now < end; now = performance.now()) {
      const due = Math.floor((now - intended) / spacing) + 1
      if (due > 0) {
        const behind = now - intended
        this.#behind = Math.max(this.#behind, behind * 1e6)
        if (behind > CATCH_UP_MS) {
          // Another process used the core. Do not send a burst to catch up.
          this.#skipped += due
          intended += due * spacing
          continue
        }
        const before = this.#sent
        if (this.#rests) this.#send(socket, Math.min(due, OPEN_BURST), now, 0)
        else this.#send(socket, Math.min(due, OPEN_BURST), intended, spacing)
        intended += (this.#sent - before) * spacing
      }
      socket = (socket + 1) % sockets.descriptors.length
      if (this.#rests) {
        for (let each = 0; each < sockets.descriptors.length; each++) this.#receive(each)
        libc.usleep(REST_US)
      } else this.#receive(socket)
    }
  }

  /** After the last query: receives answers until none is missing, or the time is over. */
  #awaitRest(): void {
    const { libc } = this.#parts
    const end = performance.now() + this.#lostAfterMs
    while (performance.now() < end && this.#onTheWay.some((count) => count > 0)) {
      for (let socket = 0; socket < this.#onTheWay.length; socket++) this.#receive(socket)
      // A server on the same core could never answer otherwise.
      if (this.#rests) libc.usleep(REST_US)
    }
    for (const count of this.#onTheWay) this.#lost += count
  }

  /** Sends up to `due` queries. `intended` is when the first one was due, and `spacing` is the time between two, in ms. */
  #send(socket: number, due: number, intended: number, spacing: number): void {
    const { libc, outgoing, sockets } = this.#parts
    const count = Math.min(due, BATCH)
    const first = this.#next[socket]!
    for (let i = 0; i < count; i++) this.#queries.renew(outgoing.octets, this.#queryStart(i), (first + i) % IDS)
    outgoing.view.setUint32(outgoing.iovec(0) + IOV_LEN, count * this.#queries.octets, true)
    const isSent = libc.sendmmsg(sockets.descriptors[socket]!, this.#sendHeaders, 1, NO_WAIT) === 1
    const sent = isSent ? count : 0
    const base = socket * IDS
    for (let i = 0; i < sent; i++) this.#sentAt[base + ((first + i) % IDS)] = intended + i * spacing
    this.#next[socket] = (first + sent) % IDS
    this.#onTheWay[socket]! += sent
    this.#sent += sent
  }

  /** Receives up to one batch of answers from one socket. */
  #receive(socket: number): void {
    const { libc, incoming, sockets } = this.#parts
    const received = libc.recvmmsg(sockets.descriptors[socket]!, this.#receiveHeaders, BATCH, NO_WAIT, 0n)
    const now = performance.now()
    if (received <= 0) {
      if (this.#onTheWay[socket]! > 0 && now - this.#heardAt[socket]! > this.#lostAfterMs) this.#giveUp(socket, now)
      return
    }
    this.#heardAt[socket] = now
    for (let slot = 0; slot < received; slot++) this.#count(socket, slot, now)
    incoming.makeRoom(received)
  }

  #count(socket: number, slot: number, now: number): void {
    const { incoming } = this.#parts
    const { octets, view } = incoming
    const at = incoming.packetStart(slot)
    const length = view.getUint32(incoming.header(slot) + MSG_LEN, true)
    const id = length < 12 ? IDS : (octets[at]! << 8) | octets[at + 1]!
    const query = socket * IDS + id
    const sentAt = id < IDS ? this.#sentAt[query]! : 0
    if (sentAt === 0) {
      this.#unexpected++
      return
    }
    this.#sentAt[query] = 0
    this.#latency.add(((this.#rests ? this.#arrivedAt(slot, now) : now) - sentAt) * 1e6)
    this.#onTheWay[socket]!--
    this.#answered++
    this.#rcodes[octets[at + 3]! & 0xf]!++
    this.#records += (octets[at + 6]! << 8) | octets[at + 7]!
  }

  /** When the answer in this slot arrived, by the clock of this process. */
  #arrivedAt(slot: number, now: number): number {
    const arrival = arrivalOf(this.#parts.incoming.view, this.#parts.incoming.control(slot))
    this.#behindKernel = Math.max(this.#behindKernel, arrival - now)
    return arrival - this.#behindKernel
  }

  /** No answer arrived for too long: pending queries are lost, and new ones may be sent. */
  #giveUp(socket: number, now: number): void {
    this.#lost += this.#onTheWay[socket]!
    this.#onTheWay[socket] = 0
    this.#heardAt[socket] = now
    this.#sentAt.fill(0, socket * IDS, (socket + 1) * IDS)
  }
}
