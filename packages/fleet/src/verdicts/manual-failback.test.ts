import { DOWN, packHealth, UNKNOWN, UP } from '@windrose/steering'
import { indexEndpoints } from '../table/endpoint-index.ts'
import { createTable } from '../table/table.ts'
import { contactWith } from '../testing/contact.ts'
import { configurationFor, EPOCH } from '../testing/fleet.ts'
import { ManualFailback } from './manual-failback.ts'
import { ChangedPools } from './records/changed-pools.ts'
import { HealthRecords } from './records/records.ts'

const peer = (key, more = {}) => ({
  key,
  kind: 'server',
  vantage: key,
  name: key,
  isAlive: true,
  ageMs: 0,
  votingMs: 60_000,
  body: {},
  drains: [],
  ...more,
})
const lost = (key, more = {}) => peer(key, { isAlive: false, votingMs: 0, ...more })
const byId = (drains) => new Map(drains.map((drain) => [drain.id, drain]))

/** A server that has started at 0 s, beside peers that the test may change. */
function open(...peers) {
  const configuration = configurationFor({ manualFailback: true })
  const endpointIndex = indexEndpoints(configuration, createTable(configuration))
  const world = { peers, tentative: [], events: [] }
  const set = { made: new Map(), cleared: new Map() }
  const peerOf = (key) => world.peers.find((peer) => peer.key === key)
  const overrides = {
    set,
    inForce: [],
    show: (drain) => [drain],
    at: () => set,
    tentative: (key) => byId(key === undefined ? world.tentative : peerOf(key).drains),
    setTentative: (tentative) => Object.assign(world, { tentative }),
    merge: ({ made }) => made.every((drain) => set.made.set(drain.id, drain)),
  }
  const write = ({ event }) => world.events.push(event)
  const records = new HealthRecords(endpointIndex.configuration)
  const pools = new ChangedPools(records)
  const failback = new ManualFailback(overrides, { info: write, warn: write }, records)
  /** Gives fra this cell, and returns what has become of its drain. */
  const step = (seconds, cell) => {
    endpointIndex.table.health.cells.set([cell, UP].map(packHealth))
    const time = { now: seconds * 1000, timeMs: EPOCH + seconds * 1000 }
    const votingSince = new Map(world.peers.map(({ key, votingMs }) => [key, time.now - votingMs]))
    const { vantages } = contactWith('own', world.peers)
    const contact = { vantages, phase: 'connected', at: time, steadySince: { now: 0 }, votingSince }
    pools.touch(records.rows[0].pool, endpointIndex.configuration.endpoints[0])
    pools.step(endpointIndex, { contact, ...time })
    failback.step({ endpointIndex, peers: world.peers, contact, hasChanged: true, ...time })
    return set.made.size > 0 ? 'shared' : world.tentative.length > 0 ? 'tentative' : 'none'
  }
  step(0, UP)
  return Object.assign(world, { step, failback })
}

test.each([
  ['most places vote', 'is shared', [peer('b'), lost('c')], DOWN, 'shared'],
  ['half of the places vote', 'is tentative', [lost('b')], DOWN, 'tentative'],
  [
    'only processes of its own place vote',
    'is tentative',
    [peer('b', { vantage: 'own' }), lost('c')],
    DOWN,
    'tentative',
  ],
  [
    'some place sees the pool up, and one is lost',
    'is tentative',
    [peer('b'), lost('c')],
    { ...DOWN, isDisputed: true },
    'tentative',
  ],
  [
    'some place sees the pool up, and nobody objects',
    'is shared',
    [peer('b', { votingMs: 8000 })],
    { ...DOWN, isDisputed: true },
    'shared',
  ],
])('if %s, the drain of a pool that falls %s', (_, __, peers, cell, state) => {
  const world = open(...peers)
  expect([world.step(2, cell), world.events]).toEqual([state, ['failback_waits']])
})

test.each([
  ['has run since before the fall', 'is withdrawn', { body: { steady: 8000 } }, UP, 'none'],
  [
    'has run since before the fall, while the pool is still down',
    'stays tentative',
    { body: { steady: 8000 } },
    DOWN,
    'tentative',
  ],
  ['has run only since the fall', 'becomes shared', { body: { steady: 7999 } }, UP, 'shared'],
  ['has only just returned', 'stays tentative', { body: { steady: 8000 }, votingMs: 3999 }, UP, 'tentative'],
  ['is an agent', 'becomes shared', { body: { steady: 8000 }, kind: 'agent' }, UP, 'shared'],
])('when a lost process returns that %s, a tentative drain %s', (_, __, returned, cell, state) => {
  const world = open(lost('b'))
  world.step(2, DOWN)
  world.peers = [peer('b', returned)]
  expect(world.step(8, cell)).toBe(state)
  expect(world.events.includes('failback_withdrawn')).toBe(state === 'none')
})

test('a server does not object to a drain that it has made too', () => {
  const world = open(lost('b'))
  world.step(2, DOWN)
  world.peers = [peer('b', { body: { steady: 60_000 }, drains: world.tentative })]
  expect(world.step(8, UP)).toBe('shared')
})

const drainAt = (seconds) => ({
  id: 'x',
  target: { kind: 'pool', service: 'web', site: 'fra' },
  createdAt: EPOCH + seconds * 1000,
})

test.each([
  ['from before its own start', 'adopts it', { drains: [drainAt(-1)] }, 'tentative'],
  ['from a time that it has watched', 'does not adopt it', { drains: [drainAt(0)] }, 'none'],
  [
    'from before its start, by a clock that is an hour ahead',
    'adopts it',
    { drains: [drainAt(3599)], ageMs: 2000, body: { time: EPOCH + 3_600_000 } },
    'tentative',
  ],
  [
    'from a time that it has watched, by a clock that is an hour behind',
    'does not adopt it',
    { drains: [drainAt(-3600)], ageMs: 2000, body: { time: EPOCH - 3_600_000 } },
    'none',
  ],
  ['of an agent', 'does not adopt it', { drains: [drainAt(-1)], kind: 'agent' }, 'none'],
])('a server that hears of a tentative drain %s %s', (_, __, other, state) => {
  const world = open(lost('c'))
  world.peers.push(peer('b', other))
  expect(world.step(2, UP)).toBe(state)
})

test.each([
  ['still has', 'adopts it', [UP, UNKNOWN, UNKNOWN], 'tentative'],
  ['has meanwhile had', 'adopts it', [UP, UNKNOWN, UP], 'tentative'],
  ['has only before had', 'does not adopt it', [UNKNOWN, UP, UP], 'none'],
])(
  'a server that hears of a tentative drain, and %s no verdict on the pool, %s',
  (_, __, [first, second, third], state) => {
    const world = open(lost('c'))
    world.step(2, first)
    world.step(4, second)
    world.peers.push(peer('b', { drains: [drainAt(5)] }))
    expect(world.step(6, third)).toBe(state)
  },
)

test('the drain in an old entry is adopted at once at the start, and later only after a silence', () => {
  const old = lost('b', { drains: [drainAt(-3600)], body: { time: EPOCH - 3_600_000 } })
  expect(open(old).tentative).toHaveLength(1)
  const world = open()
  world.step(6, UP)
  world.peers = [old]
  expect([10, 17, 18].map((seconds) => world.step(seconds, UP))).toEqual(['none', 'none', 'tentative'])
})

test('a pool that is down in a new configuration has not fallen', () => {
  const { step, failback } = open()
  failback.reset()
  expect(step(2, DOWN)).toBe('none')
})
