import { TargetState } from '@windrose/health'
import { ERRING, WELL, watchSites } from './testing/watched-site.ts'

const PASSIVE = { ...WELL, isPassive: true }
const KEYS = { whenUnreliable: 'avoid', passiveWhen: { status: [[429, 429]] } }

const roleIn = ({ prober, list }) =>
  prober.passive().has(list.ids[0]) ? 'passive' : prober.states(list)[0] === TargetState.down ? 'dead' : 'active'

test('one response changes a role, but death takes "fall" and recovery "rise"', async () => {
  const world = await watchSites([1], {
    ...KEYS,
    downAfterMs: undefined,
    fastIntervalMs: undefined,
    whenUnreliable: undefined,
    jitter: 0,
  })
  const roles = []
  for (const response of [PASSIVE, WELL, PASSIVE, ERRING, ERRING, ERRING, ...Array(5).fill(PASSIVE)]) {
    world.origin = () => response
    await world.pass(5000)
    roles.push(roleIn(world))
  }
  expect(roles.join(' ')).toBe('passive active passive passive passive dead dead dead dead dead passive')
  expect(world.prober.states(world.list)[0]).toBe(TargetState.down)
  // A restart must not recall it as dead.
  expect(world.prober.memory().down).toBeUndefined()
  await world.prober.stop()
})

test('passive targets cause no more probes, handshakes, doubts or control queries than active ones', async () => {
  const costs = []
  for (const response of [WELL, PASSIVE]) {
    const world = await watchSites([3, 3], KEYS, { renewalsPerSecond: 0.1 })
    let probes = 0
    world.origin = () => ++probes && response
    const { length: connects } = await world.pass(120_000)
    const { prober, rounds } = world
    costs.push({
      probes,
      connects,
      rounds,
      doubts: prober.takeDoubts(),
      early: prober.early(),
      unreliable: prober.unreliable(),
    })
    await prober.stop()
  }
  expect(costs[1]).toEqual(costs[0])
})
