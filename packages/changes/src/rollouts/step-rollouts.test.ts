import { SILENCE_MS } from '@windrose/system'
import fc from 'fast-check'
import {
  headRollout,
  LEDGER_LIMITS,
  lostRollouts,
  mergeLedgers,
  readLedger,
  rolloutPhase,
  runningRollout,
  wantedBy,
} from './ledger.ts'
import { readRolloutsPart } from './rollout-peers.ts'
import { nextRollout, ROLLOUT_DEADLINE_MS, stepRollouts } from './step-rollouts.ts'

const SERVERS = ['a', 'b', 'c', 'd']
const ABOUT = { kind: 'apply', content: null, author: 'alice', reason: '', plan: '' }
const begin = (ledger, id, first, at = 0) => mergeLedgers(ledger, [nextRollout(ledger, { ...ABOUT, id, first, at })])
const step = (ledger, self, more = {}) =>
  stepRollouts(ledger, { self, members: ['a', 'b'], finding: 'agrees', knownMs: 0, timeMs: 1, ...more })
const phases = (ledger) => Object.fromEntries(ledger.map((rollout) => [rollout.id, rolloutPhase(ledger, rollout)]))
const PENDING = { finding: 'pending' }

test('the first server serves it alone, then all do, and it is done when all living ones agree', () => {
  const begun = begin([], 'x', 'a')
  expect([wantedBy(begun, 'a').id, wantedBy(begun, 'b')]).toEqual(['x', undefined])
  const passed = step(begun, 'a')
  expect([phases(passed).x, wantedBy(passed, 'b').id]).toEqual(['rest', 'x'])
  expect(phases(step(passed, 'b')).x).toBe('done')
  expect(phases(step(passed, 'a', { members: ['a'] })).x).toBe('done')
})

test('others give up when the first server is lost, and all do at the deadline', () => {
  const begun = begin([], 'x', 'a')
  expect(step(begun, 'b', { ...PENDING, members: ['b'] })).toBe(begun)
  expect(step(begun, 'b', { ...PENDING, knownMs: SILENCE_MS })).toBe(begun)
  expect(step(begun, 'b', { ...PENDING, members: ['b'], knownMs: SILENCE_MS })[0].dropped.why).toMatch('a, is lost')
  const late = step(step(begun, 'a'), 'a', { knownMs: ROLLOUT_DEADLINE_MS })
  expect([phases(late).x, late[0].dropped.why]).toEqual(['aborted', expect.stringMatching('no result from b')])
})

test('a fault beats done, giving up does not, and nobody aborts what it knows to be done', () => {
  const passed = step(begin([], 'x', 'a'), 'a')
  const done = step(passed, 'b')
  const fault = { finding: { fault: 'no' } }
  expect(phases(mergeLedgers(done, step(passed, 'c', fault))).x).toBe('aborted')
  expect(phases(mergeLedgers(done, step(passed, 'c', { ...PENDING, knownMs: ROLLOUT_DEADLINE_MS }))).x).toBe('done')
  expect(step(done, 'c', fault)).toBe(done)
})

test('of two at once the earlier wins, and the loser stays lost when the winner is aborted', () => {
  const both = mergeLedgers(begin([], 'x', 'a', 2), begin([], 'y', 'b', 1))
  expect(phases(step(both, 'b', { finding: { fault: 'no' } }))).toEqual({ x: 'lost', y: 'aborted' })
})

const alone = (ledger, id, self, at) => step(begin(ledger, id, self, at), self, { members: [self] })
const lost = (ledger) => lostRollouts(ledger).map(({ id }) => id)

test('after a split the branch of more servers wins, then the later one, and the other is lost until the next rollout', () => {
  const first = alone(alone([], 'x', 'c', 1), 'y', 'c', 2)
  const both = mergeLedgers(first, step(step(begin([], 'z', 'a'), 'a'), 'b'))
  expect([phases(both), lost(both)]).toEqual([{ x: 'lost', y: 'lost', z: 'done' }, ['y']])
  expect(headRollout(mergeLedgers(first, alone([], 'z', 'a', 3))).id).toBe('z')
  const next = alone(both, 'next', 'c', 0)
  expect([headRollout(next), lost(next)]).toMatchObject([{ id: 'next', parent: 'z', generation: 3 }, []])
})

test.each([12, 45, 100])('a server that has missed %i rollouts does not bring its head back', (count) => {
  const old = step(step(begin([], 'old', 'a'), 'a'), 'b')
  let ledger = old
  for (let i = 1; i <= count; i++) ledger = alone(ledger, `r${i}`, 'a', i)
  const both = mergeLedgers(old, readLedger(ledger))
  expect([headRollout(both).id, lost(both)]).toEqual([`r${count}`, []])
})

