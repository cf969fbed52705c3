import { decide } from '../decide.ts'
import type { Decision } from '../decision.ts'
import type { Service, Step } from '../service.ts'
import { fixture, placedAt, probabilities, served } from '../testing/fixtures.ts'

function ask(pools: Record<string, string[]>, steps: readonly Step[], more: Partial<Service> = {}): Decision {
  const { service, health } = fixture(pools, { steps, answers: 1, ...more })
  return decide(service, 'ipv4', placedAt(0, 1, 2), health)
}

const POLICIES: Record<string, readonly Step[]> = {
  nearest: [{ kind: 'nearest' }],
  failover: [{ kind: 'failover', tiers: [[0], [1]], trickle: 0 }],
  'nearest, consistent': [{ kind: 'nearest' }, { kind: 'consistent' }],
}

describe.each(Object.entries(POLICIES))('a site that comes back under %s', (_, steps) => {
  test.each([
    [1, 10],
    [2, 25],
    [3, 50],
  ])('serves the clients of the current step, number %d: %d %% of all', (step, percent) => {
    const decision = ask({ a: [`U r${step}`], b: ['U'] }, steps)
    expect(decision.pick).toBe('client')
    expect(probabilities(decision, 'first')['a1']! * 100).toBeCloseTo(percent, 1)
    expect(probabilities(decision, 'first')['b1']! * 100).toBeCloseTo(100 - percent, 1)
  })

  test.each([
    [2, 50],
    [3, 75],
  ])(
    'keeps %d quarters of its clients while it sheds the others, and all if nothing else is up',
    (quarters, percent) => {
      const a = [`F r${quarters}`]
      expect(probabilities(ask({ a, b: ['U'] }, steps), 'first')['a1']! * 100).toBeCloseTo(percent, 1)
      for (const other of ['D', 'F']) expect(served(ask({ a, b: [other] }, steps))).toEqual(['a1'])
    },
  )

  test('serves all clients in the end, and at once if nothing else is up', () => {
    expect(served(ask({ a: ['U'], b: ['U'] }, steps))).toEqual(['a1'])
    expect(served(ask({ a: ['U r1'], b: ['D'] }, steps))).toEqual(['a1'])
  })

  test('never loses a client again on the way', () => {
    const clients = (step: number) => {
      const { variants, buckets } = ask({ a: [`U r${step}`], b: ['U'] }, steps)
      return [...buckets!].map((number) => variants[number]!.endpoints[0]!.label === 'a1')
    }
    const [first, second, third] = [1, 2, 3].map(clients)
    expect(first!.filter((is, bucket) => is && !second![bucket])).toEqual([])
    expect(second!.filter((is, bucket) => is && !third![bucket])).toEqual([])
  })
})

test('an endpoint that comes back shares its pool by weight, for the clients of the current step', () => {
  const found = probabilities(ask({ a: ['U w3 r2', 'U w1'] }, [{ kind: 'weighted' }]), 'first')
  expect(found['a1']! * 100).toBeCloseTo(0.75 * 25, -0.5)
  expect(found['a1']! + found['a2']!).toBeCloseTo(1, 9)
})

test('of the clients that still have to wait, a pool that had too little up gets only those that it could carry', () => {
  const decision = ask({ a: ['U', 'U r1', 'U r1'], b: ['U'] }, POLICIES['nearest']!)
  expect(probabilities(decision, 'first')['b1']! * 100).toBeCloseTo(90 / 3, -0.7)
})

test('several ramps at the same time divide the clients between them', () => {
  const decision = ask({ a: ['U r1'], b: ['U r3'], c: ['U'] }, POLICIES['nearest']!)
  const found = probabilities(decision, 'first')
  expect(['a1', 'b1', 'c1'].map((label) => Math.round(found[label]! * 100))).toEqual([10, 40, 50])
})

test('a site without clients changes nothing while it comes back', () => {
  const decision = ask({ a: ['U', 'U'], b: ['U r1'] }, POLICIES['nearest']!)
  expect(decision).toMatchObject({ pick: 'random', buckets: undefined })
})

test('an answer whose TTL depends on the client says so, also while clients wait for an endpoint that comes back', () => {
  const { service, health } = fixture({ a: ['U r1'], b: ['U/20'], c: ['U/90'] }, { steps: POLICIES['nearest']! })
  const [own, ...others] = service.pools
  const sorry: Service = { ...service, name: 'sorry', pools: others }
  const last = { site: -1, siteName: 'sorry', endpoints: [], isLastResort: true, nested: { service: sorry, weight: 0 } }
  const web: Service = { ...service, steps: [], pools: [own!, { ...last, isLastResort: true }] }
  for (const [site, ttl] of [
    [1, 20],
    [2, 90],
  ] as const) {
    expect(decide(web, 'ipv4', placedAt(site), health)).toMatchObject({ ttl, dependsOnClient: true })
  }
})

test('the trace shows for which share of the clients an endpoint is back', () => {
  const { trace } = ask({ a: ['U r2'], b: ['U'] }, POLICIES['nearest']!)
  expect(trace.map(({ text }) => text)).toContain('ramping up: a1 for 25 % of the clients')
})

test('the trace does not call a pool that sheds clients "ramping up"', () => {
  const texts = ask({ a: ['F r3'], b: ['U'] }, POLICIES['nearest']!).trace.map(({ text }) => text)
  expect(texts.filter((text) => /^(shedding|ramping)/.test(text))).toEqual(['shedding: a1 keeps 75 % of the clients'])
  expect(texts).toContain('a: a1 kept for some clients: flapping (up now, sheds 25 % of its clients)')
})

describe('an endpoint that a source adds', () => {
  const percents = (pools: Record<string, string[]>, minHealthy = 1) => {
    const { service, health } = fixture(pools, { steps: [{ kind: 'nearest' }, { kind: 'weighted' }], answers: 1 })
    const decision = decide(
      { ...service, pools: service.pools.map((pool, i) => (i === 0 ? { ...pool, minHealthy } : pool)) },
      'ipv4',
      placedAt(0, 1),
      health,
    )
    const found = probabilities(decision, 'first')
    const isRamping = decision.trace.some(({ text }) => text.startsWith('ramping up'))
    return [
      ...Object.keys(found)
        .sort()
        .map((label) => `${label} ${Math.round(found[label]! * 20) * 5}`),
      isRamping,
    ]
  }

  test('takes its clients from its own pool, even if it is most of the pool', () => {
    expect(percents({ a: ['U', 'U n3 w4'], b: ['U'] })).toEqual(['a1 60', 'a2 40', true])
  })

  test.each([
    ['is the only one', ['U n1'], 1, ['a1 100']],
    ['is the only healthy one', ['D', 'U n1'], 1, ['a2 100']],
    ['replaces all others', ['U n1', 'U n1'], 1, ['a1 50', 'a2 50']],
    ['keeps its pool above the panic threshold', ['U', 'D', 'D', 'U n1'], 1, ['a1 50', 'a4 50']],
    ['keeps its pool at min_healthy', ['U', 'U n1'], 2, ['a1 50', 'a2 50']],
  ])('serves at once if it %s', (_, a, minHealthy, expected) => {
    expect(percents({ a, b: ['U'] }, minHealthy)).toEqual([...expected, false])
  })
})
