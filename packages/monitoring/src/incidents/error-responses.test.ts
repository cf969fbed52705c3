import { connectedClientsIn, statusHeadline } from '@windrose/messages'
import { openApi } from '@windrose/server/testing/control-api'
import { ProbingFleet } from '@windrose/server/testing/probing-fleet'
import { CONFIG } from '@windrose/server/testing/server'
import { receiverFormatOf } from '../notifications/formats/formats.ts'

const FRA = ['192.0.2.1', '2001:db8::1']
const IAD = ['192.0.2.2']
const BAD_GATEWAY = { outcome: 'failure', reason: 'status 502, expected 200-299' }
const REFUSED = { outcome: 'failure', reason: 'connection refused', kind: 'closed' }
const SILENT = { outcome: 'failure', reason: 'no connection within 2000 ms', kind: 'silent' }
const WARNING =
  'fra still responds with errors, so connected clients stay there unless its proxy relays them: see docs/connected-clients.md.'
const IN_PAGE = 'Connected clients stay there, and get errors.'
let fleet
let server
let api
let notices

beforeEach(async () => {
  fleet = new ProbingFleet()
  notices = []
  const host = { sendNotification: async (_, notice) => void notices.push(notice) }
  server = await fleet.start('ns1', `${CONFIG}notify: [{ url: "http://127.0.0.1:1" }]\n`, host)
  api = await openApi(server)
  for (const name of ['iad', 'sin']) fleet.startAgent(name)
  while (!server.incidents.hasStarted || server.notifier.polledAt < 0) await pass(2)
  await pass(40)
})
afterEach(async () => {
  await api.close()
  await fleet.close()
})

async function pass(seconds) {
  for (let i = 0; i < seconds; i += 2) {
    await fleet.clock.advance(2000)
    await new Promise(setImmediate)
  }
}

async function fail(addresses, result) {
  fleet.resultOf = (_, { address }) => (addresses.includes(address) ? result : {})
  await pass(60)
}

const status = async () => (await api.get('/api/v1/status')).json()
const page = () => notices.find(({ kind }) => kind === 'site_down')

test('the status and the page in every format say that connected clients stay at a site that responds with errors', async () => {
  await fail(FRA, BAD_GATEWAY)
  expect(connectedClientsIn(await status())).toBe(WARNING)
  const print = (format) => receiverFormatOf({ format }).compose(page(), { target: {}, tickets: [], ourTime: 0 })
  for (const format of ['json', 'slack', 'teams', 'alertmanager'])
    expect(JSON.stringify(print(format))).toContain(IN_PAGE)
  expect(print('pagerduty')[0].payload.summary).toContain(IN_PAGE)
})

test.each([
  ['refuses connections', REFUSED],
  ['is silent', SILENT],
])('neither the status nor the page speaks of connected clients at a site that %s', async (_, result) => {
  await fail(FRA, result)
  expect((await status()).incidents).toMatchObject([{ site: 'fra', reason: result.reason }])
  expect(page().text).not.toContain(IN_PAGE)
  expect(connectedClientsIn(await status())).toBeUndefined()
})

test('the warning follows the present responses of a site, and not the first error of its incident', async () => {
  await fail(FRA, REFUSED)
  await fail(FRA, BAD_GATEWAY)
  expect(connectedClientsIn(await status())).toBe(WARNING)
  await fail(FRA, SILENT)
  expect(connectedClientsIn(await status())).toBeUndefined()
})

test('the warning ends when the site recovers, and the resolution does not have it', async () => {
  await fail(FRA, BAD_GATEWAY)
  await fail([], {})
  await pass(120)
  expect(notices.at(-1).status).toBe('up')
  expect(notices.at(-1).text).not.toContain(IN_PAGE)
  expect(connectedClientsIn(await status())).toBeUndefined()
})

test('a standby that no client got has no warning about connected clients', async () => {
  await fail(IAD, BAD_GATEWAY)
  expect(page().text).not.toContain(IN_PAGE)
  expect(connectedClientsIn(await status())).toBeUndefined()
})

test('a drained site gets the warning once it responds with errors, and the headline then speaks of new connections', async () => {
  await api.post('/api/v1/overrides', { action: 'drain', target: 'site:fra', reason: 'deploy', author: 'ann' })
  await pass(4)
  expect((await status()).overrides).toHaveLength(1)
  expect(connectedClientsIn(await status())).toBeUndefined()
  await fail(FRA, BAD_GATEWAY)
  expect(connectedClientsIn(await status())).toBe(WARNING)
  expect(statusHeadline(await status()).heading).toBe('New connections reach a healthy site.')
})

test('a drained standby gets no warning', async () => {
  await api.post('/api/v1/overrides', { action: 'drain', target: 'site:iad', reason: 'deploy', author: 'ann' })
  await fail(IAD, BAD_GATEWAY)
  expect((await status()).overrides).toHaveLength(1)
  expect(connectedClientsIn(await status())).toBeUndefined()
})
