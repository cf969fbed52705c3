import fc from 'fast-check'
import type { Endpoint } from '../service.ts'
import { makeEndpoint } from '../testing/fixtures.ts'
import { bestOfRow, openContest, rankRow } from './rendezvous.ts'

function endpoints(weights: readonly number[]): Endpoint[] {
  return weights.map((weight, index) =>
    makeEndpoint({ index, siteName: 'fra', label: `e${index}`, kind: 'ipv4', weight }),
  )
}

const anyWeights = fc.array(fc.integer({ min: 1, max: 1000 }), { minLength: 1, maxLength: 12 })
const anyRow = fc.nat(0xffffffff)

describe('a row', () => {
  test('the ranking does not depend on the number of positions asked for', async () => {
    await fc.assert(
      fc.property(anyWeights, anyRow, (weights, row) => {
        const { contenders } = openContest('web', endpoints(weights))
        const all = rankRow(contenders, row, weights.length)
        expect([...all].sort((a, b) => a - b)).toEqual(weights.map((_, i) => i))
        for (let max = 1; max < weights.length; max++) {
          expect(rankRow(contenders, row, max)).toEqual(all.slice(0, max))
        }
        expect(bestOfRow(contenders, row)).toBe(all[0])
      }),
    )
  })

  test('the remaining endpoints keep their ranking when one leaves', async () => {
    await fc.assert(
      fc.property(anyWeights, anyRow, fc.nat(11), (weights, row, who) => {
        const { contenders } = openContest('web', endpoints(weights))
        const rest = contenders.filter((_, i) => i !== who)
        const all = rankRow(contenders, row, weights.length)
        expect(rankRow(rest, row, weights.length)).toEqual(all.filter((target) => target !== who))
      }),
    )
  })

  test('the ranking differs between services', () => {
    const list = endpoints(Array<number>(12).fill(1))
    const order = (service: string) => rankRow(openContest(service, list).contenders, 5, 12)
    expect(order('web')).not.toEqual(order('api'))
  })

  test('an address that is listed twice is ranked once, at its better position', async () => {
    await fc.assert(
      fc.property(anyWeights, anyRow, (weights, row) => {
        const single = endpoints([...weights, 50, 60])
        const twice = single.map((e, i) => (i === weights.length + 1 ? { ...e, target: single[i - 1]!.target } : e))
        const expected = rankRow(openContest('web', single).contenders, row, single.length)
        const merged = expected.map((target) => Math.min(target, weights.length))
        const ranked = rankRow(openContest('web', twice).contenders, row, single.length)
        expect(ranked).toEqual([...new Set(merged)])
      }),
    )
  })
})
