import { incidentText } from '@windrose/api'
import { createTable, indexEndpoints } from '@windrose/fleet'
import type { Override } from '@windrose/health'
import { configurationFor, EPOCH, TestServer } from '../../../../../fleet/src/testing/fleet.ts'
import { type Incident, printIncident } from '../incident.ts'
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
  expect(incidentText(printIncident(poll().at(-1)))).toMatch(/^site fra is up again for web, after/)
})

test('the incident of a pool that stays empty ends after an hour, and says why', async () => {
  const { server, poll } = await loseAndEmptyFra()
  poll()
  await server.pass(3598)
  expect(poll().at(-1)).toMatchObject({ site: 'fra', upAt: undefined })
  await server.pass(2)
  expect(incidentText(printIncident(poll().at(-1)))).toMatch(/^site fra has no endpoints left for web, after/)
})

test('a site that is down and is forced up was forced, and is not up again', async () => {
  const { server, poll } = await loseFra()
  await server.fleet.override({ ...FORCED, action: 'up' })
  expect(incidentText(printIncident(poll()[0]))).toMatch(/^site fra was forced up for web, after/)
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
