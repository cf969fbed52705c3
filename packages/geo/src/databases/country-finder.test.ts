import { mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readAddress } from '@windrose/ip'
import fc from 'fast-check'
import type { Database } from '../mmdb/database.ts'
import { defaultDatabase } from '../mmdb/default-database.ts'
import { locate } from '../places/locate.ts'
import { makeMmdb } from '../testing/mmdb.ts'
import { CountryFinder } from './country-finder.ts'
import { openDatabase } from './open-database.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-countries-'))
afterAll(() => rmSync(folder, { recursive: true }))

function write(content: string | Uint8Array, name = 'database'): string {
  writeFileSync(join(folder, name), content)
  return join(folder, name)
}

function countriesIn(path: string, ...addresses: string[]): (string | undefined)[] {
  const finder = new CountryFinder(path)
  try {
    return addresses.map((address) => finder.find(readAddress(address)!))
  } finally {
    finder.close()
  }
}

test.each([
  ['test', join(__dirname, '../../../../geo-data/test.mmdb')],
  ['included', defaultDatabase()],
])('finds the country that the library finds in the %s database, for addresses of both families', async (_, path) => {
  const database = openDatabase(path) as Database
  const finder = new CountryFinder(path)
  const octets = (length: number) => fc.uint8Array({ minLength: length, maxLength: length })
  const allocated = fc.tuple(fc.nat(15), octets(14)).map(([second, rest]) => Uint8Array.of(0x2a, second, ...rest))
  let found = 0
  await fc.assert(
    fc.property(fc.oneof(octets(4), octets(16), allocated), (address) => {
      const country = finder.find(address)
      if (country !== undefined) found++
      return country === locate([database], address)[0]?.place.country
    }),
    { numRuns: 3000 },
  )
  finder.close()
  expect(found).toBeGreaterThan(10)
})

test.each([24, 28, 32])('reads records of %i bits, and countries in any schema', (recordSize) => {
  const networks = {
    '5.1.1.0/24': { country: { iso_code: 'DE' } },
    '5.1.2.0/24': { country: 'Germany', country_code: 'de' },
    '6.0.0.0/8': { registered_country: { iso_code: 'US' } },
    '7.0.0.0/8': { asn: 64500 },
    '2a00::/32': { country: 'FR' },
  }
  const addresses = ['5.1.1.1', '5.1.2.1', '5.1.3.1', '6.1.1.1', '7.1.1.1', '2a00::1', '::ffff:5.1.1.1']
  const path = write(makeMmdb(networks, { recordSize }))
  expect(countriesIn(path, ...addresses)).toEqual(['DE', 'DE', undefined, 'US', undefined, 'FR', 'DE'])
})

test('a database of IPv4 has no country for an IPv6 address', () => {
  const path = write(makeMmdb({ '42.0.0.0/8': { country: 'JP' } }, { ipVersion: 4 }))
  expect(countriesIn(path, '42.0.0.1', '2a00::1')).toEqual(['JP', undefined])
})

test('reads a geofeed', () => {
  expect(countriesIn(write('5.1.1.0/24,FR,,\n'), '5.1.1.1', '5.1.2.1')).toEqual(['FR', undefined])
})

test('keeps to its file when another one takes its name', () => {
  const path = write(makeMmdb({ '5.1.1.0/24': { country: 'DE' } }))
  const finder = new CountryFinder(path)
  renameSync(write('something else', 'next'), path)
  expect(finder.find(readAddress('5.1.1.1')!)).toBe('DE')
  finder.close()
})

test('refuses what is no database, and leaves no file open', () => {
  const before = readdirSync('/dev/fd').length
  expect(() => new CountryFinder(write(''))).toThrow('the file is empty')
  expect(() => new CountryFinder(folder)).toThrow(`geo database ${folder}`)
  expect(() => new CountryFinder(write(Buffer.from('\xab\xcd\xefMaxMind.com', 'latin1')))).toThrow(
    'metadata is damaged',
  )
  expect(readdirSync('/dev/fd').length).toBeLessThanOrEqual(before)
})

test('a damaged file gives a code, nothing or an error', async () => {
  const whole = makeMmdb({ '5.1.1.0/24': { country: { iso_code: 'DE' } } })
  const damage = fc.array(fc.tuple(fc.nat(whole.length - 1), fc.nat(255)), { maxLength: 8 })
  await fc.assert(
    fc.property(damage, (changes) => {
      const octets = whole.slice()
      for (const [at, octet] of changes) octets[at] = octet
      try {
        return /^([A-Z]{2})?$/.test(countriesIn(write(octets), '5.1.1.1')[0] ?? '')
      } catch (error) {
        return typeof (error as Error).message === 'string'
      }
    }),
  )
})
