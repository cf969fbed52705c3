import { formatTime } from './format-values.ts'

test('a time that no Date can hold is printed as the nearest one', () => {
  expect(formatTime(1_000)).toBe('1970-01-01T00:00:01.000Z')
  expect(formatTime(8.64e15 + 1)).toBe('+275760-09-13T00:00:00.000Z')
  expect(formatTime(-1e300)).toBe('1970-01-01T00:00:00.000Z')
})
