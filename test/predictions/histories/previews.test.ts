import { RandomConfigurations, seedsOf } from '../random-configurations.ts'
import { judgeBookings, judgePreviews, SEEN } from './judge-previews.ts'
import { playHistory } from './play-history.ts'

const configurations = new RandomConfigurations()
afterAll(() => configurations.remove())

test.each(seedsOf(8))('the preview of a drain says who moves and who stays, as the answers do (seed %i)', (seed) =>
  playHistory(configurations, seed, judgePreviews, { events: 10 }),
)

test.each(seedsOf(6))('the preview of a drain beside other drains says where the last clients go (seed %i)', (seed) =>
  playHistory(configurations, seed, judgePreviews, { events: 6, kinds: ['drain'] }),
)

test.each(seedsOf(5))('bookings that together leave a service without a site say so (seed %i)', (seed) =>
  playHistory(configurations, seed, judgeBookings, { events: 5, kinds: ['booking'], endMs: 200_000 }),
)

// A few new seeds can miss a case by chance.
const withFixedSeeds = process.env.FUZZ_SEED === undefined ? test : test.skip
withFixedSeeds('the fixed seeds show the judge of previews each of its cases', () => {
  expect(Object.keys(SEEN).filter((kind) => SEEN[kind] === 0)).toEqual([])
})
