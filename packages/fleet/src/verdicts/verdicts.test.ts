import type { Override } from '@windrose/overrides'
import { decide, UNPLACED, Verdict } from '@windrose/steering'
import { globalCells } from '@windrose/steering/testing/cells'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { EPOCH, TCP, TestServer } from '../testing/fleet.ts'

const force = (action: Override['action'], site: string, expiresAt?: number): Override => ({
  id: `${action} ${site}`,
  target: { kind: 'site', site },
  action,
  reason: 'power work',
  author: 'oncall',
  createdAt: EPOCH,
  ...(expiresAt === undefined ? {} : { expiresAt }),
})

const epochOf = ({ fleet }: TestServer): number => fleet.endpointIndex.table.epochs[0]!

test('the epoch of a service moves when a verdict changes, and not when the same results arrive again', async () => {
  const server = new TestServer('ns1', [])
  server.see('up', 'up')
  await server.pass(10)
  const before = epochOf(server)
  server.see('up', 'up')
  await server.pass(10)
  expect(epochOf(server)).toBe(before)
  server.see('down', 'up')
  expect(epochOf(server)).toBe(before + 1)
})

test('the epoch does not move because two clocks are read a millisecond apart', async () => {
  const server = new TestServer('ns1', [], { rampMs: 400_000 })
  server.see('up', 'up')
  await server.pass(10)
  server.see('down', 'up')
  await server.pass(10)
  server.see('up', 'up')
  await server.pass(4)
  const before = epochOf(server)
  for (const skewMs of [1, -1, 1, 0]) {
    server.skewMs = skewMs
    await server.pass(2)
  }
  expect(epochOf(server)).toBe(before)
})

test('the failover from two sites moves the epoch once, although it also drains two pools', async () => {
  const server = new TestServer('ns1', [], { sites: ['fra', 'iad', 'ams', 'sin'], capacity: 50, manualFailback: true })
  server.see('up', 'up', 'up', 'up')
  await server.answer(100, 120)
  const { keeps, takes } = server.fleet.endpointIndex.table.shares
  const shares = (): string => `${keeps} ${takes}`
  const full = shares()
  server.see('down', 'down', 'up', 'up')
  const before = epochOf(server)
  server.stepAfter(1500)
  expect(shares()).not.toBe(full)
  expect(server.fleet.overrides.inForce).toHaveLength(2)
  expect(epochOf(server)).toBe(before + 1)
})

test('a server that is cut off goes by its present results, and does not remember them', async () => {
  const server = new TestServer('ns1', [])
  server.see('up', 'up')
  await server.pass(10)
  server.isCut = true
  for (const state of ['down', 'up', 'down', 'up'] as const) server.see(state, 'up')
  server.isCut = false
  server.see('up', 'up')
  expect(server.verdicts()).toBe('up up')
  for (const state of ['down', 'up', 'down', 'up'] as const) server.see(state, 'up')
  expect(server.verdicts()).toBe('flapping up')
  server.isCut = true
  server.see('up', 'up')
  expect(server.verdicts()).toBe('up up')
})

test('a server that has just started keeps its verdicts until it has the beats of all others', async () => {
  const memory = new SharedMemory()
  const first = new TestServer('ns1', [memory])
  first.see('up', 'up')
  await first.pass(10)
  first.see('down', 'up')
  await first.fleet.save()
  const second = new TestServer('ns1', [memory], { saved: first.saved })
  second.see('up', 'up')
  expect(second.verdicts()).toBe('down up')
  await second.pass(10)
  expect(second.verdicts()).toBe('up up')
})

test('an override forces a state whatever the checks report, and expires without any other event', async () => {
  const server = new TestServer('ns1', [])
  server.see('up', 'down')
  await server.pass(10)
  server.fleet.override(force('down', 'fra', EPOCH + 20_000))
  server.fleet.override(force('up', 'iad'))
  expect(server.verdicts()).toBe('down up')
  const { health } = server.fleet.endpointIndex.table
  expect(globalCells(health).map(({ isForced }) => isForced)).toEqual([true, true])
  expect([...health.changesAt]).toEqual([EPOCH + 20_000, Number.POSITIVE_INFINITY])
  const before = epochOf(server)
  await server.pass(10)
  expect(server.verdicts()).toBe('up up')
  expect(epochOf(server)).toBeGreaterThan(before)
  expect(server.lines).toContain('info: down of site:fra expired (oncall: power work)')
})

test('the TTL counts down to the end of a drain, even below its configured minimum', async () => {
  const server = new TestServer('ns1', [])
  server.see('up', 'up')
  await server.pass(10)
  const { configuration, table } = server.fleet.endpointIndex
  const ttl = (): number => decide(configuration.services[0]!, 'ipv4', UNPLACED, table.health).ttl
  expect(ttl()).toBeGreaterThanOrEqual(15)
  const end = EPOCH + 40_000
  server.fleet.override(force('drain', 'fra', end))
  let epoch = epochOf(server)
  for (let left = 28; left > 2; left -= 2) {
    await server.pass(1)
    const now = table.health.seenAt![0]!
    if (end - now > 30_000 || now >= end) continue
    expect(ttl()).toBeLessThanOrEqual(Math.max(1, (end - now) / 1000))
    expect(epochOf(server)).toBeGreaterThan(epoch)
    epoch = epochOf(server)
  }
  expect(epoch).toBeGreaterThan(0)
})

