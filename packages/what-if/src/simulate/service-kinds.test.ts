import assert from 'node:assert/strict'
import { decide, healthOf, mapHealth, outcomeOfDecision, setHealth } from '@windrose/steering'
import { withPartialDrain } from '@windrose/steering/testing/cells'
import fc from 'fast-check'
import { anySteps } from '../../../steering/src/testing/compositions.ts'
import {
  anyClient,
  anyHealth,
  anyService,
  anyShares,
  countEndpoints,
  fixture,
} from '../../../steering/src/testing/fixtures.ts'
import { ServiceShapes } from './service-kinds.ts'

/** As a template is copied for a host. The endpoints of its first pool get this weight. */
function copyOf(service, name, weight) {
  const pools = service.pools.map((pool, i) => ({
    ...pool,
    endpoints: pool.endpoints.map((endpoint) => ({
      ...endpoint,
      weight: i === 0 ? weight : 1,
      id: `${name}/${pool.siteName}/${endpoint.label}`,
    })),
  }))
  return { ...service, name, pools }
}

test('services of one shape send the same shares of every class to the same sites', async () => {
  const anyFixture = anySteps
    .chain(anyService)
    .map((service) => ({ ...service, minAnswers: 1 }))
    .chain((service) => fc.tuple(fc.constant(service), anyHealth(countEndpoints(service), 2)))
  const anyPercent = fc.constantFrom(0, 0, 25)
  let alike = 0
  const property = fc.property(
    anyFixture,
    anyClient,
    anyShares,
    anyPercent,
    ([service, health], client, shares, percent) => {
      setHealth(health, 0, withPartialDrain(healthOf(health, 0), percent))
      const shapes = new ServiceShapes(health)
      const all = [copyOf(service, 'a', 1), copyOf(service, 'b', 1), copyOf(service, 'c', 7)]
      const copies = all.filter((copy) => shapes.of(copy) === shapes.of(all[0]))
      if (copies.length === all.length) alike++
      const sites = new Map(service.pools.flatMap(({ site, endpoints }) => endpoints.map(({ index }) => [index, site])))
      for (const family of ['ipv4', 'ipv6']) {
        const [first, ...others] = copies.map((copy) => {
          const outcome = outcomeOfDecision(decide(copy, family, client, health, shares), ({ index }) =>
            sites.get(index),
          )
          return [[...outcome.shares].map(([site, share]) => `${site} ${share.toFixed(9)}`).sort(), outcome.buckets]
        })
        for (const other of others) assert.deepEqual(other, first)
      }
    },
  )
  await fc.assert(property, { numRuns: 1500 })
  expect(alike).toBeGreaterThan(10)
})

test('a verdict in any view, and a round trip under the policy latency, tell services apart; stability does not', () => {
  const { service, health } = fixture({ fra: ['U/5'], iad: ['U/9'], sin: ['D'] })
  const [fra, iad, sin] = service.pools.map(({ endpoints }) => ({ ...service, pools: [{ site: 0, endpoints }] }))
  const isAlike = (table, ...services) => {
    const shapes = new ServiceShapes({ ...health, ...table })
    return shapes.of(services[0]) === shapes.of(services[1])
  }
  const [up, , down] = health.cells
  const roundTrips = Uint32Array.of(1000, 2000, 0)
  const byLatency = [fra, iad].map((original) => ({ ...original, steps: [{ kind: 'latency' }] }))
  expect(isAlike({ roundTrips }, fra, iad)).toBe(true)
  expect(isAlike({ roundTrips }, ...byLatency)).toBe(false)
  expect(isAlike({}, fra, sin)).toBe(false)
  expect(isAlike({ cells: Uint32Array.of(up, up, up, up, down, up) }, fra, iad)).toBe(false)
})

test('the weights of sites tell services apart only while these sites share an overload', () => {
  const { service, health } = fixture({ fra: ['U'], iad: ['U'] })
  const copies = [1, 7].map((weight) => copyOf({ ...service, steps: [{ kind: 'nearest' }] }, `w${weight}`, weight))
  const countShapes = (isSharing) => {
    const shapes = new ServiceShapes(mapHealth(health, (cell) => ({ ...cell, isSharing })))
    return new Set(copies.map((copy) => shapes.of(copy))).size
  }
  expect([countShapes(false), countShapes(true)]).toEqual([1, 2])
})
