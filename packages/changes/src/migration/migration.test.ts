import { createHash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { TargetState } from '@windrose/health'
import { readFirstVerdicts } from '@windrose/migrations'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { serverAcl, visitRedis } from '@windrose/store'
import { realMachine } from '@windrose/system'
import { eventually } from '../../../../test/support/processes.ts'
import { earlierAcl } from '../../../migrations/src/first-build/earlier-store.ts'
import { RedisServer } from '../../../store/src/testing/redis-server.ts'
import { migrate as migrateWith } from './migration.ts'

const NOW = Date.now()
const drain = (id, more = {}) => ({
  id,
  target: { kind: 'site', site: 'fra' },
  action: 'drain',
  reason: 'work',
  author: 'alice',
  createdAt: NOW - 60_000,
  ...more,
})

let redis: RedisServer
let client: ReturnType<RedisServer['client']>
let opened: { close(): Promise<void> }[] = []

beforeAll(async () => {
  redis = await RedisServer.start()
  client = redis.client()
})
afterAll(async () => {
  client.disconnect()
  await redis.stop()
})
afterEach(async () => {
  for (const fixture of opened.reverse()) await fixture.close()
  opened = []
  await client.flushall()
})

async function open(): Promise<ServerFixture> {
  const server = await openFixture(CONFIG, { host: { visitStore: (...visit) => visitRedis(realMachine, ...visit) } })
  opened.push(server)
  return server
}

async function migrate(server, { url = undefined, ...health } = {}) {
  const stores = url === undefined ? [] : [{ url, label: 'the store' }]
  await migrateWith({ ...server, stores }, server.history, { stores, namespace: 'default', ...health })
}

function writeOverrides({ stateDir }, overrides) {
  writeFileSync(join(stateDir, 'overrides.json'), JSON.stringify({ format: 1, overrides }))
}

function writeHealth({ stateDir }, overrides, targets = []) {
  const body = JSON.stringify({ format: 1, overrides, targets })
  writeFileSync(join(stateDir, 'health.json'), `${createHash('sha256').update(body).digest('hex')}\n${body}\n`)
}

/** Writes what the first release wrote when an override was put or removed. */
async function store(action, override, by = override.author) {
  const text = JSON.stringify(override)
  if (action === 'put') await client.hset('{windrose:default}:overrides', override.id, text)
  else await client.hdel('{windrose:default}:overrides', override.id)
  await client.xadd('{windrose:default}:audit', '*', 'action', action, 'by', by, 'override', text)
}

const inForce = ({ fleet }) => fleet.overrides.inForce.map(({ id }) => id)
const failures = ({ lines }) => lines.filter(({ event }) => event === 'migration_failed').map(({ msg }) => msg)

test('the drains of overrides.json are in force, except expired ones, and the file stays', async () => {
  const server = await open()
  writeOverrides(server, [drain('a'), drain('b', { expiresAt: NOW - 1 })])
  await server.lifecycle.prepareFirstAnswer()
  expect(inForce(server)).toEqual(['a'])
  expect(server.lines.filter(({ event }) => event === 'override_migrated')).toHaveLength(1)
  expect(readFileSync(join(server.stateDir, 'overrides.json'), 'utf8')).toContain('"id":"b"')
})

test('a file is migrated once, even if the state file is lost', async () => {
  const first = await open()
  const second = await open()
  writeOverrides(first, [drain('a')])
  await migrate(first)
  await migrate({ ...second, stateDir: first.stateDir, stateFile: first.stateFile })
  expect(inForce(second)).toEqual([])
})

test('the partial drains and revocations that only instructions.json has are taken once', async () => {
  const first = await open()
  const second = await open()
  const revoked = { made: [{ id: 'token', sha256: 'token', createdAt: NOW }], cleared: [] }
  await first.stateFile('instructions.json').save(() => ({ partial: [drain('half', { percent: 50 })], revoked }))
  await migrate(first)
  await migrate({ ...second, stateDir: first.stateDir, stateFile: first.stateFile })
  const seen = [first, second].map((server) => [inForce(server), server.fleet.revoked.inForce.length])
  expect(seen).toEqual([
    [['half'], 1],
    [[], 0],
  ])
})

test('a cleared drain stays cleared when its file has changed and is read again', async () => {
  const server = await open()
  writeOverrides(server, [drain('a')])
  await migrate(server)
  await server.fleet.clear({ id: 'a', by: 'bob', at: NOW })
  writeOverrides(server, [drain('a'), drain('b')])
  await migrate(server)
  expect(inForce(server)).toEqual(['b'])
})

test('a file does not count as migrated while the state cannot be saved', async () => {
  const server = await open()
  writeOverrides(server, [drain('a')])
  await migrate({ ...server, fleet: Object.create(server.fleet, failingDisk(server.fleet)) })
  expect([inForce(server), existsSync(join(server.stateDir, 'migrated.json'))]).toEqual([['a'], false])
})

function failingDisk(fleet) {
  return {
    problems: { value: { set: () => {}, all: [{ kind: 'state_not_saved' }] } },
    change: { value: fleet.change.bind(fleet) },
  }
}

test('a damaged override is reported at every start, and the others are taken', async () => {
  const server = await open()
  writeOverrides(server, [drain('a', { target: { kind: 'pool' } }), drain('b')])
  await migrate(server)
  await migrate(server)
  expect(inForce(server)).toEqual(['b'])
  expect(failures(server)).toEqual(Array(2).fill(expect.stringContaining('1 of 2 overrides are damaged')))
  expect(server.fleet.problems.all.map(({ kind }) => kind)).toContain('migration_failed')
})

test.each([
  ['overrides.json', '{"format":1,"overr', 'expected JSON with format 1'],
  ['overrides.json', '{"format":1}', 'expected a list'],
  ['health.json', '00\n{"format":1,"overrides":[]}', 'its checksum is wrong'],
])('%s with the text %j is reported', async (name, text, problem) => {
  const server = await open()
  writeFileSync(join(server.stateDir, name), text)
  await migrate(server)
  expect(failures(server)).toEqual([expect.stringContaining(problem)])
})

test('an endpoint that was down in health.json of the first release starts as down', async () => {
  const server = await open()
  const { endpointIndex } = server.fleet
  const { id } = endpointIndex.targets.find(({ address }) => address === '192.0.2.2')!
  const down = 'AefEq/aqNAESY29ubmVjdGlvbiByZWZ1c2VkAQoBBQEAAAFhCgEFAQAA'
  writeHealth(server, [], [[id, down]])
  const verdicts = readFirstVerdicts(server.host.disk, server.stateDir, endpointIndex.endpoints)!.verdicts['']!
  expect([verdicts['web/iad/192.0.2.2']![0], verdicts['web/fra/192.0.2.1']![0]]).toEqual([
    TargetState.down,
    TargetState.none,
  ])
})

test('the drains in Redis are in force, and its audit is in the history', async () => {
  const server = await open()
  await store('put', drain('a', { action: 'down', createdAt: NOW - 90_000 }))
  await store('put', drain('a'))
  await store('put', drain('b'))
  await store('remove', drain('b'), 'bob')
  await migrate(server, { url: redis.url })
  const { made, cleared } = await server.history.overrides()
  expect(server.fleet.overrides.inForce).toEqual([drain('a')])
  expect([...made.keys()].sort()).toEqual(['a', `a-${NOW - 90_000}`, 'b'])
  expect([...cleared.values()].map(({ by }) => by).sort()).toEqual(['alice', 'bob'])
  expect(await client.hlen('{windrose:default}:overrides')).toBe(1)
})

test('a server with an empty disk does not take a drain from Redis a second time', async () => {
  const first = await open()
  const second = await open()
  await store('put', drain('a'))
  await migrate(first, { url: redis.url })
  await migrate(second, { url: redis.url })
  expect([inForce(first), inForce(second)]).toEqual([['a'], []])
})

test('what was removed or replaced in Redis ends the older copy in health.json', async () => {
  const server = await open()
  writeHealth(server, [drain('a'), drain('b'), drain('c')])
  await store('remove', drain('a'))
  await store('put', drain('b', { action: 'down', createdAt: NOW }))
  await migrate(server, { url: redis.url })
  expect(inForce(server)).toEqual(['c', `b-${NOW}`])
})

test('with health.keys, a drain that only Redis has is reported and not taken', async () => {
  const server = await open()
  writeHealth(server, [drain('a')])
  await store('remove', drain('a'))
  await store('put', drain('b'))
  await migrate(server, { url: redis.url, keysFile: 'fleet.yaml' })
  expect(inForce(server)).toEqual(['a'])
  expect(failures(server)).toEqual([expect.stringContaining('drain of site:fra (alice: work) is not signed')])
})

test('an ACL that hides former keys is reported with rules that are enough, and only if there are such keys', async () => {
  const url = redis.url.replace('//', '//server:secret@')
  await client.acl('SETUSER', 'server', '>secret', ...serverAcl('default').split(' '))
  const fresh = await open()
  const upgraded = await open()
  await migrate(fresh, { url })
  await store('put', drain('a'))
  await migrate(upgraded, { url })
  expect([failures(fresh), failures(upgraded)]).toEqual([[], [expect.stringContaining(earlierAcl('default'))]])
  await client.acl('SETUSER', 'server', ...earlierAcl('default').split(' '))
  await migrate(upgraded, { url })
  expect(inForce(upgraded)).toEqual(['a'])
})

test('a Redis that does not let the server in holds nothing up, and is read when it does', async () => {
  const server = await open()
  await store('put', drain('a'))
  await migrate(server, { url: redis.url.replace('//', '//late:secret@') })
  expect(inForce(server)).toEqual([])
  await client.acl('SETUSER', 'late', 'on', '>secret', '~*', '+@all')
  const taken = await eventually(
    () => inForce(server),
    (ids) => ids.length > 0,
  )
  expect(taken).toEqual(['a'])
})
