import { setImmediate, setTimeout as sleep } from 'node:timers/promises'
import type { IncidentBody, IncidentsBody, StatusBody } from '@windrose/api'
import { Verdict } from '@windrose/steering'
import { SharedMemory } from '../../../../store/src/testing/memory-store.ts'
import { openApi } from '../../testing/control-api.ts'
import { CONFIG, openFixture, type ServerFixture } from '../../testing/server.ts'
import { IncidentTracker } from './incident-tracker.ts'

const closing: (() => Promise<void>)[] = []
afterEach(async () => {
  jest.restoreAllMocks()
  for (const close of closing.splice(0).reverse()) await close()
})

async function open(name: string, memory: SharedMemory): Promise<ServerFixture> {
  const server = await openFixture(CONFIG, { name, memory })
  closing.push(() => server.close())
  return server
}

test('a site that goes down is in the status with where its clients go, and stays listed when it is back', async () => {
  const memory = new SharedMemory()
  const [server, other] = [await open('ns1', memory), await open('ns2', memory)]
  const api = await openApi(server)
  closing.push(() => api.close())
  const tell = async (address: string, verdict: Verdict): Promise<void> => {
    for (const one of [server, other]) await one.report(address, verdict)
    for (const one of [server, other, server]) await one.fleet.beat()
  }
  const incident = async (isThere: (one: IncidentBody) => boolean): Promise<IncidentBody> => {
    for (;;) {
      const { incidents } = (await api.get('/api/v1/incidents')).json() as IncidentsBody
      const found = incidents.find(isThere)
      if (found !== undefined) return found
      await sleep(5)
    }
  }
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await tell(address, Verdict.up)
  expect(((await api.get('/api/v1/incidents')).json() as IncidentsBody).incidents).toEqual([])

  await tell('192.0.2.1', Verdict.down)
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

  await tell('192.0.2.1', Verdict.up)
  expect((await incident(({ upAt }) => upAt !== null)).id).toBe(down.id)
  expect(((await api.get('/api/v1/status')).json() as StatusBody).incidents).toEqual([])
  expect(server.lines.flatMap(({ event, msg }) => (String(event).startsWith('incident') ? [msg] : []))).toEqual([
    'site fra is down for web: as told',
    expect.stringMatching(/^site fra is up again for web, after \d+ s$/),
  ])
})

test('an outage of more than a week is the same incident after a restart and a hundred others, and so are its messages', async () => {
  let time = Date.now()
  jest.spyOn(Date, 'now').mockImplementation(() => time)
  const server = await open('ns1', new SharedMemory())
  const { history, incidents, notifier } = server
  history.addStart(server.served.current.compiled)
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await server.report(address, Verdict.up)
  await server.report('192.0.2.1', Verdict.down)
  while (incidents.open.length === 0) await setImmediate()
  const outage = incidents.open[0]!
  const told = { 'slack/fra': { status: 'down', at: time } } as const
  notifier.learn(told)
  for (let day = 0; day < 8; day++) {
    time += 86_400_000
    history.poll()
    incidents.pollSoon()
    await setImmediate()
  }
  const other = { ...outage, site: 'iad', downAt: time - 8_000_000 }
  for (let n = 0; n < 100; n++) history.addIncident({ ...other, id: `iad-${n}`, upAt: time - 7_000_000 })
  // It ends at the restart, and the list is cut.
  history.addIncident({ ...other, id: 'iad-last', downAt: time })

  const restarted = new IncidentTracker({ ...server, server: 'fra/ns1' })
  closing.push(async () => restarted.stop())
  while (restarted.changes === 0) await setImmediate()
  expect(restarted.open.map(({ id }) => id)).toEqual([outage.id])
  expect(restarted.all).toHaveLength(101)
  expect(await history.told()).toEqual(told)

  await server.report('192.0.2.1', Verdict.up)
  restarted.pollSoon()
  while (restarted.open.length > 0) await setImmediate()
  expect(restarted.all.at(-1)).toMatchObject({ id: outage.id, upAt: time })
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
    const seen = poll.mock.calls.flatMap(([all]) => (all.length === count ? [all[0]!.services[0]!.moved] : []))
    expect([seen[0], seen.at(-1)]).toEqual([undefined, [{ to: 'iad', share: 1 }]])
  }
})

/** web is down at fra, and then api, after this many milliseconds. */
async function loseTwoServices(pauseMs: number): Promise<ServerFixture> {
  const api =
    '  api: { policy: [{ failover: [fra, iad] }], checks: [tcp], pools: { fra: [192.0.2.5], iad: [192.0.2.6] } }\n'
  const server = await openFixture(CONFIG.replace('  plain:\n', `${api}  plain:\n`))
  closing.push(() => server.close())
  const { incidents } = server
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2', '192.0.2.5', '192.0.2.6'])
    await server.report(address, Verdict.up)
  await server.report('192.0.2.1', Verdict.down)
  while (incidents.open.length === 0) await setImmediate()
  const time = Date.now() + pauseMs
  jest.spyOn(Date, 'now').mockImplementation(() => time)
  await server.report('192.0.2.5', Verdict.down)
  while (incidents.open[0]!.services.length === 1) await setImmediate()
  return server
}

test('services that fail at a site long after the first are logged', async () => {
  const { lines } = await loseTwoServices(600_000)
  expect(lines.filter(({ event }) => event === 'incident_grew')).toMatchObject([
    { msg: expect.stringMatching(/^site fra is down for web, api: /) },
  ])
})

test('a restart during an incident does not add the services that joined it again, nor the time that caches take', async () => {
  const server = await loseTwoServices(1000)
  const { incidents } = server
  const { cachesExpireAt } = incidents.open[0]!
  incidents.stop()

  const time = Date.now() + 3_600_000
  jest.spyOn(Date, 'now').mockImplementation(() => time)
  const restarted = new IncidentTracker({ ...server, server: 'fra/ns1' })
  closing.push(async () => restarted.stop())
  while (restarted.all.length === 0) await setImmediate()
  expect(restarted.open).toMatchObject([{ services: [{ service: 'web' }, { service: 'api' }], cachesExpireAt }])
})
