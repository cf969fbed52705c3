import { BEAT_MS, SILENCE_MS } from '@windrose/system'
import { AMS, ORD, PARTS, PROBE, type Process, SIN, settled, World } from './testing/world.ts'

let world: World
beforeEach(() => {
  world = new World()
})

const body = (process: Process, key: string) => process.entryOf(key)?.body
const part = (process: Process, key: string, name: string) => process.entryOf(key)?.parts.get(name)?.body
const isAlive = (process: Process, key: string) =>
  world.now - (process.entryOf(key)?.receivedAt ?? -Infinity) < SILENCE_MS

describe('an entry', () => {
  test('reaches all other processes, with its parts, through any one store', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    a.reach(1)
    a.replicator.publish({ cut: false })
    a.replicator.publishPart('checks', { list: 'one' })
    await world.beats(2, a, b)
    expect(b.entryOf(AMS)).toMatchObject({ kind: 'server', vantage: 'ams', name: 'ns1', body: { cut: false } })
    expect(part(b, AMS, 'checks')).toEqual({ list: 'one' })
    expect([...a.replicator.received.keys()]).toEqual([ORD])
  })

  test('arrives at once when it is urgent', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    await world.beats(2, a, b)
    a.replicator.publishPart('overrides', { drained: 'fra' }, true)
    await settled()
    expect(part(b, AMS, 'overrides')).toEqual({ drained: 'fra' })
  })

  test('arrives soon when a second urgent write follows, however large it is', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    await world.beats(2, a, b)
    for (const drained of ['fra', 'ams']) {
      a.replicator.publishPart('overrides', { drained, history: 'x'.repeat(50_000) }, true)
      await world.pass(1)
    }
    await world.pass(60)
    expect(part(b, AMS, 'overrides')).toMatchObject({ drained: 'ams' })
  })

  test('an entry is written at a limited rate while it keeps changing, and its last state is written', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    await world.beats(2, a, b)
    const writes = jest.spyOn(a.stores[0]!, 'write')
    for (let turned = 0; turned < 100; turned++) a.replicator.publish({ turned }, true)
    expect(writes.mock.calls.length).toBeLessThan(15)
    for (let i = 0; i < 3; i++) await world.pass(100)
    expect(writes.mock.calls.length).toBeLessThan(16)
    expect(body(b, AMS)).toEqual({ turned: 99 })
  })

  test('counts as recent only after it was seen to change: a server that starts does not take a dead writer for alive', async () => {
    const a = world.start(AMS)
    await world.beats(2, a)
    const b = world.start(ORD)
    await world.beats(1, b)
    expect(b.entryOf(AMS)?.receivedAt).toBe(Number.NEGATIVE_INFINITY)
    await world.beats(3, b)
    expect(isAlive(b, AMS)).toBe(false)
    await world.beats(1, a, b)
    expect(isAlive(b, AMS)).toBe(true)
  })

  test('an entry does not count as recent when a store comes back after a long outage', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    await world.beats(2, a, b)
    b.reach()
    await world.beats(5, a, b)
    b.reach(0, 1)
    await world.beats(1, b)
    expect(isAlive(b, AMS)).toBe(false)
  })

  test('an entry is read again only by processes that want it, and only when it is newer', async () => {
    const a = world.start(AMS)
    const b = world.start(PROBE, { parts: { checks: PARTS.checks } })
    a.replicator.publishPart('checks', { list: 'one' })
    a.replicator.publishPart('detail', { reasons: [] })
    const reads: string[] = []
    for (const store of b.stores) {
      const read = store.read.bind(store)
      store.read = (keys, max) => {
        reads.push(...keys.filter((key) => key.split(':').length > 2))
        return read(keys, max)
      }
    }
    await world.beats(11, a, b)
    expect(reads).toEqual([`${AMS}:checks`])
    a.replicator.publishPart('checks', { list: 'two' }, true)
    await settled()
    expect(part(b, AMS, 'checks')).toEqual({ list: 'two' })
  })
})

