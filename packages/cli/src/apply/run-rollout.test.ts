import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { withSurroundings } from '@windrose/terminal'
import { refuseUnlessReady } from '../../../changes/src/rollouts/requests/roll-out.ts'
import { capture } from '../../../terminal/src/testing/capture.ts'
import { ControlClient } from '../client/control-client.ts'
import { askTeamPlan } from '../plan/ask-plan.ts'
import { runRollout } from './run-rollout.ts'

jest.mock('node:timers/promises', () => ({ setTimeout: async () => undefined }))

const folder = mkdtempSync(join(tmpdir(), 'windrose-rollout-'))
const tokenFile = join(folder, 'token')
const servers: Server[] = []
beforeAll(() => writeFileSync(tokenFile, 'secret', { mode: 0o600 }))
afterEach(() => {
  jest.restoreAllMocks()
  for (const server of servers.splice(0)) server.close().closeAllConnections()
})
afterAll(() => rmSync(folder, { recursive: true }))

const PUT = 'PUT /api/v1/teams/shop/files'
const DONE = { id: 'r1', team: 'shop', kind: 'apply', first: 'fra/ns1', phase: 'done', servers: [] }
const BODY = { ...DONE, settled: true, lost: [], notes: [], rollouts: [DONE], warnings: [] }
const answer = (response) => response.end(JSON.stringify(BODY))
const drop = (response) => response.destroy()
const refuse = (detail) => (response) => response.writeHead(503).end(JSON.stringify({ detail }))

function notReady(response) {
  try {
    refuseUnlessReady({ isInformed: false })
  } catch ({ message }) {
    refuse(message)(response)
  }
}

/** A server that treats its requests as `steps` say, and all later ones like the last. */
async function listen(...steps) {
  const seen: string[] = []
  const server = createServer((request, response) => {
    seen.push(`${request.method} ${request.url}`)
    ;(steps[seen.length - 1] ?? steps.at(-1))(response)
  })
  servers.push(server)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { api: `http://127.0.0.1:${server.address().port}`, seen, server }
}

async function rollOut({ api }, fallbacks = []) {
  const client = new ControlClient({ api, fallbacks, tokenFile })
  // On a busy machine, the first server could otherwise miss its head start.
  const timer = jest.spyOn(globalThis, 'setTimeout').mockImplementationOnce(() => undefined)
  if (fallbacks.length > 0) await client.server()
  timer.mockRestore()
  const [given, captured] = capture({ signal: new AbortController().signal })
  const request = { team: 'shop', files: {} }
  const run = () => runRollout(client, 'PUT /api/v1/teams/{team}/files', request, {})
  return { result: await withSurroundings(given, run).catch((error) => error), ...captured }
}

test('if the server is lost after the start of a rollout, the command says so and asks a fallback for the outcome', async () => {
  const first = await listen(answer, answer, drop)
  const other = await listen(answer)
  const { result, output } = await rollOut(first, [other.api])
  expect(output).toMatch(/started on fra.ns1\nlost contact with the server at .*using the server at .*r1: applied/s)
  expect([result, other.seen]).toEqual([0, ['GET /livez', 'GET /api/v1/rollouts']])
})

test('if the response to a change is lost, its outcome is unknown, and no server gets it again', async () => {
  const first = await listen(answer, drop)
  const other = await listen(answer)
  expect((await rollOut(first, [other.api])).result).toMatchObject({
    code: 3,
    message: expect.stringMatching(/^outcome of the rollout unknown: lost contact .*"windrose history"/),
  })
  expect([first.seen, other.seen]).toEqual([['GET /livez', PUT], []])
})

const late = (rest) => (response) => response.writeHead(202).end(`\n\n${rest}`)

test('the command asks for early headers, and takes the outcome from the end of a slow response', async () => {
  const done = await listen(late(`200\n${JSON.stringify(BODY)}`), answer)
  const [[request], { result }] = await Promise.all([once(done.server, 'request'), rollOut(done)])
  expect([request.headers.prefer, result]).toEqual(['early-headers', 0])
  const refused = await listen(late('409\n{"detail":"another apply won"}'))
  expect((await rollOut(refused)).result).toMatchObject({ code: 1, message: 'another apply won' })
})

