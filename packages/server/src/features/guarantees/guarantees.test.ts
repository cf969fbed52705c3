import { runWhatIf } from '@windrose/what-if/run-what-if'
import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { openApi } from '../../testing/control-api.ts'
import { CONFIG, openFixture } from '../../testing/server.ts'
import { warnOfGuarantees } from './warn-of-guarantees.ts'

const HOLDS = `${CONFIG}guarantees: [{ service: plain, survives: 1 }]\n`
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

test('the present load breaks a guarantee without a new proof', () =>
  withServer(
    `${CONFIG.replace('iad: [192.0.2.2]', 'iad: [192.0.2.2, "2001:db8::2"]')}guarantees: [{ service: web, survives: 1 }]`,
    async (server, problems) => {
      expect(await problems()).toEqual([])
      jest.spyOn(server.fleet.capacity, 'sites').mockReturnValue([{ site: 'fra', load: 3500 }])
      expect(await problems()).toEqual([
        expect.stringMatching(/web holds a load of \d+ when fra is down, less than 3500/),
      ])
      expect(server.host.whatIf.run).toHaveBeenCalledTimes(1)
      jest.restoreAllMocks()
    },
  ))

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