describe('a part', () => {
  test('a part is read from another store when one has lost it', async () => {
    const a = world.start(AMS)
    a.replicator.publishPart('checks', { list: 'one' })
    await world.beats(2, a)
    world.memories[0]!.values.delete(`${AMS}:checks`)
    const b = world.start(ORD)
    await world.beats(2, b)
    expect(part(b, AMS, 'checks')).toEqual({ list: 'one' })
  })

  test('a part is written again after a failed write', async () => {
    const a = world.start(AMS)
    await world.beats(2, a)
    jest.spyOn(a.stores[0]!, 'write').mockRejectedValueOnce(new Error('OOM'))
    a.replicator.publishPart('checks', { list: 'one' })
    await world.beats(2, a)
    expect(world.memories[0]!.values.has(`${AMS}:checks`)).toBe(true)
  })

  test('a part is written again when its write failed but the next beat, which names it, was written', async () => {
    const a = world.start(AMS)
    await world.beats(2, a)
    jest.spyOn(a.stores[0]!, 'write').mockRejectedValueOnce(new Error('connection closed'))
    a.replicator.publishPart('overrides', { drained: 'fra' }, true)
    a.replicator.publish({ round: 1 }, true)
    await world.beats(2, a)
    expect(world.memories[0]!.values.has(`${AMS}:overrides`)).toBe(true)
  })
})

describe('a server copies entries to stores that their writers cannot reach', () => {
  test('so that processes without a common store receive the entries of each other without a gap', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    const c = world.start(SIN)
    a.reach(0)
    c.reach(1)
    a.replicator.publishPart('overrides', { drained: 'fra' })
    a.replicator.publish({ round: 0 })
    await world.beats(5, a, b, c)
    expect(part(c, AMS, 'overrides')).toEqual({ drained: 'fra' })
    for (let round = 1; round < 20; round++) {
      a.replicator.publish({ round })
      await world.beats(1, a, b, c)
      expect(isAlive(c, AMS)).toBe(true)
      expect((body(c, AMS) as { round: number }).round).toBeGreaterThanOrEqual(round - 3)
    }
  })

  test('even if each beat of the writer names a new part just as the server beats', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    const c = world.start(SIN)
    a.reach(0)
    c.reach(1)
    await world.beats(5, a, b, c)
    for (let round = 0; round < 10; round++) {
      await world.pass(BEAT_MS / 2 - 10)
      for (const { replicator } of [a, c]) replicator.publishPart('overrides', { round })
      for (const { replicator } of [a, c, b]) await replicator.beat()
      await world.pass(BEAT_MS / 2 + 10)
      expect([isAlive(c, AMS), isAlive(a, SIN)]).toEqual([true, true])
    }
    for (const seen of [part(c, AMS, 'overrides'), part(a, SIN, 'overrides')])
      expect(seen.round).toBeGreaterThanOrEqual(7)
  })

  test('a server does not fill an emptied store that the writers reach: they fill it within a beat', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    a.replicator.publishPart('checks', { list: 'one' })
    await world.beats(3, a, b)
    const [memory] = world.memories
    memory!.empty()
    const writes: string[] = []
    const write = b.stores[0]!.write.bind(b.stores[0])
    b.stores[0]!.write = (entries) => {
      writes.push(...entries.map(([key]) => key))
      return write(entries)
    }
    await world.beats(2, b, a)
    expect([...memory!.values.keys()].sort()).toEqual([AMS, `${AMS}:checks`, ORD])
    expect(writes).toEqual([ORD, ORD])
  })

  test('an urgent write just after a store was emptied does not hide the loss of the parts', async () => {
    const a = world.start(AMS)
    a.replicator.publishPart('overrides', { drained: 'fra' })
    await world.beats(3, a)
    for (const memory of world.memories) memory.empty()
    a.replicator.publish({ cut: false }, true)
    await settled()
    const b = world.start(ORD)
    await world.beats(2, a, b)
    expect(part(b, AMS, 'overrides')).toEqual({ drained: 'fra' })
  })

  test('an abandoned entry disappears from the stores: servers do not copy it for ever', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    await world.beats(2, a, b)
    await world.pass(2 * 3_600_000)
    for (const memory of world.memories) memory.empty()
    await world.beats(40, b)
    expect(world.memories[0]!.values.has(AMS)).toBe(false)
    expect(b.replicator.received.has(AMS)).toBe(false)
  })

  test('a dead writer does not come to life in a store that has missed its last beats', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    const c = world.start(SIN)
    c.reach(1)
    await world.beats(3, a, b, c)
    for (const process of [a, b]) process.reach(0)
    await world.beats(5, a, b, c)
    await world.beats(10, b, c)
    b.reach(0, 1)
    for (let beat = 0; beat < 5; beat++) {
      await world.beats(1, b, c)
      expect(isAlive(c, AMS)).toBe(false)
    }
    expect(isAlive(c, ORD)).toBe(true)
  })

  test('and an agent copies nothing', async () => {
    const a = world.start(AMS)
    const b = world.start(PROBE)
    a.reach(0)
    await world.beats(20, a, b)
    expect([...world.memories[1]!.values.keys()]).toEqual([PROBE])
  })
})

