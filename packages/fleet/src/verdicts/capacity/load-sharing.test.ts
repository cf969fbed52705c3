import { SharedMemory } from '../../../../store/src/testing/memory-store.ts'
import { EPOCH, passTogether, TestServer } from '../../testing/fleet.ts'
import { lossesOfSites } from '../../testing/losses.ts'

/** All clients prefer fra, which can take 50 answers a second. */
const LIMITED = { sites: ['fra', 'iad'], capacity: 50 }

function startServer(name: string, memory: SharedMemory, saved?: TestServer['saved']): TestServer {
  const server = new TestServer(name, [memory], { ...LIMITED, saved })
  server.see('up', 'up')
  return server
}

async function answerTogether(perSecond: number, seconds: number, ...servers: readonly TestServer[]): Promise<void> {
  for (let i = 0; i < seconds; i += 2) for (const server of servers) await server.answer(perSecond, 2)
}

test('a full site keeps as many clients as it has room for, on every server', async () => {
  const memory = new SharedMemory()
  const servers = [startServer('ams', memory), startServer('ord', memory)]
  await passTogether(10, ...servers)
  await answerTogether(25, 20, ...servers)
  expect(servers.map(({ kept }) => kept)).toEqual([1, 1])
  await answerTogether(40, 120, ...servers)
  const [kept, other] = servers.map((server) => server.kept)
  expect(other).toBe(kept)
  expect(80 * kept!).toBeGreaterThan(40)
  expect(80 * kept!).toBeLessThanOrEqual(50 * 1.05)
})

test('the answers of a pool are the recent ones of all servers', async () => {
  const memory = new SharedMemory()
  const servers = [startServer('ams', memory), startServer('ord', memory)]
  await passTogether(10, ...servers)
  await answerTogether(20, 20, ...servers)
  await answerTogether(5, 20, ...servers)
  const { capacity, endpointIndex } = servers[0].fleet
  expect(capacity.measured(endpointIndex).answers).toEqual([
    { service: 'web', site: 'fra', answers: expect.closeTo(10) },
  ])
})

test('a site is not called safe to lose if its load would not fit elsewhere', async () => {
  const server = startServer('ams', new SharedMemory())
  const missing = () => lossesOfSites(server.fleet, { vantage: 'sin', name: 'ams' }).map((loss) => loss.missing)
  await answerTogether(40, 20, server)
  expect(missing()).toEqual([[], []])
  await answerTogether(80, 120, server)
  expect(missing()).toEqual(['iad', 'fra'].map((site) => [`${site} lacks room: its load would be 80 of 50 queries`]))
})

test('one server decides on the load, even if two vantages have servers of the same name', async () => {
  const memory = new SharedMemory()
  const servers = ['ord', 'ams'].map((vantage) => new TestServer('ns1', [memory], { ...LIMITED, vantage }))
  await passTogether(20, ...servers)
  expect(servers.map(({ fleet }) => fleet.capacity.published.shares !== undefined)).toEqual([false, true])
})

test('a server that takes over from another one, or restarts, does not send clients back to a full site', async () => {
  const memory = new SharedMemory()
  const first = startServer('ams', memory)
  const second = startServer('ord', memory)
  await passTogether(10, first, second)
  await answerTogether(40, 120, first, second)
  const { kept } = second
  await answerTogether(80, 30, second)
  expect(second.kept).toBeCloseTo(kept, 1)
  const again = startServer('ord', new SharedMemory(), second.saved)
  await again.answer(80, 30)
  expect(again.kept).toBeCloseTo(kept, 1)
})

test('a full site refuses guests at once when the site of the deciding server fails together with that server', async () => {
  const memory = new SharedMemory()
  const first = startServer('ams', memory)
  const second = startServer('ord', memory)
  await passTogether(10, first, second)
  await answerTogether(40, 120, first, second)
  second.see('down', 'up')
  const isDeciding = () => second.fleet.capacity.published.shares !== undefined
  while (!isDeciding()) await second.answer(80, 2)
  expect(second.fleet.capacity.state.sites['fra']!.isUp).toBe(false)
})

test('a drained site counts as having no room, although its checks pass', async () => {
  const server = startServer('ams', new SharedMemory())
  const areUp = () => LIMITED.sites.map((site) => server.fleet.capacity.state.sites[site]!.isUp)
  await server.answer(10, 20)
  expect(areUp()).toEqual([true, true])
  const target = { kind: 'site', site: 'iad' } as const
  await server.fleet.override({ id: 'o', target, action: 'drain', reason: '', author: '', createdAt: EPOCH })
  expect(server.verdicts()).toBe('up up/drained')
  expect(areUp()).toEqual([true, false])
})

