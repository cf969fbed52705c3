import fc from 'fast-check'
import { orderOf } from '../testing/areas.ts'
import { CABLES, HUB_REGIONS, SPURS } from './cable-map.ts'
import { Distances } from './distances.ts'
import { greatCircleKm } from './great-circle.ts'
import { ViewOrder } from './view-order.ts'

const at = (latitude: number, longitude: number) => ({ latitude, longitude })
const SEOUL = at(37.6, 127)
const AMSTERDAM = at(52.4, 4.9)
const FREMONT = at(37.5, -122)
const route = (from, to) => new Distances([to], true).routes(from)[0]!

test('Seoul is nearer to Amsterdam by the great circle, and to California along cables, for sites and for views', () => {
  const sites = [AMSTERDAM, FREMONT].map((point, index) => ({ ...point, index, bias: 0, view: index + 1 }))
  expect([false, true].map((cables) => orderOf(sites, 1, undefined, cables).nearest(SEOUL))).toEqual([[0], [1]])
  expect(
    [false, true].map((cables) => new ViewOrder({ countries: [], nearest: sites }, cables).of(SEOUL, 'KR')),
  ).toEqual([1, 2])
  expect(route(SEOUL, FREMONT).via).toEqual(['Tokyo', 'Seattle'])
})

test('inside a region the great circle counts', () => {
  const warsaw = at(52.2, 21)
  expect(route(warsaw, AMSTERDAM)).toEqual({ km: greatCircleKm(warsaw, AMSTERDAM), via: [] })
})

test('a way begins or ends on islands, but does not lead through them', () => {
  expect(route(at(-17.5, -149.6), FREMONT).via).toEqual(['Papeete', 'Honolulu', 'Los Angeles'])
  expect(route(at(-26, 28), at(1.3, 103.8)).via).not.toContain('Mauritius')
})

test('every cable joins two hubs', () => {
  const hubs = HUB_REGIONS.flatMap(Object.keys)
  const ends = [CABLES, SPURS].flatMap((cables) => Object.entries(cables).flat(2))
  expect(ends.filter((name) => !hubs.includes(name))).toEqual([])
})

test('there is a way between any two points, as long in both directions, and never shorter than the great circle', async () => {
  const anyPoint = fc
    .tuple(fc.integer({ min: -890, max: 890 }), fc.integer({ min: -1800, max: 1800 }))
    .map(([a, b]) => at(a / 10, b / 10))
  await fc.assert(
    fc.property(anyPoint, anyPoint, (a, b) => {
      const { km } = route(a, b)
      expect(km).toBeLessThan(60_000)
      expect(km).toBeGreaterThanOrEqual(greatCircleKm(a, b) - 1e-3)
      expect(km).toBeCloseTo(route(b, a).km, 3)
    }),
  )
})
