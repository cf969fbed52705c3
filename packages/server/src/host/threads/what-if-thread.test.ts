import type { WhatIfTask } from '@windrose/what-if'
import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { WhatIfThread } from './what-if-thread.ts'

const TASK = { kind: 'replay', present: {}, request: { config: '/x', queries: '' } } as unknown as WhatIfTask

const clock = new TestClock()
const threads: WhatIfThread[] = []
afterEach(() => Promise.all(threads.splice(0).map((thread) => thread.stop())))

/** A thread that runs these lines instead of the worker. */
function threadOf(lines: string): WhatIfThread {
  const text = `import { parentPort } from 'node:worker_threads'; ${lines}`
  const thread = new WhatIfThread(clock, new URL(`data:text/javascript,${encodeURIComponent(text)}`), 64)
  threads.push(thread)
  return thread
}

const FOREVER = 'setInterval(() => undefined, 1000)'
const HANGS = 'parentPort.on("message", ({ hangs }) => { while (hangs); })'

const ECHO = 'let n = 0; parentPort.on("message", ({ kind }) => parentPort.postMessage({ got: kind, n: ++n }))'

test('the answer is what the thread posts; the next question uses the same thread, and a later one another', async () => {
  const thread = threadOf(ECHO)
  expect(await thread.run(TASK)).toEqual({ got: 'replay', n: 1 })
  expect(await thread.run(TASK)).toEqual({ got: 'replay', n: 2 })
  await clock.advance(61_000)
  expect(await thread.run(TASK)).toEqual({ got: 'replay', n: 1 })
})

test.each([
  ['fails', 'throw new Error("the file is damaged")', 'it failed: the file is damaged'],
  ['ends without a word', 'process.exit(1)', 'it was stopped'],
  [
    'takes too much memory',
    'const all = []; for (;;) all.push(new Array(10000).fill({}))',
    'it failed: Worker terminated',
  ],
])('a thread that %s gives an explanation, and the next question can run', async (_, lines, sentence) => {
  const thread = threadOf(lines)
  for (let i = 0; i < 2; i++) {
    expect(await thread.run(TASK)).toEqual({ unavailable: expect.stringContaining(sentence) })
  }
})

test('a thread that takes too long gives an explanation, and the next question can run', async () => {
  const thread = threadOf(FOREVER)
  for (let i = 0; i < 2; i++) {
    const answer = thread.run(TASK)
    await clock.advance(190_000)
    expect(await answer).toEqual({
      unavailable: expect.stringMatching(/^stopped after 180 s, because the server is too busy/),
    })
  }
})

test('an urgent task neither waits for a running one nor ends it, and takes the first thread while that is free', async () => {
  const thread = threadOf(`parentPort.on("message", ({ gate }) => gate && Atomics.wait(gate, 0, 0)); ${ECHO}`)
  expect(await thread.run(TASK)).toMatchObject({ n: 1 })
  expect(await thread.run(TASK, '', undefined, true)).toMatchObject({ n: 2 })
  const gate = new Int32Array(new SharedArrayBuffer(4))
  const large = thread.run({ ...TASK, gate })
  expect(await thread.run(TASK, '', undefined, true)).toMatchObject({ n: 1 })
  Atomics.store(gate, 0, 1)
  Atomics.notify(gate, 0)
  expect(await large).toMatchObject({ n: 3 })
})

test('a cancelled task leaves the line at once, and a running one ends its thread', async () => {
  const thread = threadOf(`${HANGS}; ${ECHO}`)
  expect(await thread.run(TASK)).toMatchObject({ n: 1 })
  const running = new AbortController()
  const waiting = new AbortController()
  const hanging = thread.run({ ...TASK, hangs: true }, '', running.signal)
  const cancelled = Array.from({ length: 7 }, () => thread.run(TASK, '', waiting.signal))
  await clock.advance(1)
  waiting.abort()
  const stopped = { unavailable: 'it was stopped' }
  expect(await Promise.all(cancelled)).toEqual(cancelled.map(() => stopped))
  expect(await thread.run(TASK, '', waiting.signal)).toEqual(stopped)
  const next = thread.run(TASK)
  running.abort()
  expect([await hanging, await next]).toEqual([stopped, { got: 'replay', n: 1 }])
})

test('a thread that ends while it has nothing to do is replaced', async () => {
  const thread = threadOf('parentPort.on("message", () => { parentPort.postMessage(1); setTimeout(process.exit, 50) })')
  expect(await thread.run(TASK)).toBe(1)
  await new Promise((resolve) => setTimeout(resolve, 500))
  expect(await thread.run(TASK)).toBe(1)
})

test('a question whose thread cannot be started fails, and the next one is answered', async () => {
  const thread = threadOf(ECHO)
  const task = { ...TASK, cannotBeSent: () => undefined } as unknown as WhatIfTask
  await expect(thread.run(task)).rejects.toThrow('cloned')
  expect(await thread.run(TASK)).toEqual({ got: 'replay', n: 1 })
})

test('a caller with a full queue does not keep another one waiting for more than one task', async () => {
  const thread = threadOf(ECHO)
  const busy = Array.from({ length: 9 }, () => thread.run(TASK, 'busy'))
  expect(await thread.run(TASK, 'other')).toEqual({ got: 'replay', n: 2 })
  expect((await Promise.all(busy)).map(({ n }) => n)).toEqual([1, 3, 4, 5, 6, 7, 8, 9, undefined])
})

test('one simulation runs at a time, seven wait, and stopping the server ends them all', async () => {
  const thread = threadOf(FOREVER)
  const asked = Array.from({ length: 8 }, () => thread.run(TASK))
  expect(await thread.run(TASK)).toEqual({ unavailable: expect.stringContaining('are waiting') })
  await clock.advance(1)
  await thread.stop()
  asked.push(thread.run(TASK))
  expect(await Promise.all(asked)).toEqual(asked.map(() => ({ unavailable: 'it was stopped' })))
})
