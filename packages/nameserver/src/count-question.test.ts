import { Rtype } from '@windrose/dns'
import { Counter } from './counters.ts'
import { Fixture } from './testing/fixture.ts'

const fixture = (): Fixture =>
  new Fixture({
    zones: { 'example.org.': 'alias CNAME web\n' },
    steer: { 'api.example.org.': 'api', 'web.example.org.': 'web' },
    services: { api: { pools: { fra: ['203.0.113.9'] } }, web: { pools: { fra: ['203.0.113.1'] } } },
  })

test('a query counts for its zone and for the service that it leads to, and a refused one for neither', () => {
  const server = fixture()
  for (const name of [
    'web.example.org.',
    'alias.example.org.',
    'api.example.org.',
    'no.example.org.',
    'example.net.',
  ]) {
    server.ask(`${name} A`)
  }
  expect([...server.runtime.questions]).toEqual([1, 2, 4])
})

test('a query counts for its type, and types above CAA share one cell', () => {
  const server = fixture()
  for (const type of ['A', 'A', 'CAA', 'TYPE258', 'TYPE65280']) server.ask(`web.example.org. ${type}`)
  const counted = [...server.runtime.counters.subarray(Counter.types).entries()].filter(([, count]) => count > 0)
  expect(Object.fromEntries(counted)).toEqual({ 0: 2, [Rtype.A]: 2, [Rtype.CAA]: 1 })
})
