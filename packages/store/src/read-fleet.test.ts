import { AMS, ORD, World } from './testing/world.ts'

/** ORD is new, and store 0 has the entry of AMS with a part. */
async function start() {
  const world = new World()
  const old = world.start(AMS)
  old.replicator.publishPart('overrides', { drained: 'fra' })
  await world.beats(1, old)
  const fresh = world.start(ORD)
  fresh.reach(0)
  return { world, old, fresh, store: fresh.stores[0] }
}

const FAILED = () => Promise.reject(new Error('no answer'))

test('lost stores are not read stores', async () => {
  const { world, fresh } = await start()
  fresh.reach()
  await world.beats(10, fresh)
  expect(fresh.replicator).toMatchObject({ hasReadStores: true, hasReadFleet: false, reachesStore: false })
  fresh.reach(0)
  await world.beats(1, fresh)
  expect(fresh.replicator).toMatchObject({ hasReadFleet: true, reachesStore: true })
})

test.each([
  ['a part of another server', `${AMS}:overrides`],
  ['its own earlier part', `${ORD}:overrides`],
  ['the beats', ORD],
])('a store is not read while reading %s fails', async (_, key) => {
  const { world, fresh, store } = await start()
  fresh.replicator.publishPart('overrides', {})
  const read = store.read.bind(store)
  store.read = (keys, max) => (keys.includes(key) ? FAILED() : read(keys, max))
  await world.beats(10, fresh)
  expect(fresh.replicator.hasReadFleet).toBe(false)
  store.read = read
  await world.beats(4, fresh)
  expect(fresh.replicator.hasReadFleet).toBe(true)
})

test.each([
  ['lacks a part', ({ world }) => world.memories[0].values.delete(`${AMS}:overrides`)],
  ['does not list its keys', ({ store }) => Object.assign(store, { list: FAILED })],
])('a store that answers but %s counts as read only after a while', async (_, spoil) => {
  const started = await start()
  const { world, fresh } = started
  spoil(started)
  await world.beats(3, fresh)
  expect(fresh.replicator.hasReadFleet).toBe(false)
  await world.beats(2, fresh)
  expect(fresh.replicator.hasReadFleet).toBe(true)
})

test('a store that hangs is waited for, until a living server is known from another one', async () => {
  const { world, old, fresh } = await start()
  fresh.reach(0, 1)
  fresh.stores[1].list = () => new Promise(() => undefined)
  void fresh.replicator.beat()
  await world.beats(2, fresh)
  expect(fresh.replicator.hasReadFleet).toBe(false)
  await world.beats(1, old, fresh)
  expect(fresh.replicator.hasReadFleet).toBe(true)
})
