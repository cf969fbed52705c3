import { RandomConfigurations, seedsOf } from '../random-configurations.ts'
import { judgeExplanations, SEEN } from './judge-explanations.ts'
import { playHistory } from './play-history.ts'

const configurations = new RandomConfigurations()
afterAll(() => configurations.remove())

test.each(seedsOf(6))('an explanation says what a client and a country get, as the answers do (seed %i)', (seed) =>
  playHistory(configurations, seed, judgeExplanations),
)

test.each(seedsOf(2))('an explanation marks a dead answer while one site fails after the other (seed %i)', (seed) =>
  playHistory(configurations, seed, judgeExplanations, { events: 4, kinds: ['outage'] }),
)

// A few new seeds can miss a case by chance.
const withFixedSeeds = process.env.FUZZ_SEED === undefined ? test : test.skip
withFixedSeeds('the fixed seeds show the judge of explanations each of its cases', () => {
  expect(Object.keys(SEEN).filter((kind) => SEEN[kind] === 0)).toEqual([])
})
