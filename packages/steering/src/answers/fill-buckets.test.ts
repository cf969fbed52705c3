import fc from 'fast-check'
import { orderByTieBreak } from '../policies/tie-break.ts'
import type { Endpoint } from '../service.ts'
import { makeEndpoint, probabilities } from '../testing/fixtures.ts'
import { answerLength, wholeAnswer } from './circle.ts'
import { BUCKETS, bucketOf, bucketSeed, FINE_BUCKETS, shiftTo } from './client-bucket.ts'
import { fillBuckets } from './fill-buckets.ts'

function endpoints(weights: readonly number[], kind: Endpoint['kind'] = 'ipv4'): Endpoint[] {
  return weights.map((weight, index) => makeEndpoint({ index, siteName: 'fra', label: `e${index}`, kind, weight }))
}

/** The answer of each bucket, as labels; `up` are the candidates that serve. */
function answersOf(candidates: readonly Endpoint[], answers: number, up = candidates): string[][] {
  const { variants, buckets } = fillBuckets('web', orderByTieBreak('web', up), answers, candidates)
  const lists = variants.map((variant) => wholeAnswer(variant).map(({ label }) => label))
  // Of a fine table, one part of each bucket.
  return Array.from({ length: BUCKETS }, (_, bucket) => lists[buckets?.[(bucket * buckets.length) / BUCKETS] ?? 0]!)
}

const anyWeights = (minLength: number, maxLength: number) =>
  fc.array(fc.integer({ min: 1, max: 20 }), { minLength, maxLength, size: 'max' })
const anyAnswers = fc.constantFrom(1, 2, 3, 8, Number.POSITIVE_INFINITY)
const RUNS = { numRuns: 12 }

