import type { Override } from '@windrose/overrides'
import { healthOf, RAMP_PERCENTS } from '@windrose/steering'
import { SharedMemory } from '../../store/src/testing/memory-store.ts'
import { EPOCH, passTogether, TCP, TestServer } from './testing/fleet.ts'
import { lossesOfSites, lossOfStores } from './testing/losses.ts'
import { createReporter } from './verdicts/endpoint-report.ts'

const drainOf = (id: string, site: string, change: Partial<Override> = {}): Override => {
  return {
    id,
    target: { kind: 'site', site },
    action: 'drain',
    reason: 'power work',
    author: 'oncall',
    createdAt: EPOCH,
    ...change,
  }
}

describe('a server by itself', () => {
  test('does other work while it makes the state of very many endpoints to save', async () => {
    const sites = Array.from({ length: 4000 }, (_, i) => `site${i}`)
    const server = new TestServer('ns1', [], { sites })
    server.see(...sites.map((_, i) => (i % 2 === 0 ? 'up' : 'down')))
    let changes = 0
    const count = (): void => {
      changes++
      next = setImmediate(count)
    }
    let next = setImmediate(count)
    await server.fleet.save()
    clearImmediate(next)
    expect(changes).toBeGreaterThan(2)
    expect(server.saved).toEqual(JSON.parse(JSON.stringify(server.fleet.state)))
    expect(Object.keys(server.saved!.verdicts['']!)).toHaveLength(4000)
  })

  test.each([
    ['up', 0],
    ['down', 1],
  ])('after a first verdict "%s", saves %d states at once', async (verdict, count) => {
    const server = new TestServer('ns1', [])
    await server.pass(2)
    const before = server.saved
    server.see(verdict, 'up')
    await server.pass(2)
    expect(Number(server.saved !== before)).toBe(count)
  })

  test('uses its own check results, and a reload causes no transitions', async () => {
    const server = new TestServer('ns1', [])
    expect(server.fleet.hasSeenHealth).toBe(false)
    server.see('up', 'up')
    await server.pass(10)
    server.see('down', 'up')
    expect(server.verdicts()).toBe('down up')
    server.reload({ revision: 'r2' })
    expect(server.changes.map(({ endpoint, from, to }) => `${endpoint.index} ${from}-${to}`).sort()).toEqual([
      '0 0-1',
      '0 1-2',
      '1 0-1',
    ])
  })

  test('a server does not wait for targets that push', () => {
    const check = {
      type: 'push',
      name: 'heart',
      ttlMs: 5000,
      intervalMs: 1000,
      timeoutMs: 0,
      rise: 1,
      fall: 1,
      jitter: 0,
    } as const
    expect(new TestServer('ns1', [], { check }).fleet.hasSeenHealth).toBe(true)
  })

  test('keeps the verdict of an endpoint after its check was edited, until the new check has a result', async () => {
    const server = new TestServer('ns1', [])
    server.see('down', 'up')
    await server.pass(10)
    server.sees.clear()
    server.reload({ check: { ...TCP, timeoutMs: 400 } })
    expect(server.verdicts()).toBe('down up')
    server.see('up', 'up')
    expect(server.verdicts()).toBe('up up')
  })

  test('keeps the verdict of an address whose site was renamed and whose check was edited at the same time', async () => {
    const server = new TestServer('ns1', [])
    server.see('down', 'up')
    await server.pass(10)
    server.sees.clear()
    server.reload({ sites: ['frankfurt', 'iad'], check: { ...TCP, timeoutMs: 400 } })
    expect(server.verdicts()).toBe('down up')
  })

  test('a server has its verdicts and drains again after a restart, from disk', async () => {
    const first = new TestServer('ns1', [])
    first.see('up', 'up')
    await first.pass(10)
    first.see('down', 'up')
    await first.fleet.override(drainOf('a', 'iad'))
    const second = new TestServer('ns1', [], { saved: first.saved })
    expect(second.verdicts()).toBe('down up/drained')
  })

  test('does not answer by its disk what its first probe finds dead', async () => {
    const first = new TestServer('ns1', [])
    first.see('up', 'up')
    await first.pass(10)
    const second = new TestServer('ns1', [new SharedMemory()], { saved: first.saved })
    expect(second.verdicts()).toBe('up up')
    second.see('none', 'up')
    expect(second.verdicts()).toBe('unknown up')
    second.see('down', 'up')
    expect(second.verdicts()).toBe('down up')
  })

  test('uses what it sees while it is cut off, and has the verdicts from before when the network works again', async () => {
    const server = new TestServer('ns1', [])
    for (const state of ['up', 'down', 'up', 'down', 'up'] as const) server.see(state, 'up')
    expect(server.verdicts()).toBe('flapping up')
    server.isCut = true
    server.see('up', 'down')
    expect(server.verdicts()).toBe('up down')
    server.isCut = false
    server.see('none', 'none')
    expect(server.verdicts()).toBe('flapping up')
  })

  test('a server that is cut off and sees nothing keeps its verdicts', () => {
    const server = new TestServer('ns1', [])
    server.see('up', 'down')
    server.isCut = true
    server.see('none', 'none')
    expect(server.verdicts()).toBe('up down')
  })

  test('drains no pool that it sees fail while it is cut off', () => {
    const server = new TestServer('ns1', [], { manualFailback: true })
    server.see('up', 'up')
    server.isCut = true
    server.see('down', 'up')
    expect([server.verdicts(), server.fleet.overrides.inForce]).toEqual(['down up', []])
  })

  test('lets clients return in steps where a ramp is set', async () => {
    const server = new TestServer('ns1', [], { rampMs: 60_000 })
    const ramp = (): number =>
      RAMP_PERCENTS.indexOf(healthOf(server.fleet.endpointIndex.table.health, 0).limit?.percent) + 1
    server.see('up', 'up')
    await server.pass(10)
    expect(ramp()).toBe(0)
    server.see('down', 'up')
    server.see('up', 'up')
    const steps = [ramp()]
    for (let i = 0; i < 4; i++) {
      await server.pass(16)
      steps.push(ramp())
    }
    expect(steps).toEqual([1, 2, 3, 0, 0])
  })

  test('logs once that a service has no healthy endpoints, and once that this is over', async () => {
    const server = new TestServer('ns1', [])
    server.see('up', 'up')
    await server.pass(10)
    server.see('down', 'up')
    server.see('down', 'down')
    await server.pass(4)
    const message = 'service web has no healthy endpoints, answering'
    expect(server.lines.filter((line) => line.startsWith(`error: ${message}`))).toHaveLength(1)
    server.see('up', 'down')
    expect(server.lines.at(-1)).toMatch(/^info: resolved after 4 s: service web has no healthy endpoints/)
    expect(server.fleet.problems.all).toEqual([])
  })
})

