/** The main job from end to end. The other features have their scenarios in the slow suite. */
import { freePort } from '../packages/store/src/testing/free-port.ts'
import { addresses, dig } from './support/dig.ts'
import { TestFleet } from './support/fleet.ts'
import { Origin } from './support/origins.ts'
import { eventually, type Running } from './support/processes.ts'
import { startServer, type TestServer } from './support/server.ts'
import { statusOf } from './support/status.ts'
import { TESTBURG, ZONE } from './support/zone.ts'

const FRA = '127.0.6.10'
const IAD = '127.0.7.10'
const servers: TestServer[] = []
let origins: Origin[]
let fleet: TestFleet
let agent: Running

beforeAll(async () => {
  const port = await freePort(FRA)
  origins = [FRA, IAD].map((address) => Origin.http(address, port))
  for (const origin of origins) await origin.open()
  fleet = await TestFleet.start({ servers: ['fra', 'iad'], agents: ['sin'] })
  const configuration = `
sites: { iad: { at: [38.95, -77.45], country: US }, fra: { at: [50.11, 8.68], country: DE } }
checks: { http: { type: http, port: ${port}, interval: 2s, fast_interval: 200ms, timeout: 1900ms, rise: 2, fall: 3 } }
services: { web: { policy: nearest, checks: [http], pools: { iad: [${IAD}], fra: [${FRA}] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
`
  for (const vantage of ['fra', 'iad']) {
    servers.push(await startServer({ 'windrose.yaml': configuration + fleet.health(vantage), zone: ZONE }))
  }
  agent = fleet.startAgent('sin')
})

afterAll(async () => {
  const codes = await Promise.all([agent, ...servers].map((program) => program?.stop()))
  for (const origin of origins) await origin.close()
  await fleet.stop()
  expect(codes).toEqual([0, 0, 0])
})

/** Waits until both servers give a client in Germany this address. */
async function untilAnswered(address: string): Promise<void> {
  for (const { port } of servers) {
    await eventually(
      async () => addresses(await dig('127.0.0.1', port, 'www.gslb.example', `+subnet=${TESTBURG}`)),
      (found) => found.join() === address,
    )
  }
}

test('the agent gets its targets through Redis, and votes at both servers', async () => {
  for (const server of servers) {
    await eventually(
      async () => (await statusOf(server)).agents,
      ([sin]) => sin?.state === 'voting' && sin.targets === 2,
    )
  }
})

test('a client gets the nearest site, the other one while it is down, and the nearest again after its repair', async () => {
  await untilAnswered(FRA)
  await origins[0].close()
  await untilAnswered(IAD)
  await origins[0].open()
  await untilAnswered(FRA)
})

test('a drain at one server moves the clients of both', async () => {
  expect(await servers[0].verb('drain', 'fra', '--reason', 'works')).toMatchObject({ code: 0 })
  await untilAnswered(IAD)
})
