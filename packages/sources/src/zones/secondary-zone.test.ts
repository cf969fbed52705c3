import { type Name, readName } from '@windrose/dns'
import { openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { SecondaryZone } from './secondary-zone.ts'

const TIMES = { refresh: 3600, retry: 60, expire: 7200 }

/** A zone whose primaries have these serials, by port. Undefined is a primary that fails. */
function follow(serials: (number | undefined)[], options = {}) {
  const clock = new TestClock()
  const transferred: number[] = []
  const asked: number[] = []
  const receiveZone = async ({ port }, request) => {
    asked.push(port)
    const serial = serials[port]
    if (serial === undefined) return { kind: 'failed', reason: 'no answer' }
    if (serial === request.serial || serial === request.refused) return { kind: 'current', serial, ...TIMES }
    return serial < request.serial ? { kind: 'failed', reason: 'older' } : { kind: 'new', text: '', serial, ...TIMES }
  }
  const zone = new SecondaryZone(
    { clock, chance: { fraction: () => 0 }, receiveZone },
    {
      apex: readName('example.org.') as Name,
      primaries: serials.map((_, port) => ({ address: '127.0.0.1', port })),
      readKey: () => undefined,
      served: () => ({ serial: 1, ...TIMES }),
      isRefused: () => false,
      confirmedAt: Promise.resolve(clock.wallMs()),
      onZone: ({ serial }) => transferred.push(serial),
      onConfirmed: () => undefined,
      ...options,
    },
  )
  return { clock, zone, transferred, asked }
}

test.each([
  [7199, false],
  [7201, true],
])(
  'a copy that was confirmed %d s ago, before a restart, with an expire of two hours: expired is %s',
  async (age, isExpired) => {
    const { clock, zone } = follow([], { confirmedAt: Promise.resolve(1_800_000_000_000) })
    clock.setWall(1_800_000_000_000 + age * 1000)
    await clock.advance(0)
    expect(zone.isExpired).toBe(isExpired)
  },
)

test('a zone is transferred from the second primary when the first one does not have the new serial yet', async () => {
  const { clock, transferred } = follow([1, 2])
  await clock.advance(0)
  expect(transferred).toEqual([2])
})

test('a refused copy is not transferred again and not reported as served; its correction may have a lower serial', async () => {
  let requests = 0
  const { clock, zone, transferred } = follow([20, 20, 5], { served: () => undefined, isRefused: () => requests++ > 0 })
  await clock.advance(0)
  expect([transferred, zone.serial]).toEqual([[20, 5], undefined])
})

test('a primary is asked after the retry time while it fails, then after the refresh time, and never after a stop', async () => {
  const serials = [undefined]
  const { clock, zone, asked } = follow(serials)
  const askedAfter = (seconds: number) => clock.advance(seconds * 1000).then(() => asked.length)
  expect([await askedAfter(53), zone.failureOf({ address: '127.0.0.1', port: 0 })]).toEqual([1, 'no answer'])
  serials[0] = 1
  expect([await askedAfter(2), zone.failure]).toEqual([2, undefined])
  expect([await askedAfter(3200), await askedAfter(100)]).toEqual([2, 3])
  zone.stop()
  expect(await askedAfter(4000)).toBe(3)
})

test('a retransfer that is cancelled takes no copy, and asks no further primary', async () => {
  const serials = [1, 1]
  const { clock, zone, transferred, asked } = follow(serials)
  await clock.advance(0)
  const controller = new AbortController()
  const sent = zone.retransfer(controller.signal)
  controller.abort()
  expect([await sent, transferred, asked, zone.failures]).toEqual([undefined, [], [0, 1, 0], []])
})

test('a server serves the zone of the primary that works, and lists the other one with its error', async () => {
  const clock = new TestClock()
  const text =
    'other.example. 60 IN SOA ns.example. h.example. 1 3600 60 7200 60\nother.example. 60 IN NS ns.example.\n'
  const receiveZone = async ({ port }, { serial }) =>
    port === 5301
      ? { kind: 'failed', reason: 'no answer' }
      : { kind: serial === 1 ? 'current' : 'new', text, serial: 1, ...TIMES }
  const config = `${CONFIG}  other.example: { records: { primaries: ["127.0.0.1:5301", "127.0.0.1:5302"] } }\n`
  const server = await openFixture(config, { clock, host: { receiveZone } })
  const api = await openApi(server)
  await clock.advance(0)
  await server.pendingZoneCompiler.compilePending()
  await clock.advance(12_000)
  const { zones } = (await api.get('/api/v1/zones')).json()
  await api.close()
  await server.close()
  expect(zones[0]).toMatchObject({
    zone: 'other.example.',
    serial: 1,
    primaries: [{ error: 'no answer' }, { error: null }],
    problems: [{ level: 'warn', message: expect.stringContaining('127.0.0.1 port 5301: no answer') }],
  })
})
