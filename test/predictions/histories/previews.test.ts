import { RandomConfigurations, seedsOf } from '../random-configurations.ts'
import { SITE_NAMES } from '../world.ts'
import { judgeBookings, judgePreviews, SEEN } from './judge-previews.ts'
import { playHistory, withHistory } from './play-history.ts'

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

/** Drains of every share and scope meet at the two sites of `api`, beside dead sites and a booking of next week. */
function drawCombination(history, draw) {
  const { pools } = history.fleet.settings.services.api
  const site = draw.pick([...Object.keys(pools), ...Object.keys(pools), ...SITE_NAMES])
  const kind = draw.pick(['drain', 'drain', 'drain', 'drain', 'drain', 'drain', 'undrain', 'booking', 'outage'])
  if (kind === 'outage') return history.drawEvent(draw, ['outage', 'blackout', 'recovery', 'drain'])
  if (kind === 'undrain') return history.drawEvent(draw, ['undrain', 'drain'])
  const target = draw.pick([`site:${site}`, `${site in pools && draw.chance(0.7) ? 'api' : 'web'}/${site}`])
  const request = { target, action: 'drain', reason: kind }
  if (kind === 'booking')
    return { kind, request: { ...request, from: new Date(history.nowMs + 7 * 86_400_000).toISOString(), for: '4h' } }
  const share = draw.chance(0.5) && { share: draw.pick([0.1, 0.25, 0.5, 0.9]) }
  return { kind, request: { ...request, ...share, ...(draw.chance(0.4) && { for: draw.pick(['40s', '30m']) }) } }
}

test.each(seedsOf(10))('previews tell each harm, and no other, when drains of all kinds meet (seed %i)', (seed) =>
  withHistory(configurations, seed, async (history, draw) => {
    history.judge = judgePreviews(history)
    for (let left = 14; left > 0; left--) await history.play(drawCombination(history, draw))
  }),
)

// A few new seeds can miss a case by chance.
const withFixedSeeds = process.env.FUZZ_SEED === undefined ? test : test.skip
withFixedSeeds('the fixed seeds show the judge of previews each of its cases', () => {
  expect(Object.keys(SEEN).filter((kind) => SEEN[kind] === 0)).toEqual([])
})
