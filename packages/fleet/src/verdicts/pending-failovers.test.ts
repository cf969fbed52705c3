import { decide, UNPLACED } from '@windrose/steering'
import { EPOCH, TCP, TestServer } from '../testing/fleet.ts'

/** A round of probes takes 6 s. */
const CHECK = { ...TCP, intervalMs: 5000, timeoutMs: 1000 }
const SETTINGS = { sites: ['fra', 'iad', 'sin'], check: CHECK, manualFailback: true }

async function open(settings = {}) {
  const server = new TestServer('ns1', [], { ...SETTINGS, ...settings })
  await play(server, 'up up up 20')
  return server
}

/** Plays rounds such as `down up up 4`, which lasts 4 s. Returns the sites that clients get, one after the other. */
async function play(server, rounds) {
  const sites = []
  for (const words of rounds.split(', ').map((round) => round.split(' '))) {
    server.see(...words.slice(0, -1))
    sites.push(server.answeredSite())
    for (let seconds = 0; seconds < Number(words.at(-1)); seconds += 2) {
      await server.pass(2)
      sites.push(server.answeredSite())
    }
  }
  return sites.filter((site, i) => site !== sites[i - 1]).join(' ')
}

const heldAt = ({ fleet }) => fleet.overrides.inForce.map(({ target }) => target.site).sort()

test.each([
  ['the primary falls first and rises last', 'down up up 4, down down down 60, down up up 4', 'fra', []],
  ['the standby rises twice for a moment', 'down down down 2, down up up 4, down down down 2, down up up 4', 'fra', []],
  ['the standby only fails some probes', 'down up up 4, down failing up 4, down up up 4', 'fra', []],
  ['only the third tier misses a blink', 'down down up 4, down up up 4', 'fra', []],
  ['the primary fails alone for a round', 'down up up 6', 'fra iad', ['fra']],
  ['only the standby recovers', 'down down down 20, down up up 6', 'fra iad', ['fra']],
  ['the standby half works', 'down failing up 28', 'fra iad', ['fra']],
  ['the standby falls during the wait', 'down up up 4, down down up 2', 'fra sin', ['fra', 'iad']],
  ['a blink follows a failover', 'down up up 6, up up up 2, up down up 4', 'fra iad', ['fra']],
])('a pool is held only when clients have left it, if %s', async (_, rounds, sites, held) => {
  const server = await open()
  expect([await play(server, `${rounds}, up up up 20`), heldAt(server)]).toEqual([sites, held])
})

test.each([
  ['automatic failback', { manualFailback: undefined }],
  ['a check with roles', { check: { ...CHECK, passiveWhen: {} } }],
])('with %s, clients leave a dead pool at once', async (_, settings) => {
  expect(await play(await open(settings), 'down up up 0')).toBe('iad')
})

test.each(['drain', 'down'])('the override "%s" ends the wait', async (action) => {
  const server = await open()
  server.see('down')
  const target = { kind: 'site', site: 'fra' }
  await server.fleet.override({ id: 'now', target, action, reason: '', author: 'sre', createdAt: EPOCH })
  expect(server.answeredSite()).toBe('iad')
})

test.each([
  ['a failure of all tiers causes no hold', 'down up up 4, down down down 20, down up up 4', []],
  ['a failure of the primary alone causes one', 'down up up 6', ['fra']],
])('with a partial drain in force, %s', async (_, rounds, held) => {
  const server = await open()
  const drain = { id: 'some', target: { kind: 'site', site: 'fra' }, action: 'drain', percent: 10 }
  await server.fleet.override({ ...drain, reason: '', author: 'sre', createdAt: EPOCH })
  await play(server, `${rounds}, up up up 20`)
  await server.fleet.clear({ id: 'some', by: 'sre', at: EPOCH })
  expect(heldAt(server)).toEqual(held)
})

test('a failback to a pool that is still down begins no new wait', async () => {
  const server = await open()
  await play(server, 'down up up 6')
  await server.fleet.clear({ id: server.fleet.overrides.inForce[0].id, by: 'sre', at: EPOCH })
  expect(await play(server, 'down up up 10')).toBe('iad')
})

test('an answer with the dead pool expires before the failover', async () => {
  const server = await open()
  server.see('down')
  const { configuration, table } = server.fleet.endpointIndex
  const service = { ...configuration.services[0], ttl: { min: 30, max: 30 } }
  expect(decide(service, 'ipv4', UNPLACED, table.health).ttl).toBeLessThanOrEqual(6)
})

test.each(['reload', 'restart'])('a %s during the wait neither ends it nor loses the hold', async (event) => {
  let server = await open()
  await play(server, 'down up up 2')
  if (event === 'reload') server.reload(SETTINGS)
  else {
    await server.fleet.save()
    server = new TestServer('ns1', [], { ...SETTINGS, saved: server.saved })
  }
  expect([await play(server, 'down up up 20, up up up 2'), heldAt(server)]).toEqual(['fra iad', ['fra']])
})

test('a reload to automatic failback ends the wait', async () => {
  const server = await open()
  server.see('down')
  server.reload({ ...SETTINGS, manualFailback: undefined })
  expect(server.answeredSite()).toBe('iad')
})

test('clients leave a silent pool for a dead one only when that has not fallen silent too', async () => {
  const server = await open()
  server.silent = ['fra']
  expect(await play(server, 'down up up 2, down down down 12')).toBe('fra')
  expect([await play(server, 'down down down 10'), heldAt(server)]).toEqual(['fra iad', []])
})

/** `none` is a failed probe without a vote, which is all that a prober has at first. */
test.each([
  ['the primary blinks', 'none up up 2, down up up 4', 'fra', []],
  ['all tiers blink', 'none none none 2, down down down 2, down up up 4', 'fra', []],
  ['the standby fails probes too', 'none none none 2, down none none 10', 'fra', []],
  ['the primary stays dead', 'none up up 2, down up up 6', 'fra iad', ['fra']],
])('after a start, a failover waits as on a running server, if %s', async (_, rounds, sites, held) => {
  const stopped = await open()
  await stopped.fleet.save()
  const server = new TestServer('ns1', [], { ...SETTINGS, saved: stopped.saved })
  expect([await play(server, `${rounds}, up up up 20`), heldAt(server)]).toEqual([sites, held])
})
