import fc from 'fast-check'
import { readCellNumber, readCells } from './cells.ts'

test('any cells are read as they were written, with every separator', () => {
  const anyCell = fc.string({ unit: fc.constantFrom(...'a1 ,;|\t"') }).map((cell) => cell.trim())
  fc.assert(
    fc.property(fc.array(anyCell, { minLength: 1 }), fc.constantFrom(...',;|\t'), (cells, separator) => {
      const write = (cell) =>
        cell.includes(separator) || cell.includes('"') ? `"${cell.replaceAll('"', '""')}"` : cell
      expect(readCells(cells.map(write).join(separator), separator)).toEqual(cells)
    }),
  )
})

test('a number of any locale is read right with its decimal mark, and never wrong without it', () => {
  const anyLocale = fc.constantFrom(['en-US', '.'], ['de-CH', '.'], ['de-DE', ','], ['fr-FR', ','])
  fc.assert(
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
