import { readSavedFleet } from '@windrose/fleet'
import { openSickFleet } from '../../testing/sick-fleet.ts'

const [FRA, IAD, SIN] = ['192.0.2.1', '192.0.2.2', '192.0.2.3']
const PAIR = `pools: { fra: [${FRA}], iad: [${IAD}] }`
const THREE = `pools: { fra: [${FRA}], iad: [${IAD}], sin: [${SIN}] }`
const BOTH = `${FRA} ${IAD}`
let world = undefined as never
afterEach(() => world.close())

/** The clients near fra overload any answer that has fewer addresses than they need. `faults` have other causes. */
function crowd({ needs = 2, share = 0.5, faults = {} } = {}) {
  world.share = (address) => {
    const answer = world.answer()
    return faults[address] ?? (answer.length < needs && answer.includes(address) ? share : 0)
  }
  return world
}
const noteOf = async (kind) => (await world.status()).notes.find((one) => one.kind === kind)?.message

test('if the failures follow the clients, the two pools share them for half an hour, and a page recommends a capacity', async () => {
  world = await openSickFleet(`policy: nearest, ${THREE}`)
  expect(await crowd().watch(90)).toEqual([FRA, IAD, BOTH])
  expect([world.answer([1, 0, 2]), world.answer([2, 0, 1])]).toEqual([[FRA, IAD], [SIN]])
  const text = 'pool web/iad failed when it got the clients of web/fra, so web/fra and web/iad share their clients'
  expect(world.told()).toEqual(['pool_unreliable page down'])
  expect(world.notices[0].text).toContain(`${text}; if this is overload, set "capacity"`)
  const { unreliable } = readSavedFleet(JSON.parse(JSON.stringify(world.server.fleet.state)))
  expect(unreliable.overloads.web.pools).toEqual(['web/fra', 'web/iad'])
  expect(await crowd({ needs: 1 }).watch(1700)).toEqual([BOTH])
  expect([(await world.status()).problems, await noteOf('clients_shared')]).toEqual([[], expect.stringContaining(text)])
  expect([await world.watch(60), await noteOf('clients_shared')]).toEqual([[BOTH, FRA], undefined])
})

test('pools that overload takes down share their clients too', async () => {
  // As behind caches, the next pool fails only after the first has recovered.
  world = await openSickFleet(`policy: nearest, ${PAIR}`, (text) => text.replace('avoid', 'avoid, fall: 12'))
  await crowd({ share: 1 }).pass(120)
  expect(await world.watch(120)).toEqual([BOTH])
})

test('if two pools are not enough, a third one joins them', async () => {
  world = await openSickFleet(`policy: nearest, ${THREE}`)
  expect(await crowd({ needs: 3 }).watch(200)).toEqual([FRA, IAD, BOTH, `${BOTH} ${SIN}`])
})

test('after a fire, an overloaded neighbour shares with the last site, until the burnt one returns', async () => {
  world = await openSickFleet(`policy: nearest, ${THREE}`)
  expect(await crowd({ faults: { [FRA]: 1 } }).watch(120)).toEqual([FRA, IAD, `${IAD} ${SIN}`])
  await crowd({ needs: 1 }).pass(20)
  expect([world.answer(), world.answer([1, 0, 2])]).toEqual([[FRA], [IAD]])
})

test('a pool that goes on failing alone stops sharing, and is avoided', async () => {
  world = await openSickFleet(`policy: nearest, ${THREE}`)
  await crowd({ needs: 1, faults: { [FRA]: 1 } }).pass(20)
  const seen = await crowd({ needs: 1, faults: { [FRA]: 1, [IAD]: 0.5 } }).watch(100)
  expect(seen).toEqual([IAD, `${IAD} ${SIN}`, SIN])
})

test('a pool that fails without clients gets none', async () => {
  world = await openSickFleet(`policy: nearest, ${PAIR}`)
  await crowd({ needs: 1, faults: { [IAD]: 0.5 } }).pass(100)
  expect(await crowd({ needs: 1, faults: { [IAD]: 0.5, [FRA]: 0.2 } }).watch(120)).toEqual([FRA])
})

test.each([
  ['the tiers of failover', `policy: failover, ${PAIR}`],
  [
    'sites with a capacity',
    `policy: nearest, ${PAIR}`,
    (text) => text.replace('country: DE', 'country: DE, capacity: 9000'),
  ],
])('%s do not share, and the clients return to the first pool', async (_, web, edit = undefined) => {
  world = await openSickFleet(web, edit)
  expect(await crowd().watch(400)).toEqual([FRA, IAD, FRA])
  const [{ message }] = (await world.status()).problems.filter(({ kind }) => kind === 'pool_unreliable')
  expect(message).toContain('the failures followed them when they last moved; if this is overload, set "capacity"')
})

test('pools whose check only notes unreliable ones never share', async () => {
  world = await openSickFleet(`policy: nearest, ${PAIR}`, (text) => text.replace('avoid', 'note'))
  expect(await crowd({ share: 1 }).watch(200)).not.toContain(BOTH)
})
