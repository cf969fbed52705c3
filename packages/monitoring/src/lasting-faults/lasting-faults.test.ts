import { setTimeout as sleep } from 'node:timers/promises'
import { shownNotes, statusHeadline } from '@windrose/messages'
import { AUTHORIZED, openApi } from '@windrose/server/testing/control-api'
import { NO_ANSWER, ProbingFleet } from '@windrose/server/testing/probing-fleet'
import { startAgain } from '@windrose/server/testing/server'

const MINUTE = 60_000
const SLOW_MS = 900_000

let fleet
let server
let sent
let failing
let stopSin
afterEach(() => fleet.close())

/** Each service has a standby at iad, and five machines at fra. The fifth has never worked. */
async function open(count = 1) {
  const names = Array.from({ length: count }, (_, i) => `web${i || ''}`)
  const pools = 'pools: { fra: [192.0.2.1, 192.0.2.2, 192.0.2.3, 192.0.2.4, 192.0.2.5], iad: [198.51.100.1] }'
  const config = `listen: 127.0.0.1:5300
state_dir: state
health: { control: [] }
notify: [{ url: "http://127.0.0.1:1/" }]
sites: { fra: { country: DE }, iad: { country: US } }
checks: { quick: { type: tcp, port: 80, interval: 5s }, slow: { type: tcp, port: 81, interval: 30s } }
services:
${names.map((name, i) => `  ${name}: { policy: failover, checks: [${i % 2 ? 'slow' : 'quick'}], ${pools} }`).join('\n')}
zones: { gslb.example.com: { records: gslb.zone, steer: { ${names.map((name) => `${name}: ${name}`)} } } }
`
  fleet = new ProbingFleet()
  sent = []
  failing = new Set(['192.0.2.5'])
  fleet.resultOf = (from, { address }) => (failing.has(address) || failing.has(`${from} ${address}`) ? NO_ANSWER : {})
  server = await fleet.start('ns1', config, { sendNotification: async (_, notice) => void sent.push(notice) })
  fleet.startAgent('iad')
  stopSin = fleet.startAgent('sin')
  while (!Number.isFinite(server.notifier.polledAt)) await Promise.all([pass(0.05), sleep(2)])
  await pass(2)
}

const pass = (minutes) => fleet.clock.advance(minutes * MINUTE)
const told = () => sent.map(({ kind, severity, status }) => `${kind} ${severity} ${status}`)
const notes = (kind) => server.status.summary('').notes.flatMap((note) => (note.kind === kind ? note.message : []))

async function override(target, action) {
  const api = await openApi(server)
  const body = JSON.stringify({ target, action, reason: 'test', for: '1d' })
  const called = api.call('POST', '/api/v1/overrides', { ...AUTHORIZED, 'content-type': 'application/json' }, body)
  while ((await Promise.race([called, sleep(2)])) === undefined) await fleet.clock.advance(10)
  expect((await called).statusCode).toBeLessThan(300)
  await api.close()
}

test(
  'a machine that has served is a note once it is down, and a ticket from an hour later until its repair',
  async () => {
    await open()
    failing.add('192.0.2.1')
    await pass(1)
    expect(notes('endpoint_stays_down')).toEqual(['service web: 192.0.2.1 at fra is down'])
    expect(server.fleet.problems.all).toEqual([])
    await pass(58)
    expect(told()).toEqual([])
    await pass(2)
    await override('web/fra', 'drain')
    await pass(5)
    expect(told()).toEqual(['endpoint_stays_down ticket down'])
    failing.delete('192.0.2.1')
    await pass(2)
    expect(told()).toEqual(['endpoint_stays_down ticket down', 'endpoint_stays_down ticket up'])
  },
  SLOW_MS,
)

test(
  'machines that are down in turn, drained or forced down make no ticket',
  async () => {
    await open()
    await override('web/iad', 'drain')
    await override('web/fra/192.0.2.4', 'down')
    failing.add('198.51.100.1').add('192.0.2.4').add('192.0.2.1')
    await pass(35)
    failing.add('192.0.2.2').delete('192.0.2.1')
    await pass(35)
    expect(told().filter((message) => message.includes('ticket'))).toEqual([])
    expect(notes('endpoint_stays_down')).toEqual(['service web: 192.0.2.2 at fra is down'])
  },
  SLOW_MS,
)

