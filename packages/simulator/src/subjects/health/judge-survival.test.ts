import { beginHistory, faultStep } from '../../history.ts'
import { layoutOf } from '../../layout.ts'
import { play } from '../../play.ts'
import { ALL_STORES, addLoss } from './judge-survival.ts'

test('a loss is not blamed for a dead address that some answers had before it', async () => {
  const history = beginHistory(1, layoutOf(['ams', 'ord', 'sin'], { stores: ['cloud'], isSigned: false }), 0)
  const { settings, steps } = history
  // ns3 sees both endpoints of cdn down, and answers with either.
  settings.services.cdn = { policy: 'weighted', answers: 1, checks: ['tcp'], pools: { ams: ['10.1.0.1', '10.1.0.2'] } }
  settings.services.local = { policy: 'all', checks: ['tcp'], pools: { sin: ['10.3.0.1'] } }
  settings.zone.steer.cdn = 'cdn'
  steps.push(faultStep({ kind: 'isolated', at: 'sin' }, 15_000), faultStep({ kind: 'sick', at: '10.1.0.2' }, 15_000))
  addLoss(history, 'ns3', ALL_STORES)
  expect((await play(history)).breach).toBeUndefined()
})
