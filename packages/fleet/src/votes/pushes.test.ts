import { type Check, NO_MEMORY, TargetState } from '@windrose/health'
import fc from 'fast-check'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { SharedParts } from '../replication/entries/part-sharing.ts'
import { indexEndpoints } from '../table/endpoint-index.ts'
import { createTable } from '../table/table.ts'
import { configurationFor, passTogether, TestServer } from '../testing/fleet.ts'
import { Pushes, PushSharing } from './pushes.ts'

const TTL_MS = 30_000
const PUSH = { name: 'push', type: 'push', ttlMs: TTL_MS, intervalMs: 0, timeoutMs: 0, rise: 1, fall: 1, jitter: 0 }
const configuration = configurationFor({ sites: ['fra'], check: PUSH as Check })
const endpointIndex = indexEndpoints(configuration, createTable(configuration))
const { id } = endpointIndex.targets[0]!

/** The result of the target: 0 none, 1 up, 2 down. */
const stateAt = (pushes: Pushes, now: number): number =>
  pushes.overlay(endpointIndex, new Uint8Array(1), now, { memoryOf: () => NO_MEMORY })[0]!

test('a target that pushes has the state that it pushed last, and is down when that expires', () => {
  const pushes = new Pushes()
  expect(stateAt(pushes, 0)).toBe(0)
  pushes.push(id, { status: 'ok', reason: '', takenAt: 1000 }, 1000)
  expect([stateAt(pushes, 1000), stateAt(pushes, 1000 + TTL_MS - 1), stateAt(pushes, 1000 + TTL_MS)]).toEqual([1, 1, 2])
  pushes.push(id, { status: 'warning', reason: 'disk', takenAt: 50_000 }, 50_000)
  expect(stateAt(pushes, 50_000)).toBe(1)
  pushes.push(id, { status: 'critical', reason: 'disk full', takenAt: 51_000 }, 51_000)
  expect(stateAt(pushes, 51_000)).toBe(2)
})

test('an endpoint that was up when it got another push check is down if nobody pushes to that within its ttl', async () => {
  const server = new TestServer('ams', [], { sites: ['fra', 'iad'], check: PUSH as Check })
  server.fleet.push(server.fleet.endpointIndex.targets[0]!, { status: 'ok', reason: '' })
  const before = server.verdicts()
  server.reload({ sites: ['fra', 'iad'], check: { ...PUSH, name: 'renamed' } as Check })
  await server.pass(TTL_MS / 1000 - 2)
  expect(server.verdicts()).toBe(before)
  await server.pass(2)
  expect(server.verdicts()).toBe(before.replace('up', 'down'))
})

test.each([[false], [true]])(
  'an endpoint that gets a push check for the second time has its whole ttl again; pushed the first time: %j',
  async (hasPushed) => {
    const server = new TestServer('ams', [], { sites: ['fra'] })
    server.see('up')
    server.reload({ sites: ['fra'], check: PUSH as Check })
    if (hasPushed) server.fleet.push(server.fleet.endpointIndex.targets[0]!, { status: 'ok', reason: '' })
    await server.pass(4)
    server.reload({ sites: ['fra'] })
    await server.pass(100)
    server.reload({ sites: ['fra'], check: PUSH as Check })
    await server.pass(TTL_MS / 1000 - 2)
    expect(server.verdicts()).toBe('up')
    await server.pass(2)
    expect(server.verdicts()).toBe('down')
  },
)

test('the first push is due within the ttl after another check gave the endpoint its verdict', () => {
  const pushes = new Pushes()
  expect([stateAt(pushes, 0), stateAt(pushes, 50_000)]).toEqual([0, 0])
  const verdicts = { memoryOf: () => ({ ...NO_MEMORY, verdict: TargetState.up }) }
  const times = [50_000, 50_000 + TTL_MS - 1, 50_000 + TTL_MS]
  expect(times.map((now) => pushes.overlay(endpointIndex, new Uint8Array(1), now, verdicts)[0])).toEqual([0, 0, 2])
})

