import { madeUpLinks } from '../../testing/made-up-links.ts'
import { findObstacle, findUnservedQueues } from './obstacles.ts'

const CARD = { index: 1, mtu: 1500, isEthernet: true, queues: 1, receiveQueues: 1, stripsTags: true }

const ATTACHMENT = { index: 1, routing: { routes: 20, detours: 21 } }
const groups = [{ addresses: [], port: 53, network: undefined, routes: [] }]

/** Of the first interface. */
function obstacle(shapes: Parameters<typeof madeUpLinks>[0], changes = {}): string | undefined {
  return findObstacle(ATTACHMENT, { ...CARD, ...changes }, { links: madeUpLinks(shapes), groups })
}

test.each([
  ['v7', { eth0: {}, v7: { parent: 'eth0', vlan: 7 } }],
  ['v7', { eth0: { master: 'bond0' }, bond0: { kind: 'bond' }, v7: { parent: 'bond0', vlan: 7 } }],
  ['br0', { eth0: { master: 'br0' }, br0: { kind: 'bridge', vlan: 'any' } }],
  ['br0', { eth0: { master: 'bond0' }, bond0: { kind: 'bond', master: 'br0' }, br0: { kind: 'bridge', vlan: 'any' } }],
] as const)('a card must keep the tags for %s in %j', (name, shapes) => {
  expect(obstacle(shapes)).toContain(`need for ${name}; run "ethtool -K eth0 rxvlan off"`)
  expect(obstacle(shapes, { stripsTags: false })).toBeUndefined()
})

test('a card may remove tags below a plain bond or bridge, and beside a VLAN of another card', () => {
  expect(obstacle({ eth0: { master: 'bond0' }, bond0: { kind: 'bond' } })).toBeUndefined()
  expect(obstacle({ eth0: { master: 'br0' }, br0: { kind: 'bridge' } })).toBeUndefined()
  expect(obstacle({ eth0: {}, eth1: {}, v7: { parent: 'eth1', vlan: 7 } })).toBeUndefined()
})

test('an interface on top of others is refused with the names of its cards', () => {
  const cards = { eth0: { master: 'bond0' }, eth1: { master: 'bond0' } }
  expect(obstacle({ bond0: { kind: 'bond' }, ...cards })).toContain('name eth0, eth1 in server.xdp instead')
  expect(obstacle({ v7: { parent: 'bond0', vlan: 7 }, bond0: {}, ...cards })).toContain('name eth0, eth1 in')
  // Hyper-V's interface looks like a card, until an accelerated one joins it.
  expect(obstacle({ eth0: {}, enP1s1: { master: 'eth0' } })).toContain('name enP1s1 in')
  expect(obstacle({ bond0: { kind: 'bond' } })).toContain('it is a bond; name its cards')
})

test('a link that is down, or whose MTU is too small for a query, takes nothing', () => {
  expect(obstacle({ eth0: { isUp: false } })).toBe('its link is down')
  expect(obstacle({ eth0: {} }, { mtu: 559 })).toBe('its MTU is 559; raise it to 560 or more')
  expect(obstacle({ eth0: {} }, { mtu: 560 })).toBeUndefined()
})

test('a program whose interface is gone or has been replaced takes nothing', () => {
  expect(obstacle({})).toContain('was removed')
  expect(obstacle({ eth0: {} }, { index: 2 })).toContain('was removed')
})

test('queues without a socket are reported, and a restart is advised only if it helps', () => {
  const unserved = (queues: number, receiveQueues: number, served: number) =>
    findUnservedQueues('eth0', { ...CARD, queues, receiveQueues }, served)?.problem
  expect(unserved(4, 4, 4)).toBeUndefined()
  expect(unserved(4, 4, 2)).toBe('it receives on 4 queues, and AF_XDP on 2; restart the server to use the new ones')
  expect(unserved(2, 4, 2)).toContain('leave it 2 with "ethtool -L eth0"')
  expect(unserved(300, 300, 256)).toContain('leave it 256 with')
})
