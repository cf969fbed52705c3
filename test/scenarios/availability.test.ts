import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { Origin } from '../support/origins.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

let origins: Origin[]
let server: TestServer

beforeAll(async () => {
  const port = await freePort('127.0.4.40')
  origins = ['127.0.4.40', '127.0.5.40'].map((address) => Origin.http(address, port))
  for (const origin of origins) await origin.open()
  server = await startServer({
    'windrose.yaml': `
sites: { fra: { country: DE }, iad: { country: US } }
checks: { http: { type: http, port: ${port}, interval: 2s, timeout: 1900ms, rise: 1, fall: 3 } }
services:
  web: { policy: failover, ttl: 4s, checks: [http], pools: { fra: [127.0.4.40], iad: [127.0.5.40] } }
  plain: { policy: failover, pools: { fra: [192.0.2.1] } }
zones: { gslb.example.com: { records: zone, steer: { www: web, plain: plain } } }
server: { udp_threads: 1, stop_delay: 0s }
health: { control: [] }
`,
    zone: ZONE,
  })
})
afterAll(() => Promise.all([server.stop(), ...origins.map((origin) => origin.close())]))

const json = async (...args: string[]) => JSON.parse((await server.verb(...args, '--json')).output)
const web = async () => (await json('availability', 'web')).services[0]

test('a failover costs users less than its site loses, and both reports still have that cost after a restart', async () => {
  await eventually(web, ({ measuredSeconds }) => measuredSeconds > 0)
  origins[0]!.status = 500
  const before = await eventually(web, ({ sites, lostSeconds }) => sites[0].lostSeconds > lostSeconds + 6)
  const { incident, lostSeconds } = before.costliest.find(({ site }) => site === 'fra')
  expect(lostSeconds).toBeGreaterThan(0)

  await server.halt()
  await server.start()
  await eventually(web, ({ measuredSeconds }) => measuredSeconds > before.measuredSeconds + 3)
  expect((await json('incident', 'show', incident)).services[0].lostSeconds).toBeCloseTo(lostSeconds, 1)
  expect((await server.verb('incident', 'show', incident)).output).toMatch(
    /time lost\n *web +.*Estimated for new connections from probes/is,
  )
  const { code, output } = await server.verb('availability', '--since', '30d')
  expect([code, output]).toEqual([0, expect.stringContaining(incident)])
  expect(output).toMatch(/^web +\d\d?\.\d\d % .* fra \d\d?\.\d\d %, iad .*\nplain +no data /m)
}, 240_000)
