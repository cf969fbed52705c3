import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { QuerySample } from '@windrose/answering'
import { readName } from '@windrose/dns'
import { readAddress } from '@windrose/ip'
import { UNPLACED } from '@windrose/steering'
import { realDisk, StateFile } from '@windrose/system'
import { SharedParts } from '../../../fleet/src/replication/entries/part-sharing.ts'
import { QUERIES_MIN } from './class-counts.ts'
import { REPORT_MS } from './sum-reports.ts'
import { KEYS_KEPT } from './time-series.ts'
import { TrafficMeter } from './traffic-meter.ts'

const MINUTE = 60_000
const HOUR = 60 * MINUTE
const DATABASE = { file: join(__dirname, '../../../../geo-data/test.mmdb'), precision: 'city' }

const mapOf = (...sites: number[]) => ({
  key: sites.join(),
  classes: [UNPLACED, ...sites.map((site) => ({ ...UNPLACED, sites: [site] }))],
})

let time: number
let folder: string
/** What the servers have published, by name. */
let received: Map<string, unknown>

beforeEach(() => {
  time = Date.parse('2026-03-09T12:00:00Z')
  folder = mkdtempSync(join(tmpdir(), 'windrose-traffic-'))
  received = new Map()
})
afterEach(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }))

/** The statistics of a server whose threads are played by `ask`. Only ns1 has a state directory. */
function openServer(name = 'ns1', type = 'A') {
  const snapshot = { services: [{ name: 'web', clientMap: 0 }], maps: [mapOf(0, 1)] }
  const samples: QuerySample[] = []
  const warnings: string[] = []
  let answers = 0
  const counted = (key: string) => new Map(answers === 0 ? [] : [[key, answers]])
  const counting = {
    takeSamples: () => samples.splice(0),
    questions: () => ({
      services: counted('web'),
      zones: counted('example.'),
      types: counted(type),
      rcodes: counted('NOERROR'),
    }),
    load: () => ({ pools: [{ service: 'web', site: 'fra', answers: type === 'A' ? answers : 0 }], moved: [] }),
  }
  const parts = new SharedParts({
    received,
    publishPart: (part: string, body: object) => {
      const parts = new Map([[part, { body: JSON.parse(JSON.stringify(body)) }]])
      received.set(name, { kind: 'server', vantage: 'eu', name, parts })
    },
  })
  const traffic = new TrafficMeter({
    served: { current: { snapshot, compiled: { geography: { databases: [DATABASE] } } } } as never,
    host: { disk: realDisk, clock: { wallMs: () => time } },
    fleet: { parts },
    id: `eu/${name}`,
    answering: { current: counting },
    stateFile: (file) => new StateFile(realDisk, join(folder, name === 'ns1' ? '' : 'missing', file)),
    log: { warn: ({ event }: { event: string }) => warnings.push(event) } as never,
  })
  const ask = (weight: number, { qname = 'www.example.', clientClass = 1, subnet = '' } = {}): void => {
    answers += weight
    const addresses = { resolver: readAddress('192.0.2.1')!, subnet: readAddress(subnet) }
    const steered = { service: 'web', map: snapshot.maps[0], clientClass }
    samples.push({ weight, tookMs: 0.004, qname: readName(qname) as Uint8Array, ...addresses, ...steered })
  }
  const read = (span: 'hour' | 'day' | 'week' = 'hour') => traffic.read({ span, limit: 100 })
  return { traffic, parts, snapshot, warnings, ask, read }
}

function pass(ms: number, ...servers: ReturnType<typeof openServer>[]): void {
  time += ms
  for (const { traffic } of servers) traffic.poll()
  for (const { parts } of servers) parts.step()
}

test('adds up the queries of all servers, with names in lower case and resolvers by client subnet', () => {
  const ns1 = openServer()
  const ns2 = openServer('ns2')
  ns1.ask(30, { qname: 'WWW.Example.' })
  ns2.ask(60, { subnet: '198.51.100.0' })
  pass(REPORT_MS, ns1, ns2)
  const traffic = ns1.read()
  expect(traffic).toMatchObject({
    servers: ['eu/ns1', 'eu/ns2'],
    queries: 90,
    names: [{ key: 'www.example.', queries: 90 }],
    resolversWithSubnet: [{ key: '192.0.2.1', queries: 60 }],
    resolversWithoutSubnet: [{ key: '192.0.2.1', queries: 30 }],
    rcodes: [{ key: 'NOERROR', queries: 90 }],
  })
  expect(traffic.series.sites).toEqual([{ site: 'fra', answers: [...new Array(59).fill(null), 6] }])
})

test('the checks of another name server are told apart, and stay in all counts', () => {
  const ns1 = openServer()
  const ns2 = openServer('ns2', 'SOA')
  ns1.ask(30)
  ns2.ask(15)
  pass(REPORT_MS, ns1, ns2)
  const { queries, series } = ns1.traffic.read({ span: 'hour', limit: 1, ownRateMax: 2 })
  expect([queries, series.queries.at(-1), series.ownQueries.at(-1)]).toEqual([45, 3, 1])
})

test('steady traffic is a level line in every span, also in the step that is not over', () => {
  const ns1 = openServer()
  const ns2 = openServer('ns2')
  for (let i = 0; i < 70; i++) {
    for (const server of [ns1, ns2]) server.ask(150)
    pass(REPORT_MS, ns1, ns2)
  }
  ns1.ask(70)
  time += 7000
  for (const span of ['hour', 'day', 'week'] as const) {
    expect(new Set(ns1.read(span).series.queries)).toEqual(new Set([null, 20]))
  }
})

