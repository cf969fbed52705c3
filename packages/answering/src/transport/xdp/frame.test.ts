import { formatAddress } from '@windrose/ip'
import fc from 'fast-check'
import { composeFrame, type Datagram, readFrame } from '../../../../../test/support/frames.ts'
import { findIpHeader, NO_QUERY } from './frame.ts'
import { BATCH_OCTETS, FrameBatch, heldQueries, RESPONSE_MAX } from './frame-batch.ts'
import { ReplyComposer } from './reply-frame.ts'
import { FRAME_OCTETS } from './xdp-socket.ts'

const octets = (minLength: number, maxLength = minLength) => fc.uint8Array({ minLength, maxLength, size: 'max' })
const anyMac = octets(6).map((mac) =>
  Buffer.from(mac)
    .toString('hex')
    .replace(/..(?!$)/g, '$&:'),
)
const anyTag = fc.tuple(fc.constantFrom(0x8100, 0x88a8), fc.nat(0xffff)).map(([type, id]) => type * 0x10000 + id)
const anyDatagram: fc.Arbitrary<Datagram> = fc.constantFrom(4, 16).chain((size) =>
  fc.record({
    sourceMac: anyMac,
    destinationMac: anyMac,
    tags: fc.array(anyTag, { maxLength: 2 }),
    source: octets(size).map(formatAddress),
    destination: octets(size).map(formatAddress),
    sourcePort: fc.nat(0xffff),
    destinationPort: fc.nat(0xffff),
    payload: octets(12, 512),
  }),
)

/** Where the kernel puts a frame into its chunk. */
const START = 256
const batchMemory = new SharedArrayBuffer(BATCH_OCTETS)

/** A frame between the remains of others, read into a batch. */
function receive(frame: Uint8Array, mtu = 9000) {
  const memory = new Uint8Array(3 * FRAME_OCTETS).fill(0xee)
  memory.set(frame, START)
  const frames = new DataView(memory.buffer)
  const batch = new FrameBatch(batchMemory)
  batch.clear(mtu)
  batch.add(frames, START, START + frame.length)
  const reply = (response: Uint8Array, id = 0): Uint8Array => {
    batch.open(0).out.set(response)
    const composer = new ReplyComposer(frames, batch.view, () => id)
    const length = composer.compose(START, batch.ipHeaders[0]!, FRAME_OCTETS, batch.starts[0]!, response.length)
    expect(memory.subarray(2 * FRAME_OCTETS).every((octet) => octet === 0xee)).toBe(true)
    return memory.subarray(FRAME_OCTETS, FRAME_OCTETS + length)
  }
  return { batch, reply }
}

test('any query is read with its source, and any response goes back its way with right lengths and checksums', async () => {
  const anyResponse = fc.oneof(octets(12, RESPONSE_MAX), fc.constant(new Uint8Array(RESPONSE_MAX).fill(0xff)))
  await fc.assert(
    fc.property(anyDatagram, anyResponse, fc.nat(0xffff), (query, response, id) => {
      const { batch, reply } = receive(composeFrame(query))
      const { packet, length, source, family } = batch.open(0)
      expect(packet.slice(0, length)).toEqual(query.payload)
      expect(heldQueries(batchMemory, 0, batch.count)).toEqual([query.payload])
      expect(formatAddress(source.slice(0, family === 4 ? 4 : 16))).toBe(query.source)
      expect(readFrame(reply(response, id))).toEqual({
        sourceMac: query.destinationMac,
        destinationMac: query.sourceMac,
        tags: query.tags,
        source: query.destination,
        destination: query.source,
        sourcePort: query.destinationPort,
        destinationPort: query.sourcePort,
        payload: response,
      })
    }),
    { numRuns: 600 },
  )
})

test('a damaged frame is read only within its bounds, and is either refused or gets a well-formed reply', async () => {
  const anyChange = fc.tuple(
    fc.nat(72),
    fc.oneof(fc.nat(255), fc.constantFrom(0, 0x08, 0x11, 0x45, 0x60, 0x81, 0x86, 0xdd)),
  )
  const damaged = fc
    .tuple(anyDatagram, fc.array(anyChange, { maxLength: 3 }), fc.option(fc.nat(600), { freq: 2 }))
    .map(([datagram, changes, length]) => {
      const frame = composeFrame(datagram)
      for (const [at, octet] of changes) frame[at] = octet
      return Uint8Array.from(length === null ? frame : Buffer.concat([frame], length))
    })
  await fc.assert(
    fc.property(fc.oneof(damaged, damaged, octets(0, 100)), (frame) => {
      // A view throws for every access beyond its end.
      const ip = findIpHeader(new DataView(frame.buffer, frame.byteOffset, frame.length), 0, frame.length)
      const { batch, reply } = receive(frame)
      expect(batch.count).toBe(ip === NO_QUERY ? 0 : 1)
      if (ip !== NO_QUERY) expect(readFrame(reply(new Uint8Array(13)))?.payload).toHaveLength(13)
    }),
    { numRuns: 2000 },
  )
})

const FOUR: Datagram = {
  sourceMac: '02:00:00:00:00:02',
  destinationMac: '02:00:00:00:00:01',
  tags: [],
  source: '192.0.2.2',
  destination: '192.0.2.1',
  sourcePort: 4000,
  destinationPort: 53,
  payload: new Uint8Array(20),
}
const SIX: Datagram = { ...FOUR, source: '2001:db8::2', destination: '2001:db8::1' }
const withOctet = (datagram: Datagram, at: number, octet: number) => composeFrame(datagram).fill(octet, at, at + 1)

test.each([
  ['another type', withOctet(FOUR, 13, 6)],
  ['three tags', composeFrame({ ...FOUR, tags: [0x8100_0001, 0x8100_0002, 0x8100_0003] })],
  ['IPv4 options', composeFrame(FOUR, { options: new Uint8Array(4) })],
  ['a first fragment', composeFrame(FOUR, { fragment: 0x2000 })],
  ['a later fragment', composeFrame(FOUR, { fragment: 1 })],
  ['TCP over IPv4', composeFrame(FOUR, { protocol: 6 })],
  ['a wrong IPv4 length', withOctet(FOUR, 17, 47)],
  ['another version than 6', withOctet(SIX, 14, 0x50)],
  ['an extension header', composeFrame(SIX, { protocol: 60 })],
  ['a wrong IPv6 length', withOctet(SIX, 19, 27)],
  ['a wrong UDP length', withOctet(FOUR, 39, 27)],
  ['less than a DNS header', composeFrame({ ...SIX, payload: new Uint8Array(11) })],
  ['a message of 513 octets', composeFrame({ ...FOUR, payload: new Uint8Array(513) })],
])('a frame with %s holds no query', (_, frame) => {
  expect(receive(frame).batch.count).toBe(0)
})

test('a UDP checksum that comes out as zero is sent as all ones', () => {
  const sumOf = (response: Uint8Array): Uint8Array => receive(composeFrame(SIX)).reply(response).slice(60, 62)
  const response = new Uint8Array(12)
  response.set(sumOf(response))
  expect([...sumOf(response)]).toEqual([0xff, 0xff])
})

test.each([
  [1500, 'IPv4', 1472, FOUR],
  [1280, 'IPv6', 1232, SIX],
  [1500, 'IPv6 with a tag', 1452, { ...SIX, tags: [0x8100_0001] }],
  [9000, 'IPv4', 1968, FOUR],
])('the MTU %i limits a response over %s to %i octets', (mtu, _, room, datagram) => {
  expect(receive(composeFrame(datagram), mtu).batch.open(0).out).toHaveLength(room)
})
