import { FAILING_MS } from '@windrose/snapshot'
import { blindView } from './health-view.ts'
import { leaseOf, OVERDUE_MS, stepLease } from './leases.ts'

const LISTED = [{ address: 'a' }, { address: 'b' }]
/** A list with a lease of a minute, which this server has seen at 1,000 ms. */
const SEEN = {
  list: { at: 0, writtenAt: 0, expiresAt: 60_000, endpoints: LISTED },
  seenAt: 1000,
  lease: { phase: 'none' },
  listed: LISTED,
  held: [],
}
const start = (leftMs, state = SEEN) => stepLease(state, { kind: 'start', leftMs }, blindView(1000))
const RUNNING = start(60_000)
const ENDS_AT = 61_000

const tick = (state, now, { heardAt = 0, down = [] } = {}) =>
  stepLease(state, { kind: 'tick', heardAt }, { ...blindView(now), isDown: (_, address) => down.includes(address) })
const extend = (state, now, silentMs) => stepLease(state, { kind: 'extend', silentMs }, blindView(now))

test('a lease begins only for a list that has one, has endpoints, and has time left', () => {
  const empty = { ...SEEN, listed: [] }
  expect([start(undefined), start(60_000, empty), start(0)]).toEqual([SEEN, empty, empty])
  expect([RUNNING.lease, leaseOf(SEEN.list), leaseOf({ at: 0 })]).toEqual([
    { phase: 'running', endsAt: ENDS_AT },
    60_000,
    undefined,
  ])
})

test.each([
  ['runs until its time is over', ENDS_AT - 1, ENDS_AT - 1, 'running'],
  ['lapses then, if all servers were heard', ENDS_AT, ENDS_AT, 'lapsed'],
  ['is overdue while one was not', ENDS_AT, ENDS_AT - 1, 'overdue'],
  ['stays so for a day', ENDS_AT + OVERDUE_MS - 1, 0, 'overdue'],
  ['lapses after that', ENDS_AT + OVERDUE_MS, 0, 'lapsed'],
])('a lease %s', (_, now, heardAt, phase) => {
  expect(tick(RUNNING, now, { heardAt }).lease.phase).toBe(phase)
})

test('an owner gets back the time in which it could not renew, but at most one lease, and never less than it has', () => {
  expect([30_000, 500_000].map((ms) => extend(RUNNING, 50_000, ms).lease.endsAt)).toEqual([80_000, 110_000])
  expect(extend(RUNNING, 50_000, 11_000)).toBe(RUNNING)
  expect(extend(SEEN, 50_000, 30_000)).toBe(SEEN)
})

test('an extended lease is overdue from its first end, and lapses at the later one', () => {
  const extended = extend(RUNNING, 50_000, 30_000)
  expect([ENDS_AT, 80_000].map((now) => tick(extended, now, { heardAt: now }).lease.phase)).toEqual([
    'overdue',
    'lapsed',
  ])
})

test.each([
  [
    'drops an endpoint that has been down for five minutes',
    [
      [0, 'a'],
      [1, 'ab'],
      [FAILING_MS, 'ab'],
    ],
    ['b'],
  ],
  [
    'keeps one that was up in between',
    [
      [0, 'a'],
      [1, 'b'],
      [2, 'a'],
      [FAILING_MS + 1, 'a'],
    ],
    ['a', 'b'],
  ],
])('an overdue list %s', (_, ticks, left) => {
  const { listed } = ticks.reduce((state, [ms, down]) => tick(state, ENDS_AT + ms, { down }), RUNNING)
  expect(listed.map(({ address }) => address)).toEqual(left)
})

test('an overdue list stays the same object while the same endpoints are down', () => {
  const overdue = tick(RUNNING, ENDS_AT, { down: ['a'] })
  expect(tick(overdue, ENDS_AT + 1000, { down: ['a'] })).toBe(overdue)
})

test('a lapsed list keeps its healthy endpoints for a day from the end of its lease, and names them for the others', () => {
  const lapseAt = (now, healthy) =>
    stepLease(
      RUNNING,
      { kind: 'lapse' },
      { ...blindView(now), hasChecks: () => true, isHealthy: (_, address) => address === healthy },
    )
  expect(lapseAt(90_000, 'b')).toMatchObject({
    list: { hasLapsed: true, lastResort: ['b'] },
    listed: [],
    held: [{ address: 'b', until: ENDS_AT + OVERDUE_MS }],
  })
  expect(lapseAt(30_000, 'b').held[0].until).toBe(30_000 + OVERDUE_MS)
  expect(lapseAt(90_000, 'none').list).not.toHaveProperty('lastResort')
})
