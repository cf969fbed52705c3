import { createTable, indexEndpoints } from '@windrose/fleet'
import { formatIncident } from '@windrose/messages'
import type { Override } from '@windrose/overrides'
import { configurationFor, EPOCH, passTogether, TestServer } from '../../../../fleet/src/testing/fleet.ts'
import { SharedMemory } from '../../../../store/src/testing/memory-store.ts'
import { type Incident, toIncidentBody } from '../incident.ts'
import { stepIncidents } from '../step-incidents.ts'
import { IncidentInputsReader } from './incident-inputs.ts'

/** fra is down; the function returns the incidents at the moment. */
async function loseFra(): Promise<{ readonly server: TestServer; readonly poll: () => readonly Incident[] }> {
  const server = new TestServer('ns1', [])
  const inputs = new IncidentInputsReader(server.fleet, 'ns1/ns1')
  let incidents: readonly Incident[] = []
  const poll = () => {
    incidents = stepIncidents(incidents, { ...inputs.poll(), moves: new Map() })
    return incidents
  }
  server.see('up', 'up')
  await server.pass(10)
  expect(poll()).toEqual([])
  server.see('down', 'up')
  expect(poll()).toMatchObject([{ site: 'fra', upAt: undefined }])
  return { server, poll }
}

const FORCED: Override = {
  id: 'o1',
  target: { kind: 'site', site: 'fra' },
  action: 'down',
  reason: 'no power',
  author: 'alice',
  createdAt: EPOCH,
}

test('a site that is down is not up again because an operator forces it down', async () => {
  const { server, poll } = await loseFra()
  await server.fleet.override(FORCED)
  expect(poll()).toMatchObject([{ upAt: undefined }])
  server.see('up', 'up')
  await server.fleet.clear({ id: 'o1', by: 'alice', at: EPOCH })
  expect(poll()).toMatchObject([{ upAt: expect.any(Number), isRemoved: false }])
})

test('a site that is forced down starts no incident', async () => {
  const { server, poll } = await loseFra()
  server.see('up', 'up')
  expect(poll()).toMatchObject([{ upAt: expect.any(Number) }])
  await server.fleet.override(FORCED)
  expect(poll()).toHaveLength(1)
})

test.each([
  ['is up a moment later', ['up', 'up'], 0, 0],
  ['stays down', ['down', 'up'], 0, 1],
  ['is down, and so is the other site', ['down', 'down'], 2, 2],
])(
  'a pool that fell under a drain, and after its end %s, starts the right incidents',
  async (_, states, soon, later) => {
    const { server, poll } = await loseFra()
    const countOpen = () => poll().filter(({ upAt }) => upAt === undefined).length
    server.see('up', 'up')
    expect(countOpen()).toBe(0)
    await server.fleet.override({ ...FORCED, action: 'drain' })
    server.see('down', 'up')
    await server.fleet.clear({ id: 'o1', by: 'alice', at: EPOCH })
    expect(countOpen()).toBe(0)
    server.see(...states)
    expect(countOpen()).toBe(soon)
    await server.pass(10)
    expect(countOpen()).toBe(later)
  },
)

test('a site that is down and leaves the configuration was removed, not up again', async () => {
  const { server, poll } = await loseFra()
  server.reload({ sites: ['ord', 'iad'] })
  expect(poll().at(-1)).toMatchObject({ site: 'fra', upAt: expect.any(Number), isRemoved: true })
})

test('an incident lists a site as full when that is reported, and since it began', async () => {
  const server = new TestServer('ns1', [], { capacity: 50, isReported: true })
  const inputs = new IncidentInputsReader(server.fleet, 'ns1/ns1')
  server.see('up', 'up')
  server.loads = { fra: 70, iad: 70 }
  await server.answer(25, 60)
  const { at, full } = inputs.poll()
  expect(full).toEqual([])
  await server.answer(25, 180)
  expect(inputs.poll().full.map(({ site, since }) => [site, since <= at])).toEqual([
    ['fra', true],
    ['iad', true],
  ])
})

/** As when the endpoints of a source leave it. */
function emptyFra({ fleet }: TestServer): void {
  const configuration = configurationFor({ sites: ['iad', 'fra'] })
  const [web] = configuration.services
  const emptied = {
    ...configuration,
    services: [{ ...web, pools: [web.pools[0], { ...web.pools[1], endpoints: [] }] }],
    endpoints: configuration.endpoints.slice(0, 1),
    probeTargets: configuration.probeTargets.slice(0, 1),
  }
  fleet.adopt(indexEndpoints(emptied, createTable(emptied)))
}

async function loseAndEmptyFra() {
  const lost = await loseFra()
  emptyFra(lost.server)
  lost.server.see('up')
  return lost
}

test('a site whose dead endpoints have left is up again only when a new one is seen up', async () => {
  const { server, poll } = await loseAndEmptyFra()
  expect(poll().at(-1)).toMatchObject({ site: 'fra', upAt: undefined })
  server.reload({ sites: ['iad', 'ord', 'fra'] })
  expect(poll().at(-1)).toMatchObject({ site: 'fra', upAt: undefined })
  server.see('up', 'up', 'up')
  expect(formatIncident(toIncidentBody(poll().at(-1)))).toMatch(/^site fra is up again for web, after/)
})

