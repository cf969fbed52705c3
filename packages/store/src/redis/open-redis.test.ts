import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { realMachine, type StoreAccess } from '@windrose/system'
import { Redis } from 'ioredis'
import type { Store } from '../store.ts'
import { FakeRedis } from '../testing/fake-redis.ts'
import { RedisServer } from '../testing/redis-server.ts'
import { TcpProxy } from '../testing/tcp-proxy.ts'
import { until } from '../testing/until.ts'
import { openRedis } from './open-redis.ts'
import { visitRedis } from './visit-redis.ts'

const AMS = 'server:ams/ns1'
const stores: Store[] = []
let redis: RedisServer
let admin: Redis
let folder: string
beforeAll(async () => {
  redis = await RedisServer.start()
  admin = redis.client()
  folder = mkdtempSync(join(tmpdir(), 'windrose-store-'))
})
afterEach(() => Promise.all(stores.splice(0).map((store) => store.close())))
afterAll(async () => {
  admin.disconnect()
  await redis.stop()
  rmSync(folder, { recursive: true })
})

function open(access: Partial<StoreAccess> = {}): Store {
  const store = openRedis(realMachine, { url: redis.url, ...access }, { namespace: 'test', name: 'ns1' })
  stores.push(store)
  return store
}

async function opened(access: Partial<StoreAccess> = {}): Promise<Store> {
  const store = open(access)
  await until(() => store.link.up)
  return store
}

const text = (octets: unknown) => Buffer.from(octets as Uint8Array).toString()

describe('a store in Redis', () => {
  test('gives what was written, by key, and lists the keys of its namespace', async () => {
    const a = await opened()
    const b = await opened()
    await a.write([
      [AMS, new TextEncoder().encode('one')],
      [`${AMS}:checks`, Buffer.from('two')],
    ])
    await admin.set('windrose:{other}:server:x/y', 'three')
    const [first, none, two] = await b.read([AMS, 'server:ord/ns2', `${AMS}:checks`], 10)
    expect([text(first), none, text(two)]).toEqual(['one', undefined, 'two'])
    expect([...(await b.list())].sort()).toEqual([AMS, `${AMS}:checks`])
    expect(await admin.ttl(`windrose:{test}:${AMS}`)).toBeGreaterThan(86_000)
  })

  test('reports a value that is too large or of another type, and returns all others', async () => {
    const store = await opened()
    await admin.setrange('windrose:{test}:large', 100_000_000, 'x')
    await admin.lpush('windrose:{test}:list', 'x')
    await store.write([[AMS, Buffer.from('one')]])
    const [large, list, single] = await store.read(['large', 'list', AMS], 1000)
    expect(large).toEqual({ problem: 'more than 1000 bytes' })
    expect(list).toEqual({ problem: expect.stringMatching(/WRONGTYPE/) })
    expect(text(single)).toBe('one')
    await admin.del('windrose:{test}:large', 'windrose:{test}:list')
  })

  test('delivers hints, also after its connection was lost', async () => {
    const a = await opened()
    const b = await opened()
    const received: string[] = []
    b.listen((key) => received.push(key))
    const isRead = () => {
      a.hint(AMS)
      return received.length > 0
    }
    await until(isRead)
    await admin.client('KILL', 'TYPE', 'PUBSUB')
    received.length = 0
    await until(isRead)
    expect(new Set(received)).toEqual(new Set([AMS]))
  })
})

