import { decide } from './decide.ts'
import { DOWN, UNKNOWN, UP } from './health/endpoint-health.ts'
import type { Endpoint, Pool, Service } from './service.ts'
import { fixture, placedAt, probabilities, SMALL_DECISION_MAX, served, table } from './testing/fixtures.ts'

/** `eu` and `us` are services of two endpoints each; `web` has a pool for each of them and one endpoint of its own, `w1`. */
function family(verdicts: string, changes: { web?: Partial<Service>; eu?: Partial<Service> } = {}) {
  const letters = [...verdicts]
  const cells = letters.map((letter) => ({ U: UP, D: DOWN })[letter] ?? UNKNOWN)
  const child = (name: string, first: number, more: Partial<Service>): Service => {
    const { service } = fixture({ [name]: ['U', 'U'] }, more)
    const endpoints = service.pools[0]!.endpoints.map(
      (endpoint, i): Endpoint => ({ ...endpoint, index: first + i, target: Uint8Array.of(10, first, 0, i) }),
    )
    return { ...service, name, pools: [{ ...service.pools[0]!, endpoints }] }
  }
  const own: Pool = fixture({ w: ['U'] }).service.pools[0]!
  const nested = (service: Service, site: number, weight = 1): Pool => ({
    site,
    siteName: service.name,
    endpoints: [],
    nested: { service, weight },
  })
  const web: Service = {
    ...fixture({ w: ['U'] }).service,
    steps: [{ kind: 'failover', tiers: [[0], [1], [2]], trickle: 0 }],
    answers: 1,
    pools: [
      nested(child('eu', 0, changes.eu ?? {}), 0),
      nested(child('us', 2, {}), 1, 3),
      {
        ...own,
        site: 2,
        endpoints: own.endpoints.map((e) => ({ ...e, index: 4, target: Uint8Array.of(10, 9, 0, 0) })),
      },
    ],
    ...changes.web,
  }
  return decide(web, 'ipv4', placedAt(1, 0), table(cells, letters.length))
}

test.each([
  ['is answered by what it decides', 'UUUUU', ['eu1', 'eu2']],
  ['is as good as what it has up: too little of it, and the next serves', 'DDUUU', ['us1', 'us2']],
  ['is passed over for an endpoint of the service itself', 'DDDDU', ['w1']],
  ['serves on its own worse basis when no other is better', 'DDDDD', ['eu1', 'eu2']],
  ['that is unknown comes before one that is down', 'DD??D', ['us1', 'us2']],
])('a service in a pool %s', (_, verdicts, expected) => {
  expect(served(family(verdicts))).toEqual(expected)
})

test.each([
  ['flaps and is down', 'L', 'F'],
  ['was unreachable before the outage', 'X', 'D'],
  ['has never been up', 'N', 'X'],
])('a service in a pool is passed over if its endpoint %s', (_, inner, own) => {
  const { service, health } = fixture({ eu: [inner], us: [own] })
  const [eu, us] = service.pools
  const pool: Pool = { ...eu, endpoints: [], nested: { service: { ...service, pools: [eu] }, weight: 1 } }
  expect(served(decide({ ...service, pools: [pool, us] }, 'ipv4', placedAt(), health))).toEqual(['us1'])
})

test('a nested service shares its tier by weight with other services and endpoints', () => {
  const decision = family('UUUUU', { web: { steps: [{ kind: 'weighted' }] } })
  const found = probabilities(decision, 'first')
  expect(found.w1).toBeCloseTo(1 / 5, 9)
  expect(found.eu1! + found.eu2!).toBeCloseTo(1 / 5, 9)
  expect(found.us1! + found.us2!).toBeCloseTo(3 / 5, 9)
})

test('a nested service that picks by client makes the whole decision by client, and a part that leaves moves only its own clients', () => {
  const web = { steps: [{ kind: 'weighted' }] } as const
  const eu = { steps: [{ kind: 'consistent' }], answers: 1 } as const
  const labels = (verdicts: string) => {
    const { variants, buckets, pick } = family(verdicts, { web, eu })
    expect(pick).toBe('client')
    return [...buckets!].map((number) => variants[number]!.endpoints[0]!.label)
  }
  const before = labels('UUUUU')
  const after = labels('UUDDU')
  const moved = before.filter((label, bucket) => !label.startsWith('us') && after[bucket] !== label)
  expect(moved).toEqual([])
  expect(before.filter((label) => label.startsWith('us')).length / before.length).toBeCloseTo(0.6, 1)
})

test('a nested service limits the TTL, within the bounds of the outer service', () => {
  const eu = { ttl: { min: 5, max: 20 } }
  expect(family('UUUUU', { eu }).ttl).toBe(20)
  expect(family('UUUUU', { eu, web: { ttl: { min: 60, max: 90 } } }).ttl).toBe(60)
})

test('a decision is valid until the decision of a nested service changes', () => {
  const { service, health } = fixture({ eu: ['U'] })
  health.changesAt[0] = 5000
  const pool: Pool = { site: 0, siteName: 'eu', endpoints: [], nested: { service, weight: 1 } }
  expect(decide({ ...service, name: 'all', pools: [pool] }, 'ipv4', placedAt(0), health).validUntil).toBe(5000)
})

test('a nested service that sends its clients to a site without IPv6 is passed over for IPv6', () => {
  const { service, health } = fixture({ a: ['U'], b: ['U v6'], c: ['U v6'] })
  const [a, b, c] = service.pools as [Pool, Pool, Pool]
  const steps = [{ kind: 'failover', tiers: [[0], [1]], trickle: 0 }] as const
  const inner: Service = { ...service, name: 'inner', missingFamily: 'same_site', steps, pools: [a, b] }
  const pool: Pool = { site: 0, siteName: 'a', endpoints: [], nested: { service: inner, weight: 1 } }
  expect(served(decide({ ...service, steps, pools: [pool, c] }, 'ipv6', placedAt(0), health))).toEqual(['c1'])
})

test('nested services give a bounded number of variants', () => {
  const web = { steps: [{ kind: 'weighted' }] } as const
  expect(family('UUUUU', { web }).variants.length).toBeLessThanOrEqual(SMALL_DECISION_MAX)
})

test('the explanation of a service contains the explanations of its nested services', () => {
  const { trace } = family('DDUUU')
  const lines = trace.map(({ text }) => text)
  expect(lines).toContain('eu: the service eu')
  expect(lines).toContain('eu tier: tier 1 (eu) serves: everything is down; failing open')
  expect(lines).toContain('us: us answers from endpoints in the state "up"')
})