test('the TTL ends before a planned drain begins', async () => {
  const server = new TestServer('ns1', [])
  server.see('up', 'up')
  await server.pass(10)
  const { configuration, table } = server.fleet.endpointIndex
  const ttl = (): number => decide(configuration.services[0]!, 'ipv4', UNPLACED, table.health).ttl
  const before = ttl()
  const drain = { ...force('drain', 'fra'), startsAt: EPOCH + 20_000 }
  server.fleet.override(drain)
  expect(ttl()).toBeLessThan(10)
  server.fleet.clear({ id: drain.id, by: 'oncall', at: EPOCH + 10_000 })
  expect(ttl()).toBe(before)
})

test('a planned drain is not compiled again for each endpoint', () => {
  const sites = Array.from({ length: 200 }, (_, i) => `s${i}`)
  const server = new TestServer('ns1', [], { sites })
  const site = jest.fn(() => 's1')
  const target = Object.defineProperty({ kind: 'site', site: '' } as const, 'site', { get: site, enumerable: true })
  server.fleet.override({ ...force('drain', 's1'), target, startsAt: EPOCH + 20_000 })
  expect(site).toHaveBeenCalled()
  expect(site.mock.calls.length).toBeLessThan(sites.length)
})

test('an endpoint that was removed and comes back is remembered, but not thousands that stay away', async () => {
  const sites = Array.from({ length: 1200 }, (_, i) => `s${i}`)
  const server = new TestServer('ns1', [], { sites })
  server.see(...sites.map(() => 'down' as const))
  const remembered = (): number => Object.keys(server.fleet.state.verdicts['']!).length
  server.reload({ sites: sites.slice(0, 200) })
  expect(remembered()).toBe(1200)
  server.reload({ sites: sites.slice(0, 50) })
  expect(remembered()).toBe(50)
})

test('a site whose thousands of endpoints fail one after the other, or whose pools all wait for failback, costs a few steps', () => {
  const sites = Array.from({ length: 600 }, (_, i) => `s${i}`)
  const waiting: (() => void)[] = []
  const server = new TestServer('ns1', [], { sites, manualFailback: true, later: (run) => void waiting.push(run) })
  server.see(...sites.map(() => 'up' as const))
  const step = jest.spyOn(server.fleet, 'step')
  for (let i = 0; i < 5000; i++) server.onStateChange()
  expect(step.mock.calls.length).toBeLessThan(15)
  expect(waiting).toHaveLength(1)
  step.mockClear()
  server.see(...sites.map((_, i) => (i === 599 ? ('up' as const) : ('down' as const))))
  server.stepAfter(1500)
  expect(server.fleet.overrides.inForce).toHaveLength(599)
  expect(step).toHaveBeenCalledTimes(2)
})

test('an endpoint keeps its verdict when its site is renamed, and a reload reports no change', () => {
  const server = new TestServer('ns1', [])
  server.see('down', 'up')
  server.sees.clear()
  server.changes.length = 0
  server.reload({ sites: ['muc', 'iad'] })
  expect([server.verdicts(), server.changes]).toEqual(['down up', []])
})

test('each change of a verdict is reported, but neither a failed probe before it nor a turn of an endpoint that flaps', () => {
  const server = new TestServer('ns1', [])
  server.see('up', 'up')
  server.changes.length = 0
  for (const state of ['failing', 'down', 'up', 'down', 'up'] as const) server.see(state, 'up')
  const { up, down, flapping } = Verdict
  expect(server.changes.map(({ from, to }) => [from, to])).toEqual([
    [up, down],
    [down, up],
    [up, flapping],
  ])
})

test('a held endpoint follows its changed check as soon as it is released, alone or with all others', () => {
  const server = new TestServer('ns1', [])
  const { fleet } = server
  server.see('up', 'up')
  fleet.verdicts.holdChanged()
  server.reload({ check: { ...TCP, port: 81 } })
  server.see('down', 'down')
  const afterRelease = (only) => {
    fleet.verdicts.release(fleet.endpointIndex, only)
    fleet.step()
    return server.verdicts()
  }
  expect([[], fleet.endpointIndex.endpoints.slice(1), undefined].map(afterRelease)).toEqual([
    'up up',
    'up down',
    'down down',
  ])
})

test('the endpoints on which nobody votes are listed once they are stale, until a vote comes', async () => {
  const server = new TestServer('ns1', [])
  const stale = () => server.fleet.verdicts.stale(server.fleet.endpointIndex).map(({ id }) => id)
  server.see('up', 'up')
  server.see('none', 'up')
  expect(stale()).toEqual([])
  await server.pass(10)
  expect([stale(), server.verdicts()]).toEqual([['web/fra/192.0.2.1'], 'unknown up'])
  server.see('up', 'up')
  expect(stale()).toEqual([])
})
