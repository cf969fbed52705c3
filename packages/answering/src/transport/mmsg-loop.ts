import { Exchange, type PacketBatch, RELAYED, SILENCE, viewOf } from '@windrose/nameserver'
import type { Libc } from '@windrose/system'
import { readRoute } from '../relay/datagram-route.ts'
import type { ThreadRelay } from '../relay/thread-relay.ts'
import { type Arena, BATCH, IOV_LEN, MSG_CONTROLLEN, MSG_LEN } from './arena.ts'
import { composeReplyInfo, findPacketInfo } from './control-data.ts'
import * as linux from './linux.ts'
import { RECEIVE_TIMEOUT_MS, type UdpSocket } from './udp-socket.ts'
import { WorkerCell } from './worker-cells.ts'

/**
 * What a loop needs. `prefetch` reads each batch before the first query is answered. `answer` writes one response over its query
 * and returns the length; `answerAndLog` replaces it while the query log is on. `takeNews` takes a newer snapshot. It is called
 * after a batch is received and before it is answered, so that a new snapshot applies to every query that arrives after it was
 * published. `goesOn` returns false to end the loop.
 */
interface MmsgLoopParts {
  readonly libc: Libc
  readonly arena: Arena
  readonly sockets: readonly UdpSocket[]
  readonly prefetch: (batch: PacketBatch) => void
  readonly answer: (exchange: Exchange) => number
  readonly answerAndLog?: (exchange: Exchange) => number
  readonly relay?: Pick<ThreadRelay, 'pass'>
  readonly cells: Int32Array
  readonly takeNews: () => void
  readonly goesOn: () => boolean
}

/**
 * The main loop of an answering thread: receive up to 64 datagrams with one call, answer each in place, send the responses with
 * one call, look for a new snapshot. The thread blocks in the kernel while there are no queries, because it has no other work.
 */
export class MmsgLoop {
  readonly #parts: MmsgLoopParts
  readonly #exchange = new Exchange(new Uint8Array(0), new Uint8Array(0))
  readonly #packets: Uint8Array[]
  readonly #views: DataView[]
  readonly #batch: PacketBatch & { count: number; family: 4 | 6 }
  /** Octets to send for each slot of the batch, or SILENCE. */
  readonly #lengths = new Int32Array(BATCH)
  /** The memory address of each slot's header. */
  readonly #headers: bigint[]

