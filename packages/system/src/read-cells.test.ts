import fc from 'fast-check'
import { readCells } from './read-cells.ts'

test('any cells are read as they were written, with every separator', async () => {
  const anyCell = fc.string({ unit: fc.constantFrom(...'a1 ,;|\t"') }).map((cell) => cell.trim())
  await fc.assert(
    fc.property(fc.array(anyCell, { minLength: 1 }), fc.constantFrom(...',;|\t'), (cells, separator) => {
      const write = (cell) =>
        cell.includes(separator) || cell.includes('"') ? `"${cell.replaceAll('"', '""')}"` : cell
      expect(readCells(cells.map(write).join(separator), separator)).toEqual(cells)
    }),
  )
})

test('a stray quote stays in its cell', () => {
  expect(readCells('a,"b,c', ',')).toEqual(['a', '"b', 'c'])
  expect(readCells('a,"b"x,c', ',')).toEqual(['a', '"b"x', 'c'])
})
