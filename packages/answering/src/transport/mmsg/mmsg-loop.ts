import { RELAYED, SILENCE } from '@windrose/nameserver'
import type { Libc } from '@windrose/system'
import type { ProxyGate } from '../../proxy/proxy-gate.ts'
import type { ThreadRelay } from '../../relay/thread-relay.ts'
import * as linux from '../../sockets/linux.ts'
import { RECEIVE_TIMEOUT_MS, type UdpSocket } from '../../sockets/udp-socket.ts'
import { WorkerCell } from '../../threads/worker-cells.ts'
import type { BatchAnswering } from '../batch-answering.ts'
import { rest } from '../rest.ts'
import { type Arena, BATCH, IOV_LEN, MSG_CONTROLLEN } from './arena.ts'
import { ArenaBatch } from './arena-batch.ts'
import { composeReplyInfo, findPacketInfo } from './control-data.ts'
import { readRoute } from './datagram-route.ts'

interface MmsgLoopParts extends BatchAnswering {
  readonly libc: Libc
  readonly arena: Arena
  readonly sockets: readonly UdpSocket[]
  /** The gate of each socket that is for the PROXY protocol. */
  readonly gates?: readonly (ProxyGate | undefined)[]
  readonly relay?: Pick<ThreadRelay, 'pass'>
}

/**
 * The main loop of an answering thread: receive up to 64 datagrams with one call, answer each in place, send the responses with
 * one call, look for a new snapshot. The thread blocks in the kernel while there are no queries, because it has no other work.
 */
export class MmsgLoop {
  readonly #parts: MmsgLoopParts
  readonly #batch: ArenaBatch
  /** Octets to send for each slot of the batch, or SILENCE. */
  readonly #lengths = new Int32Array(BATCH)
  /** The memory address of each slot's header. */
  readonly #headers: bigint[]

  constructor(parts: MmsgLoopParts) {
    const { arena } = parts
    this.#parts = parts
    this.#batch = new ArenaBatch(arena)
    this.#headers = Array.from({ length: BATCH }, (_, slot) => arena.address(arena.header(slot)))
  }

  /** Answers until `goesOn` returns false. */
  run(): void {
    if (this.#parts.sockets.length === 1) this.#runOne()
    else this.#runMany()
  }

  /** Runs the loop for one socket: recvmmsg itself waits, up to the socket's timeout. */
  #runOne(): void {
    const { libc, cells, goesOn } = this.#parts
    while (goesOn()) rest(libc, cells, this.#answerBatch(0, linux.MSG_WAITFORONE))
  }

  /**
   * Runs the loop for several sockets: poll waits, recvmmsg does not. After a full batch there are probably more packets, so the same
   * socket is read again without poll, but only a few times before the others have their turn.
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
      rest(libc, cells, largest)
    }
  }

  /** Receives, answers and sends one batch from one socket. Returns the number of datagrams received. */
  #answerBatch(index: number, flags: number): number {
    const { libc, arena, sockets, cells, takeUpdates } = this.#parts
    const socket = sockets[index]!
    const received = libc.recvmmsg(socket.fd, this.#headers[0]!, BATCH, flags, 0n)
    cells[WorkerCell.heartbeat]!++
    if (received <= 0) return 0
    takeUpdates()
    cells[WorkerCell.held] = received
    this.answerArena(index, received)
    this.#send(socket.fd, received)
    arena.makeRoom(received)
    cells[WorkerCell.held] = 0
    return received
  }

  /** Answers the first `received` packets of the arena as queries to the socket `index`, and sends nothing. */
  answerArena(index: number, received: number): void {
    const { sockets, cells, prefetch, answerAndLog } = this.#parts
    cells[WorkerCell.atHand] = 0
    this.#batch.takeIn(received, sockets[index]!.family)
    const isLogged = answerAndLog !== undefined && cells[WorkerCell.logOneIn] !== 0
    const answer = isLogged ? answerAndLog : this.#parts.answer
    const gate = this.#parts.gates?.[index]
    if (gate === undefined) {
      if (received > 1) prefetch(this.#batch)
      for (let slot = 0; slot < received; slot++) this.#answer(slot, index, answer)
    } else this.#answerProxies(gate, index, answer)
  }

  #answer(slot: number, index: number, answer: MmsgLoopParts['answer']): void {
    this.#parts.cells[WorkerCell.atHand] = slot
    this.#address(slot, index, answer(this.#batch.open(slot)))
  }

  /** Answers a batch with PROXY protocol headers. It has a loop of its own, so that the code for other sockets stays as fast. */
  #answerProxies(gate: ProxyGate, index: number, answer: MmsgLoopParts['answer']): void {
    const batch = this.#batch
    for (let slot = 0; slot < batch.count; slot++) {
      this.#parts.cells[WorkerCell.atHand] = slot
      const exchange = batch.open(slot)
      this.#address(slot, index, gate.unwrap(exchange) ? answer(exchange) : SILENCE)
    }
    // The other sockets use the same exchange.
    batch.exchange.isConnected = false
  }

  /** Prepares a response for sending. It goes to the sender of the datagram, from the address that was asked. */
  #address(slot: number, index: number, length: number): void {
    const { arena, sockets } = this.#parts
    const { family, wildcard } = sockets[index]!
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
    relay?.pass(this.#batch.exchange, readRoute(arena, slot, sockets[index]!.fd))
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
   * Sends the responses of adjacent slots. If sendmmsg sends only some messages, the next one has failed: it is skipped and counted, and
   * the rest is sent. Never waits.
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

/** Maximum number of batches from one socket in a row: some milliseconds of work. */
const TURNS_MAX = 16
/** struct pollfd: descriptor (4 octets), requested events (2), returned events (2). */
const POLLFD_OCTETS = 8