test('a process that missed the hint of a new writer finds the writer as soon as it reaches a store again', async () => {
  const a = world.start(AMS)
  await world.beats(4, a)
  a.reach()
  const b = world.start(ORD)
  await world.beats(4, a, b)
  a.reach(0)
  await world.beats(1, a, b)
  expect(a.replicator.received.has(ORD)).toBe(true)
})

describe('a frozen store', () => {
  test('a frozen store does not replace newer entries from other stores', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    await world.beats(2, a, b)
    world.memories[0]!.isFrozen = true
    for (let round = 0; round < 10; round++) {
      a.replicator.publish({ round })
      await world.beats(1, a, b)
      expect(body(b, AMS)).toEqual({ round })
      expect(isAlive(b, AMS)).toBe(true)
    }
  })
})

describe('after a restart', () => {
  test('a process with saved state continues at once, with a higher version than before', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    a.replicator.publish({ life: 1 })
    await world.beats(2, a, b)
    const again = world.start(AMS, { remembered: JSON.parse(JSON.stringify(a.replicator.memory())) })
    again.replicator.publish({ life: 2 })
    await world.beats(1, again, b)
    expect(body(b, AMS)).toEqual({ life: 2 })
  })

  test('a process without saved state is accepted after a moment, even if the stores have lost everything', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    await world.beats(50, a, b)
    for (const isEmptied of [false, true]) {
      if (isEmptied) for (const memory of world.memories) memory.empty()
      const again = world.start(AMS)
      again.replicator.publish({ isEmptied })
      await world.beats(4, again, b)
      expect(body(b, AMS)).toEqual({ isEmptied })
    }
  })

  test('an agent knows its checks before it reaches any store', async () => {
    const a = world.start(AMS)
    const b = world.start(PROBE)
    a.replicator.publishPart('checks', { list: 'one' })
    await world.beats(2, a, b)
    const again = world.start(PROBE, { remembered: b.replicator.memory(['checks']) })
    expect(part(again, AMS, 'checks')).toEqual({ list: 'one' })
    expect(isAlive(again, AMS)).toBe(false)
  })

  test('entries older than the saved ones are refused', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    a.replicator.publish({ round: 1 })
    await world.beats(1, a, b)
    const old = world.memories.map((memory) => new Map(memory.values))
    a.replicator.publish({ round: 2 })
    await world.beats(2, a, b)
    const again = world.start(ORD, { remembered: b.replicator.memory() })
    for (const [i, memory] of world.memories.entries())
      for (const [key, octets] of old[i]!) memory.values.set(key, octets)
    await world.beats(1, again)
    expect(body(again, AMS)).toEqual({ round: 2 })
  })
})

