import { formatAddress } from '@windrose/ip'
import { madeUpLinks } from '../../testing/made-up-links.ts'
import { AddressKey, filterKeys, KEYS_MAX } from './filter-keys.ts'
import { stackOn } from './network/links.ts'
import { ownAddresses } from './network/network-reader.ts'

const MACHINE = ['127.0.0.1/8', '192.0.2.1/23', '203.0.113.53/32', '::1/128', 'fe80::1/64', '2001:db8::1/64']

/** `address#port at the last octet of the MAC address` for each key, with zeros for a source. */
function keysFor(listened: string[], machine = MACHINE, links = madeUpLinks({ eth0: {} })): string[] {
  const addresses = ownAddresses(
    listened.map((address) => ({ address, family: address.includes(':') ? 6 : 4, port: 53 })),
    machine.map((cidr) => ({ address: cidr.split('/')[0]!, cidr })),
  )
  const listening = addresses.filter(({ ports }) => ports.length > 0).map(({ address }) => address)
  const groups = [{ addresses: listening, port: 53, network: undefined, routes: [] }]
  return [...filterKeys({ addresses, groups }, stackOn(links[0]!, links)).keys()]
    .map((key) => Buffer.from(key, 'hex'))
    .map((key) => {
      const address = formatAddress(key.subarray(0, key[AddressKey.family] === 4 ? 4 : 16))
      return `${address}#${key.readUInt16BE(AddressKey.port)} at ${key[AddressKey.mac + 5]}`
    })
}
const taken = (...args: Parameters<typeof keysFor>): string[] => keysFor(...args).filter((key) => key.includes('#53'))

test('a listener on all addresses stands for those of its family that other machines can reach', () => {
  expect(taken(['0.0.0.0'])).toEqual(['192.0.2.1#53 at 1', '203.0.113.53#53 at 1'])
  expect(taken(['::'])).toEqual(['2001:db8::1#53 at 1'])
})

test('a listen address is taken only if the machine has it, and not on loopback', () => {
  expect(taken(['203.0.113.53', '198.51.100.1', '127.0.0.1', '::1'])).toEqual(['203.0.113.53#53 at 1'])
})

test('a query is taken at the MAC address of the card or of an interface on top of it, and at no other', () => {
  const links = madeUpLinks({ eth0: { master: 'br0' }, eth1: { master: 'br0' }, br0: {}, mv0: { parent: 'br0' } })
  expect(taken(['192.0.2.1'], MACHINE, links)).toEqual([1, 3, 4].map((mac) => `192.0.2.1#53 at ${mac}`))
})

test("the machine's own addresses and broadcast addresses are not sources of queries", () => {
  expect(keysFor([])).toEqual(
    ['192.0.2.1', '192.0.3.255', '203.0.113.53', '2001:db8::1'].map((address) => `${address}#0 at 0`),
  )
})

test('addresses that do not fit into the map are left out', () => {
  const many = Array.from({ length: 5000 }, (_, i) => `198.18.${i >> 8}.${i & 255}/32`)
  expect([keysFor(['0.0.0.0'], many).length, taken(['0.0.0.0'], many).length]).toEqual([2 * KEYS_MAX, KEYS_MAX])
})
