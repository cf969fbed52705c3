import { SMALL_STANDBYS } from './scenes.ts'
import { Users } from './small-standbys.ts'

const [BURST, SHARED] = ['errors', 'errors everywhere'].map((kind) =>
  SMALL_STANDBYS.find(({ scene }) => scene.fault.kind === kind),
)

/** `isAway` says for each second whether the balancer answers with the standby; undefined loses the query. */
async function play(trial, isAway) {
  const shed = new Set()
  let second = -10
  const ask = async () =>
    isAway(second) === undefined
      ? undefined
      : { addresses: isAway(second) ? [trial.spare.address] : trial.addresses, ttl: 10 }
  const users = new Users(trial, { title: 'test', ttlS: 10, ask, shed: (percent) => shed.add(percent) })
  for (; second < 200; second++) await users.pass(second)
  return { ...users.cost, shed: [...shed] }
}

test('users that stay lose the share of the errors for as long as the fault lasts', async () => {
  expect(await play(BURST, () => false)).toMatchObject({ secondsLost: expect.closeTo(8), shed: [0] })
  expect(await play(SHARED, () => false)).toMatchObject({ secondsLost: expect.closeTo(36), isSpoiled: false })
})

test('the standby sheds what exceeds 60 % of the users, who come and go within a TTL', async () => {
  const { secondsLost, shed } = await play(BURST, (second) => second >= 50 && second < 150)
  expect(shed).toEqual([0, 14, 25, 33, 40])
  expect(secondsLost).toBeCloseTo(8 + 91 * 0.4 + 2 * (0.1 + 0.2 + 0.3), 1)
})

test('a shared fault adds to the overload of the standby, and a move before the fault spoils the trial', async () => {
  const secondsLost = expect.closeTo(120 * (1 - 0.7 * 0.6) + 80 * 0.4)
  expect(await play(SHARED, () => true)).toMatchObject({ secondsLost, isSpoiled: true })
})

test('a lost query is counted, and moves no user', async () => {
  const { secondsLost, answers } = await play(BURST, (second) => (second === 5 ? undefined : true))
  expect([secondsLost, answers.filter((answer) => !answer).length]).toEqual([expect.closeTo(80), 1])
})
