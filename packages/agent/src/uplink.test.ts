import { readLoss, Uplink } from './uplink.ts'

const queriesOf = (text, controls = 1) =>
  [...text].map((mark, i) => ({ control: `c${i % controls}`, isAnswered: mark === '+' }))

test.each([
  ['+++++++++', 1, 'clean'],
  ['++++-++++', 1, 'clean'],
  ['+-++-++-+', 3, 'clean'],
  ['+-++-++-+', 1, 'share'],
  ['-+++++-++', 3, 'clean'],
  ['-+++-+++-', 3, 'share'],
  ['---+-----', 1, 'share'],
  ['+++------', 1, 'edge'],
  ['----+++++', 1, 'edge'],
  ['---------', 3, 'silent'],
])('the answers %s of %d control servers are read as "%s"', (text, controls, loss) => {
  expect(readLoss(queriesOf(text, controls))).toBe(loss)
})

const targetAt = (site) => ({ id: site, site, check: { timeoutMs: 2500 } })
const TIMEOUT = { outcome: 'failure', durationMs: 2500 }
const ERROR = { outcome: 'failure', durationMs: 30 }

function setUp(answers, { controls = ['c'], lostMs = () => 0 } = {}) {
  const world = { now: 0, answers, queries: 0, lossy: 0 }
  const uplink = new Uplink({
    clock: { monotonicMs: () => world.now, after: (_, run) => run() },
    vantage: 'ams',
    listControls: () => controls,
    askControl: async () => world.answers[world.queries++ % 7] === '+',
    lostMs,
    onLossy: () => world.lossy++,
  })
  const settle = () => new Promise(setImmediate)
  const fail = (site, result) => {
    uplink.seeResult(targetAt(site), result)
    return uplink.weighSample(targetAt(site), 'failed')
  }
  const poll = async () => {
    world.now += 10_000
    uplink.poll()
    await settle()
  }
  return { world, uplink, settle, fail, poll }
}

test('behind a lossy uplink, timeouts of other sites do not count, but errors and the own site do', async () => {
  const { world, uplink, settle, fail } = setUp('+-+--++')
  fail('ord', TIMEOUT)
  await settle()
  expect([uplink.isLossy, world.lossy]).toEqual([true, 1])
  expect([fail('ord', TIMEOUT), uplink.silenceMs(targetAt('ord'))]).toEqual([false, 20_000])
  expect(uplink.weighSample(targetAt('ord'), 'stalled')).toBe(false)
  expect([fail('ord', ERROR), uplink.silenceMs(targetAt('ord'))]).toEqual([true, 0])
  expect([fail('ams', TIMEOUT), uplink.silenceMs(targetAt('ams'))]).toEqual([true, 0])
})

test('behind an uplink that loses most packets, silence must last longer', async () => {
  const { uplink, settle, fail } = setUp('--+--+-')
  fail('ord', TIMEOUT)
  await settle()
  expect(uplink.silenceMs(targetAt('ord'))).toBe(120_000)
})

test('errors, and timeouts of the own site, cause no query', async () => {
  const { world, uplink, settle, fail } = setUp('+-+--++')
  fail('ord', ERROR)
  uplink.suspect(targetAt('ord'))
  fail('ams', TIMEOUT)
  await settle()
  expect(world.queries).toBe(0)
})

test.each([
  ['the control servers answer', '+++++++++', {}],
  ['they are all silent', '---------', {}],
  ['there are none', '+-+--++', { controls: [] }],
  ['the process was paused during the test', '+-+--++', { lostMs: jest.fn(() => 900).mockReturnValueOnce(0) }],
])('timeouts count if %s', async (_, answers, options) => {
  const { uplink, settle, fail } = setUp(answers, options)
  fail('ord', TIMEOUT)
  await settle()
  expect([fail('ord', TIMEOUT), uplink.silenceMs(targetAt('ord'))]).toEqual([true, 0])
})

test('two sites without any loss prove the uplink good, since one may be the own', async () => {
  const { uplink, settle, fail } = setUp('+-+--++')
  fail('ord', TIMEOUT)
  await settle()
  for (let i = 0; i < 20; i++) uplink.weighSample(targetAt('sin'), 'passed')
  expect(uplink.isLossy).toBe(true)
  for (let i = 0; i < 20; i++) uplink.weighSample(targetAt('ams'), 'passed')
  expect([uplink.isLossy, fail('ord', TIMEOUT)]).toEqual([false, true])
})

test.each([
  ['answer again', (world) => (world.answers = '+++++++')],
  ['fall silent', (world) => (world.answers = '-------')],
  ['are removed', (_, controls) => controls.pop()],
])('the loss is over a minute after the control servers %s', async (_, change) => {
  const controls = ['c']
  const { world, uplink, settle, fail, poll } = setUp('+-+--++', { controls })
  fail('ord', TIMEOUT)
  await settle()
  for (let i = 0; i < 10; i++) await poll()
  change(world, controls)
  const seen = []
  for (let i = 0; i < 6; i++) {
    await poll()
    seen.push(uplink.isLossy)
  }
  expect(seen).toEqual([true, true, true, true, true, false])
})

test('a site that keeps timing out costs one test in ten seconds', async () => {
  const { world, settle, fail } = setUp('+++++++++')
  for (; world.now < 600_000; world.now += 500) {
    fail('ord', TIMEOUT)
    await settle()
  }
  expect(world.queries / 7).toBeLessThanOrEqual(65)
})
