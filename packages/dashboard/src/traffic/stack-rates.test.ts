import { rateTicks, stackRates } from './stack-rates.ts'

const series = {
  from: '',
  stepSeconds: 60,
  ownQueries: [null, 0, 0],
  sites: [{ site: 'fra', answers: [null, 2, 3.333] }],
}

test('queries that led to no site lie on top of the sites', () => {
  expect(stackRates({ ...series, queries: [null, 5, 3.333] })).toEqual([
    { site: 'fra', rates: [0, 2, 3.333], tops: [0, 2, 3.333] },
    { site: undefined, rates: [0, 3, 0], tops: [0, 5, 3.333] },
  ])
})

test('a difference that comes from rounding makes no layer', () => {
  expect(stackRates({ ...series, queries: [null, 2, 3.334] })).toHaveLength(1)
})

test.each([
  [0, [0, 0.2, 0.4, 0.6, 0.8, 1]],
  [0.03, [0, 0.01, 0.02, 0.03]],
  [4010, [0, 1000, 2000, 3000, 4000, 5000]],
])('the axis for a peak of %d has round values from 0', (peak, ticks) => {
  expect(rateTicks(peak)).toEqual(ticks)
})

test("windrose's own queries are in no layer", () => {
  const ownQueries = [null, 0.6, 0.6]
  expect(stackRates({ ...series, ownQueries, queries: [null, 2.6, 3.933] })).toHaveLength(1)
  expect(stackRates({ ...series, ownQueries, queries: [null, 7.6, 3.933] })[1].rates).toEqual([0, 5, 0])
})
