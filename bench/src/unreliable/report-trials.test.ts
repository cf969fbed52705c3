import { flawOfAnswers, flawOfLoad } from './report-trials.ts'

test('a run does not count if the users stalled, or the machine had no idle time', () => {
  expect(flawOfLoad(150, 0.9)).toBeUndefined()
  expect(flawOfLoad(1500, 0.5)).toMatch('stalled for 1500 ms')
  expect(flawOfLoad(150, 1)).toMatch('100 % busy')
})

test('a run does not count if a balancer has stopped answering', () => {
  const answers = (lost) => Array.from({ length: 200 }, (_, i) => (i < lost ? undefined : ['192.0.2.1']))
  expect(flawOfAnswers('gdnsd', answers(2))).toBeUndefined()
  expect(flawOfAnswers('gdnsd', answers(3))).toMatch('gdnsd gave no address for 3 of 200 queries')
})
