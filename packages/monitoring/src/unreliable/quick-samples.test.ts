import { AUTHORIZED } from '@windrose/server/testing/control-api'
import { openSickFleet } from '@windrose/server/testing/sick-fleet'

const FRA = '192.0.2.1'
const IAD = '192.0.2.2'
const POOLS = `pools: { fra: [${FRA}], iad: [${IAD}] }`
let world = undefined as never
afterEach(() => world.close())

const sicken = (share) => Object.assign(world, { share: (address) => (address === FRA ? share : 0) })

test('clients leave a pool that fails half of its probes within 15 s, and the page waits for regular probes', async () => {
  world = await openSickFleet(`policy: failover, ${POOLS}`)
  await sicken(0.5).pass(15)
  const { problems, notes, incidents } = await world.status()
  expect([world.answer(), problems, incidents, world.told()]).toEqual([[IAD], [], [], []])
  expect(notes.map(({ message }) => message)).toContainEqual(
    expect.stringMatching(/^pool web\/fra is unreliable: .*; clients get other pools$/),
  )
  await world.pass(50)
  expect(world.told()).toEqual(['site_down page down'])
  expect(world.notices[0].text).toContain('site fra is unreliable for web')
})

test('the same holds for the endpoints of a source', async () => {
  world = await openSickFleet(`policy: failover, ${POOLS.replace(FRA, '')}`)
  const headers = { ...AUTHORIZED, 'content-type': 'application/json' }
  await world.api.call('PUT', `/api/v1/services/web/pools/fra/endpoints/${FRA}`, headers, '{}')
  await world.pass(20)
  expect(await sicken(0.5).watch(15)).toEqual([FRA, IAD])
})

test('with "quick_samples: off", clients leave at the regular pace', async () => {
  world = await openSickFleet(`policy: failover, ${POOLS}`, (text) =>
    text.replace('avoid', 'avoid, quick_samples: off'),
  )
  expect([await sicken(0.5).watch(15), await world.watch(45)]).toEqual([[FRA], [FRA, IAD]])
})

// A burst that meets three regular probes is remembered for longer than one that meets two.
describe.each([
  [0, 140],
  [1, 75],
  [2, 75],
  [3, 75],
  [4, 75],
])('a burst of errors that begins in second %d of an interval', (second, awaySeconds) => {
  test.each([
    [`moves clients for at most ${awaySeconds} s after its end`, 'failover', [FRA, IAD, FRA]],
    ['moves nobody under manual failback', '[{ failover: { failback: manual } }]', [FRA]],
  ])('%s, and tells no receiver', async (_, policy, answers) => {
    world = await openSickFleet(`policy: ${policy}, ${POOLS}`)
    await world.pass(second)
    const seen = await sicken(0.5).watch(12)
    expect(world.server.fleet.verdicts.unreliable.pools).toMatchObject([{ isEarly: true }])
    seen.push(...(await sicken(0).watch(awaySeconds)).slice(1))
    await world.pass(60)
    expect([seen, world.answer(), world.told()]).toEqual([answers, [FRA], []])
  })
})

test('under manual failback, clients leave once regular probes confirm the failures', async () => {
  world = await openSickFleet(`policy: [{ failover: { failback: manual } }], ${POOLS}`)
  expect([await sicken(0.5).watch(60), await sicken(0).watch(300)]).toEqual([[FRA, IAD], [IAD]])
})
