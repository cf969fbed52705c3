import { RandomConfigurations, seedsOf } from '../random-configurations.ts'
import { judgeReports, SEEN } from './judge-reports.ts'
import { playHistory } from './play-history.ts'

const configurations = new RandomConfigurations()
afterAll(() => configurations.remove())

test.each(seedsOf(4))('Now, the Timeline and the reports say what clients got among drains (seed %i)', (seed) =>
  playHistory(configurations, seed, judgeReports, { events: 8 }),
)

test.each(seedsOf(5))('the same holds for outages that overlap, repeat or are shorter than the TTL (seed %i)', (seed) =>
  playHistory(configurations, seed, judgeReports, { events: 7, kinds: ['outage', 'outage', 'blip', 'blip', 'repair'] }),
)

// A few new seeds can miss a case by chance.
const withFixedSeeds = process.env.FUZZ_SEED === undefined ? test : test.skip
withFixedSeeds('the fixed seeds show the judge of reports each of its cases', () => {
  expect(Object.keys(SEEN).filter((kind) => SEEN[kind] === 0)).toEqual([])
})
