import assert from 'node:assert'
import { formatAddress } from '@windrose/ip'
import { dataViewOf, Exchange } from '@windrose/nameserver'
import fc from 'fast-check'
import { LOCAL_HEADER, proxyHeader, rawHeader } from '../testing/proxy-headers.ts'
import { HeaderFault, PROXY_HEADER_OCTETS_MAX, readProxyHeader } from './proxy-header.ts'

/** Reads what a proxy at 127.0.0.1 has sent. */
function read(octets: Uint8Array, isTcp = false) {
  const exchange = new Exchange(octets, octets)
  exchange.source.set([127, 0, 0, 1])
  exchange.takeTransport(isTcp)
  const size = readProxyHeader(dataViewOf(octets), octets.length, exchange)
  const { source, family, tcp, isConnected } = exchange
  return { size, client: formatAddress(source.subarray(0, family === 4 ? 4 : 16)), tcp, isConnected }
}

const PROXY = { client: '127.0.0.1', tcp: false, isConnected: false }
const octetsOf = (length: number) => fc.uint8Array({ minLength: length, maxLength: length })
const clients = fc.oneof(
  octetsOf(4),
  octetsOf(15).map((rest) => Uint8Array.of(0x20, ...rest)),
)
const transports = fc.constantFrom('udp' as const, 'tcp' as const)

test('reads the header of a client over UDP and IPv4, octet for octet as in the specification', () => {
  const header = Buffer.from('0d0a0d0a000d0a515549540a2112000ccb007109c0000235c8010035', 'hex')
  expect(read(header)).toEqual({ ...PROXY, size: 28, client: '203.0.113.9' })
})

test('finds the client and the end of any valid header, and takes each part of it for incomplete', async () => {
  await fc.assert(
    fc.property(
      clients,
      transports,
      fc.uint8Array(),
      fc.uint8Array(),
      fc.boolean(),
      (client, over, tlvs, rest, isTcp) => {
        const header = proxyHeader(client, over, tlvs)
        const isConnected = over === 'tcp'
        assert.deepEqual(read(Buffer.concat([header, rest]), isTcp), {
          size: header.length,
          client: formatAddress(client),
          tcp: isTcp && isConnected,
          isConnected,
        })
        for (let end = 0; end < header.length; end++)
          assert.deepEqual(read(header.subarray(0, end)), { ...PROXY, size: HeaderFault.incomplete })
      },
    ),
  )
})

test('never reads past the end of a damaged header, and changes nothing if it refuses one', async () => {
  const damage = fc.array(fc.tuple(fc.integer({ min: 11, max: 16 }), fc.nat(0x33)), { maxLength: 3 })
  await fc.assert(
    fc.property(clients, transports, damage, fc.nat(80), (client, over, changes, end) => {
      const header = proxyHeader(client, over)
      for (const [at, octet] of changes) header[at] = octet
      const octets = header.subarray(0, end)
      const { size, ...found } = read(octets)
      assert.ok(size <= octets.length)
      if (size <= 0) assert.deepEqual(found, PROXY)
    }),
    { numRuns: 1000 },
  )
})

test('the command LOCAL leaves the proxy as the client, whatever addresses follow', () => {
  expect(read(LOCAL_HEADER)).toEqual({ ...PROXY, size: 16 })
  expect(read(rawHeader(0x20, 0x11, new Uint8Array(12).fill(7)))).toEqual({ ...PROXY, size: 28 })
})

test('a client with an IPv4-mapped address is an IPv4 client', () => {
  expect(read(proxyHeader('::ffff:203.0.113.9', 'udp')).client).toBe('203.0.113.9')
})

test('accepts a header of exactly the maximum size', () => {
  const header = proxyHeader('203.0.113.9', 'udp', new Uint8Array(PROXY_HEADER_OCTETS_MAX - 28))
  expect(read(header).size).toBe(PROXY_HEADER_OCTETS_MAX)
})

const ROOM = new Uint8Array(216)

test.each([
  ['a plain query', Uint8Array.of(0, 1, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 1), 'missing'],
  ['version 1', Buffer.from('PROXY UNKNOWN\r\n'), 'missing'],
  ['version 3', rawHeader(0x31, 0x11, ROOM), 'invalid'],
  ['an unknown command', rawHeader(0x22, 0x11, ROOM), 'invalid'],
  ['a client without a family', rawHeader(0x21, 0x01, ROOM), 'invalid'],
  ['a client on a Unix socket', rawHeader(0x21, 0x31, ROOM), 'invalid'],
  ['a client without a transport', rawHeader(0x21, 0x10, ROOM), 'invalid'],
  ['an unknown transport', rawHeader(0x21, 0x13, ROOM), 'invalid'],
  ['too few octets for IPv4', rawHeader(0x21, 0x11, new Uint8Array(11)), 'invalid'],
  ['too few octets for IPv6', rawHeader(0x21, 0x21, new Uint8Array(35)), 'invalid'],
  ['the start of a header that is too long', rawHeader(0x21, 0x11, new Uint8Array(1009)).subarray(0, 16), 'invalid'],
] as const)('refuses %s', (_, octets, fault) => {
  expect(read(octets)).toEqual({ ...PROXY, size: HeaderFault[fault] })
})