test('a rollout that is aborted after it was done is lost', () => {
  const passed = step(begin([], 'x', 'a'), 'a')
  expect(lost(mergeLedgers(step(passed, 'b'), step(passed, 'c', { finding: { fault: 'no' } })))).toEqual(['x'])
})

test('branches of release 3ca5e60c keep the head that it gave them', () => {
  const both = mergeLedgers(alone([], 'x', 'c', 1), step(step(begin([], 'z', 'a', 2), 'a'), 'b'))
  const earlier = readLedger(both.map(({ knew: _, ...rollout }) => rollout))
  expect([headRollout(earlier).id, lost(earlier)]).toEqual(['x', ['z']])
})

test('a ledger is bounded, and keeps the head and a new rollout of a server with a slow clock', () => {
  let ledger = step(begin([], 'good', 'a'), 'a', { members: ['a'] })
  for (let i = 0; i < 50; i++) ledger = step(begin(ledger, `bad${i}`, 'a', 1000 + i), 'a', { finding: { fault: 'no' } })
  ledger = begin(ledger, 'slow', 'a', 0)
  expect([ledger.length, headRollout(ledger).id, runningRollout(ledger).id]).toEqual([
    LEDGER_LIMITS.newest + 1,
    'good',
    'slow',
  ])
})

test('readers drop what is malformed, and never throw', async () => {
  const [good] = begin([], 'x', 'a')
  expect(readLedger([{ ...good, id: 'y', content: '../token' }, null, good])).toEqual([good])
  const damaged = fc.tuple(fc.constantFrom(...Object.keys(good)), fc.jsonValue())
  await fc.assert(
    fc.property(fc.jsonValue(), damaged, (any, [key, value]) => {
      readRolloutsPart(any)
      const { ledger } = readRolloutsPart({ ledger: [{ ...good, [key]: value }, any] })
      expect(readLedger(step(ledger, 'a')).length).toBe(ledger.length)
    }),
  )
})

test('after any crashes, partitions, refusals and concurrent applies, all end on one revision that nobody aborted', async () => {
  const server = fc.constantFrom(...SERVERS)
  const event = fc.record({
    kind: fc.constantFrom(
      'apply',
      'receive',
      'receive',
      'receive',
      'step',
      'step',
      'step',
      'refuse',
      'crash',
      'save',
      'wait',
    ),
    self: server,
    other: server,
    members: fc.subarray(SERVERS),
    at: fc.nat(20),
  })
  const seen = new Set()
  const play = (events) => {
    const ledgers = Object.fromEntries(SERVERS.map((name) => [name, []]))
    const disks = { ...ledgers }
    const stepAt = (self, members, finding, knownMs, timeMs) => {
      const running = runningRollout(ledgers[self])
      const isServed = running !== undefined && wantedBy(ledgers[self], self) === running
      const view = { self, members: [self, ...members], finding: isServed ? finding : 'pending', knownMs, timeMs }
      ledgers[self] = stepRollouts(ledgers[self], view)
    }
    for (const [i, { kind, self, other, members, at }] of events.entries()) {
      if (kind === 'apply' && runningRollout(ledgers[self]) === undefined)
        ledgers[self] = begin(ledgers[self], `r${i}`, self, at)
      if (kind === 'receive')
        ledgers[self] = mergeLedgers(ledgers[self], readLedger(JSON.parse(JSON.stringify(ledgers[other]))))
      if (kind === 'step') stepAt(self, members, 'agrees', SILENCE_MS, at)
      if (kind === 'refuse') stepAt(self, members, { fault: `no ${i}` }, 0, at)
      if (kind === 'wait') stepAt(self, members, 'pending', ROLLOUT_DEADLINE_MS, at)
      if (kind === 'save') disks[self] = ledgers[self]
      if (kind === 'crash') ledgers[self] = disks[self]
      const wanted = wantedBy(ledgers[self], self)
      expect(wanted?.aborted).toBeUndefined()
      if (wanted !== undefined && wanted.first !== self) expect(wanted.agreed).toContain(wanted.first)
    }
    const aborted = Object.values(ledgers).flatMap((ledger) =>
      ledger.filter((rollout) => rollout.aborted).map(({ id }) => id),
    )
    for (let round = 0; round < 4; round++) {
      for (const self of SERVERS) {
        for (const other of SERVERS) ledgers[self] = mergeLedgers(ledgers[self], ledgers[other])
        stepAt(self, SERVERS, 'agrees', 0, 100)
      }
    }
    for (const self of SERVERS) {
      expect(ledgers[self]).toEqual(ledgers.a)
      expect(wantedBy(ledgers[self], self)).toEqual(headRollout(ledgers.a))
    }
    expect(aborted).not.toContain(headRollout(ledgers.a)?.id)
    for (const phase of Object.values(phases(ledgers.a))) seen.add(phase)
  }
  await fc.assert(fc.property(fc.array(event, { minLength: 30, maxLength: 120, size: 'max' }), play), { numRuns: 200 })
  expect([...seen].sort()).toEqual(['aborted', 'done', 'lost'])
})

