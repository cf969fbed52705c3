import { NO_MEMORY, TargetState } from '@windrose/health'
import { plainHealth, presentResult, RAMP_PERCENTS, Verdict } from '@windrose/steering'
import { endpointCell } from './endpoint-cell.ts'

const NOW = 500_000
const NEVER = Number.POSITIVE_INFINITY
const UP = { ...NO_MEMORY, verdict: TargetState.up, turnedAt: 0 }
const DOWN = { ...UP, verdict: TargetState.down, fellAt: 0 }
const FLAPS = { ...UP, fellAt: 0, flapsUntil: NOW + 9000 }
const recovered = (agoMs) => ({ ...UP, fellAt: 0, turnedAt: NOW - agoMs })
const step = (number, reason = 'recovering') => ({ limit: { reason, percent: RAMP_PERCENTS[number - 1] } })
const shedding = (percent) => ({ limit: { reason: 'shedding', percent } })
const FLAPPING = { limit: { reason: 'flapping', percent: 0 } }
const FULL = {}

const cellOf = (memory, more = {}) =>
  endpointCell({
    state: memory.verdict,
    memory,
    isSeenUp: false,
    isAbsent: false,
    stability: 0,
    rampMs: 40_000,
    now: NOW,
    poolSettlesAt: () => NEVER,
    ...more,
  })

test.each([
  ['is up', UP, { isSeenUp: true, isAbsent: true }, 'up', FULL, NEVER],
  ['flaps', FLAPS, {}, 'up', FLAPPING, 9000],
  ['flaps in a pool that settles soon', FLAPS, { poolSettlesAt: () => NOW + 4000 }, 'up', FLAPPING, 4000],
  [
    'flaps in a pool that has settled',
    FLAPS,
    { poolSettlesAt: () => NOW },
    'up',
    { ...FLAPPING, isRejoined: true },
    9000,
  ],
  ['flaps, but is not ready,', { ...FLAPS, ...DOWN, flapsUntil: NOW + 1 }, { isUnready: true }, 'down', FULL, NEVER],
  [
    'flaps in a pool that shares',
    FLAPS,
    { isSharing: true },
    'up',
    { ...FLAPPING, isRejoined: true, isSharing: true },
    9000,
  ],
  ['is in a pool that sheds a quarter', recovered(0), { shed: 0.25 }, 'up', shedding(75), NEVER],
  ['flaps in a pool that sheds half', FLAPS, { shed: 0.5, poolSettlesAt: () => -NEVER }, 'up', shedding(50), NEVER],
  ['has just recovered in a pool that shares', recovered(0), { isSharing: true }, 'up', { isSharing: true }, NEVER],
  ['has just recovered', recovered(0), {}, 'up', step(1), 10_000],
  [
    'recovered 25 s ago in a settled pool',
    recovered(25_000),
    { poolSettlesAt: () => 0 },
    'up',
    { ...step(3), isRejoined: true },
    5000,
  ],
  ['recovered three quarters of a ramp ago', recovered(30_000), { poolSettlesAt: () => 0 }, 'up', FULL, NEVER],
  ['has recovered without a ramp', recovered(0), { rampMs: 0 }, 'up', FULL, NEVER],
  [
    'is new',
    { ...UP, turnedAt: NOW - 10_000 },
    { isNewcomer: true, poolSettlesAt: () => 0 },
    'up',
    step(2, 'warming'),
    10_000,
  ],
  ['is new and warm', UP, { isNewcomer: true }, 'up', FULL, NEVER],
  ['is new and has recovered', recovered(0), { isNewcomer: true }, 'up', step(1), 10_000],
  ['is up, but unconfirmed,', UP, { isUnconfirmed: true }, 'unknown', { isStale: true }, NEVER],
  ['is down and unconfirmed', DOWN, { isUnconfirmed: true }, 'down', FULL, NEVER],
  ['is down, but seen up somewhere,', DOWN, { isSeenUp: true }, 'down', { isDisputed: true }, NEVER],
  ['is down without a sign of life', DOWN, { isAbsent: true }, 'down', { isSilent: true }, NEVER],
])('an endpoint that %s has this cell, for this long', (_, memory, more, verdict, marks, changesInMs) => {
  const cell = { ...plainHealth(Verdict[verdict]), ...marks, stability: 0 }
  expect(cellOf(memory, more)).toEqual({ cell, changesInMs, dueAt: expect.any(Number) })
})

test('without a ramp, an endpoint that flaps has all its clients on a server that is cut off', () => {
  expect(cellOf(FLAPS, { isCut: true, rampMs: 0 })).toEqual(cellOf(UP))
})

test('a server that is cut off goes by its memory only while it has no result', () => {
  const resultOf = (state) => presentResult(cellOf(UP, { isCut: true, state }).cell)
  expect([TargetState.down, TargetState.none].map(resultOf)).toEqual([Verdict.down, Verdict.up])
})

test.each([
  ['never, if nothing is planned', UP, NEVER],
  ['each second until a planned change', FLAPS, NOW + 1000],
  ['at a planned change', recovered(9700), NOW + 300],
  ['when it becomes stale', { ...UP, staleAt: NOW + 5000 }, NOW + 5000],
  ['never, once it is stale', { ...UP, staleAt: NOW }, NEVER],
  ['at each step, if it is up by the disk alone', { ...UP, staleAt: NOW + 5000, isRecalled: true }, NOW],
  [
    'only when it becomes stale, if it is down by the disk',
    { ...DOWN, staleAt: NOW + 5000, isRecalled: true },
    NOW + 5000,
  ],
])('without new results, a cell is computed again %s', (_, memory, dueAt) => {
  expect(cellOf(memory).dueAt).toBe(dueAt)
})

test.each([
  ['most outside vantages have never reached it', UP, { isUnreached: true }, { isUnreached: true }],
  ['its failover is pending', DOWN, { failsOverAt: NOW + 5000 }, { isFailoverPending: true }],
  ['a ready endpoint outranks it', DOWN, { isOutranked: true }, { isOutranked: true }],
])('an endpoint has its partial drain, and still shows that %s', (_, memory, more, marks) => {
  const override = { action: 'drain', percent: 25, author: 'ann', target: { kind: 'site', site: 'fra' } }
  const { cell } = cellOf(memory, { ...more, override })
  expect(cell).toMatchObject({ ...marks, drain: { owner: 'platform', percent: 25 } })
})

test.each([
  [UP, { isUnreached: true }],
  [DOWN, { isOutranked: true }],
])('a hold does not raise the rank of an endpoint', (memory, marks) => {
  const override = { action: 'drain', author: 'windrose', target: { kind: 'pool', service: 'web', site: 'fra' } }
  expect(cellOf(memory, { ...marks, override }).cell).toMatchObject({ ...marks, drain: { owner: 'hold' } })
})
