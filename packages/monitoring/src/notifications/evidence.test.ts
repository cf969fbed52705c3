import { problemKey } from '@windrose/fleet'
import { passTogether, TestServer } from '../../../fleet/src/testing/fleet.ts'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { Evidence } from './evidence.ts'

async function watching(...states) {
  const memory = new SharedMemory()
  const [other, server] = ['ns1', 'ns2'].map((name) => new TestServer(name, [memory]))
  server.see(...states)
  await passTogether(150, server, other)
  return { server, other, watch: new Evidence(server.fleet, 'ns2/ns2') }
}

test.each([
  ['up', false, true],
  ['none', false, false],
  ['none', true, true],
])(
  'with the vote %s on its endpoint and an own notification (%j), a site has health data again: %s',
  async (state, sent, isOver) => {
    const { watch } = await watching(state, 'up')
    expect(watch.knowsEnd('', { kind: 'endpoints_unconfirmed', subject: 'fra' }, sent)).toBe(isOver)
  },
)

test.each([
  ['up', 'web', true],
  ['none', 'web', false],
  ['none', 'removed', true],
])('with the vote %s on web, the outage of the service %s is known to be over: %s', async (state, service, isOver) => {
  const { watch } = await watching(state, 'up')
  expect(watch.knowsEnd(`${problemKey(service, 'partial')}@fra`, { kind: 'site_down', subject: 'fra' })).toBe(isOver)
})

test.each([
  ['down', ''],
  ['no_address', 'ipv4 '],
  ['partial', ''],
])('a server that has not seen the problem %s ends it only if it sees the pool up', async (kind, group) => {
  const knowsEnd = async (state) => {
    const { watch } = await watching(state, 'none')
    return watch.knowsEnd(`${problemKey('web', kind, group)}@fra`, { kind: 'site_down', subject: 'fra' })
  }
  expect([await knowsEnd('none'), await knowsEnd('up')]).toEqual([false, true])
})

test('a server ends its own cut once a control server has answered, and that of another only if it is gone', async () => {
  const { server, watch } = await watching('up', 'up')
  const knowsEnd = (subject) => watch.knowsEnd('', { kind: 'cut_off', subject })
  expect(['ns1/ns1', 'ns2/ns2', 'ns3/ns3'].map(knowsEnd)).toEqual([false, true, true])
  jest.spyOn(server.fleet.prober, 'stats').mockReturnValue({ isUntested: true })
  expect(knowsEnd('ns2/ns2')).toBe(false)
})