test('another server uses a push for the rest of its time, whatever its own clock shows', () => {
  const taker = new Pushes()
  const other = new Pushes()
  taker.push(id, { status: 'ok', reason: '', takenAt: 1000 }, 1000)
  expect(other.merge(taker.save(endpointIndex, 11_000), 500_000)).toBe(true)
  expect(other.merge(taker.save(endpointIndex, 12_000), 501_000)).toBe(false)
  expect([stateAt(other, 500_000 + 19_999), stateAt(other, 500_000 + 20_000)]).toEqual([1, 2])
})

test('servers with the same pushes use the same last one, in whatever order they arrived', async () => {
  const anyPush = fc.tuple(fc.constantFrom('ok', 'warning', 'critical'), fc.constant(''), fc.constant(0), fc.nat(3))
  await fc.assert(
    fc.property(fc.array(anyPush, { maxLength: 6 }), (all) => {
      const forwards = new Pushes()
      const backwards = new Pushes()
      for (const push of all) forwards.merge({ [id]: push }, 0)
      for (const push of all.toReversed()) backwards.merge({ [id]: push }, 0)
      expect(backwards.of(id)).toEqual(forwards.of(id))
    }),
  )
})

test('a push from a clock that was ahead yields to a later one, in whatever order they arrive', () => {
  const timeMs = 1e12
  const hour = 3_600_000
  const old = ['ok', 'old', 60_000, timeMs + hour]
  const fresh = ['critical', 'fresh', 0, timeMs]
  for (const order of [
    [old, fresh],
    [fresh, old],
  ]) {
    const pushes = new Pushes()
    for (const push of order) pushes.merge({ [id]: push }, 100_000, { sender: 'ams/ns1', epochMs: timeMs - 100_000 })
    expect(pushes.of(id).reason).toBe('fresh')
  }
})

test.each([
  ['right', 0, 0],
  ['ahead', 3_600_000, 3_600_000],
  ['ahead only for the later one', 0, 3_600_000],
])('a saved push does not replace a later one because it looks younger, with clocks that are %s', (_, saved, later) => {
  const pushes = new Pushes()
  const delivery = { sender: 'ams/ns1', epochMs: 1e12 - 100_000 }
  pushes.merge({ [id]: ['critical', '', 20_000, 1e12 - 20_000 + later] }, 100_000, delivery)
  expect(pushes.merge({ [id]: ['ok', '', 0, 1e12 - 60_000 + saved] }, 100_000, delivery)).toBe(false)
})

test('after a crash, new pushes overtake the lost ones that had their counts from a clock that was ahead', () => {
  const crashed = new Pushes()
  const other = new Pushes()
  const ahead = 1e12 + 3_600_000
  crashed.merge({ [id]: ['ok', 'saved', 0, ahead] }, 0)
  other.merge({ [id]: ['ok', 'lost', 0, ahead + 3000] }, 0)
  crashed.push(id, { status: 'critical', reason: 'new', takenAt: 4000 }, 1e12)
  other.merge(crashed.save(endpointIndex, 4000), 4000, { sender: 'ams/ns1', epochMs: 1e12 - 4000 })
  expect(other.of(id).reason).toBe('new')
})

test('each push replaces the one before it, however the clocks of two servers differ', async () => {
  const anyLead = fc.integer({ min: -60_000, max: 60_000 })
  await fc.assert(
    fc.property(anyLead, fc.array(fc.integer({ min: 1000, max: 60_000 }), { maxLength: 6 }), (leadMs, pauses) => {
      const taker = new Pushes()
      const other = new Pushes()
      let now = 0
      for (const pauseMs of pauses) {
        now += pauseMs
        taker.push(id, { status: 'ok', reason: '', takenAt: now }, 1e12 + now + leadMs)
        expect(other.merge(taker.save(endpointIndex, now), now, { sender: 'ams/ns1', epochMs: 1e12 })).toBe(true)
      }
    }),
  )
})

