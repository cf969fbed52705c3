import { randomFillSync } from 'node:crypto'
import { constants } from 'node:os'
import { BATCH_MAX } from '@windrose/nameserver'
import type { Libc } from '@windrose/system'
import * as linux from '../../sockets/linux.ts'
import { RECEIVE_TIMEOUT_MS, sharedOctets } from '../../sockets/udp-socket.ts'
import { WorkerCell } from '../../threads/worker-cells.ts'
import type { BatchAnswering } from '../batch-answering.ts'
import { rest } from '../rest.ts'
import { FrameBatch } from './frame-batch.ts'
import { ReplyComposer } from './reply-frame.ts'
import { ReceiveRings, SendRings } from './rings.ts'
import { RECEIVE_FRAMES, type SocketMappings, SPARE_FRAME } from './xdp-socket.ts'

interface XdpLoopParts extends BatchAnswering {
  readonly libc: Libc
  readonly fd: number
  readonly mappings: SocketMappings
  /** The memory of the batch, BATCH_OCTETS long. */
  readonly batch: SharedArrayBuffer
}

/**
 * The main loop of a thread on an AF_XDP socket: take up to 64 frames from the ring, answer them, put the responses into the other
 * ring, and have the kernel send them. While there are queries, sending is the only system call.
 */
export class XdpLoop {
  /** What `#prefetch` has read, so that the compiler cannot remove the reads. */
  touched = 0
  readonly #parts: XdpLoopParts
  readonly #frames: DataView
  readonly #received: ReceiveRings
  readonly #sent: SendRings
  readonly #batch: FrameBatch
  readonly #composer: ReplyComposer
  /** By slot: the length of the response. */
  readonly #lengths = new Int32Array(BATCH_MAX)
  /** A struct pollfd. */
  readonly #poll = sharedOctets(8)
  readonly #pollAddress: bigint
  /** Whether the card was too busy for the last responses. */
  #hasUnsent = false

