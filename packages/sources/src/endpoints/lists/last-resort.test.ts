import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { decide, UNPLACED, Verdict } from '@windrose/steering'
import { TestClock } from '../../../../system/src/testing/test-clock.ts'

let clock: TestClock
let server: ServerFixture
afterEach(() => server.close())

const OLD = '198.51.100.1'
const NEW = '198.51.100.2'
const IAD = '192.0.2.2'
const EMPTY_FRA = CONFIG.replace('fra: [192.0.2.1, "2001:db8::1"]', 'fra: []')
const fencedTo = (site) =>
  EMPTY_FRA.replace(
    '{ failover: [fra, iad] }',
    `{ geo: { areas: { "country:DE": { sites: [${site}], fence: on }, default: [] } } }, nearest`,
  )

function list(addresses: string[], forMs?: number) {
  const lists = new Map([['web', addresses.map((address) => ({ address }))]])
  return server.sources.replace({ source: 'asg', site: 'fra', author: 'me', lists, forMs })
}

async function report(addresses: string[], verdict: Verdict) {
  for (const address of addresses) await server.report(address, verdict)
  await clock.advance(1000)
}

async function start(config: string, addresses: string[], forMs?: number) {
  clock = new TestClock()
  server = await openFixture(config, { clock })
  await list(addresses, forMs)
  await report(addresses, Verdict.up)
}

async function drain(target) {
  const made = [{ id: target.site, action: 'drain', target, author: '', reason: '', createdAt: clock.wallMs() }]
  await server.fleet.change(server.fleet.overrides, { made })
  await clock.advance(1000)
}

const served = () => server.sources.registry.current.map(({ address }) => address).sort()

function answered() {
  const { configuration, table } = server.fleet.endpointIndex
  const { variants } = decide(configuration.services[0], 'ipv4', UNPLACED, table.health)
  return [...new Set(variants.flatMap(({ endpoints }) => endpoints.map(({ label }) => label)))].sort()
}

test.each([
  ['198.51.100.1', '2001:db8::1', '192.0.2.1'],
  ['2001:db8::9', '192.0.2.1', '2001:db8::1'],
])('lapsed %s is a last resort while only the other address family is up', async (address, otherFamily, sameFamily) => {
  await start(CONFIG, [address], 10_000)
  await report([otherFamily], Verdict.up)
  await clock.advance(12_000)
  expect(server.sources.registry.current).toMatchObject([{ address }])
  await server.report(sameFamily, Verdict.up)
  await clock.advance(1000)
  expect(server.sources.registry.current).toEqual([])
})

test.each([
  ['goes if all clients may use the other site', EMPTY_FRA, []],
  ['goes if only the other site is fenced', fencedTo('iad'), []],
  ['stays for clients behind a fence', fencedTo('fra'), [OLD]],
  ['stays for a name of its pool alone', EMPTY_FRA.replace('www: web', 'www: web/fra'), [OLD]],
  [
    'stays although on_all_down has a healthy service',
    fencedTo('fra').replace('checks: [tcp]', '$&\n    on_all_down: plain'),
    [OLD],
  ],
])('while another site is up, a lapsed endpoint %s', async (_, config, left) => {
  await start(config, [OLD], 10_000)
  await report([IAD], Verdict.up)
  await clock.advance(12_000)
  expect(served()).toEqual(left)
})

test('a drain of the last listed endpoint calls in a lapsed one, unless that is drained too', async () => {
  await start(EMPTY_FRA, [OLD], 10_000)
  await report([IAD], Verdict.up)
  await clock.advance(12_000)
  await drain({ kind: 'site', site: 'iad' })
  expect(answered()).toEqual([OLD])
  await drain({ kind: 'site', site: 'fra' })
  expect(served()).toEqual([])
})

test('a drained endpoint does not end the grace period of the one that it replaces', async () => {
  await start(EMPTY_FRA, [OLD])
  await list([NEW])
  await drain({ kind: 'endpoint', service: 'web', site: 'fra', endpoint: NEW })
  await report([NEW, IAD], Verdict.up)
  expect(answered()).toEqual([OLD])
})

test('an endpoint in its grace period outlasts a failure of less than five minutes, and not a longer one', async () => {
  await start(`${EMPTY_FRA}sources: { grace: 1h }`, [OLD])
  await list([])
  await report([OLD], Verdict.down)
  await clock.advance(290_000)
  await report([OLD], Verdict.up)
  expect(answered()).toEqual([OLD])
  await report([OLD], Verdict.down)
  await clock.advance(200_000)
  await list([])
  await clock.advance(170_000)
  expect(served()).toEqual([])
})

test('dropped machines that are shut down in their grace period do not fail their pool over', async () => {
  const dropped = [3, 4, 5].map((host) => `198.51.100.${host}`)
  await start(EMPTY_FRA, [OLD, ...dropped])
  await report([IAD], Verdict.up)
  await list([OLD])
  await report(dropped, Verdict.down)
  expect([served().length, answered()]).toEqual([4, [OLD]])
})

test('a dropped endpoint leaves at once if the one that stays is flapping, but up', async () => {
  await start(EMPTY_FRA, [OLD, NEW])
  for (const verdict of [Verdict.down, Verdict.up, Verdict.down, Verdict.up]) await report([NEW], verdict)
  await list([NEW])
  expect(served()).toEqual([NEW])
})

test('a dropped endpoint is not replaced by one of the other address family', async () => {
  await start(EMPTY_FRA, [OLD, '2001:db8::9'])
  await report([IAD], Verdict.up)
  await list(['2001:db8::9'])
  expect(served()).toEqual([OLD, '2001:db8::9'])
})
