import { type AddressInfo, createServer, type Server } from 'node:net'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Prober } from '@windrose/agent'
import { CHECK_DEFAULTS, type Check, createTargetList, makeProbeTarget, type ProbeTarget } from '@windrose/health'
import type { Logger } from 'pino'
import { startProberThread } from './prober-thread.ts'

const ENTRY = pathToFileURL(join(__dirname, '../../../../cli/dist/bundle/prober-worker.js'))

const probers = new Set<Prober>()
afterEach(async () => {
  await Promise.all([...probers].map((prober) => prober.stop()))
  probers.clear()
})

function start(entry: URL, logged: string[] = []): Prober {
  const log = { error: (_: object, message: string) => logged.push(message) } as unknown as Logger
  const prober = startProberThread({ name: 'here', onStateChange: () => undefined, log, entry })
  probers.add(prober)
  return prober
}

async function until(happened: () => boolean): Promise<void> {
  const deadline = performance.now() + 50_000
  while (!happened()) {
    if (performance.now() > deadline) throw new Error('nothing happened within 50 s')
    await new Promise((resolve) => setTimeout(resolve, 5))
  }
}

function targetOf(port: number): ProbeTarget {
  const timing = { intervalMs: 50, timeoutMs: 20_000, rise: 1, fall: 2, jitter: 0 }
  return makeProbeTarget('127.0.0.1', 'ipv4', { ...CHECK_DEFAULTS, ...timing, name: 'c', type: 'tcp', port } as Check)
}

test('a prober in a thread notices when an origin starts and stops', async () => {
  const server: Server = createServer((socket) => socket.on('error', () => undefined).resume())
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const target = targetOf((server.address() as AddressInfo).port)
  const list = createTargetList([target.id])
  const prober = start(ENTRY)
  prober.setTargets([target], [])
  await until(() => prober.states(list)[0] === 1)
  expect(prober.detail(list.ids[0]!)).toMatchObject({ reason: 'connected' })
  await until(() => prober.memory()?.seenUp.length === 1 && prober.stats().results.success > 0)
  await new Promise((resolve) => server.close(resolve))
  await until(() => prober.states(list)[0] === 2)
  expect(prober.detail(list.ids[0]!)).toMatchObject({ reason: 'connection refused' })
})

test('a prober in a thread looks at what another place doubts, and reports its own doubt', async () => {
  const server: Server = createServer((socket) => socket.on('error', () => undefined).resume())
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { address, check } = targetOf((server.address() as AddressInfo).port)
  const target = makeProbeTarget(address, 'ipv4', { ...check, intervalMs: 86_400_000, fall: 3, downAfterMs: 100 })
  const list = createTargetList([target.id])
  const prober = start(ENTRY)
  prober.setTargets([target], [])
  await until(() => prober.states(list)[0] === 1)
  await new Promise((resolve) => server.close(resolve))
  prober.hearDoubts([target.id])
  await until(() => prober.states(list)[0] === 2)
  expect(prober.takeDoubts()).toEqual([target.id])
})

test('a thread that dies is replaced, and that is logged', async () => {
  const lines = `
    import { parentPort, workerData } from 'node:worker_threads'
    parentPort.on('message', ({ kind, targets }) => {
      if (kind === 'stop') process.exit()
      const state = workerData.memory === undefined ? 1 : 2
      parentPort.postMessage({ kind: 'observations', isCut: false, doubts: [], updates: [[targets[0].id, { state }]] })
      parentPort.postMessage({ kind: 'state', stats: {}, memory: '{"seenUp":["a"]}' })
      if (state === 1) setImmediate(() => { throw new Error('out of luck') })
    })`
  const logged: string[] = []
  const prober = start(new URL(`data:text/javascript,${encodeURIComponent(lines)}`), logged)
  const target = targetOf(1)
  prober.setTargets([target], [])
  const list = createTargetList([target.id])
  await until(() => logged.length === 1)
  expect(prober.states(list)[0]).toBe(1)
  await until(() => prober.states(list)[0] === 2)
  expect(logged).toEqual([expect.stringMatching(/^prober thread failed, restarting it: Error: out of luck/)])
})

