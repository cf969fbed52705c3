import { healthOf, isShownFlapping } from '@windrose/steering'
import { EPOCH, TestServer } from '../testing/fleet.ts'

const DRAIN = {
  id: 'deploy',
  target: { kind: 'site', site: 'fra' },
  action: 'drain',
  reason: '',
  author: 'ci',
  createdAt: EPOCH,
}

test.each([
  ['the primary fails', 'down up up', 'iad', ['fra']],
  ['an idle standby restarts', 'up down up, up up down', 'fra', []],
  ['all sites fail, the primary last, and it returns first', 'up down down, down down down, up down down', 'fra', []],
  [
    'that happens twice',
    'up down down, down down down, up down down, up up up, up down down, down down down, up down down',
    'fra',
    [],
  ],
  ['all sites fail, and a standby returns first', 'down down down, down up down, down up down', 'iad', ['fra']],
  ['the last standby fails for a moment while it serves', 'down down up, up up up, up up down', 'sin', ['fra', 'iad']],
  ['the primary restarts under a drain', 'drain, down up up, up up up, undrain', 'fra', []],
  ['a drain ends just before the primary is up', 'drain, down up up, undrain', 'fra', []],
  ['the primary still fails after its drain', 'drain, down up up, undrain, down up up, down up up', 'iad', ['fra']],
  ['the primary fails before a drain', 'down up up, drain, up up up, undrain', 'iad', ['fra']],
])('manual failback follows who serves if %s', async (_, rounds, serving, held) => {
  const server = new TestServer('ns1', [], { sites: ['fra', 'iad', 'sin'], manualFailback: true })
  for (const round of ['up up up', ...rounds.split(', '), 'up up up']) {
    if (round === 'drain') await server.fleet.override(DRAIN)
    else if (round === 'undrain') await server.fleet.clear({ id: DRAIN.id, by: 'ci', at: EPOCH })
    else server.see(...round.split(' '))
    await server.pass(2)
  }
  for (let seconds = 0; seconds < 20; seconds += 2) {
    expect(server.answeredSite()).toBe(serving)
    await server.pass(2)
  }
  expect(server.fleet.overrides.inForce.map(({ target }) => target.site).sort()).toEqual(held)
})

test('a pool whose own tier takes its clients is not held, but damped if it keeps failing', async () => {
  const server = new TestServer('ns1', [], { sites: ['fra', 'iad', 'sin'], tiers: [[0, 1], [2]], manualFailback: true })
  for (const fra of ['up', 'down', 'up', 'down', 'up']) {
    server.see(fra, 'up', 'up')
    await server.pass(2)
  }
  expect([server.answeredSite(), server.fleet.overrides.inForce]).toEqual(['iad', []])
})

test('a pool that restarts under drains again and again does not flap', async () => {
  const server = new TestServer('ns1', [], { sites: ['fra', 'iad'] })
  for (let i = 0; i < 5; i++) {
    await server.fleet.override({ ...DRAIN, id: `deploy-${i}` })
    for (const fra of ['up', 'down', 'up']) {
      server.see(fra, 'up')
      await server.pass(2)
    }
    await server.fleet.clear({ id: `deploy-${i}`, by: 'ci', at: EPOCH })
    expect(isShownFlapping(healthOf(server.fleet.endpointIndex.table.health, 0))).toBe(false)
  }
})
