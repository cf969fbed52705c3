import { TargetState } from '@windrose/health'
import { SILENCE_MS } from '@windrose/system'
import { TurnTimes } from './turn-times.ts'

const NOW = 1_000_000
const TCP = { type: 'tcp', intervalMs: 5000, timeoutMs: 1000, rise: 3 }

/** Endpoints that have just turned, with one check each. Their times and those of the results are relative to NOW. */
function turnsOf(endpoints, watchedMs = NOW) {
  const at = (ms) => (ms === undefined ? undefined : NOW + ms)
  const turns = new TurnTimes(
    {
      clock: { now: () => NOW },
      contact: { steadySince: { timeMs: NOW - watchedMs } },
      endpointIndex: {
        endpoints: endpoints.map(({ check }, i) => ({ counting: check === null ? [] : [i] })),
        targets: endpoints.map(({ check = TCP }, id) => ({ id, check })),
      },
      verdicts: {
        memoryOf: (i) => ({ verdict: TargetState[endpoints[i].verdict], turnedAt: at(endpoints[i].turned ?? 0) }),
        failures: { of: (i) => at(endpoints[i].failing) },
      },
      details: () => (i) => ({ passedAt: at(endpoints[i].passed), failedAt: at(endpoints[i].failed) }),
    },
    NOW,
  )
  const all = endpoints.map((_, index) => ({ id: index, index }))
  const relative = ({ earliest, latest }) => [earliest === null ? null : earliest - NOW, latest - NOW]
  return {
    failure: () => relative(turns.failureOf(all)),
    recovery: () => relative(turns.recoveryOf(all)),
    lastFailure: () => turns.lastFailureOf(all) - NOW,
  }
}

const down = (times) => ({ verdict: 'down', ...times })
const up = (times) => ({ verdict: 'up', ...times })

test.each([
  [
    'between its last pass here and its first failure',
    [down({ passed: -15_000, failed: -1, failing: -10_000 })],
    [-15_000, -10_000],
  ],
  [
    'up to one probe and a silence earlier, if only others probe it',
    [down({ failing: -10_000 })],
    [-16_000 - SILENCE_MS, -10_000],
  ],
  [
    'as early, if it still passes here',
    [down({ passed: -1, failed: -500_000, failing: -10_000 })],
    [-16_000 - SILENCE_MS, -10_000],
  ],
  [
    'up to a ttl and a silence earlier, if it pushes',
    [down({ check: { type: 'push', ttlMs: 60_000 }, failing: 0 })],
    [-60_000 - SILENCE_MS, 0],
  ],
  ['with the write of its source, if no check fails', [down({ turned: -1000 })], [-6000, -1000]],
  [
    'with its last endpoint',
    [
      down({ passed: -90_000, failed: -1, failing: -85_000, turned: -70_000 }),
      down({ passed: -9000, failed: -1, failing: -4000 }),
      up(),
    ],
    [-9000, -4000],
  ],
  ['with the last write, if no verdict has changed', [down({ failing: -90_000, turned: -4000 }), up()], [-5000, 0]],
])('a pool has failed %s', (_, endpoints, bounds) => {
  expect(turnsOf(endpoints).failure()).toEqual(bounds)
})

test.each([
  ['since its last failed probe here', [up({ passed: -1, failed: -12_000 })], [-12_000, 0]],
  ['within a rise and a silence, if only others probe it', [up()], [-16_000 - SILENCE_MS, 0]],
  ['within the same time, if it still fails here', [up({ passed: -90_000, failed: -1 })], [-16_000 - SILENCE_MS, 0]],
  ['with the write of its source, if it has no checks', [up({ check: null })], [-5000, 0]],
  [
    'with its first endpoint',
    [up({ passed: -1, failed: -8000 }), up({ passed: -1, failed: -12_000 }), down()],
    [-12_000, 0],
  ],
  ['with the last write, if no verdict has changed', [up({ turned: -4000 })], [-5000, 0]],
])('a pool has recovered %s', (_, endpoints, bounds) => {
  expect(turnsOf(endpoints).recovery()).toEqual(bounds)
})

test('what a server learns just after its start may have happened at any time before', () => {
  expect(turnsOf([down({ failing: -2000 })], 8000 + SILENCE_MS + 2000).failure()).toEqual([null, -2000])
  expect(turnsOf([up()], 4000).recovery()).toEqual([null, 0])
})

test('a pool has surely failed until its last failed probe, which is at most an interval ago while none has passed since', () => {
  expect(turnsOf([down({ passed: -90_000, failed: -80_000 }), up()]).lastFailure()).toBe(-6000)
  expect(turnsOf([down({ passed: -4000, failed: -9000 })]).lastFailure()).toBe(-9000)
  expect(turnsOf([down()], 4000).lastFailure()).toBe(-Infinity)
})
