import { POPULATIONS } from '@windrose/geo'
import { sumUnits, weighClients } from './weigh-clients.ts'

const row = (before: number, units: number, after = before) => ({ before, after, units })
const { DE, US } = POPULATIONS
const COUNTRIES = [
  { country: 'US', classes: [row(1, 300), row(2, 100, 5)] },
  { country: 'DE', classes: [row(2, 4, 6)] },
]

test.each([undefined, { counts: new Float64Array(3) }])(
  'without queries, people are shared among the networks of their country',
  (queries) => {
    expect(weighClients(COUNTRIES, queries)).toMatchObject({
      by: 'population',
      all: [row(1, expect.closeTo(US * 0.75)), row(2, expect.closeTo(US * 0.25), 5), row(2, DE, 6)],
    })
  },
)

test('networks of an unknown country count as average ones', () => {
  const { countries } = weighClients([COUNTRIES[1], { country: '??', classes: [row(3, 2)] }])
  expect(countries[1]).toEqual([row(3, DE / 2)])
})

test('networks are counted if no country is known', () => {
  expect(weighClients([{ country: '??', classes: [row(3, 2)] }])).toMatchObject({ by: 'networks', all: [row(3, 2)] })
})

test('the queries of a class that a candidate divides are shared by population', () => {
  const { by, all } = weighClients(COUNTRIES, { counts: Float64Array.of(0, 0, 1000), elsewhere: [] })
  const american = (1000 * US) / 4 / (US / 4 + DE)
  expect(by).toBe('queries')
  expect(all).toEqual([row(2, expect.closeTo(american), 5), row(2, expect.closeTo(1000 - american), 6)])
})

test('queries of clients in no country keep their class, or follow their networks into a candidate', () => {
  const counts = Float64Array.of(7, 10, 0, 30)
  expect(weighClients(COUNTRIES, { counts }).all).toEqual([row(1, 10), row(0, 7), row(3, 30)])
  const { all, countries } = weighClients(COUNTRIES, {
    counts,
    elsewhere: [[row(0, 9, 4), row(1, 9, 4), row(3, 1, 8)]],
  })
  expect(all).toEqual([row(1, 10), row(3, 30, 8), row(0, 7)])
  expect(countries.map(sumUnits)).toEqual([10, 0])
})
