import { COUNTED_MAX, TargetState } from '@windrose/health'
import { TestClock } from '../../system/src/testing/test-clock.ts'
import { CountedFailures } from './counted-failures.ts'
import { Observations } from './observations.ts'
import { ERRING, REFUSED, SILENT, WELL, watchSites } from './testing/watched-site.ts'

/** What a server reads from the state and the two lists. */
function countFailed({ prober, list }) {
  const { failed = [], passed = [] } = prober.counted() ?? {}
  return prober.states(list).filter((state) => state !== TargetState.up).length + failed.length - passed.length
}

test.each([
  ['errors', 0.3, ERRING, {}],
  ['errors', 0.7, ERRING, {}],
  ['timeouts', 0.3, SILENT, {}],
  ['refusals under "tolerant"', 0.1, REFUSED, { tolerant: 10 }],
])('a target with %s counts as failed for %d of the time, despite its follow-ups', async (_, share, fault, timing) => {
  const site = await watchSites([10], { keepConnectionMs: undefined, ...timing })
  let state = 1
  site.origin = () => {
    state = (state * 48_271) % 0x7fff_ffff
    return state / 0x7fff_ffff < share ? fault : WELL
  }
  let failed = 0
  for (let i = 0; i < 1000; i++) {
    await site.pass(700)
    failed += countFailed(site)
  }
  expect(Math.abs(failed / 10_000 - share)).toBeLessThan(0.03)
  site.origin = () => WELL
  await site.pass(300_000)
  expect(site.prober.counted()).toBeUndefined()
})

test('an outage of 10 s counts for 10 s, although follow-ups put off the scheduled probes', async () => {
  const site = await watchSites([10], { keepConnectionMs: undefined })
  let failedMs = 0
  for (let ms = 0; ms < 25_000; ms += 100) {
    site.origin = () => (ms < 10_000 ? REFUSED : WELL)
    await site.pass(100)
    failedMs += (100 * countFailed(site)) / 10
  }
  expect(Math.abs(failedMs - 10_000)).toBeLessThan(1000)
})

test('a timeout counts for a whole interval, unless its target is removed', async () => {
  const clock = new TestClock()
  const changes = []
  const failures = new CountedFailures(clock, (id) => changes.push([id, failures.has(id), clock.monotonicMs()]))
  for (const id of ['kept', 'removed']) failures.take(id, true, 3000)
  await clock.advance(2010)
  for (const id of ['kept', 'removed']) failures.take(id, false, 10)
  failures.forget('removed')
  await clock.advance(5000)
  expect(changes.slice(2)).toEqual([['kept', false, 5000]])
})

test('the lists end at their limits', () => {
  const seen = new Observations()
  const ids = Array.from({ length: 10_000 }, (_, i) => `${i}`)
  seen.retain(new Map(ids.map((id) => [id, id])))
  for (const id of ids)
    seen.set(id, id % 2 ? { state: TargetState.up, counted: 'failed' } : { state: TargetState.down, counted: 'passed' })
  expect({ failed: seen.counted().failed.length, passed: seen.counted().passed.length }).toEqual(COUNTED_MAX)
})
