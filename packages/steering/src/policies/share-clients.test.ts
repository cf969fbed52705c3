import { decide } from '../decide.ts'
import { markEndpoint } from '../testing/cells.ts'
import { fixture, placedAt, probabilities, served } from '../testing/fixtures.ts'

const NEAREST = { kind: 'nearest' }
const failover = (...tiers) => ({ kind: 'failover', tiers, trickle: 0 })
const geo = (...areas) => ({
  kind: 'geo',
  table: 0,
  areas: areas.map((area) => ({ label: '', fence: false, ...area })),
})

/** The pools `a`, `b` and `c`, of which those in `sharing` have the mark. */
function decideFor(steps, sharing, client = placedAt(0, 1, 2), pools = { a: ['U'], b: ['U'], c: ['U'] }) {
  const { service, health } = fixture(pools, { steps })
  for (const { endpoints } of service.pools.filter(({ siteName }) => sharing.includes(siteName)))
    for (const { index } of endpoints) markEndpoint(health, index, { isSharing: true })
  return decide(service, 'ipv4', client, health)
}

test.each([
  ['the marked pools', [NEAREST], 'ac', ['a1', 'c1']],
  ['a pool that is the only one with the mark', [NEAREST], 'a', ['a1']],
  ['an unmarked pool that comes first', [NEAREST], 'bc', ['a1']],
  ['only the first tier of failover', [failover([0], [1], [2])], 'abc', ['a1']],
  ['only pools of one tier of failover', [failover([0, 2], [1]), NEAREST], 'abc', ['a1', 'c1']],
  ['pools that are first in some area', [geo({ tiers: [[0], [1], [2]] }, { tiers: [[2]] })], 'abc', ['a1', 'c1']],
  ['no pool outside their fence', [geo({ tiers: [[0]], fence: true }, { tiers: [[1]] })], 'abc', ['a1']],
  ['pools that their area does not order', [geo({ tiers: [] }), NEAREST], 'ab', ['a1', 'b1']],
])('while pools share, clients get %s', (_, steps, sharing, labels) => {
  expect(served(decideFor(steps, sharing))).toEqual(labels)
})

test('pools share their clients by weight, and one that is down takes none', () => {
  const pools = { a: ['U'], b: ['D'], c: ['U w3'] }
  const decision = decideFor([NEAREST, { kind: 'weighted' }], 'abc', undefined, pools)
  expect(probabilities(decision, 'first')).toEqual({ a1: 0.25, c1: 0.75 })
})

test('a pool that flaps shares once it has rejoined', () => {
  expect(served(decideFor([NEAREST], 'ab', undefined, { a: ['F j'], b: ['U'] }))).toEqual(['a1', 'b1'])
})

test('a pool shares although its first endpoint is forced up, and so lacks the mark', () => {
  const { service, health } = fixture({ a: ['!U', 'U'], b: ['U'] }, { steps: [NEAREST] })
  for (const index of [1, 2]) markEndpoint(health, index, { isSharing: true })
  expect(served(decide(service, 'ipv4', placedAt(0, 1), health))).toEqual(['a1', 'a2', 'b1'])
})

test('while a pool shares, the TTL ends before a farther pool can come back and join it', () => {
  const { service, health } = fixture({ a: ['U/40'], b: ['D/7'] }, { steps: [NEAREST], ttl: { min: 1, max: 60 } })
  const ttl = () => decide(service, 'ipv4', placedAt(0, 1), health).ttl
  expect(ttl()).toBe(40)
  markEndpoint(health, 0, { isSharing: true })
  expect(ttl()).toBe(7)
})

test('pools that share do not shorten the TTL of clients that have a nearer one', () => {
  const pools = { a: ['U/40'], b: ['U/7'], c: ['U/7'] }
  const { service, health } = fixture(pools, { steps: [NEAREST], ttl: { min: 1, max: 60 } })
  for (const index of [1, 2]) markEndpoint(health, index, { isSharing: true })
  expect(decide(service, 'ipv4', placedAt(0, 1, 2), health).ttl).toBe(40)
})
