import { formatDurationBounds, formatTimeBounds, timeBetween } from './bounds.ts'
import { reportSummary } from './report-summary.ts'
import { reportTables } from './report-tables.ts'
import { second } from './testing/incident.ts'
import { reportWith, reroutedAt, stranded, within } from './testing/incident-report.ts'

const effectsOf = (more) => reportSummary(reportWith(more)).effects
const linesOf = (title, more = {}) => {
  const { rows, notes } = reportTables(reportWith(more)).find((table) => table.title === title)!
  return [...rows.map((row) => row.join(' | ')), ...notes]
}

test('a report begins with who was affected and for how long, and names the servers whose counts are missing', () => {
  expect(reportSummary(reportWith())).toEqual({
    heading: 'Site Frankfurt failed for tax, billing and web, detected on 2026-12-17 at 11:12:13 UTC.',
    effects: [
      'Clients of tax had no healthy address for 2 min 56 s to 3 min 7 s.',
      'DNS failed over for billing and web. New connections of rerouted clients could fail for 66 s to 70 s at worst (billing), and 40 s to 44 s at best (web).',
      'Answers that named the failed site: about 3,700, but some counts are missing.',
      'First error: timeout. The incident ended at 11:15:07.',
    ],
    gaps: ['The counts and pages of fra/ns1 are missing.'],
  })
})

test('each service has its own times, and its estimates are marked', () => {
  expect(linesOf('Services').slice(0, 2)).toEqual([
    'tax | 11:12:00 | no better site | - | - | 11:15:00 to 11:15:07 | ~1,200 | no recent queries moved',
    'billing | 11:12:00 | 11:12:39 to 11:12:40 | 11:13:10 | 66 s to 70 s | 11:15:00 to 11:15:07 | ~1,200 | iad ~40 % of queries',
  ])
})

test.each([
  [within(0, 0), '11:12:00', '10 s'],
  [within(0, 12), '11:12:00 to 11:12:12', 'up to 10 s'],
  [within(null, 4), 'by 11:12:04', 'at least 6 s'],
  [within(-86_400, null), 'after 12-16 11:12:00', 'up to 24 h 10 s'],
  [within(null, null), 'unknown', 'an unknown time'],
])('the bounds %j read "%s", and the time from them to 11:12:10 is %s', (bounds, time, duration) => {
  expect(formatTimeBounds(bounds, Date.parse(second(0)))).toBe(time)
  expect(formatDurationBounds(timeBetween(bounds, second(10)))).toBe(duration)
})

test('the bounds of a duration are rounded outwards', () => {
  expect(formatDurationBounds({ least: 1900, most: 2100 })).toBe('1 s to 3 s')
})

test('the times without an address add up, and have no upper bound if some are left out', () => {
  const unserved = [
    { clients: 'tax', began: within(0, 4), ended: within(10, 12) },
    { clients: 'tax', began: within(580, 590), ended: null },
  ]
  expect(effectsOf({ services: [stranded('tax', { unserved })] })[0]).toBe(
    'Clients of tax had no healthy address for 16 s to 32 s, in 2 periods, and still have none.',
  )
  const services = [stranded('tax', { unserved, periodsLeftOut: 3 })]
  expect(effectsOf({ services })[0]).toContain('for at least 16 s')
  expect(linesOf('Services', { services })).toContain('Not listed: 3 short periods of tax.')
})

test('a record without times claims nothing about clients', () => {
  const old = { upAt: null, services: [reroutedAt('web', 0, { outages: [], answers: null, moved: null })] }
  expect(effectsOf(old)).toEqual(['First error: timeout. It is not known when the site recovered.'])
  expect(linesOf('Services', old)[0]).toBe(`web${' | unknown'.repeat(7)}`)
})

test('an open incident of a site that works again says so', () => {
  expect(effectsOf({ upAt: null }).at(-1)).toMatch(
    /The site passes its checks again, but the incident is still open\.$/,
  )
})

/** The last other site of api fails at a second, and the site is in the answers from 4 s later until its recovery. */
function returnedAt(at, more = {}) {
  const [outage] = stranded('api').outages
  const unserved = [{ clients: 'api', began: within(at, at + 4), ended: outage.ended }]
  return { services: [stranded('api', { outages: [{ ...outage, keptAt: second(at + 8), ...more }], unserved })] }
}

test('a site that returns to the answers has not failed over, and has one figure for all the time in which clients had it', () => {
  expect(effectsOf(returnedAt(20)).slice(0, 2)).toEqual([
    'Clients of api had no healthy address for 2 min 36 s to 2 min 47 s.',
    'DNS ran out of healthy sites for api. In all, new connections could fail for 2 min 56 s to 3 min 7 s.',
  ])
  expect(linesOf('Services', returnedAt(20))[0]).toContain('| no better site | - | 2 min 56 s to 3 min 7 s |')
  const gaps = [{ from: second(44), to: second(128) }]
  expect(effectsOf(returnedAt(120, { gaps }))[1]).toContain('could fail for 96 s to 111 s.')
})

