import { readAddress } from '@windrose/ip'
import { areasNamedBy } from '../areas/named-areas.ts'
import { openDatabase } from '../databases/open-database.ts'
import { greatCircleKm } from '../distance/great-circle.ts'
import { readKnownNames } from '../places/known-names.ts'
import { locate } from '../places/locate.ts'
import type { Database } from './database.ts'
import { defaultDatabase } from './default-database.ts'

test('the included database opens and has cells, and is opened once if it is kept', () => {
  const database = openDatabase(defaultDatabase(), { keep: true })
  expect('problem' in database ? database.problem : database.schema).toMatchObject({ vendor: 'DB-IP', hasCells: true })
  expect(openDatabase(defaultDatabase())).toBe(database)
})

const included = openDatabase(defaultDatabase(), { keep: true }) as Database
const placeOf = (text) => locate([included], readAddress(text)!)[0]!.place

test.each([
  ['2607:fb90:2100::', 'Los Angeles', 34.1, -118.2],
  ['2607:fb90:2120::', 'Los Angeles', 34.1, -118.2],
  ['2607:fb90:2160::', 'Los Angeles', 34.1, -118.2],
  ['2607:fb90:4100::', 'Orlando', 28.5, -81.4],
  ['2607:fb90:4130::', 'Orlando', 28.5, -81.4],
  ['2607:fb90:4300::', 'Orlando', 28.5, -81.4],
])('the included database places the mobile network %s on the coast of %s', (address, _, latitude, longitude) => {
  expect(greatCircleKm(placeOf(address).coordinates!, { latitude, longitude })).toBeLessThan(1000)
})

test('the included database knows the 50 states and the District of Columbia by code and name, and no other subdivision', () => {
  const named = areasNamedBy(['US', 'CA', 'DE'].map((country) => ({ kind: 'subdivision', country, name: 'any' })))
  const { subdivisions } = readKnownNames([included], named)
  expect([...subdivisions.values()].map(({ size }) => size)).toEqual([2 * 51, 0, 0])
  expect(placeOf('171.64.0.1').subdivisionNames).toEqual(['CA', 'California'])
})
