import { setImmediate } from 'node:timers/promises'
import { LossPredictor } from '@windrose/guarantees'
import { AUTHORIZED, openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { addEventsRoute } from './events-route.ts'

let server: ServerFixture
let memory: SharedMemory
beforeEach(async () => {
  memory = new SharedMemory()
  server = await openFixture(CONFIG, { memory })
  await seeAllUp(server)
})
afterEach(async () => {
  jest.restoreAllMocks()
  await server.close()
})

async function seeAllUp({ report }: ServerFixture) {
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await report(address, Verdict.up)
}

const missingWithoutFra = () => server.status.summary('').losses[0].missing.join()

test('readers of the status share its predictions and counts while nothing changes', async () => {
  const { losses, services } = server.status.summary('')
  await server.fleet.beat()
  expect(server.status.summary('').losses).toBe(losses)
  expect(server.status.summary('').services[0].endpoints).toBe(services[0].endpoints)
})

test('readers of the setup share its predictions until a verdict changes', async () => {
  const api = await openApi(server)
  const causes = async () => (await api.get('/api/v1/setup')).json().siteLosses.map(({ of, cause }) => `${of}:${cause}`)
  const first = await causes()
  const predict = jest.spyOn(LossPredictor.prototype, 'predict')
  const second = await causes()
  const predictions = predict.mock.calls.length
  await server.report('192.0.2.2', Verdict.down)
  const third = await causes()
  await api.close()
  expect([second, predictions]).toEqual([first, 0])
  expect([first, third].map((all) => all.includes('fra:unserved:web'))).toEqual([false, true])
})

test('once the last store is gone, the status no longer predicts its loss, or that this server is the only one', () => {
  const predicted = () => server.status.summary('').losses.map(({ of }) => of)
  expect(predicted()).toEqual(expect.arrayContaining(['all stores', 'this server']))
  memory.isLost = true
  expect(predicted()).toEqual(['fra', 'iad', 'sin'])
})

test('the status follows a verdict at once', async () => {
  expect(missingWithoutFra()).not.toMatch(/healthy endpoints for web(,|$)/)
  await server.report('192.0.2.2', Verdict.down)
  expect(missingWithoutFra()).toMatch(/healthy endpoints for web(,|$)/)
  expect(server.status.summary('').services[0].endpoints.down).toBe(1)
})

test('the predicted losses follow a new server, its votes and the load, although no verdict changes', async () => {
  const other = await openFixture(CONFIG, { memory, name: 'ns2' })
  const afterBeats = async () => {
    for (let beat = 0; beat < 5; beat++) for (const { fleet } of [other, server]) await fleet.beat()
    return missingWithoutFra()
  }
  const alone = missingWithoutFra()
  const joined = await afterBeats()
  await seeAllUp(other)
  const confirmed = await afterBeats()
  await other.close()
  expect([alone, joined].map((text) => text.includes('no other site has a name server'))).toEqual([true, false])
  expect([joined, confirmed].map((text) => text.includes('no other vantage confirms'))).toEqual([true, false])
  const { capacity, endpointIndex } = server.fleet
  const full = capacity.sites(endpointIndex).map((use) => ({ ...use, load: use.limit }))
  jest.spyOn(capacity, 'sites').mockReturnValue(full)
  expect(missingWithoutFra()).not.toBe(confirmed)
})

test('ten dashboards share a few events while a thousand endpoints fall, and all get the last state', async () => {
  const time = new TestClock()
  const clock = { ...time, sleep: (ms) => new Promise((resolve) => time.after(ms, resolve)) }
  const transitions = { count: 0 }
  const routes = { add: jest.fn() }
  const leave = new AbortController()
  const summary = jest.fn(() => transitions)
  addEventsRoute({ ...server, host: { clock }, transitions, routes }, { changes: 0 }, summary)
  const reply = { type: () => ({ header: jest.fn() }) }
  const call = { request: { socket: {}, server: { admit: jest.fn() } }, reply, signal: leave.signal }
  const open = async () => {
    const counts: number[] = []
    const stream = await routes.add.mock.calls[0][1]({}, call)
    stream.on('data', (event) => counts.push(JSON.parse(`${event}`.split('data: ')[1]).count))
    await setImmediate()
    await time.advance(20)
    return counts
  }
  const pages = []
  for (let i = 0; i < 10; i++) pages.push(await open())
  for (; transitions.count < 1000; transitions.count += 10) await time.advance(20)
  await time.advance(2200)
  expect(pages.map((counts) => counts.at(-1))).toEqual(Array(10).fill(1000))
  expect(summary.mock.calls.length).toBeLessThanOrEqual(5)
  transitions.count++
  expect(await open()).toEqual([1001])
  leave.abort()
  await time.advance(200)
})

test('a poll ends at once, and repeats no event that the caller has', async () => {
  const api = await openApi(server)
  const time = performance.now()
  const clock = jest.spyOn(performance, 'now').mockReturnValue(time)
  const poll = async (id?: string) =>
    (await api.get('/api/v1/events?poll=on', { ...AUTHORIZED, ...(id && { 'last-event-id': id }) })).body
  const [, id] = /^retry: 500\nid: (.+)\nevent: status\ndata: \{.+\}\n\n$/.exec(await poll())!
  const repeated = await poll(id)
  clock.mockReturnValue(time + 2001)
  const later = await poll(id)
  const refused = await api.get('/api/v1/events?poll=yes')
  await api.close()
  expect(repeated).toBe(`retry: 500\nid: ${id}\n\n`)
  expect(later).toContain('event: status')
  expect(refused.statusCode).toBe(400)
})