test.each([
  ['just before a full minute', 56_990, 0],
  ['long before its first query', 20_500, 9],
])('the first minute has the true rate on a server that started %s', (_, startMs, idleSeconds) => {
  time += startMs
  const ns1 = openServer()
  for (let second = 0; second < 120; second++) {
    if (second >= idleSeconds) ns1.ask(200)
    pass(1000, ns1)
  }
  expect(ns1.read().series.queries.find((rate) => rate !== null)).toBe(200)
})

test('queries leave each span when they are older than it, also those of a server that is gone', () => {
  const ns1 = openServer()
  const ns2 = openServer('ns2')
  ns1.ask(10)
  ns2.ask(20)
  pass(REPORT_MS, ns2, ns1)
  received.clear()
  const after = (ms: number): number[] => {
    time += ms
    return [ns1.read('hour').queries, ns1.read('day').queries, ns1.read('week').queries]
  }
  expect([after(HOUR / 2), after(HOUR), after(24 * HOUR), after(144 * HOUR)]).toEqual([
    [30, 30, 30],
    [0, 30, 30],
    [0, 0, 30],
    [0, 0, 0],
  ])
})

test('a flood of random names neither grows the report nor hides a frequent name', () => {
  const ns1 = openServer()
  for (let round = 0; round < 20; round++) {
    for (let i = 0; i < 1000; i++) ns1.ask(1, { qname: i % 100 === 0 ? '__proto__.' : `r${round}-${i}.example.` })
    pass(REPORT_MS, ns1)
  }
  const { names } = ns1.read()
  expect([names.length, names[0]]).toEqual([KEYS_KEPT, { key: '__proto__.', queries: 200 }])
  expect(JSON.stringify([...(received.get('ns1') as { parts: Map<string, unknown> }).parts]).length).toBeLessThan(
    15_000,
  )
})

test('the week and the counts by class outlive a restart, with the queries of a lost server', async () => {
  const ns1 = openServer()
  const ns2 = openServer('ns2')
  ns2.ask(50)
  pass(REPORT_MS, ns2, ns1)
  ns1.ask(400)
  await ns1.traffic.close()
  received.clear()
  const restarted = openServer()
  expect(restarted.read('week')).toMatchObject({ queries: 450, servers: ['eu/ns1', 'eu/ns2'] })
  expect(restarted.traffic.byClass('web')?.queries).toBeCloseTo(450, 0)
})

test('names and resolvers leave the file after a week, also those of a server that is gone', async () => {
  const ns1 = openServer()
  const ns2 = openServer('ns2')
  ns1.ask(5, { qname: 'own.example.' })
  ns2.ask(5, { qname: 'other.example.' })
  pass(REPORT_MS, ns2, ns1)
  await ns1.traffic.close()
  received.clear()
  const readSaved = () => readFileSync(join(folder, 'traffic.json'), 'utf8')
  expect(readSaved()).toMatch(/own\.example.*other\.example/s)
  time += 169 * HOUR
  const later = openServer()
  later.ask(1, { qname: 'new.example.' })
  await later.traffic.close()
  expect(readSaved()).toContain('new.example')
  expect(readSaved()).not.toMatch(/own\.example|other\.example/)
})

test('an upgrade keeps the queries that the old process answered after the new one had started', async () => {
  const old = openServer()
  const next = openServer()
  old.ask(7)
  next.ask(5)
  pass(REPORT_MS, next)
  await old.traffic.close()
  await next.traffic.close()
  expect(openServer().read('week').queries).toBe(12)
})

test('a file that is damaged or cannot be written is a warning, and counting goes on', async () => {
  writeFileSync(join(folder, 'traffic.json'), 'damaged')
  for (const [name, warning] of [
    ['ns1', 'traffic_unreadable'],
    ['ns2', 'traffic_not_saved'],
  ]) {
    const server = openServer(name)
    server.ask(3)
    await server.traffic.close()
    expect([server.warnings, server.read().queries]).toEqual([[warning], 3])
  }
})

test('counts by class are unknown until there are enough queries, and again when these have faded', () => {
  const ns1 = openServer()
  ns1.ask(QUERIES_MIN - 1)
  pass(0, ns1)
  expect(ns1.traffic.byClass('web')).toBeUndefined()
  ns1.ask(1, { clientClass: 2 })
  pass(0, ns1)
  expect(ns1.traffic.byClass('web')).toEqual({ queries: QUERIES_MIN, counts: Float64Array.of(0, QUERIES_MIN - 1, 1) })
  expect(ns1.traffic.byClass('unknown')).toBeUndefined()
  pass(MINUTE, ns1)
  expect(ns1.traffic.byClass('web')).toBeUndefined()
})

test('counts by class outlive a reload that keeps the client map, and no other', () => {
  const ns1 = openServer()
  ns1.ask(500)
  pass(0, ns1)
  ns1.snapshot.maps = [mapOf(0, 1)]
  expect(ns1.traffic.byClass('web')?.queries).toBe(500)
  ns1.snapshot.maps = [mapOf(1, 0)]
  expect(ns1.traffic.byClass('web')).toBeUndefined()
  ns1.ask(300, { clientClass: 2 })
  pass(0, ns1)
  expect(ns1.traffic.byClass('web')?.counts).toEqual(Float64Array.of(0, 0, 300))
})

test('counts by class include only the servers with the same client map', () => {
  const servers = [openServer(), openServer('ns2'), openServer('ns3')]
  servers[2]!.snapshot.maps = [mapOf(1, 0)]
  for (const [clientClass, server] of servers.entries()) server.ask(1000, { clientClass })
  pass(REPORT_MS, ...servers)
  expect([...servers[0]!.traffic.byClass('web')!.counts].map(Math.round)).toEqual([996, 996, 0])
})
