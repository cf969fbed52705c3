import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { Origin } from '../support/origins.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { statusOf, verdictOf } from '../support/status.ts'
import { UdpClient } from '../support/udp-client.ts'

const ONE = '127.0.29.1'
const TWO = '127.0.29.2'
const DEAD = '127.0.29.3'
const NEW = '127.0.29.4'
const BACKUP = '127.0.29.9'
const ALIAS = 'web/fra/group.cloud.example.'
const HEAD = '$TTL 5\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n'
const groupOf = (...addresses: string[]): string => HEAD + addresses.map((address) => `group A ${address}\n`).join('')

/** A second server stands in for the resolver. */
let resolver: TestServer
let server: TestServer
let origins: Origin[]
let client: UdpClient
const hosts = new Set<string>()

const answerTo = async (name: string) => (await client.ask({ name: `${name}.gslb.example` }))?.addresses
const untilAnswer = (name: string, ...wanted: string[]) =>
  eventually(
    () => answerTo(name),
    (addresses) => addresses?.match(/[\d.]+/g)?.join() === wanted.join(),
  )
const untilVerdict = (id: string, wanted: string | undefined) =>
  eventually(
    () => verdictOf(server, id),
    (verdict) => verdict === wanted,
  )

beforeAll(async () => {
  const port = await freePort()
  origins = [ONE, TWO, NEW, BACKUP].map((address) =>
    Origin.http(address, port, (request, response) => {
      hosts.add(`${address} ${request.headers.host?.split(':')[0]}`)
      response.end()
    }),
  )
  await Promise.all(origins.map((origin) => origin.open()))
  resolver = await startServer({
    'windrose.yaml': 'health: { control: [] }\nzones: { cloud.example: { records: zone } }\n',
    zone: groupOf(ONE, TWO, DEAD),
  })
  server = await startServer({
    'windrose.yaml': `server: { resolvers: ["127.0.0.1:${resolver.port}"] }
health: { control: [] }
sites: { fra: { country: DE }, iad: { country: US } }
checks: { h: { type: http, port: ${port}, interval: 1s, timeout: 900ms } }
services:
  web:
    policy: failover
    checks: [h]
    pools: { fra: [{ alias: group.cloud.example }], iad: [{ address: 192.0.2.1, check_address: ${BACKUP} }] }
  static: { policy: failover, checks: [h], pools: { fra: [{ alias: link.gslb.example }] } }
  cname: { policy: failover, pools: { fra: [{ cname: group.cloud.example }] } }
  steered: { policy: failover, pools: { fra: [{ alias: cname.gslb.example }] } }
zones: { gslb.example: { records: zone, steer: { www: web, one: web/fra, static: static, cname: cname, steered: steered } } }
`,
    zone: `${HEAD}link CNAME group.cloud.example.\n`,
  })
  client = new UdpClient('127.0.0.1', server.port)
})

afterAll(async () => {
  client.close()
  await Promise.all([server.stop(), resolver.stop(), ...origins.map((origin) => origin.close())])
})

test('a dead address of an alias is shown as down and not answered', async () => {
  await untilVerdict(`${ALIAS}/${DEAD}`, 'down')
  for (const name of ['www', 'one']) await untilAnswer(name, ONE, TWO)
  expect(await verdictOf(server, ALIAS)).toBe('up')
  expect(hosts).toContain(`${TWO} group.cloud.example`)
})

test('an alias is followed through a CNAME of our zones to a name outside', async () => {
  await untilAnswer('static', ONE, TWO)
  await untilAnswer('steered', ONE, TWO, DEAD)
})

test('an endpoint is checked at its check_address, which status shows', async () => {
  await untilVerdict('web/iad/192.0.2.1', 'up')
  expect(hosts).toContain(`${BACKUP} 192.0.2.1`)
  expect((await statusOf(server)).endpoints).toContainEqual(expect.objectContaining({ checkAddress: BACKUP }))
  expect((await server.verb('status', 'web')).output).toContain(`checked at ${BACKUP}`)
})

test('the addresses of an alias follow its name', async () => {
  resolver.write('zone', groupOf(DEAD, NEW))
  await resolver.reload()
  await untilVerdict(`${ALIAS}/${ONE}`, undefined)
  expect(await verdictOf(server, `${ALIAS}/${NEW}`)).toBe('up')
  await untilAnswer('www', NEW)
})

test('addresses and their verdicts outlive kill -9 while the resolver is away', async () => {
  await eventually(
    () => server.read('state/aliases.json'),
    (saved) => saved.includes(NEW),
  )
  await resolver.halt()
  await server.halt('SIGKILL')
  await server.start()
  expect(await answerTo('one')).toBe(NEW)
})

test('a drain of an alias covers all its addresses', async () => {
  const { code } = await server.verb(
    'drain',
    ALIAS,
    '--for',
    '1h',
    '--reason',
    'test',
    '--token-file',
    `${server.folder}/state/token`,
  )
  expect(code).toBe(0)
  await untilAnswer('www', '192.0.2.1')
})
