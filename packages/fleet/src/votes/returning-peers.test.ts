import { createTargetList, TargetState } from '@windrose/health'
import { Peers, packedStates } from '../replication/peers.ts'
import { START_MS } from './contact.ts'
import { ReturningPeers } from './returning-peers.ts'

const LIST = createTargetList(['a'])
/** A rise takes 10.5 s. */
const INDEX = { list: LIST, targets: [{ id: 'a', check: { intervalMs: 2000, timeoutMs: 500, rise: 4 } }] }
const DOWN = packedStates(LIST, Uint8Array.of(TargetState.down))

const contactAt = (now) => ({ phase: now < START_MS ? 'starting' : 'connected', at: { now }, steadySince: { now: 0 } })

/** Returns a function that takes the latest beat of a peer, and says whether its "down" counts. */
function openFleet() {
  const received = new Map()
  const peers = new Peers(() => received)
  const returning = new ReturningPeers()
  peers.setList(LIST, LIST)
  return (now, receivedAt, words = DOWN, own = TargetState.up) => {
    const writer = { key: 'server:ams/ns1', kind: 'server', vantage: 'ams', name: 'ns1', start: 1 }
    received.set(writer.key, { ...writer, receivedAt, body: { words }, parts: new Map(), versions: new Map() })
    const all = peers.all(now)
    returning.see(all, INDEX, now, contactAt(now))
    const [peer] = returning.withhold([...all, { states: Uint8Array.of(own) }], INDEX)
    return peer.states[0] === TargetState.down
  }
}

test('an old failure of a returning peer counts only in a beat that it wrote after the time of a rise', () => {
  const counts = openFleet()
  expect([counts(60_000, 60_000), counts(71_000, 64_000), counts(71_500, 71_500)]).toEqual([false, false, true])
})

test('an old failure of a returning peer is withheld although its first beat was for an unknown list of targets', () => {
  const counts = openFleet()
  counts(60_000, 60_000, packedStates(createTargetList(['a', 'b']), Uint8Array.of(TargetState.down, TargetState.up)))
  expect([counts(60_200, 60_200), counts(71_000, 71_000)]).toEqual([false, true])
})

test('the votes of a returning peer stay the same row until a vote changes, so that they are not counted again', () => {
  const returning = new ReturningPeers()
  const peer = { key: 'agent:ams/a', isAlive: true, body: {}, states: Uint8Array.of(TargetState.down) }
  returning.see([peer], INDEX, 60_000, contactAt(60_000))
  const rowBeside = (own) => returning.withhold([peer, { states: Uint8Array.of(own) }], INDEX)[0].states
  expect(rowBeside(TargetState.up)).toBe(rowBeside(TargetState.up))
  expect([...rowBeside(TargetState.up), ...rowBeside(TargetState.down)]).toEqual([TargetState.none, TargetState.down])
})

test('a failure of a returning peer that this server has seen too still counts while the target recovers', () => {
  const counts = openFleet()
  expect([counts(60_000, 60_000, DOWN, TargetState.down), counts(68_000, 68_000)]).toEqual([true, true])
})

/** Each step is a time, the result of a peer, and what else is true of it. Returns whether its last result counts. */
function countsAfter(steps, index = INDEX) {
  const returning = new ReturningPeers()
  const counts = steps.map(([now, state, more]) => {
    const peer = {
      key: 'a',
      start: 1,
      ageMs: 0,
      isAlive: true,
      body: {},
      states: Uint8Array.of(TargetState[state]),
      ...more,
    }
    returning.see([peer], index, now, contactAt(now))
    return returning.withhold([peer, { states: Uint8Array.of(TargetState.up) }], index)[0].states[0] === peer.states[0]
  })
  return counts.at(-1)
}

const AWAY = { isAlive: false }

test.each([
  ['is heard within two beats of the start', 'counts', [[4000, 'down']], true],
  ['is first heard later', 'does not count yet', [[4001, 'down']], false],
  [
    'had reported it before a pause',
    'counts',
    [
      [0, 'down'],
      [20_000, 'down', AWAY],
      [30_000, 'down'],
    ],
    true,
  ],
  [
    'had not reported it before a pause',
    'does not count yet',
    [
      [0, 'up'],
      [20_000, 'up', AWAY],
      [30_000, 'down'],
    ],
    false,
  ],
  [
    'has restarted',
    'does not count yet',
    [
      [0, 'up'],
      [30_000, 'down', { start: 2 }],
    ],
    false,
  ],
  [
    'has seen the target up since its return',
    'counts',
    [
      [30_000, 'down'],
      [31_000, 'up'],
      [32_000, 'down'],
    ],
    true,
  ],
  [
    'returned with only its beat',
    'does not count yet',
    [
      [30_000, 'none', { isBehind: true }],
      [31_000, 'down'],
    ],
    false,
  ],
])('the failure of a peer that %s %s', (_, __, steps, counts) => {
  expect(countsAfter(steps)).toBe(counts)
})

test.each([
  [{}, 10_500],
  [{ fastIntervalMs: 1000 }, 7500],
  [{ fastIntervalMs: 100 }, 6000],
  [{ timeoutMs: 3000 }, 13_000],
])('with %j an old failure of a returning peer counts after %i ms', (timing, ms) => {
  const index = { ...INDEX, targets: [{ id: 'a', check: { ...INDEX.targets[0].check, ...timing } }] }
  expect(
    [ms - 1, ms].map((late) =>
      countsAfter(
        [
          [30_000, 'down'],
          [30_000 + late, 'down'],
        ],
        index,
      ),
    ),
  ).toEqual([false, true])
})
