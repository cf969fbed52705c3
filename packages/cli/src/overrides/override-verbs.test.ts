import { withSurroundings } from '@windrose/terminal'
import { capture } from '../../../terminal/src/testing/capture.ts'
import { ControlClient } from '../client/control-client.ts'
import { ResponseLost } from '../client/request-failures.ts'
import { beginDeploy } from '../deploy/deploy-verbs.ts'
import { undrain } from './clear-verbs.ts'
import { drain, listOverrides } from './override-verbs.ts'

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
    servers: { have: [], missing: [] },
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
  expect(captured.stderr).toMatch(/the outcome is unknown.*may be in force/)
})

test('after a lost response, undrain says that the outcome is unknown', async () => {
  jest
    .spyOn(ControlClient.prototype, 'send')
    .mockResolvedValueOnce({ overrides: [{ id: 'a', target: 'site:fra', action: 'drain' }], planned: [] })
    .mockRejectedValue(new ResponseLost('no answer', 'ns1', 'timeout'))
  const [given, captured] = capture()
  await expect(withSurroundings(given, () => undrain({ api: 'http://127.0.0.1:1', target: 'fra' }))).rejects.toThrow()
  expect(captured.stderr).toContain('the outcome is unknown')
})

test('override list names a server that lacks the end of a drain', async () => {
  const unconfirmed = [{ id: 'a', target: 'site:fra', action: 'drain', isEnded: true, missing: ['iad/ns2'] }]
  jest.spyOn(ControlClient.prototype, 'send').mockResolvedValue({ overrides: [], planned: [], unconfirmed })
  const [given, captured] = capture()
  await withSurroundings(given, () => listOverrides({ api: 'http://127.0.0.1:1' }))
  expect(captured.stderr).toContain('The end of the drain of fra has not reached iad/ns2.')
})

test.each([
  [{ share: 0.5, expiresAt: null }, 'this one has none'],
  [{ expiresAt: '2099-01-01T05:00:00Z' }, 'this one moves all'],
])('the drain %j warns of what it drops from the one that it replaces', async (made, warning) => {
  const override = { action: 'drain', kind: 'pool', target: 'web/fra' }
  jest.spyOn(ControlClient.prototype, 'send').mockResolvedValue({
    override: { ...override, ...made },
    replaced: [{ ...override, share: 0.25, expiresAt: '2099-01-01T03:00:00Z' }],
    affected: { endpoints: [], services: [] },
    warnings: [],
  })
  const [given, captured] = capture()
  await withSurroundings(given, () => drain({ api: 'http://127.0.0.1:1', target: 'web/fra', dryRun: true }))
  expect(captured.stderr.trim().split('\n')).toEqual([expect.stringContaining(warning)])
})
