import { TargetState } from '@windrose/health'
import { SILENCE_MS } from '@windrose/system'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { passTogether, TestServer } from '../testing/fleet.ts'
import { firstContact, nextContact, SELF, steadyMs, votingMs } from './contact.ts'

const [UP, DOWN, NONE] = ['up', 'down', 'none'].map((state) => Uint8Array.of(TargetState[state]))
const VOTER = { key: 'iad', vantage: 'iad', isAlive: true, body: {}, states: UP }
const LOST = { ...VOTER, isAlive: false }
const FAILING = { ...VOTER, body: { cut: true }, states: NONE }
const WELL = {
  vantage: 'fra',
  sites: [{ name: 'fra' }],
  hasStores: true,
  hasReadStores: true,
  peers: [VOTER],
  failsTest: false,
  ownStates: UP,
}
const CUT = { failsTest: true, peers: [LOST] }

/** Each spell is a number of seconds, and what differs from a well fleet during them. */
function after(...spells) {
  let contact = firstContact({ now: 0, timeMs: 0 })
  for (const [seconds, { skewMs = 0, ...facts } = {}] of spells) {
    for (let i = 0; i < seconds; i++) {
      const now = contact.at.now + 1000
      contact = nextContact(contact, { ...WELL, ...facts, now, timeMs: now + skewMs })
    }
  }
  return contact
}

test.each([
  ['has not read its stores', 7, { hasReadStores: false }, 'starting', true],
  ['has not heard a known peer', 7, { peers: [LOST] }, 'starting', true],
  ['has heard all', 7, {}, 'starting', false],
  ['has not heard a known peer', 8, { peers: [LOST] }, 'connected', false],
  ['has no stores', 1, { hasStores: false, peers: [] }, 'connected', false],
])('a server that %s knows after %d s whether it is starting', (_, seconds, facts, phase, awaitsPeers) => {
  expect(after([seconds, facts])).toMatchObject({ phase, awaitsPeers })
})

test.each([
  ['hears nobody', 'cut', 60, {}, false],
  ['hears nobody, and sees nothing up,', 'blind', 60, { ownStates: DOWN }, false],
  ['hears votes', 'connected', 60, { peers: [VOTER] }, false],
  ['hears a peer that passes, but has no results,', 'cut', 60, { peers: [{ ...VOTER, states: NONE }] }, false],
  ['hears only the votes of its own place', 'cut', 60, { peers: [{ ...VOTER, vantage: 'fra' }] }, false],
  ['hears a machine fail that may stand beside it', 'cut', 60, { peers: [FAILING], sites: [] }, false],
  [
    'hears one place fail, and one without results,',
    'connected',
    60,
    { peers: [FAILING, { ...VOTER, states: NONE }] },
    true,
  ],
  ['hears only its own place fail too', 'cut', 60, { peers: [{ ...FAILING, vantage: 'fra' }] }, false],
  ['has heard another place fail too for a moment', 'cut', 16, { peers: [FAILING] }, false],
  ['keeps hearing another place fail too', 'connected', 17, { peers: [FAILING] }, true],
  ['keeps hearing that, and sees nothing up,', 'connected', 17, { peers: [FAILING], ownStates: DOWN }, false],
])('a server that fails its connectivity test and %s is %s', (_, phase, seconds, facts, trustsOwnResults) => {
  expect(after([20], [seconds, { ...CUT, ...facts }])).toMatchObject({ phase, trustsOwnResults })
})

test.each([
  ['a cut', 0, CUT],
  ['a pause of a silence', 21_000, { skewMs: SILENCE_MS - 1000 }],
  ['a longer pause', 0, { skewMs: SILENCE_MS - 999 }],
  ['a clock that is set back', 0, { skewMs: -SILENCE_MS - 1001 }],
])('after %s, a server has been steady for %d ms', (_, ms, facts) => {
  expect(steadyMs(after([20], [1, facts]))).toBe(ms)
})

test('cuts are one if the server could not catch up between them', () => {
  const lastCut = (seconds) => after([20], [5, CUT], [seconds], [5, CUT], [60]).lastCut
  expect([lastCut(14), lastCut(15)]).toEqual([
    { from: 21_000, to: 44_000 },
    { from: 41_000, to: 45_000 },
  ])
})

test('each process has voted since its last break', () => {
  const contact = after([20], [5, CUT], [3, { failsTest: true }], [2])
  expect([SELF, 'iad', 'sin'].map((key) => votingMs(contact, key))).toEqual([1000, 4000, 0])
})

test('servers that hear each other while all their probes are blocked take nothing down, and report the missing data', async () => {
  const memory = new SharedMemory()
  const servers = ['fra', 'iad'].map((name) => new TestServer(name, [memory]))
  for (const server of servers) server.see('up', 'up')
  await passTogether(20, ...servers)
  for (const server of servers) Object.assign(server, { isCut: true }).see('down', 'down')
  await passTogether(60, ...servers)
  expect(servers[0].verdicts()).toBe('unknown unknown')
  expect(servers[0].fleet.problems.all.map(({ kind }) => kind)).toContain('endpoints_unconfirmed')
})
