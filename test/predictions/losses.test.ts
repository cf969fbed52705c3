import { judgeGuarantees } from './judge-guarantees.ts'
import { judgeLoad } from './judge-load.ts'
import { judgeLosses } from './judge-losses.ts'
import { RandomConfigurations, seedsOf } from './random-configurations.ts'
import { JUDGED, runJudge } from './run-judge.ts'

const configurations = new RandomConfigurations()
afterAll(() => configurations.remove())

test.each(seedsOf(14))(
  'a proven guarantee holds through losses, and a counterexample is seen on the wire (seed %i)',
  (seed) => runJudge(configurations, seed, judgeGuarantees),
)

test.each(seedsOf(12))(
  'status, drills, previews and check agree with the wire on the loss of each site (seed %i)',
  (seed) => runJudge(configurations, seed, judgeLosses),
)

test.each(seedsOf(8))(
  'no site is over its limit at a proven load, and status raises no false alarm (seed %i)',
  (seed) => runJudge(configurations, seed, judgeLoad),
)

// A few new seeds can miss a judge by chance.
const withFixedSeeds = process.env.FUZZ_SEED === undefined ? test : test.skip
withFixedSeeds('the fixed seeds give each judge something to compare', () => {
  expect(Object.keys(JUDGED).filter((kind) => JUDGED[kind] === 0)).toEqual([])
})
