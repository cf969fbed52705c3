/*
 * A fleet of the last release is upgraded one machine at a time, under queries. No check has a key of tuning, so each has the default
 * timing of the release that reads it. Each server has a broken path to one endpoint all the time. The tests are its phases, and run in order.
 */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type RequestListener } from 'node:http'
import { createServer as createTcpServer, type Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { askOn } from '../support/ask-on.ts'
import { TestFleet } from '../support/fleet.ts'
import { Origin } from '../support/origins.ts'
import { Pager } from '../support/pager.ts'
import { endProcess, eventually, type Running, runVerb, WINDROSE } from '../support/processes.ts'
import { buildRelease, LAST_RELEASE, programIn } from '../support/release-build.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { metric, statusOf } from '../support/status.ts'
import { UdpClient } from '../support/udp-client.ts'
import { ZONE } from '../support/zone.ts'

jest.setTimeout(900_000)

const FRA = '127.0.8.1'
const IAD = '127.0.8.2'
const DEAD = '127.0.8.3'
const APPLIED = '127.0.8.4'
/** The primary of `first` is out of reach for the server that is upgraded first, and that of `last` for the other one. */
const CUT_OFF = ['first', 'last']
/** Each has the addresses and the check of one of those, on port 80. */
const NEIGHBOURS = CUT_OFF.map((name) => `beside-${name}`)
/** What each name must be answered with at every moment. */
const ANSWERS = {
  front: FRA,
  db: IAD,
  cache: FRA,
  drained: IAD,
  held: IAD,
  failed: IAD,
  applied: APPLIED,
  ...Object.fromEntries([...CUT_OFF, ...NEIGHBOURS].map((name) => [name, FRA])),
}

/** The tests change only the service `free`. */
const settings = ([plain, proxied, role, cache, paths]: readonly number[], applied: string): string => `
sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
checks:
  plain: { type: http, port: ${plain} }
  proxied: { type: http, port: ${proxied}, proxy_protocol: v1 }
  role: { type: http, port: ${role}, passive_when: { status: [503] } }
  cache: { type: tcp, port: ${cache}, expect_text: "role:master", passive_when: { body: "role:slave" } }
${CUT_OFF.map((name) => `  ${name}: { type: http, port: ${paths}, path: /${name}, auth: { token: prober } }`).join('\n')}
  heartbeat: { type: push, ttl: 1d }
services:
  front: { policy: failover, checks: [proxied], pools: { fra: [${FRA}], iad: [${IAD}] } }
  db: { policy: all, checks: [role], pools: { fra: [${FRA}], iad: [${IAD}] } }
  cache: { policy: all, checks: [cache], pools: { fra: [${FRA}], iad: [${IAD}] } }
  drained: { policy: failover, checks: [plain], pools: { fra: [${FRA}], iad: [${IAD}] } }
  held:
    policy: { failover: { tiers: [fra, iad], failback: manual } }
    checks: [heartbeat]
    pools: { fra: [${FRA}], iad: [${IAD}] }
  failed: { policy: failover, checks: [plain], pools: { sin: [${DEAD}], iad: [${IAD}] } }
${CUT_OFF.map((name) => `  ${name}: { policy: { failover: { failback: manual } }, checks: [${name}], pools: { fra: [${FRA}], iad: [${IAD}] } }`).join('\n')}
${CUT_OFF.map((name, i) => `  ${NEIGHBOURS[i]}: { policy: failover, checks: [${name}], pools: { fra: [${FRA}], iad: [${IAD}] } }`).join('\n')}
  applied: { policy: all, pools: { fra: [${applied}] } }
  free: { policy: failover, pools: { fra: [192.0.2.1], iad: [192.0.2.2], sin: [192.0.2.3] } }
zones:
  gslb.example:
    records: zone
    steer: { ${[...Object.keys(ANSWERS), 'free'].map((name) => `${name}: ${name}`).join(', ')} }
`

let earlier: string
let fleet: TestFleet
let agent: Running
let pager: Pager
let ports: number[]
let dead: Origin
let origins: Origin[]
let fronts: Server[]
let ns1: TestServer
let ns2: TestServer
const servers: TestServer[] = []
let probesWithoutHeader = 0
let arePathsBroken = false
/** Each process has a folder here with its token, by which the origins know it. */
let secrets: string
/** When the fleet was ready for its upgrade, in ISO 8601. */
let since: string
let before: { readonly pages: number; readonly overrides: string[]; readonly transitions: unknown[] }
let stopWatching: () => Promise<{ lost: number; moves: string[] }>

const get = async ({ api }: TestServer, path: string) => (await fetchApi(`${api}/api/v1/${path}`)).json()

/** An application that takes HTTP only behind a header of the PROXY protocol. */
async function openFront(address: string, port: number): Promise<Server> {
  const http = createServer((_, response) => response.setHeader('connection', 'close').end())
  const front = createTcpServer((socket) => {
    socket.on('error', () => {})
    socket.once('data', (data) => {
      if (!data.toString().startsWith('PROXY ')) {
        probesWithoutHeader++
        return void socket.destroy()
      }
      socket.pause().unshift(data.subarray(data.indexOf('\n') + 1))
      http.emit('connection', socket)
      socket.resume()
    })
  })
  await new Promise<void>((resolve) => front.listen(port, address, resolve))
  return front
}

/** Leaves the probes of one server unanswered. */
const answerOnPaths: RequestListener = ({ url, headers }, response) => {
  const lost = { '/first': 'Bearer fra', '/last': 'Bearer iad' }[url!]
  if (!arePathsBroken || headers.authorization !== lost) response.end()
}

function localDirOf(vantage: string): string {
  mkdirSync(join(secrets, vantage), { recursive: true })
  writeFileSync(join(secrets, vantage, 'prober'), vantage, { mode: 0o600 })
  return join(secrets, vantage)
}

async function push(address: string, status: string): Promise<void> {
  const headers = { authorization: `Bearer ${ns1.read('state/token').trim()}`, 'content-type': 'application/json' }
  const request = { method: 'PUT', headers, body: JSON.stringify({ status }) }
  expect((await fetch(`${ns1.api}/api/v1/push/heartbeat/${address}`, request)).status).toBe(204)
}

async function untilAnswered(answers: Readonly<Record<string, string>>): Promise<void> {
  for (const { port } of servers) {
    const client = new UdpClient('127.0.0.1', port)
    for (const [name, wanted] of Object.entries(answers)) {
      const ask = async () => `${name} ${(await client.ask({ name: `${name}.gslb.example` }))?.addresses}`
      await eventually(ask, (answer) => answer === `${name} ${wanted}`)
    }
    client.close()
  }
}

/** Asks a server for all names until it is stopped. */
function watch({ port }: TestServer): typeof stopWatching {
  const client = new UdpClient('127.0.0.1', port)
  const moves = new Set<string>()
  const stopAsking = askOn(port, 'db.gslb.example')
  let isOver = false
  const asking = (async () => {
    for (; !isOver; await sleep(20)) {
      for (const [name, wanted] of Object.entries(ANSWERS)) {
        const answer = await client.ask({ name: `${name}.gslb.example` })
        if (answer?.addresses !== wanted) moves.add(`${name}: ${answer?.addresses}`)
      }
    }
  })()
  return async () => {
    isOver = true
    const [{ asked, lost }] = await Promise.all([stopAsking(), asking])
    client.close()
    expect(asked).toBeGreaterThan(100)
    return { lost, moves: [...moves] }
  }
}

/** Resolves when each server counts all three votes on each probed endpoint, and this many machines run the last release. */
async function untilAllVote(notUpgraded: number): Promise<void> {
  for (const server of servers) {
    await eventually(
      async () => {
        const { servers, agents } = await statusOf(server)
        return [...servers, ...agents].flatMap(({ state, commit }) => (state === 'voting' ? `${commit}` : []))
      },
      (commits) =>
        commits.length === 3 && commits.filter((commit) => commit.startsWith(LAST_RELEASE)).length === notUpgraded,
    )
    for (const service of ['front', 'db', 'cache', 'drained', 'failed']) {
      await eventually(
        async () => (await get(server, `services/${service}`)).endpoints,
        (endpoints) =>
          endpoints.every(({ verdict, seen }) => seen.filter((vantage) => vantage.verdict === verdict).length === 3),
      )
    }
    for (const service of [...CUT_OFF, ...NEIGHBOURS]) {
      await eventually(
        async () => (await get(server, `services/${service}`)).endpoints[0].seen,
        (seen) => `${seen.map(({ verdict }) => verdict).sort()}` === (arePathsBroken ? 'down,up,up' : 'up,up,up'),
      )
    }
    expect(await metric(server, 'windrose_store_entries_refused_total')).toBe(0)
  }
}

async function observe(): Promise<typeof before> {
  const overrides = await Promise.all(servers.map(async (member) => (await statusOf(member)).overrides))
  const transitions = await Promise.all(servers.map(async (member) => (await get(member, 'transitions')).transitions))
  return {
    pages: pager.pages.length,
    overrides: overrides.flat().flatMap(({ id, target }) => (target.startsWith('free') ? [] : id)),
    transitions: transitions.flat().filter(({ at, endpoint }) => at > since && !endpoint.startsWith('free')),
  }
}

/** Waits until a wrong vote would have become a verdict and a page. */
async function expectNoChange(notUpgraded: number): Promise<void> {
  await untilAllVote(notUpgraded)
  await sleep(15_000)
  await untilAllVote(notUpgraded)
  expect(await observe()).toEqual(before)
}

async function apply(program: string, server: TestServer, text: string): Promise<void> {
  await eventually(
    () => get(server, 'rollouts'),
    ({ settled, servers }) => settled && servers.filter(({ state }) => state === 'current').length === 2,
  )
  server.write('next.yaml', text)
  await runVerb(
    program,
    server,
    'apply',
    join(server.folder, 'next.yaml'),
    '--yes',
    '--token-file',
    join(server.folder, 'state/token'),
  )
}

// The first run installs and builds the release.
beforeAll(async () => {
  earlier = programIn(buildRelease(LAST_RELEASE))
  ports = [await freePort(), await freePort(), await freePort(), await freePort(), 80]
  const [plain, proxied, role, cache, paths] = ports as [number, number, number, number, number]
  secrets = mkdtempSync(join(tmpdir(), 'windrose-secrets-'))
  dead = Origin.http(DEAD, plain)
  origins = [
    ...[dead, Origin.http(FRA, plain), Origin.http(IAD, plain)],
    ...[Object.assign(Origin.http(FRA, role), { status: 503 }), Origin.http(IAD, role)],
    ...[Origin.http(FRA, paths, answerOnPaths), Origin.http(IAD, paths)],
    ...[Origin.tcp(FRA, cache, 'role:master\n'), Origin.tcp(IAD, cache, 'role:slave\n')],
  ]
  await Promise.all(origins.map((origin) => origin.open()))
  fronts = [await openFront(FRA, proxied), await openFront(IAD, proxied)]
  pager = await Pager.open()
  fleet = await TestFleet.start({ servers: ['fra', 'iad'], agents: ['sin'], stores: 2 })
  agent = fleet.startAgent('sin', fleet.stores, earlier, '--local-dir', localDirOf('sin'))
  for (const vantage of ['fra', 'iad']) {
    const own = `revisions: on\nserver: { udp_threads: 1, stop_delay: 0s }\n${pager.notify}\n${fleet.health(vantage, { local_dir: localDirOf(vantage) })}\n`
    const files = { 'windrose.yaml': own + settings(ports, FRA), zone: ZONE }
    servers.push(await startServer(files, { program: earlier, early: true, warmUp: true }))
  }
  ;[ns1, ns2] = servers as [TestServer, TestServer]
}, 1_800_000)

afterAll(async () => {
  await stopWatching?.()
  for (const server of servers) {
    // After an upgrade, the server is not the process that the test started.
    await endProcess((await statusOf(server)).pid)
    await server.stop()
  }
  await Promise.all([agent.stop(), pager.close(), ...origins.map((origin) => origin.close())])
  for (const front of fronts) front.close()
  await fleet.stop()
  rmSync(secrets, { recursive: true })
})

test('the fleet of the last release gets a revision, a drain, a manual hold, an open page and two broken paths', async () => {
  for (const address of [FRA, IAD]) await push(address, 'ok')
  await untilAllVote(3)
  await apply(earlier, ns1, settings(ports, APPLIED))
  await runVerb(earlier, ns1, 'drain', 'drained/fra', '--reason', 'maintenance')
  await push(FRA, 'critical')
  await eventually(
    () => statusOf(ns2),
    ({ overrides }) => overrides.some(({ target }) => target === 'held/fra'),
  )
  await pager.until('down', 'fra')
  await push(FRA, 'ok')
  arePathsBroken = true
  await dead.close()
  await pager.until('down', 'sin')
  await untilAnswered(ANSWERS)
  await untilAllVote(3)
  // The page of the hold ends by itself.
  await pager.until('up', 'fra')
  since = new Date().toISOString()
  before = await observe()
  const stops = servers.map(watch)
  stopWatching = async () => {
    const all = await Promise.all(stops.splice(0).map((stop) => stop()))
    return { lost: all.reduce((sum, { lost }) => sum + lost, 0), moves: all.flatMap(({ moves }) => moves) }
  }
})

test('the upgrade of the first server changes no verdict or override, and pages nobody', async () => {
  await runVerb(WINDROSE, ns1, 'upgrade')
  await expectNoChange(2)
})

test('a drain made on either release holds on both, and the other can clear it', async () => {
  await runVerb(WINDROSE, ns1, 'drain', 'free/fra', '--share', '99%', '--reason', 'made on this release')
  await untilAnswered({ free: '192.0.2.2' })
  await runVerb(earlier, ns2, 'drain', 'free/iad', '--reason', 'made on the last release')
  await untilAnswered({ free: '192.0.2.3' })
  await runVerb(WINDROSE, ns1, 'undrain', 'free/iad')
  await runVerb(earlier, ns2, 'undrain', 'free/fra')
  await untilAnswered({ free: '192.0.2.1' })
})

test('each release answers with a lease that the other took, and can remove it', async () => {
  await runVerb(WINDROSE, ns1, 'endpoint', 'add', 'free/fra/192.0.2.4', '--for', '1h')
  await runVerb(earlier, ns2, 'endpoint', 'add', 'free/fra/192.0.2.5', '--for', '1h')
  await untilAnswered({ free: '192.0.2.1 192.0.2.4 192.0.2.5' })
  await runVerb(earlier, ns2, 'endpoint', 'remove', 'free/fra/192.0.2.4')
  await runVerb(WINDROSE, ns1, 'endpoint', 'remove', 'free/fra/192.0.2.5')
  await untilAnswered({ free: '192.0.2.1' })
})

test('a revision applied on either release is served by both, also if the command is of the other', async () => {
  for (const [program, server, address] of [
    [WINDROSE, ns2, '192.0.2.6'],
    [earlier, ns1, '192.0.2.7'],
  ] as const) {
    await apply(program, server, settings(ports, APPLIED).replace('192.0.2.1', address))
    await untilAnswered({ free: address })
  }
})

test('the agent of the last release votes on every check after all servers are upgraded', async () => {
  await runVerb(WINDROSE, ns2, 'upgrade')
  await expectNoChange(1)
})

test('the upgrade of the agent changes no verdict or override, and pages nobody', async () => {
  await agent.stop()
  agent = fleet.startAgent('sin', fleet.stores, WINDROSE, '--local-dir', localDirOf('sin'))
  await expectNoChange(0)
})

test('no query was lost, no client has moved, and no probe lacked its PROXY header', async () => {
  expect({ ...(await stopWatching()), probesWithoutHeader }).toEqual({ lost: 0, moves: [], probesWithoutHeader: 0 })
})

test('the upgraded fleet resolves the page that the last release opened', async () => {
  const opened = await pager.until('down', 'sin')
  await dead.open()
  const resolved = await pager.until('up', 'sin')
  expect([resolved.incident.id, pager.pages.slice(before.pages)]).toEqual([opened.incident.id, [resolved]])
  await untilAnswered({ ...ANSWERS, failed: DEAD })
})
