import fc from 'fast-check'
import { ReceiveRings, SendRings } from './rings.ts'
import { FRAME_OCTETS, RECEIVE_FRAMES, SEND_FRAMES, type SocketMappings } from './xdp-socket.ts'

/** The kernel's side of a ring. */
class KernelRing {
  readonly size: number
  readonly entryWords: number
  readonly words: Int32Array
  readonly mapping: SocketMappings['fill']

  constructor(address: number, size: number, entryWords: number) {
    this.size = size
    this.entryWords = entryWords
    this.words = new Int32Array(2 + size * entryWords)
    this.mapping = { address: BigInt(address), length: this.words.byteLength, producer: 0, consumer: 4, entries: 8 }
  }

  get length(): number {
    return (this.words[0]! - this.words[1]!) | 0
  }

  push(frame: number): void {
    if (this.length >= this.size) throw new Error('the ring is full')
    this.words[2 + (this.words[0]!++ & (this.size - 1)) * this.entryWords] = frame
  }

  shift(): number {
    return this.words[2 + (this.words[1]!++ & (this.size - 1)) * this.entryWords]!
  }
}

/** A prepared socket whose counters are about to wrap around. */
function usedSocket() {
  const rings = [
    new KernelRing(0, RECEIVE_FRAMES, 4),
    new KernelRing(1, RECEIVE_FRAMES, 2),
    new KernelRing(2, SEND_FRAMES, 4),
    new KernelRing(3, SEND_FRAMES, 2),
  ] as const
  const [receive, fill, send, completion] = rings
  const libc = { memoryAt: (address: bigint) => rings[Number(address)]!.words.buffer as ArrayBuffer }
  const mappings = { receive: receive.mapping, fill: fill.mapping, send: send.mapping, completion: completion.mapping }
  const open = () =>
    [new ReceiveRings(libc, mappings as SocketMappings), new SendRings(libc, mappings as SocketMappings)] as const
  open()[0].fillAll()
  open()[1].completeAll()
  for (const { words, size } of rings) for (const counter of [0, 1]) words[counter]! += 2 ** 31 - size
  return { receive, fill, send, completion, open }
}

const anySteps = fc.array(fc.record({ count: fc.nat(600), isCutOff: fc.boolean() }), { maxLength: 30, size: 'max' })
const allFrames = (first: number, count: number) => Array.from({ length: count }, (_, i) => (first + i) * FRAME_OCTETS)
const sorted = (frames: number[]) => frames.sort((a, b) => a - b)

test('no frame for queries is lost or doubled, though threads are cut off in the middle of a batch', async () => {
  await fc.assert(
    fc.property(anySteps, (steps) => {
      const { receive, fill, open } = usedSocket()
      for (const { count, isCutOff } of steps) {
        for (let i = 0; i < count && fill.length > 0; i++) receive.push(fill.shift())
        const [rings] = open()
        rings.take(rings.waiting)
        if (!isCutOff) rings.giveBack()
      }
      open()[0].giveBack()
      expect(sorted(Array.from({ length: fill.length }, () => fill.shift()))).toEqual(allFrames(0, RECEIVE_FRAMES))
    }),
    { numRuns: 20 },
  )
})

test('a frame for responses is used again only after it has come back, in whatever order', async () => {
  await fc.assert(
    fc.property(anySteps, (steps) => {
      const { send, completion, open } = usedSocket()
      const inFlight: number[] = []
      for (const { count, isCutOff } of steps) {
        const [, rings] = open()
        const used = Math.min(count, rings.free)
        for (let i = 0; i < used; i++) rings.put(rings.next + i, rings.startOf(rings.next + i), 60)
        if (!isCutOff) rings.submit(used)
        while (send.length > 0) inFlight.push(send.shift())
        expect(new Set(inFlight).size).toBe(inFlight.length)
        for (const frame of inFlight.splice(inFlight.length / 2).reverse()) completion.push(frame)
      }
      for (const frame of inFlight) completion.push(frame)
      const [, rings] = open()
      const free = Array.from({ length: rings.free }, (_, i) => rings.startOf(rings.next + i))
      expect(sorted(free)).toEqual(allFrames(RECEIVE_FRAMES, SEND_FRAMES))
    }),
    { numRuns: 20 },
  )
})
