import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os, { getPriority, tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Worker } from 'node:worker_threads'
import { keepProgram } from '@windrose/system'
import { buildSync } from 'esbuild'
import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { TaskThread } from './task-thread.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-task-thread-'))
const outfile = join(folder, 'installed/worker.mjs')
const clock = new TestClock()
let thread: TaskThread
let worker: Worker
const noteWorker = (message): void => {
  worker = message.worker
}

beforeAll(() => {
  const contents = `
    import { getPriority } from 'node:os'
    import { parentPort, threadId } from 'node:worker_threads'
    import { answerTasks } from './answer-tasks.ts'
    globalThis.getPriority = getPriority
    answerTasks(async (task) => new Function('task', 'parentPort', task.code)(task, parentPort) ?? threadId, 1)`
  // The whole package needs the bundler of the program.
  const parts = ['return-memory.ts', 'thread-priority.ts'].map((name) =>
    join(__dirname, '../../../../system/src', name),
  )
  const alias = { '@windrose/system': join(folder, 'system.ts') }
  writeFileSync(alias['@windrose/system'], parts.map((part) => `export * from ${JSON.stringify(part)}`).join('\n'))
  const stdin = { contents, resolveDir: __dirname }
  buildSync({ stdin, outfile, alias, bundle: true, platform: 'node', format: 'esm', external: ['koffi'] })
  subscribe('worker_threads', noteWorker)
})
beforeEach(() => {
  thread = new TaskThread(clock, { name: 'test', entry: pathToFileURL(outfile) })
})
afterEach(() => thread.stop())
afterAll(() => {
  unsubscribe('worker_threads', noteWorker)
  rmSync(folder, { recursive: true })
})

/** Resolves to what the code returns, or else to the id of its thread, when that thread has come to rest. */
async function runAndRest(code = '', options = {}) {
  await clock.advance(0)
  const outcome = thread.run({ code, zone: new SharedArrayBuffer(1024) }, options)
  await new Promise((resolve) => worker.on('message', (word) => typeof word === 'string' && resolve(word)))
  return (await outcome).answer
}

test('a small thread is kept for a minute after each task', async () => {
  const first = await runAndRest()
  for (let i = 0; i < 2; i++) {
    await clock.advance(59_000)
    expect(await runAndRest()).toBe(first)
  }
  await clock.advance(61_000)
  expect(await runAndRest()).not.toBe(first)
})

test('a thread is kept after a task that has left much garbage', async () => {
  const first = await runAndRest('task.garbage = Array.from({ length: 2e6 }, (_, i) => ({ i }))')
  expect(await runAndRest()).toBe(first)
})

test('a kept thread does not hold the shared buffers of its last task', async () => {
  await runAndRest('globalThis.zone = new WeakRef(task.zone)')
  expect(await runAndRest('return zone.deref() === undefined')).toBe(true)
})

test.each([
  ['has a large heap', 'globalThis.cache = new Array(6e6).fill(0.5)', {}],
  ['has large buffers', 'globalThis.cache = new Uint8Array(5e7)', {}],
  ['still holds its task', 'globalThis.cache = task', {}],
  ['is not wanted for later tasks', '', { endsAtRest: true }],
])('a thread that %s ends when it comes to rest', async (_, code, options) => {
  expect(await runAndRest(code, options)).not.toBe(await runAndRest())
})

/** The nice value of the thread. A new thread gets its priority while it begins with its first task. */
const niceOfTask = async (options = {}) => {
  await runAndRest('', options)
  return runAndRest('return getPriority()', options)
}

test('an urgent task has the priority of the process, also after tasks that had the lowest', async () => {
  const behind = await niceOfTask()
  expect(behind).toBeGreaterThanOrEqual(7)
  expect(await runAndRest('return getPriority()', { isUrgent: true })).toBe(getPriority())
  expect(await niceOfTask()).toBe(behind)
})

/** Hurries a task that is running at the lowest priority. Resolves to its outcome, and to whether it has kept its thread. */
async function hurryRunningTask() {
  await niceOfTask()
  await clock.advance(0)
  const before = worker
  const gate = new Int32Array(new SharedArrayBuffer(4))
  const outcome = thread.run({ code: 'Atomics.wait(task.gate, 0, 0); return getPriority()', gate })
  thread.hurry(true)
  Atomics.store(gate, 0, 1)
  Atomics.notify(gate, 0)
  return { ...(await outcome), keepsThread: worker === before }
}

;(process.getuid() === 0 ? test : test.skip)(
  'a task that is running gets the priority of the process when it is hurried',
  async () => {
    expect(await hurryRunningTask()).toEqual({ answer: getPriority(), keepsThread: true })
  },
)

test('without the permission to raise a priority, a hurried task begins again in a new thread', async () => {
  const { setPriority } = os
  const withoutPermission = jest.spyOn(os, 'setPriority').mockImplementation((systemThread, nice) => {
    if (nice < getPriority(systemThread)) throw new Error('EACCES')
    setPriority(systemThread, nice)
  })
  const outcome = await hurryRunningTask().finally(() => withoutPermission.mockRestore())
  expect(outcome).toEqual({ answer: getPriority(), keepsThread: false })
})

test('a report that crosses the next task does not end the thread', async () => {
  expect(await thread.run({ code: 'parentPort.postMessage("large"); return 7' })).toEqual({ answer: 7 })
})

test('a thread of the installed program is not kept once the program is copied', async () => {
  await runAndRest()
  const remove = await keepProgram(pathToFileURL(join(folder, 'installed')), join(folder, 'copy'))
  // This task bypasses the line, as if it had begun before the copy was made.
  worker.postMessage({ code: '' })
  await new Promise((resolve) => worker.on('exit', resolve))
  await remove()
})
