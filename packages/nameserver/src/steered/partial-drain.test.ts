import { changeRow, Verdict } from '@windrose/steering'
import { withPartialDrain } from '@windrose/steering/testing/cells'
import { Fixture, lines, scope } from '../testing/fixture.ts'

const NETWORKS = Array.from({ length: 1000 }, (_, i) => `9.${i >> 8}.${i & 255}.0/24`)

/** Addresses of fra end in 1 or 2. */
function drained(percent: number): Fixture {
  const server = new Fixture({
    zones: { 'example.org.': '' },
    steer: { 'web.example.org.': 'web', 'api.example.org.': 'api', 'same.example.org.': 'same' },
    services: {
      web: { pools: { fra: ['192.0.2.1', '2001:db8::1'], iad: ['192.0.2.9', '2001:db8::9'] }, policy: 'failover' },
      api: { pools: { fra: ['198.51.100.1'], iad: ['198.51.100.9'] }, policy: 'failover' },
      same: {
        pools: { fra: ['203.0.113.1', '203.0.113.2'], iad: ['203.0.113.8', '203.0.113.9'] },
        policy: 'consistent',
        answers: 1,
      },
    },
  })
  const { health } = server.snapshot
  for (const { pools } of server.snapshot.services) {
    for (const { index } of pools[0]!.endpoints) changeRow(health, index, (cell) => withPartialDrain(cell, percent))
  }
  return server
}

const answer = (server: Fixture, question: string, ecs: string) =>
  lines(server.ask(question, { ecs }).answers)[0]!.split(' ')[4]!
const moved = (server: Fixture, question = 'web.example.org. A') =>
  NETWORKS.filter((ecs) => answer(server, question, ecs).endsWith('9'))

test('a partial drain moves the same clients for every service and family, on every server', () => {
  const server = drained(25)
  const clients = moved(server)
  expect(Math.abs(clients.length - 250)).toBeLessThan(40)
  expect(moved(server, 'web.example.org. AAAA')).toEqual(clients)
  expect(moved(drained(25), 'api.example.org. A')).toEqual(clients)
  expect(moved(drained(50))).toEqual(expect.arrayContaining(clients))
})

test('with the policy consistent, only the moved clients of the site get another address', () => {
  const before = drained(0)
  const after = drained(25)
  const ask = (server: Fixture, ecs: string) => answer(server, 'same.example.org. A', ecs)
  const changed = NETWORKS.filter((ecs) => ask(before, ecs) !== ask(after, ecs))
  expect(changed).toEqual(moved(after).filter((ecs) => /[12]$/.test(ask(before, ecs))))
})

test('an answer under a partial drain has the scope of one client network', () => {
  const scopes = (server: Fixture) =>
    new Set(NETWORKS.slice(0, 40).map((ecs) => scope(server.ask('web.example.org. A', { ecs }))))
  expect(scopes(drained(0))).toEqual(new Set([0]))
  expect(scopes(drained(25))).toEqual(new Set([24]))
})

test('each cohort is decided once, and again when a verdict changes', () => {
  const server = drained(25)
  moved(server)
  expect(server.count('cacheMisses')).toBe(2)
  server.setVerdict('192.0.2.9', Verdict.down)
  expect(moved(server)).toEqual([])
})
