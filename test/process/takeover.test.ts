import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer, type Server, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { loadLibc } from '@windrose/system'
import { readLines } from '../../packages/server/src/host/hand-over/messages.ts'
import { RedisServer } from '../../packages/store/src/testing/redis-server.ts'
import { askOn } from '../support/ask-on.ts'
import { endProcess, eventually, isAlive, Running, WINDROSE, windrose } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'
import { SupervisorSocket } from '../support/supervisor-socket.ts'

const FILES = {
  'windrose.yaml': `
sites: { fra: { country: DE }, iad: { country: US } }
checks: { tcp: { type: tcp, port: 9 } }
services:
  web: { policy: weighted, pools: { fra: [192.0.2.1], iad: [192.0.2.2] } }
  checked: { policy: failover, checks: [tcp], pools: { fra: [127.0.0.1] } }
zones: { gslb.example: { records: gslb.example.zone, steer: { www: web } } }
`,
  'gslb.example.zone': `$TTL 1h
@ IN SOA ns1 hostmaster 1 1h 15m 1w 30s
  IN NS ns1
ns1 IN A 127.0.0.1
`,
}

let server: TestServer
const pids = new Set<number>()
/** Number of threads that still have the low priority of a start, by proc_pid_stat(5). */
const lowThreads = (pid: number): number =>
  readdirSync(`/proc/${pid}/task`).filter((thread) => {
    try {
      const [, fields = ''] = readFileSync(`/proc/${pid}/task/${thread}/stat`, 'utf8').split(') ')
      return fields.split(' ')[16] === '5'
    } catch {
      return false
    }
  }).length
const pidNow = async (): Promise<number> => (await statusOf(server).catch(() => ({ pid: 0 }))).pid

describe('a takeover', () => {
  beforeAll(async () => {
    server = await startServer(FILES, { listen: (port) => [`0.0.0.0:${port}`], warmUp: true })
  })
  afterAll(end)

  test('an upgrade that would change 0.0.0.0 to an address of its own says that this needs a restart, and the server goes on', async () => {
    const first = await pidNow()
    const file = `${server.folder}/windrose.yaml`
    const text = readFileSync(file, 'utf8')
    writeFileSync(file, text.replace('0.0.0.0', '127.0.0.1'))
    const change = `from 0.0.0.0:${server.port} to 127.0.0.1:${server.port}`
    expect(await server.verb('upgrade')).toMatchObject({
      code: 3,
      output: expect.stringContaining(`changing the address ${change} needs a restart`),
    })
    writeFileSync(file, text)
    expect(await pidNow()).toBe(first)
    const stop = askOn(server.port, 'www.gslb.example')
    await sleep(100)
    expect(await stop()).toMatchObject({ asked: expect.any(Number), lost: 0 })
  })

  test('a takeover with another UDP transport says that this needs a restart, and the server goes on', async () => {
    const first = await pidNow()
    const next = ['serve', '-c', `${server.folder}/windrose.yaml`, '--takeover', '--transport', 'dgram']
    expect((await windrose(...next)).output).toContain('changing the UDP transport to node:dgram')
    expect(await pidNow()).toBe(first)
  })

  test('another process takes over sockets, drains and the control API without a lost query or drain, and a failed takeover changes nothing', async () => {
    const first = await pidNow()
    await server.verb('drain', 'fra', '--reason', 'test')
    const stop = askOn(server.port, 'www.gslb.example')

    // A new process that cannot start does not affect the old one.
    const { 'windrose.yaml': good } = FILES
    server.write('windrose.yaml', 'sites: 7')
    expect(await server.verb('upgrade')).toMatchObject({
      code: 3,
      output: expect.stringMatching(/the old server keeps running.*run "windrose check \S+windrose.yaml"/),
    })
    expect(await pidNow()).toBe(first)
    server.write('windrose.yaml', good)

    const drained = drainUntil(server.running.exited)
    const upgraded = await server.verb('upgrade')
    expect(upgraded).toMatchObject({ code: 0, output: expect.stringMatching(/runs in a new process/) })
    const second = await eventually(pidNow, (pid) => pid !== first && pid !== 0)
    pids.add(second)
    expect(await server.running.exited).toBe(0)
    await eventually(
      () => lowThreads(second),
      (now) => now === 0,
    )
    // The new process logs where the old one did.
    await eventually(
      () => server.running.output,
      (output) => output.includes('"event":"took_over"'),
    )
    const confirmed = await drained
    expect(confirmed.length).toBeGreaterThan(5)
    const ids = (await statusOf(server)).overrides.map(({ id }) => id)
    expect(ids).toEqual(expect.arrayContaining([...confirmed]))

    const third = new Running(process.execPath, [
      WINDROSE,
      'serve',
      '-c',
      `${server.folder}/windrose.yaml`,
      '--takeover',
    ])
    pids.add(third.process.pid!)
    await eventually(pidNow, (pid) => pid === third.process.pid)
    await eventually(
      () => isAlive(second),
      (alive) => !alive,
    )
    const { asked, lost } = await stop()
    expect(asked).toBeGreaterThan(100)
    expect(lost).toBe(0)
  })
})

