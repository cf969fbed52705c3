import { NotificationRefused } from '@windrose/core'
import { NO_ANSWER, ProbingFleet } from '@windrose/server/testing/probing-fleet'
import { CONFIG, type ServerFixture } from '@windrose/server/testing/server'

const HEARTBEAT = '{ url: "http://127.0.0.1:1/ping/secret", format: heartbeat }'
const RECEIVERS = '{ command: pager, problems: ticket }, { command: chat }, { command: web-team, services: [web] }'

let fleet: ProbingFleet
let server: ServerFixture
let sendHeartbeat: jest.Mock
let broken: string[]
beforeEach(() => {
  fleet = new ProbingFleet()
  sendHeartbeat = jest.fn()
  broken = []
})
afterEach(() => fleet.close())

async function start(receivers = RECEIVERS, config = CONFIG): Promise<void> {
  const checkReceiver = async ({ command }) => (broken.includes(command) ? 'no such program' : undefined)
  const host = { sendHeartbeat, checkReceiver, sendNotification: async () => undefined }
  server = await fleet.start(
    'ns1',
    `${config}health: { control: ["127.0.0.1:1"] }\nnotify: [${HEARTBEAT}, ${receivers}]`,
    host,
  )
  // The notifier waits for the history on the real disk, which the test's clock does not.
  await server.notifier.recall(Promise.resolve({}))
}

async function callsIn(seconds: number): Promise<number> {
  sendHeartbeat.mockClear()
  await fleet.clock.advance(seconds * 1000)
  return sendHeartbeat.mock.calls.length
}

const problems = (): string[] =>
  server.fleet.problems.all.flatMap(({ kind, message }) => (kind === 'heartbeat_failing' ? message : []))

test('the URL is called soon after the start and then every minute, also with dead endpoints and one broken receiver', async () => {
  await start()
  expect(await callsIn(10)).toBe(1)
  fleet.resultOf = () => NO_ANSWER
  broken = ['chat']
  expect([await callsIn(120), problems()]).toEqual([2, []])
})

test('a server without checks or a general receiver sends heartbeats', async () => {
  await start(
    '{ command: web-team, services: [web] }',
    CONFIG.replace(/^checks:\n.*\n/m, '').replace('checks: [tcp]', 'checks: []'),
  )
  expect(await callsIn(10)).toBe(1)
})

const STUCK = {
  threads: () => [{ name: 'udp-0', heartbeat: 1, counters: new Float64Array(256) }],
  addresses: [],
  transport: {},
  takeSamples: () => [],
  questions: () => ({ rcodes: new Map() }),
  takeNotified: () => new Set(),
  load: () => ({ pools: [], moved: [] }),
}

test.each([
  ['is not ready', () => server.readiness.waitFor('test', () => 'DNS')],
  ['thread udp-0 does not run', () => jest.spyOn(server.answering, 'current', 'get').mockReturnValue(STUCK)],
  ['no check runs', () => Object.assign(fleet, { resultOf: () => ({ outcome: 'inconclusive' }) })],
  ['is cut off', () => Object.assign(fleet, { resultOf: () => NO_ANSWER, controlAnswers: false })],
  ['the notifier does not run', () => jest.spyOn(server.notifier, 'poll').mockReturnValue()],
  ['no receiver can be paged', () => broken.push('pager', 'chat')],
  ['no receiver can be paged', () => jest.spyOn(server.notifier, 'isRetrying').mockReturnValue(true)],
  ['no other one gets tickets', () => broken.push('pager')],
])('the calls stop, and the problem says "%s"', async (reason, cause) => {
  await start()
  expect(await callsIn(10)).toBe(1)
  cause()
  expect([await callsIn(120), problems()]).toEqual([0, [expect.stringContaining(reason)]])
})

test('a server without receivers sends no heartbeat until it is reloaded with one', async () => {
  await start('')
  expect(await callsIn(100)).toBe(0)
  server.writeConfig(`${CONFIG}notify: [${HEARTBEAT}, ${RECEIVERS}]`)
  await server.reloader.reload('api')
  expect([await callsIn(10), problems()]).toEqual([1, []])
})

test('the second refused call in a row is a problem without the secret, until a call gets through', async () => {
  await start()
  sendHeartbeat.mockRejectedValue(new NotificationRefused('status 404', 'no such secret'))
  expect([await callsIn(69), problems()]).toEqual([1, []])
  expect([await callsIn(30), problems()]).toEqual([
    1,
    ['the heartbeat of fra/ns1 has stopped: 127.0.0.1:1: status 404'],
  ])
  sendHeartbeat.mockResolvedValue()
  expect([await callsIn(40), problems()]).toEqual([1, []])
})
