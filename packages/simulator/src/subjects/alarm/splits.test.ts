import { play } from '../../play.ts'
import { SPLITS, splitHistory } from './splits.ts'

test.each(Object.keys(SPLITS))('a page stays open when %s', async (name) => {
  expect((await play(splitHistory(1, name))).breach).toBeUndefined()
})
