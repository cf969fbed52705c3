import { readSavedFleet } from '@windrose/fleet'
import { openSickFleet } from '@windrose/server/testing/sick-fleet'

const FRA = '192.0.2.1'
const IAD = '192.0.2.2'
const SIN = '192.0.2.3'
const PAIR = `pools: { fra: [${FRA}], iad: [${IAD}] }`
const THREE = `pools: { fra: [${FRA}], iad: [${IAD}], sin: [${SIN}] }`
const BOTH = `${FRA} ${IAD}`
let world = undefined as never
afterEach(() => world.close())

/** The clients near fra overload any answer that has fewer addresses than they need. `faults` have other causes. */
function crowd({ needs = 2, share = 0.5, faults = {} } = {}) {
  const idleAt = new Map()
  world.share = (address) => {
    const answer = world.answer()
    const now = world.server.fleet.clock.now()
    if (!answer.includes(address)) idleAt.set(address, now)
    // Behind caches, the clients take some time to arrive.
    const isLoaded = now - (idleAt.get(address) ?? 0) >= 12_000
    return faults[address] ?? (answer.length < needs && isLoaded ? share : 0)
  }
  return world
}
const noteOf = async (kind) => (await world.status()).notes.find((note) => note.kind === kind)?.message

test('an overloaded pool sheds half of its clients, for longer after each relapse, and with a page after the second', async () => {
  world = await openSickFleet(`policy: nearest, ${THREE}`)
  expect(await crowd().watch(300)).toEqual([FRA, BOTH, FRA, BOTH])
  expect([world.answer([1, 0, 2]), world.answer([2, 0, 1]), world.told()]).toEqual([[IAD], [SIN], []])
  const text = 'pool web/fra had errors under its full load, so web/fra and web/iad share their clients'
  expect(await noteOf('clients_shared')).toContain(text)
  expect(await world.watch(300)).toEqual([BOTH, FRA, BOTH])
  const page = world.notices.find(({ kind }) => kind === 'pool_unreliable')
  expect(page.text).toContain(`${text}; if this is overload, set "capacity"`)
  expect(await crowd({ needs: 1 }).watch(600)).toEqual([BOTH])
  const { problems, endpoints } = await world.status()
  expect(problems).toMatchObject([{ level: 'warn', message: expect.stringContaining(text) }])
  expect(endpoints[0].reason).toBe('its pool was unreliable, and sheds 50 % of its clients')
  expect([await world.watch(300), (await world.status()).problems]).toEqual([[BOTH, FRA], []])
})

test('a deploy of a pool that sheds clients is refused, unless the pool goes on failing', async () => {
  world = await openSickFleet(`policy: nearest, ${PAIR}`)
  const deploy = () =>
    world.api.post('/api/v1/deploys', { target: 'web/fra', reason: 'x', refuseOverload: true, dryRun: true })
  await crowd().pass(60)
  expect((await deploy()).json().detail).toContain('share an overload: web/fra had errors under its full load')
  world.share = (address) => (address === FRA ? 0.2 : world.answer().includes(FRA) ? 0 : 0.5)
  await world.pass(240)
  expect([world.answer().join(' '), (await deploy()).json().detail]).toEqual([BOTH, undefined])
})

test('a note tells for how long clients stay away after a relapse, and a drain of the pool ends the wait', async () => {
  world = await openSickFleet(`policy: failover, ${PAIR}`)
  expect(await crowd({ faults: { [IAD]: 0 } }).watch(340)).toEqual([FRA, IAD, FRA, IAD])
  expect(await noteOf('unreliable')).toMatch(/^pool web\/fra failed again when its clients returned, .* up to \d min$/)
  await world.api.post('/api/v1/overrides', { target: 'web/fra', action: 'drain', reason: 'x', for: '10s' })
  expect(await crowd({ needs: 1 }).watch(20)).toEqual([IAD, FRA])
})

test('a substitute that works gets no quick samples, which could trip its rate limit', async () => {
  world = await openSickFleet(`policy: nearest, ${PAIR}`)
  let probes = 0
  world.share = (address) => {
    probes += Number(address === IAD)
    return address === FRA ? 0.3 : 0
  }
  expect(await world.watch(100)).toEqual([FRA, BOTH, IAD])
  expect(probes).toBeLessThanOrEqual(3 * 21)
})

test('bursts at two sites in a row page nobody, and move their clients only for some minutes', async () => {
  world = await openSickFleet(`policy: nearest, ${THREE}`)
  for (const site of [FRA, IAD]) {
    await crowd({ needs: 1, faults: { [site]: 0.5 } }).pass(12)
    await crowd({ needs: 1 }).pass(20)
  }
  await world.pass(180)
  expect([world.answer(), world.answer([1, 0, 2]), world.told()]).toEqual([[FRA], [IAD], []])
})

