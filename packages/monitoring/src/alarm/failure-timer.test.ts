import { recallTimer, stepTimer } from './failure-timer.ts'

/** Its check time is 17 s, of which 12 s follow the first failed probe. */
const CHECK = { type: 'tcp', intervalMs: 5000, timeoutMs: 2000, fall: 3, jitter: 0 }

/** `failing 40, passing 5`. Returns the seconds at which the alarm begins and ends. */
function play(text, failure = { check: CHECK, wasReached: true }, first = undefined) {
  const states = text.split(', ').flatMap((spell) => Array(Number(spell.split(' ')[1])).fill(spell.split(' ')[0]))
  let timer = first
  return states.flatMap((state, second) => {
    const wasFiring = timer?.isFiring === true
    timer = stepTimer(timer, { state, ...(state === 'failing' && { failure }) }, 1000)
    return wasFiring === (timer?.isFiring === true) ? [] : second
  })
}

test.each([
  ['begins 30 s after the check time, and ends with the second success', 'failing 100, passing 20', [42, 110]],
  ['does not begin for a shorter failure', 'failing 42, passing 42, failing 42', []],
  ['is not restarted by one success', 'failing 40, passing 5, failing 20', [52]],
  ['is not ended by one success', 'failing 50, passing 6, failing 20', [42]],
  ['neither begins nor ends without results', 'failing 40, unknown 100, failing 5, unknown 100', [142]],
  ['goes on when the dead endpoints are removed', 'failing 10, removed 100', [42]],
  ['does not begin when working endpoints are removed', 'failing 10, passing 1, removed 100', []],
  ['ends when the answer is empty on purpose', 'failing 50, withheld 5', [42, 50]],
])('the alarm %s', (_, text, seconds) => {
  expect(play(text)).toEqual(seconds)
})

test('an endpoint that has never pushed gets its ttl, and one whose push has expired has had it', () => {
  const check = { type: 'push', ttlMs: 60_000 }
  expect([false, true].flatMap((wasReached) => play('failing 100', { check, wasReached }))).toEqual([90, 30])
})

test('the time from before a start counts only if the first result is a failure', () => {
  expect(play('unknown 5, failing 50', undefined, recallTimer(35_000))).toEqual([12])
  expect(play('unknown 4, passing 1, failing 50', undefined, recallTimer(35_000))).toEqual([47])
})
