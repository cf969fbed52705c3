import { play } from '../../play.ts'
import { BAD_DAYS, badDay } from './bad-days.ts'

test('a release that fails 70 % everywhere is rolled back, although the other pools have been down for minutes', async () => {
  expect((await play(badDay(11, 'a release half works everywhere'))).breach).toBeUndefined()
})

test.each(BAD_DAYS)('deploys keep their promises if %s', async (plot) => {
  expect((await play(badDay(1, plot))).breach).toBeUndefined()
})
