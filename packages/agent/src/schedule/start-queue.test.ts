import { SILENT, watchSites } from '../testing/watched-site.ts'
import { RealIntervals } from './real-intervals.ts'
import { StartQueue } from './start-queue.ts'

function open() {
  const world = { isCongested: false, started: [], turn: () => undefined }
  const queue = new StartQueue({ after: (_ms, turn) => Object.assign(world, { turn }) }, () => world.isCongested)
  const add = (lane, count) => {
    for (let i = 0; i < count; i++) queue.add(() => world.started.push(lane), lane)
  }
  const take = () => {
    const started = world.started.splice(0)
    return ['urgent', 'cheap', 'costly'].map((lane) => started.filter((taken) => taken === lane).length)
  }
  return Object.assign(world, { queue, add, take })
}

test('a turn starts 32 probes, most of them urgent, and no kind starves', () => {
  const world = open()
  for (const lane of ['cheap', 'costly', 'urgent']) world.add(lane, 100)
  expect(world.take()).toEqual([0, 32, 0])
  world.turn()
  expect(world.take()).toEqual([24, 4, 4])
})

test('only routine probes with a handshake wait while handshakes are congested', () => {
  const world = Object.assign(open(), { isCongested: true })
  for (const lane of ['costly', 'cheap', 'urgent']) world.add(lane, 2)
  expect([world.take(), world.queue.isBehind]).toEqual([[2, 2, 0], true])
  world.isCongested = false
  world.queue.admit()
  expect([world.take(), world.queue.isBehind]).toEqual([[0, 0, 2], false])
})

test('a long line of handshakes is behind also between two congestions, and a short one is not', () => {
  const world = open()
  world.add('costly', 40)
  expect(world.queue.isBehind).toBe(false)
  world.add('costly', 500)
  expect(world.queue.isBehind).toBe(true)
})

test('the check that is furthest behind is reported with its real interval, until it has caught up', () => {
  const intervals = new RealIntervals(0)
  for (const [name, gapMs] of [
    ['api', 7000],
    ['web', 15_000],
    ['web', 21_000],
  ])
    intervals.add({ name, intervalMs: 5000 }, gapMs)
  expect(intervals.behindAt(15_000)).toEqual({ check: 'web', intervalMs: 5000, realIntervalMs: 18_000, lacks: 'cpu' })
  intervals.add({ name: 'web', intervalMs: 5000 }, 6000)
  expect([intervals.behindAt(20_000)?.check, intervals.behindAt(30_000)]).toEqual(['web', undefined])
})

test.each([
  ['too few descriptors', 3000, {}, { descriptors: 0 }, 'descriptors'],
  ['--max-running', 30, {}, { maxRunning: 5 }, undefined],
  ['max_rate', 30, { maxRate: 2 }, {}, undefined],
])(
  'probes that are late because of %s count as falling behind only if nobody has asked for that',
  async (_, size, timing, options, lacks) => {
    const world = await watchSites(
      [size],
      { downAfterMs: undefined, fastIntervalMs: undefined, keepConnectionMs: undefined, ...timing },
      options,
    )
    world.origin = () => ({ ...SILENT, outcome: 'success' })
    world.prober.stats()
    await world.pass(30_000)
    const { behind, skipped } = world.prober.stats()
    expect([behind?.lacks, skipped.too_many_running + skipped.max_rate > 0]).toEqual([lacks, true])
  },
)

test("owners take turns, whatever their lanes, and one's congestion holds no other", () => {
  const started = []
  let hasRoom = false
  const queue = new StartQueue(
    { after() {} },
    (owner) => owner === 'mail',
    () => hasRoom,
  )
  for (const [owner, lane] of [
    ['mail', 'costly'],
    ['shop', 'urgent'],
    [undefined, 'costly'],
  ])
    for (let i = 0; i < 100; i++) queue.add(() => started.push(owner), lane, owner)
  hasRoom = true
  queue.admit()
  expect(started).toEqual(Array(16).fill(['shop', undefined]).flat())
})

test('a team that is far behind does not hide that the platform is behind', () => {
  const intervals = new RealIntervals(0)
  intervals.add({ name: 'web', intervalMs: 1000 }, 10_000, 'shop')
  intervals.add({ name: 'web', intervalMs: 1000 }, 2000)
  expect(intervals.behindAt(15_000)).toEqual({ check: 'web', intervalMs: 1000, realIntervalMs: 2000, lacks: 'cpu' })
})
