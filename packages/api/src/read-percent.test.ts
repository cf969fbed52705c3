import fc from 'fast-check'
import { readPercent } from './read-percent.ts'

test('reads the whole percentages from 1 to 100, and no other number', () => {
  fc.assert(
    fc.property(fc.oneof(fc.integer({ min: -5, max: 120 }), fc.double()), (number) => {
      const isValid = Number.isInteger(number) && number >= 1 && number <= 100
      expect(readPercent(`${number}%`)).toBe(isValid ? number : undefined)
      expect(readPercent(`${number}`)).toBeUndefined()
    }),
  )
})
