import { readMoment } from './read-moment.ts'

const NOW = new Date(2026, 2, 1, 14, 10)

test.each([
  ['22:30', new Date(2026, 2, 1, 22, 30)],
  ['9:00', new Date(2026, 2, 2, 9)],
  ['14:10', new Date(2026, 2, 2, 14, 10)],
  ['2026-03-04T08:00', new Date(2026, 2, 4, 8)],
  ['2026-03-04T08:00Z', new Date(Date.UTC(2026, 2, 4, 8))],
])('%s is read as the next time of day in the local time zone, or as its date', (text, time) => {
  expect(readMoment(text, NOW)).toBe(time.toISOString())
})

test('for the past, a time of day is the last one', () => {
  expect(readMoment('22:30', NOW, 'past')).toBe(new Date(2026, 1, 28, 22, 30).toISOString())
  expect(readMoment('9:00', NOW, 'past')).toBe(new Date(2026, 2, 1, 9).toISOString())
})

test.each(['2230', 'tonight', ''])('"%s" is refused with an example', (text) => {
  expect(() => readMoment(text, NOW)).toThrow(`invalid time "${text}": expected one such as 22:30`)
})
