import { beginHistory, faultStep } from '../../history.ts'
import { layoutOf } from '../../layout.ts'
import { play } from '../../play.ts'
import { ask } from '../../world/user.ts'

const AMS = '10.1.0.1'
const ORD = '10.2.0.1'

test('the failure that a returning server reports counts once a rise at the fast interval is over', async () => {
  const history = beginHistory(1, layoutOf(['ams', 'ord'], { stores: ['cloud'], isSigned: false }), 0)
  const { settings, steps, judges } = history
  settings.checks.own = { type: 'tcp', port: 80, interval: '5s', fast_interval: '1s', timeout: '2s', rise: 5 }
  settings.services.www = { policy: 'all', checks: ['own'], pools: { ams: [AMS], ord: [ORD] } }
  settings.zone.steer.www = 'www'
  steps.push(faultStep({ kind: 'isolated', at: 'ams' }, 15_000, 25_000))
  steps.push(faultStep({ kind: 'edge', at: 'ord' }, 40_000))
  let fellAt: number | undefined
  judges.push((world) => {
    if (world.timeline.now > 10_000 && !ask(world, world.server('ns2'), 'www').addresses.includes(ORD))
      fellAt ??= world.timeline.now
  })
  expect((await play({ ...history, endMs: 80_000 })).breach).toBeUndefined()
  expect(fellAt).toBeLessThan(70_000)
})
