import { upgradeState } from '@windrose/migrations'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { readSavedFleet } from '../state/read-saved-fleet.ts'
import { passTogether, TestServer } from '../testing/fleet.ts'

const siteOf = (server) => server.answeredSite()

const restarted = (server, change = {}) =>
  new TestServer('ns1', [], {
    saved: readSavedFleet(
      upgradeState('state.json', 1, JSON.parse(JSON.stringify({ ...server.fleet.state, ...change }))),
    ),
  })

async function play(server, ...rounds) {
  for (const round of rounds) {
    server.see(...round.split(' '))
    await server.pass(2)
  }
  return server
}

test.each([
  ['this release', {}],
  ['a release that saved no pools', { pools: undefined }],
])('a pool that keeps failing is still avoided after a restart from the state of %s', async (_, change) => {
  const server = restarted(
    await play(new TestServer('ns1', []), 'up up', 'down up', 'up up', 'down up', 'up up'),
    change,
  )
  server.see('up', 'up')
  expect(siteOf(server)).toBe('iad')
  await server.pass(16)
  expect(siteOf(server)).toBe('fra')
})

test('a pool that has been up for 20 minutes takes no room in the state', async () => {
  const server = await play(new TestServer('ns1', []), 'up up', 'down up', 'up up')
  expect(Object.keys(server.fleet.state.pools)).toEqual(['web/fra'])
  await server.pass(1200)
  expect(server.fleet.state.pools).toEqual({})
})

async function withBurntSite() {
  const server = await play(new TestServer('ns1', []), 'up up')
  server.silent = ['fra']
  return play(server, 'down up', 'down up', 'down up', 'down up', 'down down')
}

test('clients of an overloaded site are not sent to one that burnt before, also after a restart', async () => {
  const server = await withBurntSite()
  expect([siteOf(server), siteOf(restarted(server))]).toEqual(['iad', 'iad'])
})

test('during an outage a site that gives a sign of life returns, and leaves again only after 30 s of silence', async () => {
  const server = await withBurntSite()
  server.silent = []
  await server.pass(2)
  expect(siteOf(server)).toBe('fra')
  server.silent = ['fra']
  await server.pass(30)
  expect(siteOf(server)).toBe('fra')
  await server.pass(2)
  expect(siteOf(server)).toBe('iad')
})

test('clients do not return to a burnt site when the health page of the survivor fails a moment later', async () => {
  const server = await play(new TestServer('ns1', []), 'up up')
  server.silent = ['fra']
  await play(server, 'down up')
  for (let round = 0; round < 20; round++) expect(siteOf(await play(server, 'down down'))).toBe('iad')
})

test('clients do not return to a burnt site when the survivor falls silent later', async () => {
  const server = await withBurntSite()
  server.silent = ['fra', 'iad']
  await server.pass(60)
  expect(siteOf(server)).toBe('iad')
})

test('clients stay at their site when a firewall closes all health ports within one check time', async () => {
  const server = await play(new TestServer('ns1', []), 'up up')
  server.silent = ['fra', 'iad']
  await play(server, 'down up', 'down down')
  await server.pass(60)
  expect(siteOf(server)).toBe('fra')
})

test('a server that cannot probe learns from another that an address has failed every probe', async () => {
  const memory = new SharedMemory()
  const [blind, other] = ['ns1', 'ns2'].map((name) => new TestServer(name, [memory]))
  other.see('up', 'none')
  await passTogether(14, blind, other)
  other.see('down', 'none')
  await passTogether(4, blind, other)
  expect([blind.verdicts(), siteOf(blind)]).toEqual(['down unknown', 'fra'])
})
