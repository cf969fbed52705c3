import { formatCount, formatLargeNumber, formatNumber, formatPlainCount } from './numbers.ts'

test.each([0, 999, 999.5, 4_096, -123_456, 14_408_155])('the number %d is printed as Intl prints it', (number) => {
  expect(formatNumber(number)).toBe(number.toLocaleString('en', { maximumFractionDigits: 0 }))
})

test.each([
  [0.254, '0.25'],
  [14_408_155, '14,408,155'],
  [144_081_550, '144 million'],
  [32.94e9, '32.9 billion'],
  [2e12, '2.0 trillion'],
])('the large number %d is printed as %s', (number, text) => {
  expect(formatLargeNumber(number)).toBe(text)
})

test('a noun is plural unless the count is 1', () => {
  expect([0, 1, 6000].map((count) => formatCount(count, 'zone'))).toEqual(['0 zones', '1 zone', '6,000 zones'])
  expect([1, 6000].map((count) => formatPlainCount(count, 'zone'))).toEqual(['1 zone', '6000 zones'])
})