describe('a quiet agent', () => {
  test('sends each store fewer than two commands a second, and gets new checks within five beats', async () => {
    const servers = [AMS, ORD, SIN].map((key) => world.start(key))
    const agent = world.start(PROBE)
    await world.beats(5, ...servers, agent)
    let commands = 0
    const store = agent.stores[0]!
    const read = store.read.bind(store)
    const write = store.write.bind(store)
    store.read = (keys, max) => {
      commands += keys.length
      return read(keys, max)
    }
    store.write = (entries) => {
      commands += entries.length
      return write(entries)
    }
    const from = world.now
    await world.beats(100, ...servers, agent)
    expect(commands / ((world.now - from) / 1000)).toBeLessThan(1.7)
    servers[0]!.replicator.publishPart('checks', { list: 'new' })
    await world.beats(6, ...servers, agent)
    expect(part(agent, AMS, 'checks')).toEqual({ list: 'new' })
    expect(agent.replicator.received.size).toBe(3)
    expect(world.now - agent.entryOf(AMS)!.receivedAt).toBeLessThanOrEqual(5 * BEAT_MS)
  })
})

describe('parts that not every process knows', () => {
  const unknown = [...'abcdefghijklmnopqrst'].map((letter) => `later${letter}`)

  test('a writer with twenty unknown parts is received, and only its known parts are read', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    a.replicator.publish({ cut: false })
    for (const name of [...unknown, 'constructor', 'checks', 'revoked']) a.replicator.publishPart(name, { name })
    await world.beats(3, a, b)
    expect(isAlive(b, AMS)).toBe(true)
    expect([...b.entryOf(AMS)!.parts.keys()].sort()).toEqual(['checks', 'revoked'])
    expect(b.problems).toEqual([])
  })

  test('a beat may list some of its parts in "more"', async () => {
    const b = world.start(ORD)
    await b.stores[0]!.write([
      [`${AMS}:revoked`, Buffer.from('{"format":1,"life":1,"part":1,"body":{"id":7}}')],
      [AMS, Buffer.from('{"format":1,"life":1,"beat":1,"start":1,"parts":{},"more":{"revoked":1},"body":{}}')],
    ])
    await world.beats(1, b)
    expect(part(b, AMS, 'revoked')).toEqual({ id: 7 })
  })

  test('a part that could not be read when its beat was copied follows with a later beat', async () => {
    const a = world.start(AMS)
    const b = world.start(ORD)
    const c = world.start(SIN)
    a.reach(0)
    c.reach(1)
    a.replicator.publishPart('checks', { list: 'one' })
    const store = b.stores[0]!
    const read = store.read.bind(store)
    store.read = (keys, max) => (keys.includes(`${AMS}:checks`) ? Promise.resolve([undefined]) : read(keys, max))
    await world.beats(6, a, b, c)
    expect([isAlive(c, AMS), part(c, AMS, 'checks')]).toEqual([true, undefined])
    store.read = read
    await world.beats(10, a, b, c)
    expect(part(c, AMS, 'checks')).toEqual({ list: 'one' })
  })

  test('a part that was left behind by a server that copies entries delays neither other parts nor copying', async () => {
    world = new World(3)
    // ord reads no "revoked", so it copies the entry of ams without it.
    const a = world.start(AMS)
    const old = world.start(ORD, { parts: { overrides: PARTS.overrides } })
    const c = world.start(SIN)
    const d = world.start('server:syd/ns4')
    a.reach(0)
    old.reach(0, 1)
    c.reach(1, 2)
    d.reach(2)
    a.replicator.publishPart('revoked', {})
    for (const drained of ['fra', 'iad', 'sin']) {
      a.replicator.publishPart('overrides', { drained })
      await world.beats(8, a, old, c, d)
      expect([c, d].map((reader) => part(reader, AMS, 'overrides'))).toEqual([{ drained }, { drained }])
    }
  })

  test('a writer notices a part that is too large for its readers', async () => {
    const parts = { checks: { maxOctets: 1000 } }
    const a = world.start(AMS, { parts })
    const b = world.start(ORD, { parts })
    a.replicator.publishPart('checks', { list: 'x'.repeat(1000) })
    await world.beats(3, a, b)
    expect(a.problems).toMatchObject([{ event: 'part_too_large', key: `${AMS}:checks` }])
    expect(isAlive(b, AMS)).toBe(true)
    expect(part(b, AMS, 'checks')).toBeUndefined()
  })
})