const ending = (at, by = 'a', why = 'no') => ({ at, by, why })

test.each([
  ['the earlier end', 'doneAt', 1, 2],
  ['the earlier fault', 'aborted', ending(1, 'b'), ending(2)],
  ['at one time, the fault of the first server by name', 'aborted', ending(1, 'a', 'z'), ending(1, 'b')],
  ['of one server, the first reason by name', 'dropped', ending(1), ending(1, 'a', 'z')],
  ['the first name of those who dismissed it', 'dismissedBy', 'ann', 'bob'],
])('of two copies of a rollout, all servers keep %s', (_, key, kept, other) => {
  const [first, second, none] = [kept, other, undefined].map((value) => [{ ...begin([], 'x', 'a')[0], [key]: value }])
  const pairs = [
    [first, second],
    [second, first],
    [first, none],
    [none, first],
  ]
  expect(pairs.map(([own, theirs]) => mergeLedgers(own, theirs)[0][key])).toEqual(Array(4).fill(kept))
})

test('a rollout that somebody has ended or dismissed is not lost, although it was done', () => {
  const [done] = alone([], 'x', 'a', 1)
  expect(lost([{ ...done, aborted: { ...ending(2), isAsked: true } }])).toEqual([])
  expect(lost([{ ...done, aborted: ending(2), dismissedBy: 'ann' }])).toEqual([])
})

test('rollouts that begin in the same millisecond have the same winner on every server', () => {
  const x = begin([], 'x', 'a')
  const y = begin([], 'y', 'b')
  expect([mergeLedgers(x, y), mergeLedgers(y, x)].map((ledger) => runningRollout(ledger).id)).toEqual(['x', 'x'])
  expect(headRollout(mergeLedgers(alone([], 'y', 'b', 0), alone([], 'x', 'a', 0))).id).toBe('x')
})

test("a team's rollout is given up after a minute", () => {
  const begun = [{ ...begin([], 'x', 'a')[0], team: 'shop' }]
  expect([59_999, 60_000].map((knownMs) => phases(step(begun, 'a', { ...PENDING, knownMs })).x)).toEqual([
    'first',
    'aborted',
  ])
})

test('a rollout that has passed goes on without its first server, and names at most five that it waits for', () => {
  const passed = step(begin([], 'x', 'a'), 'a')
  const members = [...'bcdefg']
  expect(phases(step(passed, 'b', { members, knownMs: SILENCE_MS })).x).toBe('rest')
  const [{ dropped }] = step(passed, 'b', { ...PENDING, members, knownMs: ROLLOUT_DEADLINE_MS })
  expect(dropped.why).toMatch('from b, c, d, e, f within')
})

test('a ledger keeps the last ten rollouts that are done, however many have failed since', () => {
  let ledger = []
  for (let i = 0; i < 12; i++) ledger = alone(ledger, `good${i}`, 'a', i)
  for (let i = 0; i < 45; i++) ledger = step(begin(ledger, `bad${i}`, 'a', 100 + i), 'a', { finding: { fault: 'no' } })
  expect(ledger.slice(LEDGER_LIMITS.newest).map(({ id }) => id)).toEqual(
    [11, 10, 9, 8, 7, 6, 5, 4, 3, 2].map((i) => `good${i}`),
  )
})

test.each([
  { id: 'x/' },
  { id: '/x' },
  { content: `../${'a'.repeat(64)}` },
  { content: `${'a'.repeat(64)}/..` },
  { generation: 0 },
  { forgot: -1 },
  { kind: 'other' },
  { aborted: {} },
])('a rollout with %j is not read', (damage) => {
  expect(readLedger([{ ...begin([], 'x', 'a')[0], ...damage }])).toEqual([])
})

test('a rollout with all its fields is read as it was written', () => {
  const more = {
    kind: 'rollback',
    content: 'a'.repeat(64),
    knew: ['v', 'w'],
    forgot: 3,
    agreed: ['a', 'b'],
    aborted: ending(1),
  }
  const ledger = [{ ...begin([], 'x', 'a')[0], ...more }]
  expect(readLedger(ledger)).toEqual(ledger)
})

test('a parent that is not of an earlier generation counts as unknown, so that no ledger leads in a circle', () => {
  const [head, old] = alone(alone([], 'old', 'a', 1), 'head', 'a', 2)
  const twin = { ...head, id: 'twin', parent: null, doneAt: undefined, dropped: ending(3) }
  expect(phases([{ ...head, parent: 'twin' }, twin, old]).old).toBe('done')
})
