import { playScenes } from '../../figures/regret.ts'
import { play } from '../../play.ts'
import { regretHistory } from './histories.ts'
import { REGRET_SCENES } from './scenes.ts'

const SCENES = Object.values(REGRET_SCENES).slice(0, 9)
const sum = (values) => values.reduce((all, value) => all + value, 0)

test.each([
  ['their goals', false, sum(SCENES.map(({ goal }) => goal))],
  ['298 s, if half keep their connections', true, 298],
])('users of the first nine scenes together lose no more than %s', async (_, keepsConnections, most) => {
  const watchers = await playScenes(
    1,
    SCENES.map((scene) => ({ ...scene, keepsConnections })),
  )
  expect(sum(watchers.map(({ crowd }) => crowd.secondsLost.steered))).toBeLessThanOrEqual(most)
  expect(watchers.flatMap(({ lateMoves, latePages }) => [...lateMoves, ...latePages])).toEqual([])
  // A burst of 40 % for 20 s costs 8 s.
  expect(watchers[1].crowd.secondsLost.fixed).toBeCloseTo(8)
})

test('a fault that both tiers share causes no manual failover', async () => {
  const watchers = await playScenes(1, Array(5).fill(REGRET_SCENES['a shared fault, manual failback']))
  expect(watchers.map(({ crowd }) => crowd.leftAt.size)).toEqual([0, 0, 0, 0, 0])
})

test('random scenes in which a server is replaced break no promise', async () => {
  expect((await play(regretHistory(1))).breach).toBeUndefined()
})
