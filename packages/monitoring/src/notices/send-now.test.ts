import assert from 'node:assert'
import fc from 'fast-check'
import { DEADLINE_MS, sendNow } from './send-now.ts'

const NEVER = Number.NEGATIVE_INFINITY
const SINCE = 10_000

/** Asks about harm that began at SINCE. The last cut ended at `cutAt`, and a process began to vote at `joinedAt`. */
function ask(now, { kind = 'agreed', seenFrom = [], isRecalled, removedAt, toldAt = NEVER, hasMoves = true, ...more }) {
  const { phase = 'connected', awaitsPeers, cutAt = NEVER, joinedAt = 0, rank = 0, isOnlyServer, ...draft } = more
  const contact = { phase, awaitsPeers, lastCut: { to: cutAt }, votingSince: new Map([['agent:sin/a', joinedAt]]) }
  const change = { kind: 'harm', since: SINCE, toldAt, hasMoves, grounds: { kind, seenFrom, isRecalled, removedAt } }
  return sendNow({ change, ...draft }, { now, contact, vantage: 'fra', rank, isOnlyServer, recoveryMs: 28_000 })
}

const END = { kind: 'end', since: SINCE }

test.each([
  ['harm that nobody disputes, although a voter has just returned,', 0, { joinedAt: SINCE, cutAt: SINCE }],
  ['harm whose moves are unknown', 5, { hasMoves: false }],
  ['more harm just after a page', 19, { toldAt: SINCE - 1000 }],
  ['the removal of the last endpoint', 15, { removedAt: SINCE }],
  ['harm from before the start', 18, { isRecalled: true }],
  ['disputed harm after the return of a voter', 28, { kind: 'disputed', joinedAt: SINCE }],
  ['disputed harm after a cut', 28, { kind: 'disputed', cutAt: SINCE }],
  ['a problem after a cut', 28, { kind: 'problem', cutAt: SINCE }],
  ['harm without votes', 130, { kind: 'outdated' }],
  ['harm without votes on the second server', 160, { kind: 'outdated', rank: 1 }],
  ['harm on the third server', 60, { rank: 2 }],
  ['harm for Alertmanager on the third server', 0, { rank: 2, isMerged: true }],
  ['an end on the second server', 30, { rank: 1, change: END }],
  [
    'the cut of the second server itself',
    0,
    { rank: 1, isAboutSender: true, kind: 'problem', phase: 'blind', cutAt: SINCE },
  ],
])('%s is sent after %d s', (_, seconds, facts) => {
  const at = SINCE + seconds * 1000
  expect([ask(at - 1, facts), ask(at, facts)]).toMatchObject([undefined, { isNews: true }])
})

test('a page that is still in doubt at its deadline does not speak for the fleet', () => {
  const now = SINCE + DEADLINE_MS
  const doubts = [{ joinedAt: now }, { joinedAt: now, seenFrom: ['sin'] }, { joinedAt: SINCE }]
  expect(doubts.map((doubt) => ask(now, { kind: 'disputed', ...doubt }).seenFrom)).toEqual([['fra'], ['sin'], []])
})

test.each([
  ['has no news', { change: undefined }, true],
  ['doubts its news', { kind: 'outdated' }, true],
  ['has not heard the others yet', { phase: 'starting', awaitsPeers: true }, false],
  ['is cut off', { phase: 'cut' }, false],
  ['is cut off after an end', { phase: 'blind', change: END }, false],
  ['is cut off, and is the only one,', { phase: 'cut', isOnlyServer: true }, true],
])('a server that %s sends at most a repetition', (_, facts, repeats) => {
  expect(ask(SINCE, facts)).toBeUndefined()
  expect(ask(SINCE, { ...facts, needsRepetition: true })).toEqual(repeats ? { isNews: false } : undefined)
})

test('a connected server sends a page by its deadline, whatever keeps happening', async () => {
  const time = fc.nat(2 * DEADLINE_MS)
  const anything = fc.record({
    kind: fc.constantFrom('agreed', 'disputed', 'outdated', 'problem'),
    isRecalled: fc.boolean(),
    hasMoves: fc.boolean(),
    removedAt: time,
    toldAt: time,
    cutAt: time,
    joinedAt: time,
    rank: fc.nat(3),
  })
  await fc.assert(
    fc.property(anything, (facts) => assert(ask(SINCE + DEADLINE_MS + facts.rank * 30_000, facts).isNews)),
  )
})

test('a server that has just started sends an end only when the others have had time to report theirs', () => {
  const change = { kind: 'end', since: 1000 }
  const sent = [ask(3000, { change }), ask(6000, { change }), ask(3000, { change, isOnlyServer: true })]
  expect(sent).toEqual([undefined, { isNews: true }, { isNews: true }])
})
