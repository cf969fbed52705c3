import { AUTHORIZED, openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

const FRA = '192.0.2.1'
const MANUAL = `${CONFIG.replace('failover: [fra, iad]', 'failover: { tiers: [fra, iad], failback: manual }').replace(', "2001:db8::1"', '')}notify: [{ url: "http://127.0.0.1:1" }]\n`
let clock
let server
let api
let sent

beforeEach(async () => {
  clock = new TestClock()
  sent = []
  server = await openFixture(MANUAL, { clock, host: { sendNotification: async (_, body) => void sent.push(body) } })
  api = await openApi(server)
  for (const address of [FRA, '192.0.2.2']) await server.report(address, Verdict.up)
  while (!server.incidents.hasStarted || server.notifier.polledAt < 0) await pass(2)
  await pass(40)
})
afterEach(async () => {
  await api.close()
  await server.close()
})

async function pass(seconds) {
  for (let i = 0; i < seconds; i += 2) {
    await clock.advance(2000)
    await new Promise(setImmediate)
  }
}

async function restartPrimary() {
  await server.report(FRA, Verdict.down)
  await pass(40)
  await server.report(FRA, Verdict.up)
  await pass(100)
}

const told = () => sent.map(({ kind, status }) => `${kind} ${status}`)
const waiting = () =>
  server.fleet.problems.all.flatMap(({ kind, subject }) => (kind === 'awaits_failback' ? subject : []))
const siteDown = () => server.metrics.collect().find(({ name }) => name === 'windrose_site_down').samples[0].value

test.each([
  ['failback', () => api.call('DELETE', `/api/v1/overrides/${server.fleet.overrides.inForce[0].id}`, AUTHORIZED)],
  ['drain', () => api.post('/api/v1/overrides', { target: 'fra', action: 'drain', reason: 'promoted', author: 'ann' })],
])('a pool that awaits failback is a problem, and keeps its one page open until a %s', async (_, act) => {
  await restartPrimary()
  expect([waiting(), told(), siteDown()]).toEqual([['web/fra'], ['site_down down'], 1])
  await act()
  await pass(4)
  expect([waiting(), told(), siteDown()]).toEqual([[], ['site_down down', 'site_down up'], 0])
})

test('a wait for failback whose page has ended is only a ticket', async () => {
  await restartPrimary()
  await api.post('/api/v1/overrides', { target: 'fra', action: 'drain', reason: 'look', author: 'ann', for: '1m' })
  await pass(140)
  expect(sent.slice(2)).toMatchObject([{ kind: 'awaits_failback', severity: 'ticket' }])
})

test('a page names the reload that has changed the check of its service', async () => {
  server.writeConfig(MANUAL.replace('timeout: 2s', 'timeout: 1s'))
  await server.reloader.reload('api')
  await pass(20)
  await server.report(FRA, Verdict.down)
  await pass(40)
  expect(sent[0].text).toMatch(/ Changed \d+ s earlier by api: .*tcp.* What to do: /)
})

test('the first page names the failback, and the next does not say that the site had no users when all fail', async () => {
  await restartPrimary()
  expect(sent[0].text).toMatch(/then run windrose failback web\/fra\.$/)
  for (const address of ['192.0.2.2', FRA]) await server.report(address, Verdict.down)
  await pass(10)
  const texts = sent.map(({ text }) => text).filter((text) => text.includes('no healthy address for web'))
  expect(texts).not.toEqual([])
  expect(texts.join()).not.toMatch(/had no users|Its users/)
})

test('a page names the end of a wait without the reason of that wait', async () => {
  await restartPrimary()
  await api.call('DELETE', `/api/v1/overrides/${server.fleet.overrides.inForce[0].id}`, AUTHORIZED)
  await pass(60)
  await restartPrimary()
  expect(sent.at(-1).text).toContain(': drain of web/fra cleared. What to do')
})
