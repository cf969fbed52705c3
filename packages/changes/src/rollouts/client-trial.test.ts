import { setTimeout as sleep } from 'node:timers/promises'
import { openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, ZONE } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

const FRA = '192.0.2.1'
const FRA6 = '2001:db8::1'
const IAD = '192.0.2.2'
const IAD6 = '2001:db8::2'
const DEAD = '192.0.2.9'
const DEAD6 = '2001:db8::9'
const AREA = '198.51.100.0/24'
const fence = (site) => ({ sites: [site], fence: 'on' })

/** By default both sites have both families, and the clients of AREA may use only fra. */
function configOf({ area = fence('fra'), isNested = false, ...pools }) {
  const policy = [{ geo: { areas: { [AREA]: area, default: [] } } }, 'all']
  const web = { policy, checks: ['tcp'], pools: { fra: [FRA, FRA6], iad: [IAD, IAD6], sin: [], ...pools } }
  const services = isNested
    ? { inner: web, web: { policy: 'failover', pools: { fra: { service: 'inner' } } } }
    : { web }
  const lines = Object.entries(services).map(([name, keys]) => `  ${name}: ${JSON.stringify(keys)}\n`)
  return CONFIG.replace(/^ {2}web:\n( {4}.*\n)+/m, lines.join(''))
}

let server
let api
let clock

async function open(settings) {
  clock = new TestClock()
  server = await openFixture(`${configOf(settings)}revisions: on\n`, { clock })
  api = await openApi(server)
  for (const address of [FRA, FRA6, IAD, IAD6]) await server.report(address, Verdict.up)
  for (const address of [DEAD, DEAD6]) await server.report(address, Verdict.down)
  server.lifecycle.run()
}

afterEach(async () => {
  await api.close()
  await server.close()
})

/** Returns `done`, or why the rollout was aborted. The short real pause is for the disk. */
async function outcomeOf(path, body) {
  expect((await api.post(`/api/v1/${path}`, body)).json()).toHaveProperty('phase')
  while (!server.rollouts.list().settled) await Promise.all([clock.advance(500), sleep(5)])
  const [{ phase, aborted }] = server.rollouts.list().rollouts
  return aborted?.why ?? phase
}

function apply(settings, more) {
  const files = { 'windrose.yaml': configOf(settings).replace(/^(listen|state_dir|geo):.*\n/gm, ''), 'gslb.zone': ZONE }
  return outcomeOf('rollouts', { files, parent: null, ...more })
}

const LOSS = 'gslb.example.com. has no healthy endpoint left'

test.each([
  ['moves a fence to an empty pool', {}, { area: fence('sin') }, ` for ${AREA}`],
  ['puts a new fence around an empty pool', { area: ['fra'] }, { area: fence('sin') }, ` for ${AREA}`],
  ['empties a fence in a nested service', {}, { fra: [], isNested: true }, ` for ${AREA}`],
  ['leaves a dead IPv6 address behind a fence', {}, { fra: [FRA, DEAD6] }, ` for ${AREA} over IPv6: as told`],
  ['takes IPv4 only from the clients behind a fence', {}, { fra: [FRA6] }, ` for ${AREA} over IPv4`],
  ['empties a service that had only IPv6', { fra: [FRA6], iad: [] }, { fra: [], iad: [] }, ''],
  ['replaces IPv4 by dead IPv6 addresses', { fra: [FRA], iad: [] }, { fra: [DEAD6], iad: [] }, ': as told'],
])('a rollout is aborted if it %s', async (_, before, after, clients) => {
  await open(before)
  expect(await apply(after)).toBe(`${LOSS}${clients}`)
})

test.each([
  ['moves a fence to a healthy pool', {}, { area: fence('iad') }],
  ['gives an area nodata', {}, { area: 'nodata' }],
  ['removes IPv6 from the whole service', {}, { fra: [FRA], iad: [IAD] }],
  ['empties a fence that had no healthy address', { fra: [DEAD] }, { area: fence('sin') }],
  ['adds a dead address of a new family', { fra: [FRA], iad: [IAD] }, { fra: [FRA, DEAD6], iad: [IAD] }],
])('a rollout is applied if it %s', async (_, before, after) => {
  await open(before)
  expect(await apply(after)).toBe('done')
})

test.each([
  ['down', `${LOSS} for ${AREA}`],
  ['drain', 'done'],
])('a rollout that moves a fence to a pool with the override %s ends as: %s', async (action, outcome) => {
  await open({})
  expect((await api.post('/api/v1/overrides', { target: 'web/iad', action, reason: 'test' })).statusCode).toBe(201)
  expect(await apply({ area: fence('iad') })).toBe(outcome)
})

test('allowUnserved accepts that clients lose their last healthy address', async () => {
  await open({})
  expect(await apply({ fra: [] }, { allowUnserved: true })).toBe('done')
})

test.each([
  ['a fence', 'done', { fra: [] }],
  ['a whole name', LOSS, { fra: [], iad: [] }],
])('a rollback that empties %s ends as: %s', async (_, outcome, before) => {
  await open(before)
  await apply({})
  expect(await outcomeOf('rollbacks', {})).toBe(outcome)
})
