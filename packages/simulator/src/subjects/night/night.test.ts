import { play } from '../../play.ts'
import { EVENTS } from './bad-night.ts'
import { judgedWobble, nightHistory, waitHistory } from './histories.ts'

// These histories are long, and the full run gives them a low priority.
jest.setTimeout(900_000)

test.each(Object.keys(EVENTS))('a receiver that waits gets only the pages that are deserved when %s', async (title) => {
  expect((await play(nightHistory(1, [title]))).breach).toBeUndefined()
})

test.each([1, 6, 8, 15])('the origin of seed %d wobbles for ten minutes, and makes one or two pages', async (seed) => {
  expect((await play(judgedWobble(seed))).breach).toBeUndefined()
})

test.each([1, 2, 3, 4])('in the history of seed %d, only lasting harm pages, and all of it is told', async (seed) => {
  expect((await play(waitHistory(seed))).breach).toBeUndefined()
})
