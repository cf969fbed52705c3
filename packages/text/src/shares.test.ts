import fc from 'fast-check'
import {
  formatAlignedPercent,
  formatFraction,
  formatPercent,
  formatPrecisePercent,
  formatWholePercent,
  readPercent,
} from './shares.ts'

test('reads the whole percentages from 1 to 100, and no other number', async () => {
  await fc.assert(
    fc.property(fc.oneof(fc.integer({ min: -5, max: 120 }), fc.double()), (number) => {
      const isValid = Number.isInteger(number) && number >= 1 && number <= 100
      expect(readPercent(`${number}%`)).toBe(isValid ? number : undefined)
      expect(readPercent(`${number}`)).toBeUndefined()
    }),
  )
})

test.each([
  [0, '0 %', '0 %', '0 %', '0 %', 'less than 1 % of'],
  [0.000_123_4, '< 0.1 %', '<0.1 %', '0 %', '0.0123 %', 'less than 1 % of'],
  [0.25, '25 %', '25.0 %', '25 %', '25 %', 'a quarter of'],
  [0.3726, '37.3 %', '37.3 %', '37 %', '37.3 %', '37 % of'],
  [0.9999, '> 99.9 %', '>99.9 %', '100 %', '100 %', 'all'],
  [1, '100 %', '100 %', '100 %', '100 %', 'all'],
])('a share of %d is printed as %p, aligned %p, whole %p, precise %p and in words %p', (share, ...texts) => {
  const printers = [formatPercent, formatAlignedPercent, formatWholePercent, formatPrecisePercent, formatFraction]
  expect(printers.map((format) => format(share))).toEqual(texts)
})
