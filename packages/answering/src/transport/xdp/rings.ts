import type { Libc } from '@windrose/system'
import { FRAME_OCTETS, RECEIVE_FRAMES, type RingMapping, SEND_FRAMES, type SocketMappings } from './xdp-socket.ts'

/*
 * The rings through which frames pass between the kernel and a thread. Positions count up and wrap around at 32 bits.
 *
 * No list of free frames is kept anywhere else: each frame that is taken from one ring goes to the same position of its partner.
 * So the rings alone record where every frame is, and a new thread or process can go on wherever the last one was cut off.
 */

/** The words of one ring. */
class Ring {
  readonly words: Int32Array
  readonly producer: number
  readonly consumer: number
  readonly #entries: number
  readonly #mask: number
  readonly #entryWords: number

  constructor(libc: Pick<Libc, 'memoryAt'>, mapping: RingMapping, size: number) {
    this.words = new Int32Array(libc.memoryAt(mapping.address, mapping.length))
    this.producer = mapping.producer / 4
    this.consumer = mapping.consumer / 4
    this.#entries = mapping.entries / 4
    this.#mask = size - 1
    this.#entryWords = (this.words.length - this.#entries) / size
  }

  /** The first word of an entry: the offset of a frame. In a struct xdp_desc the third is its length. */
  entry(position: number): number {
    return this.#entries + (position & this.#mask) * this.#entryWords
  }
}

const LENGTH = 2

/** Frames with queries. They come from the receive ring, and go back through the fill ring. */
export class ReceiveRings {
  readonly #receive: Ring
  readonly #fill: Ring

  constructor(libc: Pick<Libc, 'memoryAt'>, { receive, fill }: SocketMappings) {
    this.#receive = new Ring(libc, receive, RECEIVE_FRAMES)
    this.#fill = new Ring(libc, fill, RECEIVE_FRAMES)
  }

  /** Gives the kernel all frames of a new socket. Call it once, before the first thread. */
  fillAll(): void {
    const fill = this.#fill
    for (let i = 0; i < RECEIVE_FRAMES; i++) fill.words[fill.entry(i)] = i * FRAME_OCTETS
    this.giveBack()
  }

  /** The position of the first frame that was not taken yet. */
  get next(): number {
    return this.#receive.words[this.#receive.consumer]!
  }

  get waiting(): number {
    return (Atomics.load(this.#receive.words, this.#receive.producer) - this.next) | 0
  }

  startOf(position: number): number {
    return this.#receive.words[this.#receive.entry(position)]!
  }

  lengthOf(position: number): number {
    return this.#receive.words[this.#receive.entry(position) + LENGTH]!
  }

  /** Takes frames before they are answered, so that one which ends the thread does not end the next thread as well. */
  take(count: number): void {
    const fill = this.#fill
    const { next } = this
    for (let i = 0; i < count; i++) fill.words[fill.entry(next + i)] = this.startOf(next + i)
    Atomics.store(this.#receive.words, this.#receive.consumer, (next + count) | 0)
  }

  /** Lets the kernel overwrite all frames that were taken. */
  giveBack(): void {
    Atomics.store(this.#fill.words, this.#fill.producer, (this.next + RECEIVE_FRAMES) | 0)
  }
}

/** Frames for responses. They go into the send ring, and come back through the completion ring. */
export class SendRings {
  readonly #send: Ring
  readonly #completion: Ring

  constructor(libc: Pick<Libc, 'memoryAt'>, { send, completion }: SocketMappings) {
    this.#send = new Ring(libc, send, SEND_FRAMES)
    this.#completion = new Ring(libc, completion, SEND_FRAMES)
  }

  /** Makes a new socket look as if all frames had just come back. Call it once, before the first thread. */
  completeAll(): void {
    const completion = this.#completion
    for (let i = 0; i < SEND_FRAMES; i++) completion.words[completion.entry(i)] = (RECEIVE_FRAMES + i) * FRAME_OCTETS
    this.submit(0)
  }

  /** The position of the next response. */
  get next(): number {
    return this.#send.words[this.#send.producer]!
  }

  get free(): number {
    return (Atomics.load(this.#completion.words, this.#completion.producer) + SEND_FRAMES - this.next) | 0
  }

  /** The free frame for a position. */
  startOf(position: number): number {
    return this.#completion.words[this.#completion.entry(position)]!
  }

  put(position: number, start: number, length: number): void {
    const entry = this.#send.entry(position)
    this.#send.words[entry] = start
    this.#send.words[entry + LENGTH] = length
  }

  /** Passes the next `count` responses to the kernel, which sends them when it is asked to. */
  submit(count: number): void {
    const next = (this.next + count) | 0
    Atomics.store(this.#send.words, this.#send.producer, next)
    Atomics.store(this.#completion.words, this.#completion.consumer, (next - SEND_FRAMES) | 0)
  }
}
