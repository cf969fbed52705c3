import { printSpan } from './print-span.ts'

test.each([
  [0, '0 s'],
  [119_400, '119 s'],
  [119_600, '2 min'],
  [7_200_000, '2 h'],
  [172_800_000, '2 d'],
])('a span of %i ms is printed as %s', (ms, text) => {
  expect(printSpan(ms)).toBe(text)
})
