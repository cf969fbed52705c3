import { endUnseen, followPeriods } from './periods.ts'

/** Each step is a time, and what the pool then suffers. */
function play(...steps) {
  return steps.reduce((known, [at, harm]) => {
    const bounds = { earliest: at - 5, latest: at }
    const pool = harm && {
      failure: 'down',
      began: bounds,
      cause: { reason: 'timeout' },
      reach: 0,
      unserved: [],
      ...harm,
    }
    return followPeriods(known, { at, pool, isUnknown: false, recoveryOf: () => bounds })
  }, {})
}

const answered = (...reaches) =>
  play(...reaches.map((reach, i) => [10 * (i + 1), { reach, usualReach: 1, ttlMs: 4 }])).outages[0]

test('a site has left the answers when its last kind of client has, and only while it is out of them', () => {
  const outages = [answered(1, 1), answered(0.5, 0.5), answered(0, 1), answered(0, 0.5), answered(0.5, 0, 1, 0)]
  expect(outages.map(({ leftAt, keptAt }) => [leftAt, keptAt])).toEqual([
    [undefined, 10],
    [10, 10],
    [undefined, 20],
    [10, 20],
    [40, undefined],
  ])
})

test('an outage keeps each time in which no cache had the site before it returned', () => {
  expect(answered(0, 0.5, 1, 0, 0, 1).gaps).toEqual([
    { from: 14, to: 20 },
    { from: 44, to: 60 },
  ])
})

test('a pool that stays in the answers stops failing clients when some endpoints are up, until it is down again', () => {
  const pool = { reach: 1, usualReach: 1, ttlMs: 4 }
  const steps = [
    [10, pool],
    [40, { ...pool, failure: 'partial' }],
  ]
  expect(play(...steps).outages).toMatchObject([{ keptAt: 10, keptUntil: 44 }])
  expect(play(...steps, [90, pool]).outages).toMatchObject([
    { keptAt: 10, keptUntil: undefined, gaps: [{ from: 44, to: 90 }] },
  ])
})

test('a standby that comes into the answers while it is down was in no cache since its failure', () => {
  const standby = { usualReach: 0, hasDead: true, ttlMs: 0 }
  expect(play([10, standby], [30, { ...standby, reach: 1 }]).outages[0].gaps).toEqual([{ from: 5, to: 30 }])
})

test('an outage takes the reason of another place when that arrives, and keeps it', () => {
  const reasons = ['seen by iad/ns2', 'status 503', 'timeout'].map((reason, i) => [
    10,
    { cause: { reason, awaitsReason: i === 0 } },
  ])
  expect(play(...reasons).outages[0].reason).toBe('status 503')
})

test('a pool that an operator keeps out begins no outage, and does not get worse', () => {
  expect(play([10, { isKeptOut: true }]).outages).toEqual([])
  expect(play([10, { failure: 'partial' }], [20, { isKeptOut: true }]).outages).toMatchObject([{ isDown: false }])
})

test('a pool that keeps failing keeps its longest outages, and counts the others', () => {
  const steps = Array.from({ length: 30 }, (_, i) => [[1000 * i, {}], [1000 * i + (i === 25 ? 900 : 10)]])
  const { outages, periodsLeftOut } = play(...steps.flat())
  expect([outages.length, periodsLeftOut, outages.at(-1).seenAt]).toEqual([20, 10, 25_000])
})

const lose = (at, clients, groups) => [at, { unserved: [{ clients, groups, began: { earliest: at - 5, latest: at } }] }]

test('the period of some clients goes on while more lose their addresses and get them back', () => {
  const { unserved } = play(lose(10, 'in EU', ['eu']), lose(60, 'all', ['eu', 'us']), lose(90, 'in EU', ['eu']))
  expect(unserved.map(({ clients, ended }) => [clients, ended?.latest])).toEqual([
    ['in EU', undefined],
    ['all', 90],
  ])
})

test('families that lose their addresses together are one period, and those that do so in turn are two', () => {
  const clientsOf = (at) =>
    play(lose(10, 'web over IPv6', ['6']), lose(at, 'web', ['4', '6'])).unserved.map(({ clients }) => clients)
  expect([clientsOf(12), clientsOf(60)]).toEqual([['web'], ['web over IPv6', 'web']])
})

test('only the periods of clients that make room count as left out, and one that lasts never does', () => {
  const steps = Array.from({ length: 23 }, (_, i) => [lose(1000 * i, 'web', ['4']), [1000 * i + 10 + i, {}]]).flat()
  expect(play(...steps.slice(0, 4)).periodsLeftOut).toBe(0)
  const { unserved, periodsLeftOut } = play(...steps.slice(0, -1))
  expect([unserved.length, periodsLeftOut, unserved[0].seenAt, unserved.at(-1).ended]).toEqual([21, 2, 2000, undefined])
})

test('an outage is partial only while the pool has always had endpoints up', () => {
  const outageOf = (...failures) => play(...failures.map((failure) => [10, { failure }])).outages[0]
  expect([outageOf('partial'), outageOf('partial', 'down'), outageOf('down', 'partial')]).toMatchObject([
    { isPartial: true, isDown: false },
    { isPartial: false, isDown: true },
    { isPartial: false, isDown: false },
  ])
})

test('clients that never got a site have not left it', () => {
  const leftAt = (reach) => play([10, { reach, usualReach: 0.5 }]).outages[0].leftAt
  expect([leftAt(0.5), leftAt(0.25)]).toEqual([undefined, 10])
})

test('an outage ends with the recovery, but not before it began, and not while the pool is unknown', () => {
  expect(play([10, {}], [30]).outages[0].ended).toEqual({ earliest: 25, latest: 30 })
  expect(play([10, {}], [8]).outages[0].ended).toEqual({ earliest: 10, latest: 10 })
  expect(followPeriods(play([10, {}]), { at: 30, isUnknown: true }).outages[0].ended).toBeUndefined()
})

test('an end that this server has not seen cuts the period of that time, and drops later ones', () => {
  const known = play([10, {}], [20], [30, {}], [90], [100, {}])
  expect(endUnseen(known, 50).outages.map(({ ended }) => ended)).toEqual([
    { earliest: 15, latest: 20 },
    { earliest: 30, latest: 50 },
  ])
  expect(endUnseen(play(lose(10, 'web', ['4'])), 50).unserved).toMatchObject([{ ended: { latest: 50 } }])
})

test('an outage keeps a reason that only looks like that of a vote', () => {
  const reasons = ['seen by iad/ns2', 'timeout'].map((reason) => [10, { cause: { reason, awaitsReason: false } }])
  expect(play(...reasons).outages[0].reason).toBe('seen by iad/ns2')
})
