import { type AddressInfo, createServer } from 'node:net'
import { CHECK_DEFAULTS, type Check, makeProbeTarget } from '@windrose/health'
import { probeOnce } from './probe-once.ts'

test('targets that have not finished when the time is over have no result', async () => {
  const stop = new AbortController()
  let connections = 0
  const origin = createServer((socket) => {
    connections++
    socket.on('error', () => {})
    stop.abort()
  })
  await new Promise<void>((resolve) => origin.listen(0, '127.0.0.1', resolve))
  const { port } = origin.address() as AddressInfo
  const check = { ...CHECK_DEFAULTS, name: 'silent', type: 'redis', port, timeoutMs: 60_000, maxConcurrent: 1 } as Check
  const targets = ['a.test', 'b.test'].map((name) => makeProbeTarget(name, 'name', check, '127.0.0.1'))
  const results = await probeOnce(targets, { resolvers: ['127.0.0.1:9'], now: Date.now }, stop.signal)
  origin.close()
  expect([results.size, connections]).toEqual([0, 1])
})
