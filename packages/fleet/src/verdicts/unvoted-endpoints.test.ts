import { detectionMs, TargetState } from '@windrose/health'
import { SILENCE_MS } from '@windrose/system'
import { TCP } from '../testing/fleet.ts'
import { GRACE_MS, UnvotedEndpoints } from './unvoted-endpoints.ts'

const SLOW = { ...TCP, intervalMs: 60_000 }
const VOTED = { contact: { phase: 'connected' }, states: [Uint8Array.of(TargetState.up)] }

function staleAt(checks, before, now = 0, unvoted = new UnvotedEndpoints()) {
  const endpoint = {
    rule: { kind: 'check', target: 'a' },
    positions: new Map([['a', 0]]),
    counting: [...checks.keys()],
  }
  return unvoted.staleAt(endpoint, { targets: checks.map((check) => ({ check })) }, before, now)
}

test.each([
  ['a start', undefined],
  ['a cut', { ...VOTED, contact: { phase: 'blind' } }],
  ['a change of its checks', { ...VOTED, states: [Uint8Array.of(TargetState.none)] }],
])('after %s a verdict waits for a vote as long as its slowest check takes', (_, before) => {
  expect(staleAt([TCP, { ...SLOW, initialDelayMs: 700 }], before, 100)).toBe(800 + SILENCE_MS + detectionMs(SLOW))
})

test.each([
  ['its quickest check', [SLOW, TCP], detectionMs(TCP)],
  ['less than a silence, if its check is slow', [SLOW], GRACE_MS],
  ['a silence, if it pushes', [{ type: 'push' }], SILENCE_MS],
  ['no time, if it has no checks', [], Number.POSITIVE_INFINITY],
])('a verdict whose vote has just ended is stale after %s', (_, checks, ms) => {
  for (const phase of ['starting', 'connected', 'cut'])
    expect(staleAt(checks, { ...VOTED, contact: { phase } })).toBe(ms)
})

test('endpoints that lose their votes one after the other become stale together, but none later than alone', () => {
  const unvoted = new UnvotedEndpoints()
  const ms = detectionMs(TCP)
  const losses = [
    [SLOW, 0],
    [TCP, 100],
    [TCP, 200],
    [TCP, 100 + ms],
  ]
  expect(losses.map(([check, now]) => staleAt([check], VOTED, now, unvoted))).toEqual([
    GRACE_MS,
    100 + ms,
    100 + ms,
    100 + 2 * ms,
  ])
})
