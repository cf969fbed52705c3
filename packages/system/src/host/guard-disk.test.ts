import { TestClock } from '../testing/test-clock.ts'
import { guardDisk, isDiskHang } from './guard-disk.ts'

/** A disk on which all paths hang, except those below /sound. */
function open() {
  const clock = new TestClock()
  const hanging: (() => void)[] = []
  const read = async (path) => (path.startsWith('/sound') ? path : new Promise((resolve) => hanging.push(resolve)))
  const replace = (_, write) => write({ writeFile: () => new Promise((resolve) => clock.after(3000, resolve)) })
  const disk = guardDisk({ read, replace }, clock, '/state')
  return { clock, hanging, disk, read: (path) => disk.read(path).catch((error) => isDiskHang(error) && 'hangs') }
}

test('calls for a folder that hangs take one thread, fail after five seconds and then at once, until it responds', async () => {
  const { clock, hanging, read } = open()
  const first = Promise.all(['/state/a', '/state/b', '/state/history/c'].map(read))
  expect(await read('/sound/a')).toBe('/sound/a')
  await clock.advance(5000)
  expect([...(await first), await read('/state/d')]).toEqual(Array(4).fill('hangs'))
  expect([await read('/sound/a'), hanging.length]).toEqual(['/sound/a', 1])
  hanging[0]()
  await clock.advance(0)
  const next = read('/state/a')
  hanging[1]('content')
  expect(await next).toBe('content')
})

test('any number of folders that hang take two threads', async () => {
  const { clock, hanging, read } = open()
  const all = Promise.all(Array.from({ length: 10 }, (_, i) => read(`/${i}/file`)))
  await clock.advance(5000)
  expect([new Set(await all), hanging.length]).toEqual([new Set(['hangs']), 2])
})

test('a long write that makes progress is not a hang', async () => {
  const { clock, disk } = open()
  const written = disk.replace('/state/a', async (draft) => {
    for (const piece of 'abcd') await draft.writeFile(piece)
  })
  await clock.advance(12_000)
  await expect(written).resolves.toBeUndefined()
})

test('a call of ten steps is not a hang, however long each turn of a starved thread takes', async () => {
  // As in Node.js, a timer that is overdue runs once in a turn.
  const timers = new Set<() => void>()
  const every = (_, run) => timers.add(run) && (() => timers.delete(run))
  const read = async () => {
    for (let step = 0; step < 10; step++) {
      await new Promise(setImmediate)
      for (const run of timers) run()
    }
    return 'content'
  }
  expect(await guardDisk({ read }, { every }).read('/state/a')).toBe('content')
})
