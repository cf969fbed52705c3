import { randomBytes } from 'node:crypto'
import { BEAT_MS, readWriterKey, realMachine, SILENCE_MS } from '@windrose/system'
import type { Redis } from 'ioredis'
import { Replicator, type StoreProblem } from '../replicator.ts'
import type { Store } from '../store.ts'
import { RedisServer } from '../testing/redis-server.ts'
import { until } from '../testing/until.ts'
import { PARTS } from '../testing/world.ts'
import { openRedis } from './open-redis.ts'

const AMS = 'server:ams/ns1'
const ORD = 'server:ord/ns2'
const ROGUE = 'agent:sin/rogue'
const key = (name: string) => `windrose:{test}:${name}`

let redis: RedisServer
let rogue: Redis
let now = 0
const stores: Store[] = []
const problems: StoreProblem[] = []
let ams: Replicator
let ord: Replicator

async function start(name: string): Promise<Replicator> {
  const store = openRedis(realMachine, { url: redis.url }, { namespace: 'test', name })
  stores.push(store)
  await until(() => store.link.up)
  return new Replicator({
    parts: PARTS,
    self: readWriterKey(name)!,
    namespace: 'test',
    stores: [store],
    clock: { ...realMachine.clock, monotonicMs: () => now },
    startedAt: Date.now() + Math.random(),
    onReceived: () => undefined,
    onProblem: (problem) => problems.push(problem),
  })
}

async function beats(count: number): Promise<void> {
  for (let i = 0; i < count; i++) {
    now += BEAT_MS
    await ams.beat()
    await ord.beat()
  }
}

/** At every beat each process reads what the other has just written. */
async function hearEachOther(): Promise<void> {
  for (let round = 0; round < 5; round++) {
    ams.publish({ round })
    await beats(1)
    expect(ord.received.get(AMS)?.body).toEqual({ round })
    expect(now - ams.received.get(ORD)!.receivedAt).toBeLessThan(SILENCE_MS)
  }
}

beforeAll(async () => {
  redis = await RedisServer.start()
  rogue = redis.client()
})
beforeEach(async () => {
  await rogue.flushall()
  problems.length = 0
  ams = await start(AMS)
  ord = await start(ORD)
  await beats(3)
})
afterEach(() => Promise.all(stores.splice(0).map((store) => store.close())))
afterAll(async () => {
  rogue.disconnect()
  await redis.stop()
})

test.each<[string, () => Promise<unknown>]>([
  ['a list', () => rogue.lpush(key(ROGUE), 'x')],
  ['garbage', () => rogue.set(key(ROGUE), randomBytes(1000))],
  ['a value of 40 MB', () => rogue.setrange(key(ROGUE), 40_000_000, 'x')],
  ['a beat without a version', () => rogue.set(key(ROGUE), '{"format":1,"body":{}}')],
  ['a later format', () => rogue.set(key(ROGUE), '{"format":7}')],
])('%s under one key is reported and does not affect other keys', async (_, write) => {
  await write()
  await beats(30)
  await hearEachOther()
  expect(ams.received.has(ROGUE)).toBe(false)
  expect(problems).toContainEqual({
    event: 'entry_refused',
    key: ROGUE,
    message: expect.stringMatching(/is ignored: \S/),
  })
  expect(problems.length).toBeLessThan(10)
})

test('12,000 foreign keys hide neither present nor new servers and agents', async () => {
  const entry = JSON.stringify({ format: 1, life: 1, beat: 1, start: 1, parts: {}, body: {} })
  const script = `for i = 1, 12000 do redis.call('set', KEYS[1] .. i, ARGV[1]) end`
  await rogue.eval(script, 1, key('agent:sin/rogue-'), entry)
  await beats(28)
  now += 20_000
  await beats(2)
  await hearEachOther()
  expect(ams.received.size).toBeGreaterThan(1900)
  expect(ams.received.size).toBeLessThanOrEqual(2000)
  const probe = await start('agent:fra/probe-1')
  await until(async () => {
    now += BEAT_MS
    await probe.beat()
    await beats(1)
    return ams.received.has('agent:fra/probe-1')
  }, 25_000)
})

test('a flood of hints costs little, and the exchange continues', async () => {
  const flood = async (): Promise<void> => {
    for (let i = 0; i < 24; i++) {
      const pipeline = rogue.pipeline()
      for (let j = 0; j < 500; j++) pipeline.publish('windrose:{test}', j % 2 === 0 ? AMS : `agent:sin/rogue-${j}`)
      await pipeline.exec()
    }
  }
  const before = (await commands()) + 12_000
  await Promise.all([flood(), hearEachOther()])
  expect((await commands()) - before).toBeLessThan(10_000)
  await hearEachOther()
})

async function commands(): Promise<number> {
  return Number(/total_commands_processed:(\d+)/.exec(await rogue.info('stats'))![1])
}
