import { followPeriods } from './periods.ts'

/** Each step is a time, and what the pool then suffers. */
function play(...steps) {
  return steps.reduce((known, [at, harm]) => {
    const bounds = { earliest: at - 5, latest: at }
    const pool = harm && { failure: 'down', began: bounds, reason: 'timeout', reach: 0, unserved: [], ...harm }
    return followPeriods(known, { at, pool, isUnknown: false, recoveryOf: () => bounds })
  }, {})
}

test('a site has left the answers when its last kind of client has, even if some return later', () => {
  const leftAt = (...reaches) => play(...reaches.map((reach, i) => [10 * (i + 1), { reach }])).outages[0].leftAt
  expect([leftAt(1, 1), leftAt(0.5, 0.5), leftAt(0.5, 0, 1, 0)]).toEqual([undefined, 10, 20])
})

test('an outage takes the reason of another place when that arrives, and keeps it', () => {
  const reasons = ['seen by iad/ns2', 'status 503', 'timeout'].map((reason) => [10, { reason }])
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
