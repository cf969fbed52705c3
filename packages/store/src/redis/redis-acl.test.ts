import { connect, type Socket } from 'node:net'
import { readWriterKey, realMachine } from '@windrose/system'
import type { Redis } from 'ioredis'
import { Replicator } from '../replicator.ts'
import type { Store } from '../store.ts'
import { RedisServer } from '../testing/redis-server.ts'
import { until } from '../testing/until.ts'
import { PARTS } from '../testing/world.ts'
import { openRedis } from './open-redis.ts'
import { agentAcl, ownKeysAcl, STORE_LIMITS, STORE_MEMORY, serverAcl } from './redis-acl.ts'

const AGENT = 'agent:sin/probe-1'
const SERVER = 'server:ams/ns1'
/** As many as an agent has. */
const WRITTEN = ['detail', ...[...'abcdef'].map((level) => `votes${level}`)]
const stores: Store[] = []
let redis: RedisServer
let admin: Redis
beforeAll(async () => {
  redis = await RedisServer.start()
  admin = redis.client()
  await setUser('server', serverAcl('prod'))
  await setUser('agent', agentAcl('prod', { vantage: 'sin', name: 'probe-1' }, WRITTEN))
})
afterAll(async () => {
  await Promise.all(stores.map((store) => store.close()))
  admin.disconnect()
  await redis.stop()
})

/** Selectors are one argument each. */
async function setUser(name: string, rules: string, at = admin): Promise<void> {
  await at.call('ACL', 'SETUSER', name, '>secret', ...rules.match(/\([^)]*\)|\S+/g)!)
}

async function open(username: string): Promise<Store> {
  const store = openRedis(
    realMachine,
    { url: `redis://${username}:secret@127.0.0.1:${redis.port}` },
    { namespace: 'prod', name: username },
  )
  stores.push(store)
  await until(() => store.link.up)
  return store
}

test('the printed rules allow everything that a server and an agent do', async () => {
  let now = 0
  const start = async (key: string) => {
    const store = await open(key.split(':')[0]!)
    const options = {
      self: readWriterKey(key)!,
      namespace: 'prod',
      stores: [store],
      clock: { ...realMachine.clock, monotonicMs: () => now },
      startedAt: Date.now(),
    }
    return {
      store,
      replicator: new Replicator({ ...options, parts: PARTS, onReceived: () => undefined, onProblem: () => undefined }),
    }
  }
  const server = await start(SERVER)
  const agent = await start(AGENT)
  server.replicator.publishPart('checks', { list: 'one' })
  agent.replicator.publishPart('detail', { reasons: [] })
  for (let i = 0; i < 3; i++, now += 2000) {
    await server.replicator.beat()
    await agent.replicator.beat()
  }
  expect(server.replicator.received.get(AGENT)?.parts.size).toBe(1)
  expect(agent.replicator.received.get(SERVER)?.parts.get('checks')?.body).toEqual({ list: 'one' })
  // Hints pass in both directions.
  agent.replicator.publish({ turned: 1 }, true)
  await until(() => JSON.stringify(server.replicator.received.get(AGENT)?.body) === '{"turned":1}')
  server.replicator.publishPart('checks', { list: 'two' }, true)
  await until(
    () => JSON.stringify(agent.replicator.received.get(SERVER)?.parts.get('checks')?.body) === '{"list":"two"}',
  )
  expect([server, agent].map(({ store }) => store.link.reason)).toEqual(['', ''])
})

test('an agent can write only under its own name, and read only servers', async () => {
  const agent = redis.client()
  await agent.auth('agent', 'secret')
  const key = (name: string) => `windrose:{prod}:${name}`
  expect(await agent.set(key(AGENT), 'x')).toBe('OK')
  for (const part of WRITTEN) expect(await agent.set(key(`${AGENT}:${part}`), 'x')).toBe('OK')
  await admin.set(key('agent:sin/probe-2'), 'x')
  for (const attempt of [
    () => agent.set(key('agent:sin/probe-2'), 'x'),
    () => agent.set(key('agent:sin/probe-12'), 'x'),
    () => agent.set(key('agent:ams/probe-1'), 'x'),
    () => agent.set(key(`${AGENT}:checks`), 'x'),
    () => agent.set(key(`${AGENT}:votesg`), 'x'),
    () => agent.set(key('agent:sin/probe-12:votesa'), 'x'),
    () => agent.set(key(SERVER), 'x'),
    () => agent.set('other', 'x'),
    () => agent.set(`windrose:{other}:${AGENT}`, 'x'),
    () => agent.get(key(AGENT)),
    () => agent.getrange(key('agent:sin/probe-2'), 0, 10),
    () => agent.lpush(key(AGENT), 'x'),
    () => agent.del(key(AGENT)),
    () => agent.eval('return 1', 0),
    () => agent.keys('*'),
    () => agent.flushall(),
    () => agent.config('GET', '*'),
    () => agent.publish('other', 'x'),
    () => agent.subscribe('other'),
  ]) {
    await expect(attempt()).rejects.toThrow(/NOPERM/)
  }
  agent.disconnect()
})

