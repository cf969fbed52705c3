import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { composeMessage, parseMessage, queryMessage, Rcode, Rtype } from '@windrose/dns'
import { ambientFrom, Exchange, Runtime, respond } from '@windrose/nameserver'
import { openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, ZONE } from '@windrose/server/testing/server'

const closers = []
afterEach(async () => {
  for (const close of closers.splice(0)) await close()
})

async function start(config, ask) {
  const server = await openFixture(config, { host: { dns: { ask, systemResolvers: () => [] } } })
  const api = await openApi(server)
  closers.push(api.close, server.close)
  writeFileSync(join(server.directory, 'gslb.zone'), `${ZONE}@ NS ns2\nns2 A 198.51.100.53\n`)
  await server.reloader.reload('api')
  const drain = async (target) => (await api.post('/api/v1/deploys', { target, reason: 'x' })).json().override.id
  return { ...server, api, drain }
}

/** Two servers without a store. `network` gets each question of the first one, and what the second one responds. */
async function open(service, { network = (_question, response) => response, edit = (text) => text } = {}) {
  const config = edit(
    CONFIG.replace('127.0.0.1:5300', '192.0.2.53:53')
      .replace('services:\n', `services:\n  app: { capacity: off, ${service} }\n`)
      .replace('steer: {', 'steer: { "*.app": app,'),
  )
  const second = await start(config)
  let draws = 0
  const runtime = new Runtime(
    ambientFrom(() => (draws++ * 0.618) % 1),
    second.served.current.snapshot,
  )
  const first = await start(config, async (question) => {
    const exchange = new Exchange(new Uint8Array(0), new Uint8Array(65_535))
    exchange.take(composeMessage(queryMessage(question)))
    exchange.source.set([192, 0, 2, 53])
    exchange.family = 4
    exchange.takeTransport(false)
    const length = respond(exchange, runtime)
    return network(question, parseMessage(exchange.out.slice(0, length)))
  })
  const id = await first.drain('app/iad')
  const survey = async () =>
    (await first.api.post(`/api/v1/deploys/${id}/survey`, {}))
      .json()
      .servers.map(({ name, state }) => `${name} ${state}`)
  return { second, survey }
}

const POOLS = 'pools: { fra: [10.0.1.1], iad: [10.0.2.1] }'
const NS2 = 'ns2.gslb.example.com'

test.each([
  [`policy: all, ${POOLS}`],
  [`policy: round_robin, ${POOLS}`],
  [`policy: consistent, ${POOLS}`],
  [`policy: nearest, ${POOLS}`],
  ['policy: all, pools: { fra: ["2001:db8::a"], iad: ["2001:db8::b"] }'],
  ['policy: round_robin, pools: { fra: [{ cname: a.example. }], iad: [{ cname: B.example. }] }'],
])('another server is found to hand out a pool of { %s } until it has a drain too', async (service) => {
  const { second, survey } = await open(service)
  expect(await survey()).toEqual([`${NS2} handing_out`])
  await second.drain('app/iad')
  expect(await survey()).toEqual([])
})

test.each([
  ['does not respond', 'silent', { network: () => Promise.reject(new Error('timeout')) }],
  [
    'is another program',
    'secondary',
    { network: ({ qtype }, response) => (qtype === Rtype.AXFR ? { rcode: Rcode.FORMERR } : response) },
  ],
  ['may transfer the zone', 'secondary', { edit: (text) => `${text}    secondaries: { allow: [198.51.100.53] }\n` }],
])('a name server that %s is %s', async (_, state, options) => {
  expect(await (await open(`policy: all, ${POOLS}`, options)).survey()).toEqual([`${NS2} ${state}`])
})

test('a name server is unknown if queries cannot pose as the clients of the target', async () => {
  expect(await (await open(`policy: nearest, ecs: off, ${POOLS}`)).survey()).toEqual([`${NS2} unknown`])
})

test('a server that listens only on loopback queries no other machine', async () => {
  const edit = (text) => text.replace('192.0.2.53:53', '127.0.0.1:5300')
  expect(await (await open(`policy: all, ${POOLS}`, { edit })).survey()).toEqual([])
})
