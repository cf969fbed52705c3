import { UNPLACED } from '../client-map.ts'
import { decide } from '../decide.ts'
import type { Decision } from '../decision.ts'
import type { Endpoint, GeoArea, Pool, Service } from '../service.ts'
import { fixture, served } from '../testing/fixtures.ts'

/**
 * `web` has a pool for each text, at sites a, b, ...; the service `sorry`, with the last endpoint, answers when all of them are
 * down.
 */
function ask(verdicts: readonly string[], changes: Partial<Service> = {}): Decision {
  const pools = Object.fromEntries(verdicts.map((verdict, i) => ['abcd'[i]!, [verdict]]))
  const { service, health } = fixture(pools, changes)
  const own = service.pools.slice(0, -1)
  const [endpoint] = service.pools.at(-1)!.endpoints as [Endpoint]
  const sorry: Service = {
    ...service,
    name: 'sorry',
    steps: [],
    ttl: { max: 20, min: 10 },
    pools: [{ site: 9, siteName: 'cdn', endpoints: [{ ...endpoint, label: 'sorry1' }] }],
  }
  const last = { site: -1, siteName: 'sorry', endpoints: [], isLastResort: true, nested: { service: sorry, weight: 0 } }
  return decide({ ...service, pools: [...own, { ...last, isLastResort: true }] }, 'ipv4', UNPLACED, health)
}

test.each([
  ['answers when every pool is down', ['D', 'D', 'U'], 'all-down', ['sorry1'], 20],
  ['answers when every pool is forced down', ['!D', 'D', 'U'], 'all-down', ['sorry1'], 20],
  ['answers also when all was forced down', ['!D', '!D', 'U'], 'all-down', ['sorry1'], 20],
  ['does what it would do itself when it is down as well', ['D', 'D', 'D'], 'all-down', ['sorry1'], 20],
  ['waits while anything is up', ['D', 'U', 'U'], 'up', ['b1'], 300],
  ['waits while something has no verdict', ['D', '?', 'U'], 'unknown', ['b1'], 300],
  ['waits while something drained is up', ['D', '~U', 'U'], 'drained', ['b1'], 300],
  ['has no say where the service has no address of the family', ['U v6', 'U v6', 'U'], 'none', [], 300],
])('the service of on_all_down %s', (_, verdicts, basis, labels, ttl) => {
  const decision = ask(verdicts)
  expect([decision.basis, served(decision), decision.ttl]).toEqual([basis, labels, ttl])
})

test('the service of on_all_down also answers when a service in a pool is forced down', () => {
  const inner = fixture({ a: ['!D', 'U'] })
  const [down, up] = inner.service.pools[0]!.endpoints as [Endpoint, Endpoint]
  const nest = (endpoint: Endpoint, weight: number): Pool => ({
    site: 0,
    siteName: 'a',
    endpoints: [],
    nested: { weight, service: { ...inner.service, pools: [{ ...inner.service.pools[0]!, endpoints: [endpoint] }] } },
  })
  const last: Pool = { ...nest(up, 0), isLastResort: true }
  const outer: Service = { ...inner.service, steps: [], pools: [nest(down, 1), last] }
  expect(served(decide(outer, 'ipv4', UNPLACED, inner.health))).toEqual(['a2'])
  expect(served(decide(outer, 'ipv6', UNPLACED, inner.health))).toEqual([])
  const outermost: Service = { ...outer, pools: [{ ...nest(up, 1), nested: { service: outer, weight: 1 } }] }
  expect(served(decide(outermost, 'ipv4', UNPLACED, inner.health))).toEqual(['a2'])
})

test('clients behind a fence stay there when all its endpoints are down', () => {
  const areas: GeoArea[] = [{ label: 'country:DE', tiers: [[0]], fence: true }]
  expect(served(ask(['D', 'D', 'U'], { steps: [{ kind: 'geo', table: 0, areas }] }))).toEqual(['a1'])
})

test('the explanation names the service that answers instead', () => {
  const decision = ask(['D', 'D', 'U'])
  expect(decision.trace.map(({ text }) => text)).toContain('on_all_down: sorry answers instead')
  expect(decision.leftOut.map(({ reason }) => reason)).toEqual([
    'down: sorry answers instead',
    'down: sorry answers instead',
  ])
  expect(ask(['U', 'D', 'U']).leftOut.map(({ reason }) => reason)).toContain('used only when all else is down')
})

test('the explanation names an area that gets no answer, whatever the health', () => {
  const areas: GeoArea[] = [{ label: 'country:XX', tiers: [], fence: true }]
  for (const verdict of ['U', 'D']) {
    const decision = ask([verdict, 'U'], { steps: [{ kind: 'geo', table: 0, areas }], onAllDown: 'servfail' })
    expect([served(decision), decision.empty, decision.dependsOnClient]).toEqual([[], 'nodata', true])
    expect(decision.trace.map(({ text }) => text)).toContain('the area country:XX gets no answer')
    expect(decision.leftOut[0]!.reason).toBe('the area country:XX gets no answer')
  }
})

test('a nested service that has nothing for some clients makes the answer depend on the client', () => {
  const { service, health } = fixture({ a: ['U'] })
  const areas: GeoArea[] = [{ label: 'country:XX', tiers: [], fence: true }]
  const inner: Service = { ...service, name: 'inner', steps: [{ kind: 'geo', table: 0, areas }] }
  const pool = { site: 0, siteName: 'a', endpoints: [], nested: { service: inner, weight: 1 } }
  const decision = decide({ ...service, steps: [], pools: [pool] }, 'ipv4', UNPLACED, health)
  expect([served(decision), decision.dependsOnClient]).toEqual([[], true])
  expect(decision.trace.map(({ text }) => text)).toContain('inner tier: the area country:XX gets no answer')
})