describe('a takeover from a process whose last state is late, and then cut off', () => {
  let redis: RedisServer
  let client: ReturnType<RedisServer['client']>
  let own: TestServer
  let old: Server
  let next: Running
  let ending: Socket
  const entry = async () => JSON.parse(await client.get('windrose:{default}:server:fra/ns1'))

  beforeAll(async () => {
    redis = await RedisServer.start()
    client = redis.client()
    const health = `health: { vantage: fra, name: ns1, control: [], stores: ["${redis.url}"] }`
    own = await startServer({ ...FILES, 'windrose.yaml': FILES['windrose.yaml'] + health }, { warmUp: true })
    await own.verb('drain', 'fra', '--reason', 'only on disk')
    await own.halt()
    await client.flushall()
    old = createServer((socket) =>
      readLines(socket, (line) => {
        if (JSON.parse(line).ask === 'end') ending = socket
        else socket.write(`\0${JSON.stringify({ format: 1, pid: process.pid, version: '0.7.0', state: {} })}\n`)
      }),
    ).listen(`${own.folder}/state/takeover`)
    next = new Running(process.execPath, [WINDROSE, 'serve', '-c', `${own.folder}/windrose.yaml`, '--takeover'])
  })

  afterAll(async () => {
    await next?.stop()
    old?.close()
    client?.disconnect()
    await Promise.all([own?.stop(), redis?.stop()])
  })

  test('the new process sends heartbeats meanwhile, and takes the drains from the disk', async () => {
    const first = await eventually(async () => ending && (await entry()), Boolean)
    await eventually(entry, ({ beat }) => beat > first.beat)
    ending.end('{"format":1,"state":{"verd')
    await eventually(
      () => next.output,
      (output) => output.includes('"event":"answering"'),
    )
    expect(next.output).toContain('"event":"takeover_incomplete"')
    expect(await statusOf(own)).toMatchObject({ pid: next.process.pid, overrides: [{ reason: 'only on disk' }] })
  })
})

/** Drains the site iad again and again until `end`, and a bit longer. Returns the drains that were confirmed. */
async function drainUntil(end: Promise<unknown>): Promise<readonly string[]> {
  const headers = {
    authorization: `Bearer ${server.read('state/token').trim()}`,
    'content-type': 'application/json',
    connection: 'close',
  }
  const body = JSON.stringify({ target: 'iad', action: 'drain', reason: 'again', author: 'oncall' })
  const ids: string[] = []
  let left = Number.POSITIVE_INFINITY
  void end.then(() => {
    left = 5
  })
  for (; left > 0; left--) {
    try {
      const response = await fetch(`${server.api}/api/v1/overrides`, { method: 'POST', headers, body })
      if (response.status === 201) ids.push(((await response.json()) as { override: { id: string } }).override.id)
    } catch {
      // The process that ends closes its connections.
    }
    await sleep(10)
  }
  return ids
}

describe('with systemd', () => {
  let systemd: SupervisorSocket
  let hearing: NodeJS.Timeout

  beforeAll(async () => {
    const libc = await loadLibc()
    if ('problem' in libc) throw new Error(libc.problem)
    systemd = new SupervisorSocket(libc)
    const env = { NOTIFY_SOCKET: systemd.path }
    server = await startServer(FILES, { listen: (port) => [`0.0.0.0:${port}`], env, warmUp: true })
    hearing = setInterval(() => systemd.hear(), 20)
  })
  afterAll(async () => {
    clearInterval(hearing)
    await end()
    systemd.close()
  })

  /** Starts the server with the kept sockets, and waits until it is ready. */
  const startAgain = async (...changed: readonly string[]): Promise<void> => {
    systemd.hear()
    const again = systemd.start([WINDROSE, 'serve', '-c', `${server.folder}/windrose.yaml`, ...changed], systemd.path)
    pids.add(again.pid!)
    const isOver = new Promise<number>((resolve) => again.once('exit', () => resolve(-1)))
    const readiness = async () => (await fetch(`${server.api}/readyz`).catch(() => undefined))?.status
    const answering = eventually(readiness, (status) => status === 200)
    expect(await Promise.race([answering, isOver])).toBe(200)
  }

  test('systemd keeps the sockets during a restart, so queries during it are answered late', async () => {
    const said = (count: number) =>
      eventually(
        () => systemd.said.length,
        (length) => length === count,
      )
    await said(1)
    expect(systemd.said).toEqual(['READY=1'])
    const stop = askOn(server.port, 'www.gslb.example')
    await sleep(100)
    server.running.signal('SIGHUP')
    await said(3)
    expect(await server.halt()).toBe(0)
    systemd.hear()
    expect(systemd.said).toEqual(['READY=1', 'RELOADING=1', 'READY=1', 'STOPPING=1'])
    await startAgain()
    const { asked, lost } = await stop()
    expect(asked).toBeGreaterThan(20)
    expect(lost).toBe(0)
  })

  test.each([
    ['other addresses', []],
    ['another UDP transport', ['--transport', 'dgram']],
  ])('after a restart with %s the sockets that systemd kept are not in the way', async (_, changed) => {
    await endProcess(await pidNow())
    expect(systemd.hear()).toBeGreaterThan(0)
    await startAgain('--listen', `127.0.0.1:${server.port}`, ...changed)
  })
})

async function end(): Promise<void> {
  for (const pid of pids) await endProcess(pid)
  pids.clear()
  await server.stop()
}
