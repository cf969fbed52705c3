import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { RedisServer } from '../../packages/store/src/testing/redis-server.ts'
import { dig } from '../support/dig.ts'
import { Origin } from '../support/origins.ts'
import { eventually, Running, WINDROSE, windrose } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'

describe('two servers and an agent with keys, and a store whose users have the printed rules', () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-fleet-'))
  const file = (name: string): string => join(folder, name)
  const servers: TestServer[] = []
  const tokens: Record<string, string> = {}
  let redis: RedisServer
  let agent: Running
  let added: Origin

  const redisCli = (lines: string): string =>
    spawnSync('redis-cli', ['-p', `${redis.port}`], { input: lines, encoding: 'utf8' }).stdout

  beforeAll(async () => {
    await windrose('keys', 'fleet', 'ams/ns1', 'ord/ns1', '--agent', 'sin/probe-1', '--dir', folder)
    redis = await RedisServer.start()
    added = Origin.http('127.0.0.3', redis.port)
    await added.open()
    for (const whose of [[], ['--agent', 'sin/probe-1']]) {
      const { output } = await windrose('store', 'acl', '--password-file', file('password'), ...whose)
      expect(output).not.toContain(readFileSync(file('password'), 'utf8').trim())
      expect(redisCli(output.split('\n').find((line) => line.startsWith('ACL SETUSER'))!)).toBe('OK\n')
    }
    for (const name of ['alice', 'bob']) {
      const { output } = await windrose('keys', 'token', name, '--role', 'operate', '--file', file('tokens.yaml'))
      tokens[name] = /^[\w-]{43}$/m.exec(output)![0]
    }
    for (const vantage of ['ams', 'ord'])
      servers.push(await startServer(filesOf(vantage), { control: (own) => `listen: ${own}, tokens: tokens.yaml` }))
    const login = [
      '--store',
      redis.url,
      '--username',
      'windrose-agent-sin-probe-1',
      '--password-file',
      file('password'),
    ]
    const keys = ['--keys', file('fleet.yaml'), '--signing-key', file('agent-sin-probe-1.pem')]
    const name = ['--vantage', 'sin', '--name', 'probe-1', '--state-dir', file('agent')]
    agent = new Running(process.execPath, [WINDROSE, 'agent', ...name, ...login, ...keys])
  })

  afterAll(async () => {
    expect(await agent.stop()).toBe(0)
    for (const server of servers) expect(await server.stop()).toBe(0)
    await added.close()
    await redis.stop()
    rmSync(folder, { recursive: true })
  })

  const filesOf = (vantage: string): Record<string, string> => ({
    'windrose.yaml': `
sites: { ams: { country: NL }, ord: { country: US } }
checks: { redis: { type: tcp, port: ${redis.port}, interval: 1s } }
services: { web: { policy: failover, checks: [redis], pools: { ams: [127.0.0.1], ord: [127.0.0.2] } } }
zones: { gslb.example: { records: zone, steer: { www: web }, acme: [www] } }
health:
  stores: [{ url: ${redis.url}, username: windrose-server, password_file: ${file('password')} }]
  vantage: ${vantage}
  name: ns1
  keys: ${file('fleet.yaml')}
  signing_key: ${file(`server-${vantage}-ns1.pem`)}
`,
    'tokens.yaml': readFileSync(file('tokens.yaml'), 'utf8'),
    zone: '@ 60 IN SOA ns hostmaster 1 1h 15m 1w 30s\n  60 IN NS ns.invalid.\n',
  })

  test('all receive the data of the others, and no store refuses anything', async () => {
    for (const server of servers) {
      await eventually(
        async () => {
          const { agents, servers: known, stores } = await statusOf(server)
          const states = [...known, ...agents].map(({ vantage, state }) => `${vantage} ${state}`)
          return [...states, ...stores.map(({ up, reason }) => `${up} ${reason}`)].sort()
        },
        (states) => states.join() === 'ams voting,ord voting,sin voting,true ',
      )
    }
  })

  test('the agent votes on an endpoint that a source adds', async () => {
    const targets = async () => (await statusOf(servers[1]!)).agents[0]!.targets
    await eventually(targets, (count) => count === 1)
    expect(await servers[0]!.verb('endpoint', 'add', `web/ord/${added.address}`)).toMatchObject({ code: 0 })
    await eventually(targets, (count) => count === 2)
  })

  test('a drain made at one server is in force at the other', async () => {
    expect((await servers[0]!.verb('drain', 'ams', '--reason', 'works')).code).toBe(0)
    await eventually(
      async () => (await statusOf(servers[1]!)).overrides,
      (overrides) => overrides.some(({ reason }) => reason === 'works'),
    )
  })

  test('a token that is revoked on one server ends on the other, also after a restart without the first', async () => {
    const [ams, ord] = servers as [TestServer, TestServer]
    const signIn = async (name: string) =>
      (
        await fetch(`${ord.api}/api/v1/session`, {
          method: 'POST',
          headers: { authorization: `Bearer ${tokens[name]}` },
        })
      ).status
    expect(await signIn('bob')).toBe(200)
    await windrose('keys', 'revoke', 'bob', '--file', join(ams.folder, 'tokens.yaml'))
    await eventually(
      () => signIn('bob'),
      (status) => status === 401,
    )
    await Promise.all([ams.halt(), ord.halt()])
    expect(redisCli('FLUSHALL')).toBe('OK\n')
    await ord.start()
    expect([await signIn('alice'), await signIn('bob')]).toEqual([200, 401])
    await ams.start()
    await eventually(
      async () => (await Promise.all(servers.map((member) => statusOf(member)))).flatMap((status) => status.servers),
      (known) => known.filter(({ state }) => state === 'voting').length === 4,
    )
  })

  test('ACME records set at either are answered by both when the command returns, and are gone after the cleanup', async () => {
    const name = '_acme-challenge.www.gslb.example'
    const texts = async (): Promise<string[]> => {
      const answers = await Promise.all(servers.map(({ port }) => dig('127.0.0.1', port, name, 'TXT')))
      return answers.map(({ answer }) =>
        answer
          .map((line) => line.split('"')[1]!.at(-1))
          .sort()
          .join(),
      )
    }
    // They may begin like options.
    const dashed = '-V'.padEnd(43, 'a')
    const two = '-h'.padEnd(43, 'b')
    const { code, output } = await servers[0]!.verb('acme', 'present', 'www.gslb.example', dashed)
    expect([code, output]).toEqual([0, expect.stringContaining('answered at ams/ns1, ord/ns1\n')])
    // With lego's spelling of the name.
    await servers[1]!.verb('acme', 'present', `${name}.`, two)
    expect(await texts()).toEqual(['a,b', 'a,b'])
    await servers[1]!.verb('acme', 'cleanup', 'www.gslb.example', dashed)
    expect(await texts()).toEqual(['b', 'b'])
    await servers[0]!.verb('acme', 'cleanup', 'www.gslb.example')
    expect(await texts()).toEqual(['', ''])
  })
})
