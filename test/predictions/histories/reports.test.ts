import { RandomConfigurations, seedsOf } from '../random-configurations.ts'
import { SITE_NAMES } from '../world.ts'
import { judgeReports, SEEN } from './judge-reports.ts'
import { playHistory, withHistory } from './play-history.ts'

const configurations = new RandomConfigurations()
afterAll(() => configurations.remove())

test.each(seedsOf(4))('Now, the Timeline and the reports say what clients got among drains (seed %i)', (seed) =>
  playHistory(configurations, seed, judgeReports, { events: 8 }),
)

test.each(seedsOf(5))('the same holds for outages that overlap, repeat or are shorter than the TTL (seed %i)', (seed) =>
  playHistory(configurations, seed, judgeReports, { events: 7, kinds: ['outage', 'outage', 'blip', 'blip', 'repair'] }),
)

test.each(seedsOf(3))('the same holds when all sites die together, also during drains (seed %i)', (seed) =>
  playHistory(configurations, seed, judgeReports, {
    events: 6,
    kinds: ['blackout', 'recovery', 'outage', 'drain', 'partial'],
  }),
)

/** Each scene gets the two sites of api, in the order of its policy. */
const SCENES = {
  async 'the last site dies just after the first'(history, [first, last]) {
    history.kill(first)
    await history.wait(12_000)
    await history.play({ kind: 'outage', site: last })
  },
  async 'the last site dies after caches have lost the first'(history, [first, last]) {
    history.kill(first)
    await history.wait(85_000)
    await history.play({ kind: 'outage', site: last })
  },
  'all sites die together': (history) => history.play({ kind: 'blackout', sites: SITE_NAMES }),
  async 'a site dies while the other is drained'(history, [first, last]) {
    await history.play({ kind: 'drain', request: { target: `site:${first}`, action: 'drain', reason: 'work' } })
    await history.play({ kind: 'outage', site: last })
  },
  async 'a site dies while it is drained in part'(history, [first]) {
    await history.play({
      kind: 'partial',
      request: { target: `site:${first}`, action: 'drain', reason: 'work', share: 0.5 },
    })
    await history.play({ kind: 'outage', site: first })
  },
}

describe.each(Object.keys(SCENES))('when %s', (scene) => {
  test.each(seedsOf(1))('people are told what clients got (seed %i)', (seed) =>
    withHistory(configurations, seed, async (history) => {
      history.judge = judgeReports(history)
      await history.wait(10_000)
      await SCENES[scene](history, history.fleet.settings.services.api.policy.failover)
      await history.wait(25_000)
      await history.finish()
    }),
  )
})

// A few new seeds can miss a case by chance.
const withFixedSeeds = process.env.FUZZ_SEED === undefined ? test : test.skip
withFixedSeeds('the fixed seeds show the judge of reports each of its cases', () => {
  expect(Object.keys(SEEN).filter((kind) => SEEN[kind] === 0)).toEqual([])
})
