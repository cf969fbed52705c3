import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { addresses, dig } from '../support/dig.ts'
import { eventually, Running } from '../support/processes.ts'
import { startServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'

const HOST = '127.0.0.53'
const zoneOf = (serial, lines) => `$TTL 60\n@ SOA ns h ${serial} 2 1 6w 60\n@ NS ns\nns A 127.0.0.1\n${lines}\n`
const SERVICES = 'sites: { p: {} }\nservices:\n  web: { policy: failover, pools: { p: [192.0.2.10] } }\n'

/** Both tests mostly wait for timers of real processes, so they run side by side. Each gets a list for what it must close. */
function testConcurrently(name, run) {
  test.concurrent(name, async () => {
    const closers = []
    try {
      await run(closers)
    } finally {
      for (const close of closers.reverse()) await close()
    }
  })
}

/** BIND on 127.0.0.1, with these zones. */
function startBind(closers, port, zones, files = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-bind-'))
  const write = (name, text) => writeFileSync(join(folder, name), text)
  write(
    'named.conf',
    `options { directory "${folder}"; pid-file none; session-keyfile none; listen-on port ${port} { 127.0.0.1; };
      listen-on-v6 { none; }; recursion no; dnssec-validation no; notify no; };
    controls { };
    ${zones}`,
  )
  for (const [name, text] of Object.entries(files)) write(name, text)
  const running = new Running('named', ['-g', '-n', '1', '-c', join(folder, 'named.conf')])
  closers.push(async () => {
    await running.stop()
    rmSync(folder, { recursive: true })
  })
  return { write, running }
}

const answers = (host, port, name, wanted) =>
  eventually(
    () => dig(host, port, name, 'A').then(addresses, () => []),
    (found) => found.join() === wanted,
  )

testConcurrently(
  'a zone follows its primary through a wildcard, a silent primary and a serial that goes back',
  async (closers) => {
    const port = await freePort()
    const silent = createServer((socket) => socket.destroy())
    await new Promise((resolve) => silent.listen(0, '127.0.0.1', resolve))
    closers.push(() => silent.close())
    const primaries = `["127.0.0.1:${silent.address().port}", "127.0.0.1:${port}"]`
    const yaml = `${SERVICES}zones: { gslb.example: { records: { primaries: ${primaries} }, steer: { www: web, a.sub: web }, acme: [shop] } }`
    const server = await startServer({ 'windrose.yaml': yaml }, { host: HOST, early: true })
    closers.push(() => server.stop())
    await eventually(
      () => statusOf(server),
      ({ waitingFor }) => waitingFor.join() === 'zones: no primary has sent gslb.example. yet',
    )

    // It allows only the address that windrose listens on.
    const zones = `zone "gslb.example" { type primary; file "zone"; allow-transfer { ${HOST}; }; };`
    const bind = startBind(closers, port, zones, { zone: zoneOf(5, '* A 192.0.2.8\nsub NS ns.example.net.') })
    await answers(HOST, server.port, 'www.gslb.example', '192.0.2.10')
    await answers(HOST, server.port, 'shop.gslb.example', '192.0.2.8')
    expect(server.running.output).toMatch(/would take shop.gslb.example. from the wildcard .*served as transferred/)
    const status = await eventually(
      () => statusOf(server),
      ({ problems }) => problems.some(({ kind }) => kind === 'primary_failing'),
    )
    expect(status.ready).toBe(true)

    await bind.running.stop()
    startBind(closers, port, zones, { zone: zoneOf(1, 'shop A 192.0.2.9') })
    await eventually(
      () => statusOf(server),
      ({ problems }) => problems.some(({ message }) => message.includes('zone retransfer')),
    )
    expect(await server.verb('zone', 'retransfer', 'GSLB.example')).toEqual({
      code: 0,
      output: expect.stringContaining('serial 1 is served'),
    })
    expect(addresses(await dig(HOST, server.port, 'shop.gslb.example', 'A'))).toEqual(['192.0.2.9'])
    expect(await server.verb('zone', 'retransfer', 'other.example')).toEqual({
      code: 1,
      output: expect.stringContaining('is not a zone with primaries'),
    })
    await closers.pop()()
    expect((await server.verb('zone', 'retransfer', 'gslb.example')).output).toContain('no primary has sent')
  },
)

testConcurrently(
  'a secondary gets challenges and the addresses of an alias at the apex, and the SOA for IXFR over UDP',
  async (closers) => {
    const port = await freePort()
    const yaml = `${SERVICES}  flat: { policy: failover, pools: { p: [{ alias: cdn.example.net }] } }
server: { resolvers: ["127.0.0.1:${port}"] }
zones:
  gslb.example: { records: zone, steer: { www: web, "@": flat }, acme: [www], secondaries: { allow: [127.0.0.1], notify: ["127.0.0.1:${port}"] } }`
    const server = await startServer({ 'windrose.yaml': yaml, zone: zoneOf(1, '') }, { early: true })
    closers.push(() => server.stop())
    const value = 'a'.repeat(43)
    await eventually(
      () => dig('127.0.0.1', server.port, 'www.gslb.example', 'A').then(addresses, () => []),
      ({ length }) => length > 0,
    )
    expect((await server.verb('acme', 'present', 'www.gslb.example', value)).output).toContain(
      `not yet at secondary 127.0.0.1 port ${port}`,
    )

    const zones = `zone "gslb.example" { type secondary; primaries { 127.0.0.1 port ${server.port}; }; min-refresh-time 1; min-retry-time 1; };
    zone "example.net" { type primary; file "cdn"; };`
    startBind(closers, port, zones, { cdn: zoneOf(1, 'cdn A 192.0.2.77') })
    await answers('127.0.0.1', port, 'gslb.example', '192.0.2.77')
    await eventually(
      () => server.verb('acme', 'present', 'www.gslb.example', 'b'.repeat(43)),
      ({ output }) => /answered at .*secondary 127.0.0.1/.test(output),
    )
    const ixfr = (...more) =>
      new Running('dig', [
        '@127.0.0.1',
        '-p',
        `${server.port}`,
        '+notcp',
        '+comments',
        'gslb.example',
        'IXFR=1',
        ...more,
      ])
    for (const [running, text] of [
      [ixfr(), 'IN\tSOA'],
      [ixfr('-b', '127.0.0.9'), 'REFUSED'],
    ]) {
      await eventually(
        async () => running.output,
        (output) => output.includes(text),
      )
    }
  },
)