  constructor(parts: XdpLoopParts) {
    const { libc, fd, mappings } = parts
    this.#parts = parts
    this.#frames = new DataView(libc.memoryAt(mappings.frames.address, mappings.frames.length))
    this.#received = new ReceiveRings(libc, mappings)
    this.#sent = new SendRings(libc, mappings)
    this.#batch = new FrameBatch(parts.batch)
    this.#composer = new ReplyComposer(this.#frames, this.#batch.view, createPacketIds())
    new Int32Array(this.#poll.buffer).set([fd, linux.POLLIN])
    this.#pollAddress = libc.addressOf(this.#poll)
  }

  /** Answers until `goesOn` returns false. */
  run(): void {
    const { libc, cells, goesOn } = this.#parts
    // The thread before may have failed in the middle of a batch.
    this.#received.giveBack()
    this.#send(0)
    while (goesOn()) {
      cells[WorkerCell.heartbeat]!++
      const received = this.#answerBatch()
      if (received > 0) rest(libc, cells, received)
      else {
        libc.poll(this.#pollAddress, 1, this.#hasUnsent ? RETRY_MS : RECEIVE_TIMEOUT_MS)
        if (this.#hasUnsent) this.#send(0)
      }
    }
  }

  /** Answers what is still waiting. Call it when the filter sends nothing more to the socket. */
  finish(): void {
    while (this.#answerBatch() > 0);
  }

  /**
   * Answers the latest queries of the thread that still uses the socket, and changes no ring. V8 compiles the code meanwhile: the
   * first thousands of answers take many times as long as later ones.
   */
  warmUp(setTime: () => void): void {
    const { libc, answer } = this.#parts
    const batch = this.#batch
    for (let answered = 0; answered < WARM_UP_ANSWERS; answered += BATCH_MAX) {
      setTime()
      const first = this.#received.next - BATCH_MAX - (answered % (RECEIVE_FRAMES / 2))
      this.#prefetch(first, BATCH_MAX)
      this.#read(first, BATCH_MAX)
      this.#answerAll(answer)
      for (let slot = 0; slot < batch.count; slot++) if (this.#lengths[slot]! > 0) this.#compose(slot, SPARE_FRAME)
      // V8 compiles in other threads, which need the time.
      if (batch.count > 0) libc.usleep(WARM_UP_PAUSE_US)
    }
  }

  /** Returns the number of frames that it has taken. */
  #answerBatch(): number {
    const { cells, takeUpdates, answer, answerAndLog } = this.#parts
    const received = this.#received
    const count = Math.min(received.waiting, BATCH_MAX)
    if (count === 0) return 0
    takeUpdates()
    this.#prefetch(received.next, count)
    this.#read(received.next, count)
    received.take(count)
    this.#answerAll(answerAndLog !== undefined && cells[WorkerCell.logOneIn] !== 0 ? answerAndLog : answer)
    const responses = this.#composeAll()
    received.giveBack()
    this.#send(responses)
    return count
  }

  /**
   * Loads the frames of a batch into the cache. Another core has written the frames. Loads that do not depend on each other wait for memory
   * together.
   */
  #prefetch(first: number, count: number): void {
    let touched = 0
    for (let position = first; position < first + count; position++) {
      const start = this.#received.startOf(position)
      touched ^= this.#frames.getUint8(start) ^ this.#frames.getUint8(start + CACHE_LINE_OCTETS)
    }
    this.touched = touched
  }

  #read(first: number, count: number): void {
    const received = this.#received
    const batch = this.#batch
    batch.clear(this.#parts.cells[WorkerCell.mtu]!)
    for (let position = first; position < first + count; position++) {
      const start = received.startOf(position)
      batch.add(this.#frames, start, start + received.lengthOf(position))
    }
  }

  #answerAll(answer: BatchAnswering['answer']): void {
    const { cells, prefetch } = this.#parts
    const batch = this.#batch
    cells[WorkerCell.held] = batch.count
    cells[WorkerCell.atHand] = 0
    if (batch.count > 1) prefetch(batch)
    for (let slot = 0; slot < batch.count; slot++) {
      cells[WorkerCell.atHand] = slot
      this.#lengths[slot] = answer(batch.open(slot))
    }
    cells[WorkerCell.held] = 0
  }

  /** Returns the number of frames. Responses for which no frame is free are dropped and counted. */
  #composeAll(): number {
    const batch = this.#batch
    const sent = this.#sent
    const { next, free } = sent
    let count = 0
    for (let slot = 0; slot < batch.count; slot++) {
      if (this.#lengths[slot]! <= 0) continue
      if (count === free) {
        this.#parts.cells[WorkerCell.sendFailures]!++
        continue
      }
      const to = sent.startOf(next + count)
      sent.put(next + count++, to, this.#compose(slot, to))
    }
    return count
  }

  /** Returns the length of the frame. */
  #compose(slot: number, to: number): number {
    const { frames, ipHeaders, starts } = this.#batch
    return this.#composer.compose(frames[slot]!, ipHeaders[slot]!, to, starts[slot]!, this.#lengths[slot]!)
  }

  /**
   * Sends `count` new frames and all earlier ones. Never waits. A call returns EAGAIN after 32 frames or if the card is busy, and
   * EBUSY after a frame that the driver has dropped.
   */
  #send(count: number): void {
    const { libc, fd, cells } = this.#parts
    this.#sent.submit(count)
    this.#hasUnsent = false
    for (let tries = 0; libc.sendto(fd, 0n, 0, linux.MSG_DONTWAIT, 0n, 0) < 0;) {
      const errno = libc.errno()
      if (errno === constants.errno.EBUSY) cells[WorkerCell.sendFailures]!++
      else if (errno !== linux.EAGAIN || ++tries === SEND_TRIES) {
        this.#hasUnsent = errno === linux.EAGAIN
        return
      }
    }
  }
}

const CACHE_LINE_OCTETS = 64
const SEND_TRIES = 4
const RETRY_MS = 1
/** Answers after which V8 has compiled what most queries need. */
const WARM_UP_ANSWERS = 20_000
const WARM_UP_PAUSE_US = 4000

/**
 * Identifications for IPv4 packets. They must be unpredictable: an attacker who knows one can forge the second fragment of a
 * response (RFC 9715). They are drawn from the system in batches.
 */
export function createPacketIds(): () => number {
  const ids = new Uint16Array(IDS)
  let left = 0
  return () => {
    if (left === 0) left = randomFillSync(ids).length
    return ids[--left]!
  }
}

const IDS = 2048
