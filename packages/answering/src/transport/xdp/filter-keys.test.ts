import { filterKeys, KEYS_MAX, Key } from './filter-keys.ts'

const MAC = Uint8Array.of(2, 0, 0, 0, 0, 1)
const MACHINE = [
  { address: '127.0.0.1', netmask: '255.0.0.0' },
  { address: '192.0.2.1', netmask: '255.255.255.0' },
  { address: '203.0.113.53', netmask: '255.255.255.255' },
  { address: '::1', netmask: 'ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff' },
  { address: 'fe80::1', netmask: 'ffff:ffff:ffff:ffff::' },
  { address: '2001:db8::1', netmask: 'ffff:ffff:ffff:ffff::' },
]

/** `first four octets#port` for each key, with port 0 for a source. */
function keysFor(...addresses: string[]): string[] {
  const listen = addresses.map((address) => ({ address, family: address.includes(':') ? 6 : 4, port: 53 }) as const)
  return [...filterKeys(listen, MACHINE, MAC)]
    .map((key) => Buffer.from(key, 'hex'))
    .map((key) => `${key.subarray(0, 4).join('.')}#${key.readUInt16BE(Key.port)}`)
}
const taken = (...addresses: string[]): string[] => keysFor(...addresses).filter((key) => key.endsWith('#53'))

test('a listener on all addresses stands for those of its family that other machines can reach', () => {
  expect(taken('0.0.0.0')).toEqual(['192.0.2.1#53', '203.0.113.53#53'])
  expect(taken('::')).toEqual(['32.1.13.184#53'])
})

test('a listen address is taken only if the machine has it, and not on loopback', () => {
  expect(taken('203.0.113.53', '198.51.100.1', '127.0.0.1', '::1')).toEqual(['203.0.113.53#53'])
})

test("the machine's own addresses and broadcast addresses are not sources of queries", () => {
  expect(keysFor()).toEqual(['192.0.2.1#0', '192.0.2.255#0', '203.0.113.53#0', '32.1.13.184#0'])
})

test('addresses that do not fit into the map are left out', () => {
  const many = Array.from({ length: 3000 }, (_, i) => ({
    address: `198.18.${i >> 8}.${i & 255}`,
    netmask: '255.255.255.255',
  }))
  expect(filterKeys([{ address: '0.0.0.0', family: 4, port: 53 }], many, MAC).size).toBe(KEYS_MAX)
})