test.each([
  ['answers with 502', (response) => response.writeHead(502).end('<html>')],
  ['answers with 504', (response) => response.writeHead(504).end()],
  ['ends a slow response early', late('')],
])('if a proxy %s, the outcome of a change is unknown', async (_, step) => {
  const { result } = await rollOut(await listen(step))
  expect(result).toMatchObject({ code: 3, message: expect.stringMatching(/^outcome of the rollout unknown/) })
})

test('the outcome of a change that got no connection is not called unknown', async () => {
  const gone = await listen(answer)
  await once(gone.server.close(), 'close')
  expect((await rollOut(gone)).result.message).toMatch(/^no server at .*ECONNREFUSED/)
})

test('a change is sent again while its server is starting or stopping', async () => {
  const first = await listen(notReady, notReady, answer)
  const { result, stderr } = await rollOut(first)
  expect([result, first.seen]).toEqual([0, [PUT, PUT, PUT, 'GET /api/v1/rollouts']])
  expect(stderr.match(/starting or stopping: waiting/g)).toHaveLength(1)
})

test('the command waits 30 s at most for a server that is starting or stopping', async () => {
  const first = await listen(notReady)
  jest.spyOn(performance, 'now').mockImplementation(() => first.seen.length * 10_000)
  expect((await rollOut(first)).result).toMatchObject({ code: 3, message: expect.stringContaining('try again') })
  expect(first.seen).toHaveLength(4)
})

test.each([
  ['is lost', drop],
  ['is another 503', refuse('this server stops, and rollout r1 goes on: ask another one')],
])('a change that has waited for its server is not sent again if the response %s', async (_, step) => {
  const first = await listen(notReady, step, answer)
  expect([(await rollOut(first)).result.code, first.seen]).toEqual([3, [PUT, PUT]])
})

test('a plan is asked for once more if the server closes the connection', async () => {
  const { api, seen } = await listen(drop, answer, drop)
  const plan = () => askTeamPlan(new ControlClient({ api, tokenFile }), 'shop.yaml', 'shop', {})
  await plan()
  await expect(plan()).rejects.toThrow('ECONNRESET')
  expect(seen).toHaveLength(4)
})

test("the command waits for the first probes of all vantages, and names the owner's addresses that most do not reach", async () => {
  const answerWith = (more) => (response) => response.end(JSON.stringify({ ...BODY, ...more }))
  const notes = [{ team: 'shop', message: 'about cart' }, { message: 'about the platform' }]
  const { result, output } = await rollOut(
    await listen(answer, answerWith({ awaitsVantages: true }), answerWith({ notes })),
  )
  expect([result, output.match(/warning: .*/g)]).toEqual([0, ['warning: about cart']])
})

const AGREED = { ...DONE, servers: [{ server: 'fra/ns1', state: 'agrees' }] }
const UNREACHED = { unreached: ['cart/fra/192.0.2.9'] }
const WARNING = 'warning: no majority of the named vantages has reached cart/fra/192.0.2.9'

test.each([
  ['is done', [{ phase: 'rest' }, {}], ['checks agree']],
  ['is aborted later', [{ phase: 'rest' }, { phase: 'aborted', aborted: { by: 'iad/ns2', why: 'down' } }], null],
  ['adds an address that most vantages reach late', [UNREACHED, {}], ['checks agree']],
  ['adds an address that most vantages never reach', [UNREACHED], [WARNING]],
])('the command says "checks agree" only when that is known, for a rollout that %s', async (_, polls, said) => {
  const steps = polls.map(
    (poll) => (response) => response.end(JSON.stringify({ ...BODY, rollouts: [{ ...AGREED, ...poll }] })),
  )
  const { output } = await rollOut(await listen(answer, ...steps))
  expect(output.match(/checks agree|warning: [^;]*/g)).toEqual(said)
})
