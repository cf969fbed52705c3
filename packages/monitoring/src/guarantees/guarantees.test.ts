import { openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { runWhatIf } from '@windrose/what-if/run-what-if'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { warnOfGuarantees } from './warn-of-guarantees.ts'

const CHECKED = CONFIG.replace('ttl: 60s', 'ttl: 60s\n    checks: [tcp]')
const HOLDS = `${CHECKED}guarantees: [{ service: plain, survives: 1 }]\n`
const BROKEN = `${CONFIG}guarantees: [{ service: web, served_by: [fra] }]\n`

/** `problems` waits for the next poll of the guarantees, and lists what it has found. */
async function withServer(config, use) {
  const clock = new TestClock()
  const run = jest.fn((task) => runWhatIf(task))
  const server = await openFixture(config, { clock, host: { whatIf: { run } } })
  const problems = async () => {
    for (const ms of [0, 1000]) {
      await clock.advance(ms)
      await Promise.all(run.mock.results.map(({ value }) => value))
    }
    await clock.advance(0)
    return server.fleet.problems.all.filter(({ kind }) => kind.startsWith('guarantee')).map(({ message }) => message)
  }
  try {
    // The fixture lets seconds pass during the first proof, so the rest after it is long.
    await problems()
    await clock.advance(60_000)
    await use(server, problems, clock)
  } finally {
    await server.close()
  }
}

test('a reload that breaks a guarantee is refused at its line, and the old revision stays', () =>
  withServer(HOLDS, async (server, problems) => {
    const { revision } = server.served.current.snapshot
    server.writeConfig(BROKEN)
    const outcome = await server.reloader.reload('api')
    expect(outcome.failure.message).toMatch(/^guarantees\[0\]: .* goes to iad when fra is (down|full)/)
    expect(outcome.failure.problems[0].sourceLine).toContain('served_by')
    expect(server.served.current.snapshot.revision).toBe(revision)
    expect(await problems()).toEqual([])
  }))

test('a server that starts with a broken guarantee serves, takes new data, and has a problem until it is fixed', () =>
  withServer(BROKEN, async (server, problems) => {
    expect(await problems()).toEqual([expect.stringMatching(/^guarantees\[0\] is broken: .* goes to iad/)])
    expect((await server.reloader.reload('learnt')).reloaded).toBe(true)
    server.writeConfig(HOLDS)
    expect((await server.reloader.reload('api')).reloaded).toBe(true)
    expect(await problems()).toEqual([])
  }))

test('a drain that breaks a guarantee is made, with a warning and a problem', () =>
  withServer(HOLDS, async (server, problems) => {
    const api = await openApi(server)
    try {
      const drain = { target: 'sin', action: 'drain', reason: 'work' }
      const warning = expect.stringMatching(/is broken with this override: .* gets no healthy address when fra is down/)
      expect((await api.post('/api/v1/overrides', { ...drain, dryRun: true })).json().warnings).toContainEqual(warning)
      expect(await problems()).toEqual([])
      const made = await api.post('/api/v1/overrides', drain)
      expect([made.statusCode, made.json().warnings]).toEqual([201, expect.arrayContaining([warning])])
      expect(await problems()).toHaveLength(1)
      await api.clear('sin')
      expect(await problems()).toEqual([])
    } finally {
      await api.close()
    }
  }))

test('a pool that no source has filled is a problem on a running server', () =>
  withServer(HOLDS.replace('sin: [192.0.2.4]', 'sin: []'), async (server, problems) => {
    expect((await server.reloader.reload('api')).reloaded).toBe(true)
    expect(await problems()).toEqual([expect.stringContaining('gets no healthy address when fra is down')])
  }))

/** Gives the pools these answers a second, and all endpoints the verdict up. */
async function setLoads(server, pools) {
  for (const address of ['192.0.2.1', '192.0.2.2', '192.0.2.3', '192.0.2.4']) await server.report(address, Verdict.up)
  const answers = Object.entries(pools).map(([pool, answers]) => ({
    service: pool.split('/')[0],
    site: pool.split('/')[1],
    answers,
  }))
  const loadAt = (site) => answers.reduce((sum, load) => sum + (load.site === site ? load.answers : 0), 0)
  const { capacity, endpointIndex } = server.fleet
  const sites = capacity.sites(endpointIndex).map((use) => ({ ...use, load: loadAt(use.site) }))
  capacity.measured = () => ({ sites, answers })
}

test('the present load breaks a guarantee without a new proof', () =>
  withServer(`${CONFIG}guarantees: [{ service: web, survives: 1 }]`, async (server, problems) => {
    expect(await problems()).toEqual([])
    await setLoads(server, { 'web/fra': 2500 })
    expect(await problems()).toEqual([
      expect.stringContaining('for web when fra is down: iad lacks room: its load would be 2500 of 2400 queries'),
    ])
    expect(server.host.whatIf.run).toHaveBeenCalledTimes(1)
  }))

const SMALL_SIN = HOLDS.replace('title: Singapore', 'capacity: 25')

test.each([
  ['does not count where it does not go', SMALL_SIN, []],
  [
    'counts where it goes',
    SMALL_SIN.replace('[fra, iad]', '[fra, sin]').replace('iad: [192', 'sin: [192'),
    [expect.stringContaining('for plain when fra is down: sin lacks room: its load would be 101 of 20')],
  ],
])('the load of another service %s', (_, config, expected) =>
  withServer(config, async (server, problems) => {
    await setLoads(server, { 'web/fra': 100, 'plain/fra': 1 })
    expect(await problems()).toEqual(expected)
  }),
)

test('a dry run warns of a drain after which the present load would not survive another loss', () =>
  withServer(SMALL_SIN.replace('sin: [192.0.2.4]', '$&\n      iad: [192.0.2.5]'), async (server, problems) => {
    await setLoads(server, { 'plain/fra': 100 })
    await server.report('192.0.2.5', Verdict.up)
    expect(await problems()).toEqual([])
    const drain = { id: 'a', action: 'drain', target: { kind: 'site', site: 'iad' }, author: 'sre', createdAt: 0 }
    expect(await warnOfGuarantees(server, drain)).toEqual([expect.stringContaining('when fra is down: sin lacks room')])
  }))

test('a site that is down is a part of the loss that a guarantee allows, not one more', () =>
  withServer(`${SMALL_SIN.replace('sin: [192.0.2.4]', '$&\n      iad: [192.0.2.5]')}`, async (server, problems) => {
    await setLoads(server, { 'plain/iad': 100 })
    await server.report('192.0.2.5', Verdict.up)
    for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.3']) await server.report(address, Verdict.down)
    expect(await problems()).toEqual([])
  }))

test('a proof that cannot run is a problem, and is tried again', () =>
  withServer(HOLDS, async (server, problems) => {
    server.writeConfig(HOLDS.replace('ttl: 60s', 'ttl: 20s'))
    await server.reloader.reload('api')
    server.host.whatIf.run.mockResolvedValueOnce({ unavailable: 'stopped after 60 s' })
    expect(await problems()).toEqual(['guarantees not proven: stopped after 60 s'])
    expect(await problems()).toEqual([])
  }))

test('a drain waits five seconds for its proof at most', () =>
  withServer(HOLDS, async (server, _, clock) => {
    server.host.whatIf.run.mockReturnValueOnce(new Promise(() => undefined))
    const warnings = warnOfGuarantees(server, { id: 'a', action: 'drain', target: { kind: 'site', site: 'sin' } })
    await clock.advance(5000)
    expect(await warnings).toEqual(['guarantees not proven with this override: it takes more than 5 s'])
  }))
