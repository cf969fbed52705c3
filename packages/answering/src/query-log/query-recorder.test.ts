import { ambientFrom, Runtime, respond } from '@windrose/nameserver'
import { composeQuery, exchangeOf, Fixture, type QueryParts } from '../../../nameserver/src/testing/fixture.ts'
import { WORKER_CELLS, WorkerCell } from '../threads/worker-cells.ts'
import { formatLoggedQuery } from './format-logged-query.ts'
import { QueryRecorder } from './query-recorder.ts'
import { QueryRing, RING_OCTETS } from './query-ring.ts'

const fixture = new Fixture({
  zones: {
    'example.org.': `www CNAME web\nme CNAME who\nbig TXT ${`"${'a'.repeat(250)}" `.repeat(8)}\n`,
  },
  steer: { 'web.example.org.': 'web', 'flat.example.org.': 'flat', 'who.example.org.': 'whoami' },
  services: {
    web: { pools: { fra: ['192.0.2.1'], iad: ['192.0.2.2'] } },
    flat: { pools: { fra: ['web.example.org. alias'] } },
  },
  clients: { '0.0.0.0/0': ['fra'], '81.2.0.0/16': ['iad'] },
  settings: { version: new Uint8Array([1]) },
})

const draws: number[] = []
const runtime = new Runtime(
  ambientFrom(() => draws.shift() ?? 0),
  fixture.snapshot,
)

/** Answers with one query in so many logged. */
function recorder(oneIn: number): { ring: QueryRing; ask: (question: string, parts?: QueryParts) => void } {
  const cells = new Int32Array(WORKER_CELLS)
  cells[WorkerCell.logOneIn] = oneIn
  const ring = new QueryRing(new SharedArrayBuffer(RING_OCTETS))
  const queries = new QueryRecorder(runtime, cells, ring)
  return { ring, ask: (question, parts = {}) => queries.answer(exchangeOf(composeQuery(question, parts), parts)) }
}

function lineOf(question: string, parts?: QueryParts): object {
  const { ring, ask } = recorder(1)
  ask(question, parts)
  const { time, took_us, ...line } = JSON.parse(formatLoggedQuery(ring.take()!)!)
  expect(Math.abs(Date.parse(time) - Date.now())).toBeLessThan(60_000)
  expect(took_us).toBeGreaterThanOrEqual(0)
  expect(ring.take()).toBeUndefined()
  return line
}

const STEERED = { service: 'web', epoch: 0, revision: 'abc' }

test.each<[string, string, QueryParts, object]>([
  [
    'a steered name with the client’s network, shortened',
    'web.example.org. A',
    { ecs: '81.2.69.142/32' },
    { type: 'A', client: '81.2.69.0/24', rcode: 'NOERROR', answer: ['192.0.2.2'], ...STEERED, site: 'iad' },
  ],
  [
    'an alias with all that it leads to, and the network of an IPv6 resolver',
    'www.example.org. A',
    { from: '2001:db8:1:2ff::53' },
    {
      type: 'A',
      resolver: '2001:db8:1:200::/56',
      rcode: 'NOERROR',
      answer: ['web.example.org.', '192.0.2.1'],
      ...STEERED,
      site: 'fra',
    },
  ],
  [
    'a type that the service does not have without a site',
    'web.example.org. AAAA',
    {},
    { type: 'AAAA', rcode: 'NOERROR', ...STEERED },
  ],
  ['a name that is not there', 'no.example.org. A', {}, { type: 'A', rcode: 'NXDOMAIN', revision: 'abc' }],
  [
    'an answer that is too long for the log without its records',
    'big.example.org. TXT',
    { tcp: true },
    { type: 'TXT', rcode: 'NOERROR', revision: 'abc' },
  ],
  [
    'an answer of whoami without the addresses in it',
    'who.example.org. TXT',
    { ecs: '81.2.69.142/32' },
    { type: 'TXT', client: '81.2.69.0/24', rcode: 'NOERROR', revision: 'abc' },
  ],
  [
    'an alias to whoami without the address of the resolver',
    'me.example.org. A',
    {},
    { type: 'A', rcode: 'NOERROR', revision: 'abc' },
  ],
])('the log has %s', (_, question, parts, line) => {
  expect(lineOf(question, parts)).toEqual({
    name: question.split(' ')[0],
    resolver: '198.51.100.0/24',
    count: 1,
    ...line,
  })
})

test('a query outside all zones is logged without a service, whatever the query before it was', () => {
  respond(exchangeOf(composeQuery('web.example.org. A'), {}), runtime)
  expect(lineOf('version.bind. TXT CH')).not.toHaveProperty('service')
})

test('one query in ten is logged at irregular distances, and counts for ten', () => {
  const { ring, ask } = recorder(10)
  draws.push(...Array.from({ length: 2000 }, (_, i) => Math.imul(i + 1, 0x9e3779b1)))
  const gaps = new Set<number>()
  let last = 0
  let logged = 0
  for (let i = 0; i < 10_000; i++) {
    ask('no.example.org. A')
    const query = ring.take()
    if (query === undefined) continue
    expect(query.count).toBe(10)
    gaps.add(i - last)
    last = i
    logged++
  }
  expect(logged).toBeGreaterThan(900)
  expect(logged).toBeLessThan(1100)
  expect(gaps.size).toBeGreaterThan(10)
  draws.length = 0
})

test('when the log thread is late, the newest queries are dropped and counted, and answering does not wait', () => {
  const { ring, ask } = recorder(1)
  for (let i = 0; i < 1030; i++) ask(`n${i}.example.org. A`)
  expect(ring.lost).toBe(6)
  for (let i = 0; i < 1024; i++) expect(formatLoggedQuery(ring.take()!)).toContain(`"n${i}.example.org."`)
  expect(ring.take()).toBeUndefined()
  ask('later.example.org. A')
  expect(formatLoggedQuery(ring.take()!)).toContain('later')
})

test('a reload that logs more queries takes effect at once', () => {
  const cells = new Int32Array(WORKER_CELLS)
  const ring = new QueryRing(new SharedArrayBuffer(RING_OCTETS))
  const queries = new QueryRecorder(runtime, cells, ring)
  draws.push(1_000_000, 0)
  for (const oneIn of [1_000_000, 2]) {
    cells[WorkerCell.logOneIn] = oneIn
    queries.answer(exchangeOf(composeQuery('no.example.org. A'), {}))
    expect(ring.take()?.count).toBe(oneIn)
  }
})

test('nothing is logged while the log is off', () => {
  const { ring, ask } = recorder(0)
  for (let i = 0; i < 100; i++) ask('web.example.org. A')
  expect([ring.take(), ring.lost]).toEqual([undefined, 0])
})
