import { areasNamedBy } from '../areas/named-areas.ts'
import { openDatabase } from '../databases/open-database.ts'
import { defaultDatabase } from '../mmdb/default-database.ts'
import { mapPlaces } from '../places/place-map.ts'
import { INCLUDED_DISTRICTS_MAX, mayBeTooLarge } from './may-be-too-large.ts'

test('the included database has fewer places than check assumes, even if areas name countries and states', () => {
  const areas = [
    { kind: 'country', country: 'DE' },
    { kind: 'subdivision', country: 'US', name: 'CA' },
  ]
  const { size } = mapPlaces([openDatabase(defaultDatabase())], areasNamedBy(areas)).places
  expect([size > 1000, 2 * size < INCLUDED_DISTRICTS_MAX]).toEqual([true, true])
})

test.each([
  ['the included database', [defaultDatabase()], {}, 4096],
  ['another database', ['/city.mmdb'], {}, 64],
  ['networks that are placed by hand', [defaultDatabase()], { rules: [{}] }, 64],
  ['a learnt map', [defaultDatabase()], { learnt: {} }, 64],
  ['an area that names a prefix', [defaultDatabase()], { areas: [[{ of: { kind: 'prefix' } }]] }, 64],
])('with %s, the tables of only so many sets of sites surely fit', (_, databases, spec, count) => {
  const isDoubted = (length) => mayBeTooLarge(databases, Array(length).fill({ rules: [], ...spec }))
  expect([isDoubted(count), isDoubted(count + 1)]).toEqual([false, true])
})