test('a site that stays in the answers beside a healthy one, as before a manual failover, has not run out of sites', () => {
  const { services } = returnedAt(1)
  expect(effectsOf({ services: [{ ...services[0], unserved: [] }] })[1]).toMatch(/^DNS kept the site for api\. /)
})

test('sites that fail together have only the time without a healthy address, even if one left the answers', () => {
  for (const report of [returnedAt(1), returnedAt(1, { left: within(9, 9), cachesExpireAt: second(19) })]) {
    expect(effectsOf(report).join(' ')).not.toMatch(/failed over|could fail/)
    expect(linesOf('Services', report)[0].split(' | ')[4]).toBe('-')
  }
})

test('caches that have yet to expire, and a pool that was only forced up, are not reported as over', () => {
  const [row] = linesOf('Services', { now: second(20), services: [reroutedAt('web', 14, { endedAs: 'forced' })] })
  expect(row).toMatch(/due 11:12:44 .* no: forced up/)
})

test('a report says if no page was delivered', () => {
  expect(linesOf('Pages', { pages: [{ ...reportWith().pages[0], error: 'status 500' }] })).toEqual([
    '11:12:15 | iad/ns2 | pager | failed: status 500 | fra is down',
    'No server has recorded a delivered page.',
  ])
})

test('a service that had the site only as a standby does not count as failed over', () => {
  const standby = reroutedAt('ledger', 90, { answers: 0, moved: { by: 'queries', units: 9, moved: [] } })
  expect(effectsOf({ services: [standby, reroutedAt('web')] })).toContain(
    'DNS failed over for web. New connections of rerouted clients could fail for 40 s to 44 s.',
  )
})

test('time on the last resort stands beside the time lost', () => {
  const services = [295, 0].map((lastResortSeconds, i) => ({
    ...stranded(`s${i}`),
    lostSeconds: 11,
    lastResortSeconds,
  }))
  const lines = linesOf('Availability', { services, estimatedBy: 'ns1', servers: [] })
  expect(lines.slice(0, 2)).toEqual(['s0 | 11 s | 4 min 55 s', 's1 | 11 s | 0 s'])
})

test('the time lost names its server, and says what that server has not measured', () => {
  const services = [null, 75].map((lostSeconds, i) => ({ ...stranded(`s${i}`), lostSeconds }))
  const lines = (record) =>
    linesOf('Availability', { services, estimatedBy: 'ns1', servers: [{ server: 'ns1', record }] })
  expect(lines('whole').slice(0, 2)).toEqual(['s1 | 1 min 15 s', 's0 | no data'])
  expect(lines('whole').at(-1)).toContain('Estimated for new connections from probes by ns1')
  const { gaps } = reportSummary(
    reportWith({ services, estimatedBy: 'ns1', servers: [{ server: 'ns1', record: 'partial' }] }),
  )
  expect(gaps).toContain('The time lost may be too small, because ns1 has missed a part of the incident.')
})

test('the failures of an outage that is shorter than the TTL end with its recovery', () => {
  const [outage] = reroutedAt('web').outages
  const services = [reroutedAt('web', 14, { outages: [{ ...outage, ended: within(9, 11) }] })]
  expect(effectsOf({ services })[1]).toMatch(/could fail for 5 s to 11 s\.$/)
  expect(linesOf('Services', { services })[0]).toContain('| 5 s to 11 s |')
})

test('a report lists where clients went in each period, and marks a site that was down too', () => {
  const destinations = [
    { from: second(14), to: second(24), by: 'queries', moved: [{ to: 'iad', share: 0.4, isDown: true }] },
    { from: second(24), to: null, by: 'queries', moved: [{ to: 'sin', share: 0.4 }] },
  ]
  const services = [reroutedAt('web', 14, { destinations })]
  expect(linesOf('Services', { services })[0]).toMatch(/changed: see below$/)
  expect(linesOf('Where clients went', { services })).toEqual([
    'web | 11:12:14 | 11:12:24 | iad (down) ~40 % of queries',
    'web | 11:12:24 | now | sin ~40 % of queries',
  ])
})

test('no answers and a tiny share are not marked as estimates', () => {
  const services = [
    reroutedAt('web', 14, { answers: 0, moved: { by: 'queries', moved: [{ to: 'sin', share: 1e-4 }] } }),
  ]
  expect(effectsOf({ services, servers: [] })).toContain('Answers that named the failed site: none.')
  expect(linesOf('Services', { services })[0]).toMatch(/\| 0 \| sin < 0.1 % of queries$/)
})
