import { allChecksRule, markUnready, TargetState } from '@windrose/health'
import fc from 'fast-check'
import { ProbeResults } from './probe-results.ts'

const REPORTED = {
  up: [TargetState.up],
  down: [TargetState.down],
  failing: [TargetState.failing],
  recovering: [TargetState.down, { isRecovering: true }],
  never: [TargetState.none, { hasFailed: true }],
  blind: [TargetState.none, {}],
}
const CHECKS = [{ intervalMs: 3_600_000 }, { intervalMs: 5000 }]

/** `a:up,down b:up,up`: each report has a vantage, and a result for each target. The only endpoint has the first `checks` of them. */
function resultsOf(
  text,
  { change = (rule) => rule, isOnTrial = false, vantages = [], named = undefined, family = 'ipv4', checks = 2 } = {},
) {
  const reports = text.split(' ').map((word) => {
    const [vantage, ...words] = word.split(/[:,]/)
    const states = Uint8Array.from(words, (word) => REPORTED[word][0])
    return { vantage, states, details: (i) => REPORTED[words[i]][1] }
  })
  const counting = [...reports[0].states.keys()].slice(0, checks)
  const rule = change(allChecksRule(counting.map((target) => ({ target }))))
  const endpoints = [{ rule, counting, positions: new Map(counting.entries()) }]
  const index = {
    endpoints,
    targets: CHECKS.map((check) => ({
      family,
      address: family === 'ipv4' ? '192.0.2.1' : '2001:db8::1',
      check: named ? { ...check, vantages: named } : check,
    })),
    table: { health: { vantages } },
  }
  return new ProbeResults(index, reports, () => isOnTrial)
}

const FAILS = { check: CHECKS[0], wasReached: true }
const UNREACHED = { ...FAILS, wasReached: false }

test.each([
  ['a:up b:up', 'passes', true],
  ['a:up b:up c:down', 'passes', true],
  ['a:up b:down', FAILS, false],
  ['a:up b:failing', FAILS, false],
  ['a:up b:recovering', 'passes', false],
  ['a:up b:never c:never', 'passes', true],
  ['a:down b:never c:never', FAILS, false],
  ['a:never b:blind', UNREACHED, false],
  ['a:blind', 'unknown', false],
  ['a:up a:up a:up b:down', FAILS, false],
  ['a:down a:down b:up c:up', 'passes', true],
])('the reports %s give the result %j', (text, result, isSound) => {
  expect([resultsOf(text).of(0, 0), resultsOf(text).isSound(0)]).toEqual([result, isSound])
})

test.each([
  ['a:down b:up c:up', FAILS],
  ['a:never b:up c:up', UNREACHED],
  ['a:up b:down c:down', 'passes'],
  ['a:blind b:down', FAILS],
  ['b:down', FAILS],
])('the clients of a view go by its vantage, if that has a result: %s', (text, result) => {
  const results = resultsOf(text, { vantages: ['a'] })
  expect([results.of(0, 1), results.isSound(0)]).toEqual([result, false])
})

test.each([
  ['a:up b:never c:never', { named: 'all' }, FAILS, false],
  ['a:up b:up c:never', { named: 'all' }, 'passes', true],
  ['a:never b:never', { named: 'all' }, UNREACHED, false],
  ['a:up b:never c:never', { named: 'all', family: 'ipv6' }, 'passes', false],
  ['a:up b:up c:down d:never', { named: 'all', family: 'ipv6' }, 'passes', false],
  ['a:up b:up c:never', { named: 'all', family: 'ipv6' }, 'passes', true],
  ['a:up b:down c:down', { named: ['a'] }, 'passes', true],
  ['a:never b:up c:up', { named: ['a'] }, UNREACHED, false],
])('only named vantages count, and from their first probe: %s with %j', (text, options, result, isSound) => {
  const results = resultsOf(text, options)
  expect([results.of(0, 0), results.isSound(0)]).toMatchObject([result, isSound])
})

test('an endpoint that is sound passes in every view, with any details and any states of other targets', async () => {
  const words = Object.keys(REPORTED)
  const report = fc.record({
    vantage: fc.constantFrom(...'abcd'),
    own: fc.constantFrom('up', 'up', 'up', 'up', ...words),
    other: fc.constantFrom('never', 'never', 'up'),
    pick: fc.nat(),
  })
  const options = fc.record({
    vantages: fc.subarray(['a', 'b']),
    named: fc.constantFrom(undefined, 'all', ['a', 'c', 'd']),
    family: fc.constantFrom('ipv4', 'ipv6'),
    checks: fc.constant(1),
  })
  const formatLater = ({ vantage, own, pick }) => {
    const alike = words.filter((word) => REPORTED[word][0] === REPORTED[own][0])
    return `${vantage}:${alike[pick % alike.length]},${words[pick % 5]}`
  }
  await fc.assert(
    fc.property(fc.array(report, { minLength: 1, maxLength: 8 }), options, (reports, settings) => {
      const first = reports.map(({ vantage, own, other }) => `${vantage}:${own},${other}`)
      fc.pre(resultsOf(first.join(' '), settings).isSound(0))
      const later = resultsOf(reports.map(formatLater).join(' '), settings)
      for (let view = 0; view <= settings.vantages.length; view++) expect(later.of(0, view)).toBe('passes')
    }),
    { numRuns: 1000 },
  )
})

test('a failure is timed by the quickest checks that are enough to show it', () => {
  expect(resultsOf('a:down,down').of(0, 0).check).toBe(CHECKS[1])
  expect(resultsOf('a:down,up').of(0, 0).check).toBe(CHECKS[0])
  const change = (rule) => ({ ...rule, word: 'any', least: 1 })
  expect(resultsOf('a:down,down', { change }).of(0, 0).check).toBe(CHECKS[0])
  expect(resultsOf('a:down,up', { change }).of(0, 0)).toBe('passes')
})

test('neither a check on trial nor the report of a source makes an address fail', () => {
  expect(resultsOf('a:down', { isOnTrial: true }).of(0, 0)).toBe('unknown')
  expect(resultsOf('a:up', { change: (rule) => markUnready(rule, 'not ready') }).of(0, 0)).toBe('passes')
})
