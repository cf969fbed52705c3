import { readAddress, readPrefix } from '@windrose/ip'
import fc from 'fast-check'
import { greatCircleKm } from '../distance/great-circle.ts'
import { composeMmdb } from '../mmdb/compose-mmdb.ts'
import { type Database, openDatabaseOctets } from '../mmdb/database.ts'
import { locate } from '../places/locate.ts'
import { mapPlaces } from '../places/place-map.ts'
import { reduceDatabases } from './reduce-databases.ts'

const at = (country_code, state1, latitude, longitude) => ({ country_code, state1, latitude, longitude, city: 'Town' })
const PLACES = [
  at('US', 'California', 37.3, -121.9),
  at('US', 'CA', 37.7, -122.3),
  at('US', 'Virginia', 39, -77.5),
  at('CA', 'Quebec', 45.5, -73.6),
  at('US', 'District of Columbia', 38.9, -77),
  at('CA', 'Ontario', 43.7, -79.4),
  at('CA', 'British Columbia', 49.3, -123.1),
  at('US', 'California', 34, -118.2),
]
const STATES = [
  ['CA', 'California'],
  ['CA', 'California'],
  ['VA', 'Virginia'],
  [],
  ['DC', 'District of Columbia'],
  [],
  [],
  ['CA', 'California'],
]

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
  expect(reduced.schema).toMatchObject({ vendor: 'DB-IP', hasCells: true, hasOldCells: false })
  expect(find(reduced, '5.0.1.1')).toMatchObject({
    prefix: '5.0.0.0/23',
    place: { country: 'US', city: undefined, coordinates: { latitude: 37.5, longitude: -122.1 } },
  })
  expect(find(reduced, '2a00::1')?.place.coordinates).toEqual({ latitude: 39, longitude: -77.5 })
  expect(find(reduced, '5.0.2.1')).toBeUndefined()
})

test('an IPv6 /48 keeps its cell if that is in another country or far away, but not if it is near', () => {
  const reduced = reduce([
    ['2a00::/32', 3],
    ['2a00:0:1::/48', 2],
    ['2a00:0:1001::/48', 6],
    ['2a00:0:2001::/48', 5],
  ])
  expect(find(reduced, '2a00:0:1::1')?.place.country).toBe('US')
  expect(find(reduced, '2a00:0:1001::1')?.place.coordinates?.longitude).toBe(-123.1)
  expect(find(reduced, '2a00:0:2001::1')?.place.coordinates?.longitude).toBe(-73.6)
})

test('every /24 and /48 keeps its state of the US by code and name, and no other subdivision', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(PLACES.length - 1), { minLength: 1, maxLength: 64, size: 'max' }), (places) => {
      const networks = places.flatMap((place, i) => [
        [`5.0.${i}.0/24`, place],
        [`2a00:0:${i.toString(16)}::/48`, place],
      ])
      const reduced = reduce(networks)
      const found = networks.map(([prefix]) => find(reduced, prefix.split('/')[0]).place.subdivisionNames)
      expect(found).toEqual(networks.map(([, place]) => STATES[place]))
    }),
    { numRuns: 20 },
  )
})

test('a /48 with several states gets the one that has most of it, even if another state has the largest cell', () => {
  const reduced = reduce([
    ['2a00::/48', 2],
    ['2a00:0:0:0::/50', 0],
    ['2a00:0:0:4000::/50', 7],
    ['2a00:0:0:8000::/51', 7],
    ['2a00:0:0:4000::/52', 1],
  ])
  expect(find(reduced, '2a00:0:0:ffff::1')).toMatchObject({ place: { subdivision: 'CA' } })
})

test('the walk of a reduced database gives each /24 its country and a point near its own', async () => {
  await fc.assert(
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
