import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { greatCircleKm } from '../distance/great-circle.ts'
import { isPlaced } from '../places/place.ts'
import { countryCodes, countryCoordinates } from './country-coordinates.ts'

describe('the point of a country', () => {
  test.each(['DE', 'de', 'De'])('the position of a country is found by %s', (code) => {
    expect(countryCoordinates(code)).toEqual(countryCoordinates('DE'))
    expect(countryCoordinates(code)).toBeDefined()
  })

  test.each(['', 'ZZ', 'EU', 'toString', '__proto__'])('does not exist for %j', (code) => {
    expect(countryCoordinates(code)).toBeUndefined()
  })

  test.each([
    // The point is where most people live. In these countries that is far from the middle of the land.
    ['US', 38.9, -77.0, 1700],
    ['CA', 43.7, -79.4, 600],
    ['RU', 55.8, 37.6, 1000],
    ['AU', -33.9, 151.2, 600],
    ['BR', -23.5, -46.6, 600],
    ['CN', 31.2, 121.5, 1000],
  ])('the point of a country of %s is near its people', (code, latitude, longitude, kilometres) => {
    expect(greatCircleKm(countryCoordinates(code)!, { latitude, longitude })).toBeLessThan(kilometres)
  })

  test('the point of a country is a point on the globe for every code', () => {
    for (const code of countryCodes()) {
      const point = countryCoordinates(code)!
      expect([code, isPlaced(point.latitude, point.longitude)]).toEqual([code, true])
    }
  })

  test('the point of a country is the one in geo-data', () => {
    const csv = readFileSync(join(__dirname, '../../../../geo-data/country-coordinates.csv'), 'utf8')
    const rows = csv.trim().split('\n').slice(1)
    expect(rows.map((row) => row.split(',')[0])).toEqual(countryCodes())
    for (const row of rows) {
      const [code, latitude, longitude] = row.split(',')
      expect(countryCoordinates(code!)).toEqual({ latitude: Number(latitude), longitude: Number(longitude) })
    }
  })
})
