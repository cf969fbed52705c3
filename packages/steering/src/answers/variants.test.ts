import assert from 'node:assert/strict'
import fc from 'fast-check'
import type { Endpoint } from '../service.ts'
import { makeEndpoint, probabilities } from '../testing/fixtures.ts'
import { wholeAnswer } from './circle.ts'
import { buildVariants } from './variants.ts'

/** Endpoints e0, e1, ... with these weights. */
function endpoints(weights: readonly number[], kind: Endpoint['kind'] = 'ipv4'): Endpoint[] {
  return weights.map((weight, index) => makeEndpoint({ index, siteName: 'fra', label: `e${index}`, kind, weight }))
}

const written = (weights: readonly number[], answers: number) =>
  buildVariants(endpoints(weights), answers).map(
    (v) => `${v.endpoints.map((e) => e.label).join(' ')} ${+v.share.toFixed(4)}`,
  )

describe('buildVariants', () => {
  test.each([
    ['nothing', [], 2, []],
    ['one of one', [7], 1, ['e0 1']],
    ['one of three: by weight', [1, 2, 1], 1, ['e0 0.25', 'e1 0.5', 'e2 0.25']],
    ['all of three: turned, the first by weight', [1, 2, 1], 3, ['e0 e1 e2 0.25', 'e1 e2 e0 0.5', 'e2 e0 e1 0.25']],
    ['more than there are: all', [1, 1], 8, ['e0 e1 0.5', 'e1 e0 0.5']],
    ['without a limit: all', [1, 1], Number.POSITIVE_INFINITY, ['e0 e1 0.5', 'e1 e0 0.5']],
    ['two of four: each first as often', [1, 1, 1, 1], 2, ['e0 e2 0.25', 'e2 e0 0.25', 'e1 e3 0.25', 'e3 e1 0.25']],
    [
      'two of three, one heavy: it is in every answer, and first by its weight',
      [8, 1, 1],
      2,
      ['e0 e1 0.4', 'e1 e0 0.1', 'e0 e2 0.4', 'e2 e0 0.1'],
    ],
  ] as [string, number[], number, string[]][])('%s', (_, weights, answers, expected) => {
    expect(written(weights, answers)).toEqual(expected)
  })

  test('an alias at two sites is answered for each of them by weight', () => {
    const [fra, iad] = endpoints([1, 3], 'name') as [Endpoint, Endpoint]
    const variants = buildVariants(
      [fra, { ...iad, target: fra.target }].map((endpoint) => ({ ...endpoint, isAlias: true })),
      1,
    )
    expect(variants.map((v) => [v.endpoints[0]!.index, v.share])).toEqual([
      [0, 0.25],
      [1, 0.75],
    ])
  })

  test('answers names one at a time', () => {
    const variants = buildVariants(endpoints([88, 99], 'name'), 2)
    expect(variants.map((v) => [v.endpoints.length, v.share])).toEqual([
      [1, 88 / 187],
      [1, 99 / 187],
    ])
  })

  test('answers an address that is listed twice once, with the weight of both', () => {
    const [a, b, c] = endpoints([1, 2, 1]) as [Endpoint, Endpoint, Endpoint]
    const variants = buildVariants([a, b, { ...c, target: a.target }], Number.POSITIVE_INFINITY)
    expect(variants.map((v) => [v.endpoints.map((e) => e.label).join(' '), v.share])).toEqual([
      ['e0 e1', 0.5],
      ['e1 e0', 0.5],
    ])
  })

  const anyWeights = (maxLength: number) =>
    fc.array(fc.integer({ min: 1, max: 100 }), { minLength: 1, maxLength, size: 'max' })
  const anyAnswers = fc.oneof(fc.integer({ min: 1, max: 20 }), fc.constant(Number.POSITIVE_INFINITY))

  test('buildVariants is bounded, sums to 1, and has no endpoint twice in an answer, whatever the weights', async () => {
    await fc.assert(
      fc.property(anyWeights(150), anyAnswers, (weights, answers) => {
        const variants = buildVariants(endpoints(weights), answers)
        expect(variants.length).toBeLessThanOrEqual(Math.max(64, 3 * weights.length))
        expect(Math.abs(variants.reduce((sum, v) => sum + v.share, 0) - 1)).toBeLessThan(1e-9)
        for (const variant of variants) {
          const list = wholeAnswer(variant)
          assert.ok(variant.share > 0)
          assert.equal(list.length, Math.min(answers, weights.length))
          assert.equal(new Set(list).size, list.length)
        }
        expect(new Set(variants.map((v) => v.endpoints.map((e) => e.label).join())).size).toBe(variants.length)
      }),
    )
  })

  test('every endpoint is in some answer', async () => {
    await fc.assert(
      fc.property(anyWeights(150), anyAnswers, (weights, answers) => {
        const seen = probabilities({ variants: buildVariants(endpoints(weights), answers) }, 'anywhere')
        expect(Object.keys(seen).length).toBe(weights.length)
      }),
    )
  })

  const expectFirstByWeight = (list: readonly Endpoint[], answers: number): void => {
    const firsts = probabilities({ variants: buildVariants(list, answers) }, 'first')
    const sum = list.reduce((total, { weight }) => total + weight, 0)
    for (const { label, weight } of list) assert.ok(Math.abs((firsts[label]! * sum) / weight - 1) < 1e-5, label)
  }

  test('endpoints come first exactly in proportion to their weights, with and without groups', async () => {
    const anyWeight = fc.oneof(fc.integer({ min: 1, max: 10 }), fc.integer({ min: 1, max: 65_535 }))
    const anyPool = fc.array(anyWeight, { minLength: 1, maxLength: 150, size: 'max' })
    await fc.assert(
      fc.property(anyPool, anyAnswers, fc.nat(30), (weights, answers, groups) => {
        expectFirstByWeight(endpoints(weights), answers)
        expectFirstByWeight(
          endpoints(weights).map((endpoint) => ({ ...endpoint, group: endpoint.index % (groups + 1) })),
          answers,
        )
      }),
    )
  })

  test.each([1, 4, 64, Number.POSITIVE_INFINITY])(
    'with %d answers, the lightest of 1,000 endpoints has its share beside the heaviest, in linear memory',
    (answers) => {
      const list = endpoints(Array.from({ length: 1000 }, (_, i) => (i % 3 === 0 ? 1 : 65_535 - i)))
      expectFirstByWeight(list, answers)
      const listed = buildVariants(list, answers).reduce((sum, variant) => sum + variant.endpoints.length, 0)
      expect(listed).toBeLessThanOrEqual(3 * 1000 * Math.min(answers, 64))
    },
  )
})
