import { flawOfLoad } from './report-trials.ts'

test('a run does not count if the users stalled, or the machine had no idle time', () => {
  expect(flawOfLoad(150, 0.9)).toBeUndefined()
  expect(flawOfLoad(1500, 0.5)).toMatch('stalled for 1500 ms')
  expect(flawOfLoad(150, 1)).toMatch('100 % busy')
})
