import { composeRdata, MESSAGE_OCTETS_MAX, NAME_OCTETS_MAX, type Name, type Rr, type Writer } from '@windrose/dns'
import { createBlock, grown } from '@windrose/zone'
import type { Answer } from '../answer.ts'
import { HEADER_LENGTH } from '../wire/parse-query.ts'
import { BODY_WORDS, Body, BodyHalf, type BodyImage, setBodyHalf } from './body-image.ts'
import { type Composed, composeAnswer } from './compose-answer.ts'

/** Composes the bodies of one zone from answers, and keeps them until the size of the image is known. */
export class BodyStore {
  /** The number of each body that was added, and BODY_WORDS words for each. */
  readonly #numbers: number[] = []
  #words: Int32Array = new Int32Array(0)
  readonly #pointers: number[] = []
  #octets: Uint8Array = new Uint8Array(0)
  #used = 0
  readonly #writer: Writer

  /** `writer` has COMPOSED_MAX octets, which are overwritten. */
  constructor(writer: Writer) {
    this.#writer = writer
  }

  /** Adds a body that answers only this name. Its names may be compressed against the whole question. */
  addExact(body: number, qname: Name, answer: Answer): void {
    const start = this.#openMessage(0, qname)
    this.#append(body, qname.length, this.#finish(start, composeAnswer(answer, this.#writer)), answer)
  }

  /** Adds a body for every question that equals `suffix` or ends with it. */
  addBelow(body: number, suffix: Name, answer: Answer): void {
    this.#addMovable(body, suffix, answer, () => composeAnswer(answer, this.#writer))
  }

  /** Like addBelow, but the question's name becomes the owner of the answers. */
  addSynthesised(body: number, suffix: Name, answer: Answer): void {
    const rest = { ...answer, answers: [] }
    this.#addMovable(body, suffix, answer, () => {
      for (const record of answer.answers) composeForQuestion(record, this.#writer)
      return composeAnswer(rest, this.#writer)
    })
  }

  /** Marks the last body as not the whole answer, see `BodyHalf.leadsOn`. */
  markLeadingOn(): void {
    this.#setHalf(BodyHalf.leadsOn, 1)
  }

  /** An image of so many bodies, with those that were added. Its first `reserved` octets are left for the others. */
  image(bodies: number, reserved: number): BodyImage {
    const pointers = bodies * BODY_WORDS
    const image = createBlock(pointers + this.#pointers.length, reserved + this.#used)
    for (const [i, body] of this.#numbers.entries()) {
      const at = body * BODY_WORDS
      for (let word = 0; word < BODY_WORDS; word++) image.words[at + word] = this.#words[i * BODY_WORDS + word]!
      image.words[at + Body.start]! += reserved
      image.words[at + Body.pointers]! += pointers
    }
    image.words.set(this.#pointers, pointers)
    image.octets.set(this.#octets.subarray(0, this.#used), reserved)
    return image
  }

  /**
   * Composes the body twice: after the longest possible question, and after one that is an octet longer. The two differ exactly
   * at the pointers that move with the question. They would also differ if a name lay exactly at the highest offset that a
   * pointer can reach; with these lengths none does.
   */
  #addMovable(body: number, suffix: Name, answer: Answer, compose: () => Composed): void {
    for (let filler = NAME_OCTETS_MAX - suffix.length; ; filler++) {
      const longer = this.#finish(this.#openMessage(filler + 1, suffix), compose()).octets.slice()
      const finished = this.#finish(this.#openMessage(filler, suffix), compose())
      if (finished.octets.length !== longer.length) continue
      const firstPointer = this.#pointers.length
      for (const position of movingPointers(finished.octets, longer)) this.#pointers.push(position)
      this.#append(body, filler + suffix.length, finished, answer)
      this.#set(Body.pointers, firstPointer)
      this.#setHalf(BodyHalf.pointerCount, this.#pointers.length - firstPointer)
      return
    }
  }

  /**
   * Starts a message whose question has `filler` octets before `suffix`. The filler is not composed as labels, so that no name is
   * compressed against it. Returns the position where the body starts.
   */
  #openMessage(filler: number, suffix: Name): number {
    const writer = this.#writer
    writer.reset(writer.octets, 0, COMPOSED_MAX)
    writer.position = HEADER_LENGTH + filler
    writer.name(suffix, true)
    writer.u32(0)
    return writer.position
  }

  #finish(start: number, composed: Composed): FinishedBody {
    const writer = this.#writer
    // A body that does not fit here fits into no message. It is never sent: the response is always truncated.
    const octets = writer.full ? new Uint8Array(0) : writer.octets.subarray(start, writer.position)
    return { composed, octets, required: writer.full ? COMPOSED_MAX : composed.required - start }
  }

  #append(body: number, qnameLength: number, finished: FinishedBody, answer: Answer): void {
    const { composed, octets, required } = finished
    const start = this.#used
    this.#numbers.push(body)
    this.#words = grown(this.#words, this.#numbers.length * BODY_WORDS)
    this.#used += octets.length
    this.#octets = grown(this.#octets, this.#used)
    this.#octets.set(octets, start)
    this.#set(Body.start, start)
    this.#set(Body.length, octets.length)
    this.#set(Body.required, required)
    this.#setHalf(BodyHalf.authoritative, answer.authoritative ? 1 : 0)
    this.#setHalf(BodyHalf.answers, answer.answers.length)
    this.#setHalf(BodyHalf.authorities, answer.authorities.length)
    this.#setHalf(BodyHalf.additionals, composed.additionals)
    this.#setHalf(BodyHalf.requiredAdditionals, composed.requiredAdditionals)
    this.#setHalf(BodyHalf.qnameLength, qnameLength)
  }

  /** Sets a word of the last body. */
  #set(word: number, value: number): void {
    this.#words[(this.#numbers.length - 1) * BODY_WORDS + word] = value
  }

  #setHalf(half: number, value: number): void {
    setBodyHalf(this.#words, this.#numbers.length - 1, half, value)
  }
}

interface FinishedBody {
  readonly composed: Composed
  readonly octets: Uint8Array
  readonly required: number
}

/** A record whose owner is the whole question. */
function composeForQuestion(record: Rr, writer: Writer): void {
  writer.u16(0xc000 | HEADER_LENGTH)
  writer.u16(record.rtype)
  writer.u16(record.rclass)
  writer.u32(record.ttl)
  composeRdata(writer, record.rtype, record.rdata)
}

/**
 * Positions of the pointers that move with the question, found by comparing two compositions whose questions differ by one octet.
 * The low octet of such a pointer always differs, the high octet only on a carry.
 */
function movingPointers(octets: Uint8Array, longer: Uint8Array): number[] {
  const positions: number[] = []
  for (let i = 0; i < octets.length; i++) {
    const wrapsNext = octets[i + 1] === 0xff && longer[i + 1] === 0x00
    if (octets[i] !== longer[i] && !wrapsNext) positions.push(i - 1)
  }
  return positions
}

/** The largest message after the longest question, and a little more: whether a body fits is decided when it is sent. */
export const COMPOSED_MAX: number = MESSAGE_OCTETS_MAX + 1 + 2 * NAME_OCTETS_MAX
