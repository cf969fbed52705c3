import { openSickFleet } from '@windrose/server/testing/sick-fleet'

const FRA = '192.0.2.1'
const FRA2 = '192.0.2.11'
const IAD = '192.0.2.2'
const SIN = '192.0.2.3'
const MANUAL = 'policy: [{ failover: { failback: manual } }]'
const PAIR = `${MANUAL}, pools: { fra: [${FRA}], iad: [${IAD}] }`
const STAYS = 'its clients stay, because failback is manual; drain the pool to move them'
let world = undefined as never
afterEach(() => world.close())

/** The check `tcp` has no `when_unreliable`, and `asking` has `avoid`. `more` are further services. */
async function open(web, { more = '', defaults = '' } = {}) {
  world = await openSickFleet(
    web,
    (text) =>
      text
        .replace(', when_unreliable: avoid', '')
        .replace('checks:\n', 'checks:\n  asking: { type: tcp, port: 81, when_unreliable: avoid }\n')
        .replace('www: web', more.includes('auto:') ? 'www: web, auto: auto' : '$&')
        .replace('services:\n', `services:\n${more}`) + defaults,
  )
}

const sicken = (...addresses) => Object.assign(world, { share: (address) => (addresses.includes(address) ? 0.25 : 0) })
const held = async () => (await world.status()).overrides.map(({ target }) => target)

test('with manual failback, an unreliable pool pages and keeps its clients, while a service with the same check moves', async () => {
  await open(PAIR, { more: `  auto: { policy: failover, checks: [tcp], pools: { fra: [${FRA}], iad: [${IAD}] } }\n` })
  const answerOf = (name) => world.answer(undefined, name)
  sicken(FRA)
  expect(await world.watch(150)).toEqual([FRA])
  expect([answerOf('auto'), await held()]).toEqual([[IAD], []])
  expect(world.notices.find(({ kind }) => kind === 'pool_unreliable')).toMatchObject({
    severity: 'page',
    text: expect.stringContaining(STAYS),
  })
  sicken()
  expect(await world.watch(300)).toEqual([FRA])
  expect([answerOf('auto'), (await world.status()).problems]).toEqual([[FRA], []])
})

test('with a written "avoid" in check_defaults, an unreliable pool loses its clients and awaits failback', async () => {
  await open(PAIR, { defaults: 'check_defaults: { when_unreliable: avoid }\n' })
  sicken(FRA)
  expect([await world.watch(150), await held()]).toEqual([[FRA, IAD], ['web/fra']])
})

test.each([
  ['has a written "avoid"', true, [FRA, IAD]],
  ['lacks the key', false, [FRA]],
])('of two checks, the one that finds the fault decides on a manual failover if it %s', async (_, isAsking, seen) => {
  await open(PAIR.replace(`[${FRA}]`, `[{ address: ${FRA}, checks: [tcp, asking] }]`))
  world.share = (address, { port }) => (address === FRA && (port === 81) === isAsking ? 0.25 : 0)
  expect(await world.watch(150)).toEqual(seen)
})

test('with manual failback, one bad machine still leaves its pool', async () => {
  await open(PAIR.replace(FRA, `${FRA}, ${FRA2}`))
  sicken(FRA)
  expect([await world.watch(100), await held()]).toEqual([[`${FRA} ${FRA2}`, FRA2], []])
})

test('an unreliable standby does not send its clients back to a pool that awaits failback', async () => {
  await open(PAIR)
  world.share = (address) => Number(address === FRA)
  expect(await world.watch(40)).toEqual([FRA, IAD])
  sicken(IAD)
  expect([await world.watch(150), await held()]).toEqual([[IAD], ['web/fra']])
})

test.each([
  ['move among its own pools', `fra: [${FRA}], sin: [${SIN}]`, [FRA, SIN]],
  ['do not leave it', `fra: [${FRA}]`, [FRA]],
])('the clients of an unreliable service that is a tier with manual failback %s', async (_, pools, seen) => {
  await open(`${MANUAL}, pools: { fra: { service: inner }, iad: [${IAD}] }`, {
    more: `  inner: { policy: failover, checks: [tcp], pools: { ${pools} } }\n`,
  })
  sicken(FRA)
  expect(await world.watch(150)).toEqual(seen)
})
