import { NO_MOVE, Shed } from '../records/move.ts'
import { OutlierComparison, Suspicion } from './comparison.ts'

const STEPS = Object.values(Shed)
const NOBODY = []

/** One sample at each of three vantages. A list gives each its own share. */
function reading(shares) {
  const all = Array.isArray(shares) ? shares : [shares, shares, shares]
  const share = all.reduce((sum, failed) => sum + failed / all.length, 0)
  const byVantage = new Map(all.map((failed, i) => [`${i}`, { count: 1, failures: failed, share: failed }]))
  return { byVantage, share, isFailing: share > 0, isEmpty: shares === NOBODY }
}

/** `play` gives each second the shares of the place and its substitute, by the part that is shed. It returns `second:shed` of each move. */
function open(always = {}) {
  const comparison = new OutlierComparison()
  let move = NO_MOVE
  let now = 0
  return function play(seconds, sharesAt, more = {}) {
    const moves = []
    for (let second = 0; second < seconds; second++, now += 1000) {
      const [own, other] = (typeof sharesAt === 'function' ? sharesAt(move.to) : sharesAt).map(reading)
      const next = comparison.step(move, {
        ...{ own, substitute: other, taker: other, now, settleMs: 15_000, lost: '', steps: [Shed.none, Shed.all] },
        ...{ suspicion: own.isFailing ? Suspicion.early : Suspicion.none, hasRecovered: !own.isFailing },
        ...{ isSubstituteSuspect: false, isTakerBusy: false, mayLeave: () => true, ...always, ...more },
      })
      if (next.to !== move.to) moves.push(`${second}:${next.to}`)
      move = next
    }
    return moves
  }
}
const sheds = (moves) => moves.map((move) => Number(move.split(':')[1]))
const minutes = (moves) => moves.map((move) => Math.floor(Number.parseInt(move, 10) / 60))
const SCORED = { suspicion: Suspicion.confirmed, hasRecovered: false }

test.each([
  ['its substitute works', [0.3, 0]],
  ['one vantage has a bad link to its substitute', [0.3, [0.4, 0, 0]]],
  ['only one vantage probes its substitute', [0.3, [0]]],
  ['nobody probes its substitute', [0.3, []]],
  ['its substitute has stray failures', [0.3, 0.02]],
])('clients leave a place at its verdict if %s', (_, shares) => {
  expect(open()(600, shares)).toEqual(['0:1'])
})

test.each([
  ['its substitute fails nearly as much', [0.3, 0.2], {}],
  ['it has no substitute', [0.3, NOBODY], {}],
  ['its score is older than its last failure', [0, 0], SCORED],
  ['its score is old, and it has only stray failures', [0.02, 0], SCORED],
  ['the scores do not suspect it', [0.3, 0], { suspicion: Suspicion.none }],
  ['it cannot be spared', [0.3, 0], { mayLeave: () => false }],
  ['only one vantage still sees it fail', [[0.5, 0, 0], 0], { isSubstituteSuspect: true }],
])('clients stay at a place if %s', (_, shares, more) => {
  expect(open(more)(600, shares)).toEqual([])
})

test('clients go to a suspect substitute only after further probes have shown that it is better', () => {
  expect(open({ isSubstituteSuspect: true })(60, [0.3, 0])).toEqual(['11:1'])
})

test('clients return from a small standby within seconds, and try it again soon, then after 5, 15, 45 and 60 minutes', () => {
  const moves = open()(130 * 60, (shed) => [0.2, 0.5 * shed])
  expect(minutes(moves)).toEqual([0, 0, 0, 0, 6, 6, 21, 21, 67, 67, 127, 127])
})

test.each([
  ['their place fails more than the standby did', [0.8, 0], {}],
  ['another pool is lost, so they would go elsewhere', [0.2, 0], { lost: 'iad' }],
])('clients leave during a backoff if %s', (_, shares, more) => {
  const play = open()
  expect(sheds(play(90, (shed) => [0.2, 0.5 * shed]))).toEqual([1, 0, 1, 0])
  expect(sheds(play(30, shares, more))).toEqual([1])
})

