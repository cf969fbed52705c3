import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { eventually, Running, WINDROSE } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'

let server: TestServer

beforeAll(async () => {
  server = await startServer({
    'windrose.yaml': `
sites: { fra: { country: DE, capacity: 1000 }, iad: { country: US, capacity: 1000 } }
services: { web: { policy: failover, ttl: 1s, linger: 0s, pools: { fra: [192.0.2.1], iad: [192.0.2.2] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
server: { udp_threads: 1, stop_delay: 0s }
health: { control: [] }
`,
    zone: '$TTL 60\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n  NS ns1\nns1 A 192.0.2.53\n',
  })
})
afterAll(() => server.stop())

async function startDrill(): Promise<Running> {
  const running = new Running(process.execPath, [WINDROSE, 'drill', 'fra', '--for', '30m', '--api', server.api])
  await eventually(
    () => running.output,
    (text) => text.includes('fra is drained until'),
  )
  return running
}

test('a drill runs its time and writes a report', async () => {
  const { code, output } = await server.verb('drill', 'fra', '--for', '1s', '--report', join(server.folder, 'drill.md'))
  expect([code, output]).toEqual([0, expect.stringContaining('web: 100 % of clients (by population) move')])
  expect(server.read('drill.md')).toMatch(
    /^# Drill of fra: completed.*What was predicted.*What happened.*How long traffic/s,
  )
})

test('Ctrl-C ends a drill', async () => {
  const running = await startDrill()
  running.process.kill('SIGINT')
  expect([await running.closed, running.output]).toEqual([1, expect.stringContaining('ended early')])
  expect((await server.verb('override', 'list')).output).toContain('no overrides')
})

/** Whether a connection to the control API holds bytes that the server has not read. */
function hasUnreadRequest(): boolean {
  const port = Number(new URL(server.api).port).toString(16).toUpperCase().padStart(4, '0')
  const established = new RegExp(`^ *\\d+: \\w+:${port} \\S+ 01 \\w+:0*[1-9A-F]`, 'm')
  return established.test(readFileSync('/proc/net/tcp', 'utf8'))
}

test.each([['SIGINT'], ['SIGINT SIGINT'], ['SIGKILL']])(
  'a drill that is cancelled by %s while the server is busy starts no drain',
  async (signals) => {
    const drill = ['drill', 'fra', '--for', '30m', '--token-file', join(server.folder, 'state/token')]
    // The prediction is cached now, so the server needs no other thread for it.
    await server.verb(...drill, '--dry-run')
    server.running.process.kill('SIGSTOP')
    try {
      const running = new Running(process.execPath, [WINDROSE, ...drill, '--reason', 'unwanted', '--api', server.api])
      await eventually(hasUnreadRequest, (has) => has)
      for (const signal of signals.split(' ')) running.process.kill(signal as NodeJS.Signals)
      expect(await running.closed).not.toBe(0)
    } finally {
      server.running.process.kill('SIGCONT')
    }
    // This request is behind the cancelled one, and would be refused because of its drain.
    expect((await server.verb(...drill, '--dry-run')).code).toBe(0)
    expect(server.running.output).not.toContain('unwanted')
  },
)

test('the server ends a drill whose command was killed, and refuses the next one', async () => {
  const running = await startDrill()
  running.process.kill('SIGKILL')
  await server.verb('override', 'set', 'iad', 'down', '--reason', 'fire')
  await eventually(
    () => server.verb('history'),
    ({ output }) => output.includes('cleared by windrose, because web/iad is down'),
  )
  expect(await server.verb('drill', 'fra', '--for', '30m')).toEqual({
    code: 1,
    output: expect.stringContaining('refused: web/iad is down'),
  })
  await server.verb('override', 'clear', 'iad')
})

test('drain --share previews, sets and ends a partial drain', async () => {
  expect((await server.verb('drain', 'fra', '--share', '25', '--dry-run')).code).toBe(2)
  expect((await server.verb('drain', 'fra', '--share', '25%', '--dry-run')).output).toMatch(
    /^web: 25 % of .* would move/m,
  )
  const { output } = await server.verb('drain', 'fra', '--share', '25%', '--reason', 'load', '--wait')
  expect(output).toContain('it keeps 75 % of its clients')
  expect((await server.verb('explain', 'www.gslb.example', '--client', '198.51.100.0/24')).output).toContain(
    '25 % of the clients',
  )
  expect((await server.verb('undrain', 'fra')).output).toContain('cleared: 25 % drain site:fra')
})
