import { AMS, ORD, SIN, World } from './testing/world.ts'

const step = (name) => (body) => ({ ...body, steps: [...body.steps, name] })
const UPGRADES = [step('to 2'), step('to 3')]
const withFormat = (format) => ({ upgrades: { overrides: UPGRADES.slice(0, format - 1) } })

test('a part is upgraded once from the format in which it was written, even if another format has the same text', async () => {
  const world = new World()
  const keys = [AMS, 'server:ams/ns4', SIN, 'server:sin/ns5']
  const writers = [1, 1, 2, 3].map((format, i) => world.start(keys[i], withFormat(format)))
  for (const { replicator } of writers)
    for (const name of ['overrides', 'revoked']) replicator.publishPart(name, { steps: [] })
  const reader = world.start(ORD, withFormat(3))
  await world.beats(2, ...writers, reader)
  const stepsOf = (process, name) => keys.map((key) => process.entryOf(key)?.parts.get(name).body.steps.join())
  expect(stepsOf(reader, 'overrides')).toEqual(['to 2,to 3', 'to 2,to 3', 'to 3', ''])
  expect(stepsOf(reader, 'revoked')).toEqual(['', '', '', ''])
  // The first writer reads the later formats as they are.
  expect(stepsOf(writers[0], 'overrides')).toEqual([undefined, '', '', ''])
})

test('a process upgrades the parts that it recalls from a store and from its saved state', async () => {
  const world = new World()
  const before = world.start(AMS)
  const other = world.start(ORD)
  for (const { replicator } of [before, other]) replicator.publishPart('overrides', { steps: [] })
  await world.beats(2, before, other)
  const onOwnPart = jest.fn()
  const next = world.start(AMS, { ...withFormat(2), remembered: before.replicator.memory(['overrides']), onOwnPart })
  expect(next.entryOf(ORD).parts.get('overrides').body).toEqual({ steps: ['to 2'] })
  next.replicator.publishPart('overrides', {})
  await world.beats(1, next)
  expect(onOwnPart).toHaveBeenLastCalledWith('overrides', { steps: ['to 2'] })
})

const NEWER = Buffer.from('{"format":2}')

async function textOf(process, key) {
  const [octets] = await process.stores[0].read([key], 1000)
  return Buffer.from(octets).toString()
}

test('a process does not overwrite its own entry of a newer format, says so, and writes once that is deleted', async () => {
  const world = new World()
  const a = world.start(AMS)
  const b = world.start(ORD)
  await a.stores[0].write([[AMS, NEWER]])
  a.replicator.publish({ who: 'a' }, true)
  await world.beats(10, a, b)
  expect(await textOf(a, AMS)).toBe(`${NEWER}`)
  expect(b.entryOf(AMS).body).toEqual({ who: 'a' })
  expect(a.problems).toMatchObject([{ key: AMS, message: expect.stringMatching(/newer format.*upgrade this machine/) }])
  expect(b.problems).toMatchObject([{ key: AMS, message: expect.stringMatching(/is ignored: it has a newer format/) }])
  world.memories[0].values.delete(AMS)
  await world.beats(1, a)
  expect(await textOf(a, AMS)).toContain('"who":"a"')
})

test.each([AMS, ORD])('a store whose entry %s has a newer format counts as lost, and not as empty', async (key) => {
  const world = new World(1)
  const a = world.start(AMS)
  await a.stores[0].write([[key, NEWER]])
  await world.beats(100, a)
  expect(a.replicator).toMatchObject({ hasReadStores: true, hasReadFleet: false })
  world.memories[0].values.delete(key)
  await world.beats(100, a)
  expect(a.replicator.hasReadFleet).toBe(true)
})