test('a push from a clock that was ahead loses although it arrives long after it was published', () => {
  const pushes = new Pushes()
  pushes.push(id, { status: 'critical', reason: '', takenAt: 60_000 }, 1e12 + 60_000)
  const published = { lived: 0, last: { [id]: ['ok', '', 0, 1e12 + 3_600_000] } }
  expect(pushes.receive(published, 70_000, 70_000, { sender: 'ams/ns1', epochMs: 1e12 })).toBe(false)
})

test('the time catches up with the count of a clock that was ahead', () => {
  const pushes = new Pushes()
  pushes.push(id, { status: 'ok', reason: '', takenAt: 0 }, 1e12 + 60_000)
  pushes.push(id, { status: 'ok', reason: '', takenAt: 600_000 }, 1e12 + 600_000)
  expect(pushes.of(id).count).toBe(1e12 + 600_000)
})

test('a server that starts later does not take an old push for a new one', async () => {
  const memory = new SharedMemory()
  const settings = { sites: ['fra', 'iad'], check: PUSH as Check }
  const first = new TestServer('ams', [memory], settings)
  for (const target of first.fleet.endpointIndex.targets) first.fleet.push(target, { status: 'ok', reason: '' })
  await first.pass(20)
  first.fleet.push(first.fleet.endpointIndex.targets[0]!, { status: 'ok', reason: '' })
  await first.pass(20)
  const later = new TestServer('ord', [memory], settings)
  await passTogether(4, first, later)
  expect([first.verdicts(), later.verdicts()]).toEqual([first.verdicts(), first.verdicts()])
  expect(later.verdicts().split(' ').sort()).toEqual(['down', 'up'])
})

test('after an outage of the store the latest push counts, even if another server received more of them', async () => {
  const memory = new SharedMemory()
  const servers = ['ams', 'ord'].map((name) => new TestServer(name, [memory], { sites: ['fra'], check: PUSH as Check }))
  const [first, second] = servers
  const [target] = first!.fleet.endpointIndex.targets
  await passTogether(10, ...servers)
  memory.isLost = true
  for (let i = 0; i < 3; i++) first!.fleet.push(target!, { status: 'warning', reason: 'older' })
  await passTogether(10, ...servers)
  second!.fleet.push(target!, { status: 'ok', reason: 'latest' })
  memory.isLost = false
  await passTogether(10, ...servers)
  expect(servers.map(({ fleet }) => fleet.pushes.of(target!.id)?.reason)).toEqual(['latest', 'latest'])
})

test.each([['nothing'], [null], [{ x: 1 }], [{ x: ['ok', 'a', -1, 1] }], [{ x: ['well', 'a', 1, 1] }]])(
  '%j of another server is ignored',
  (published) => expect(new Pushes().merge(published, 0)).toBe(false),
)

test('a state that is pushed again costs no step, but counts as a change when the last one has expired', async () => {
  const server = new TestServer('ams', [], { sites: ['fra'], check: PUSH as Check })
  const [target] = server.fleet.endpointIndex.targets
  const push = (status: 'ok' | 'critical'): void => server.fleet.push(target!, { status, reason: '' })
  const step = jest.spyOn(server.fleet, 'step')
  push('ok')
  expect([server.verdicts(), step.mock.calls.length]).toEqual(['up', 1])
  for (let i = 0; i < 100; i++) push('ok')
  expect(step).toHaveBeenCalledTimes(1)
  push('critical')
  expect(server.verdicts()).toBe('down')
  await server.pass(60)
  push('ok')
  await server.pass(TTL_MS / 1000)
  expect(server.verdicts()).toBe('flapping')
  await server.pass(60)
  push('ok')
  expect(server.verdicts()).toBe('up')
})

