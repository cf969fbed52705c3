import { CommandFailure, withSurroundings } from '@windrose/terminal'
import { capture } from '../../../terminal/src/testing/capture.ts'
import { ControlClient } from '../client/control-client.ts'
import { ResponseLost } from '../client/request-failures.ts'
import { beginDeploy } from '../deploy/deploy-verbs.ts'
import { drain, undrain } from './override-verbs.ts'

afterEach(() => jest.restoreAllMocks())

test('undrain ends nothing if a site and a service of that name are both drained', async () => {
  const overrides = ['site:edge', 'service:edge'].map((target) => ({ id: target, target, action: 'drain' }))
  const send = jest.spyOn(ControlClient.prototype, 'send').mockResolvedValue({ overrides, planned: [] })
  await expect(undrain({ api: 'http://127.0.0.1:1', target: 'edge' })).rejects.toThrow(
    '"edge" is ambiguous: write site:edge or service:edge',
  )
  expect(send.mock.calls.map(([{ method }]) => method)).toEqual(['GET'])
})

test.each([
  [3, /: e0, e1, e2\nDraining 25 % of fra moves no traffic\..*s2: [^\n]* would move\n$/s],
  [
    12,
    /e9 and 2 more \(--json lists all\)\n.*\nand 9 more services: "windrose simulate --drain fra=25%" shows all\n$/s,
  ],
])('the dry run of a drain of %d services and endpoints says what it leaves out', async (length, pattern) => {
  const [endpoints, services] = ['e', 's'].map((letter) => Array.from({ length }, (_, i) => letter + i))
  const still = { moved: 0, moves: [], weighted: { by: 'queries', moved: 0, moves: [] } }
  jest.spyOn(ControlClient.prototype, 'send').mockResolvedValue({
    override: { action: 'drain', kind: 'site', target: 'site:fra', share: 0.25, expiresAt: null },
    affected: { endpoints, services },
    warnings: [],
    stranded: [],
    detours: [],
    ...still,
    loads: [],
    services: services.map((service) => ({ service, ...still })),
  })
  const [given, captured] = capture()
  await withSurroundings(given, () => drain({ api: 'http://127.0.0.1:1', target: 'fra', dryRun: true }))
  expect(captured.stdout).toMatch(pattern)
})

test('an announced outage needs an end, and is sent as a list', async () => {
  const input = { api: 'http://127.0.0.1:1', target: 'fra', reason: 'power', outage: 'tax, wiki' }
  const send = jest.spyOn(ControlClient.prototype, 'send').mockRejectedValue(new Error('sent'))
  await expect(drain(input)).rejects.toThrow('--outage needs an end')
  await expect(drain({ ...input, for: '2h' })).rejects.toThrow('sent')
  expect(send.mock.calls[0][0]).toMatchObject({ body: { outage: ['tax', 'wiki'] } })
})

const LEFT = { isInForce: true, servers: { missing: [] }, staying: [] }
test.each([
  [[LEFT, LEFT], /cached answers have expired\n$/],
  [[{ ...LEFT, servers: { missing: ['sin/ns3'] } }, LEFT], /has not reached sin\/ns3.*left late[^\n]*\n$/s],
  [[LEFT, new CommandFailure('no server')], /do not shut site:fra down: cannot tell whether.*\n$/],
])('drain --wait claims that the clients have left only if both of its looks show it: %#', async (looks, last) => {
  const time = new Date().toISOString()
  const override = { id: 'a', action: 'drain', target: 'site:fra', createdAt: time, startsAt: time, expiresAt: null }
  const affected = { endpoints: [], services: [] }
  const made = { override, ttlSeconds: 0, warnings: [], affected, servers: { have: [], missing: [] } }
  const responses = [made, ...looks]
  jest.spyOn(ControlClient.prototype, 'send').mockImplementation(async () => {
    const response = responses.shift()
    if (response instanceof Error) throw response
    return response
  })
  const [given, captured] = capture()
  await withSurroundings(given, () => drain({ api: 'http://127.0.0.1:1', target: 'fra', reason: 'why', wait: true }))
  expect(captured.output).toMatch(last)
})

test('drain --wait notices that clients got the target again in the middle of its wait', async () => {
  const time = new Date().toISOString()
  const override = { id: 'a', action: 'drain', target: 'site:fra', createdAt: time, startsAt: time, expiresAt: null }
  const affected = { endpoints: [], services: [] }
  const made = { override, ttlSeconds: 3, warnings: [], affected, servers: { have: [], missing: [] } }
  const responses = [made, LEFT, { ...LEFT, staying: [{ service: 'web' }] }, LEFT]
  jest.spyOn(ControlClient.prototype, 'send').mockImplementation(async () => responses.shift())
  const [given, captured] = capture()
  await withSurroundings(given, () => drain({ api: 'http://127.0.0.1:1', target: 'fra', reason: 'why', wait: true }))
  expect(captured.output).toMatch(/the clients left late: wait 3 s more[^\n]*\n$/)
})

test('drain --wait looks again only after the linger, and warns at once if the drain is too short for it', async () => {
  const time = new Date().toISOString()
  const override = { id: 'a', action: 'drain', target: 'site:fra', createdAt: time, startsAt: time, expiresAt: null }
  const made = {
    override,
    ttlSeconds: 0,
    warnings: [],
    affected: { endpoints: [], services: [] },
    servers: { have: [], missing: [] },
  }
  const times = []
  const send = jest.spyOn(ControlClient.prototype, 'send').mockImplementation(async () => {
    return times.push(performance.now()) === 1 ? { ...made, lingerSeconds: 1 } : LEFT
  })
  const [given, captured] = capture()
  const input = { api: 'http://127.0.0.1:1', target: 'fra', reason: 'why', wait: true, linger: '1s', for: '1s' }
  await withSurroundings(given, () => drain(input))
  expect(send.mock.calls[0][0]).toMatchObject({ body: { linger: '1s' } })
  expect(times[2] - times[1]).toBeGreaterThan(900)
  expect(captured.stderr).toMatch(/connected clients stay.*and 1 s more.*warning: the drain ends during this wait/s)
})

test.each([
  [{ linger: '70s' }, 'add --wait'],
  [{ linger: '70', wait: true }, '--linger 70: add a unit, such as 70s'],
  [{ linger: '2h', wait: true }, '--linger 2h: expected at most 1h'],
])('a drain with %j is refused before it is sent', async (more, text) => {
  const input = { api: 'http://127.0.0.1:1', target: 'fra', reason: 'why', ...more }
  await expect((async () => drain(input))()).rejects.toThrow(text)
})

test.each([drain, beginDeploy])('after a lost response, %p says that the drain may be in force', async (verb) => {
  jest.spyOn(ControlClient.prototype, 'send').mockRejectedValue(new ResponseLost('no answer', 'ns1', 'timeout'))
  const [given, captured] = capture()
  const input = { api: 'http://127.0.0.1:1', target: 'fra', reason: 'why' }
  await expect(withSurroundings(given, () => verb(input))).rejects.toThrow('no answer')
  expect(captured.stderr).toContain('may be in force')
})
