import { Worker } from 'node:worker_threads'
import { compileWithin } from './compile-thread.ts'

// It is called when a thread ends, which may be after the last test.
jest.mock('@windrose/system/return-memory', () => ({
  holdMemory: async () => undefined,
  returnMemory: async () => undefined,
}))

const entry = (source: string): URL => new URL(`data:text/javascript,${encodeURIComponent(source)}`)

test('a compilation that takes too long is aborted with a reason, and the next one starts', async () => {
  const hanging = compileWithin(100, entry('setInterval(() => undefined, 1000)'))
  const refusal = { refusal: 'compiling failed: it took longer than 0.1 s', problems: [], thread: 'ended' }
  expect(await hanging.everything({ file: 'windrose.yaml' })).toEqual(refusal)
  expect(await hanging.everything({ file: 'windrose.yaml' })).toEqual(refusal)
})

test('a compile thread that cannot be started is a refusal, not a rejection', async () => {
  // Node refuses this address before it starts a thread, as it does when the system allows no more threads.
  const compiler = compileWithin(100, new URL('http://127.0.0.1/'))
  expect(await compiler.everything({ file: 'windrose.yaml' })).toMatchObject({ problems: [], thread: 'not started' })
})

test('the next compilation uses the same thread, and one that comes while the thread is ending gets another', async () => {
  const counting = compileWithin(
    10_000,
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
  })
  expect(last).toEqual(expect.any(Number))
  expect(last).not.toBe(first)
})