test('a service whose endpoints have never worked has no healthy endpoints after `fall` failures', async () => {
  const server = new TestServer('ns1', [])
  server.see('none', 'none')
  await server.pass(2)
  expect(server.fleet.problems.all).toEqual([])
  await server.pass(60)
  expect(server.verdicts()).toBe('unknown unknown')
  expect(server.fleet.problems.all).toMatchObject([{ level: 'error', kind: 'service_unhealthy', subject: 'web' }])
  server.see('none', 'up')
  expect(server.fleet.problems.all).toEqual([])
})

test('a service whose endpoints all flapped before they died has no healthy endpoints either', async () => {
  const server = new TestServer('ns1', [])
  for (const state of ['up', 'down', 'up', 'down', 'up', 'down'] as const) {
    server.see(state, state)
    await server.pass(2)
  }
  expect(server.verdicts()).toBe('flapping flapping')
  expect(server.fleet.problems.all).toMatchObject([{ level: 'error', kind: 'service_unhealthy', subject: 'web' }])
})

describe('servers that share a store', () => {
  const meet = async (settings = {}): Promise<readonly [TestServer, TestServer, SharedMemory]> => {
    const memory = new SharedMemory()
    const first = new TestServer('ams', [memory], settings)
    const two = new TestServer('ord', [memory], settings)
    for (const server of [first, two]) server.see('up', 'up')
    await passTogether(12, first, two)
    return [first, two, memory]
  }

  test('all get a drain that one of them made, and a cleared one never comes back', async () => {
    const [first, second, memory] = await meet()
    first.fleet.override(drainOf('a', 'fra'))
    await passTogether(4, first, second)
    expect(second.verdicts()).toBe('up/drained up')
    second.fleet.clear({ id: 'a', by: 'oncall', at: EPOCH })
    memory.empty()
    await passTogether(12, first, second)
    expect([first.verdicts(), second.verdicts()]).toEqual(['up up', 'up up'])
  })

  test('servers that share a store take an endpoint as down when one of two peers reports that', async () => {
    const [first, second] = await meet()
    first.see('down', 'up')
    await passTogether(4, first, second)
    expect([first.verdicts(), second.verdicts()]).toEqual(['down up', 'down up'])
    const { reason, disagreeing } = createReporter(second.fleet)(second.fleet.endpointIndex.endpoints[0]!)
    expect([reason, disagreeing.map((vantage) => `${vantage.name}: ${vantage.reason}`)]).toEqual([
      'connection refused',
      ['ord: connected'],
    ])
  })

  test('servers that share a store follow the others while they are cut off themselves', async () => {
    const [first, second] = await meet()
    first.isCut = true
    first.see('down', 'down')
    await passTogether(4, first, second)
    expect([first.verdicts(), second.verdicts()]).toEqual(['up up', 'up up'])
  })

  test('never show an old reason with a new verdict, although reasons arrive later than results', async () => {
    const [first, second] = await meet()
    first.see('down', 'up')
    await new Promise(setImmediate)
    const { endpoint, to } = second.changes.at(-1)!
    expect([to, createReporter(second.fleet)(endpoint)]).toMatchObject([
      2,
      { reason: 'seen by ams/ams', awaitsReason: true },
    ])
  })

  test('servers that share a store use the view of the vantage of a client if views are on', async () => {
    const [first, second] = await meet({ views: ['ams', 'ord'] })
    first.see('down', 'up')
    await passTogether(4, first, second)
    expect([0, 1, 2].map((view) => second.verdicts(view))).toEqual(['down up', 'down up', 'up up'])
  })

  test('servers that share a store make the same drain when a pool with manual failback fails, and return its clients when the drain is cleared', async () => {
    const [first, second] = await meet({ manualFailback: true })
    for (const server of [first, second]) server.see('down', 'up')
    await passTogether(4, first, second)
    for (const server of [first, second]) server.see('up', 'up')
    await passTogether(4, first, second)
    expect([first.verdicts(), second.verdicts()]).toEqual(['up/drained up', 'up/drained up'])
    const [drain] = second.fleet.overrides.inForce
    expect([first, second].map(({ fleet }) => fleet.overrides.set.made.size)).toEqual([1, 1])
    second.fleet.clear({ id: drain!.id, by: 'oncall', at: EPOCH })
    await passTogether(4, first, second)
    expect([first.verdicts(), second.verdicts()]).toEqual(['up up', 'up up'])
  })

  test.each([0, -3_600_000])(
    'the drain of an isolated server whose clock is off by %d ms ends when another has seen the pool up throughout',
    async (skewMs) => {
      const [first, second, memory] = await meet({ manualFailback: true })
      first.skewMs = skewMs
      await passTogether(12, first, second)
      memory.isLost = true
      await passTogether(12, first, second)
      for (const state of ['down', 'up'] as const) {
        first.see(state, 'up')
        await passTogether(4, first, second)
      }
      expect([first.verdicts(), second.verdicts()]).toEqual(['up/drained up', 'up up'])
      memory.isLost = false
      await passTogether(30, first, second)
      expect([first.verdicts(), second.verdicts()]).toEqual(['up up', 'up up'])
    },
  )

  test.each([0, 20])(
    'a server adopts the drain of one that was lost before its start, if it reads it after %d s',
    async (seconds) => {
      const [first, , memory] = await meet({ manualFailback: true })
      await first.pass(12)
      first.see('down', 'up')
      await first.pass(2)
      const late = new TestServer('sin', [memory], { manualFailback: true })
      late.skewMs = 3_600_000
      late.see('up', 'up')
      memory.isLost = true
      await late.pass(seconds)
      memory.isLost = false
      await late.pass(seconds === 0 ? 4 : 12)
      expect(late.verdicts()).toBe('up/drained up')
    },
  )

  test('a server that has just started beside others drains a pool with manual failback only if it stays down', async () => {
    const memory = new SharedMemory()
    await new TestServer('ord', [memory]).pass(2)
    const server = new TestServer('ams', [memory], { sites: ['fra', 'iad', 'sin'], manualFailback: true })
    server.see('up', 'up', 'up')
    server.see('down', 'down', 'up')
    server.see('down', 'up', 'up')
    await server.pass(6)
    expect(server.fleet.overrides.inForce).toEqual([])
    await server.pass(2)
    expect(server.fleet.overrides.inForce).toMatchObject([{ target: { site: 'fra' } }])
  })

  test('servers that share a store make no new drain when it is cleared while the pool is still down, but make one when the pool fails again', async () => {
    const [first, second] = await meet({ manualFailback: true })
    const see = async (state: 'up' | 'down') => {
      for (const server of [first, second]) server.see(state, 'up')
      await passTogether(4, first, second)
    }
    await see('down')
    first.fleet.clear({ id: first.fleet.overrides.inForce[0]!.id, by: 'oncall', at: EPOCH })
    await see('down')
    expect(second.fleet.overrides.inForce).toEqual([])
    await see('up')
    await see('down')
    // It flaps for 15 s first.
    await passTogether(16, first, second)
    expect(second.fleet.overrides.inForce).toHaveLength(1)
  })

  test('servers that share a store warn when one of them is lost, and report what the loss of a site would cost', async () => {
    const [first, second] = await meet({ sites: ['ams', 'ord'] })
    expect(lossesOfSites(first.fleet, { vantage: 'ams', name: 'ams' })).toEqual([
      { site: 'ams', missing: [] },
      { site: 'ord', missing: [] },
    ])
    await first.pass(12)
    expect(first.lines).toContain('warn: server ord/ord lost: last heartbeat 10 s ago')
    await first.pass(60)
    expect(first.fleet.problems.all).toMatchObject([{ message: expect.stringMatching(/last heartbeat 7\d s ago$/) }])
    expect(lossesOfSites(first.fleet, { vantage: 'ams', name: 'ams' })[0]!.missing).toEqual([
      'no other site has a name server',
    ])
    expect(second.verdicts()).toBe('up up')
  })

  test('it is unknown whether the loss of a site is survived if no check would notice it', async () => {
    const [{ fleet }] = await meet({ sites: ['ams', 'ord'], observe: true })
    expect(lossesOfSites(fleet, { vantage: 'ams', name: 'ams' })[0]).toEqual({
      site: 'ams',
      missing: [],
      unknown: 'endpoints without a check would stay in the answers: web/ams/192.0.2.1',
    })
  })

  test('endpoints without a check are named also if the loss of their site is not survived anyway', async () => {
    const [server] = await meet({ sites: ['ams', 'ord'], observe: true })
    await server.pass(12)
    expect(lossesOfSites(server.fleet, { vantage: 'ams', name: 'ams' })[0].missing).toEqual([
      'no other site has a name server',
      'endpoints without a check would stay in the answers: web/ams/192.0.2.1',
    ])
  })

  test('a server that is cut off claims of no site that it could be lost', async () => {
    const [first] = await meet({ sites: ['ams', 'ord'] })
    first.isCut = true
    const losses = lossesOfSites(first.fleet, { vantage: 'ams', name: 'ams' })
    expect(losses.map(({ unknown }) => unknown)).toEqual(Array(2).fill('this server is cut off: ask another one'))
  })

  test('servers that share a store do not claim that it could be lost while one of them confirms no healthy endpoint', async () => {
    const [first, second] = await meet({ sites: ['ams', 'ord'] })
    expect(lossOfStores(first.fleet).missing).toEqual([])
    second.see('none', 'none')
    await passTogether(4, first, second)
    expect(lossOfStores(first.fleet).missing).toEqual(['the checks of ord/ord confirm no healthy endpoint of web'])
    expect(lossOfStores(second.fleet).missing).toEqual(['this server sees no endpoint up with its own checks'])
  })

  test('it is unknown whether the loss of all stores is survived while a source is failing', async () => {
    const [{ fleet }] = await meet({ sites: ['ams', 'ord'] })
    expect(lossOfStores(fleet)).toEqual({ missing: [] })
    fleet.problems.set('source_failing', [{ level: 'warn', subject: 'web/fra/file', message: 'the servers disagree' }])
    expect(lossOfStores(fleet).unknown).toContain('a source is failing')
  })

  test('it is unknown whether the loss of all stores is survived if a service depends on pushes', async () => {
    const [first, second] = await meet({ sites: ['ams', 'ord'], check: { ...TCP, type: 'push', ttlMs: 30_000 } })
    for (const target of first.fleet.endpointIndex.targets) first.fleet.push(target, { status: 'ok', reason: '' })
    await passTogether(4, first, second)
    expect(lossOfStores(first.fleet)).toEqual({
      missing: [],
      unknown: 'without stores a push may reach only one server, and only pushes show the health of web',
    })
  })

  test('servers do not claim that their store could be lost while a service is answered only because one of them sees it up', async () => {
    const [first, second] = await meet({ sites: ['ams', 'ord'] })
    second.see('down', 'down')
    await passTogether(4, first, second)
    expect(lossOfStores(first.fleet).missing).toContain('the checks of ord/ord confirm no healthy endpoint of web')
  })

  test('servers that share a store do not claim that a site could be lost while it is not known where name servers stand', async () => {
    const [{ fleet }] = await meet({ sites: ['fra', 'iad'] })
    const losses = lossesOfSites(fleet, { vantage: 'ams', name: 'ams' })
    const unknown = 'set health.vantage to the site of each name server; it is missing on ams, ord'
    expect(losses).toEqual(['fra', 'iad'].map((site) => ({ site, missing: [], unknown })))
    const placed = lossesOfSites(fleet, { vantage: 'fra', name: 'ams' })
    expect(placed.map((loss) => loss.unknown !== undefined)).toEqual([true, false])
  })
})
