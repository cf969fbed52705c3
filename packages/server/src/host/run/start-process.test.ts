import { createSocket } from 'node:dgram'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Answering, AnsweringOptions } from '@windrose/answering'
import { openFleetState } from '@windrose/core'
import { realMachine } from '@windrose/system'
import { pino } from 'pino'
import { eventually, Running, WINDROSE } from '../../../../../test/support/processes.ts'
import { RedisServer } from '../../../../store/src/testing/redis-server.ts'
import { inlineCompiler, ZONE } from '../../testing/server.ts'
import type { RunningServer } from './run-process.ts'
import { type ProcessOptions, startProcess } from './start-process.ts'

/** Replaces the threads. */
class RecordedAnswering {
  started: AnsweringOptions | undefined
  stopped = false

  readonly start = async (options: AnsweringOptions): Promise<Answering> => {
    this.started = options
    return {
      publish: () => undefined,
      yieldCpu: () => undefined,
      logQueries: () => undefined,
      addresses: options.listen,
      transport: { name: 'dgram', reason: 'a test' },
      threads: () => [],
      questions: () => ({ services: new Map(), zones: new Map(), types: new Map(), rcodes: new Map() }),
      takeSamples: () => [],
      load: () => ({ pools: [], moved: [] }),
      sockets: () => [],
      stop: async () => {
        this.stopped = true
      },
    }
  }
}

let directory: string
let answering: RecordedAnswering
let server: RunningServer | undefined
let lines: Record<string, unknown>[]
const file = (name: string): string => join(directory, name)

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'windrose-assembled-'))
  writeFileSync(file('gslb.zone'), ZONE)
  answering = new RecordedAnswering()
  lines = []
})
afterEach(async () => {
  await server?.stop()
  server = undefined
  rmSync(directory, { recursive: true, force: true })
})

/** On a loopback address that no other test uses, so that only this test can take its ports. */
const HOST = `127.77.${(process.pid >>> 8) & 255}.${process.pid & 255}`

function config({ listen = `${HOST}:0`, control = '127.0.0.1:0', checks = '[]' } = {}): string {
  return `
listen: ${listen}
control: { listen: ${control} }
state_dir: state
sites: { fra: { country: DE } }
checks: { tcp: { type: tcp, port: 1, interval: 20s, timeout: 10s } }
services: { web: { policy: nearest, checks: ${checks}, pools: { fra: [127.0.0.1] } } }
zones: { gslb.example.com: { records: gslb.zone, steer: { "@": web } } }
`
}

async function start(text: string = config(), options: Partial<ProcessOptions> = {}): Promise<RunningServer> {
  writeFileSync(file('windrose.yaml'), text)
  const log = pino({ level: 'debug' }, { write: (line: string) => void lines.push(JSON.parse(line)) })
  server = await startProcess({
    configFile: file('windrose.yaml'),
    log,
    compiler: inlineCompiler,
    startAnswering: answering.start,
    ...options,
  })
  return server
}

test('a stop releases threads, ports and the state directory, and a second stop does no harm', async () => {
  const started = await start()
  await started.ready
  expect((await fetch(`http://${started.control}/readyz`)).status).toBe(200)
  await Promise.all([started.stop(), started.stop()])
  expect(answering.stopped).toBe(true)
  expect(readdirSync(file('state'))).not.toContain('lock')
  await expect(fetch(`http://${started.control}/livez`)).rejects.toThrow()
})

test('a stop keeps answering for server.stop_delay, and is not ready during that time', async () => {
  const started = await start(`${config()}server: { stop_delay: 300ms }`)
  await started.ready
  const begun = performance.now()
  const stopped = started.stop()
  expect((await fetch(`http://${started.control}/readyz`)).status).toBe(503)
  expect(answering.stopped).toBe(false)
  await stopped
  expect(performance.now() - begun).toBeGreaterThan(290)
})

test('an alias that cannot be resolved is a problem, and an error for a service that has nothing else', async () => {
  const text = `${config()}server: { resolvers: ["127.0.0.1:1"] }`
  const shared = 'shared: { policy: nearest, checks: [], pools: { fra: [{ alias: two.example.net }, 127.0.0.2] } }'
  await start(text.replace('[127.0.0.1] } }', `[{ alias: one.example.net }] } }, ${shared}`))
  await eventually(
    () => lines,
    (log) => log.some(({ event }) => event === 'alias_failing'),
  )
  expect(lines.filter(({ event }) => event === 'service_unresolved' || event === 'alias_failing')).toMatchObject([
    { level: 50, subject: 'web', msg: expect.stringMatching(/one.example.net not resolved: the resolver/) },
    { level: 40, subject: 'two.example.net' },
  ])
})

test('a stop before the first verdicts starts no thread', async () => {
  const started = await start(config({ checks: '[tcp]' }))
  await started.stop()
  await started.ready
  expect(answering.started).toBeUndefined()
})

test('a second server is refused, even if it runs in another container and takes the lock for stale', async () => {
  const first = await start()
  await first.ready
  rmSync(file('state/lock'))
  symlinkSync(`${process.pid} 1 another-boot\n`, file('state/lock'))
  try {
    await expect(start()).rejects.toThrow('another windrose uses state_dir')
  } finally {
    await first.stop()
  }
})

test('what the old process reloads or transfers during a takeover is served afterwards', async () => {
  writeFileSync(file('windrose.yaml'), config())
  const old = new Running(process.execPath, [WINDROSE, 'serve', '-c', file('windrose.yaml')])
  try {
    await eventually(
      () => old.output,
      (output) => output.includes('"answering"'),
    )
    const started = await start(config(), {
      takeover: true,
      startAnswering: (options) => {
        writeFileSync(file('gslb.zone'), `${ZONE}\nnew IN TXT "text"\n`)
        return answering.start(options)
      },
    })
    await started.ready
    await eventually(
      () => lines,
      (log) => log.some(({ event, trigger }) => event === 'reloaded' && trigger === 'takeover'),
    )
    expect(await old.exited).toBe(0)
  } finally {
    await old.stop()
  }
})