describe('the buckets', () => {
  test('buckets refer to answers by number, and a variant’s share is its share of the buckets', async () => {
    await fc.assert(
      fc.property(anyWeights(2, 100), anyAnswers, (weights, answers) => {
        const list = endpoints(weights)
        const { variants, buckets } = fillBuckets('web', orderByTieBreak('web', list), answers, list)
        if (buckets === undefined) return expect(variants.map(({ share }) => share)).toEqual([1])
        expect(buckets).toHaveLength(weights.length > 64 ? FINE_BUCKETS : BUCKETS)
        expect(variants.length).toBeLessThanOrEqual(Math.max(64, weights.length))
        const counts = new Map<number, number>()
        for (const variant of buckets) counts.set(variant, (counts.get(variant) ?? 0) + 1)
        expect(variants.map((_, i) => counts.get(i)! / buckets.length)).toEqual(variants.map(({ share }) => share))
        for (const variant of variants) expect(answerLength(variant)).toBe(Math.min(answers, weights.length))
        const texts = variants.map(({ endpoints: set }) => set.map(({ label }) => label).join())
        return expect(new Set(texts).size).toBe(texts.length)
      }),
      // The smallest circle.
      { ...RUNS, examples: [[new Array<number>(65).fill(1), Number.POSITIVE_INFINITY]] },
    )
  })

  test('buckets do not depend on the order of the endpoints', async () => {
    await fc.assert(
      fc.property(anyWeights(2, 70), anyAnswers, fc.nat(), (weights, answers, turn) => {
        const list = endpoints(weights)
        const at = turn % list.length
        const turned = [...list.slice(at), ...list.slice(0, at)].reverse()
        expect(answersOf(turned, answers)).toEqual(answersOf(list, answers))
      }),
      RUNS,
    )
  })

  test('buckets are shared by weight: no endpoint comes first in more or fewer than chance allows', async () => {
    await fc.assert(
      fc.property(anyWeights(2, 64), anyAnswers, (weights, answers) => {
        const list = endpoints(weights)
        const { variants } = fillBuckets('web', orderByTieBreak('web', list), answers, list)
        const firsts = probabilities({ variants }, 'first')
        const sum = weights.reduce((total, weight) => total + weight, 0)
        weights.forEach((weight, i) => {
          const share = weight / sum
          // Six standard deviations of 4,096 draws.
          const bound = 6 * Math.sqrt((share * (1 - share)) / BUCKETS) + 1 / BUCKETS
          expect(Math.abs((firsts[`e${i}`] ?? 0) - share)).toBeLessThan(bound)
        })
      }),
      RUNS,
    )
  })

  test.each([
    [1, 12],
    [2, 8],
    [3, 5],
    [Number.POSITIVE_INFINITY, 4],
    [2, 9],
    [3, 12],
    [Number.POSITIVE_INFINITY, 7],
    [2, 40],
    [3, 100],
    [2, 300],
  ])(
    'buckets with %d answers of %d endpoints change only where an endpoint goes down, and then change back',
    (answers, count) => {
      const list = endpoints(Array.from({ length: count }, (_, i) => 1 + (i % 3)))
      const before = answersOf(list, answers)
      for (const gone of [list[0]!, list[1]!, list[count - 1]!]) {
        const rest = list.filter((endpoint) => endpoint !== gone)
        const after = answersOf(list, answers, rest)
        const buckets = before.map((had, bucket) => ({ had, has: after[bucket]! }))
        const losing = buckets.filter(({ had }) => had.includes(gone.label))
        expect(losing.length).toBeGreaterThan(0)
        expect(buckets.filter(({ had, has }) => !had.includes(gone.label) && had.join() !== has.join())).toEqual([])
        expect(buckets.filter(({ had, has }) => had[0] !== gone.label && had[0] !== has[0])).toEqual([])
        expect(buckets.filter(({ has }) => has.includes(gone.label))).toEqual([])
      }
      expect(answersOf(list, answers)).toEqual(before)
    },
  )

  test('when an endpoint goes down, answers with several addresses keep the others in their order', () => {
    const list = endpoints([1, 2, 3, 4, 5])
    const before = answersOf(list, 3)
    const after = answersOf(
      list,
      3,
      list.filter(({ label }) => label !== 'e4'),
    )
    const kept = before.map((had) => had.filter((label) => label !== 'e4'))
    expect(after.map((has, bucket) => has.slice(0, kept[bucket]!.length))).toEqual(kept)
  })

  test('buckets only move to an endpoint whose weight grows, or from one whose weight shrinks', async () => {
    await fc.assert(
      fc.property(anyWeights(2, 64), fc.nat(), fc.integer({ min: 1, max: 30 }), (weights, who, weight) => {
        const at = who % weights.length
        const before = answersOf(endpoints(weights), 1)
        const after = answersOf(endpoints(weights.map((old, i) => (i === at ? weight : old))), 1)
        const moved = before.map(([from], bucket) => ({ from, to: after[bucket]![0] })).filter((m) => m.from !== m.to)
        expect(new Set(moved.map(({ from, to }) => (weight > weights[at]! ? to : from)))).toEqual(
          new Set(moved.length > 0 ? [`e${at}`] : []),
        )
      }),
      RUNS,
    )
  })

  /** The index of the first endpoint of each fine bucket. */
  const firstsOf = (list: readonly Endpoint[]): Uint32Array => {
    const { variants, buckets } = fillBuckets('web', orderByTieBreak('web', list), 1, list)
    const shift = shiftTo(buckets!, FINE_BUCKETS)
    return new Uint32Array(FINE_BUCKETS).map((_, at) => variants[buckets![at >> shift]!]!.endpoints[0]!.index)
  }
  const mixed = (count: number): Endpoint[] => endpoints(Array.from({ length: count }, (_, i) => 1 + (i % 4)))

  test('every one of 1,000 endpoints has its share of the fine buckets, also beside one with half of the weight', () => {
    const list = mixed(1000).map((endpoint) => (endpoint.index === 0 ? { ...endpoint, weight: 2499 } : endpoint))
    const counts = new Uint32Array(list.length)
    for (const index of firstsOf(list)) counts[index]!++
    const due = ({ weight }: Endpoint): number => (FINE_BUCKETS * weight) / 4998
    expect(
      list.filter((endpoint) => Math.abs(counts[endpoint.index]! - due(endpoint)) > 4 * Math.sqrt(due(endpoint))),
    ).toEqual([])
  })

  test.each([
    [64, 0],
    [65, 1 / 64],
    [100, 1 / 64],
    [129, 0],
    [1000, 0],
  ])('an endpoint that is removed from a pool of %d moves at most %d of the clients of the others', (count, most) => {
    const list = mixed(count)
    const before = firstsOf(list)
    const after = firstsOf(list.slice(1))
    const moved = before.filter((index, bucket) => index !== 0 && index !== after[bucket])
    expect(moved.length / FINE_BUCKETS).toBeLessThanOrEqual(most)
  })

  test('a new weight in a large pool moves buckets only to its endpoint', () => {
    const before = firstsOf(mixed(300))
    const after = firstsOf(mixed(300).with(7, { ...mixed(8)[7]!, weight: 90 }))
    expect(new Set(after.filter((index, bucket) => index !== before[bucket]))).toEqual(new Set([7]))
  })

  test('fine buckets are the same on every server and in every version', () => {
    expect(firstsOf(mixed(200)).slice(0, 12).join()).toBe('114,168,21,74,107,194,3,59,102,147,139,165')
  })

  test('buckets are the same on every server and in every version', () => {
    const firsts = answersOf(endpoints([1, 2, 3]), 1).map(([label]) => label!.slice(1))
    expect(firsts.slice(0, 64).join('')).toBe('2112222221222212222201122121002121222012111102011112120211220111')
    expect(firsts.slice(-64).join('')).toBe('2101202111200121210212122202212121110222122222001222122222220222')
  })

  test('names are answered one at a time', () => {
    expect(answersOf(endpoints([3, 4], 'name'), 8).every((answer) => answer.length === 1)).toBe(true)
  })

  test('there are no buckets if there is nothing to choose', () => {
    const [first, second] = endpoints([1, 1])
    expect(fillBuckets('web', [first!], 1, [first!, second!])).toEqual({
      variants: [{ endpoints: [first], share: 1 }],
      buckets: undefined,
    })
    expect(fillBuckets('web', [], 1, [])).toEqual({ variants: [], buckets: undefined })
  })
})