test('a server that starts continues with the shares in force, even if it is the first by name', async () => {
  const memory = new SharedMemory()
  const old = startServer('ord', memory)
  await old.pass(10)
  await old.answer(100, 120)
  const { kept } = old
  expect(kept).toBeLessThan(0.6)
  const first = startServer('ams', memory)
  for (let i = 0; i < 15; i++) {
    await answerTogether(50, 2, first, old)
    expect(old.kept).toBeCloseTo(kept, 1)
  }
  expect(first.kept).toBe(old.kept)
  expect([first, old].map(({ fleet }) => fleet.capacity.published.shares !== undefined)).toEqual([true, false])
})

test('a server that takes over does not count the time in which it followed as the age of a missing load report', async () => {
  const memory = new SharedMemory()
  const servers = ['ams', 'ord'].map((name) => new TestServer(name, [memory], { ...LIMITED, isReported: true }))
  for (const server of servers) {
    server.see('up', 'up')
    server.loads = { fra: 40, iad: 0 }
  }
  await answerTogether(10, 400, ...servers)
  const [, second] = servers
  second!.loads = {}
  await second!.answer(10, 20)
  const [fra] = second!.fleet.capacity.sites(second!.fleet.endpointIndex)
  expect(fra).toMatchObject({ source: 'last', load: 40 })
  expect(fra!.ageMs).toBeLessThanOrEqual(20_000)
})

test('a server that restarts changes no share before it has counted answers for ten seconds', async () => {
  const server = startServer('ams', new SharedMemory())
  await server.pass(10)
  await server.answer(80, 120)
  const { kept } = server
  expect(kept).toBeLessThan(0.7)
  const again = startServer('ams', new SharedMemory(), server.saved)
  await again.pass(8)
  expect(again.kept).toBe(kept)
})

test('a server that is gone adds nothing to the load of a site', async () => {
  const memory = new SharedMemory()
  const servers = [startServer('ams', memory), startServer('ord', memory)] as const
  await passTogether(10, ...servers)
  await answerTogether(40, 120, ...servers)
  expect(servers[0].kept).toBeLessThan(0.7)
  await answerTogether(40, 300, servers[0])
  expect(servers[0].kept).toBe(1)
})

test('clients return to their site when the peak is over', async () => {
  const server = startServer('ams', new SharedMemory())
  await server.pass(10)
  await server.answer(100, 120)
  expect(server.kept).toBeLessThan(0.6)
  await server.answer(20, 600)
  expect(server.kept).toBe(1)
})

test('a site keeps clients according to its reported load, and the status says when reports stop', async () => {
  const server = new TestServer('ams', [], { ...LIMITED, isReported: true })
  server.see('up', 'up')
  await server.pass(10)
  // Each answer a second causes a load of four units, so 50 units are 12.5 answers.
  for (let i = 0; i < 150; i++) {
    server.loads = { fra: 25 * server.kept * 4, iad: 0 }
    await server.answer(25, 2)
  }
  const [fra] = server.fleet.capacity.sites(server.fleet.endpointIndex)
  expect(fra).toMatchObject({ source: 'reported', unit: 'sessions' })
  expect(fra!.load).toBeLessThanOrEqual(50 * 1.05)
  server.loads = {}
  await server.answer(25, 20)
  expect(server.fleet.capacity.sites(server.fleet.endpointIndex)[0]).toMatchObject({
    source: 'last',
    problem: 'no header X-Load',
  })
})

test('a site is too full by its last reported load while it is up, for at most five minutes', async () => {
  const server = new TestServer('ams', [], { ...LIMITED, isReported: true })
  const excess = (): number => server.fleet.capacity.sites(server.fleet.endpointIndex)[0]!.excess
  server.see('up', 'up')
  server.loads = { fra: 70, iad: 70 }
  await server.answer(25, 30)
  expect(excess()).toBe(20)
  server.loads = {}
  await server.answer(25, 240)
  expect(excess()).toBe(20)
  server.see('down', 'up')
  expect(excess()).toBe(0)
  server.see('up', 'up')
  expect(excess()).toBe(20)
  await server.answer(25, 90)
  expect(excess()).toBe(0)
})
