import { readdirSync, readFileSync, statSync } from 'node:fs'
import { request } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { addresses, dig } from '../support/dig.ts'
import { eventually, Running, WINDROSE, windroseIn } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { metric, statusOf } from '../support/status.ts'
import { UdpClient } from '../support/udp-client.ts'
import { ASHBURN, FRANKFURT, TESTBURG } from '../support/zone.ts'

const CONFIGURATION = `
sites:
  fra: { at: [50.11, 8.68], country: DE, capacity: 4000 }
  iad: { at: [38.95, -77.45], country: US, capacity: 1000 }
services:
  web:
    policy: nearest
    ttl: 2s
    linger: 0s
    pools: { fra: [${FRANKFURT}], iad: [${ASHBURN}] }
zones:
  gslb.example: { records: gslb.example.zone, steer: { www: web } }
`

const zoneWith = (address: string): string => `$TTL 1h
@ IN SOA ns1 hostmaster 1 1h 15m 1w 30s
  IN NS ns1
ns1 IN A 127.0.0.1
static IN A ${address}
`

const FILES = { 'windrose.yaml': CONFIGURATION, 'gslb.example.zone': zoneWith('192.0.2.100') }

test('a SIGHUP while the code loads does not end the server', async () => {
  // Sent when Node.js is asked for the first file after the starter, in each run of the program.
  const hook = `export function resolve(name, context, next) {
    if (name.endsWith('bundle/main.js')) process.kill(process.pid, 'SIGHUP')
    return next(name, context)
  }`
  const urlOf = (code: string): string => `data:text/javascript,${encodeURIComponent(code)}`
  const register = `import { register } from 'node:module'; register(${JSON.stringify(urlOf(hook))})`
  const server = await startServer(FILES, { node: ['--import', urlOf(register)] })
  expect(addresses(await dig('127.0.0.1', server.port, 'static.gslb.example'))).toEqual(['192.0.2.100'])
  expect(await server.stop()).toBe(0)
})

