import { greatCircleKm } from '../distance/great-circle.ts'
import { findPlace } from './find-place.ts'

test.each([
  ['fra', 'DE', 50.1, 8.7],
  ['IAD', 'US', 39, -77.5],
  ['lon', 'GB', 51.5, -0.1],
  ['tyo', 'JP', 35.7, 139.7],
  ['sao', 'BR', -23.5, -46.6],
  ['rek', 'IS', 64.1, -21.9],
  ['Frankfurt', 'DE', 50.1, 8.7],
  ['sao-paulo', 'BR', -23.5, -46.6],
  ['new york', 'US', 40.7, -74],
  ['London', 'GB', 51.5, -0.1],
  ['Dublin', 'IE', 53.3, -6.3],
  ['San Jose', 'US', 37.3, -121.9],
  ['San Jose, cr', 'CR', 9.9, -84.1],
])('%s is found in %s', (text, country, latitude, longitude) => {
  const place = findPlace(text)
  expect(place.country).toBe(country)
  expect(greatCircleKm(place.at, { latitude, longitude })).toBeLessThan(60)
})

test('of cities with one name, that in the likely country wins', () => {
  expect(findPlace('London', 'CA').country).toBe('CA')
  expect(findPlace('Sydney', 'DE').country).toBe('AU')
})

test.each(['', 'qqq', 'us-east', 'constructor', 'Frankfurt, FR'])('"%s" is not a place', (text) => {
  expect(findPlace(text)).toBeUndefined()
})
