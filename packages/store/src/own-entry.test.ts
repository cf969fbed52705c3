import { BEAT_MS } from '@windrose/system'
import { AMS, ORD, PROBE, type Process, World } from './testing/world.ts'

let world: World
beforeEach(() => {
  world = new World()
})

/** Starts a process at a given time; its entry says which process it is. */
function start(who: string, options = {}): Process {
  world.now += 1
  const process = world.start(AMS, options)
  process.replicator.publish({ who })
  return process
}

describe('a name that two processes use', () => {
  test('a name that two processes use stays with its owner, however often another process starts with it', async () => {
    const first = start('first')
    const other = world.start(ORD)
    await world.beats(2, first, other)
    for (let i = 0; i < 5; i++) {
      const second = start('second')
      for (let beat = 0; beat < 7; beat++) {
        await world.beats(1, second, first, other)
        expect(other.entryOf(AMS)?.body).toEqual({ who: 'first' })
      }
      expect(second.replicator.isDisplaced).toBe(true)
      expect(second.problems).toMatchObject([{ event: 'name_in_use', key: AMS }])
    }
    expect(first.replicator.isDisplaced).toBe(false)
    expect(first.problems).toEqual([])
  })

  test('a name that two processes use goes to the other process when the owner stops writing', async () => {
    const first = start('first')
    const other = world.start(ORD)
    await world.beats(2, first, other)
    const second = start('second')
    await world.beats(5, first, second, other)
    await world.beats(6, second, other)
    expect(other.entryOf(AMS)?.body).toEqual({ who: 'second' })
    expect(second.replicator.isDisplaced).toBe(false)
  })

  test('a name that two processes use goes to the process that started first, if both took it while they could not see each other', async () => {
    const first = start('first')
    const second = start('second')
    const other = world.start(ORD)
    first.reach(0)
    second.reach(1)
    other.reach()
    await world.beats(10, first, second, other)
    for (const process of [first, second, other]) process.reach(0, 1)
    await world.beats(5, first, second, other)
    expect([first, second].map(({ replicator }) => replicator.isDisplaced)).toEqual([false, true])
    for (let i = 0; i < 10; i++) {
      await world.beats(1, second, first, other)
      expect(other.entryOf(AMS)?.body).toEqual({ who: 'first' })
    }
  })
})

describe('a process that finds an entry under its name that it did not write', () => {
  test('continues with a higher version number', async () => {
    const a = start('a')
    const b = world.start(ORD)
    a.replicator.publishPart('checks', { list: 'one' })
    await world.beats(2, a, b)
    const entry = { format: 1, life: 9_000_000, beat: 5, start: 1, parts: {}, body: { who: 'forged' } }
    for (const memory of world.memories) memory.values.set(AMS, Buffer.from(JSON.stringify(entry)))
    await world.beats(7, a, b)
    expect(b.entryOf(AMS)).toMatchObject({ body: { who: 'a' }, incarnation: 9_000_001 })
    expect(b.entryOf(AMS)?.parts.get('checks')?.body).toEqual({ list: 'one' })
  })

  test('takes a dead process for no rival when its last entry is copied over an older one', async () => {
    const put = (beat) => {
      const entry = { format: 1, life: 1, beat, start: 1, parts: {}, body: {} }
      for (const memory of world.memories) memory.values.set(AMS, Buffer.from(JSON.stringify(entry)))
    }
    put(5)
    const a = start('a')
    await world.beats(1, a)
    put(50)
    await world.beats(7, a)
    expect(a.problems).toEqual([])
  })

  test('writes its parts again to a store that was restored from a backup', async () => {
    const a = start('a')
    const b = world.start(ORD)
    a.replicator.publishPart('checks', { list: 'old' })
    await world.beats(2, a, b)
    const [memory] = world.memories
    const backup = new Map(memory!.values)
    a.replicator.publishPart('checks', { list: 'new' })
    await world.beats(2, a, b)
    for (const [key, octets] of backup) memory!.values.set(key, octets)
    await world.beats(1, a)
    expect(Buffer.from(memory!.values.get(`${AMS}:checks`)!).toString()).toContain('"list":"new"')
  })

  test('writes its parts again to a store in which another process replaced everything with unreadable values', async () => {
    const a = start('a')
    const b = world.start(ORD)
    a.replicator.publishPart('checks', { list: 'one' })
    await world.beats(2, a, b)
    const [memory] = world.memories
    for (const key of [AMS, `${AMS}:checks`]) memory!.values.set(key, Buffer.alloc(20_000_000))
    await world.beats(2, a, b)
    expect(memory!.values.get(`${AMS}:checks`)!.toString()).toContain('"list":"one"')
  })

  test('ignores garbage under its name', async () => {
    const a = start('a')
    const b = world.start(ORD)
    for (const text of ['', '{', 'null', '[]', '{"format":1}']) {
      for (const memory of world.memories) memory.values.set(AMS, Buffer.from(text))
      await world.beats(2, a, b)
      expect(b.entryOf(AMS)?.body).toEqual({ who: 'a' })
    }
  })
})