  constructor(parts: MmsgLoopParts) {
    const { arena } = parts
    this.#parts = parts
    this.#packets = Array.from({ length: BATCH }, (_, slot) => arena.packet(slot))
    this.#views = this.#packets.map(viewOf)
    this.#batch = {
      octets: arena.octets,
      view: arena.view,
      count: 0,
      family: 4,
      starts: Int32Array.from({ length: BATCH }, (_, slot) => arena.packetStart(slot)),
      lengths: new Int32Array(BATCH),
      sources: new Int32Array(BATCH),
    }
    this.#headers = Array.from({ length: BATCH }, (_, slot) => arena.address(arena.header(slot)))
  }

  /** Answers until `goesOn` returns false. */
  run(): void {
    if (this.#parts.sockets.length === 1) this.#runOne()
    else this.#runMany()
  }

  /**
   * Answers copies of queries that are waiting for another process, and sends nothing. V8 compiles the code meanwhile: the first
   * thousands of answers take many times as long as later ones. It compiles again for the first one of a rare kind, so there are
   * new queries after a thousand answers, each comes from many networks, and `beforeBatch` sets the time. Without queries, this
   * returns soon.
   */
  warmUp(beforeBatch: () => void): void {
    const end = performance.now() + WARM_UP_MS
    let busy = [...this.#parts.sockets.keys()]
    for (let round = 0; round < WARM_UP_ROUNDS && busy.length > 0 && performance.now() < end; round++) {
      busy = busy.filter((index) => this.#answerCopies(index, beforeBatch))
    }
    // V8 goes on compiling in other threads, and would take their processors from the first answers.
    this.#parts.libc.usleep(LAST_COMPILED_MS * 1000)
  }

  /** One round of `warmUp` for one socket. Returns whether there were queries. */
  #answerCopies(index: number, beforeBatch: () => void): boolean {
    const { arena, sockets, prefetch, answer } = this.#parts
    const { fd, family } = sockets[index]!
    const peeked = this.#peek(fd)
    const queries = arena.octets.slice()
    for (let answered = 0; peeked > 0 && answered < WARM_UP_ANSWERS; answered += peeked) {
      // Each answer has overwritten its query.
      arena.octets.set(queries)
      beforeBatch()
      this.#takeIn(peeked, family)
      for (let slot = 0; slot < peeked; slot++) {
        const source = this.#batch.sources[slot]!
        arena.octets[source + 1] = Math.random() * 256
        arena.octets[source + 2] = slot
      }
      prefetch(this.#batch)
      for (let slot = 0; slot < peeked; slot++) this.#answer(slot, index, answer)
    }
    arena.makeRoom(peeked)
    return peeked > 0
  }

  /** Fills the slots with queries, and leaves these in the socket. Returns their number. */
  #peek(fd: number): number {
    const { libc } = this.#parts
    const end = performance.now() + PEEK_MS
    let peeked = 0
    while (peeked < BATCH && performance.now() < end) {
      if (libc.recvmmsg(fd, this.#headers[peeked]!, 1, linux.MSG_PEEK | linux.MSG_DONTWAIT, 0n) === 1) peeked++
      // Otherwise it would see the same query again and again.
      libc.usleep(PEEK_PAUSE_US)
    }
    return peeked
  }

  /** One socket: recvmmsg itself waits, up to the socket's timeout. */
  #runOne(): void {
    const { goesOn } = this.#parts
    while (goesOn()) this.#rest(this.#answerBatch(0, linux.MSG_WAITFORONE))
  }

  /**
   * Several sockets: poll waits, recvmmsg does not. After a full batch there are probably more packets, so the same socket is
   * read again without poll, but only a few times before the others have their turn.
   */
  #runMany(): void {
    const { libc, arena, sockets, cells, goesOn } = this.#parts
    const descriptors = arena.scratch
    for (const [i, socket] of sockets.entries()) {
      arena.view.setInt32(descriptors + i * POLLFD_OCTETS, socket.fd, true)
      arena.view.setInt16(descriptors + i * POLLFD_OCTETS + 4, linux.POLLIN, true)
    }
    const address = arena.address(descriptors)
    while (goesOn()) {
      const ready = libc.poll(address, sockets.length, RECEIVE_TIMEOUT_MS)
      cells[WorkerCell.heartbeat]!++
      if (ready <= 0) continue
      let largest = 0
      for (let i = 0; i < sockets.length; i++) {
        if (arena.view.getInt16(descriptors + i * POLLFD_OCTETS + 6, true) === 0) continue
        for (let turn = 0; turn < TURNS_MAX; turn++) {
          const received = this.#answerBatch(i, linux.MSG_DONTWAIT)
          largest = Math.max(largest, received)
          if (received < BATCH || !goesOn()) break
        }
      }
      this.#rest(largest)
    }
  }

  /**
   * Sleeps briefly if other threads need the core and there are few queries. Waking up for every packet costs several times as
   * much as answering it, and would leave the other threads almost no time.
   */
  #rest(received: number): void {
    const { libc, cells } = this.#parts
    const restUs = cells[WorkerCell.restUs]!
    if (restUs > 0 && received > 0 && received < BATCH / 2) libc.usleep(restUs)
  }

  /** Receives, answers and sends one batch from one socket. Returns the number of datagrams received. */
  #answerBatch(index: number, flags: number): number {
    const { libc, arena, sockets, cells, takeNews, prefetch, answerAndLog } = this.#parts
    const socket = sockets[index]!
    const received = libc.recvmmsg(socket.fd, this.#headers[0]!, BATCH, flags, 0n)
    cells[WorkerCell.heartbeat]!++
    if (received <= 0) return 0
    takeNews()
    cells[WorkerCell.held] = received
    cells[WorkerCell.atHand] = 0
    this.#takeIn(received, socket.family)
    if (received > 1) prefetch(this.#batch)
    const isLogged = answerAndLog !== undefined && cells[WorkerCell.logOneIn] !== 0
    const answer = isLogged ? answerAndLog : this.#parts.answer
    for (let slot = 0; slot < received; slot++) this.#answer(slot, index, answer)
    this.#send(socket.fd, received)
    arena.makeRoom(received)
    cells[WorkerCell.held] = 0
    return received
  }

  /** Notes the length and source address of each packet. */
  #takeIn(received: number, family: 4 | 6): void {
    const { arena } = this.#parts
    const batch = this.#batch
    batch.count = received
    batch.family = family
    for (let slot = 0; slot < received; slot++) {
      batch.lengths[slot] = arena.view.getUint32(arena.header(slot) + MSG_LEN, true)
      batch.sources[slot] = arena.name(slot) + (family === 4 ? SIN_ADDR : SIN6_ADDR)
    }
  }

  /** Answers one query. The response goes to the source of the query, from the address that was asked. */
  #answer(slot: number, index: number, answer: MmsgLoopParts['answer']): void {
    const { arena, cells, sockets } = this.#parts
    const { family, wildcard } = sockets[index]!
    cells[WorkerCell.atHand] = slot
    const exchange = this.#exchange
    exchange.takeInPlace(this.#packets[slot]!, this.#views[slot]!, this.#batch.lengths[slot]!)
    exchange.family = family
    const from = this.#batch.sources[slot]!
    for (let i = 0; i < (family === 4 ? 4 : 16); i++) exchange.source[i] = arena.octets[from + i]!
    const length = answer(exchange)
    this.#lengths[slot] = length
    const view = arena.view
    const header = arena.header(slot)
    view.setUint32(arena.iovec(slot) + IOV_LEN, length, true)
    const controlLength = view.getUint32(header + MSG_CONTROLLEN, true)
    let replyControl = 0
    if (wildcard && controlLength > 0) {
      const control = arena.control(slot)
      const packetInfo = findPacketInfo(view, control, controlLength)
      if (packetInfo >= 0) replyControl = composeReplyInfo(arena.octets, view, control, packetInfo, family)
    }
    view.setUint32(header + MSG_CONTROLLEN, replyControl, true)
    if (length === RELAYED) this.#relay(slot, index)
  }

  /** Leaves the response to the main thread. */
  #relay(slot: number, index: number): void {
    const { arena, sockets, relay } = this.#parts
    this.#lengths[slot] = SILENCE
    relay?.pass(this.#exchange, readRoute(arena, slot, sockets[index]!.fd))
  }

  /** Sends the responses. Slots without a response split the batch into runs, one call each. */
  #send(fd: number, received: number): void {
    let slot = 0
    while (slot < received) {
      if (this.#lengths[slot] === SILENCE) {
        slot++
        continue
      }
      let end = slot + 1
      while (end < received && this.#lengths[end] !== SILENCE) end++
      this.#sendRun(fd, slot, end)
      slot = end
    }
  }

  /**
   * If sendmmsg sends only some messages, the next one has failed: it is skipped and counted, and the rest is sent. Never waits.
   */
  #sendRun(fd: number, start: number, end: number): void {
    const { libc, cells } = this.#parts
    let slot = start
    while (slot < end) {
      const sent = libc.sendmmsg(fd, this.#headers[slot]!, end - slot, linux.MSG_DONTWAIT)
      if (sent > 0) {
        slot += sent
        continue
      }
      const errno = libc.errno()
      if (errno === linux.EINTR) continue
      const lost = errno === linux.EAGAIN ? end - slot : 1
      cells[WorkerCell.sendFailures]! += lost
      slot += lost
    }
  }
}

/** Rounds, and answers in each, after which V8 has compiled what most queries need. */
const WARM_UP_ROUNDS = 20
const WARM_UP_ANSWERS = 1000
/** With many addresses there are fewer rounds. */
const WARM_UP_MS = 2000
const LAST_COMPILED_MS = 150
const PEEK_MS = 50
const PEEK_PAUSE_US = 100
/** Offsets of the address in struct sockaddr_in and sockaddr_in6. */
const SIN_ADDR = 4
const SIN6_ADDR = 8
/** Maximum number of batches from one socket in a row: some milliseconds of work. */
const TURNS_MAX = 16
/** struct pollfd: descriptor (4 octets), requested events (2), returned events (2). */
const POLLFD_OCTETS = 8
