import type { WhatIfTask } from './what-if-task.ts'
import { WhatIfThread } from './what-if-thread.ts'

const TASK = { kind: 'replay', present: {}, request: { config: '/x', queries: '' } } as unknown as WhatIfTask

const threads: WhatIfThread[] = []
afterEach(() => Promise.all(threads.splice(0).map((thread) => thread.stop())))

/** A thread that runs these lines instead of the worker. */
function threadOf(lines: string, seconds = 60): WhatIfThread {
  const text = `import { parentPort } from 'node:worker_threads'; ${lines}`
  const thread = new WhatIfThread(
    { seconds, megabytes: 64 },
    new URL(`data:text/javascript,${encodeURIComponent(text)}`),
  )
  threads.push(thread)
  return thread
}

const FOREVER = 'setInterval(() => undefined, 1000)'

const ECHO = 'let n = 0; parentPort.on("message", ({ kind }) => parentPort.postMessage({ got: kind, n: ++n }))'

test('the answer is what the thread posts; the next question uses the same thread, and a later one another', async () => {
  const thread = threadOf(ECHO)
  expect(await thread.run(TASK)).toEqual({ got: 'replay', n: 1 })
  expect(await thread.run(TASK)).toEqual({ got: 'replay', n: 2 })
  await new Promise((resolve) => setTimeout(resolve, 2500))
  expect(await thread.run(TASK)).toEqual({ got: 'replay', n: 1 })
})

test.each([
  ['takes too long', FOREVER, 0.5, 'stopped after 0.5 s'],
  ['fails', 'throw new Error("the file is damaged")', 60, 'it failed: the file is damaged'],
  ['ends without a word', 'process.exit(1)', 60, 'it was stopped'],
  [
    'takes too much memory',
    'const all = []; for (;;) all.push(new Array(10000).fill({}))',
    60,
    'it failed: Worker terminated',
  ],
])('a thread that %s gives an explanation, and the next question can run', async (_, lines, seconds, sentence) => {
  const thread = threadOf(lines, seconds)
  for (let i = 0; i < 2; i++) {
    expect(await thread.run(TASK)).toEqual({ unavailable: expect.stringContaining(sentence) })
  }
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
  await thread.stop()
  expect(await Promise.all(asked)).toEqual(asked.map(() => ({ unavailable: 'it was stopped' })))
})