test('clients return later and later to a place that fails only while it has them', () => {
  expect(minutes(open()(3600, (shed) => [0.3 * (1 - shed), 0]))).toEqual([0, 0, 0, 5, 5, 20, 20])
})

test('clients return soon after the repair of a relapse that has gone on without them', () => {
  const play = open()
  expect(sheds([...play(20, [0.3, 0]), ...play(20, [0, 0]), ...play(60, [0.3, 0])])).toEqual([1, 0, 1])
  expect(play(10, [0, 0])).toEqual(['0:0'])
})

test('half of the clients go first, unless regular probes have confirmed the fault', () => {
  expect(sheds(open({ steps: STEPS })(60, [0.3, 0]))).toEqual([0.5, 1])
  expect(sheds(open({ steps: STEPS, ...SCORED })(60, [0.3, 0]))).toEqual([1])
})

test('if half of the clients are too many for the substitute, a quarter stays there, also after a relapse', () => {
  const play = open({ steps: STEPS, isTakerBusy: true })
  expect(sheds(play(600, (shed) => [shed === 0 ? 0.3 : 0, shed > 0.25 ? 0.2 : 0]))).toEqual([
    0.5, 0.25, 0, 0.25, 0, 0.25,
  ])
})

test.each([
  ['collapses under the clients', ['0:0', '26:1'], 10, 0.5],
  ['is drained', [], 10, 0],
  ['dies long after the move', [], 100, 0.5],
])('if the only substitute %s, the moves are %j', (_, moves, seconds, share) => {
  const play = open()
  play(seconds, [0.3, 0])
  play(1, [0.3, share])
  expect([...play(5, [0.3, NOBODY], { lost: 'iad' }), ...play(200, [0.3, 0])]).toEqual(moves)
})

test('shed clients return if their new substitute must not serve beside their pool', () => {
  const play = open()
  expect([play(1, [0.3, 0], { steps: STEPS }), play(1, [0.3, NOBODY]), play(1, [0.3, 0])]).toEqual([
    ['0:0.5'],
    [],
    ['0:0'],
  ])
})

test('clients return from a failing substitute that only one vantage probes', () => {
  expect(sheds(open()(30, (shed) => [0.2, [0.5 * shed]]))).toEqual([1, 0])
})

test('a late confirmation does not end the backoff of a relapse', () => {
  const play = open()
  expect(sheds([...play(20, [0.3, 0]), ...play(20, [0, 0]), ...play(15, [0.3, 0])])).toEqual([1, 0, 1])
  expect([...play(2, [0.3, 0], SCORED), ...play(200, [0, 0])]).toEqual([])
})

test('clients stay at a failing substitute only after their place has twice failed more with them', () => {
  expect(sheds(open()(600, (shed) => [0.6 * (1 - shed), 0.15 * shed], SCORED))).toEqual([1, 0, 1, 0, 1])
})

test('clients leave a failing substitute within minutes, if the relapses of their place were only bursts', () => {
  const play = open(SCORED)
  expect(sheds(play(120, (shed) => [0.5 * (1 - shed), 0.3 * shed]))).toEqual([1, 0, 1, 0, 1])
  expect(minutes(play(3600, (shed) => [0, 0.3 * shed]))).toEqual([3])
})

test.each([
  [0.3, 9],
  [0.1, 2],
])('if the substitute fails %d, clients try a place that fails much more %d times in an hour', (share, tries) => {
  const play = open(SCORED)
  const sharesAt = (shed) => [0.7 * (1 - shed), share * shed]
  play(240, sharesAt)
  expect(sheds(play(3600, sharesAt)).filter((shed) => shed === 0)).toHaveLength(tries)
})
