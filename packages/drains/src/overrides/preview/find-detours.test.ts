import { TrafficMeter } from '@windrose/history'
import { openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { realClock } from '@windrose/system'

/** `api` prefers fra, whatever the order of its pools. `web` has no IPv6 at sin. */
const SERVICES = `services:
  api: { policy: { failover: [fra, iad] }, checks: [tcp], pools: { iad: [192.0.2.2], fra: [192.0.2.1] } }
  web:
    policy: nearest
    pools: { fra: [192.0.2.3, "2001:db8::3"], iad: [192.0.2.4, "2001:db8::4"], sin: [192.0.2.5] }
  plain:
    policy: { geo: { areas: { "country:DE": { sites: [fra], fence: true }, default: [] } } }
    pools: { fra: [192.0.2.6], sin: [192.0.2.7] }
  shop:
    policy: failover
    pools: { fra: [192.0.2.8, "2001:db8::8"], sin: [192.0.2.9], iad: [192.0.2.10, "2001:db8::10"] }
geo:`
const THREE = CONFIG.replace(/^services:.*^geo:/ms, SERVICES).replace('www: web', 'api: api, shop: shop')

let server
let api
let skipMs
beforeEach(async () => {
  skipMs = 0
  let skippedMs = 0
  const monotonicMs = () => realClock.monotonicMs() + skippedMs
  const sleep = (ms) => {
    skippedMs += skipMs
    return realClock.sleep(ms)
  }
  server = await openFixture(THREE, { clock: { ...realClock, monotonicMs, sleep, every: () => () => undefined } })
  api = await openApi(server)
})
afterEach(async () => {
  jest.restoreAllMocks()
  await api.close()
  await server.close()
})

async function report(fra, iad) {
  await server.report('192.0.2.1', fra)
  if (iad !== undefined) await server.report('192.0.2.2', iad)
}

/** Takes a target, and a percentage after a space. */
function toRequest(text) {
  const [target, percent = 100] = text.split(' ')
  return { target, action: 'drain', share: percent / 100 }
}

const drain = async (text, more) =>
  (await api.post('/api/v1/overrides', { ...toRequest(text), reason: 'work', ...more })).json()
const preview = (text, more) =>
  api.get(`/api/v1/overrides/preview?${new URLSearchParams({ ...toRequest(text), ...more })}`)
const warningsOf = async (text, service, more) =>
  (await preview(text, more)).json().warnings.filter((warning) => warning.includes(`of ${service} `))

test.each([
  [['fra', 'iad 25'], 'api/iad', 'api', ['three quarters of the clients of api go to fra, which is drained']],
  [['web/iad', 'web/fra 25'], 'fra', 'web', ['some clients of web lose their IPv6 address']],
  [['fra'], 'api/iad 25', 'api', ['a quarter of the clients of api go to fra, which is drained']],
  [['web/iad'], 'web/fra 25', 'web', ['some clients of web lose their IPv6 address']],
  [['api/iad 10'], 'fra', 'api', ['10 % of the clients of api stay at fra']],
  [['api/iad 10'], 'fra 5', 'api', ['5 % of the clients of api stay at fra']],
  [['fra', 'api/iad 50'], 'api/iad 20', 'api', []],
  [[], 'api/fra 25', 'api', []],
  [[], 'plain/fra', 'plain', ['some clients of plain (fenced in country:DE) stay at fra']],
])('beside the drains %j, the preview of %s says of %s: %j', async (drains, asked, service, warnings) => {
  await report(Verdict.up, Verdict.up)
  for (const text of drains) await drain(text)
  expect(await warningsOf(asked, service)).toEqual(warnings)
  expect((await drain(asked)).warnings).toEqual(expect.arrayContaining(warnings))
})

test('a preview says that clients go from one dead site to another', async () => {
  await report(Verdict.up, Verdict.up)
  await report(Verdict.down, Verdict.down)
  expect(await warningsOf('api/fra', 'api')).toEqual(['all clients of api go to iad, which is down'])
  expect(await warningsOf('api/iad', 'api')).toEqual([])
})

test('a preview says that clients go to a site without a check result, unless they come from one', async () => {
  expect(await warningsOf('api/fra', 'api')).toEqual([])
  await report(Verdict.up)
  expect(await warningsOf('api/fra', 'api')).toEqual(['all clients of api go to iad, which has no check result'])
})

test('a forced down is compared like a drain', async () => {
  await report(Verdict.up, Verdict.up)
  await drain('api/iad')
  expect(await warningsOf('api/fra', 'api', { action: 'down' })).toEqual([
    'all clients of api go to iad, which is drained',
  ])
})

test('recent queries weigh the clients of a detour', async () => {
  const { configuration, maps } = server.fleet.endpointIndex
  const { classes } = maps[configuration.services[2].clientMap]
  const fenced = classes.findIndex(({ areas }) => areas[0] !== 0)
  const counts = Float64Array.from(classes, (_, number) => (number === fenced ? 370 : number === 0 ? 630 : 0))
  jest.spyOn(TrafficMeter.prototype, 'byClass').mockReturnValue({ counts })
  expect((await preview('plain/fra')).json().detours).toEqual([
    { service: 'plain', family: 'ipv4', kind: 'stays', sites: ['fra'], share: 0.37, area: 'country:DE' },
  ])
})

test('a preview ends when its drain does, and sees what the end of another drain causes', async () => {
  await report(Verdict.up, Verdict.up)
  await drain('iad', { from: '2099-01-04T02:00Z', for: '4h' })
  expect(await warningsOf('api/fra', 'api', { expires: '2099-01-04T02:00Z' })).toEqual([])
  expect(await warningsOf('api/fra', 'api', { expires: '2099-01-04T02:01Z' })).toHaveLength(1)
  await drain('shop/sin', { expires: '2098-01-01T00:00Z' })
  expect(await warningsOf('shop/fra', 'shop', { expires: '2098-01-02T00:00Z' })).toEqual([
    'from 2098-01-01T00:00Z, an earlier override ends. Then all clients of shop lose their IPv6 address',
  ])
})

test('a booking that harms more clients than the drain does at first is named', async () => {
  await report(Verdict.up, Verdict.up)
  await drain('api/iad 10')
  await drain('iad', { from: '2099-01-04T02:00Z', for: '4h' })
  expect(await warningsOf('api/fra', 'api')).toEqual([
    '10 % of the clients of api stay at fra',
    expect.stringMatching(/^from 2099-01-04T02:00Z, .* Then all clients of api stay at fra$/),
  ])
})

test('a drain is made although its preview fails', async () => {
  jest.spyOn(TrafficMeter.prototype, 'byClass').mockImplementation(() => {
    throw new Error('broken')
  })
  expect((await drain('fra')).warnings).toEqual(['no preview: broken'])
  expect(server.fleet.overrides.inForce).toHaveLength(1)
})

test('a drain is in force before its preview is computed, and a preview that takes too long is given up', async () => {
  skipMs = 61_000
  expect((await preview('fra')).json()).toMatchObject({
    status: 422,
    detail: expect.stringContaining('more than 60 s'),
  })
  expect((await drain('fra', { dryRun: true })).status).toBe(422)
  expect((await drain('fra')).warnings).toEqual([expect.stringMatching(/^no preview: .* more than 5 s/)])
  skipMs = 0
  const seen = []
  jest
    .spyOn(TrafficMeter.prototype, 'byClass')
    .mockImplementation(() => void seen.push(server.fleet.overrides.inForce.length))
  await drain('api/iad')
  expect(seen).toEqual([2])
})
