import { play } from './play.ts'
import { TRIGGERS } from './triggers.ts'

test.each(Object.keys(TRIGGERS))('the history %s breaks no promise without its planted fault', async (name) => {
  expect((await play(TRIGGERS[name]())).breach).toBeUndefined()
})