test('if the pool that takes shed clients dies, a later tier does not serve beside the first', async () => {
  world = await openSickFleet(`policy: [{ failover: [[fra, iad], sin] }, nearest], ${THREE}`)
  expect(await crowd().watch(30)).toEqual([FRA, BOTH])
  expect(await crowd({ needs: 1, faults: { [IAD]: 1 } }).watch(30)).toEqual([BOTH, FRA])
})

test('if the pool that took the clients of a sick one dies, they get a clean pool', async () => {
  world = await openSickFleet(`policy: nearest, ttl: 300s, ${THREE}`)
  await crowd({ needs: 1, faults: { [FRA]: 0.5 } }).pass(25)
  await crowd({ needs: 1, faults: { [FRA]: 0.5, [IAD]: 1 } }).pass(25)
  expect(await world.watch(60)).toEqual([SIN])
})

test('the sharing goes on while only one family of the burnt pool is lost', async () => {
  const pools = THREE.replace(FRA, `${FRA}, "2001:db8::1"`)
  world = await openSickFleet(`policy: nearest, missing_family: next_site, ${pools}`)
  expect(await crowd({ faults: { [FRA]: 1 } }).watch(90)).toEqual([FRA, IAD, `${IAD} ${SIN}`])
})

test('pools that overload takes down share their clients too', async () => {
  world = await openSickFleet(`policy: nearest, ${PAIR}`)
  await crowd({ share: 1 }).pass(240)
  expect(await world.watch(120)).toEqual([BOTH])
  await world.pass(500)
  const { unreliable } = readSavedFleet(JSON.parse(JSON.stringify(world.server.fleet.state)))
  expect(unreliable.overloads.web).toMatchObject({ pools: ['web/fra', 'web/iad'], isLasting: true })
})

test('a pool that loses its machines one by one has one outage, which starts no sharing', async () => {
  const machines = ['192.0.2.11', '192.0.2.12', '192.0.2.13']
  world = await openSickFleet(
    `policy: nearest, pools: { fra: [${FRA}], iad: { endpoints: [${machines}], min_healthy: 3 }, sin: [${SIN}] }`,
  )
  const fail = async (addresses, seconds) => {
    world.share = (address) => Number(addresses.includes(address))
    await world.pass(seconds)
  }
  // Restarts keep the clients away from fra, although it is up.
  for (let i = 0; i < 5; i++) {
    await fail([FRA], 12)
    await fail([], 14)
  }
  await fail(machines.slice(0, 1), 15)
  await fail(machines.slice(0, 2), 12)
  const { unreliable } = readSavedFleet(JSON.parse(JSON.stringify(world.server.fleet.state)))
  expect(unreliable.overloads.web).toMatchObject({ taker: 'web/iad', isSuspected: true, pools: [] })
})

test('after a fire, an overloaded neighbour shares with the last site, until the burnt one returns', async () => {
  world = await openSickFleet(`policy: nearest, ${THREE}`)
  expect(await crowd({ faults: { [FRA]: 1 } }).watch(330)).toEqual([FRA, IAD, `${IAD} ${SIN}`, IAD, `${IAD} ${SIN}`])
  await crowd({ needs: 1 }).pass(20)
  expect([world.answer(), world.answer([1, 0, 2])]).toEqual([[FRA], [IAD]])
})

test('a pool that goes on failing alone stops sharing, and is avoided', async () => {
  world = await openSickFleet(`policy: nearest, ${THREE}`)
  await crowd({ needs: 1, faults: { [FRA]: 1 } }).pass(20)
  const seen = await crowd({ needs: 1, faults: { [FRA]: 1, [IAD]: 0.5 } }).watch(100)
  expect(seen).toEqual([IAD, `${IAD} ${SIN}`, SIN])
  // A burst at its refuge is no reason to return to it.
  await crowd({ needs: 1, faults: { [FRA]: 1, [IAD]: 0.5, [SIN]: 0.5 } }).pass(12)
  expect((await crowd({ needs: 1, faults: { [FRA]: 1, [IAD]: 0.5 } }).watch(120)).at(-1)).toBe(SIN)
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
  expect(await crowd({ faults: { [FRA]: 0.2 } }).watch(330)).toEqual([FRA, IAD, FRA, IAD, FRA])
  const [{ message }] = (await world.status()).problems.filter(({ kind }) => kind === 'pool_unreliable')
  expect(message).toContain('the failures followed them when they last moved; if this is overload, set "capacity"')
})

test('pools whose check only notes unreliable ones never share', async () => {
  world = await openSickFleet(`policy: nearest, ${PAIR}`, (text) => text.replace('avoid', 'note'))
  expect(await crowd({ share: 1 }).watch(200)).not.toContain(BOTH)
})
