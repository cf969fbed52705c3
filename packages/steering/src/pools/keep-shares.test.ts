import { decide } from '../decide.ts'
import type { Decision } from '../decision.ts'
import type { Family, Service, Step } from '../service.ts'
import { type Fixture, fixture, placedAt, probabilities } from '../testing/fixtures.ts'

const NEAREST: readonly Step[] = [{ kind: 'nearest' }]

function pool(up: number, whole: number, words = ''): string[] {
  return Array.from({ length: whole }, (_, i) => `${i < up ? 'U' : 'D'}${words}`)
}

function ask({ service, health }: Fixture, family: Family = 'ipv4'): Decision {
  return decide(service, family, { ...placedAt(0, 1, 2), areas: [1] }, health)
}

/** The share of the clients that the site gets whose name is one letter. */
function shareOf(decision: Decision, site: string): number {
  const firsts = Object.entries(probabilities(decision, 'first'))
  return firsts.reduce((sum, [label, share]) => sum + (label.startsWith(site) ? share : 0), 0)
}

function geo(own: number[][], others: number[][]): Step[] {
  const areas = [others, own].map((tiers, i) => ({ label: `area ${i}`, tiers, fence: false }))
  return [{ kind: 'geo', table: 0, areas }]
}

test.each([
  [6, 0.5, 1],
  [5, 0.5, 5 / 6],
  [1, 0.5, 1 / 6],
  [0, 0.5, 0],
  [6, 0.75, 2 / 3],
])('%d of twelve machines with panic %d keep %d of their clients', (up, panic, share) => {
  const decision = ask(fixture({ a: pool(up, 12), b: ['U'] }, { steps: NEAREST, panic }))
  expect(shareOf(decision, 'a')).toBeCloseTo(share)
  expect(shareOf(decision, 'b')).toBeCloseTo(1 - share)
})

test.each<[string, Partial<Service>, number]>([
  ['tiers of failover', {}, 0],
  ['one tier of failover', { steps: [{ kind: 'failover', tiers: [[0, 1]], trickle: 0 }] }, 5 / 6],
  ['weights alone', { steps: [{ kind: 'weighted' }], answers: 1 }, 5 / 6],
  ['latency', { steps: [{ kind: 'latency', tolerance: { milliseconds: 0, percent: 0 } }] }, 5 / 6],
  ['areas that each have a site', { steps: geo([[0], [1]], [[1], [0]]) }, 5 / 6],
  ['an area beside one that gets all sites', { steps: geo([[0]], []) }, 5 / 6],
  ['areas that list the other site only as a spare', { steps: geo([[0], [1]], [[0], [1]]) }, 0],
  ['below_panic: move_all', { steps: NEAREST, movesAllBelowPanic: true }, 0],
])('with %s, five of twelve machines beside one other keep the right share', (_, changes, share) => {
  expect(shareOf(ask(fixture({ a: pool(5, 12), b: ['U'] }, changes)), 'a')).toBeCloseTo(share)
})

test('a pool below its min_healthy loses all its clients', () => {
  const { service, health } = fixture({ a: pool(5, 12), b: ['U'] }, { steps: NEAREST })
  const pools = service.pools.with(0, { ...service.pools[0]!, minHealthy: 6 })
  expect(shareOf(ask({ service: { ...service, pools }, health }), 'a')).toBe(0)
})

test('each pool below panic keeps its share of the clients that reach it', () => {
  const decision = ask(fixture({ a: pool(1, 4), b: pool(1, 8), c: ['U'] }, { steps: NEAREST }))
  expect(['a', 'b', 'c'].map((site) => shareOf(decision, site))).toEqual([0.5, 0.125, 0.375])
})

test('clients stay if no pool has enough up', () => {
  expect(shareOf(ask(fixture({ a: pool(1, 4), b: pool(1, 3) }, { steps: NEAREST })), 'a')).toBe(1)
})

test('a site that is one group gets no more than its share beside a healthy one', () => {
  const sites = fixture({ a: pool(1, 4, ' g0'), b: ['U g1'] }, { steps: [{ kind: 'weighted' }], answers: 2 })
  expect(probabilities(ask(sites), 'anywhere')).toEqual({ a1: 0.5, b1: 1 })
})

test('with consistent, a further failure moves only clients of that pool, and both families go to one site', () => {
  const sitesOf = (up: number, family: Family): string[] => {
    const { variants, buckets } = ask(
      fixture(
        { a: [...pool(12, 12), ...pool(up, 12, ' v6')], b: ['U', 'U v6'] },
        { steps: [...NEAREST, { kind: 'consistent' }], answers: 1, missingFamily: 'same_site' },
      ),
      family,
    )
    return Array.from(buckets!, (number) => variants[number]!.endpoints[0]!.label[0]!)
  }
  const five = sitesOf(5, 'ipv4')
  const four = sitesOf(4, 'ipv4')
  expect(five.filter((site) => site === 'a').length / five.length).toBeCloseTo(5 / 6, 1)
  expect(four.filter((site, bucket) => site === 'a' && five[bucket] === 'b')).toEqual([])
  expect(sitesOf(5, 'ipv6').join()).toBe(five.join())
})

test('a site whose IPv6 is dead keeps no client while another has both families', () => {
  const pools = { a: [...pool(5, 12), 'D v6'], b: ['U', 'U v6'] }
  expect(shareOf(ask(fixture(pools, { steps: NEAREST, missingFamily: 'same_site' })), 'a')).toBe(0)
})

test('a pool that is another service keeps its share too, unless the outer service fails over', () => {
  const { service, health } = fixture({ a: pool(5, 12), b: ['U'] })
  const inner = { ...service, name: 'inner', pools: service.pools.slice(0, 1) }
  const pools = service.pools.with(0, { site: 0, siteName: 'a', endpoints: [], nested: { service: inner, weight: 1 } })
  expect(shareOf(ask({ service: { ...service, pools, steps: NEAREST }, health }), 'a')).toBeCloseTo(5 / 6)
  expect(shareOf(ask({ service: { ...service, pools }, health }), 'a')).toBe(0)
})

test('the explanation names the share that a pool keeps, and leaves out only its failed endpoints', () => {
  const { trace, leftOut } = ask(fixture({ a: pool(1, 4), b: ['U'] }, { steps: NEAREST }))
  expect(trace.map(({ stage, text }) => `${stage}: ${text}`)).toEqual(
    expect.arrayContaining([
      'panic: a has 1 of 4 up (weight 1 of 4 < 0.5): it keeps 50 % of its clients',
      'tier: tier 1 serves in part: a below the panic threshold',
      'answers: 1 of 2 (answers: all): 50 % a1, 50 % b1',
    ]),
  )
  expect(leftOut.map(({ endpoint }) => endpoint.label)).toEqual(['a2', 'a3', 'a4'])
})
