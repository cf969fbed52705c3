import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import { eventually, WINDROSE, windrose } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { Terminal } from '../support/terminal.ts'
import { ASHBURN, FRANKFURT, LONDON, WITH_COUNTRIES } from '../support/zone.ts'

let server: TestServer

beforeAll(async () => {
  server = await startServer(WITH_COUNTRIES)
})
afterAll(() => server.stop())

const london = async () => (await server.verb('query', 'www.gslb.example', '--client', LONDON)).output
const overrides = async () => JSON.parse((await server.verb('override', 'list', '--json')).output)

test('a drain needs a reason, and its dry run does not', async () => {
  expect(await server.verb('drain', 'fra')).toEqual({
    code: 2,
    output: expect.stringContaining('--reason is required'),
  })
  expect(await server.verb('drain', 'web/fra', '--dry-run')).toEqual({
    code: 0,
    output: expect.stringMatching(/^warning: some clients of web lose their IPv6 address\nwould set/),
  })
  expect(await overrides()).toEqual([])
})

test('undrain ends all drains of its target, and keeps forced and planned overrides', async () => {
  for (const reason of ['power', 'kernel']) await server.verb('drain', 'fra', '--reason', reason)
  await server.verb('drain', 'fra', '--reason', 'later', '--from', '2198-01-01T00:00Z')
  await server.verb('override', 'set', 'fra', 'up', '--reason', 'forced')
  expect(await london()).toContain(ASHBURN)
  expect((await server.verb('status', 'fra')).output).toMatch(/^fra +up, drained .*kernel/ms)
  const { code, output } = await server.verb('undrain', 'fra')
  expect([code, output.match(/^cleared: drain site:fra/gm)?.length]).toEqual([0, 2])
  expect(output).toContain('a drain is planned for 2198-01-01 00:00:00 UTC')
  expect(await london()).toContain(FRANKFURT)
  expect((await overrides()).map(({ reason }) => reason)).toEqual(['forced', 'later'])
  expect(await server.verb('undrain', 'fra')).toEqual({
    code: 1,
    output: expect.stringContaining('no active drain of site:fra'),
  })
  expect(await server.verb('undrain', 'frq')).toEqual({ code: 1, output: expect.stringContaining('"fra"') })
  await server.verb('override', 'clear', 'fra')
  const [booking] = await overrides()
  expect(booking.reason).toBe('later')
  await server.verb('override', 'clear', booking.id)
})

test('only status --check tells of a problem in its exit code', async () => {
  expect((await server.verb('status', '--check')).code).toBe(0)
  await server.verb('override', 'set', 'fra', 'down', '--reason', 'test')
  expect([(await server.verb('status', '--check')).code, (await server.verb('status')).code]).toEqual([1, 0])
  await server.verb('override', 'clear', 'fra')
})

test('explain takes a bare country, and query says that it does not', async () => {
  const { output } = await server.verb('explain', 'www.gslb.example', '--client', 'de', '--json')
  expect(JSON.parse(output).question.client).toBe('country:DE')
  const refused = await server.verb('query', 'www.gslb.example', '--client', 'DE')
  expect(refused).toEqual({ code: 2, output: expect.stringContaining('windrose explain') })
})

test('a usage error of a verb at any depth has exit code 2 and names its help', async () => {
  const output = expect.stringContaining('windrose keys dnssec list --help')
  expect(await windrose('keys', 'dnssec', 'list')).toEqual({ code: 2, output })
})

test('a slow verb shows progress on a terminal and erases it, but not with --json or in a pipe', async () => {
  // A control API that answers when the test has seen the progress.
  const waiting: ServerResponse[] = []
  const api = createServer((_, response) => waiting.push(response)).listen(0, '127.0.0.1')
  await once(api, 'listening')
  const verb = `"${process.execPath}" "${WINDROSE}" override list --api http://127.0.0.1:${api.address().port}`
  const start = (rest: string) => new Terminal(`${verb} ${rest}`, { env: { ...process.env, TERM: 'xterm' } })
  try {
    const json = start('--json')
    const piped = start('2>&1 | cat')
    await eventually(
      () => waiting.length,
      (count) => count === 2,
    )
    const plain = start('')
    await eventually(
      () => plain.output,
      (output) => output.includes('running windrose override list (') && waiting.length === 3,
    )
    for (const response of waiting) response.end('{"overrides": [], "planned": [],"unconfirmed":[]}')
    await Promise.all([json.closed, piped.closed, plain.closed])
    expect(plain.output).not.toContain('(0 s)')
    expect(plain.output.split('\r\u001b[K').at(-1)).toBe('no overrides\r\n')
    expect([json.output, piped.output]).toEqual(['[]\r\n', 'no overrides\r\n'])
  } finally {
    api.close().closeAllConnections()
  }
})
