import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { withSurroundings } from '@windrose/terminal'
import { capture } from '../../../terminal/src/testing/capture.ts'
import { run } from '../run.ts'
import { chooseServer } from './choose-server.ts'
import { ControlClient } from './control-client.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-fallbacks-'))
beforeAll(() => writeFileSync(join(folder, 'token'), 'secret', { mode: 0o600 }))
afterAll(() => rmSync(folder, { recursive: true }))

const servers: Server[] = []
afterEach(() => {
  jest.useRealTimers()
  for (const server of servers.splice(0)) server.close().closeAllConnections()
})

const BODY = { overrides: [], planned: [], unconfirmed: [] }
const answer = (_, response) => response.end(JSON.stringify(BODY))
const drop = (request) => request.destroy()
const dieAtWork = (request, response) => (request.url === '/livez' ? answer : drop)(request, response)

async function listen(handle) {
  const seen: string[] = []
  const server = createServer((request, response) => {
    seen.push(`${request.method} ${request.url}`)
    handle(request, response)
  })
  servers.push(server)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const host = `127.0.0.1:${server.address().port}`
  return { host, url: `http://${host}`, seen }
}

async function windrose(line: string, [first, ...others], more = {}) {
  const env = {
    WINDROSE_API: first.url,
    WINDROSE_API_FALLBACKS: others.map(({ url }) => url).join(),
    WINDROSE_TOKEN_FILE: join(folder, 'token'),
  }
  const [given, captured] = capture({ env, ...more })
  return { code: await run(line.split(' '), given), ...captured }
}

test('a command passes a silent and a broken server, and says on standard error which one it uses', async () => {
  const [silent, broken, living] = await Promise.all([() => undefined, drop, answer].map(listen))
  const { code, stdout, stderr } = await windrose('override list --json', [silent, broken, living])
  expect([code, JSON.parse(stdout)]).toEqual([0, []])
  expect(stderr).toBe(
    `no response from ${silent.host}; ${broken.host} closed the connection (ECONNRESET); using the server at ${living.host}\n`,
  )
  expect([silent.seen, broken.seen]).toEqual([['GET /livez'], ['GET /livez']])
})

test('each server has a head start of a second, and is still chosen if it answers first', async () => {
  jest.useFakeTimers()
  const probe = jest.fn(() => new Promise((resolve) => setTimeout(resolve, 1500)))
  const chosen = chooseServer(['http://a', 'http://b', 'http://c'], probe)
  await jest.advanceTimersByTimeAsync(999)
  expect(probe).toHaveBeenCalledTimes(1)
  await jest.runAllTimersAsync()
  expect(await chosen).toEqual({ api: 'http://a', skipped: [] })
  expect(probe).toHaveBeenCalledTimes(2)
})

test('a drain whose response is lost goes once to each other server, and its outcome is unknown if none responds', async () => {
  const all = await Promise.all([drop, dieAtWork, dieAtWork].map(listen))
  expect(await windrose('drain fra --reason fire', all)).toMatchObject({ code: 3 })
  expect(all.flatMap(({ seen }) => seen).filter((request) => request !== 'GET /livez')).toEqual(
    Array(3).fill('POST /api/v1/overrides'),
  )
})

test('a client stays with the server that answered, until it is told to forget it', async () => {
  let living = 1
  const [a, b] = await Promise.all([0, 1].map((i) => listen((...both) => (living === i ? answer : drop)(...both))))
  const client = new ControlClient({ api: a.url, fallbacks: [a.url, b.url] })
  const [given, captured] = capture()
  const ask = () => withSurroundings(given, () => client.call('GET /api/v1/overrides'))
  await Promise.all([ask(), ask()])
  living = 0
  await expect(ask()).rejects.toThrow(b.host)
  expect(a.seen).toEqual(['GET /livez'])
  client.forgetServer()
  expect(await ask()).toEqual(BODY)
  expect(captured.stderr.match(/(?<=using the server at ).*/g)).toEqual([b.host, a.host])
})

test.each([
  'status',
  'history',
  'incident list',
  'undrain fra',
  'failback web/fra',
  'rollback',
  'config show',
  'acme list',
])('"%s" tries all servers, and names each if none answers', async (line) => {
  const all = await Promise.all([drop, (_, response) => response.writeHead(502).end()].map(listen))
  const { code, stderr } = await windrose(line, all)
  expect(code).toBe(3)
  expect(stderr).toMatch(new RegExp(`no server answered:\n  ${all[0].host} closed.*\n  at ${all[1].host}, .*502`))
})

test.each([
  'reload',
  'upgrade',
  'notify test',
  'zone retransfer example.com',
  'check --production',
  'status --api URL',
])('"%s" is about one machine, and asks no other', async (line) => {
  const [broken, living] = await Promise.all([drop, answer].map(listen))
  expect(await windrose(line.replace('URL', broken.url), [broken, living])).toMatchObject({ code: 3 })
  expect(living.seen).toEqual([])
})

test('Ctrl-C ends the search for a server', async () => {
  const stop = new AbortController()
  const all = await Promise.all([drop, () => stop.abort()].map(listen))
  expect(await windrose('status', all, { signal: stop.signal })).toMatchObject({ code: 130, stderr: '' })
})
