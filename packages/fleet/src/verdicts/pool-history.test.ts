import { TargetState } from '@windrose/health'
import { PoolHistory, poolsOfVerdicts } from './pool-history.ts'

/** It came up just now, and flaps for so long. */
const flapping = (ms, verdict = TargetState.up) => [verdict, 0, 2, 1000, ms, 0]

test('a pool settles after its flapping and three quarters of the ramp, for each family and view', () => {
  const saved = { ipv4: flapping(5000), 'ipv4 eu': flapping(9000), ipv6: flapping(0, TargetState.down) }
  const history = new PoolHistory({ 'web/fra': saved }, 100_000)
  const settlesAt = (id, kind, view) =>
    history.settlesAt(
      {
        configuration: { endpoints: [{ endpoint: { id, kind } }], health: { rampMs: 40_000 } },
        table: { health: { vantages: ['eu'] } },
      },
      0,
      view,
    )
  expect([settlesAt('web/fra/a', 'ipv4', 0), settlesAt('web/fra/a', 'name', 1)]).toEqual([135_000, 139_000])
  expect([settlesAt('web/fra/a', 'ipv6', 0), settlesAt('web/iad/a', 'ipv4', 0)]).toEqual([
    Number.POSITIVE_INFINITY,
    Number.NEGATIVE_INFINITY,
  ])
})

test('a renamed pool keeps its history, unless the new name has one, and a removed pool loses it', () => {
  const [short, long] = [{ ipv4: flapping(1000) }, { ipv4: flapping(9000) }]
  const history = new PoolHistory({ 'web/fra': long, 'web/ams': short, 'web/sin': short }, 0)
  const pools = ['muc', 'ams', 'ord'].map((siteName) => ({ siteName }))
  const former = new Map([
    ['web/muc/a', 'web/fra/a'],
    ['web/ams/b', 'web/fra/b'],
    ['web/ord/c', 'web/iad/c'],
  ])
  history.reset({ configuration: { services: [{ name: 'web', pools }] } }, former)
  expect(history.save(0, 0)).toEqual({ 'web/muc': long, 'web/ams': short })
})

test('a pool is remembered for 20 minutes and a ramp, or while one family is down', () => {
  const up = { ipv4: flapping(0) }
  const history = new PoolHistory({ 'web/fra': up, 'web/ams': { ...up, ipv6: flapping(0, TargetState.down) } }, 0)
  const keptAt = (now) => Object.keys(history.save(now, 40_000))
  expect([keptAt(1_240_000), keptAt(1_240_001)]).toEqual([['web/fra', 'web/ams'], ['web/ams']])
})

test('in a state without pools, a pool flaps for as long as all its endpoints do', () => {
  const verdicts = { 'web/fra/a': 9000, 'web/fra/b': 2000, 'web/fra/c': 5000, 'web/iad/a': 9000, 'web/iad/b': 0 }
  const pools = poolsOfVerdicts(Object.fromEntries(Object.entries(verdicts).map(([id, ms]) => [id, flapping(ms)])))
  expect(pools).toEqual({ 'web/fra': { ipv4: flapping(2000), ipv6: flapping(2000) } })
})
