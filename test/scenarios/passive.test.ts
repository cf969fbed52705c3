import { join } from 'node:path'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { addresses, dig } from '../support/dig.ts'
import { TestFleet } from '../support/fleet.ts'
import { Origin } from '../support/origins.ts'
import { eventually, windrose } from '../support/processes.ts'
import { startServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

const A = '127.0.6.1'
const B = '127.0.6.2'
const C = '127.0.6.3'
/** What Patroni responds to GET /primary. */
const RESPONSES = {
  primary: [200, '{"state": "running", "postmaster_start_time": "2026-01-01", "role": "primary"}'],
  replica: [503, '{"state": "running", "postmaster_start_time": "2026-01-01", "role": "replica"}'],
  broken: [503, '{"state": "stopped", "role": "replica"}'],
}
const roles = { [A]: 'primary', [B]: 'replica', [C]: 'replica' }
let fleet
let agent
let server
let origins
let port
let pages

const settings = (path = '/primary', status = 'status: [503], ') => `
sites: { fra: { country: DE }, iad: { country: US } }
checks:
  leader:
    { type: http, port: ${port}, path: ${path}, interval: 2s, fast_interval: 200ms, timeout: 1900ms, rise: 2,
      keep_connection: 1m, passive_when: { ${status}body: '"state": "running"' } }
services: { db: { policy: failover, checks: [leader], ttl: 1s, pools: { fra: [${A}, ${B}], iad: [${C}] } } }
zones: { gslb.example: { records: zone, steer: { db: db } } }
`

beforeAll(async () => {
  port = await freePort(A)
  pages = []
  origins = [A, B, C].map((address) =>
    Origin.http(address, port, (_, response) =>
      response.writeHead(RESPONSES[roles[address]][0]).end(RESPONSES[roles[address]][1]),
    ),
  )
  origins.push(
    Origin.http('127.0.6.9', port, async (request, response) => {
      pages.push(JSON.parse((await request.toArray()).join('')))
      response.end()
    }),
  )
  for (const origin of origins) await origin.open()
  fleet = await TestFleet.start({ servers: ['fra'], agents: ['sin'] })
  server = await startServer({
    'windrose.yaml': `revisions: on\n${fleet.health('fra')}\nnotify: [{ url: "http://127.0.6.9:${port}/" }]${settings()}`,
    zone: ZONE,
    'laptop/zone': ZONE,
    'laptop/new.yaml': settings('/read-write'),
    'laptop/wrong.yaml': settings('/primary', ''),
  })
  agent = fleet.startAgent('sin')
})

afterAll(async () => {
  await agent.stop()
  await server.stop()
  await fleet.stop()
  for (const origin of origins) await origin.close()
})

const answer = async () => addresses(await dig('127.0.0.1', server.port, 'db.gslb.example')).join()
const status = async () => JSON.parse((await server.verb('status', '--json')).output)
const deploy = (pool) => windrose('drain', pool, '--api', server.api, '--reason', 'release', '--', 'true')
const untilChecked = (code, ...words) =>
  eventually(
    () => server.verb('status', ...words, '--check'),
    (result) => result.code === code,
  )

test('replicas are passive from the start, and all is healthy', async () => {
  await eventually(status, ({ agents, services }) => agents[0]?.targets === 3 && services[0].endpoints.passive === 2)
  expect(await answer()).toBe(A)
  expect((await untilChecked(0)).output).toMatch(
    /all healthy.*would not survive the loss of fra.*fra +up +1 of 2, 1 passive\niad +passive/s,
  )
  expect((await untilChecked(0, 'db')).output).toMatch(/db\/iad\/127.0.6.3 +passive .*status 503, passive/)
  expect((await server.verb('status', '--down')).output).toContain('no endpoints down')
  expect((await status()).endpoints[2]).toMatchObject({ verdict: 'down', isPassive: true, disagreeing: [] })
  expect((await server.verb('explain', 'db.gslb.example')).output).toContain('127.0.6.3 dropped: passive')
  const metrics = await (await fetchApi(`${server.api}/metrics`)).text()
  expect(metrics).toContain('windrose_endpoint_passive{service="db",site="iad",endpoint="127.0.6.3"} 1')
  expect(metrics).toMatch(/service="db",verdict="down"} 0\n.*service="db",verdict="passive"} 2\n/s)
})

test('the deploy of the primary is refused, and that of a replica ends well', async () => {
  const refused = await deploy('db/fra')
  expect(refused).toEqual({ code: 1, output: expect.stringContaining(`cannot leave: db/iad/${C} is passive`) })
  expect((await deploy('db/iad')).code).toBe(0)
}, 120_000)

test('a changed check is applied, unless it takes the primary for passive', async () => {
  const file = (name) => join(server.folder, `laptop/${name}.yaml`)
  const { checks } = JSON.parse((await server.verb('plan', file('new'), '--json')).output)
  expect(checks).toMatchObject([{ passed: 3, failed: 0 }])
  expect((await server.verb('apply', file('new'), '--yes')).output).toMatch(/rollout \w+: applied/)
  const wrong = await server.verb('apply', file('wrong'), '--yes')
  expect(wrong).toEqual({ code: 1, output: expect.stringMatching(/no healthy/) })
  expect(await answer()).toBe(A)
}, 120_000)

test('a switchover moves the answers, outlasts a restart, and pages nobody', async () => {
  Object.assign(roles, { [A]: 'replica', [C]: 'primary' })
  await eventually(answer, (now) => now === C)
  await untilChecked(0)
  await server.halt()
  await server.start()
  expect(await answer()).toBe(C)
  await untilChecked(0)
  expect(pages).toEqual([])
}, 120_000)

test('a replica that breaks is down', async () => {
  roles[B] = 'broken'
  await eventually(
    () => server.verb('status', '--down'),
    ({ output }) => /127.0.6.2 +down .*status 503, expected/.test(output),
  )
  await untilChecked(1)
  roles[B] = 'replica'
  await untilChecked(0)
}, 120_000)

test('a cluster without a primary pages', async () => {
  roles[C] = 'replica'
  const [page] = await eventually(
    async () => pages,
    ({ length }) => length > 0,
    120_000,
  )
  expect(page.text).toMatch(/no active one|no other is active/)
  expect((await untilChecked(1, 'db')).code).toBe(1)
  expect((await untilChecked(1)).output).toContain('service db has passive endpoints, but no active one')
}, 180_000)
