import { FileWatcher } from './file-watcher.ts'
import { TestClock } from './testing/test-clock.ts'

/** A machine with one file, which was written a minute ago. */
function open() {
  const clock = new TestClock()
  const file = { text: 'old', isThere: true, ctimeMs: clock.wallMs() - 60_000 }
  const statSync = () => {
    if (!file.isThere) throw new Error('ENOENT')
    return { dev: 1, ino: 1, size: file.text.length, mtimeMs: 0, ctimeMs: file.ctimeMs, isFile: () => true }
  }
  const disk = { statSync, stat: async () => statSync(), readText: () => file.text }
  return { clock, file, machine: { clock, disk } }
}

test('an old file is reported at the first poll, and a new version once, when it has stopped changing', async () => {
  const { clock, file, machine } = open()
  const watcher = new FileWatcher(machine, 'a', { stillMs: 200 })
  expect(await watcher.poll()).toMatchObject({ stillMs: 60_000 })
  for (const text of ['n', 'ne', 'ne']) {
    file.text = text
    await clock.advance(150)
    expect(await watcher.poll()).toBeUndefined()
  }
  await clock.advance(50)
  expect(await watcher.poll()).toMatchObject({ info: { size: 2 }, stillMs: 200 })
  expect(await watcher.poll()).toBeUndefined()
})

test('a version that could not be used is reported again, after the time that its reader asks for', async () => {
  const { clock, machine } = open()
  const watcher = new FileWatcher(machine, 'a')
  watcher.pollSync()
  watcher.reportAgain()
  expect(watcher.pollSync()).toBeDefined()
  watcher.reportAgain(65_000)
  expect(watcher.pollSync()).toBeUndefined()
  await clock.advance(5000)
  expect(watcher.pollSync()).toBeDefined()
})

test.each([true, false])(
  'new permissions are a change only if the watcher sees attributes (%s)',
  async (seesAttributes) => {
    const { file, machine } = open()
    const watcher = new FileWatcher(machine, 'a', { seesAttributes })
    await watcher.poll()
    file.ctimeMs++
    expect(await watcher.hasChanged()).toBe(seesAttributes)
    expect((await watcher.poll()) !== undefined).toBe(seesAttributes)
  },
)

test('a missing file is an error, and one that appears must stand still, however old it is', async () => {
  const { clock, file, machine } = open()
  const watcher = new FileWatcher(machine, 'a', { stillMs: 200 })
  file.isThere = false
  await expect(watcher.poll()).rejects.toThrow('ENOENT')
  expect(() => watcher.pollSync()).toThrow('ENOENT')
  file.isThere = true
  expect(await watcher.poll()).toBeUndefined()
  await clock.advance(200)
  expect(await watcher.poll()).toBeDefined()
})
