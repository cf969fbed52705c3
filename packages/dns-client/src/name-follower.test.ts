import { TestClock } from '../../system/src/testing/test-clock.ts'
import { NameFollower } from './name-follower.ts'

function pending() {
  let resolve: (answer: object) => void
  const promise = new Promise((given) => {
    resolve = given
  })
  return { promise, resolve }
}

/** What is known of a name is the number of its lookups. */
function open(answer, options = {}) {
  const clock = new TestClock()
  const seconds = []
  const results = []
  const follower = new NameFollower({
    ...{ clock, refreshMs: [5000, 60_000], retryMs: [1000, 8000], ...options },
    lookUp: async (last, key) => {
      seconds.push(clock.monotonicMs() / 1000)
      return { known: last + 1, ...(await answer(last, key)) }
    },
    onResult: (known, before, key) => results.push(`${key}: ${before} to ${known}`),
  })
  const follow = (...keys) => follower.follow(new Map(keys.map((key) => [key, 0])))
  return { clock, follower, follow, seconds, results }
}

test('a name is looked up again when its TTL ends, within the limits', async () => {
  const { clock, follow, seconds } = open((count) => ({ ttl: [30, 0, 86_400, 60][count] }))
  follow('a')
  await clock.advance(100_000)
  expect(seconds).toEqual([0, 30, 35, 95])
})

test('the wait doubles with each failure up to its limit, and is short again after an answer', async () => {
  const { clock, follow, seconds } = open((count) => (count === 5 ? { ttl: 10 } : {}))
  follow('a')
  await clock.advance(35_000)
  expect(seconds).toEqual([0, 1, 3, 7, 15, 23, 33, 34])
})

test('an incomplete answer is retried, at the latest when its TTL ends', async () => {
  const { clock, follow, seconds } = open(() => ({ ttl: 5, isIncomplete: true }))
  follow('a')
  await clock.advance(17_000)
  expect(seconds).toEqual([0, 1, 3, 7, 12, 17])
})

test('a name that stays keeps its result, and one that goes has neither a timer nor a late result', async () => {
  const late = pending()
  const { clock, follower, follow, results } = open((_, key) => (key === 'late' ? late.promise : { ttl: 30 }))
  follow('stays', 'goes', 'late')
  const settled = follower.settled()
  await clock.advance(1000)
  follow('stays')
  await settled
  late.resolve({ ttl: 30 })
  await clock.advance(1000)
  expect(results).toEqual(['stays: 0 to 1', 'goes: 0 to 1'])
  expect([follower.all, follower.get('stays'), follower.get('goes'), clock.pending]).toEqual([[1], 1, undefined, 1])
})

test('lookups above the limit wait for others, and do not start if their name has gone', async () => {
  const slow = pending()
  const { follower, follow, seconds } = open(() => slow.promise, { atOnce: 2 })
  follow('a', 'b', 'c', 'd')
  expect(seconds).toHaveLength(2)
  follow('a', 'b', 'c')
  slow.resolve({ ttl: 30 })
  await follower.settled()
  expect(seconds).toHaveLength(3)
})

test('a name whose lookup has rejected is looked up again, and keeps what was known', async () => {
  const { clock, follow, seconds, results } = open(() =>
    seconds.length === 1 ? Promise.reject(new Error('bug')) : { ttl: 60 },
  )
  const unhandled = []
  const { finally: original } = Promise.prototype
  const spy = jest.spyOn(Promise.prototype, 'finally').mockImplementationOnce(function (this: Promise<unknown>, run) {
    return original.call(this, run).catch((error) => unhandled.push(error.message))
  })
  follow('a')
  spy.mockRestore()
  await clock.advance(2000)
  expect([seconds, results, unhandled]).toEqual([[0, 1], ['a: 0 to 1'], ['bug']])
})

test.each([
  [false, [0, 9, 18]],
  [true, [0, 5, 10, 15]],
])('with retriesFromStart %s, a resolver that is silent for 4 s is asked at %j s', async (retriesFromStart, asked) => {
  const silent = () => new Promise((resolve) => clock.after(4000, () => resolve({})))
  const { clock, follow, seconds } = open(silent, { retryMs: [5000, 5000], retriesFromStart })
  follow('a')
  await clock.advance(19_000)
  expect(seconds).toEqual(asked)
})
