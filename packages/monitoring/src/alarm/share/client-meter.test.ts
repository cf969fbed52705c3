import { ClientMeter } from './client-meter.ts'

const answer = (ids) => ({ parts: new Map([...ids].map((id) => [id, 1 / ids.length])), ttlMs: 300_000 })
const DEAD = { failed: 1, excuses: { restartMs: 20_000, chanceMs: 35_000 } }

/** Each phase is `SECONDS ANSWERED DEAD UNKNOWN`, with a letter for each endpoint. */
function play(...phases) {
  const meter = new ClientMeter({}, answer(phases[0].split(' ')[1]))
  let now = 0
  let lost
  for (const [seconds, answered, dead = '-', unknown = ''] of phases.map((phase) => phase.split(' '))) {
    meter.caches.replace(answer(answered), now)
    const addresses = { failing: new Map([[dead, DEAD]]), unknown: [...unknown], kept: new Set() }
    for (const end = now + seconds * 1000; now < end; now += 2000)
      lost = meter.step(addresses, { now, elapsedMs: 2000 })
  }
  return { isFiring: meter.timer?.isFiring === true, lost }
}

test.each([
  ['alone', [], false],
  ['eight minutes after another', ['180 b a', '300 a'], true],
  ['eleven minutes after another', ['300 b a', '360 a'], false],
  ['after a restart under a drain', ['40 b', '10 b a', '300 a'], false],
])('a failover with a long TTL pages only as a relapse: %s', (_, before, isFiring) => {
  expect(play('2 a', ...before, '150 b a').isFiring).toBe(isFiring)
})

test('a page stays open while its machine has no results, and ends when that passes', () => {
  expect(play('200 ab a', '600 ab - a').isFiring).toBe(true)
  expect(play('200 ab a', '600 ab').isFiring).toBe(false)
})

test('an address without results does not count as working', () => {
  expect(play('2 abc a c').lost.get('a')).toBeCloseTo(0.5)
  expect(play('2 abc a bc').lost).toBeUndefined()
})