describe('a process that starts with the saved state of another', () => {
  let first: Process
  let other: Process
  beforeEach(async () => {
    first = start('first')
    other = world.start(ORD)
    await world.beats(2, first, other)
  })
  const startCopy = (more = {}) => start('copy', { remembered: first.replicator.memory(), ...more })

  test('a clone leaves the name to its running original, reports that, and takes the name when the original ends', async () => {
    const clone = startCopy()
    await world.beats(4, clone, first, other)
    for (let beat = 0; beat < 20; beat++) {
      await world.beats(1, first, clone, other)
      expect(other.entryOf(AMS)?.body).toEqual({ who: 'first' })
    }
    expect([first.problems, clone.problems]).toMatchObject([[], [{ event: 'name_in_use' }]])
    await world.beats(6, clone, other)
    expect([other.entryOf(AMS)?.body, clone.replicator.isDisplaced]).toEqual([{ who: 'copy' }, false])
  })

  test('a clone whose clock is behind and its original agree on one owner of the name', async () => {
    const clone = startCopy({ startedAt: 5 })
    await world.beats(10, clone, first, other)
    expect([first, clone].filter(({ replicator }) => replicator.isDisplaced)).toHaveLength(1)
  })

  test('a process is heard at once after each restart on empty stores, although its clock has gone back', async () => {
    for (const startedAt of [500, 50, 5]) {
      for (const memory of world.memories) memory.empty()
      first = startCopy({ startedAt })
      await world.beats(1, first, other)
      expect(other.entryOf(AMS)?.start).toBe(startedAt)
    }
  })

  test.each([undefined, 'x', {}, 2_000_000.5, 1e300, Number.MAX_SAFE_INTEGER])(
    'a process is heard although its saved incarnation is %p',
    async (incarnation) => {
      await world.beats(1, startCopy({ remembered: { ...first.replicator.memory(), incarnation } }), other)
      expect(other.entryOf(AMS)?.body).toEqual({ who: 'copy' })
    },
  )

  test.each([5, 2_000_000])(
    'a restart at time %i is no conflict, although a store shows ever later entries from before',
    async (startedAt) => {
      const { values } = world.memories[0]!
      const late: Uint8Array[] = []
      for (let beat = 0; beat < 8; beat++) {
        await world.beats(1, first, other)
        late.push(values.get(AMS)!)
      }
      const next = startCopy({ startedAt })
      for (const entry of late) {
        values.set(AMS, entry)
        await world.beats(1, next, other)
        expect(other.entryOf(AMS)?.body).toEqual({ who: 'copy' })
      }
      expect(next.problems).toEqual([])
    },
  )
})

describe.each([ORD, PROBE])('a takeover, as %s reads it', (key) => {
  let owner: string
  let old: Process
  let next: Process
  let reader: Process
  beforeEach(async () => {
    owner = 'old'
    old = start('old', { mayWrite: () => owner === 'old' })
    reader = world.start(key)
    await world.beats(2, old, reader)
    next = start('next', { remembered: old.replicator.memory(), mayWrite: () => owner === 'next' })
  })

  test('only the old process is heard during a slow takeover, while the new one hears the others', async () => {
    for (let beat = 0; beat < 30; beat++) {
      await world.beats(1, old, next, reader)
      expect(reader.entryOf(AMS)?.body).toEqual({ who: 'old' })
    }
    expect(next.entryOf(key)?.receivedAt).toBe(world.now - BEAT_MS)
    expect([old.problems, next.problems]).toEqual([[], []])
  })

  const DISTURBANCES = [
    ['the stores restart', () => world.memories.map((memory) => memory.empty())],
    ['it has urgent news', () => next.replicator.publish({ who: 'next' }, true)],
  ]

  test.each(DISTURBANCES)(
    'the new process is heard from its first beat after a takeover, even if %s before',
    async (_, disturb) => {
      await world.beats(3, next, old, reader)
      owner = 'next'
      disturb()
      await world.beats(1, next, reader)
      expect(reader.entryOf(AMS)?.body).toEqual({ who: 'next' })
    },
  )

  test('the old process is still heard after a takeover that failed', async () => {
    await world.beats(3, old, next, reader)
    old.replicator.publish({ who: 'still old' }, true)
    await world.beats(1, old, reader)
    expect(reader.entryOf(AMS)?.body).toEqual({ who: 'still old' })
  })

  test('the new process recalls the last parts of the old one before it replaces them', async () => {
    const onOwnPart = jest.fn()
    next = start('next', { remembered: old.replicator.memory(), mayWrite: () => owner === 'next', onOwnPart })
    next.replicator.publishPart('overrides', {})
    await world.beats(2, next, old)
    old.replicator.publishPart('overrides', { drained: 'fra' }, true)
    owner = 'next'
    await world.beats(1, next)
    expect(onOwnPart).toHaveBeenLastCalledWith('overrides', { drained: 'fra' })
  })

  test('a reader takes the part of the new process, although it has the number of the old one', async () => {
    old.replicator.publishPart('checks', { of: 'old' })
    next.replicator.publishPart('checks', { of: 'next' })
    await world.beats(2, old, reader)
    const before = reader.entryOf(AMS).parts.get('checks')
    owner = 'next'
    await world.beats(2, next, reader)
    const after = reader.entryOf(AMS).parts.get('checks')
    expect([before.body, after.body, after.part === before.part]).toEqual([{ of: 'old' }, { of: 'next' }, true])
  })

  test('the old process writes nothing after it has handed over', async () => {
    owner = 'next'
    await world.beats(1, next, old)
    old.replicator.publish({ who: 'late' }, true)
    await world.beats(1, reader)
    expect(reader.entryOf(AMS)?.body).toEqual({ who: 'next' })
  })

  test('it is no conflict if the old process writes once more after the takeover', async () => {
    for (owner of ['next', 'old', 'next']) await world.beats(1, next, old, reader)
    expect(reader.entryOf(AMS)?.body).toEqual({ who: 'next' })
    expect([old.problems, next.problems]).toEqual([[], []])
  })
})
