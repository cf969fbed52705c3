import { allChecksRule } from '@windrose/health'
import { Verdict } from '@windrose/steering'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { indexEndpoints } from '../table/endpoint-index.ts'
import { createTable } from '../table/table.ts'
import { configurationFor, EPOCH, passTogether, TestServer } from '../testing/fleet.ts'
import { createReporter } from './endpoint-report.ts'

const reportOf = ({ fleet }: TestServer) => createReporter(fleet)(fleet.endpointIndex.endpoints[0]!)
const reasonOf = (server: TestServer) => reportOf(server).reason

test.each([false, true])('a verdict without data says for how long, and counts on (cut off: %s)', async (isCut) => {
  const server = new TestServer('ns1', [])
  server.see('up', 'up')
  server.isCut = isCut
  server.sees.clear()
  server.see()
  await server.pass(20)
  expect(reasonOf(server)).toBe('stale: no data for 20 s')
  await server.pass(160)
  expect(reasonOf(server)).toBe('stale: no data for 3 min')
  server.isCut = false
  server.see('up', 'up')
  expect(reasonOf(server)).not.toContain('stale')
  server.see('none', 'none')
  await server.pass(4)
  expect(reasonOf(server)).toBe('stale: no data for 4 s (connection refused)')
})

test('an observed check is named while it fails, and the endpoint stays up', () => {
  const server = new TestServer('ns1', [], { observe: true })
  server.see('up', 'up')
  expect(reasonOf(server)).not.toContain('observed')
  server.see('down', 'up')
  expect(reasonOf(server)).toMatch(/; observed check tcp fails: \w/)
  expect(server.verdicts()).toBe('up up')
})

/** The endpoint at fra has these checks: `first` of its own address, and `second` of that at iad. */
function withChecks(...checks) {
  const server = new TestServer('ns1', [])
  const {
    endpoints: [fra, iad],
    ...rest
  } = configurationFor()
  const targets = [...fra.targets, ...iad.targets].slice(0, checks.length)
  const rule = allChecksRule(checks.map((check, i) => ({ kind: 'check', check, target: targets[i] })))
  const configuration = { ...rest, endpoints: [{ ...fra, targets, rule }, iad] }
  server.fleet.adopt(indexEndpoints(configuration, createTable(configuration)))
  return server
}

test.each([
  ['up down', 'second: connection refused'],
  ['down up', 'first: connection refused'],
  ['up up', 'first: connected'],
  ['up', 'second: no result yet'],
])('an endpoint whose two checks are "%s" has the reason of the one that decides', (seen, reason) => {
  const server = withChecks('first', 'second')
  server.see(...seen.split(' '))
  expect(reasonOf(server)).toBe(reason)
})

test('an endpoint without checks says so', () => {
  expect(reasonOf(withChecks())).toBe('no checks')
})

test('a report has the time of the last change of the verdict, and none before the first', async () => {
  const server = new TestServer('ns1', [])
  expect(reportOf(server)).toMatchObject({ since: undefined, reason: 'no result yet', latencyMs: undefined })
  await server.pass(10)
  server.see('up', 'up')
  await server.pass(6)
  expect(reportOf(server)).toMatchObject({ since: EPOCH + 10_000, latencyMs: 5, isDrained: false, isDegraded: false })
})

test.each([
  ['down', { verdict: Verdict.down, reason: 'forced down by ann: repair', isDrained: false }],
  ['drain', { verdict: Verdict.up, reason: 'connected', isDrained: true }],
])('under the override "%s" a report still has what the checks say', (action, report) => {
  const server = new TestServer('ns1', [])
  server.see('up', 'up')
  server.fleet.override({
    id: 'o',
    target: { kind: 'site', site: 'fra' },
    action,
    reason: 'repair',
    author: 'ann',
    createdAt: EPOCH,
  })
  expect(reportOf(server)).toMatchObject({ ...report, checks: Verdict.up, override: { id: 'o' } })
})

test('a report has what each server sees, and those that disagree, but not those without a result', async () => {
  const memory = new SharedMemory()
  const servers = ['ns1', 'ns2', 'ns3', 'ns4'].map((name) => new TestServer(name, [memory]))
  for (const server of servers.slice(0, 3)) server.see('up', 'up')
  await passTogether(10, ...servers)
  servers[2].see('down', 'up')
  await passTogether(12, ...servers)
  const { disagreeing, seen, reason } = reportOf(servers[0])
  expect(reason).toBe('connected')
  expect(disagreeing).toEqual([{ vantage: 'ns3', name: 'ns3', verdict: Verdict.down, reason: 'connection refused' }])
  expect(seen().map((vantage) => `${vantage.name} ${vantage.reason}`)).toEqual([
    'ns1 connected',
    'ns2 connected',
    'ns3 connection refused',
    'ns4 no result yet',
  ])
})
