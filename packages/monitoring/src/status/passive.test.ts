import { statusHeadline } from '@windrose/messages'
import { openApi } from '@windrose/server/testing/control-api'
import { ProbingFleet } from '@windrose/server/testing/probing-fleet'
import { CONFIG } from '@windrose/server/testing/server'

const A = '192.0.2.1'
const B = '192.0.2.11'
const C = '192.0.2.12'
const IAD = '192.0.2.2'
const PASSIVE = { isPassive: true, reason: 'status 429, passive' }
const ERROR = { outcome: 'failure', reason: 'status 503' }
let fleet
let server
let api
let notices
let active
let faults

/** `faults` has a function for each bad address, which gets the vantage and tells whether a probe fails now. */
async function open({ check = '', edit = (text) => text, first = A } = {}) {
  fleet = new ProbingFleet()
  ;[active, faults, notices] = [first, {}, []]
  fleet.resultOf = (name, { address }) => (faults[address]?.(name) ? ERROR : address === active ? {} : PASSIVE)
  const config = CONFIG.replace(`[${A}, "2001:db8::1"]`, `[${A}, ${B}, ${C}]`)
    .replace('type: tcp', 'type: http')
    .replace('timeout: 2s', `timeout: 2s, passive_when: { status: [429] }${check}`)
  const host = { sendNotification: async (_, notice) => void notices.push(notice) }
  server = await fleet.start('ns1', edit(`${config}notify: [{ url: "http://127.0.0.1:1" }]\n`), host)
  api = await openApi(server)
  for (const name of ['iad', 'sin']) fleet.startAgent(name)
  while (!server.incidents.hasStarted || server.notifier.polledAt < 0) await pass(2)
  await pass(40)
}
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

const kinds = () => server.fleet.problems.all.map(({ kind }) => kind)
const get = async (path) => (await api.get(`/api/v1/${path}`)).json()

test('switchovers leave no failed share, no hold of manual failback and no page', async () => {
  await open({
    edit: (text) => text.replace(/policy: .*/, 'policy: { failover: { tiers: [fra, iad], failback: manual } }'),
  })
  for (active of [IAD, B, IAD, A, IAD]) await pass(40)
  await pass(120)
  expect([notices, kinds(), server.fleet.overrides.inForce]).toEqual([[], [], []])
  expect(server.shares.current.services.get('web').share).toBe(0)
  expect(statusHeadline(await get('status'))).toMatchObject({
    isHealthy: true,
    lead: expect.stringContaining('3 passive'),
  })
  const { transitions } = await get('transitions')
  expect(transitions.find(({ to }) => to === 'down')).toMatchObject({ from: 'up', isPassive: true })
  const { endpoints } = await get('services/web')
  expect(endpoints.flatMap(({ seen }) => seen.map(({ probes }) => probes)).join('')).not.toContain('-')
})

test('the alarm pages for a passive endpoint that is forced up', async () => {
  await open()
  active = IAD
  await api.post('/api/v1/overrides', { target: `web/fra/${B}`, action: 'up', reason: 'test', author: 'alice' })
  await pass(120)
  expect(notices).toMatchObject([{ kind: 'answers_failing', text: expect.stringContaining(B) }])
})

test('a service that has never had an active endpoint is an error and a page, which say so', async () => {
  await open({ first: 'nobody' })
  await pass(120)
  expect(server.fleet.problems.all[0]).toMatchObject({
    level: 'error',
    message: expect.stringContaining('no active one'),
  })
  expect(notices).toMatchObject([{ text: expect.stringContaining('clients of web get no active endpoint') }])
})

test('a drill of a passive site may begin, and one of the active site may not', async () => {
  await open()
  const refusals = async (site) => (await api.post('/api/v1/drills', { site, for: '5m', dryRun: true })).json().refusals
  expect(await refusals('fra')).toEqual(['no other site can serve all clients of web'])
  expect(await refusals('iad')).toEqual([])
})

test('an active endpoint that half works makes its pool unreliable, and keeps its clients', async () => {
  // With follow-ups, every fourth probe would always be one of the same vantage.
  await open({ check: ', fall: 3' })
  let probes = 0
  faults = { [A]: () => ++probes % 4 === 0 }
  await pass(300)
  expect(kinds()).toContain('pool_unreliable')
  expect(kinds()).not.toContain('service_unhealthy')
})
