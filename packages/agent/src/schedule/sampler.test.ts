import { ERRING, REFUSED, SILENT, WELL, watchSites } from '../testing/watched-site.ts'
import { Sampler } from './sampler.ts'

const CONNECTING = { keepConnectionMs: undefined }
const KEEPING = { renewalsPerSecond: 0.001 }
const percentOf = ({ prober, list }) => prober.detail(list.ids[0]).failedPercent

/** Every fourth probe ends like this, so each follow-up passes. */
async function sicken(world, failure) {
  let count = 0
  world.origin = () => (++count % 4 === 0 ? failure : WELL)
  await world.pass(120_000)
}

test.each([
  ['time out, although a follow-up overtakes each', CONNECTING, {}, SILENT],
  ['get an error', CONNECTING, {}, ERRING],
  ['get an error on a kept connection', {}, KEEPING, ERRING],
  ['time out on a kept connection', {}, KEEPING, SILENT],
])('a target stays up, and is unreliable, if a third of its regular probes %s', async (_, timing, options, failure) => {
  const world = await watchSites([1], timing, options)
  await sicken(world, failure)
  expect([percentOf(world), world.falls]).toEqual([35, 0])
})

test.each([
  ['nothing, if they take it down', 2000, []],
  ['one failure, if they do not', 120_000, [{ points: 100 }]],
])('a minute of refusals counts against a target as %s', async (_, downAfterMs, scores) => {
  const world = await watchSites([1], { ...CONNECTING, downAfterMs })
  world.origin = () => REFUSED
  await world.pass(60_000)
  expect(Object.values(world.prober.memory().scores ?? {})).toMatchObject(scores)
})

test.each([
  ['down_after', {}],
  ['a long down_after', { downAfterMs: 120_000 }],
  ['neither down_after nor fast_interval', { downAfterMs: undefined, fastIntervalMs: undefined }],
])('with %s, a silence of a minute counts as one failure', async (_, timing) => {
  const world = await watchSites([1], { ...CONNECTING, ...timing })
  world.origin = () => SILENT
  await world.pass(60_000)
  expect(Object.values(world.prober.memory().scores)).toMatchObject([{ points: 100 }])
  world.origin = () => WELL
  await world.pass(80_000)
  expect(percentOf(world)).toBeUndefined()
})

test.each([
  ['lose their first SYN', { connectMs: 1005 }, 1],
  ['only wait for a slow response', { connects: true }, undefined],
])('the score of a target if a third of its probes pass, but %s', async (_, course, percent) => {
  const world = await watchSites([1], CONNECTING)
  await sicken(world, { outcome: 'success', afterMs: 1010, ...course })
  expect(percentOf(world)).toBe(percent)
})

test('a link that is always slow does not stall', () => {
  const sampler = new Sampler()
  const samples = [1200, 1300, 2200].map((connectMs) => sampler.take({ outcome: 'success' }, { connectMs }, 0))
  expect(samples).toEqual(['passed', 'passed', 'stalled'])
})

test('a firewall that drops idle connections leaves a target clean', async () => {
  const world = await watchSites([1], {}, KEEPING)
  world.origin = (_, isKept) => (isKept ? SILENT : WELL)
  await world.pass(300_000)
  expect(percentOf(world)).toBeUndefined()
})

test.each([
  ['an origin closes a kept connection', { outcome: 'failure', kind: 'closed' }],
  ['the prober itself fails', { outcome: 'inconclusive' }],
])('it is no sample if %s', (_, result) => {
  const sampler = new Sampler()
  expect([
    sampler.take({ outcome: 'success' }, { kept: 'open' }, 0),
    sampler.take(result, { kept: 'lost' }, 0),
  ]).toEqual(['passed', undefined])
})

test('a score outlives a restart, but not its target', async () => {
  const before = await watchSites([1], CONNECTING)
  await sicken(before, ERRING)
  const after = await watchSites([1], CONNECTING, { memory: JSON.parse(JSON.stringify(before.prober.memory())) })
  expect(percentOf(after)).toBe(percentOf(before))
  after.prober.setTargets([], [])
  expect(after.prober.memory().scores).toBeUndefined()
})
