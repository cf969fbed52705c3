import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import type { IncidentBody, StatusBody } from '@windrose/api'
import type { IncidentsBody } from '@windrose/api/routes/incidents'
import { Lifecycle } from '@windrose/core'
import { statusHeadline } from '@windrose/messages'
import { startFeatures } from '@windrose/server'
import { openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { IncidentArchive } from './records/archive.ts'

let clock: TestClock
beforeEach(() => {
  clock = new TestClock()
})

const closing: (() => Promise<void>)[] = []
afterEach(async () => {
  jest.restoreAllMocks()
  for (const close of closing.splice(0).reverse()) await close()
})

async function open(name: string, memory: SharedMemory): Promise<ServerFixture> {
  const server = await openFixture(CONFIG, { name, memory, clock })
  closing.push(() => server.close())
  return server
}

/** Stops a server, and starts its features again from its state directory after a pause. */
async function restart(server: ServerFixture, pauseMs: number) {
  await server.lifecycle.stop()
  clock.setWall(clock.wallMs() + pauseMs)
  const lifecycle = new Lifecycle(clock, true)
  closing.push(() => lifecycle.stop())
  const { compiled } = server.served.current
  const started = startFeatures({ ...server, host: { ...server.host, clock }, lifecycle, compiled })
  return { ...started.run.server, ...started.features }
}

test('a site that goes down is in the status with where its clients go, and stays listed when it is back', async () => {
  const memory = new SharedMemory()
  const server = await open('ns1', memory)
  const other = await open('ns2', memory)
  const api = await openApi(server)
  closing.push(() => api.close())
  const report = async (address: string, verdict: Verdict): Promise<void> => {
    for (const fixture of [server, other]) await fixture.report(address, verdict)
    for (const fixture of [server, other, server]) await fixture.fleet.beat()
    await clock.advance(2000)
  }
  const incident = async (isThere: (body: IncidentBody) => boolean): Promise<IncidentBody> => {
    for (;;) {
      const { incidents } = (await api.get('/api/v1/incidents')).json() as IncidentsBody
      const found = incidents.find(isThere)
      if (found !== undefined) return found
      await clock.advance(0)
    }
  }
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await report(address, Verdict.up)
  expect(((await api.get('/api/v1/incidents')).json() as IncidentsBody).incidents).toEqual([])

  await report('192.0.2.1', Verdict.down)
  const down = await incident(({ services, servers }) => services[0]?.moved !== null && servers.length === 2)
  expect(down).toMatchObject({
    site: 'fra',
    services: [{ service: 'web', moved: [{ to: 'iad', share: 1 }] }],
    reason: 'as told',
    servers: [{ server: 'fra/ns1' }, { server: 'iad/ns2', answersChangedAt: expect.any(String) }],
    upAt: null,
  })
  const status = (await api.get('/api/v1/status')).json() as StatusBody
  expect(status.incidents.map(({ id }) => id)).toEqual([down.id])

  await report('192.0.2.1', Verdict.up)
  expect((await incident(({ upAt }) => upAt !== null)).id).toBe(down.id)
  expect(((await api.get('/api/v1/status')).json() as StatusBody).incidents).toEqual([])
  expect(server.lines.flatMap(({ event, msg }) => (String(event).startsWith('incident') ? [msg] : []))).toEqual([
    // Its IPv6 endpoint stays up.
    'site fra has too few healthy endpoints for web: as told',
    expect.stringMatching(/^site fra is up again for web, after \d+ s$/),
  ])
})

test('an outage of more than a week is the same incident after a restart and a hundred others, and so are its messages', async () => {
  const server = await open('ns1', new SharedMemory())
  const { history, incidents, notifier } = server
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await server.report(address, Verdict.up)
  await server.report('192.0.2.1', Verdict.down)
  while (incidents.open.length === 0) await setImmediate()
  const outage = incidents.open[0]!
  const sent = { '0123abcd/fra': { status: 'down', at: clock.wallMs() } } as const
  notifier.sent.learn(sent)
  for (let day = 0; day < 8; day++) {
    clock.setWall(clock.wallMs() + 86_400_000)
    await clock.advance(10_000)
  }
  const time = clock.wallMs()
  const other = { ...outage, site: 'iad', downAt: time - 8_000_000 }
  const write = (incident) => history.files.add({ kind: 'incident', at: time, incident })
  for (let n = 0; n < 100; n++) write({ ...other, id: `iad-${n}`, upAt: time - 7_000_000 })
  // It ends at the restart, and the list is cut.
  write({ ...other, id: 'iad-last', downAt: time })

  const next = await restart(server, 0)
  while (next.incidents.changes === 0) await setImmediate()
  expect(next.incidents.open.map(({ id }) => id)).toEqual([outage.id])
  expect(next.incidents.all).toHaveLength(101)
  while (Object.keys(next.notifier.sent.current).length === 0) await setImmediate()
  expect(next.notifier.sent.current).toEqual(sent)

  await server.report('192.0.2.1', Verdict.up)
  next.fleet.step()
  while (next.incidents.open.length > 0) await setImmediate()
  expect(next.incidents.all.at(-1)).toMatchObject({ id: outage.id, upAt: time })
})

test('where clients go is not known at first in any incident, so its message waits until all services are there', async () => {
  const server = await open('ns1', new SharedMemory())
  const { incidents, notifier } = server
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await server.report(address, Verdict.up)
  const poll = jest.spyOn(notifier, 'poll')
  for (const count of [1, 2]) {
    await server.report('192.0.2.1', Verdict.up)
    while (incidents.open.length > 0) await setImmediate()
    poll.mockClear()
    await server.report('192.0.2.1', Verdict.down)
    while (incidents.open[0]?.services[0]?.moved === undefined) await setImmediate()
    const seen = poll.mock.calls.flatMap(([, all]) => (all.length === count ? [all[0]!.services[0]!.moved] : []))
    expect([seen[0], seen.at(-1)]).toEqual([undefined, [{ to: 'iad', share: 1 }]])
  }
})

/** web is down at fra, and then api, after this many milliseconds. */
async function loseTwoServices(pauseMs: number): Promise<ServerFixture> {
  const api =
    '  api: { policy: [{ failover: [fra, iad] }], checks: [tcp], pools: { fra: [192.0.2.5], iad: [192.0.2.6] } }\n'
  const server = await openFixture(CONFIG.replace('  plain:\n', `${api}  plain:\n`), { clock })
  closing.push(() => server.close())
  const { incidents } = server
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2', '192.0.2.5', '192.0.2.6'])
    await server.report(address, Verdict.up)
  await server.report('192.0.2.1', Verdict.down)
  while (incidents.open.length === 0) await setImmediate()
  clock.setWall(clock.wallMs() + pauseMs)
  await server.report('192.0.2.5', Verdict.down)
  while (incidents.open[0]!.services.length === 1) await setImmediate()
  return server
}

test('services that fail at a site long after the first are logged', async () => {
  const { lines } = await loseTwoServices(600_000)
  expect(lines.filter(({ event }) => event === 'incident_grew')).toMatchObject([
    { msg: expect.stringMatching(/^site fra is down for api, and has too few healthy endpoints for web: /) },
  ])
})

test('a service that recovers before the others is no longer called down', async () => {
  const server = await loseTwoServices(0)
  await server.report('192.0.2.5', Verdict.up)
  await clock.advance(2000)
  expect(server.incidents.open[0]!.services.map(({ service, now }) => [service, now])).toEqual([
    ['web', undefined],
    ['api', 'over'],
  ])
})

test('a site below min_healthy that still serves behind a fence is not called down', async () => {
  const fenced = CONFIG.replace(
    '[{ failover: [fra, iad] }]',
    '[{ geo: { areas: { "continent:EU": { sites: [fra], fence: on }, default: [iad] } } }]',
  ).replace('[192.0.2.1, "2001:db8::1"]', '{ endpoints: [192.0.2.1, 192.0.2.7], min_healthy: 2 }')
  const server = await openFixture(fenced, { clock })
  const api = await openApi(server)
  closing.push(
    () => server.close(),
    () => api.close(),
  )
  for (const address of ['192.0.2.1', '192.0.2.7', '192.0.2.2']) await server.report(address, Verdict.up)
  await server.report('192.0.2.1', Verdict.down)
  while (server.incidents.open.length === 0) await setImmediate()
  const status = (await api.get('/api/v1/status')).json() as StatusBody
  const { heading, lead } = statusHeadline({ ...status, ready: true })
  expect(heading).toMatch(/^fra has too few healthy endpoints for web: /)
  expect(lead).toMatch(/^fra had too few healthy endpoints for web at /)
})

test.each([
  ['keeps its clients behind a fence has not left', 'on', null],
  ['loses its clients to another has left', 'off', expect.anything()],
])('a dead site that %s the answers', async (_, fence, left) => {
  const config = CONFIG.replace(
    '[{ failover: [fra, iad] }]',
    `[{ geo: { areas: { "continent:EU": { sites: [fra], fence: ${fence} }, default: [iad] } } }]`,
  ).replace('[192.0.2.1, "2001:db8::1"]', '[192.0.2.1]')
  const server = await openFixture(config, { clock })
  const api = await openApi(server)
  closing.push(
    () => server.close(),
    () => api.close(),
  )
  for (const address of ['192.0.2.1', '192.0.2.2']) await server.report(address, Verdict.up)
  await server.report('192.0.2.1', Verdict.down)
  while (server.incidents.open.length === 0) await setImmediate()
  const { services } = (await api.get(`/api/v1/incidents/${server.incidents.open[0].id}`)).json()
  expect(services.find(({ service }) => service === 'web').outages).toMatchObject([{ left }])
})

test('a restart during an incident does not add the services that joined it again, nor the time that caches take', async () => {
  const server = await loseTwoServices(1000)
  const { incidents } = server
  const { cachesExpireAt } = incidents.open[0]!
  const { incidents: restarted } = await restart(server, 3_600_000)
  while (restarted.all.length === 0) await setImmediate()
  expect(restarted.open).toMatchObject([{ services: [{ service: 'web' }, { service: 'api' }], cachesExpireAt }])
})

test('a server that starts goes on with its incidents, and begins new ones, before it has read the whole archive', async () => {
  const server = await loseTwoServices(0)
  const [{ id }] = server.incidents.open
  const load = jest.spyOn(IncidentArchive.prototype, 'load').mockReturnValue(new Promise(() => undefined))
  const { incidents, fleet } = await restart(server, 1000)
  while (load.mock.calls.length === 0) await setImmediate()
  expect(incidents.open).toMatchObject([{ id }])
  await server.report('192.0.2.2', Verdict.down)
  fleet.step()
  incidents.poll()
  expect(incidents.open).toMatchObject([{ site: 'iad' }, { id }])
})

test('a server without a list of its tracked incidents finds them in the archive', async () => {
  const server = await loseTwoServices(0)
  await server.lifecycle.stop()
  rmSync(join(server.stateDir, 'tracked-incidents.json'))
  const { incidents } = await restart(server, 1000)
  while (!incidents.hasStarted) await setImmediate()
  expect(incidents.open).toMatchObject([{ id: server.incidents.open[0].id }])
})

test('a server that is stopping begins no incident', async () => {
  const server = await loseTwoServices(0)
  server.lifecycle.leave()
  await server.report('192.0.2.2', Verdict.down)
  await server.report('192.0.2.1', Verdict.up)
  await clock.advance(2000)
  expect(server.incidents.all.map(({ site }) => site)).toEqual(['fra'])
})

test('a report has who lost their last address and who did what, and the list finds it by service and time', async () => {
  const server = await loseTwoServices(0)
  const api = await openApi(server)
  closing.push(() => api.close())
  await clock.advance(10_000)
  await server.report('192.0.2.6', Verdict.down)
  const target = { kind: 'site', site: 'fra' }
  await server.fleet.override({
    id: 'o1',
    target,
    action: 'drain',
    reason: 'fire',
    author: 'alice',
    createdAt: clock.wallMs(),
  })
  await clock.advance(2000)
  await server.report('192.0.2.6', Verdict.up)
  await clock.advance(2000)
  const list = async (query) => (await api.get(`/api/v1/incidents?${query}`)).json().incidents
  const sitesOf = async (query) => (await list(query)).map(({ site }) => site)
  expect([
    await sitesOf('service=a*'),
    await sitesOf('service=web'),
    await sitesOf('from=2099-01-01T00:00:00Z'),
  ]).toEqual([['iad', 'fra'], ['fra'], ['fra']])
  const [{ id }] = await list('service=web')
  expect((await api.get(`/api/v1/incidents/${id}`)).json()).toMatchObject({
    upAt: null,
    services: [
      {
        service: 'api',
        unserved: [{ clients: 'api', ended: { latest: expect.any(String) } }],
        outages: [{ ended: null }],
      },
      { service: 'web', unserved: [], outages: [{ isPartial: true }] },
    ],
    actions: [{ by: 'alice', text: 'drain of site:fra made: fire' }],
  })
  expect((await api.get('/api/v1/incidents/fra-1')).json()).toMatchObject({ status: 404 })
})

test('an incident notes since when its server has been watching', async () => {
  const server = await loseTwoServices(0)
  const { incidents, fleet } = await restart(server, 3_600_000)
  const startedAt = fleet.clock.timeMs()
  while (!incidents.hasStarted) await setImmediate()
  await clock.advance(2000)
  await server.report('192.0.2.2', Verdict.down)
  fleet.step()
  incidents.poll()
  expect(incidents.open[0]).toMatchObject({ site: 'iad', watchingSince: startedAt })
})

test('a server knows when it was not running', async () => {
  const server = await open('ns1', new SharedMemory())
  const from = clock.wallMs()
  const { history } = await restart(server, 3_600_000)
  expect(await history.running.gaps(history.week)).toEqual([{ from, to: from + 3_600_000 }])
})

test('where the clients of many services go is computed in one task', async () => {
  const more = Array.from(
    { length: 8 },
    (_, n) => `  s${n}: { policy: failover, checks: [tcp], pools: { fra: [192.0.2.5], iad: [192.0.2.6] } }\n`,
  )
  const server = await openFixture(CONFIG.replace('  plain:\n', `${more.join('')}  plain:\n`), { clock })
  closing.push(() => server.close())
  const tasks = jest.spyOn(server.clientShares, 'of')
  for (const address of ['192.0.2.5', '192.0.2.6']) await server.report(address, Verdict.up)
  await server.report('192.0.2.5', Verdict.down)
  while (server.incidents.open[0]?.services[0]?.moved === undefined) await setImmediate()
  expect(server.incidents.open[0].services.map(({ moved }) => moved)).toEqual(Array(8).fill([{ to: 'iad', share: 1 }]))
  expect(tasks).toHaveBeenCalledTimes(1)
})
