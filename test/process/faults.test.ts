import { createSocket } from 'node:dgram'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { ROOT } from '../source-files.ts'
import { throwAnswerFailures } from '../support/answer-failures.ts'
import { addresses, dig } from '../support/dig.ts'
import { eventually, Running } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { metric, statusOf } from '../support/status.ts'
import { composeQuery, UdpClient } from '../support/udp-client.ts'
import { FILES, FRANKFURT, TESTBURG, THREE_SITES } from '../support/zone.ts'

const preload = (name: string): string[] => ['--import', pathToFileURL(join(ROOT, 'test/support', name)).href]

test('a test fails if one of its processes logs an exception while answering', async () => {
  await new Running('sh', ['-c', `echo '{"event":"answer_failed"}' >&2`]).closed
  expect(throwAnswerFailures).toThrow('a server threw while answering')
})

describe('if koffi cannot be loaded', () => {
  let server: TestServer

  beforeAll(async () => {
    server = await startServer(FILES, { node: preload('without-koffi.mjs') })
  })

  afterAll(async () => {
    expect(await server.stop()).toBe(0)
  })

  test('the server answers with node:dgram, and reports the reason', async () => {
    const steered = await dig('127.0.0.1', server.port, 'www.gslb.example', `+subnet=${TESTBURG}`)
    expect(addresses(steered)).toEqual([FRANKFURT])
    const reason = 'cannot load koffi: Cannot find the native Koffi module'
    expect((await statusOf(server)).transport).toEqual({ name: 'dgram', reason })
    expect(await metric(server, `windrose_udp_transport_info{transport="dgram",reason="${reason}"}`)).toBe(1)
  })
})

describe('a UDP worker that throws', () => {
  let server: TestServer
  let client: UdpClient

  beforeAll(async () => {
    const two = 'server: { udp_threads: 2 }\n'
    server = await startServer(
      { ...FILES, 'windrose.yaml': THREE_SITES + two },
      { node: preload('fatal-name.mjs'), warmUp: true },
    )
    client = new UdpClient('127.0.0.1', server.port)
  })

  afterAll(async () => {
    client.close()
    expect(await server.stop()).toBe(0)
  })

  test('a UDP worker that throws is restarted on the same sockets: waiting queries are answered, the other worker is not disturbed, and the log says so', async () => {
    const fatal = composeQuery({ name: 'fatal.gslb.example', id: 0x4711 })
    const socket = createSocket('udp4')
    socket.send(fatal, server.port, '127.0.0.1', () => socket.close())
    // From enough ports for both workers to get some of the queries. No query is repeated.
    const clients = Array.from({ length: 24 }, () => new UdpClient('127.0.0.1', server.port))
    const asked = clients.map((client) => client.ask({ name: 'www.gslb.example', subnet: TESTBURG }))

    const threads = await eventually(
      async () => (await statusOf(server)).threads,
      (all) => all.some(({ restarts }) => restarts > 0),
    )
    expect(threads.map(({ restarts }) => restarts).sort()).toEqual([0, 0, 1])
    const replaced = threads.find(({ restarts }) => restarts === 1)!
    expect(await metric(server, `windrose_thread_restarts_total{thread="${replaced.name}"}`)).toBe(1)
    await eventually(
      () => server.running.output,
      (output) => /thread \S+ restarted/.test(output),
    )
    expect(server.running.output).toContain('a packet too strange')
    expect(server.running.output).toContain(`while answering ${Buffer.from(fatal).toString('hex')}`)

    // A worker answers in order, so a query that a later one from its port has overtaken is lost.
    expect(await Promise.all(clients.map((client) => client.ask({ name: 'static.gslb.example' })))).not.toContain(
      undefined,
    )
    for (const client of clients) client.close()
    const answers = await Promise.all(asked)
    const lost = answers.filter((answer) => answer === undefined).length
    expect(answers.filter((answer) => answer !== undefined && answer.addresses !== FRANKFURT)).toEqual([])
    // Only queries in the same batch as the fatal one are lost.
    const held = Number(/lost (\d+) packets/.exec(server.running.output)![1])
    expect(lost).toBe(held - 1)
  })

  test('a UDP worker that throws does not take the server down, even repeatedly', async () => {
    for (let i = 0; i < 3; i++) {
      const socket = createSocket('udp4')
      socket.send(composeQuery({ name: 'fatal.gslb.example', id: i }), server.port, '127.0.0.1', () => socket.close())
      await eventually(
        // Queries in the same batch as the fatal one are lost.
        () => client.ask({ name: 'static.gslb.example' }, 1000),
        (answer) => answer?.addresses === '192.0.2.80',
      )
    }
    expect(addresses(await dig('127.0.0.1', server.port, 'static.gslb.example', '+tcp'))).toEqual(['192.0.2.80'])
  })
})
