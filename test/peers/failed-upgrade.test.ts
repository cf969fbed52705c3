/* The server has no store, so only its state directory remembers. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { askOn } from '../support/ask-on.ts'
import { addresses, dig } from '../support/dig.ts'
import { Pager } from '../support/pager.ts'
import { endProcess, eventually, runVerb, WINDROSE } from '../support/processes.ts'
import { buildRelease, LAST_RELEASE, programIn } from '../support/release-build.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'
import { ZONE } from '../support/zone.ts'

jest.setTimeout(900_000)

const settings = (applied: string): string => `
sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
checks: { heartbeat: { type: push, ttl: 1d } }
services:
  drained: { policy: failover, pools: { fra: [192.0.2.1], iad: [192.0.2.2], sin: [192.0.2.3] } }
  leased: { policy: all, pools: { fra: [192.0.2.10] } }
  applied: { policy: all, pools: { fra: [${applied}] } }
  failed: { policy: failover, checks: [heartbeat], pools: { fra: [192.0.2.31], iad: [192.0.2.32], sin: [192.0.2.33] } }
zones: { gslb.example: { records: zone, steer: { drained: drained, leased: leased, applied: applied, failed: failed } } }
`
const FIRST = ['192.0.2.2', '192.0.2.10 192.0.2.11', '192.0.2.21', '192.0.2.32']
const SECOND = ['192.0.2.3', '192.0.2.10 192.0.2.11 192.0.2.12', '192.0.2.22', '192.0.2.33']

let earlier: string
let folder: string
let pager: Pager
let server: TestServer

// The first run installs and builds the release.
beforeAll(() => {
  earlier = programIn(buildRelease(LAST_RELEASE))
}, 1_800_000)

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-failed-upgrade-'))
  pager = await Pager.open()
  symlinkSync(earlier, join(folder, 'windrose'))
  const own = `revisions: on\nserver: { udp_threads: 1, stop_delay: 0s }\nhealth: { control: [] }\n${pager.notify}\n`
  const files = { 'windrose.yaml': own + settings('192.0.2.20'), zone: ZONE }
  server = await startServer(files, { program: join(folder, 'windrose'), early: true, warmUp: true })
  for (const address of ['192.0.2.31', '192.0.2.32', '192.0.2.33']) await push(address, 'ok')
  await eventually(async () => (await statusOf(server)).ready, Boolean)
  await change(1, 'fra')
})

afterEach(async () => {
  // After an upgrade, the server is not the process that the test started.
  await endProcess((await statusOf(server)).pid)
  await Promise.all([server.stop(), pager.close()])
  rmSync(folder, { recursive: true })
})

async function push(address: string, status: string): Promise<void> {
  const headers = { authorization: `Bearer ${server.read('state/token').trim()}`, 'content-type': 'application/json' }
  const request = { method: 'PUT', headers, body: JSON.stringify({ status }) }
  expect((await fetch(`${server.api}/api/v1/push/heartbeat/${address}`, request)).status).toBe(204)
}

/** Lets the last release store a drain, a lease, a revision, a verdict and an open page. */
async function change(round: number, site: string): Promise<void> {
  await runVerb(earlier, server, 'drain', `drained/${site}`, '--reason', 'test')
  await runVerb(earlier, server, 'endpoint', 'add', `leased/fra/192.0.2.1${round}`, '--for', '1h')
  server.write('next.yaml', settings(`192.0.2.2${round}`))
  await runVerb(earlier, server, 'apply', join(server.folder, 'next.yaml'), '--yes')
  await push(`192.0.2.3${round}`, 'critical')
  await pager.until('down', site)
}

function answers(): Promise<string[]> {
  const ask = async (name: string) => addresses(await dig('127.0.0.1', server.port, `${name}.gslb.example`))
  return Promise.all(['drained', 'leased', 'applied', 'failed'].map(async (name) => (await ask(name)).sort().join(' ')))
}

async function runsLastRelease(): Promise<boolean> {
  return (await statusOf(server)).commit!.startsWith(LAST_RELEASE)
}

async function restartAs(program: string, signal?: NodeJS.Signals): Promise<void> {
  await server.halt(signal)
  rmSync(join(folder, 'windrose'))
  symlinkSync(program, join(folder, 'windrose'))
  await server.start()
  await eventually(async () => (await statusOf(server)).ready, Boolean)
}

/** The pages of both changes end, and none was sent twice. */
async function expectPagesToEnd(): Promise<void> {
  for (const address of ['192.0.2.31', '192.0.2.32']) await push(address, 'ok')
  for (const site of ['fra', 'iad']) {
    const opened = await pager.until('down', site)
    const resolved = await pager.until('up', site)
    expect(resolved.incident.id).toBe(opened.incident.id)
  }
  expect(pager.pages).toHaveLength(4)
}

test('the last release restarts with its state after this one was killed, and the next upgrade keeps what it changed', async () => {
  await restartAs(WINDROSE)
  expect(await answers()).toEqual(FIRST)
  await restartAs(earlier, 'SIGKILL')
  expect(await answers()).toEqual(FIRST)
  await change(2, 'iad')
  await restartAs(WINDROSE)
  expect(await answers()).toEqual(SECOND)
  await expectPagesToEnd()
})

test('windrose upgrade loses no query, also on the way back to the last release', async () => {
  const stopAsking = askOn(server.port, 'drained.gslb.example')
  try {
    await runVerb(WINDROSE, server, 'upgrade')
    expect([await runsLastRelease(), await answers()]).toEqual([false, FIRST])
    await runVerb(earlier, server, 'upgrade')
    expect([await runsLastRelease(), await answers()]).toEqual([true, FIRST])
  } finally {
    expect((await stopAsking()).lost).toBe(0)
  }
})

test("the way back keeps the revision after an apply of files that the last release's check accepts", async () => {
  const next = join(server.folder, 'next.yaml')
  await restartAs(WINDROSE)
  server.write('next.yaml', `${settings('192.0.2.22')}health: { vantages: { fra: { areas: [eea] } } }\n`)
  await runVerb(WINDROSE, server, 'apply', next, '--yes')
  expect(spawnSync(process.execPath, [earlier, 'check', next]).status).toBe(1)
  server.write('next.yaml', settings('192.0.2.22'))
  expect(spawnSync(process.execPath, [earlier, 'check', next]).status).toBe(0)
  await runVerb(WINDROSE, server, 'apply', next, '--yes')
  await restartAs(earlier)
  expect(await answers()).toEqual(FIRST.with(2, '192.0.2.22'))
})
