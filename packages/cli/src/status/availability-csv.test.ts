import { formatCsv } from './availability-csv.ts'

function lineOf(more: object): string {
  const services = [{ service: 'web', availability: 1, ...more }]
  return formatCsv({ from: '2026-03-01T00:00:00Z', to: '2026-04-01T00:00:00Z', services }).split('\n')[1]
}

test.each(['007', '1e5', '1.10', '2026-03', '3-4', 'mar-1', 'Sept2026', 'dec.1', 'TRUE', 'false', '=1+1', '-1', '@a'])(
  'the name %s gets an apostrophe, so that a spreadsheet does not convert it',
  (service) => {
    expect(lineOf({ service })).toContain(`'${service},2026-03-01,2026-03-31,`)
  },
)

test.each(['web', 'web2', 'market', 'may', 'web/fra', 'e5', 'truest'])('the name %s stays as it is', (service) => {
  expect(lineOf({ service }).split(',')[0]).toBe(service)
})

test('a name cannot begin another cell', () => {
  expect(lineOf({ service: 'a",=1' })).toMatch(/^"a"",=1",2026/)
})

test.each([
  [1, '100'],
  [1 - 1e-15, '99.9999'],
  [0.57, '57'],
  [0.123_456_9, '12.3456'],
  [1e-9, '0'],
])('the availability %d is the plain number %s', (availability, cell) => {
  expect(lineOf({ availability }).split(',')[3]).toBe(cell)
})