/** Both endpoints have pushed to the server at fra. */
async function pushedToFra() {
  const memory = new SharedMemory()
  const [fra, iad] = ['fra', 'iad'].map((name) => new TestServer(name, [memory], { check: PUSH as Check }))
  await passTogether(10, fra, iad)
  for (const target of fra.fleet.endpointIndex.targets) fra.fleet.push(target, { status: 'ok', reason: '' })
  await passTogether(4, fra, iad)
  return { fra, iad }
}

test('a push that ends while its server is lost leaves its endpoint unconfirmed, but down at the site of that server', async () => {
  const { fra, iad } = await pushedToFra()
  await iad.pass(40)
  expect(iad.verdicts()).toBe('down unknown')
  expect(iad.fleet.problems.all).toContainEqual(
    expect.objectContaining({ kind: 'endpoints_unconfirmed', message: expect.stringContaining('pushes at fra/fra') }),
  )
  await passTogether(20, fra, iad)
  expect(iad.verdicts()).toBe('down unknown')
  await passTogether(14, fra, iad)
  expect(iad.verdicts()).toBe('down down')
})

test('a push that has ended while its server was heard stays over when that server is lost', async () => {
  const { fra, iad } = await pushedToFra()
  await passTogether(30, fra, iad)
  await iad.pass(40)
  expect(iad.verdicts()).toBe('down down')
  expect(iad.fleet.problems.all.map(({ kind }) => kind)).not.toContain('endpoints_unconfirmed')
})

test('a short loss of its server does not extend a push', async () => {
  const { fra, iad } = await pushedToFra()
  await iad.pass(10)
  await passTogether(20, fra, iad)
  expect(iad.verdicts()).toBe('down down')
})

describe('a server that is cut off for longer than a push lasts', () => {
  async function cutIad() {
    const servers = await pushedToFra()
    servers.iad.isCut = true
    await servers.iad.pass(50)
    expect(servers.iad.verdicts()).toBe('up up')
    servers.iad.isCut = false
    return servers
  }

  test('counts no failure if it gets its network back before its stores', async () => {
    const { fra, iad } = await cutIad()
    await iad.pass(6)
    for (const target of fra.fleet.endpointIndex.targets) fra.fleet.push(target, { status: 'ok', reason: '' })
    await passTogether(20, fra, iad)
    expect(iad.verdicts()).toBe('up up')
    expect(iad.fleet.endpointIndex.endpoints.map(({ id }) => iad.fleet.verdicts.memoryOf(id).falls)).toEqual([0, 0])
  })

  test('takes the endpoint at the site of a lost server down 16 s after the cut', async () => {
    const { iad } = await cutIad()
    await iad.pass(14)
    expect(iad.verdicts()).toMatch(/^up/)
    await iad.pass(2)
    expect(iad.verdicts()).toMatch(/^down/)
  })

  test('follows a push of a failure at once after the cut', async () => {
    const { iad } = await cutIad()
    iad.fleet.push(iad.fleet.endpointIndex.targets[0], { status: 'critical', reason: '' })
    await iad.pass(2)
    expect(iad.verdicts()).toMatch(/^down/)
  })
})

test.each([
  ['still gets other pushes, takes it down', [0], 'up down'],
  ['gets no push at all, keeps it up', [], 'up up'],
])('a server that is cut off, misses the push of an endpoint at its own site, and %s', async (_, pushing, verdicts) => {
  const { fra, iad } = await pushedToFra()
  const push = (position) => iad.fleet.push(iad.fleet.endpointIndex.targets[position], { status: 'ok', reason: '' })
  push(0)
  push(1)
  await passTogether(4, fra, iad)
  iad.isCut = true
  for (let round = 0; round < 6; round++) {
    await iad.pass(10)
    pushing.forEach(push)
  }
  expect(iad.verdicts()).toBe(verdicts)
  // The first push after a repair says nothing about the others.
  push(0)
  await iad.pass(2)
  expect(iad.verdicts()).toBe(verdicts)
  await iad.pass(16)
  expect(iad.verdicts()).toBe('up down')
})

