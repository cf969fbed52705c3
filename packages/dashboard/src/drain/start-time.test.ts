import { describeStart, readStartTime } from './start-time.ts'

const NOW = Date.parse('2026-03-01T14:10:40Z')

test.each([
  ['', 'Starts now.'],
  ['14:10', 'Starts now.'],
  ['14:11', 'Starts today, 2026-03-01, at 14:11 UTC.'],
  ['14:09', 'Starts tomorrow, 2026-03-02, at 14:09 UTC.'],
])('at 14:10:40, the start "%s" is described as: %s', (text, words) => {
  expect(describeStart(readStartTime(text, NOW), NOW)).toBe(words)
})
