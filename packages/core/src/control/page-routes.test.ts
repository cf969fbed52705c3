import fc from 'fast-check'
import { acceptsCoding } from './page-routes.ts'

test.each([
  [undefined, false],
  ['', false],
  ['identity', false],
  ['br, deflate', false],
  ['gzip;q=0', false],
  ['*, gzip; q=0.000', false],
  ['*;q=0', false],
  ['gzip, deflate, br', true],
  ['br, GZip;q=0.5', true],
  ['*', true],
])('whether a client with Accept-Encoding %j gets gzip: %s', (header, accepts) => {
  expect(acceptsCoding('gzip', header)).toBe(accepts)
})

test('a client that names neither gzip nor * never gets gzip', async () => {
  const headers = fc.string().filter((header) => !/gzip|\*/i.test(header))
  await fc.assert(fc.property(headers, (header) => !acceptsCoding('gzip', header)))
})