test('a server that has lost its disk knows the drains in the stores before it answers', async () => {
  const redis = await RedisServer.start()
  const text = `${config()}health: { stores: ["${redis.url}"], name: ns1 }`
  try {
    const first = await start(text)
    await first.ready
    const made = await fetch(`http://${first.control}/api/v1/overrides`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${readFileSync(file('state/token'), 'utf8').trim()}`,
        'content-type': 'application/json',
      },
      body: JSON.stringify({ target: 'fra', action: 'drain', reason: 'power work', author: 'oncall' }),
    })
    expect(made.status).toBe(201)
    const other = redis.client()
    const shared = () => other.get('windrose:{default}:server:ns1/ns1:overrides')
    while ((await shared())?.includes('power work') !== true) await new Promise((resolve) => setTimeout(resolve, 10))
    other.disconnect()
    await first.stop()
    rmSync(file('state'), { recursive: true })
    const second = await start(text)
    await second.ready
    const known = await fetch(`http://${second.control}/api/v1/overrides`, {
      headers: { authorization: `Bearer ${readFileSync(file('state/token'), 'utf8').trim()}` },
    })
    expect(await known.json()).toMatchObject({ overrides: [{ target: 'site:fra', action: 'drain' }] })
  } finally {
    await redis.stop()
  }
})

test('a server starts with an unreadable state file, and logs what is lost', async () => {
  await start()
  await server?.stop()
  writeFileSync(openFleetState(realMachine.disk, file('state')).path, '{')
  await start()
  expect(lines).toContainEqual(expect.objectContaining({ level: 50, event: 'state_unreadable' }))
})

test('a server does not start on state of a newer format, unless it still has its own, and overwrites neither', async () => {
  await start()
  await server?.stop()
  const own = openFleetState(realMachine.disk, file('state')).path
  const newer = file('state/state.99.json')
  const text = `${'0'.repeat(64)}\n{"format":99}\n`
  writeFileSync(newer, text)
  await start()
  await server?.stop()
  expect(lines).toContainEqual(expect.objectContaining({ level: 40, event: 'state_newer' }))
  rmSync(own)
  await expect(start()).rejects.toThrow(`${newer} has format 99`)
  writeFileSync(own, text)
  await expect(start()).rejects.toThrow(`${own} has format 99`)
  expect([own, newer].map((path) => readFileSync(path, 'utf8'))).toEqual([text, text])
})

describe('a server does not start, logs one line with the reason and leaves nothing behind', () => {
  test('a server does not start if another program uses its TCP, UDP or control port', async () => {
    const tcp = createServer()
    await new Promise<void>((resolve) => tcp.listen(0, HOST, resolve))
    const udp = createSocket('udp4')
    await new Promise<void>((resolve) => udp.bind(0, HOST, resolve))
    const loopback = createServer()
    await new Promise<void>((resolve) => loopback.listen(0, '127.0.0.1', resolve))
    const [tcpPort, udpPort, controlPort] = [tcp, udp, loopback].map((socket) => (socket.address() as AddressInfo).port)
    await expect(start(config({ listen: `${HOST}:${tcpPort}` }))).rejects.toThrow(
      `cannot listen on tcp ${HOST}:${tcpPort}: address already in use`,
    )
    await expect(start(config({ listen: `${HOST}:${udpPort}` }))).rejects.toThrow(
      `cannot listen on udp ${HOST}:${udpPort}: address already in use`,
    )
    await expect(start(config({ control: `127.0.0.1:${controlPort}` }))).rejects.toThrow(
      `cannot open the control API on 127.0.0.1:${controlPort}: address already in use`,
    )
    expect(readdirSync(file('state'))).not.toContain('lock')
    for (const other of [tcp, udp, loopback]) other.close()
  })

  test('a server on node:dgram does not start on an address that the machine does not have', async () => {
    await expect(start(config({ listen: '198.51.100.200:5300' }), { transport: 'dgram' })).rejects.toThrow(
      'cannot listen on tcp 198.51.100.200:5300: this machine does not have that address',
    )
  })

  test('a server does not start with a control API that other hosts could reach', async () => {
    await expect(start(config({ control: '0.0.0.0:0' }))).rejects.toMatchObject({
      name: 'ConfigurationRefused',
      problems: expect.arrayContaining([expect.objectContaining({ message: expect.stringContaining('need TLS') })]),
    })
  })

  test('a server does not start on the state directory of another server', async () => {
    await start()
    const first = server
    await first.ready
    await expect(start()).rejects.toThrow(`another windrose uses state_dir ${file('state')}`)
    server = first
  })

  test('a server does not start with a configuration that has mistakes', async () => {
    await expect(start(config().replace('interval', 'intervall'))).rejects.toMatchObject({
      name: 'ConfigurationRefused',
      problems: expect.arrayContaining([expect.objectContaining({ severity: 'error' })]),
    })
    expect(existsSync(file('state'))).toBe(false)
  })
})

test('an unhandled error is logged, and the server keeps running', async () => {
  const before = process.listenerCount('unhandledRejection')
  server = await start()
  await server.ready
  process.emit('unhandledRejection', new Error('damaged entry'), Promise.resolve())
  expect(lines).toContainEqual(
    expect.objectContaining({
      event: 'unexpected_error',
      msg: 'internal error (a bug in windrose), still answering: Error: damaged entry; details are in the log',
    }),
  )
  await server.stop()
  expect(process.listenerCount('unhandledRejection')).toBe(before)
})
