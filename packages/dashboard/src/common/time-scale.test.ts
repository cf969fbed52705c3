import { scaleTime } from './time-scale.ts'

test('grid lines are at round times, with room for the word at the end, and times outside the range are drawn at the edge', () => {
  const from = Date.UTC(2026, 11, 17, 11, 12, 4)
  const end = Date.UTC(2026, 11, 17, 11, 19, 8)
  const scale = scaleTime(from, end)
  expect(scale.ticks.map((tick) => new Date(tick).toISOString().slice(11, 16))).toEqual(['11:12', '11:14', '11:16'])
  expect([scale.at(scale.start), scale.at(end), scale.at(end + 1), scale.at(0)]).toEqual([
    '0.00%',
    '100.00%',
    '100.00%',
    '0.00%',
  ])
})
