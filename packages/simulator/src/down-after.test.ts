import { countFalseVerdicts } from './false-verdicts.ts'
import { beginHistory, faultStep, WARM_MS } from './history.ts'
import { addressAt, layoutOf } from './layout.ts'
import { play } from './play.ts'
import { INIT_CHECK } from './subjects/services/static-services.ts'
import { ask } from './world/user.ts'

/** Seconds from a fault until ns2 no longer answers with Amsterdam; undefined if it always does. */
async function secondsUntilLeft(seed, fault, { forMs = undefined } = {}) {
  const plain = layoutOf(['ams', 'ord'], { agents: ['nrt'], isSigned: false })
  const layout = { ...plain, hasDownAfter: true }
  const history = beginHistory(seed, layout, 0)
  const pools = Object.fromEntries(layout.sites.map((site) => [site, [1, 2].map((i) => addressAt(layout, site, 0, i))]))
  history.settings.checks.init = INIT_CHECK
  history.settings.services.web = { policy: { failover: ['ams', 'ord'] }, checks: ['init'], pools }
  history.settings.zone.steer.web = 'web'
  const atMs = 2 * WARM_MS + seed * 1000
  history.steps.push(faultStep(fault, atMs, forMs))
  let seconds: number | undefined
  history.judges.push((world) => {
    const { now } = world.timeline
    if (now >= atMs && !ask(world, world.server('ns2'), 'web').addresses.some((address) => pools.ams.includes(address)))
      seconds ??= (now - atMs) / 1000
  })
  expect((await play({ ...history, endMs: atMs + 15_000 })).breach).toBeUndefined()
  return seconds
}

/** Without `down_after` it takes 8 to 14 s. Packets take up to 120 ms here. */
const SEEDS = [0, 2, 4]

test.each(['dead', 'burn'])(
  'a site is left within 7 s after the fault %s, at any time of the interval',
  async (kind) => {
    for (const seed of SEEDS) expect(await secondsUntilLeft(seed, { kind, at: 'ams' })).toBeLessThanOrEqual(7)
  },
)

test('neither a silence of one second nor a lying place moves anybody', async () => {
  for (const seed of SEEDS) {
    expect(await secondsUntilLeft(seed, { kind: 'dead', at: 'ams' }, { forMs: 1000 })).toBeUndefined()
    expect(await secondsUntilLeft(seed, { kind: 'liar', at: 'agent1' })).toBeUndefined()
  }
})

test('a network that loses 2 % of its packets causes no verdict and few extra probes', async () => {
  const trial = { loss: 0.02, endpoints: 4, forMs: 300_000 }
  const without = await countFalseVerdicts(trial, false)
  const withKey = await countFalseVerdicts(trial, true)
  expect(withKey.verdicts).toBe(0)
  expect(withKey.probes / without.probes).toBeLessThan(1.5)
})
