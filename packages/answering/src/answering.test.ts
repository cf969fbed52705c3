import workerThreads, { Worker } from 'node:worker_threads'
import type { Snapshot } from '@windrose/nameserver'
import { createSiteShares } from '@windrose/steering'
import { linkZones } from '@windrose/zone'
import { startAnswering } from './answering.ts'
import { dgramTransport } from './transport/dgram/dgram-transport.ts'

/** Waits until the server listens, and checks that it has answered one query from the pool of the third service. */
const THREAD = `
  const { parentPort } = require('node:worker_threads')
  parentPort.once('message', ({ listen, load, port }) => {
    load[2]++
    port.on('message', (message) => message ?? process.exit())
    parentPort.postMessage({ kind: 'listening', addresses: listen })
  })`

const RealWorker = Worker
let workers: Worker[]
let threads: jest.SpyInstance

beforeEach(() => {
  workers = []
  threads = jest.spyOn(workerThreads, 'Worker')
  threads.mockImplementation(() => workers[workers.push(new RealWorker(THREAD, { eval: true })) - 1])
})
afterEach(() => threads.mockRestore())

function snapshotOf(names: readonly string[]): Snapshot {
  const services = names.map((name, index) => ({ name, index, pools: [{ site: 0, siteName: 'fra', endpoints: [] }] }))
  return {
    services,
    zones: linkZones([]),
    bodies: { buffers: [] },
    maps: [],
    health: { cells: new Uint32Array(), changesAt: new Float64Array(), roundTrips: new Uint32Array() },
    shares: createSiteShares(1),
    epochs: new Int32Array(1),
  } as unknown as Snapshot
}

test('answers are counted for the right service while a snapshot with a large number of services is being sent', async () => {
  const names = Array.from({ length: 1200 }, (_, i) => `service-${i}`)
  const answering = await startAnswering({
    listen: [{ address: '127.0.0.1', family: 4, port: 5300 }],
    snapshot: snapshotOf(names),
    udpThreads: 1,
    transport: dgramTransport('a test'),
    tcp: { maxConnections: 8, idleTimeoutMs: 1000 },
    onEvent: () => undefined,
  })
  const counted = () => answering.load().pools.filter(({ answers }) => answers !== 0)
  const both = [{ service: 'service-2', site: 'fra', answers: 2 }]
  expect(counted()).toEqual(both)
  answering.publish(snapshotOf(['new', ...names]))
  expect(counted()).toEqual(both)
  while (answering.load().pools.length === names.length) await new Promise((resolve) => setImmediate(resolve))
  expect(counted()).toEqual(both)
  await answering.stop()
})

test('a thread that cannot be started again at once is started later', async () => {
  const events: string[] = []
  const answering = await startAnswering({
    listen: [{ address: '127.0.0.1', family: 4, port: 5300 }],
    snapshot: snapshotOf(['web', 'api', 'www']),
    udpThreads: 1,
    transport: dgramTransport('a test'),
    tcp: { maxConnections: 8, idleTimeoutMs: 1000 },
    onEvent: ({ message }) => events.push(message),
  })
  threads.mockImplementationOnce(() => {
    throw new Error('no more threads')
  })
  await workers[0]!.terminate()
  while (events.length < 3) await new Promise((resolve) => setTimeout(resolve, 5))
  expect(events).toEqual([
    expect.stringContaining('thread tcp failed: ended'),
    'thread tcp failed: no more threads',
    'thread tcp restarted',
  ])
  await answering.stop()
})

test('the response to an update leaves after its snapshot, also if that is sent in slices', async () => {
  const names = Array.from({ length: 1200 }, (_, i) => `service-${i}`)
  const answering = await startAnswering({
    listen: [{ address: '127.0.0.1', family: 4, port: 5300 }],
    snapshot: snapshotOf(['web', 'api', 'www']),
    udpThreads: 1,
    transport: dgramTransport('a test'),
    tcp: { maxConnections: 8, idleTimeoutMs: 1000 },
    onEvent: () => undefined,
    onUpdate: async () => void answering.publish(snapshotOf(names)),
  })
  const sentPools = await new Promise((resolve) => {
    jest.spyOn(workers[0], 'postMessage').mockImplementationOnce(() => resolve(answering.load().pools.length))
    workers[0].emit('message', { kind: 'update', update: {}, way: 1 })
  })
  await answering.stop()
  expect(sentPools).toBe(names.length)
})