test('the incident of a pool that stays empty ends after an hour, and says why', async () => {
  const { server, poll } = await loseAndEmptyFra()
  poll()
  await server.pass(3598)
  expect(poll().at(-1)).toMatchObject({ site: 'fra', upAt: undefined })
  await server.pass(2)
  expect(formatIncident(toIncidentBody(poll().at(-1)))).toMatch(/^site fra has no endpoints left for web, after/)
})

test('a site that is down and is forced up was forced, and is not up again', async () => {
  const { server, poll } = await loseFra()
  await server.fleet.override({ ...FORCED, action: 'up' })
  expect(formatIncident(toIncidentBody(poll()[0]))).toMatch(/^site fra was forced up for web, after/)
})

test.each([
  ['fails', (server) => server.see('down', 'down'), ['iad true', 'fra false']],
  [
    'is forced down',
    ({ fleet }) => fleet.override({ ...FORCED, target: { kind: 'site', site: 'iad' } }),
    ['fra false'],
  ],
])('when the last healthy site %s, only a failure pages for the clients, and only once', async (_, lose, causes) => {
  const { server, poll } = await loseFra()
  await server.pass(10)
  await lose(server)
  expect(poll().map(({ site, services: [{ unserved }] }) => `${site} ${unserved[0].isCause}`)).toEqual(causes)
})

/** A reader of a server at which all sites are up. */
async function openReader(settings = {}) {
  const server = new TestServer('ns1', [], settings)
  const inputs = new IncidentInputsReader(server.fleet, 'ns1/ns1')
  server.see('up', 'up', 'up')
  await server.pass(10)
  inputs.poll()
  return { server, inputs }
}

test('a failed pool has its reason, its TTL, and the time of its first failed probe', async () => {
  const { server, inputs } = await openReader()
  server.see('failing', 'up')
  await server.pass(4)
  server.see('down', 'up')
  expect(inputs.poll().avoided).toMatchObject([
    {
      site: 'fra',
      failure: 'down',
      isPartial: false,
      cause: { reason: 'connection refused' },
      // The answers of an earlier process may have had the longest TTL, 30 s, until the first poll.
      ttlMs: 26_000,
      firstFailureAt: EPOCH + 10_000,
      reach: 0,
      usualReach: 1,
      unserved: [],
    },
  ])
})

test('a pool that flaps is avoided, but has not failed', async () => {
  const { server, inputs } = await openReader()
  for (const state of ['down', 'up', 'down', 'up']) server.see(state, 'up')
  expect(inputs.poll().avoided).toMatchObject([
    { failure: undefined, isPartial: false, cause: { reason: 'its endpoints are flapping' } },
  ])
})

test('there is news when a verdict has changed since the last poll', async () => {
  const { server, inputs } = await openReader()
  expect(inputs.hasNews).toBe(false)
  server.see('down', 'up')
  expect(inputs.hasNews).toBe(true)
})

test.each([
  ['nothing else', 'does not count as kept out', undefined, false],
  ["an operator's drain", 'counts as kept out', {}, true],
  ['a drain of some clients', 'does not count as kept out', { percent: 50 }, false],
])('a failed pool that waits for manual failback under %s %s', async (_, __, drain, isKeptOut) => {
  const { server, inputs } = await openReader({ manualFailback: true })
  server.see('down', 'up')
  inputs.poll()
  if (drain) await server.fleet.override({ ...FORCED, action: 'drain', ...drain })
  expect(inputs.poll().avoided).toMatchObject([{ site: 'fra', isKeptOut }])
})

test.each([
  ['together, the first in the configuration', 2, ['fra']],
  ['one after the other, the last', 4, ['iad']],
])('of sites that fail %s is the cause that clients have no address', async (_, seconds, causes) => {
  const { server, inputs } = await openReader()
  server.see('down', 'up')
  inputs.poll()
  await server.pass(seconds)
  server.see('down', 'down')
  expect(inputs.poll().avoided.flatMap(({ site, unserved }) => (unserved[0].isCause ? site : []))).toEqual(causes)
})

test('a drained site that served last is the cause that clients have no address', async () => {
  const { server, inputs } = await openReader()
  await server.fleet.override({ ...FORCED, action: 'drain' })
  server.see('up', 'down')
  inputs.poll()
  await server.pass(10)
  server.see('down', 'down')
  expect(inputs.poll().avoided.map(({ unserved }) => unserved[0].isCause)).toEqual([true, false])
})

test('a server that is cut off and has no other votes is blind, and has missed something', async () => {
  const { server, inputs } = await openReader()
  expect(inputs.poll()).toMatchObject({ lacksContact: false, hasMissed: false })
  server.isCut = true
  server.see()
  expect(inputs.poll()).toMatchObject({ lacksContact: true, hasMissed: true })
})

test('another server has changed its answers only if it has the same verdicts and settings, and is heard', async () => {
  const memory = new SharedMemory()
  const servers = [{}, {}, { revision: 'r2' }].map((settings, i) => new TestServer(`ns${i}`, [memory], settings))
  const inputs = new IncidentInputsReader(servers[0].fleet, 'ns0/ns0')
  const changed = () => inputs.poll().servers.map(({ answersChangedAt }) => answersChangedAt !== undefined)
  for (const server of servers) server.see('up', 'up')
  await passTogether(14, ...servers)
  expect(changed()).toEqual([true, true, false])
  await servers[0].fleet.override(FORCED)
  expect(changed()).toEqual([true, false, false])
  await servers[0].pass(12)
  expect(changed()).toEqual([true])
})