describe('a lost Redis', () => {
  test('a lost Redis is reported with the reason, rejects commands at once, and is used again when it is back', async () => {
    const own = await RedisServer.start()
    const store = await opened({ url: own.url })
    await own.kill()
    await until(() => !store.link.up)
    await until(() => /ECONNREFUSED/.test(store.link.reason))
    await expect(store.read([AMS], 10)).rejects.toThrow('ECONNREFUSED')
    await own.restart()
    await until(() => store.link.up)
    expect(await store.read([AMS], 10)).toEqual([undefined])
    await own.stop()
  })

  test('a lost Redis is disconnected when it hangs', async () => {
    const own = await RedisServer.start()
    const store = await opened({ url: own.url })
    own.signal('SIGSTOP')
    await expect(store.read([AMS], 10)).rejects.toThrow()
    expect(store.link).toMatchObject({ up: false, reason: expect.stringMatching(/timeout/i) })
    own.signal('SIGCONT')
    await until(() => store.link.up)
    await own.stop()
  })

  test('a lost Redis is disconnected when a reply is cut off', async () => {
    const proxy = await TcpProxy.to(redis.port)
    const store = await opened({ url: `redis://127.0.0.1:${proxy.port}` })
    const direct = await opened()
    await direct.write([[AMS, Buffer.alloc(100_000, 'x')]])
    proxy.cutAfter = 20_000
    await expect(store.read([AMS], 200_000)).rejects.toThrow()
    proxy.cutAfter = Number.POSITIVE_INFINITY
    await until(() => store.link.up)
    expect((await store.read([AMS], 200_000))[0]).toHaveLength(100_000)
    await proxy.close()
  })
})

describe('a server that only looks like Redis', () => {
  test.each([
    ['sends without end', (words: readonly string[]) => words[0] === 'getrange' && '$9000000000\r\n'],
    ['sends more than was requested', (words: readonly string[]) => words[0] === 'getrange' && '+OK\r\n+OK\r\n+OK\r\n'],
    ['answers garbage', (words: readonly string[]) => words[0] === 'getrange' && 'HTTP/1.1 400 Bad Request\r\n\r\n'],
  ])('a server that only looks like Redis is disconnected when it %s', async (_, answer) => {
    const flood = Buffer.alloc(1_000_000, 'x')
    let sent = 0
    const fake = await FakeRedis.start((words, socket) => {
      const reply = answer(words)
      if (reply === false || !reply.startsWith('$')) return reply || undefined
      const send = (): void => {
        if (socket.destroyed) return
        sent += flood.length
        if (socket.write(flood)) setImmediate(send)
        else socket.once('drain', send)
      }
      setImmediate(send)
      return reply
    })
    const store = await opened({ url: fake.url })
    const before = process.memoryUsage().rss
    await expect(store.read([AMS], 1000)).rejects.toThrow()
    await until(() => fake.connections > 1)
    expect(sent).toBeLessThan(100_000_000)
    expect(process.memoryUsage().rss - before).toBeLessThan(200_000_000)
    await fake.stop()
  })
})

test.each([
  ['an endless list of nested arrays', 'getrange', '*90000\r\n'.repeat(20_000)],
  ['a flood of replies', 'getrange', '+OK\r\n'.repeat(20_000)],
  ['an empty reply more', 'getrange', '$0\r\n\r\n$-1\r\n'],
  ['a number when it is asked for messages', 'subscribe', ':1\r\n'],
  ['an empty message', 'subscribe', '*3\r\n$9\r\nsubscribe\r\n$1\r\nx\r\n:1\r\n*0\r\n'],
  ['a message without a channel', 'subscribe', '*3\r\n$7\r\nmessage\r\n$-1\r\n$1\r\nx\r\n'],
])('a server that sends %s is disconnected, and neither ends nor holds up this process', async (_, asked, reply) => {
  let isSent = false
  const fake = await FakeRedis.start((words) => {
    if (words[0] !== asked || isSent) return undefined
    isSent = true
    return reply
  })
  const store = await opened({ url: fake.url })
  store.listen(() => undefined)
  await until(() => fake.connections === 2)
  const before = process.memoryUsage().rss
  if (asked === 'getrange') await expect(store.read([AMS], 1000)).rejects.toThrow()
  await until(() => isSent && fake.connections > 2)
  expect(process.memoryUsage().rss - before).toBeLessThan(100_000_000)
  await fake.stop()
})

