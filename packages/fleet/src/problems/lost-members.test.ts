import { generateKeyPairSync } from 'node:crypto'
import { MemoryStore, SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { readSavedFleet } from '../state/read-saved-fleet.ts'
import { passTogether, TestServer } from '../testing/fleet.ts'

const lostBy = ({ fleet }) =>
  fleet.problems.all.flatMap(({ kind, subject }) => (kind === 'witness_lost' ? subject : []))
const accusations = ({ lines }) => lines.filter((line) => line.includes('last heartbeat'))

async function meet(settings = {}) {
  const memory = new SharedMemory()
  const [fra, iad, sin] = ['fra', 'iad', 'sin'].map((name) => new TestServer(name, [memory], settings))
  await passTogether(20, fra, iad, sin)
  return { memory, fra, iad, sin }
}

afterEach(() => jest.restoreAllMocks())

test('nobody is called lost while the only store is down, or while the others reconnect to it', async () => {
  const { memory, fra, iad, sin } = await meet()
  memory.isLost = true
  await passTogether(120, fra, iad, sin)
  memory.isLost = false
  await fra.pass(6)
  await passTogether(20, fra, iad, sin)
  expect(accusations(fra)).toEqual([])
})

test.each([
  ['hangs', 'read', () => new Promise(() => undefined)],
  ['refuses writes', 'write', () => Promise.reject(new Error('OOM'))],
])('nobody is called lost while the only store %s', async (_, method, instead) => {
  const { fra } = await meet()
  jest.spyOn(MemoryStore.prototype, method).mockImplementation(instead)
  for (let i = 0; i < 30; i++) {
    void fra.pass(2)
    await new Promise(setImmediate)
  }
  expect(accusations(fra)).toEqual([])
})

test('with a store so slow that a beat takes 6 s, only the member that has died is called lost', async () => {
  const { fra, iad } = await meet()
  // The exchanges overlap, so a read may find no news, and the next one the news of two beats.
  for (let i = 0; i < 10; i++) {
    for (const server of i % 2 === 0 ? [fra, iad] : [iad, fra]) {
      for (const ms of [2000, 2000]) server.stepAfter(ms)
      await server.pass(2)
    }
  }
  expect(accusations(fra)).toEqual([expect.stringContaining('server sin/sin lost')])
})

test('a member that was lost before the last store stays lost until it is heard', async () => {
  const { memory, fra, iad, sin } = await meet()
  await passTogether(12, fra, iad)
  expect(lostBy(fra)).toEqual(['sin/sin'])
  for (const isLost of [true, false]) {
    memory.isLost = isLost
    await passTogether(60, fra, iad)
  }
  expect(accusations(fra)).toHaveLength(1)
  await passTogether(4, fra, iad, sin)
  expect(lostBy(fra)).toEqual([])
})

test('A11: a server that restarts without a store still knows who was lost, and calls nobody else lost', async () => {
  const { privateKey, publicKey } = generateKeyPairSync('ed25519')
  const listed = new Map(['fra', 'iad', 'sin'].map((name) => [`server:${name}/${name}`, [publicKey]]))
  const keys = { sign: () => privateKey, trust: () => listed }
  const { memory, fra, iad } = await meet({ keys })
  await passTogether(20, fra, iad)
  memory.isLost = true
  let server = fra
  for (const startedAt of [2, 3]) {
    await server.pass(60)
    await server.fleet.save()
    server = new TestServer('fra', [memory], { keys, startedAt, saved: readSavedFleet(server.saved) })
    server.skewMs = startedAt * 600_000
    await server.pass(20)
    expect(lostBy(server)).toEqual(['sin/sin'])
  }
})

test('the loss of the last store does not end the problem of a member that is cut off', async () => {
  const { memory, fra, iad, sin } = await meet()
  sin.isCut = true
  await passTogether(4, fra, iad, sin)
  memory.isLost = true
  await passTogether(60, fra, iad, sin)
  expect(lostBy(fra)).toEqual(['sin/sin'])
})

test('a member that dies while no store is left is called lost soon after one returns', async () => {
  const { memory, fra, iad } = await meet()
  memory.isLost = true
  await passTogether(60, fra, iad)
  expect(lostBy(fra)).toEqual([])
  memory.isLost = false
  await passTogether(16, fra, iad)
  expect(lostBy(fra)).toEqual(['sin/sin'])
})