describe('a running server', () => {
  let server: TestServer

  beforeAll(async () => {
    // Sent when the first thread begins, the one that reads the configuration.
    const send = 'data:text/javascript,process.once("worker",()=>process.kill(process.pid,"SIGHUP"))'
    server = await startServer(FILES, { node: ['--import', send], warmUp: true })
  })

  afterAll(async () => {
    expect(await server.stop()).toBe(0)
  })

  const reloads = () => metric(server, 'windrose_config_reloads_total{result="success"}')
  const askStatic = async (): Promise<string> =>
    addresses(await dig('127.0.0.1', server.port, 'static.gslb.example')).join()
  const askGermany = async (): Promise<string> =>
    addresses(await dig('127.0.0.1', server.port, 'www.gslb.example', `+subnet=${TESTBURG}`)).join()

  test('a SIGHUP during the start does not end the server, which reloads when it answers', async () => {
    await eventually(reloads, (count) => count === 1)
    expect(server.running.output).toContain('"trigger":"SIGHUP"')
  })

  test('five reloads by SIGHUP take effect one after the other, and no query is lost', async () => {
    const client = new UdpClient('127.0.0.1', server.port)
    let isOver = false
    let asked = 0
    let answered = 0
    const wrong: string[] = []
    const ask = async (): Promise<void> => {
      while (!isOver) {
        asked++
        const answer = await client.ask({ name: 'static.gslb.example' })
        await sleep(2)
        if (answer === undefined) continue
        answered++
        if (!/^192\.0\.2\.1\d\d$/.test(answer.addresses)) wrong.push(answer.addresses)
      }
    }
    const asking = Array.from({ length: 4 }, ask)
    for (let i = 1; i <= 5; i++) {
      server.write('gslb.example.zone', zoneWith(`192.0.2.${100 + i}`))
      server.running.signal('SIGHUP')
      await eventually(
        async () => (await client.ask({ name: 'static.gslb.example' }))?.addresses,
        (got) => got === `192.0.2.${100 + i}`,
      )
    }
    isOver = true
    await Promise.all(asking)
    client.close()
    expect(wrong).toEqual([])
    expect(answered).toBe(asked)
    expect(asked).toBeGreaterThan(100)
    expect(await reloads()).toBe(6)
  })

  test('a broken file is refused with its place and the old answers stay, until it is repaired', async () => {
    const before = await askStatic()
    server.write('gslb.example.zone', `${zoneWith('192.0.2.99')}bad IN A 192.0.2.256\n`)
    server.running.signal('SIGHUP')
    await eventually(
      () => metric(server, 'windrose_config_last_reload_successful'),
      (value) => value === 0,
    )
    expect(await askStatic()).toBe(before)
    const status = await server.verb('status')
    expect(status.output).toMatch(/reload failed \d+ s ago: the configuration has 1 error/)
    expect(status.output).toMatch(/gslb\.example\.zone:6:10: /)
    expect((await statusOf(server)).config.lastError?.problems).toMatchObject([{ line: 6, column: 10 }])
    const asked = await server.verb('reload')
    expect(asked).toMatchObject({ code: 1, output: expect.stringContaining('still serving') })

    server.write('gslb.example.zone', zoneWith('192.0.2.99'))
    expect(await server.verb('reload')).toMatchObject({ code: 0 })
    expect(await askStatic()).toBe('192.0.2.99')
    expect(await metric(server, 'windrose_config_last_reload_successful')).toBe(1)
    expect((await statusOf(server)).config.lastError).toBeUndefined()
  })

  test('a drain whose load fits elsewhere causes no warning, and --wait returns when the TTL has passed', async () => {
    const startedAt = performance.now()
    const drained = await server.verb('drain', 'fra', '--reason', 'kernel update', '--author', 'alice', '--wait')
    expect(performance.now() - startedAt).toBeGreaterThanOrEqual(2000)
    expect(drained.code).toBe(0)
    expect(drained.output).not.toContain('warning')
    expect(drained.output).toContain('waiting about 2 s')
    expect(await askGermany()).toBe(ASHBURN)
  })

  test('a drain warns only while the site is the last one', async () => {
    const { code, output } = await server.verb('drain', 'iad', '--reason', 'x', '--dry-run', '--json')
    expect(code).toBe(0)
    // Frankfurt is already drained, so Ashburn is the last site.
    expect((JSON.parse(output.slice(output.indexOf('{'))) as { warnings: string[] }).warnings).toEqual([
      'some clients of web go to fra, which is drained',
      'some clients of web stay at iad',
    ])
    await server.verb('override', 'clear', 'fra')
    const alone = await server.verb('drain', 'iad', '--reason', 'x', '--dry-run')
    expect(alone).toMatchObject({ code: 0, output: expect.not.stringContaining('warning') })
  })

  test('SIGTERM ends with 0, and the next start has the overrides and the token of the last', async () => {
    await server.verb('drain', 'fra', '--reason', 'kernel update', '--author', 'alice')
    expect(await askGermany()).toBe(ASHBURN)
    const { tokenFile } = await statusOf(server)
    const token = readFileSync(tokenFile, 'utf8')
    expect(await server.halt()).toBe(0)
    await server.start()
    expect(readFileSync(tokenFile, 'utf8')).toBe(token)
    expect(await askGermany()).toBe(ASHBURN)
    expect((await server.verb('override', 'list')).output).toMatch(/fra.*kernel update|kernel update.*fra/)
    expect((await server.verb('override', 'clear', 'fra')).code).toBe(0)
    expect(await askGermany()).toBe(FRANKFURT)
  })

  test('threads that answer go before those of V8 that compile code and collect garbage', () => {
    const tasks = `/proc/${server.running.process.pid}/task`
    const niceOf = (task: string): number =>
      Number(readFileSync(`${tasks}/${task}/stat`, 'utf8').split(') ').at(-1)!.split(' ')[16])
    const isAnswering = (task: string): boolean => readFileSync(`${tasks}/${task}/comm`, 'utf8').startsWith('udp-')
    const threads = readdirSync(tasks)
    expect(Math.max(...threads.filter(isAnswering).map(niceOf))).toBeLessThanOrEqual(0)
    expect(threads.filter((task) => niceOf(task) > 0).length).toBeGreaterThanOrEqual(4)
  })

  test('commands find the server of their state directory at any port', async () => {
    const env = { STATE_DIRECTORY: `${server.folder}/state` }
    const reload = await windroseIn({ env }, 'reload')
    expect([reload.code, reload.output]).toEqual([0, expect.stringMatching(/^no change: still serving revision \w+/)])
  })

  test('a user without a home or an entry in /etc/passwd can drain, and is named by number', async () => {
    const { tokenFile } = await statusOf(server)
    const drain = ['drain', 'fra', '--reason', 'x', '--api', server.api, '--token-file', tokenFile]
    const user = ['--map-user=18001', 'env', '--unset=HOME', '--unset=USER', '--unset=LOGNAME']
    const command = new Running('unshare', [...user, process.execPath, WINDROSE, ...drain])
    expect([await command.closed, command.output]).toEqual([0, expect.any(String)])
    expect((await server.verb('override', 'list')).output).toContain('uid 18001')
    expect((await server.verb('override', 'clear', 'fra')).code).toBe(0)
  })

  test('only their owner can read the token and its folder', async () => {
    const { tokenFile } = await statusOf(server)
    expect(statSync(tokenFile).mode & 0o777).toBe(0o600)
    expect(statSync(`${server.folder}/state`).mode & 0o077).toBe(0)
  })

  test.each([
    ['a change without the token', 'POST', {}, 401],
    ['a change with another token', 'POST', { authorization: 'Bearer 0123456789abcdef' }, 401],
    ['a read with another host name', 'GET', { host: 'attacker.example' }, 403],
    ['a read from a page of another origin', 'GET', { origin: 'http://attacker.example' }, 403],
    ['a read without the token', 'GET', {}, 401],
  ])('%s: %s %j gives %i', async (_, method, headers, wanted) => {
    const path = method === 'POST' ? '/api/v1/reload' : '/api/v1/status'
    const status = await new Promise((resolve, reject) => {
      const asked = request(`${server.api}${path}`, { method, headers }, (response) => {
        response.resume()
        resolve(response.statusCode)
      })
      asked.on('error', reject).end()
    })
    expect(status).toBe(wanted)
  })

  test('the log consists of JSON lines, each with time, level, message and subject', () => {
    const lines = server.running.output.trim().split('\n')
    expect(lines.length).toBeGreaterThan(1)
    for (const line of lines) {
      const { component, event, ...rest } = JSON.parse(line)
      expect(component ?? event).toEqual(expect.any(String))
      expect(rest).toMatchObject({
        time: expect.stringMatching(/^\d{4}-\d\d-\d\dT/),
        level: expect.stringMatching(/^(debug|info|warn|error)$/),
        msg: expect.any(String),
      })
    }
  })
})