describe('a Redis that answers but refuses something is reported:', () => {
  test('writes when memory is full, and a policy that is about to evict keys', async () => {
    const own = await RedisServer.start(['--maxmemory', '1000'])
    const store = await opened({ url: own.url })
    await expect(store.write([[AMS, Buffer.from('one')]])).rejects.toThrow()
    expect(store.link).toMatchObject({
      up: true,
      reason: expect.stringMatching(/^writing is refused: OOM .*maxmemory/),
    })
    const client = own.client()
    await client.config('SET', 'maxmemory', '100mb')
    await store.write([[AMS, Buffer.from('one')]])
    expect(store.link.reason).toBe('')
    await client.config('SET', 'maxmemory-policy', 'volatile-lru')
    await client.setrange('cache', 85 << 20, 'x')
    const clock = { ...realMachine.clock, every: (_, run) => realMachine.clock.every(20, run) }
    const other = openRedis({ ...realMachine, clock }, { url: own.url }, { namespace: 'test', name: 'ns2' })
    stores.push(other)
    other.listen(() => undefined)
    await until(() => other.link.reason.startsWith('memory is over 80% full, and maxmemory-policy volatile-lru'))
    await client.del('cache')
    await until(() => other.link.up && other.link.reason === '')
    client.disconnect()
    await own.stop()
  })

  test('a node of a Cluster behind redis:// gets the right scheme, and a visit does not count as refused', async () => {
    const fake = await FakeRedis.start(([name]) =>
      /^(set|hgetall)$/i.test(name) ? '-MOVED 1 127.0.0.1:1\r\n' : undefined,
    )
    const store = await opened({ url: fake.url })
    await expect(store.write([[AMS, Buffer.from('one')]])).rejects.toThrow()
    expect(store.link.reason).toMatch(/^writing is refused: MOVED .*use redis\+cluster:\/\//)
    const onFailure = jest.fn()
    const job = (visit) => visit.call('hgetall', 'old')
    const stop = visitRedis(realMachine, { url: fake.url }, { name: 'visit', job, onFailure })
    await until(() => onFailure.mock.calls.some(([reason]) => reason.startsWith('MOVED')))
    stop()
    expect(onFailure).not.toHaveBeenCalledWith(expect.anything(), true)
    await fake.stop()
  })

  test('a visit without the password does not count as refused', async () => {
    const locked = await RedisServer.start(['--requirepass', 'secret'])
    const onFailure = jest.fn()
    const job = (visit) => visit.call('hgetall', 'old')
    const stop = visitRedis(realMachine, { url: `redis://127.0.0.1:${locked.port}` }, { name: 'visit', job, onFailure })
    await until(() => onFailure.mock.calls.some(([reason]) => reason.startsWith('NOAUTH')))
    stop()
    await locked.stop()
    expect(onFailure).not.toHaveBeenCalledWith(expect.anything(), true)
  })

  test('writes to a replica', async () => {
    const replica = await RedisServer.start(['--replicaof', `127.0.0.1 ${redis.port}`])
    const store = await opened({ url: replica.url })
    await expect(store.write([[AMS, Buffer.from('one')]])).rejects.toThrow(/READONLY/)
    await until(() => store.link.up)
    expect(store.link.reason).toMatch(/^writing is refused: READONLY/)
    await replica.stop()
  })

  test('a missing database is reported, and no other one is used', async () => {
    const store = open({ url: `${redis.url}/99` })
    await until(() => /DB index is out of range/.test(store.link.reason))
    await expect(store.write([['x', Buffer.from('one')]])).rejects.toThrow()
    expect(await admin.exists('windrose:{test}:x')).toBe(0)
  })
})

test('a refused password is read again from its file, so that it can change without a restart', async () => {
  const own = await RedisServer.start(['--requirepass', 'first'])
  const client = new Redis(own.url, { password: 'first' })
  const passwordFile = join(folder, 'password')
  writeFileSync(passwordFile, 'first\n')
  const store = await opened({ url: own.url, passwordFile })
  await client.config('SET', 'requirepass', 'second')
  await client.call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes')
  await until(() => /WRONGPASS/.test(store.link.reason))
  expect(store.link.reason).not.toMatch(/first|second/)
  writeFileSync(passwordFile, 'second\n')
  await until(() => store.link.up)
  client.disconnect()
  await own.stop()
})
