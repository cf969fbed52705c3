import { execFileSync } from 'node:child_process'
import { closeSync, constants, existsSync, openSync, readFileSync, renameSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { dig } from '../support/dig.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { metric } from '../support/status.ts'
import { ASHBURN, FILES, FRANKFURT, SAMPLETON, TESTBURG, THREE_SITES } from '../support/zone.ts'

/** The configuration with a query log in this file. */
function logTo(file: string): string {
  return `${THREE_SITES}server: { query_log: { file: ${file}, one_in: 1 } }\n`
}

describe.each(['mmsg', 'dgram'] as const)('the query log over %s', (transport) => {
  let server: TestServer
  const path = (file: string): string => join(server.folder, file)
  const linesOf = (file: string): Record<string, unknown>[] =>
    existsSync(path(file))
      ? readFileSync(path(file), 'utf8')
          .split('\n')
          .filter((line) => line !== '')
          .map((line) => JSON.parse(line))
      : []
  const ask = (...question: string[]) => dig('127.0.0.1', server.port, ...question)

  beforeAll(async () => {
    server = await startServer({ ...FILES, 'windrose.yaml': logTo('queries.jsonl') }, { transport, warmUp: true })
  })
  afterAll(async () => {
    expect(await server.stop()).toBe(0)
  })

  test('contains queries over UDP and TCP', async () => {
    await ask('www.gslb.example', `+subnet=${TESTBURG}`)
    await ask('www.gslb.example', `+subnet=${SAMPLETON}`, '+tcp')
    const lines = await eventually(
      () => linesOf('queries.jsonl'),
      ({ length }) => length === 2,
    )
    // Threads write one after the other.
    expect(lines.sort((a, b) => (String(a['time']) < String(b['time']) ? -1 : 1))).toMatchObject([
      { name: 'www.gslb.example.', client: TESTBURG, site: 'fra', answer: [FRANKFURT] },
      { name: 'www.gslb.example.', client: SAMPLETON, site: 'iad', answer: [ASHBURN] },
    ])
  })

  // The files of both transports are alike.
  if (transport === 'mmsg') {
    test('the query log can be read by replay and simulate', async () => {
      const own = readFileSync(path('windrose.yaml'), 'utf8')
      server.write('candidate.yaml', own.replace(ASHBURN, '198.51.100.11'))
      const { code, output } = await server.verb('replay', path('queries.jsonl'), '--candidate', path('candidate.yaml'))
      expect([code, output]).toEqual([1, expect.stringContaining('1 of 2 queries')])
      const simulated = await server.verb('simulate', '--kill', 'fra', '--queries', path('queries.jsonl'))
      // The last table has rates in place of counts if the two queries were a second apart.
      expect(simulated.output).toMatch(/^fra .* 50\.0 % +0 %$[\s\S]*^Recorded queries: 2/m)
    })
  }

  test('continues in a new file when the old one is moved away or a reload names another, and ends when a reload removes it', async () => {
    renameSync(path('queries.jsonl'), path('old.jsonl'))
    await ask('static.gslb.example')
    await eventually(
      () => linesOf('queries.jsonl'),
      ({ length }) => length === 1,
    )
    server.write('windrose.yaml', logTo('other.jsonl'))
    expect(await server.reload()).toBe(200)
    await ask('alias.gslb.example')
    await eventually(
      () => linesOf('other.jsonl'),
      ({ length }) => length === 1,
    )
    server.write('windrose.yaml', THREE_SITES)
    expect(await server.reload()).toBe(200)
    await ask('www.gslb.example')
    expect([linesOf('old.jsonl').length, linesOf('queries.jsonl').length, linesOf('other.jsonl').length]).toEqual([
      2, 1, 1,
    ])
  })

  test('the query log does not affect answers when the disk is full; missing queries are counted and logged', async () => {
    server.write('windrose.yaml', logTo('/dev/full'))
    expect(await server.reload()).toBe(200)
    for (let i = 0; i < 5; i++) expect((await ask('www.gslb.example')).status).toBe('NOERROR')
    await eventually(
      () => metric(server, `windrose_query_log_lost_total{thread="udp-0"}`),
      (lost) => lost === 5,
    )
    expect(server.running.output).toMatch(/cannot write the query log \/dev\/full \(ENOSPC\)/)
  })

  test('a reload names a new file for the query log while the reader of a pipe is stuck', async () => {
    const pipe = path('stuck')
    execFileSync('mkfifo', [pipe])
    const reader = openSync(pipe, constants.O_RDONLY | constants.O_NONBLOCK)
    const filler = openSync(pipe, constants.O_WRONLY | constants.O_NONBLOCK)
    expect(() => {
      for (;;) writeSync(filler, Buffer.alloc(4096))
    }).toThrow('EAGAIN')
    server.write('windrose.yaml', logTo(pipe))
    expect(await server.reload()).toBe(200)
    let isDone = false
    const asking = (async () => {
      while (!isDone) {
        await ask('www.gslb.example')
        await sleep(20)
      }
    })()
    await eventually(
      () => server.running.output,
      (output) => output.includes('stuck (EAGAIN)'),
    )
    server.write('windrose.yaml', logTo('after-pipe.jsonl'))
    expect(await server.reload()).toBe(200)
    await eventually(
      () => linesOf('after-pipe.jsonl'),
      ({ length }) => length > 0,
    )
    isDone = true
    await asking
    for (const descriptor of [reader, filler]) closeSync(descriptor)
  })

  test('a pipe that nobody reads does not keep the server from stopping', async () => {
    execFileSync('mkfifo', [path('pipe')])
    server.write('windrose.yaml', logTo(path('pipe')))
    expect(await server.reload()).toBe(200)
    await ask('www.gslb.example')
    await eventually(
      () => server.running.output,
      (output) => output.includes('pipe (ENXIO)'),
    )
    expect(await server.halt()).toBe(0)
  })
})
