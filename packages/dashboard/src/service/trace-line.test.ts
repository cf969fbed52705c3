import { traceLine } from './trace-line.ts'

test('a line ends now, and has a gap where there is no data', () => {
  expect(traceLine([0, 2, null, 4], 4)).toBe('M56 100h0L57 50M59 0h0')
})
