import { EPOCH, passTogether, TestServer } from '../../../../fleet/src/testing/fleet.ts'
import { SharedMemory } from '../../../../store/src/testing/memory-store.ts'
import { SourceRegistry } from './source-registry.ts'
import { shareSources } from './source-sharing.ts'
import { SteadyClock } from './steady-clock.ts'

const listOf = (source: string, at: number, hosts: number[]) => {
  const endpoints = hosts.map((host) => ({ address: `192.0.2.${host}` }))
  return {
    service: 'web',
    site: 'fra',
    source,
    endpoints,
    at: EPOCH + at,
    writtenAt: EPOCH + at,
    server: 'a/a',
    author: 'me',
  }
}
const shown = ({ current }: SourceRegistry) => current.map(({ source, address }) => `${source} ${address}`).sort()

function open(name: string, memories: SharedMemory[]) {
  const server = Object.assign(new TestServer(name, memories), {
    registry: new SourceRegistry(new SteadyClock({ wallMs: () => EPOCH, monotonicMs: () => 0 })),
  })
  shareSources(server.registry, server.fleet, `${name}/${name}`)
  return server
}

test('a list outlives the server that took it and the store that it was written to', async () => {
  const first = new SharedMemory()
  const second = new SharedMemory()
  const a = open('a', [first])
  const b = open('b', [first, second])
  await passTogether(10, a, b)
  a.registry.merge([listOf('asg', 0, [7])], 'taken')
  await passTogether(6, a, b)
  const late = open('c', [second])
  await late.pass(6)
  expect(shown(late.registry)).toEqual(['asg 192.0.2.7'])
})

test('a single server that has lost its disk finds its lists in the store', async () => {
  const memory = new SharedMemory()
  const before = open('a', [memory])
  await before.pass(4)
  const hosts = Array.from({ length: 200 }, (_, i) => i)
  before.registry.merge([listOf('large', 0, hosts)], 'taken')
  before.registry.merge([listOf('small', 0, [201])], 'taken')
  await before.pass(2)
  const after = open('a', [memory])
  await after.pass(10)
  expect(after.registry.endpointCount).toBe(201)
})

test('after a split, both sides have the later list of each source', async () => {
  const memory = new SharedMemory()
  const a = open('a', [memory])
  const b = open('b', [memory])
  a.registry.merge([listOf('x', 2, []), listOf('y', 1, [1])], 'taken')
  b.registry.merge([listOf('x', 1, [2]), listOf('y', 2, [3])], 'taken')
  await passTogether(10, a, b)
  expect([shown(a.registry), shown(b.registry)]).toEqual([['y 192.0.2.3'], ['y 192.0.2.3']])
})
