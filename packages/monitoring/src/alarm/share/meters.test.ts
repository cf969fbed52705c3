import { allChecksRule } from '@windrose/health'
import { AddressMeter } from './address-meter.ts'
import { ClientMeter } from './client-meter.ts'

const CHECK = { type: 'http', intervalMs: 5000, timeoutMs: 3000, fall: 3, jitter: 0.1, downAfterMs: 2000 }
const STEP_MS = 2000
const MINUTE_MS = 60_000
const WEEK_MS = 7 * 86_400_000

/** The only address of a client fails each probe by chance. Returns the mean estimate, and the times at which pages began. */
function play({ share, forMs, vantages = 3, seed = 1, check = CHECK, checks = 1, word = 'all' }) {
  let state = (seed * 7919) % 0x7fff_ffff
  const random = () => {
    state = (state * 48_271) % 0x7fff_ffff
    return state / 0x7fff_ffff
  }
  const targets = Array.from({ length: checks }, (_, id) => ({ id, check }))
  const rule = { ...allChecksRule(targets.map(({ id }) => ({ target: id }))), word, least: word === 'all' ? checks : 1 }
  const counts = targets.map(() => ({ failed: new Map(), isUnreached: false }))
  const results = { index: { targets, endpoints: [{ rule, counting: [...targets.keys()] }] }, of: (i) => counts[i] }
  const dueAt = Array.from({ length: vantages }, (_, i) => (-i * check.intervalMs) / vantages)
  const address = new AddressMeter()
  const client = new ClientMeter({}, { parts: new Map([['a', 1]]), ttlMs: 30_000 })
  const addresses = { failing: new Map(), unknown: [], kept: new Set() }
  const pages = []
  let lostMs = 0
  for (let now = 0; now < forMs; now += STEP_MS) {
    let hasFailure = false
    for (let vantage = 0; vantage < vantages; vantage++) {
      for (; dueAt[vantage] <= now; dueAt[vantage] += check.intervalMs)
        for (const { failed } of counts) failed.set(vantage, random() < share ? 1 : 0)
      hasFailure ||= counts.some(({ failed }) => failed.get(vantage) === 1)
    }
    if (hasFailure) addresses.failing.set('a', address.step(0, undefined, results, STEP_MS))
    else addresses.failing.delete('a')
    const wasFiring = client.timer?.isFiring
    lostMs += STEP_MS * (client.step(addresses, { now, elapsedMs: STEP_MS }).get('a') ?? 0)
    if (client.timer?.isFiring && !wasFiring) pages.push(now)
  }
  return { estimate: lostMs / forMs, pages }
}

const PLAIN = { ...CHECK, intervalMs: 10_000, downAfterMs: undefined }

test.each([
  [1, 'the check of init', CHECK],
  [3, 'the check of init', CHECK],
  [1, 'the default check', PLAIN],
  [3, 'the default check', PLAIN],
])('four weeks of 2 %% noise page nobody, with %i vantages and %s', (vantages, _, check) => {
  expect(play({ share: 0.02, forMs: 4 * WEEK_MS, vantages, check })).toEqual({
    estimate: expect.closeTo(0.02, 2),
    pages: [],
  })
})

test.each([
  [0.3, 3, 3],
  [0.12, 3, 15],
  [0.3, 1, 4],
  [0.12, 1, 20],
])('a share of %d with %i vantages is paged within %i minutes in most runs', (share, vantages, minutes) => {
  const seeds = Array.from({ length: 100 }, (_, i) => i + 1)
  const paged = seeds.filter((seed) => play({ share, vantages, seed, forMs: minutes * MINUTE_MS }).pages.length > 0)
  expect(paged.length).toBeGreaterThan(50)
})

test.each(['all', 'any'])('the failures of three checks do not add up or cancel out under "%s"', (word) => {
  expect(play({ share: 0.2, checks: 3, word, forMs: 600 * MINUTE_MS }).estimate).toBeCloseTo(0.2, 1)
})

test.each([10_000, 30_000])('a steady share of 12 %% seldom ends by chance with an interval of %i ms', (intervalMs) => {
  const { pages } = play({ share: 0.12, check: { ...PLAIN, intervalMs }, forMs: 1440 * MINUTE_MS })
  expect([1, 2, 3, 4, 5]).toContain(pages.length)
})
