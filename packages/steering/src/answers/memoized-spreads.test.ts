import fc from 'fast-check'
import { decide } from '../decide.ts'
import { fixture, makeEndpoint, placedAt } from '../testing/fixtures.ts'
import { fillBuckets, type Spread } from './fill-buckets.ts'
import { memoizedBuckets, memoizedSpread } from './memoized-spreads.ts'

test('decisions for the same service equal those of a service that was never asked, whatever changes in between', async () => {
  const anyVerdicts = fc.array(fc.constantFrom('U', 'D', 'F', 'U r1', '~U'), { minLength: 5, maxLength: 5 })
  const changes = { answers: 2 }
  await fc.assert(
    fc.property(fc.array(anyVerdicts, { minLength: 2, maxLength: 10 }), (steps) => {
      const { service } = fixture({ fra: Array(5).fill('U'), iad: ['U'] }, changes)
      for (const fra of steps) {
        const fresh = fixture({ fra, iad: ['U'] }, changes)
        const { variants, buckets } = decide(fresh.service, 'ipv4', placedAt(0), fresh.health)
        expect(decide(service, 'ipv4', placedAt(0), fresh.health)).toMatchObject({ variants, buckets })
      }
    }),
  )
})

test('the answers of a large pool are made once for all client classes, also while a part of it is down', () => {
  for (const first of ['U', 'D']) {
    const { service, health } = fixture({ fra: [first, ...Array(299).fill('U')], iad: ['U'] })
    const [alone, other] = [placedAt(0), placedAt(0, 1)].map((client) => decide(service, 'ipv4', client, health))
    expect(alone!.variants.length).toBeGreaterThan(1)
    expect(other!.variants).toBe(alone!.variants)
  }
})

test('each step in which endpoints of a pool return has its answers made once', () => {
  const candidates = fixture({ fra: Array(5).fill('U') }).service.pools[0]!.endpoints
  let made = 0
  const make = (): Spread => ({ variants: [], buckets: new Uint8Array(++made) })
  for (let client = 0; client < 3; client++) {
    for (const left of [candidates, candidates.slice(1), candidates.slice(2), candidates.slice(3)]) {
      memoizedSpread({ draw: 'weighted', answers: 1, endpoints: left, candidates }, make)
    }
  }
  expect(made).toBe(4)
})

const LABELS = ['a', 'b', 'c', 'd', 'e', 'f', 'g']
const CANDIDATES = LABELS.map((label, index) =>
  makeEndpoint({ index, siteName: 'fra', label, kind: 'ipv4', weight: 1 }),
)

/** The weight of each endpoint; 0 for one that does not serve. */
const anyWeights = fc.array(fc.integer({ min: 0, max: 2 }), { minLength: LABELS.length, maxLength: LABELS.length })

test('cached buckets equal newly filled ones, whatever was requested before', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(anyWeights, fc.constantFrom(1, 2)), { minLength: 2, maxLength: 20 }), (questions) => {
      const { service } = fixture({ fra: ['U'] })
      for (const [weights, answers] of questions) {
        const endpoints = CANDIDATES.map((endpoint, i) => ({ ...endpoint, weight: weights[i]! })).filter(
          ({ weight }) => weight > 0,
        )
        const candidates = CANDIDATES.filter((_, i) => i < 4 || weights[i] !== 0)
        expect(memoizedBuckets(service, endpoints, answers, candidates)).toEqual(
          fillBuckets(service.name, endpoints, answers, candidates),
        )
      }
    }),
    { numRuns: 20 },
  )
})

test('buckets are filled once for the same endpoints, and the least recently used are forgotten', () => {
  const { service } = fixture({ fra: ['U'] })
  const asked = (weight: number) =>
    memoizedBuckets(
      service,
      [
        { ...CANDIDATES[0]!, weight: 1 },
        { ...CANDIDATES[1]!, weight },
      ],
      1,
      CANDIDATES,
    )
  const first = asked(1)
  const second = asked(2)
  expect(asked(1)).toBe(first)
  for (let weight = 3; weight <= 65; weight++) asked(weight)
  expect(asked(1)).toBe(first)
  expect(asked(2)).not.toBe(second)
})
