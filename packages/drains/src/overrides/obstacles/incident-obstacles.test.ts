import { formatIncident, statusHeadline } from '@windrose/messages'
import { openSickFleet } from '@windrose/server/testing/sick-fleet'
import { offerDrains } from '../../../../dashboard/src/now/offer-drains.ts'
import { serviceHeadline } from '../../../../dashboard/src/service/headline.ts'

jest.setTimeout(300_000)

const FRA = '192.0.2.1'
const IAD = '192.0.2.2'
const SIN = '192.0.2.3'
const IAD_2 = '192.0.2.4'
let world: Awaited<ReturnType<typeof openSickFleet>>
afterEach(() => world.close())

async function open(pools, edit = (config) => config) {
  const withoutMoves = (config) => edit(config.replace('when_unreliable: avoid', 'when_unreliable: note'))
  world = await openSickFleet(`policy: nearest, pools: { fra: [${FRA}], ${pools} }`, withoutMoves)
}

async function fail(...addresses) {
  world.share = (address) => Number(addresses.includes(address))
  await world.pass(14)
}

/** Afterwards the addresses pass their checks, and flap. */
async function wobble(addresses, dead = []) {
  for (let i = 0; i < 3; i++) {
    await fail(...addresses, ...dead)
    await fail(...dead)
  }
}

async function look() {
  const status = await world.status()
  const offers = status.incidents.flatMap((incident) => offerDrains(incident, status))
  const web = (await world.api.get('/api/v1/services/web')).json()
  return {
    ...statusHeadline(status),
    status,
    below: serviceHeadline(web, String).heading,
    offers: offers.map(({ target }) => target),
  }
}

test('a flapping site is called down only while it is, and no drain is offered once it carries the clients of a failed one', async () => {
  await open(`iad: [${IAD}]`)
  await wobble([IAD])
  expect(world.answer([1, 0])).toEqual([FRA])
  expect(await look()).toMatchObject({
    heading: expect.stringMatching(/^iad is flapping for web/),
    lead: expect.stringContaining('iad passes its checks now'),
    below: 'web is served from fra, and not from iad because of flapping.',
    offers: ['web/iad'],
  })
  await fail(IAD)
  expect(await look()).toMatchObject({ heading: expect.stringMatching(/^iad is down/), offers: ['site:iad'] })
  await fail(FRA)
  expect(world.answer()).toEqual([IAD])
  const { heading, below, offers, status } = await look()
  expect(below).toBe('web is served from iad.')
  expect(heading).toMatch(/^fra is down; iad is flapping for web/)
  expect(offers).toEqual(['site:fra'])
  expect(status.drainObstacles).toEqual([
    { site: 'iad', service: 'web', kind: 'serving', message: 'it serves clients of web' },
  ])
  expect(formatIncident(status.incidents.find(({ site }) => site === 'iad'))).toMatch(/^site iad is flapping for web/)
})

test('no drain is offered for either of two flapping sites that share the clients of a failed one', async () => {
  await open(`iad: [${IAD}], sin: [${SIN}]`)
  await wobble([IAD, SIN], [FRA])
  expect([world.answer([0, 1, 2]), world.answer([0, 2, 1])]).toEqual([[IAD], [SIN]])
  expect(await look()).toMatchObject({
    heading: expect.stringMatching(/^fra is down; (iad and Singapore|Singapore and iad) are flapping for web/),
    offers: ['site:fra'],
  })
})

test('no drain is offered for the flapping pool of a nested service that carries the clients of a failed site', async () => {
  const inner = `services:\n  inner: { policy: all, checks: [tcp], pools: { iad: [${IAD}] } }\n`
  await open('iad: { service: inner }', (config) => config.replace('services:\n', inner))
  await wobble([IAD], [FRA])
  const { heading, offers } = await look()
  expect(heading).toMatch(/iad is flapping for (inner and web|web and inner)/)
  expect(offers).toEqual(['site:fra'])
})

test('the drain of a pool with too few healthy endpoints is offered only while its clients have a better one', async () => {
  await open(`iad: { min_healthy: 2, endpoints: [${IAD}, ${IAD_2}] }`)
  await fail(IAD_2)
  expect((await look()).offers).toEqual(['web/iad'])
  await fail(IAD_2, FRA)
  expect(world.answer()).toEqual([IAD])
  expect((await look()).offers).toEqual(['site:fra'])
})

test('no drain is offered while clients have no healthy address', async () => {
  await open(`iad: [${IAD}]`)
  await fail(FRA, IAD)
  const { offers, status } = await look()
  expect(offers).toEqual([])
  expect(status.drainObstacles.map(({ message }) => message)).toEqual(
    Array(2).fill('clients of web have no healthy address'),
  )
})

test('a healthy service at the same site is no obstacle to the drain of a failed pool', async () => {
  const withPlain = (config) =>
    config
      .replace('services:\n', 'services:\n  plain: { policy: all, pools: { fra: [192.0.2.9] } }\n')
      .replace('www: web', 'www: web, plain: plain')
  await open(`iad: [${IAD}]`, withPlain)
  await fail(FRA)
  const { offers, status } = await look()
  expect([offers, status.drainObstacles]).toEqual([['web/fra'], undefined])
})
