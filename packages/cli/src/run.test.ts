import { once } from 'node:events'
import { mkdtempSync, readdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type ServerResponse } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { COMPILE_LIMIT_MS } from '@windrose/snapshot'
import type { Surroundings } from '@windrose/terminal'
import { capture } from '../../terminal/src/testing/capture.ts'
import { ControlClient } from './client/control-client.ts'
import { run } from './run.ts'

let folder: string
beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'windrose-run-')))
  writeFileSync(join(folder, 'token'), 'secret', { mode: 0o600 })
})
afterEach(() => {
  jest.restoreAllMocks()
  rmSync(folder, { recursive: true })
})

async function windrose(line: string, more: Partial<Surroundings> = {}) {
  const [given, captured] = capture(more)
  const code = await run(line.split(' '), given)
  return { code, ...captured }
}

test('runs that overlap each get their own output and exit code', async () => {
  const [script, usage, failure] = await Promise.all(
    ['completion fish', 'statsu', 'drain fra'].map((line) => windrose(line)),
  )
  expect(script).toMatchObject({ code: 0, stdout: expect.stringMatching(/^# fish/), stderr: '' })
  expect(usage).toMatchObject({ code: 2, stdout: '', stderr: expect.stringMatching(/^error: unknown command/) })
  expect(failure).toMatchObject({ code: 2, stdout: '', stderr: expect.stringMatching(/^windrose: --reason is .*\n$/) })
})

test('a run has its own directory and variables, and the process gets its own back', async () => {
  const before = process.cwd()
  const [made, status, other] = await Promise.all([
    windrose('keys token ann --role read --file tokens.yaml', { directory: folder }),
    windrose('status', { env: { WINDROSE_API: 'one' } }),
    windrose('status', { env: { WINDROSE_API: 'two' } }),
  ])
  expect([made.code, readdirSync(folder)]).toEqual([0, ['token', 'tokens.yaml']])
  expect(status.stderr).toContain('invalid API address "one"')
  expect(other.stderr).toContain('invalid API address "two"')
  expect([process.cwd(), process.env['WINDROSE_API']]).toEqual([before, undefined])
})

test('a verb reads "-" from the input of its surroundings', async () => {
  const stdin = Readable.from([Buffer.from('www.example NOPE\n')])
  const { code, stderr } = await windrose('diff-answers --current 127.0.0.1:1 --candidate 127.0.0.1:1 --queries -', {
    stdin,
  })
  expect([code, stderr]).toEqual([1, expect.stringMatching(/-:1: .*NOPE/)])
})

test('geo update refuses an invalid address of the API before it reads or downloads anything', async () => {
  const { code, stderr } = await windrose(`geo update --api nonsense -c ${join(folder, 'missing.yaml')}`)
  expect([code, stderr]).toEqual([2, expect.stringContaining('invalid API address')])
})

const ROLLOUTS = { head: 'r1', servers: [], rollouts: [{ id: 'r1', parent: null, author: '', reason: '', plan: '' }] }

test.each([
  ['drill fra --for 30m', 'POST /api/v1/drills', 1, 'cancelled during the prediction'],
  ['rollback --yes', 'POST /api/v1/rollbacks', 130, 'cancelled during the compilation'],
  ['reload', 'POST /api/v1/reload', 130, ''],
])('Ctrl-C during "%s" closes the connection of %s, and sends no other request', async (line, key, code, text) => {
  const ctrlC = new AbortController()
  const changes: string[] = []
  let closed: Promise<unknown> | undefined
  const server = createServer(({ method, url }, response: ServerResponse) => {
    if (method === 'GET') return void response.end(JSON.stringify(ROLLOUTS))
    if (url.endsWith('/plan')) return void response.writeHead(503).end('{}')
    changes.push(`${method} ${url}`)
    closed = once(response, 'close')
    ctrlC.abort()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  try {
    const api = `--api http://127.0.0.1:${server.address().port} --token-file ${join(folder, 'token')}`
    const result = await windrose(`${line} ${api}`, { signal: ctrlC.signal })
    await closed
    expect([result.code, result.stderr, changes]).toEqual([code, expect.stringContaining(text), [key]])
  } finally {
    server.close()
  }
})

test.each(['reload', 'rollback --yes'])('%s waits longer than two compilations may take', async (line) => {
  const send = jest.spyOn(ControlClient.prototype, 'send').mockImplementation(async ({ method, path }) => {
    if (method === 'GET') return ROLLOUTS
    if (path.endsWith('/plan')) return undefined
    throw new Error('sent')
  })
  await expect(windrose(`${line} --api http://127.0.0.1:1`)).rejects.toThrow('sent')
  expect(send.mock.lastCall[1].timeoutMs).toBeGreaterThan(2 * COMPILE_LIMIT_MS)
})

test('Ctrl-C after a rollout has begun says that the servers go on', async () => {
  const ctrlC = new AbortController()
  let hasBegun = false
  const server = createServer(({ method, url }, response: ServerResponse) => {
    if (hasBegun) return ctrlC.abort()
    if (url.endsWith('/plan')) return void response.writeHead(503).end('{}')
    hasBegun = method === 'POST'
    response.end(JSON.stringify(hasBegun ? { id: 'r2', first: 'fra/ns1' } : ROLLOUTS))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const api = `--api http://127.0.0.1:${server.address().port} --token-file ${join(folder, 'token')}`
  const { code, stderr } = await windrose(`rollback --yes ${api}`, { signal: ctrlC.signal })
  server.close().closeAllConnections()
  expect([code, stderr]).toEqual([130, expect.stringContaining('stopped watching: the servers go on')])
})
