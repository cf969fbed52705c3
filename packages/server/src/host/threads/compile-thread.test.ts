import { Worker } from 'node:worker_threads'
import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { compileThread } from './compile-thread.ts'

const entry = (source: string): URL => new URL(`data:text/javascript,${encodeURIComponent(source)}`)

test('a compilation that takes too long is aborted with a reason, and the next one starts', async () => {
  const clock = new TestClock()
  const hanging = compileThread(clock, entry('setInterval(() => undefined, 1000)'))
  const refusal = { refusal: 'compiling failed: it took longer than 180 s', problems: [], thread: 'ended' }
  for (let i = 0; i < 2; i++) {
    const result = hanging.everything({ file: 'windrose.yaml' })
    await clock.advance(190_000)
    expect(await result).toEqual(refusal)
  }
})

test('a compile thread that cannot be started is a refusal, not a rejection', async () => {
  // Node refuses this address before it starts a thread, as it does when the system allows no more threads.
  const compiler = compileThread(new TestClock(), new URL('http://127.0.0.1/'))
  expect(await compiler.everything({ file: 'windrose.yaml' })).toMatchObject({ problems: [], thread: 'not started' })
})

test('the next compilation uses the same thread, and one that comes while the thread is ending gets another', async () => {
  const clock = new TestClock()
  const counting = compileThread(
    clock,
    entry(`import { parentPort, threadId } from 'node:worker_threads'
      parentPort.on('message', () => parentPort.postMessage(threadId))`),
  )
  const compile = () => counting.everything({ file: 'windrose.yaml' })
  const first = await compile()
  expect(await compile()).toBe(first)
  const { terminate } = Worker.prototype
  const last = await new Promise((resolve) => {
    Worker.prototype.terminate = function () {
      Worker.prototype.terminate = terminate
      const ended = terminate.call(this)
      resolve(compile())
      return ended
    }
    void clock.advance(61_000)
  })
  expect(last).toEqual(expect.any(Number))
  expect(last).not.toBe(first)
  await clock.advance(61_000)
})

test('the first compilation begins before it is asked for, in a thread that ends with it', async () => {
  const clock = new TestClock()
  const compiler = compileThread(
    clock,
    entry(`import { parentPort, threadId } from 'node:worker_threads'
      parentPort.on('message', ({ request }) => {
        for (const message of ['loaded', { file: request.files.file, threadId }]) parentPort.postMessage(message)
      })`),
  )
  await compiler.begin({ file: 'first' }, false)
  const first = await compiler.everything({ file: 'first' })
  const next = await compiler.everything({ file: 'next' })
  expect([first, next]).toMatchObject([{ file: 'first' }, { file: 'next' }])
  expect(next.threadId).not.toBe(first.threadId)
  await clock.advance(61_000)
})

test('the thread of the start also compiles a saved revision', async () => {
  const clock = new TestClock()
  const compiler = compileThread(
    clock,
    entry(`import { parentPort, threadId } from 'node:worker_threads'
      parentPort.on('message', () => parentPort.postMessage({ configuration: { takesRevisions: true }, threadId }))`),
  )
  await compiler.begin({ file: 'first' }, false)
  expect(await compiler.everything({ file: 'first' })).toEqual(await compiler.everything({ file: 'revision' }))
  await clock.advance(61_000)
})

test.each([
  ['throw new Error("damaged")', 'damaged'],
  ['process.exit(3)', 'the thread ended with code 3'],
])('a start does not wait for ever for a thread that runs %s', async (code, why) => {
  const compiler = compileThread(new TestClock(), entry(code))
  await compiler.begin({ file: 'first' }, false)
  expect(await compiler.everything({ file: 'first' })).toMatchObject({ refusal: `compiling failed: ${why}` })
})
