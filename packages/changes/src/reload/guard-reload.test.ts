import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { openApi } from '@windrose/server/testing/control-api'
import { openFixture, probingWhatIf, ZONE } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'

const [FRA, IAD, NEW] = ['127.0.14.1', '127.0.14.2', '127.0.14.3']

let origin
let server
let api
/** The addresses that were probed. */
let asked

const configWith = (path, more = '') => `
listen: 127.0.0.1:5300
state_dir: state
health: { control: [] }
sites: { fra: { at: [50, 8] }, iad: { at: [39, -77] } }
checks: { app: { type: http, host: www.example.com, port: ${origin.address().port}, path: ${path} } }
services:
  web: { policy: failover, checks: [app], pools: { fra: [${FRA}], iad: [${IAD}] } }
  ${more}
zones: { gslb.example.com: { records: gslb.zone, steer: { www: web } } }
`

beforeEach(async () => {
  asked = new Set()
  origin = createServer(({ url, socket }, response) => {
    asked.add(socket.localAddress)
    const passes = url === '/ready' || (url === '/only-iad' && socket.localAddress === IAD)
    response.writeHead(passes ? 200 : 404, { connection: 'close' }).end()
  })
  await once(origin.listen(0, '0.0.0.0'), 'listening')
  server = await openFixture(configWith('/healthz'), { host: { whatIf: probingWhatIf } })
  api = await openApi(server)
  for (const address of [FRA, IAD]) await server.report(address, Verdict.up)
})
afterEach(async () => {
  await api.close()
  await server.close()
  await origin[Symbol.asyncDispose]()
})

async function reload(config, consent = {}) {
  if (config !== undefined) server.writeConfig(config)
  return (await api.post('/api/v1/reload', consent)).json()
}

const writeZone = (lines) => writeFileSync(join(server.directory, 'gslb.zone'), lines)
const reloadState = async () => (await api.get('/api/v1/status')).json().servers[0].reload

test('a reload refuses a changed check that fails on all endpoints, also by SIGHUP, until it is overruled', async () => {
  const { revision } = server.served.current.compiled.configuration
  expect((await reload(configWith('/raedy'))).detail).toMatch(
    /^the changed check app fails on all endpoints of web that pass now: status 404.*--allow-failing-checks/,
  )
  expect((await server.loader.reloader.reload('SIGHUP')).reloaded).toBe(false)
  expect((await reload(undefined, { allowSlips: true })).status).toBe(422)
  expect([server.served.current.compiled.configuration.revision, await reloadState()]).toEqual([revision, 'refused'])
  expect((await reload(undefined, { allowFailingChecks: true })).changed).toBe(true)
  expect(await reloadState()).toBeUndefined()
})

test.each(['/ready', '/only-iad'])('a reload takes the check of %s, which an endpoint passes', async (path) => {
  expect((await reload(configWith(path))).changed).toBe(true)
})

test('a reload does not probe an endpoint that is down, nor let it excuse a check', async () => {
  await server.report(IAD, Verdict.down)
  expect([(await reload(configWith('/only-iad'))).status, [...asked]]).toEqual([422, [FRA]])
})

test('a reload probes nothing for a new service, or in the outage of a whole service', async () => {
  const added = `api: { policy: failover, checks: [app], pools: { fra: [${NEW}] } }`
  expect((await reload(configWith('/healthz', added))).changed).toBe(true)
  for (const address of [FRA, IAD]) await server.report(address, Verdict.down)
  expect([(await reload(configWith('/raedy', added))).changed, [...asked]]).toEqual([true, []])
})

test.each([
  '@ IN MX 10 mail.example.net',
  'docs IN CNAME pages.gslb.example.com',
  'docs.gslb.example.com IN TXT "text"',
  '_dmarc IN TXT v=DMARC1; p=reject',
  '@ IN TXT v=spf1 -all',
])('a reload refuses the new slip "%s", but not when the zone has it already', async (line) => {
  writeZone(`${ZONE}${line}\n`)
  const { detail, problems } = await reload()
  expect(detail).toMatch(/^the zone files have 1 new slip: correct it, or run "windrose reload --allow-slips"/)
  expect(problems).toMatchObject([{ severity: 'error', line: 7 }])
  expect((await reload(undefined, { allowSlips: true })).changed).toBe(true)
  writeZone(`${ZONE}more IN TXT "text"\n${line.replace(' IN ', '  60 IN ')}\n`)
  expect(await reload()).toMatchObject({
    changed: true,
    warnings: expect.arrayContaining([expect.objectContaining({ line: 8 })]),
  })
})

test('a new slip is refused among more old ones than a reload lists', async () => {
  const slips = (count) => Array.from({ length: count }, (_, i) => `t${i} IN TXT two words\n`).join('')
  writeZone(ZONE + slips(500))
  expect((await reload(undefined, { allowSlips: true })).changed).toBe(true)
  writeZone(ZONE + slips(501))
  expect((await reload()).problems).toMatchObject([{ line: 507 }])
})
