import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { RedisServer } from '../../packages/store/src/testing/redis-server.ts'
import { askOn } from '../support/ask-on.ts'
import { addresses, dig } from '../support/dig.ts'
import { Origin } from '../support/origins.ts'
import { endProcess, eventually, Running, WINDROSE, windrose } from '../support/processes.ts'
import { buildRelease, programIn } from '../support/release-build.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { metric, statusOf } from '../support/status.ts'

/** Runs a command of one release against a server. Returns its output. */
async function verb(program: string, { api }: TestServer, ...args: string[]): Promise<string> {
  const running = new Running(process.execPath, [program, ...args, '--api', api])
  expect([await running.closed, running.output]).toEqual([0, expect.any(String)])
  return running.output
}

describe.each([
  ['b7b9a8c8', 'without keys', false],
  ['b7b9a8c8', 'with keys', true],
  ['bcc11872', 'with keys', true],
  ['749c1a34', 'with keys', true],
])('a fleet of %s and this release, %s', (release, _, isSigned) => {
  const knowsSharesAndSources = release !== 'b7b9a8c8'
  const folder = mkdtempSync(join(tmpdir(), 'windrose-two-releases-'))
  const tokens = join(folder, 'tokens.yaml')
  const servers: TestServer[] = []
  let earlier: string
  let redis: RedisServer
  let receiver: Origin
  let ams: TestServer
  let ord: TestServer

  /** It uses all features that add a part to the entry of a server. Drains of ams, ord and sin show in the answer. */
  const filesOf = (vantage: string): Record<string, string> => ({
    'windrose.yaml': `
sites: { ams: { country: NL }, ord: { country: US }, sin: { country: SG }, syd: { country: AU } }
checks: { heartbeat: { type: push, ttl: 1h } }
services:
  web: { policy: failover, pools: { ams: [192.0.2.1], ord: [192.0.2.2], sin: [192.0.2.3], syd: [192.0.2.4] } }
  batch: { policy: failover, checks: [heartbeat], pools: { syd: [192.0.2.11], sin: [192.0.2.12] } }
zones: { gslb.example: { records: zone, steer: { www: web, batch: batch }, secondaries: { allow: [127.0.0.1] } } }
notify: [{ url: "http://127.0.0.1:${receiver.port}" }]
server: { udp_threads: 1, stop_delay: 0s }
health:
  stores: [${redis.url}]
  control: []
  vantage: ${vantage}
  name: ns1
  ${isSigned ? `keys: ${folder}/fleet.yaml\n  signing_key: ${folder}/server-${vantage}-ns1.pem` : ''}
`,
    zone: '$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n',
  })

  const push = async (address: string, status: string): Promise<void> => {
    const headers = { authorization: `Bearer ${ams.read('state/token').trim()}`, 'content-type': 'application/json' }
    const request = { method: 'PUT', headers, body: JSON.stringify({ status }) }
    expect((await fetch(`${ams.api}/api/v1/push/heartbeat/${address}`, request)).status).toBe(204)
  }

  const answerOf = async ({ port }: TestServer): Promise<string> =>
    addresses(await dig('127.0.0.1', port, 'www.gslb.example')).join()

  const batchOf = async ({ port }: TestServer) => addresses(await dig('127.0.0.1', port, 'batch.gslb.example'))

  const untilBothAnswer = async (address: string): Promise<void> => {
    await eventually(
      () => Promise.all(servers.map(answerOf)),
      (answers) => answers.every((answer) => answer === address),
    )
  }

  /** Resolves when each server counts the votes of both. */
  const untilBothHear = async (): Promise<void> => {
    for (const server of servers) {
      await eventually(
        async () => (await statusOf(server)).servers.map(({ vantage, state }) => `${vantage} ${state}`).sort(),
        (states) => states.join() === 'ams voting,ord voting',
      )
      expect(await metric(server, 'windrose_store_entries_refused_total')).toBe(0)
    }
  }

  // The first run installs and builds the release.
  beforeAll(async () => {
    earlier = programIn(buildRelease(release))
    redis = await RedisServer.start()
    receiver = Origin.http('127.0.0.1', await freePort())
    await receiver.open()
    await windrose('keys', 'fleet', 'ams/ns1', 'ord/ns1', '--dir', folder)
    for (const name of ['stays', 'leaves']) await windrose('keys', 'token', name, '--role', 'read', '--file', tokens)
    const control = (own: string): string => `listen: ${own}, tokens: ${tokens}`
    ams = await startServer(filesOf('ams'), { control, early: true })
    servers.push(ams)
    ord = await startServer(filesOf('ord'), { control, early: true, program: earlier })
    servers.push(ord)
    for (const address of ['192.0.2.11', '192.0.2.12']) await push(address, 'ok')
  }, 1_800_000)

  afterAll(async () => {
    for (const server of servers) {
      // After an upgrade, the server is not the process that the test started.
      await endProcess((await statusOf(server)).pid)
      await server.stop()
    }
    await Promise.all([redis.stop(), receiver.close()])
    rmSync(folder, { recursive: true })
  })

  test('both releases hear each other', untilBothHear)

  if (knowsSharesAndSources) {
    test('a drain with a share holds on both releases', async () => {
      await verb(WINDROSE, ams, 'drain', 'ams', '--share', '99%', '--reason', 'a share')
      await untilBothAnswer('192.0.2.2')
      await verb(earlier, ord, 'undrain', 'ams')
      await untilBothAnswer('192.0.2.1')
    })
  } else {
    test('b7b9a8c8 ignores a drain with a share, and the command says so', async () => {
      const output = await verb(WINDROSE, ams, 'drain', 'ams', '--share', '99%', '--reason', 'a share')
      expect(output).toMatch(/server ord\/ns1 runs .* ignores a drain with a share/)
      expect(await answerOf(ord)).toBe('192.0.2.1')
      await verb(WINDROSE, ams, 'undrain', 'ams')
    })
  }

  test('a drain made on either release holds on both', async () => {
    await verb(WINDROSE, ams, 'drain', 'ams', '--reason', 'made on this release')
    await untilBothAnswer('192.0.2.2')
    await verb(earlier, ord, 'drain', 'ord', '--reason', `made on ${release}`)
    await untilBothAnswer('192.0.2.3')
  })

  test('the earlier release still hears a server that publishes more than eight parts', async () => {
    // An incident adds the part "told", and a revocation the part "revoked".
    await push('192.0.2.11', 'critical')
    expect((await windrose('keys', 'revoke', 'leaves', '--file', tokens)).code).toBe(0)
    const client = redis.client()
    const readParts = async (): Promise<string[]> => {
      const [beat] = (await client.get('windrose:{default}:server:ams/ns1'))!.split('\n')
      const { parts, more } = JSON.parse(beat!)
      return Object.keys({ ...parts, ...more })
    }
    await eventually(readParts, (parts) => parts.length > 8).finally(() => client.disconnect())
    // Only a beat that lists all those parts can announce this drain.
    await verb(WINDROSE, ams, 'drain', 'sin', '--reason', 'made with nine parts')
    await untilBothAnswer('192.0.2.4')
    await untilBothHear()
  })

  if (knowsSharesAndSources) {
    test('each release answers with a lease that the other took, and can remove it', async () => {
      const untilBatchIs = async (...wanted: string[]): Promise<void> => {
        for (const server of servers)
          await eventually(
            () => batchOf(server),
            (answer) => answer.toSorted().join() === wanted.join(),
          )
      }
      await verb(WINDROSE, ams, 'endpoint', 'add', 'batch/sin/192.0.2.13', '--for', '1h')
      await verb(earlier, ord, 'endpoint', 'add', 'batch/sin/192.0.2.14', '--for', '1h')
      await eventually(
        () => statusOf(ams),
        ({ endpoints }) => endpoints.filter(({ source }) => source !== undefined).length === 2,
      )
      for (const address of ['192.0.2.13', '192.0.2.14']) await push(address, 'ok')
      await untilBatchIs('192.0.2.12', '192.0.2.13', '192.0.2.14')
      await verb(earlier, ord, 'endpoint', 'remove', 'batch/sin/192.0.2.13')
      await verb(WINDROSE, ams, 'endpoint', 'remove', 'batch/sin/192.0.2.14')
      await untilBatchIs('192.0.2.12')
      await untilBothHear()
    })
  } else {
    test('b7b9a8c8 goes on without the endpoints of a source, and the status says so', async () => {
      await verb(WINDROSE, ams, 'endpoint', 'add', 'batch/sin/192.0.2.13')
      await push('192.0.2.13', 'ok')
      await eventually(
        () => batchOf(ams),
        (answer) => answer.includes('192.0.2.13'),
      )
      await eventually(
        () => batchOf(ord),
        (answer) => answer.join() === '192.0.2.12',
      )
      await eventually(
        () => verb(WINDROSE, ams, 'status'),
        (text) => text.includes('server ord/ns1 lacks 1 endpoint from sources'),
      )
      await untilBothHear()
    })
  }

  test('windrose upgrade goes forward and back, and loses neither a drain nor a query', async () => {
    const { overrides, version: earlierVersion } = await statusOf(ord)
    const { version } = await statusOf(ams)
    const ids = overrides.map(({ id }) => id).sort()
    expect(ids).not.toEqual([])
    const answer = await answerOf(ord)
    // Without the store, the drains can come only from the predecessor.
    await redis.kill()
    const stop = askOn(ord.port, 'www.gslb.example')
    for (const [program, expected] of [
      [WINDROSE, version],
      [earlier, earlierVersion],
    ] as const) {
      const before = await statusOf(ord)
      await verb(program, ord, 'upgrade')
      const after = await statusOf(ord)
      expect(after.pid).not.toBe(before.pid)
      expect([after.version, after.overrides.map(({ id }) => id).sort()]).toEqual([expected, ids])
      expect(await answerOf(ord)).toBe(answer)
    }
    const { asked, lost } = await stop()
    expect(asked).toBeGreaterThan(0)
    expect(lost).toBe(0)
    await redis.restart()
    await verb(earlier, ord, 'override', 'clear', 'ams')
    await untilBothAnswer('192.0.2.1')
    await untilBothHear()
  })
})
