import { formatAddress, readAddress, readPrefix } from '@windrose/ip'
import { madeUpLinks } from '../../testing/made-up-links.ts'
import { filterRoutes, HOPS_MAX, Hop, Otherwise, ROUTE_KEYS_MAX, RouteKey, RouteValue } from './filter-routes.ts'
import { stackOn } from './network/links.ts'

const LINKS = madeUpLinks({
  eth0: { master: 'bond0' },
  bond0: { kind: 'bond' },
  v7: { parent: 'bond0', vlan: 7 },
  v9: { parent: 'v7', vlan: 9 },
  v8: { parent: 'bond0', vlan: 8, master: 'br0' },
  br0: { kind: 'bridge' },
  v6: { parent: 'bond0', vlan: 6, master: 'br1' },
  br1: { kind: 'bridge', vlan: 'any' },
  eth1: {},
})
const indexOf = (name: string): number => LINKS.find((link) => link.name === name)!.index
const prefixOf = (text: string) => readPrefix(text)!.prefix

/**
 * The entries for eth0, as `what otherwise, MAC/tags...`. A next hop is `LINK [GATEWAY]`, and a neighbour `LINK ADDRESS [stale]`,
 * whose MAC address ends like its IP address.
 */
function entriesFor(routes: Record<string, string[] | undefined>, neighbours: string[], network?: string) {
  const read = (text: string) => {
    const [link, address, stale] = text.split(' ')
    const octets = address === undefined ? undefined : readAddress(address)
    const mac = Uint8Array.of(2, 0, 0, 0, 0, octets?.[3] ?? 0)
    return { link: indexOf(link!), gateway: octets, address: octets!, mac, isStale: stale !== undefined }
  }
  const group = {
    addresses: [],
    port: 53,
    networks: network === undefined ? [] : [prefixOf(network)],
    routes: Object.entries(routes).map(([prefix, hops]) => ({ prefix: prefixOf(prefix), hops: hops?.map(read) })),
  }
  const entries = filterRoutes({ groups: [group], neighbours: neighbours.map(read) }, stackOn(LINKS[0]!, LINKS))
  return Object.fromEntries([...entries].map((entry) => printEntry(entry.map((hex) => Buffer.from(hex, 'hex')))))
}

function printEntry([key, value]: Buffer[]): [string, string] {
  const address = formatAddress(key!.subarray(RouteKey.address, RouteKey.address + 4))
  const hops = Array.from({ length: HOPS_MAX }, (_, i) => value!.subarray(RouteValue.hops + i * Hop.octets))
    .filter((hop) => hop.readInt32LE(Hop.tags) !== -1)
    .map((hop) => {
      const tags = hop[Hop.tagBits] === 0 ? 'any' : hop.readInt32LE(Hop.tags).toString(16)
      return `${hop[0] === 0xff ? '-' : hop[5]}/${tags}`
    })
  return [
    `${address}/${key![RouteKey.bits]! - 32}`,
    [Object.keys(Otherwise)[value![RouteValue.otherwise]!], ...hops].join(' '),
  ]
}

test.each([
  ['a router on the card', ['bond0 192.0.2.9'], ['bond0 192.0.2.9'], 'sendOn 9/0'],
  ['a router in a VLAN', ['v7 192.0.2.9'], ['v7 192.0.2.9'], 'sendOn 9/7'],
  ['a router in a VLAN in a VLAN', ['v9 192.0.2.9'], ['v9 192.0.2.9'], 'sendOn 9/7009'],
  ['an unknown router', ['bond0 192.0.2.9'], ['v7 192.0.2.9'], 'guess -/0'],
  ['an unknown router and a bridged one', ['br0 192.0.2.8', 'v7 192.0.2.9'], ['br0 192.0.2.8'], 'guess -/7 8/8'],
  ['a router behind a bridge', ['br0 192.0.2.9'], ['br0 192.0.2.9'], 'detour 9/8'],
  ['a router behind a bridge that filters VLANs', ['br1 192.0.2.9'], ['br1 192.0.2.9'], 'detour 9/any'],
  ['a router on another card', ['eth1 192.0.2.9'], ['eth1 192.0.2.9'], 'detour'],
  [
    'several routers',
    ['eth1 192.0.2.7', 'v7 192.0.2.8', 'v7 192.0.2.9'],
    ['eth1 192.0.2.7', 'v7 192.0.2.9'],
    'sendOn 9/7',
  ],
  ['a blackhole', [], [], 'detour'],
  ['no route', undefined, [], 'sendBack -/any'],
])('the filter gets %s', (_, hops, neighbours, value) => {
  expect(entriesFor({ '0.0.0.0/0': hops }, neighbours)).toEqual({ '0.0.0.0/0': value })
})

test('a client on the link is answered at its MAC address, and an unknown one directly only in the network of the address', () => {
  const routes = { '192.0.2.0/24': ['v7'], '192.0.2.128/25': ['eth1 198.51.100.1'] }
  const neighbours = ['v7 192.0.2.5', 'v7 192.0.2.7 stale', 'v7 192.0.2.200', 'bond0 192.0.2.6', 'v7 203.0.113.1']
  const same = { '192.0.2.128/25': 'detour', '192.0.2.5/32': 'sendOn 5/7', '192.0.2.7/32': 'detour 7/7' }
  expect(entriesFor(routes, neighbours, '192.0.2.0/24')).toEqual({ ...same, '192.0.2.0/24': 'sendBack -/7' })
  expect(entriesFor(routes, neighbours)).toEqual({ ...same, '192.0.2.0/24': 'detour' })
})

test('the work for a neighbour does not grow with the number of routes', () => {
  const readsWith = (count: number): number => {
    let reads = 0
    const link = indexOf('v7')
    const hops = [{ link, gateway: undefined }]
    const routes = Array.from({ length: count }, (_, i) => ({ prefix: prefixOf(`198.18.${i}.0/24`), hops }))
    const client = { link, address: readAddress('198.18.0.5')!, mac: new Uint8Array(6), isStale: false }
    const counted = new Proxy(client, { get: (...access) => ++reads && Reflect.get(...access) })
    const groups = [{ addresses: [], port: 53, networks: [], routes }]
    expect(filterRoutes({ groups, neighbours: [counted] }, stackOn(LINKS[0]!, LINKS)).size).toBe(count + 1)
    return reads
  }
  expect(readsWith(200)).toBe(readsWith(1))
})

test('next hops and clients that do not fit are left out, and routes never are', () => {
  const many = Array.from({ length: ROUTE_KEYS_MAX }, (_, i) => `v7 198.18.${i >> 8}.${i & 255}`)
  const entries = entriesFor({ '198.18.0.0/15': ['v7'], '0.0.0.0/0': many.slice(1, 9) }, many)
  expect(Object.keys(entries)).toHaveLength(ROUTE_KEYS_MAX)
  expect(entries['0.0.0.0/0']).toBe('sendOn 1/7 2/7 3/7 4/7')
})
