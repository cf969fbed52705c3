import assert from 'node:assert'
import fc from 'fast-check'
import { UNPLACED } from '../client-map.ts'
import { decide } from '../decide.ts'
import { FULL_DRAIN, UP } from '../health/endpoint-health.ts'
import { healthOf, mapHealth, setHealth } from '../health/health-table.ts'
import { TEAM_DRAIN, withPartialDrain } from '../testing/cells.ts'
import { anyClient, anyFixture, fixture, probabilities, served } from '../testing/fixtures.ts'

const ask = ({ service, health }) => decide(service, 'ipv4', UNPLACED, health)

test.each([
  ['~U', '~^U', 'b1'],
  ['~F', '~^F', 'b1'],
  ['~?', '~^?', 'b1'],
  ['~^U', '~^U', 'a1'],
  ['~^F', '~U', 'b1'],
  ['~^?', '~U', 'b1'],
  ['~^D', '~U', 'b1'],
  ['~^U', '?', 'b1'],
  ['=U', '~^U', 'b1'],
])(
  "a team's drain gives way first only at equal health, also in nested services: of %s and %s, %s serves",
  (a, b, label) => {
    const { service, health } = fixture({ a: [a], b: [b] })
    const nest = (pool) => ({
      ...pool,
      endpoints: [],
      nested: { weight: 1, service: { ...service, steps: [], pools: [pool] } },
    })
    for (const nested of [[], [0], [1], [0, 1]]) {
      const pools = service.pools.map((pool, i) => (nested.includes(i) ? nest(pool) : pool))
      expect(served(ask({ service: { ...service, pools }, health }))).toEqual([label])
    }
  },
)

test("a team's drain also gives way first when everything is down", () => {
  expect(served(ask(fixture({ a: ['~D'], b: ['~^D'] })))).toEqual(['b1'])
})

test.each([
  ['~U', '^U', 1, { b1: 1 }],
  ['U', '~^U', 0, { a1: 0.75, b1: 0.25 }],
])('a partial drain has an owner for the clients that it moves: %s and %s', (a, b, row, shares) => {
  const { service, health } = fixture({ a: [a], b: [b] })
  setHealth(health, row, withPartialDrain(healthOf(health, row), 25))
  expect(probabilities(ask({ service, health }))).toEqual(shares)
})

test('the explanation says why an earlier tier is passed over', () => {
  const { trace } = ask(fixture({ a: ['~U'], b: ['~^U'] }))
  expect(trace.map(({ text }) => text).join('\n')).toMatch(/tier 2 .*only a team has drained\na team's drain gives way/)
})

test('under no policy does a team send clients to what the platform has drained, by draining all the rest', async () => {
  const kinds = fc.subarray(['geo', 'failover', 'nearest', 'latency', 'weighted'])
  await fc.assert(
    fc.property(kinds.chain(anyFixture), anyClient, fc.nat(), ({ service, health }, client, bits) => {
      const isPlatforms = (row) => ((bits >> (row % health.endpoints)) & 1) === 1
      const under = (drain) => {
        const { cells } = mapHealth(health, (_, row) => ({ ...UP, drain: isPlatforms(row) ? FULL_DRAIN : drain }))
        const { variants } = decide(service, 'ipv4', client, { ...health, cells })
        return variants.some(({ endpoints }) => endpoints.some(({ index }) => isPlatforms(index)))
      }
      assert.equal(under(TEAM_DRAIN), under(undefined))
    }),
    { numRuns: 500 },
  )
})