test('a missing permission is reported with the ACL rules to add', async () => {
  await setUser('reader', `${serverAcl('prod')} -set`)
  const store = await open('reader')
  await expect(store.write([[SERVER, Buffer.from('x')]])).rejects.toThrow(/NOPERM/)
  expect(store.link).toMatchObject({
    up: true,
    reason: expect.stringMatching(/^writing is refused: NOPERM .*"windrose store acl"/),
  })
})

test('a part that the rules deny keeps no other entry from the store, and arrives when they allow it', async () => {
  const agent = { vantage: 'syd', name: 'probe' }
  await setUser('narrow', agentAcl('prod', agent, ['detail']))
  const store = await open('narrow')
  const keys = [':votesa', ':detail', ''].map((part) => `agent:syd/probe${part}`)
  const write = (text) => store.write(keys.map((key) => [key, Buffer.from(text)]))
  const stored = () => admin.mget(keys.map((key) => `windrose:{prod}:${key}`))
  // The first refusal shows that the keys must be written apart.
  for (const text of ['1', '2']) await expect(write(text)).rejects.toThrow()
  expect(await stored()).toEqual([null, '2', '2'])
  await expect(write('3')).rejects.toThrow(/NOPERM/)
  expect(await stored()).toEqual([null, '3', '3'])
  expect([store.deniedUser, store.link.reason]).toEqual(['narrow', expect.stringContaining('NOPERM')])

  await admin.call('ACL', 'SETUSER', 'narrow', ...ownKeysAcl('prod', agent, ['votesa']).split(' '))
  await write('4')
  expect(await stored()).toEqual(['4', '4', '4'])
  expect([store.deniedUser, store.link.reason]).toEqual([undefined, ''])
})

test('the rules for its own keys repair a user that was made for another name', async () => {
  const agent = { vantage: 'syd', name: 'renamed' }
  await setUser('renamed', agentAcl('prod', { ...agent, name: 'former' }, WRITTEN))
  const store = await open('renamed')
  const write = () => store.write([':votesa', ''].map((part) => [`agent:syd/renamed${part}`, Buffer.from('1')]))
  await expect(write()).rejects.toThrow()
  await setUser('renamed', ownKeysAcl('prod', agent, WRITTEN))
  await write()
  expect(store.deniedUser).toBeUndefined()
  expect(await admin.call('ACL', 'DRYRUN', 'renamed', 'getrange', 'windrose:{prod}:agent:syd/renamed', 0, 1)).toBe('OK')
})

test('an agent cannot fill a store that has the printed limits: servers can still write', async () => {
  const small = await RedisServer.start(['--maxmemory', STORE_MEMORY, '--maxmemory-policy', 'noeviction'])
  const root = small.client()
  await root.config('SET', ...(STORE_LIMITS.split(' ') as [string, string]))
  await setUser('server', serverAcl('prod'), root)
  await setUser('agent', agentAcl('prod', { vantage: 'sin', name: 'probe-1' }, WRITTEN), root)
  const value = (length: number) => Buffer.alloc(length, 'x')
  const setOf = (key: string, octets: Buffer) => [
    `*3\r\n$3\r\nSET\r\n$${key.length}\r\n${key}\r\n$${octets.length}\r\n`,
    octets,
  ]
  /** Sends these octets as the agent. Resolves when Redis has taken them all, or has closed the connection. */
  const send = (...octets: readonly (string | Buffer)[]) =>
    new Promise<Socket>((resolve) => {
      const socket = connect(small.port, '127.0.0.1')
      socket.on('error', () => undefined)
      socket.on('close', () => resolve(socket))
      socket.write('AUTH agent secret\r\n')
      for (const chunk of octets) socket.write(chunk)
      socket.write('\r\n', () => resolve(socket))
    })
  const keys = [AGENT, ...WRITTEN.map((part) => `${AGENT}:${part}`)].map((key) => `windrose:{prod}:${key}`)
  const max = value(32 * 1024 * 1024)
  const sockets: Socket[] = []
  for (const key of keys) {
    sockets.push(await send(...setOf(key, max)))
    await until(async () => (await root.strlen(key)) === max.length)
  }
  for (const key of keys.slice(0, 2)) sockets.push(await send(...setOf(key, value(200 * 1024 * 1024))))
  // Values that never end, and commands that are never executed.
  const half = setOf(keys[0]!, max).map((part) => (part === max ? max.subarray(100) : part))
  for (let i = 0; i < 10; i++) sockets.push(await send(...half))
  sockets.push(await send('MULTI\r\n', ...Array.from({ length: 10 }, () => [...setOf(keys[0]!, max), '\r\n']).flat()))
  const server = small.client()
  await server.auth('server', 'secret')
  expect(await server.set(`windrose:{prod}:${SERVER}`, 'x')).toBe('OK')
  expect(await root.strlen(keys[0]!)).toBe(max.length)
  for (const socket of sockets) socket.destroy()
  for (const client of [root, server]) client.disconnect()
  await small.stop()
})