test('a server that is cut off keeps up an endpoint of another site, although it gets the pushes of its own', async () => {
  const { iad } = await pushedToFra()
  const push = (position) => iad.fleet.push(iad.fleet.endpointIndex.targets[position], { status: 'ok', reason: '' })
  push(0)
  iad.isCut = true
  for (let round = 0; round < 6; round++) {
    push(1)
    await iad.pass(10)
  }
  expect(iad.verdicts()).toBe('up up')
})

test.each([
  ['the process that writes its beat', 2, 'ok'],
  ['an earlier process, whose clock says nothing about their age', 1, undefined],
])('the pushes of another server count only if they are from the right process: %s', (_, incarnation, status) => {
  const body = { lived: 30_000, last: { target: ['ok', '', 1000, 1] } }
  const parts = new Map([['pushes', { incarnation, part: 1, body }]])
  const server = { kind: 'server', vantage: 'iad', name: 'ns2', incarnation: 2, receivedAt: 0, body: {}, parts }
  const pushes = new Pushes()
  const shared = new SharedParts({ received: new Map([['iad', server]]) })
  new PushSharing(
    pushes,
    shared,
    { now: () => 0, timeMs: () => 1000 },
    { vantage: 'fra', name: 'ns1' },
    () => undefined,
  )
  shared.step()
  expect(pushes.of('target')?.status).toBe(status)
})

test('the next push to a server whose clock is behind beats an old push with a higher count everywhere', () => {
  const right = new Pushes()
  const behind = new Pushes()
  const EPOCH_MS = 1_700_000_000_000
  const BEHIND_MS = 1_600_000_000_000
  const old = { target: ['critical', '', 5000, EPOCH_MS - 60_000] }
  behind.push('target', { status: 'ok', reason: '', takenAt: 0 }, BEHIND_MS)
  behind.merge(old, 0, { epochMs: BEHIND_MS })
  right.merge(old, 0, { epochMs: EPOCH_MS })
  behind.push('target', { status: 'ok', reason: '', takenAt: 3000 }, BEHIND_MS + 3000)
  right.merge(behind.save({ targets: [{ id: 'target' }] }, 3000), 3000, { epochMs: EPOCH_MS })
  expect(right.of('target').status).toBe('ok')
})

test('pushes to a server that has lost its disk count at the others, although its clock is behind', async () => {
  const memory = new SharedMemory()
  const settings = { sites: ['fra'], check: PUSH as Check }
  const [lost, other] = ['ams', 'ord'].map((name) => new TestServer(name, [memory], settings))
  const [target] = lost.fleet.endpointIndex.targets
  await passTogether(10, lost, other)
  lost.fleet.push(target, { status: 'critical', reason: '' })
  await passTogether(10, lost, other)
  const restored = new TestServer('ams', [memory], { ...settings, startedAt: 20_000 })
  restored.skewMs = -900_000
  for (let i = 0; i < 4; i++) {
    restored.fleet.push(target, { status: 'ok', reason: '' })
    await passTogether(4, restored, other)
  }
  expect(other.fleet.pushes.of(id).status).toBe('ok')
})

test.each([
  ['younger, with a count far behind', 0, 60_000, true],
  ['younger, with a count slightly behind', 0, 3000, false],
  ['older', 60_000, 60_000, false],
])('whether a server sends its own push after it has refused one that is %s', (_, ageMs, behindMs, answers) => {
  const pushes = new Pushes()
  pushes.merge({ [id]: ['ok', '', 1000, 1e12] }, 0)
  pushes.merge({ [id]: ['ok', '', ageMs, 1e12 - behindMs] }, 0)
  expect(pushes.hasUnsent).toBe(answers)
})
