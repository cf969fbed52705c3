import { PromiseCoverage } from '../../coverage.ts'
import { SHARE_FIGURES } from '../../figures/shares.ts'
import { play } from '../../play.ts'
import { RandomStream } from '../../random-stream.ts'
import { drawQuiet, QUIET_PLOTS } from './draw-scene.ts'
import { observe, shareFleet, shareHistory, withScenes } from './histories.ts'
import { judgeShares, tellsOfErrors } from './judge-shares.ts'
import { FAILS_AT } from './scene.ts'
import { DEAD, erring, SCENES, withStandby } from './written.ts'

// These histories are long, and the full run gives them a low priority.
jest.setTimeout(900_000)

test('the true share follows caches, weights and shuffled answers, and ignores a bad vantage', async () => {
  const history = shareFleet(1, 120_000)
  const [cached, weighted, shuffled, misjudged] = [
    { ...withStandby(DEAD), ttlSeconds: 100 },
    { ...withStandby({ ...DEAD, override: 'up', weight: 3 }), policy: ['weighted'] },
    { ...withStandby({ ...erring(0.2), override: 'up', weight: 9 }, {}), policy: ['failover', 'all'] },
    withStandby({ failure: { effect: 'errors', share: 1, from: 'ams' } }),
  ].map((scene) => observe(history, scene).users)
  expect((await play(history)).breach).toBeUndefined()
  const between = (users, from, to) => users.failedShare(FAILS_AT + 1000 * from, FAILS_AT + 1000 * to)
  expect([between(cached, -30, -1), between(cached, 0, 1), between(cached, 110, 120)]).toEqual([0, 1, 0])
  expect(Math.abs(between(cached, 5, 105) - 0.5)).toBeLessThan(0.1)
  expect(Math.abs(between(weighted, 0, 119) - 0.75)).toBeLessThan(0.1)
  expect(between(shuffled, 0, 119)).toBeCloseTo(0.1)
  expect(between(misjudged, 0, 119)).toBe(0)
})

test.each([
  ['three servers', 0],
  ['two servers and an agent', 1],
  ['one server and two agents', 2],
])('with %s, each written scene that keeps failing 12 percent is paged', async (_, agents) => {
  const history = shareFleet(1, 900_000, agents)
  // With the check of init, the clients would leave most of these machines.
  const services = Object.entries(SCENES).map(([title, scene]) => ({
    title,
    ...observe(history, { ...scene, check: 'noting' }),
  }))
  judgeShares(history, services)
  const notices = []
  history.preparations.push(({ outside }) => Object.assign(outside, { onNotice: ({ body }) => notices.push(body) }))
  expect((await play(history)).breach).toBeUndefined()
  const failing = services.filter(({ users }) => users.failedShare(FAILS_AT, history.endMs) >= 0.12)
  const untold = failing.filter(({ name }) => !notices.some((notice) => tellsOfErrors(notice, name)))
  expect(failing.length).toBeGreaterThanOrEqual(9)
  expect(untold.map(({ title }) => title)).toEqual([])
})

test('failovers, rolling restarts, a bad vantage and all_while_any_up give no page of A9, with a long TTL', async () => {
  const draw = new RandomStream(1)
  const scenes = Object.keys(QUIET_PLOTS).flatMap((plot) =>
    ['init', 'plain', 'slow'].map((check) => drawQuiet(draw, plot, check, 300)),
  )
  expect((await play(withScenes(shareFleet(1, 600_000), scenes))).breach).toBeUndefined()
})

test('a drawn history keeps A9', async () => {
  const coverage = new PromiseCoverage()
  expect((await play(shareHistory(3), undefined, coverage)).breach).toBeUndefined()
  expect(coverage.judged('A9 page')).toBeGreaterThan(0)
})

test('the figures time the pages of each service', async () => {
  const lines = SHARE_FIGURES.paged(1, 300_000)
  await lines.next()
  expect((await lines.next()).value).toMatch(/truly (29|30)\.\d %.*paged, median \d+ s; \d+ paged, median \d+ s$/)
})
