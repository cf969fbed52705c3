import { setTimeout as sleep } from 'node:timers/promises'
import { type Libc, loadLibc } from '@windrose/system'
import { addresses, dig } from '../support/dig.ts'
import { endProcess, eventually, isAlive, Running, WINDROSE } from '../support/processes.ts'
import { buildRelease, LAST_RELEASE, programIn } from '../support/release-build.ts'
import { type ServerOptions, startServer, type TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'
import { SupervisorSocket } from '../support/supervisor-socket.ts'
import { ASHBURN, FILES, TESTBURG } from '../support/zone.ts'

const programs: Record<string, string> = { today: WINDROSE }
let server: TestServer
let pid: number

// The first run installs and builds the release.
beforeAll(() => {
  programs[LAST_RELEASE] = programIn(buildRelease(LAST_RELEASE))
}, 1_800_000)

afterEach(async () => {
  server.running.process.stderr!.resume()
  await endProcess(pid)
  await server.stop()
})

async function start(version: string, options: ServerOptions): Promise<void> {
  server = await startServer(FILES, { ...options, warmUp: true, program: programs[version]! })
  pid = (await statusOf(server)).pid
}

/** Resolves when the old process has exited. */
async function upgradeTo(version: string): Promise<void> {
  const old = pid
  await eventually(
    () => server.running.output.split('"event":"takeover_begun"').at(-1)!,
    (log) => log.includes('"event":"answering"'),
  )
  const upgrade = new Running(process.execPath, [programs[version]!, 'upgrade', '--api', server.api])
  expect([await upgrade.closed, upgrade.output]).toEqual([0, expect.any(String)])
  await eventually(() => !isAlive(old), Boolean)
  pid = (await statusOf(server)).pid
}

/** Makes the server log more than all buffers on the way to the reader hold. */
async function fillLog(): Promise<void> {
  const headers = { authorization: `Bearer ${server.read('state/token').trim()}`, 'content-type': 'application/json' }
  for (let i = 0; i < 300; i++) {
    const body = JSON.stringify({ target: 'sin', action: 'down', reason: String(i).padEnd(500, '€') })
    expect((await fetch(`${server.api}/api/v1/overrides`, { method: 'POST', headers, body })).status).toBe(201)
    // The server leaves out the lines of one event beyond 100 a second.
    await sleep(10)
  }
}

// Node.js gives a child a stream socket, as journald does.
describe.each([
  ['a stream socket', []],
  ['a pipe', ['bash', '-c', 'exec "$@" 2> >(exec cat >&2)', 'bash']],
])('if the log is %s', (_, through) => {
  test.each(['today', LAST_RELEASE])(
    'a stuck reader does not freeze the answers after an upgrade from %s',
    async (version) => {
      await start(version, { through })
      await upgradeTo('today')
      const log = server.running.process.stderr!.pause()
      await fillLog()
      expect((await server.verb('drain', 'fra', '--reason', 'test')).code).toBe(0)
      await eventually(
        async () => addresses(await dig('127.0.0.1', server.port, 'www.gslb.example', `+subnet=${TESTBURG}`)),
        ([address]) => address === ASHBURN,
      )
      log.resume()
      await eventually(
        async () => (await server.reload()) === 200 && server.running.output.includes('log_lines_lost'),
        Boolean,
      )
    },
  )
})

test('the watchdog stays on through upgrades from the last release and from this one', async () => {
  const systemd = new SupervisorSocket((await loadLibc()) as Libc)
  const hearing = setInterval(() => systemd.hear(), 20)
  const untilFed = (): Promise<boolean> => {
    systemd.hear()
    const before = systemd.heartbeats
    return eventually(() => systemd.heartbeats > before + 1, Boolean)
  }
  try {
    const env = { NOTIFY_SOCKET: systemd.path, WATCHDOG_USEC: '400000' }
    await start(LAST_RELEASE, { env, through: ['sh', '-c', 'WATCHDOG_PID=$$ exec "$@"', 'sh'] })
    await untilFed()
    await upgradeTo('today')
    await untilFed()
    await upgradeTo('today')
    await untilFed()
    expect(systemd.timeouts).toEqual([400_000])
  } finally {
    clearInterval(hearing)
    systemd.close()
  }
})
