import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ControlClient } from '../client/control-client.ts'
import { withSurroundings } from '../surroundings.ts'
import { capture } from '../testing/capture.ts'
import { runRollout } from './run-rollout.ts'

jest.mock('node:timers/promises', () => ({ setTimeout: async () => undefined }))

const folder = mkdtempSync(join(tmpdir(), 'windrose-rollout-'))
const tokenFile = join(folder, 'token')
const servers: Server[] = []
beforeAll(() => writeFileSync(tokenFile, 'secret', { mode: 0o600 }))
afterEach(() => {
  for (const server of servers.splice(0)) server.close().closeAllConnections()
})
afterAll(() => rmSync(folder, { recursive: true }))

const PUT = 'PUT /api/v1/teams/shop/files'
const DONE = { id: 'r1', team: 'shop', kind: 'apply', first: 'fra/ns1', phase: 'done', servers: [] }
const BODY = { ...DONE, settled: true, rollouts: [DONE] }
const answer = (response) => response.end(JSON.stringify(BODY))
const drop = (response) => response.destroy()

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
  const [first, other] = [await listen(answer, answer, drop), await listen(answer)]
  const { result, output } = await rollOut(first, [other.api])
  expect(output).toMatch(/started on fra.ns1\nlost contact with the server at .*using the server at .*r1: applied/s)
  expect([result, other.seen]).toEqual([0, ['GET /livez', 'GET /api/v1/rollouts']])
})

test('if the response to a change is lost, its outcome is unknown, and no server gets it again', async () => {
  const [first, other] = [await listen(answer, drop), await listen(answer)]
  expect((await rollOut(first, [other.api])).result).toMatchObject({
    code: 3,
    message: expect.stringMatching(/^outcome of the rollout unknown: lost contact .*"windrose history"/),
  })
  expect([first.seen, other.seen]).toEqual([['GET /livez', PUT], []])
})

test('the outcome of a change that got no connection is not called unknown', async () => {
  const gone = await listen(answer)
  await once(gone.server.close(), 'close')
  expect((await rollOut(gone)).result.message).toMatch(/^no server at .*ECONNREFUSED/)
})
