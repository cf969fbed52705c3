import fc from 'fast-check'
import { readCellNumber } from './cells.ts'

test('a number of any locale is read right with its decimal mark, and never wrong without it', async () => {
  const anyLocale = fc.constantFrom(['en-US', '.'], ['de-CH', '.'], ['de-DE', ','], ['fr-FR', ','])
  await fc.assert(
    fc.property(fc.nat(9_999_999), fc.constantFrom(1, 10, 1000), anyLocale, (digits, scale, [locale, mark]) => {
      const number = digits / scale
      const text = number.toLocaleString(locale)
      expect(readCellNumber(text, mark)).toBe(number)
      expect(readCellNumber(number.toExponential().replace('.', mark))).toBe(number)
      const alone = readCellNumber(text)
      if (alone !== number) expect(alone.problem).toContain(String(number))
    }),
  )
})

test.each(['', 'NaN', 'inf', '-1', '0x10', '1,2,3', '12 34', 'about 12'])('%j is not a number', (text) => {
  expect(readCellNumber(text)).toBeUndefined()
})
