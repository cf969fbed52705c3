import { addresses, dig } from '../support/dig.ts'
import { TestFleet } from '../support/fleet.ts'
import { Origin } from '../support/origins.ts'
import { eventually } from '../support/processes.ts'
import { startServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

const FRA = '127.0.7.1'
const IAD = '127.0.7.2'
/** `blog` and `shop` have the proxy of Frankfurt in the file. `wiki` and `mail` get it from a source. */
const SETTINGS = `
sites: { fra: { country: DE }, iad: { country: US } }
checks: { web: { type: http, interval: 2s, timeout: 1900ms } }
services:
  blog: { policy: failover, checks: [web], pools: { fra: [${FRA}], iad: [${IAD}] } }
  shop: { policy: failover, checks: [web], pools: { fra: [${FRA}], iad: [${IAD}] } }
  wiki: { policy: failover, checks: [web], pools: { fra: [], iad: [${IAD}] } }
  mail: { policy: failover, checks: [web], pools: { fra: [], iad: [${IAD}] } }
zones: { gslb.example: { records: zone, steer: { blog: blog, shop: shop, wiki: wiki, mail: mail } } }
`
const NAMES = ['blog', 'shop', 'wiki', 'mail']
const dead = new Set<string>()
/** Like nginx, the proxy has a default page for names that it does not know. */
const proxy = Origin.http(FRA, 80, ({ headers }, response) =>
  response.writeHead(dead.has(headers.host.split('.')[0]) ? 502 : 200).end(),
)
const spare = Origin.http(IAD, 80)
let fleet
let agent
let server

beforeAll(async () => {
  await Promise.all([proxy.open(), spare.open()])
  fleet = await TestFleet.start({ servers: ['fra'], agents: ['sin'] })
  server = await startServer({ 'windrose.yaml': fleet.health('fra') + SETTINGS, zone: ZONE })
  agent = fleet.startAgent('sin')
})

afterAll(async () => {
  await agent.stop()
  await server.stop()
  await Promise.all([fleet.stop(), proxy.close(), spare.close()])
})

/** Resolves when exactly these services have left Frankfurt. */
function untilLeft(...expected) {
  const listLeft = async () => {
    const answers = await Promise.all(NAMES.map((name) => dig('127.0.0.1', server.port, `${name}.gslb.example`)))
    return NAMES.filter((_, i) => addresses(answers[i]).join() === IAD)
  }
  return eventually(listLeft, (left) => left.join() === expected.join())
}

test('each service behind one proxy gets the verdict of its own application, from the file or from a source', async () => {
  for (const name of ['wiki', 'mail']) expect((await server.verb('endpoint', 'add', `${name}/fra/${FRA}`)).code).toBe(0)
  await untilLeft()
  dead.add('shop').add('mail')
  expect(await untilLeft('shop', 'mail')).toHaveLength(2)
})

test('a dead proxy takes all of them away', async () => {
  await proxy.close()
  expect(await untilLeft(...NAMES)).toHaveLength(4)
})
