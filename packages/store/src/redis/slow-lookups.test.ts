import dns from 'node:dns'
import type { Socket } from 'node:net'
import { realMachine } from '@windrose/system'
import type { Store } from '../store.ts'
import { FakeRedis } from '../testing/fake-redis.ts'
import { until } from '../testing/until.ts'
import { openRedis } from './open-redis.ts'

/** Look-ups without an answer so far. */
const running: { readonly name: string; answer(): void }[] = []
const sockets: Socket[] = []
let redis: FakeRedis
let store: Store
beforeAll(async () => {
  redis = await FakeRedis.start((words, socket) => {
    sockets.push(socket)
    if (words[0]?.toLowerCase() !== 'cluster') return undefined
    if (words[1]?.toLowerCase() === 'info') return '$16\r\ncluster_state:ok\r\n'
    return `*1\r\n*3\r\n:0\r\n:16383\r\n*3\r\n$9\r\n127.0.0.1\r\n:${port()}\r\n$1\r\na\r\n`
  })
  const lookup = (name: string, _: unknown, callback: (error: null, found: dns.LookupAddress[]) => void) => {
    running.push({ name, answer: () => callback(null, [{ address: '127.0.0.1', family: 4 }]) })
  }
  jest.spyOn(dns, 'lookup').mockImplementation(lookup as never)
})
afterEach(() => store.close())
afterAll(async () => {
  jest.restoreAllMocks()
  await redis.stop()
})
const port = (): string => new URL(redis.url).port
const open = (url: string): Store => openRedis(realMachine, { url }, { namespace: 'test', name: 'ns1' })

test('a store is reached although its look-up outlasts an attempt, and again while the resolver is silent', async () => {
  store = open(`redis://store.test:${port()}`)
  store.listen(() => undefined)
  await until(() => /ETIMEDOUT/.test(store.link.reason))
  expect(running).toMatchObject([{ name: 'store.test' }])
  running.pop()!.answer()
  await until(() => store.link.up)
  for (const socket of sockets) socket.destroy()
  await until(() => !store.link.up)
  await until(() => store.link.up)
  expect(running).toMatchObject([{ name: 'store.test' }])
})

test('a Cluster is reached although the name of one node gets no answer', async () => {
  store = open(`redis+cluster://lost.test:6379,127.0.0.1:${port()}`)
  await until(() => store.link.up)
})