test('many messages that wait together cause one turn, not one each', async () => {
  const lines = `
    import { parentPort } from 'node:worker_threads'
    parentPort.once('message', ({ targets: [{ id, sent }] }) => {
      for (let i = 0; i < 200; i++) {
        parentPort.postMessage({ kind: 'observations', isCut: false, doubts: [], updates: [[id, { state: 2 - (i & 1) }]] })
      }
      Atomics.store(sent, 0, 1)
      parentPort.once('message', () => parentPort.close())
    })`
  const onStateChange = jest.fn()
  const prober = startProberThread({
    name: 'here',
    onStateChange,
    log: { error: jest.fn() },
    entry: new URL(`data:text/javascript,${encodeURIComponent(lines)}`),
  })
  probers.add(prober)
  const sent = new Int32Array(new SharedArrayBuffer(4))
  prober.setTargets([{ ...targetOf(1), sent }], [])
  // This thread is busy until all are sent.
  for (let i = 0; i < 10_000 && Atomics.wait(sent, 0, 0, 10) === 'timed-out'; i++);
  await until(() => onStateChange.mock.calls.length > 0)
  expect(prober.revision).toBeGreaterThanOrEqual(200)
  expect(onStateChange).toHaveBeenCalledTimes(1)
})

test('a thread that hangs is replaced, and its last results are dropped', async () => {
  const lines = `
    import { parentPort } from 'node:worker_threads'
    parentPort.once('message', ({ targets }) => {
      parentPort.postMessage({ kind: 'observations', isCut: false, doubts: [], updates: [[targets[0].id, { state: 1 }]] })
      setImmediate(() => { for (;;); })
    })`
  jest.useFakeTimers({ doNotFake: ['performance', 'setImmediate', 'nextTick', 'queueMicrotask', 'setTimeout'] })
  const logged: string[] = []
  const prober = start(new URL(`data:text/javascript,${encodeURIComponent(lines)}`), logged)
  const target = targetOf(1)
  prober.setTargets([target], [])
  const list = createTargetList([target.id])
  await until(() => prober.states(list)[0] === 1)
  jest.advanceTimersByTime(30_000)
  expect(prober.states(list)[0]).toBe(0)
  await until(() => logged.length === 1)
  jest.useRealTimers()
  expect(logged).toEqual(['prober thread failed, restarting it: it exited or hung without an error'])
})

test('a thread that cannot be started again at once is started later', async () => {
  const logged: string[] = []
  const entry = new URL(`data:text/javascript,throw new Error('out of luck')`)
  start(entry, logged).setTargets([targetOf(1)], [])
  // Node refuses this address before it starts a thread, as it does when the system allows no more threads.
  entry.href = 'http://127.0.0.1/'
  await until(() => logged.length === 2)
  entry.href = `data:text/javascript,throw new Error('started')`
  await until(() => logged.length === 3)
  expect(logged[2]).toContain('Error: started')
})

test.each(['setTargets', 'changeTargets'])(
  'the thread starts with the first target of %s, and knows all orders',
  async (method) => {
    const lines = `
    import { parentPort } from 'node:worker_threads'
    const orders = []
    parentPort.on('message', (order) => {
      if (order.kind === 'stop') process.exit()
      orders.push(order)
      parentPort.postMessage({ kind: 'state', stats: { orders } })
    })`
    const logged: string[] = []
    // No thread can be started from this address: an attempt would be logged.
    const entry = new URL('http://127.0.0.1/')
    const prober = start(entry, logged)
    const target = targetOf(1)
    const control = ['127.0.0.1:1']
    prober.setTargets([{ ...target, check: { ...target.check, type: 'push' } }], control)
    prober.changeTargets([], ['gone'])
    prober.doubtClock(true)
    prober.takeTurn({ index: 1, of: 3 })
    entry.href = `data:text/javascript,${encodeURIComponent(lines)}`
    prober[method]([target], method === 'setTargets' ? control : [])
    await until(() => prober.stats().orders?.length === 3)
    expect(prober.stats().orders).toEqual([
      { kind: 'probe', targets: [target], control },
      { kind: 'turn', turn: { index: 1, of: 3 } },
      { kind: 'clock', isDoubted: true },
    ])
    expect(logged).toEqual([])
  },
)
