import { play } from '../../play.ts'
import { rolesHistory } from './roles.ts'

test.each([2, 3])('the cluster of seed %d gives clients its active machine, and pages only for harm', async (seed) => {
  expect((await play(rolesHistory(seed))).breach).toBeUndefined()
})
