import { readAddress, readPrefix } from '@windrose/ip'
import fc from 'fast-check'
import { greatCircleKm } from '../distance/great-circle.ts'
import { locate } from '../places/locate.ts'
import { mapPlaces } from '../places/place-map.ts'
import { composeMmdb } from './compose-mmdb.ts'
import { type Database, openDatabaseOctets } from './database.ts'
import { reduceDatabases } from './reduce-databases.ts'

const at = (country_code, latitude, longitude) => ({ country_code, latitude, longitude, city: 'Town' })
const PLACES = [at('US', 37.3, -121.9), at('US', 37.7, -122.3), at('US', 39, -77.5), at('CA', 45.5, -73.6)]

const open = (octets) => openDatabaseOctets('test', Buffer.from(octets)) as Database

function reduce(...files): Database {
  const sources = files.map((networks) => {
    const entries = networks.map(([text, place]) => ({ ...readPrefix(text), record: PLACES[place] }))
    return open(composeMmdb({ databaseType: 'city', buildEpoch: 1e9, ipVersion: 6, recordSize: 28, entries }))
  })
  return open(reduceDatabases(sources, 'DBIP-City-Lite'))
}

const find = (database, text) => locate([database], readAddress(text)!)[0]

test('neighbouring cities become one cell at their mean, and the files of both families become one', () => {
  const reduced = reduce(
    [
      ['5.0.0.0/24', 0],
      ['5.0.1.0/24', 1],
    ],
    [['2a00::/32', 2]],
  )
  expect(reduced.schema).toMatchObject({ vendor: 'DB-IP', hasCells: true })
  expect(find(reduced, '5.0.1.1')).toMatchObject({
    prefix: '5.0.0.0/23',
    place: { country: 'US', city: undefined, coordinates: { latitude: 37.5, longitude: -122.1 } },
  })
  expect(find(reduced, '2a00::1')?.place.coordinates).toEqual({ latitude: 39, longitude: -77.5 })
  expect(find(reduced, '5.0.2.1')).toBeUndefined()
})

test('an IPv6 /48 keeps its country, but not its cell', () => {
  const reduced = reduce([
    ['2a00::/32', 2],
    ['2a00:0:1::/48', 3],
    ['2a00:0:1001::/48', 0],
  ])
  expect(find(reduced, '2a00:0:1::1')?.place.country).toBe('CA')
  expect(find(reduced, '2a00:0:1001::1')?.place.coordinates?.longitude).toBe(-77.5)
})

test('the walk of a reduced database gives each /24 its country and a point near its own', () => {
  fc.assert(
    fc.property(fc.array(fc.nat(3), { minLength: 1, maxLength: 256, size: 'max' }), (places) => {
      const map = mapPlaces([reduce(places.map((place, i) => [`5.0.${i}.0/24`, place]))])
      for (const [i, place] of places.entries()) {
        let leaf = map.ipv4
        for (let bit = 23; leaf < 0; bit--) leaf = map.trie.half(leaf, (((5 << 16) | i) >> bit) & 1)
        expect(map.places.regions[map.places.region(leaf)].country).toBe(PLACES[place].country_code)
        expect(greatCircleKm(map.places.coordinates(leaf), PLACES[place])).toBeLessThan(50)
      }
    }),
    { numRuns: 20 },
  )
})

test('a reduced database with a loop in its tree is refused', () => {
  const reduced = reduce([
    ['5.0.0.0/24', 0],
    ['2a00::/32', 2],
  ])
  // The upper half of the root points to the root.
  reduced.tree.octets.fill(0, 3, 6)
  expect(() => mapPlaces([reduced])).toThrow('the search tree is damaged')
})
