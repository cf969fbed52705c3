import { nameKey, readName } from '@windrose/dns'
import { Exchange } from '@windrose/nameserver'
import { WORKER_CELLS } from '../threads/worker-cells.ts'
import { MainRelay } from './main-relay.ts'
import { RELAYED_MAX } from './relayed.ts'
import { ThreadRelay } from './thread-relay.ts'

/** Both ends, without a thread between them. */
function connect(answer?) {
  const cells = new Int32Array(WORKER_CELLS)
  const send = jest.fn()
  const main = new MainRelay(answer, send)
  const taken: Promise<void>[] = []
  const port = { postMessage: (message) => taken.push(main.take(message, { cells, post: () => undefined })) }
  return { main, thread: new ThreadRelay(port, cells), taken, send }
}

test('a NOTIFY names its zone, and a flood of them is a few messages that stand for all zones', () => {
  const { main, thread, taken } = connect()
  for (let i = 0; i < 10_000; i++) thread.notify(readName(`zone-${i}.example.`))
  expect(taken).toHaveLength(RELAYED_MAX)
  expect(main.takeNotified()).toBe('all')
  thread.notify(readName('One.Example.'))
  expect(main.takeNotified()).toEqual(new Set([nameKey(readName('one.example.'))]))
  expect(main.takeNotified()).toEqual(new Set())
})

test('a thread has room for more updates only when the main thread has answered some', async () => {
  const { main, thread, taken, send } = connect(async ({ packet }) => packet)
  const exchange = new Exchange(Uint8Array.of(1, 2, 3), new Uint8Array())
  exchange.length = 2
  const route = { fd: 7 }
  while (thread.hasRoom) thread.pass(exchange, route)
  expect(taken).toHaveLength(RELAYED_MAX)
  await Promise.all(taken)
  expect(thread.hasRoom).toBe(true)
  expect(send).toHaveBeenLastCalledWith(route, Uint8Array.of(1, 2))

  thread.pass(exchange, route)
  main.close()
  await Promise.all(taken)
  expect(send).toHaveBeenCalledTimes(RELAYED_MAX)
})
