import { PromiseCoverage } from '../../coverage.ts'
import { noticesOf } from '../../evidence/notice.ts'
import { faultStep, WARM_MS } from '../../history.ts'
import { layoutOf } from '../../layout.ts'
import { play } from '../../play.ts'
import { call } from '../../world/user.ts'
import { AMS, FENCE, ORD, shopHistory, spell } from './shop.ts'

const THREE = layoutOf(['ams', 'ord', 'sin'])

test.each([3, 4, 5, 6])(
  'C2: the last vote of a stopped server brings no clients back to a silent site when the other fails %d s later',
  async (afterS) => {
    const history = shopHistory({ layout: THREE }, 25_000, () => [
      faultStep({ kind: 'stopped', at: 'ns3' }, WARM_MS + 1000),
      spell([AMS], 'off', 1),
      spell([ORD], 'erring', 1 + afterS),
    ])
    const coverage = new PromiseCoverage()
    expect((await play(history, undefined, coverage)).breach).toBeUndefined()
    expect(coverage.judged('C2 left')).toBeGreaterThan(20)
  },
)

test("A7: the alarm's page for all clients of a service ends only when those behind its fence are served too", async () => {
  const forceUp = (world) =>
    call(world, world.server('ns1'), {
      method: 'POST',
      path: 'overrides',
      body: { target: 'shop/ord', action: 'up', reason: 'test' },
    })
  const told = []
  const look = (world) =>
    told.push(noticesOf(world).flatMap(({ kind, status }) => (kind === 'answers_failing' ? status : [])))
  const history = shopHistory({ fence: FENCE, layout: THREE }, 170_000, () => [
    { atMs: WARM_MS, text: 'ord is forced up', run: forceUp },
    spell([AMS], 'off', 2, 130),
    spell([ORD], 'erring', 5, 60),
    ...[130_000, 169_000].map((afterMs) => ({ atMs: WARM_MS + afterMs, text: '', run: look })),
  ])
  // The judges of clients do not know of the override.
  expect((await play({ ...history, judges: [] })).breach).toBeUndefined()
  expect(told).toEqual([['down'], ['down', 'up']])
})

test('A7: an isolated server leaves the page of its own site open, because the others cannot reach that site', async () => {
  const told = []
  const look = (world) =>
    told.push(
      noticesOf(world).flatMap(({ kind, subject, status }) =>
        kind === 'site_down' && subject === 'ams' ? status : [],
      ),
    )
  const history = shopHistory({ layout: THREE }, 140_000, () => [
    spell([AMS], 'erring', 1, 40),
    faultStep({ kind: 'isolated', at: 'ams' }, WARM_MS + 15_000, 65_000),
    ...[79_000, 139_000].map((afterMs) => ({ atMs: WARM_MS + afterMs, text: '', run: look })),
  ])
  expect((await play(history)).breach).toBeUndefined()
  expect(told).toEqual([['down'], ['down', 'up']])
})
