import { TargetState } from '@windrose/health'
import { FirstFailures } from './first-failures.ts'

/** Each round has the results by target, and takes a second. */
function play(...rounds) {
  const failures = new FirstFailures()
  for (const [i, round] of rounds.entries()) {
    const states = Uint8Array.from(Object.values(round), (state) => TargetState[state])
    failures.see({ ids: Object.keys(round) }, states, { now: 1000 * i, timeMs: 50_000 + 1000 * i })
  }
  return failures
}

test.each([
  ['its first failed probe', [{ a: 'up' }, { a: 'failing' }, { a: 'down' }], 51_000],
  ['its first failure after a success', [{ a: 'down' }, { a: 'up' }, { a: 'down' }], 52_000],
  ['when it came, in the place of another failing one', [{ b: 'down' }, { a: 'down' }], 51_000],
  ['the same time after it has moved', [{ a: 'down' }, { b: 'up', a: 'down' }], 50_000],
  ['no time without a result', [{ a: 'down' }, { a: 'none' }], undefined],
  ['no time when it is gone', [{ a: 'down' }, {}], undefined],
])('a target fails since %s', (_, rounds, since) => {
  expect(play(...rounds).of('a')).toBe(since)
})

test('the length of a failure is by the clock of the process, and endless if its start is not known', () => {
  const failures = play({ a: 'up' }, { a: 'down' })
  expect([failures.lastedMs('a', 5000), failures.lastedMs('b', 5000)]).toEqual([4000, Number.POSITIVE_INFINITY])
})