test(
  'the machines of a pool that has paged make no ticket and no note',
  async () => {
    await open()
    for (const last of [1, 2, 3, 4]) failing.add(`192.0.2.${last}`)
    await pass(65)
    expect(new Set(told())).toEqual(new Set(['site_down page down']))
    expect(notes('endpoint_stays_down')).toEqual([])
  },
  SLOW_MS,
)

test(
  'a broken path is a note at once, and a ticket that outlasts a drain and the absence of its vantage',
  async () => {
    await open()
    failing.add('sin 192.0.2.1')
    await pass(1)
    expect(notes('path_broken')).toEqual(['service web: vantage sin no longer reaches 192.0.2.1 at fra'])
    expect(statusHeadline(server.status.summary('')).heading).toBe('Some locations cannot reach an address of web.')
    await pass(13)
    expect(told()).toEqual([])
    await pass(2)
    await override('web/fra', 'drain')
    await pass(2)
    await stopSin()
    await pass(0.5)
    fleet.startAgent('sin')
    await pass(2)
    expect(told()).toEqual(['path_broken ticket down'])
    failing.delete('sin 192.0.2.1')
    await pass(2)
    expect(told()).toEqual(['path_broken ticket down', 'path_broken ticket up'])
  },
  SLOW_MS,
)

test(
  'a path is not reported if it has never worked, or if no client gets its address',
  async () => {
    await open()
    failing.add('sin 198.51.100.1').add('sin 192.0.2.5').delete('192.0.2.5')
    await pass(20)
    expect([...told(), ...notes('path_broken')]).toEqual([])
    await override('web/fra', 'drain')
    await pass(0.5)
    expect(notes('path_broken')).toEqual(['service web: vantage sin no longer reaches 198.51.100.1 at iad'])
  },
  SLOW_MS,
)

test(
  'one dead machine and one broken path are one ticket each, although 1,000 services find them at different times',
  async () => {
    await open(1000)
    failing.add('192.0.2.1').add('sin 192.0.2.2')
    await pass(64)
    expect(told()).toEqual(['path_broken ticket down', 'endpoint_stays_down ticket down'])
    const [first, second] = shownNotes(server.status.summary(''))
    expect([first.kind, second.kind]).toEqual(['path_broken', 'endpoint_stays_down'])
    for (const { text } of sent)
      expect(text).toMatch(/^New: services [^;]+ and 995 more: [^;]*192\.0\.2\.[12] at fra[^;]*$/)
  },
  SLOW_MS,
)

test(
  'a dead machine that is forced up is a note, until the alarm pages for its service',
  async () => {
    await open()
    await override('web/fra', 'up')
    failing.add('192.0.2.1')
    await pass(1)
    expect(notes('endpoint_stays_down')).toHaveLength(1)
    for (const last of [2, 3, 4]) failing.add(`192.0.2.${last}`)
    await pass(3)
    // The first dead machine has failed enough requests for a page of A9, which may come first.
    const others = told().filter((message) => message !== 'requests_failing page down')
    expect([...others, ...notes('endpoint_stays_down')]).toEqual(['answers_failing page down'])
  },
  SLOW_MS,
)

test(
  'the ticket of a broken path is resolved when its vantage has left the fleet for ten minutes',
  async () => {
    await open()
    failing.add('sin 192.0.2.1')
    await pass(16)
    await stopSin()
    await pass(12)
    expect(told()).toEqual(['path_broken ticket down', 'path_broken ticket up'])
  },
  SLOW_MS,
)

test(
  'a broken path is still reported after its agent has lost its state, and the server has restarted',
  async () => {
    await open()
    failing.add('sin 192.0.2.1')
    await pass(1)
    await stopSin()
    fleet.startAgent('sin')
    await server.lifecycle.stop()
    const next = startAgain({ ...server, host: { ...server.host, clock: fleet.clock } })
    next.lifecycle.run()
    await pass(1)
    const tickets = next.fleet.problems.listNotes('sent')
    await next.lifecycle.stop()
    expect(tickets).toMatchObject([{ subject: 'web/fra/192.0.2.1 from sin', isDormant: false }])
  },
  SLOW_MS,
)
