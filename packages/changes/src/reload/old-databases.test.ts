import { noteOldDatabases } from './old-databases.ts'

test.each([
  ['GeoLite2-City', '2026-03-01', []],
  ['GeoLite2-City', '2026-03-02', [expect.stringContaining('city.mmdb was built on 2025-03-01')]],
  ['geofeed', '2030-01-01', []],
])('a database of the type %s from 2025-03-01 has these notes on %s', (type, today, messages) => {
  const database = { file: 'city.mmdb', type, builtAt: Date.parse('2025-03-01') }
  expect(noteOldDatabases([database], Date.parse(today)).map(({ message }) => message)).toEqual(messages)
})
