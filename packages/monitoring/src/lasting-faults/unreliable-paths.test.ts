import { statusHeadline } from '@windrose/messages'
import { AUTHORIZED } from '@windrose/server/testing/control-api'
import { openSickFleet } from '@windrose/server/testing/sick-fleet'

const FRA = '192.0.2.1'
const IAD = '192.0.2.2'
let world = undefined as never
afterEach(() => world.close())

/** The server stands at fra. A quarter of the probes from iad to there fail. */
async function open(agents) {
  world = await openSickFleet(`policy: failover, pools: { fra: [${FRA}], iad: [${IAD}] }`, undefined, agents)
  world.share = (address, _, from) => (address === FRA && from === 'iad' ? 0.25 : 0)
}

test('a path that fails for one of two vantages moves nobody, and is one ticket until it is repaired', async () => {
  await open(['iad'])
  expect([await world.watch(180), world.told()]).toEqual([[FRA], ['path_unreliable ticket down']])
  expect(world.notices[0].text).toContain(
    `the path between fra and iad is unreliable: probes keep failing or stalling for web/fra/${FRA} from iad`,
  )
  expect(statusHeadline({ ...(await world.status()), ready: true }).heading).toBe(
    'The path between two locations is unreliable.',
  )
  world.share = () => 0
  await world.pass(300)
  expect(world.told()).toEqual(['path_unreliable ticket down', 'path_unreliable ticket up'])
})

test.each([
  ['its own site', 'iad', IAD, `the path from vantage iad to its own site is unreliable`],
  ['a site that is named like no vantage', 'probe', IAD, `the path from vantage probe to site iad is unreliable`],
])('the ticket about the path from a vantage to %s says which end is which', async (_, vantage, lossy, text) => {
  await open([vantage])
  world.share = (address, _, from) => (address === lossy && from === vantage ? 0.25 : 0)
  await world.pass(180)
  expect(world.told()).toEqual(['path_unreliable ticket down'])
  expect(world.notices[0].text).toContain(text)
})

test('a vantage that two others outvote makes no ticket about its path', async () => {
  await open(['iad', 'sin'])
  expect([await world.watch(180), world.told()]).toEqual([[FRA], []])
})

test('the failures of a drained pool make no ticket about a path', async () => {
  await open(['iad'])
  const body = JSON.stringify({ target: 'web/fra', action: 'drain', reason: 'repairs', for: '1h' })
  const headers = { ...AUTHORIZED, 'content-type': 'application/json' }
  const called = world.api.call('POST', '/api/v1/overrides', headers, body)
  await world.pass(180)
  expect([(await called).statusCode < 300, world.answer(), world.told()]).toEqual([true, [IAD], []])
})
