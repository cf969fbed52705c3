import { readSavedFleet } from '@windrose/fleet'
import { openSickFleet } from '@windrose/server/testing/sick-fleet'

const A = '192.0.2.11'
const B = '192.0.2.12'
const C = '192.0.2.13'
const IAD = '192.0.2.2'
let world = undefined as never
afterEach(() => world.close())

async function open(fra, shares, edit = undefined) {
  world = await openSickFleet(`policy: failover, pools: { fra: ${fra}, iad: [${IAD}] }`, edit)
  return sicken(shares)
}
const sicken = (shares) => Object.assign(world, { share: (address) => shares[address] ?? 0 })

test('a bad machine of a pair leaves the answers with a ticket, and returns after its repair', async () => {
  await open(`[${A}, ${B}]`, { [A]: 0.5 })
  expect(await world.watch(15)).toEqual([`${A} ${B}`, B])
  await world.pass(120)
  const { problems, notes, endpoints } = await world.status()
  expect(endpoints[0].reason).toMatch(/; left out of the answers$/)
  expect([problems, world.told()]).toEqual([[], ['endpoint_unreliable ticket down']])
  expect(notes.find(({ kind }) => kind === 'endpoint_unreliable').message).toMatch(
    /^endpoint web\/fra\/192.0.2.11 is unreliable: about \d+ % of its probes failed recently; clients get the rest of the pool$/,
  )
  const { unreliable } = readSavedFleet(JSON.parse(JSON.stringify(world.server.fleet.state)))
  expect(unreliable.moves).toMatchObject({ [`web/fra/${A}`]: { to: 1 } })
  expect(await sicken({}).watch(290)).toEqual([B, `${A} ${B}`])
  expect(world.told().at(-1)).toBe('endpoint_unreliable ticket up')
})

test('a bad machine that is forced up does not get the clients of its good neighbour', async () => {
  await open(`[{ address: ${A}, weight: 9 }, ${B}]`, { [A]: 0.5 })
  expect(await world.watch(20)).toEqual([`${A} ${B}`, IAD])
  await world.api.post('/api/v1/overrides', { target: `web/fra/${A}`, action: 'up', reason: 'x' })
  await world.pass(3)
  expect(await world.watch(10)).toEqual([`${A} ${B}`])
})

test('a burst at one machine makes no ticket', async () => {
  await open(`[${A}, ${B}]`, { [A]: 0.5 })
  await world.pass(12)
  expect([await sicken({}).watch(130), world.told()]).toEqual([[B, `${A} ${B}`], []])
})

test('without the key, a bad machine stays in the answers', async () => {
  await open(`[${A}, ${B}]`, { [A]: 0.4 }, (text) => text.replace('avoid', 'note'))
  expect(await world.watch(90)).toEqual([`${A} ${B}`])
})

test.each([
  ['the survivor of a pair', `[${A}, ${B}]`, { [A]: 0.5, [B]: 1 }],
  [
    'the machine with most of the weight',
    `[{ address: ${A}, weight: 95 }, { address: ${B}, weight: 5 }]`,
    { [A]: 0.5 },
  ],
  ['two machines of three', `[${A}, ${B}, ${C}]`, { [A]: 0.5, [B]: 0.5 }],
])('if %s fails half of its probes, the pool is left and paged', async (_, fra, shares) => {
  await open(fra, shares)
  await world.pass(90)
  expect([world.answer(), world.told()[0]]).toEqual([[IAD], 'site_down page down'])
})

test('a bad machine stays if its pool would fall below min_healthy', async () => {
  await open(`{ endpoints: [${A}, ${B}], min_healthy: 2 }`, { [A]: 0.4 })
  expect(await world.watch(60)).toEqual([`${A} ${B}`])
})

test('a machine does not leave while its neighbour fails nearly as much', async () => {
  await open(`[${A}, ${B}]`, { [A]: 0.5, [B]: 0.35, [IAD]: 1 })
  expect(await world.watch(90)).toEqual([`${A} ${B}`])
})

test('after a burst, a machine returns as soon as its neighbour fails under the load', async () => {
  await open(`[${A}, ${B}]`, { [A]: 0.5, [IAD]: 1 })
  expect(await world.watch(15)).toEqual([`${A} ${B}`, B])
  world.share = (address) => (address === IAD ? 1 : world.answer().join() === address ? 0.3 : 0)
  expect([await world.watch(20), await world.watch(100)]).toEqual([[B, `${A} ${B}`], [`${A} ${B}`]])
})

test('two bad machines of four both leave', async () => {
  await open(`[${A}, ${B}, ${C}, 192.0.2.14]`, { [A]: 0.4, [B]: 0.4 })
  expect((await world.watch(20)).at(-1)).toBe(`${C} 192.0.2.14`)
})

test('while a neighbour restarts, the bad machine of three serves again, and no client changes its site', async () => {
  await open(`[${A}, ${B}, ${C}]`, { [A]: 0.4 })
  await world.pass(60)
  expect(await sicken({ [A]: 0.4, [B]: 1 }).watch(12)).toEqual([`${B} ${C}`, `${A} ${C}`])
  expect((await sicken({ [A]: 0.4 }).watch(40)).at(-1)).toBe(`${B} ${C}`)
})

test('the restart of the only good machine moves the clients meanwhile, and pages nobody', async () => {
  await open(`[${A}, ${B}]`, { [A]: 0.4 })
  await world.pass(60)
  expect((await sicken({ [A]: 0.4, [B]: 1 }).watch(12)).at(-1)).toBe(IAD)
  expect((await sicken({ [A]: 0.4 }).watch(60)).at(-1)).toBe(B)
  expect(world.told().filter((message) => message.includes('page'))).toEqual([])
})

test('a second bad machine that the pool cannot spare does not bring the first one back', async () => {
  const D = '192.0.2.14'
  const E = '192.0.2.15'
  await open(`{ endpoints: [${[A, B, C, D, E]}], min_healthy: 4 }`, { [A]: 0.5 })
  await world.pass(30)
  expect(await sicken({ [A]: 0.5, [B]: 0.3 }).watch(60)).toEqual([[B, C, D, E].join(' ')])
  expect(world.server.fleet.verdicts.unreliable.endpoints.size).toBe(2)
})

test('the deploy of the only good machine pages nobody, and causes no manual failover', async () => {
  await open(`[${A}, ${B}]`, { [A]: 0.3 }, (text) => text.replace('failover,', '[{ failover: { failback: manual } }],'))
  await world.pass(90)
  const { fleet } = world.server
  const target = { kind: 'endpoint', service: 'web', site: 'fra', endpoint: B }
  await fleet.override({
    id: 'deploy',
    target,
    action: 'drain',
    reason: '',
    author: 'ci',
    createdAt: fleet.clock.timeMs(),
  })
  expect(await world.watch(60)).toEqual([A])
  await fleet.clear({ id: 'deploy', by: 'ci', at: fleet.clock.timeMs() })
  expect([(await world.watch(20)).at(-1), world.told().filter((message) => message.includes('page'))]).toEqual([B, []])
})
