import { join } from 'node:path'
import fc from 'fast-check'
import { type Database, openDatabase } from '../mmdb/database.ts'
import { countryFinder } from './country-finder.ts'
import { locate } from './locate.ts'

test('finds the country that the library finds, for addresses of both families', () => {
  const database = openDatabase(join(__dirname, '../../../../geo-data/test.mmdb')) as Database
  const find = countryFinder(database)
  const octets = (length: number) => fc.uint8Array({ minLength: length, maxLength: length })
  const examples: [Uint8Array][] = [[Uint8Array.of(5, 1, 1, 1)], [Uint8Array.of(0x2a, ...new Uint8Array(15))]]
  expect(examples.map(([address]) => find(address))).toEqual(['DE', 'DE'])
  fc.assert(
    fc.property(
      fc.oneof(octets(4), octets(16)),
      (address) => find(address) === locate([database], address)[0]?.place.country,
    ),
    { numRuns: 1000 },
  )
})
