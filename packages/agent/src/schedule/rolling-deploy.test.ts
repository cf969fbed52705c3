import { TargetState } from '@windrose/health'
import { REFUSED, WELL, watchSites } from '../testing/watched-site.ts'

test.each([
  ['of two machines skips', 2, () => 'a', TargetState.up],
  ['of four machines skips', 4, () => 'a', TargetState.up],
  ['of ten machines waits for', 10, () => 'a', TargetState.down],
  ['of another service waits for', 2, (number) => `p${number}`, TargetState.down],
])('when the next machine stops, a restarted one in a pool %s rise', async (_, size, poolOf, state) => {
  const site = await watchSites([size], { rise: 30 }, { poolOf })
  site.origin = (number) => (number === 0 ? REFUSED : WELL)
  await site.pass(12_000)
  site.origin = (number) => (number === 1 ? REFUSED : WELL)
  await site.pass(10_000)
  expect([...site.prober.states(site.list)].slice(0, 2)).toEqual([state, TargetState.down])
  await site.prober.stop()
})