describe('the bucket of a client', () => {
  test('clients of neighbouring networks are spread evenly over the buckets, differently for each service', () => {
    const counts = (service: string): number[] => {
      const seed = bucketSeed(service)
      const buckets = Array<number>(16).fill(0)
      for (let network = 0; network < 0x4000; network++) buckets[bucketOf(seed, network << 8, 0) >> 8]!++
      return buckets
    }
    for (const count of counts('web')) expect(Math.abs(count - 1024)).toBeLessThan(190)
    const both = (network: number): boolean =>
      bucketOf(bucketSeed('web'), network << 8, 0) === bucketOf(bucketSeed('api'), network << 8, 0)
    expect(Array.from({ length: 0x4000 }, (_, network) => network).filter(both).length).toBeLessThan(20)
  })

  test('the bucket depends on all 64 bits of the address', () => {
    const seed = bucketSeed('web')
    for (let bit = 0; bit < 32; bit++) {
      const moved = (first: number, second: number): boolean =>
        bucketOf(seed, first, second) !== bucketOf(seed, 0x20010db8, 0x01020304)
      expect([bit, moved(0x20010db8 ^ (1 << bit), 0x01020304)]).toEqual([bit, true])
      expect([bit, moved(0x20010db8, 0x01020304 ^ (1 << bit))]).toEqual([bit, true])
    }
  })
})
