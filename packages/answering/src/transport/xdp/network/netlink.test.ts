import assert from 'node:assert'
import fc from 'fast-check'
import { readLink } from './links.ts'
import { composeNetlinkMessage, type Netlink, readReply } from './netlink.ts'
import { listNeighbours, listRoutingPrefixes, readNextHops } from './routes.ts'

const octets = (minLength: number, maxLength: number) =>
  fc.uint8Array({ minLength, maxLength }).map((bytes) => Buffer.from(bytes))
const anyObject = fc.record({
  header: octets(16, 16),
  attributes: fc.array(fc.tuple(fc.nat(40), octets(0, 30))).map((entries) => new Map(entries)),
})
const word = (number: number): Buffer => Buffer.from(Int32Array.of(number).buffer)
const text = (value: string): Buffer => Buffer.from(`${value}\0`)
const end = (type: number, code: number): Buffer =>
  composeNetlinkMessage(type, 0, { header: word(code), attributes: new Map() })
const nested = (...entries: [number, Buffer][]): Buffer =>
  composeNetlinkMessage(0, 0, { header: Buffer.alloc(0), attributes: new Map(entries) }).subarray(16)

test('messages are read as they were composed, up to the end of the reply or its error', async () => {
  await fc.assert(
    fc.property(fc.array(anyObject), fc.nat(200), (objects, errno) => {
      const messages = objects.map((object) => composeNetlinkMessage(16, 0, object))
      const read = (...last: Buffer[]) => readReply(Buffer.concat([...messages, ...last]), 16)
      expect(read()).toEqual({ objects })
      expect(read(end(3, 0))).toEqual({ objects, errno: 0 })
      expect(read(end(2, -errno), ...messages)).toEqual({ objects, errno })
    }),
    { numRuns: 100 },
  )
})

test('a damaged datagram is read without an exception, as links and as routes', async () => {
  const damage = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 4 })
  await fc.assert(
    fc.property(fc.array(anyObject, { minLength: 1 }), damage, (objects, changes) => {
      for (const { header } of objects) header[7] = 1
      const datagram = Buffer.concat(objects.map((object) => composeNetlinkMessage(16, 0, object)))
      for (const [at, octet] of changes) datagram[at % datagram.length] = octet
      for (const object of readReply(datagram, 16).objects) {
        assert(Number.isInteger(readLink(object).master))
        assert(readNextHops(object).every(({ link }) => Number.isInteger(link)))
      }
    }),
    { numRuns: 400 },
  )
})

test('a damaged datagram is read without an exception, as neighbours and as prefixes', async () => {
  const entry = fc.tuple(fc.constantFrom(2, 10), octets(12, 12), octets(0, 17), octets(5, 7))
  const damage = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 4 })
  await fc.assert(
    fc.property(fc.array(entry, { minLength: 1 }), damage, (entries, changes) => {
      const messages = entries.map(([family, header, first, second]) =>
        composeNetlinkMessage(16, 0, {
          header: header.fill(family, 0, 1),
          attributes: new Map([
            [1, first],
            [2, second],
          ]),
        }),
      )
      const datagram = Buffer.concat(messages)
      for (const [at, octet] of changes) datagram[at % datagram.length] = octet
      const netlink: Netlink = {
        list: ({ headerOctets }) => readReply(datagram, headerOctets).objects,
        get: () => undefined,
      }
      const neighbours = listNeighbours(netlink, 1000)
      const { destinations, sources } = listRoutingPrefixes(netlink, 1000)!
      assert(neighbours.every(({ link, mac }) => Number.isInteger(link) && mac.length === 6))
      assert([...destinations, ...sources].every(({ length }) => Number.isInteger(length)))
      if (changes.length > 0) return
      assert.equal(neighbours.length, entries.filter((entry) => entry[3].length === 6).length)
      // Once as rules, and once as routes.
      assert.equal(destinations.length, 2 * entries.length)
    }),
    { numRuns: 200 },
  )
})

test.each([
  ['a VLAN', 'vlan', nested([1, Buffer.of(100, 0)]), [], { parent: 2, vlan: 100 }],
  ['a VLAN of a card in another namespace', 'vlan', nested([1, Buffer.of(7, 0)]), [37], { parent: 0, vlan: 7 }],
  ['a bridge that filters VLANs', 'bridge', nested([7, Buffer.of(1)]), [], { parent: 0, vlan: 'any' }],
  ['a plain bridge', 'bridge', nested([7, Buffer.of(0)]), [], { parent: 0, vlan: undefined }],
  ['Open vSwitch', 'openvswitch', nested(), [], { parent: 0, vlan: 'any' }],
  ['a veth, whose link is its peer', 'veth', nested(), [], { parent: 0, vlan: undefined }],
])('the attributes of %s show what it is stacked on, and its VLANs', (_, kind, data, more, expected) => {
  const attributes = new Map([
    [3, text('x0')],
    [5, word(2)],
    [10, word(9)],
    [18, nested([1, text(kind)], [0x8002, data])],
    ...more.map((type) => [type, word(0)] as const),
  ])
  expect(readLink({ header: Buffer.alloc(16), attributes })).toMatchObject({ name: 'x0', kind, master: 9, ...expected })
})

test('a next hop that is down, or that wraps packets, is left out', () => {
  const hop = (link: number, flags: number, more = nested()) =>
    Buffer.concat([Buffer.of(8 + more.length, 0, flags, 0), word(link), more])
  const hops = Buffer.concat([hop(1, 1), hop(2, 16), hop(3, 0, nested([22, word(0)])), hop(4, 0)])
  const header = Buffer.alloc(12).fill(1, 7, 8)
  expect(readNextHops({ header, attributes: new Map([[9, hops]]) })).toEqual([{ link: 4, gateway: undefined }])
})
