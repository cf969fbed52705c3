import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { Origin } from '../support/origins.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { verdictOf } from '../support/status.ts'

const AMS = '127.0.47.1'
const ORD = '127.0.47.2'

let server: TestServer
let origins: Origin[]

beforeAll(async () => {
  const port = await freePort()
  origins = [AMS, ORD].map((address) =>
    Origin.http(address, port, (request, response) => response.writeHead(request.url === '/healthz' ? 200 : 404).end()),
  )
  await Promise.all(origins.map((origin) => origin.open()))
  server = await startServer({
    'windrose.yaml': `health: { control: [] }
sites: { ams: { country: NL }, ord: { country: US } }
checks: { health: { type: http, port: ${port}, path: /healthz, interval: 4s, timeout: 3s } }
services: { web: { policy: failover, checks: [health], pools: { ams: [${AMS}], ord: [${ORD}] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
`,
    zone: '$TTL 5\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n',
  })
  await eventually(
    () => verdictOf(server, `web/ams/${AMS}`),
    (verdict) => verdict === 'up',
  )
})

afterAll(() => Promise.all([server.stop(), ...origins.map((origin) => origin.close())]))

function plan(from: string, to: string, ...options: string[]) {
  server.write('new.yaml', readFileSync(join(server.folder, 'windrose.yaml'), 'utf8').replace(from, to))
  return server.verb('plan', join(server.folder, 'new.yaml'), ...options)
}

test('a plan finds a typo in the path of a check by asking the real endpoints', async () => {
  const { code, output } = await plan('/healthz', '/helthz')
  expect(output).toContain('! www.gslb.example. loses its last healthy endpoint (web)')
  expect(output).toContain(`web/ams/${AMS}: status 404`)
  expect(output).toContain('checks.health.path is /helthz, was /healthz')
  expect([code, await verdictOf(server, `web/ams/${AMS}`)]).toEqual([1, 'up'])
})

test('a plan stops a pipeline if too many clients move, or the file is refused', async () => {
  const moved = await plan(`ams: [${AMS}], `, '', '--fail-if-moved', '5%')
  expect(moved).toEqual({ code: 1, output: expect.stringContaining('ams -> ord: 100 %') })
  const refused = await plan('www: web', 'www: wep', '--markdown')
  expect(refused).toEqual({ code: 1, output: expect.stringMatching(/Refused.*```text\n.*wep/s) })
  expect((await plan('', '', '--fail-if-moved', '5')).code).toBe(2)
  expect(await plan('', '', '--fail-if-changed')).toEqual({ code: 0, output: expect.stringContaining('No changes.') })
})
