import assert from 'node:assert'
import { RENEWALS_PER_SECOND, renewalWaitMs } from '@windrose/health'
import { PoolQueue } from './pool-queue.ts'

test.each([
  ['one pool', [[50]]],
  ['a small pool beside a large one', [[200, 1], [30]]],
  ['a large pool among many small ones', [[60, ...Array(60).fill(1)]]],
  ['equal pools', Array(3).fill(Array(10).fill(10))],
  ['more sites than renewals in a second', Array(25).fill([9, 2])],
])('with %s, no connection waits longer than check says', (_, sites) => {
  const queue = new PoolQueue()
  const connections = sites.flatMap((pools, site) =>
    pools.flatMap((ofPool, pool) => {
      const ofSite = pools.reduce((sum, size) => sum + size)
      const waitMs = renewalWaitMs({ sites: sites.length, pools: pools.length, ofSite, ofPool })
      return Array.from({ length: ofPool }, () => ({ site, pool, waitMs, openedAt: 0 }))
    }),
  )
  for (const connection of connections) queue.add(connection, `${connection.site}`, `${connection.pool}`)
  const turnMs = 1000 / Math.max(RENEWALS_PER_SECOND, sites.length)
  for (let now = turnMs; now < 100_000; now += turnMs) {
    assert.equal(
      connections.find(({ openedAt, waitMs }) => now - openedAt > waitMs),
      undefined,
    )
    const opened = Object.assign(queue.take(), { openedAt: now })
    queue.add(opened, `${opened.site}`, `${opened.pool}`)
  }
})

test('a connection that moves to another site leaves nothing behind', () => {
  const queue = new PoolQueue()
  queue.add('a', 'fra', 'web')
  queue.add('a', 'iad', 'web')
  expect([queue.groupCount, queue.take(), queue.groupCount]).toEqual([1, 'a', 0])
})
