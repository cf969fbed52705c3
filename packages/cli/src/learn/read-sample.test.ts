import { formatAddress } from '@windrose/ip'
import fc from 'fast-check'
import { SampleReader } from './read-sample.ts'

function read(...lines: string[]): string[] {
  const reader = new SampleReader()
  return lines.flatMap((line) => {
    const found = reader.read(line)
    if ('problem' in found) return found.problem.split(':')[0]!
    return found.map(
      ({ time, client, site, ms }) =>
        `${new Date(time).toISOString().slice(11, 19)} ${formatAddress(client)} ${site} ${ms}`,
    )
  })
}

const REQUEST = 'GET /empty?windrose-rtt=fra:23,iad:98 HTTP/1.1'
const HAPROXY = 'www~ web/s1 0/0/1/2/3 204 99 - - ---- 1/1/0/0/0 0/0'

test.each([
  ['nginx', `81.2.69.7 - - [25/Dec/2026:20:00:00 +0100] "${REQUEST}" 204 0 "-" "Firefox"`, '81.2.69.7'],
  [
    'nginx with a user that is an address',
    `81.2.69.7 - 9.9.9.9 [25/Dec/2026:19:00:00 +0000] "${REQUEST}" 204 0`,
    '81.2.69.7',
  ],
  [
    'nginx with the host first',
    `www.example.com:443 2a00::7 - - [25/Dec/2026:19:00:00 +0000] "${REQUEST}" 204 0`,
    '2a00::7',
  ],
  [
    'HAProxy',
    `Dec 25 19:00:00 lb1 haproxy[77]: 81.2.69.7:51234 [25/Dec/2026:19:00:00.123] ${HAPROXY} "${REQUEST}"`,
    '81.2.69.7',
  ],
  ['HAProxy with IPv6', `2a00::7:51234 [25/Dec/2026:19:00:00.123] ${HAPROXY} "${REQUEST}"`, '2a00::7'],
  [
    'HAProxy on both families',
    `::ffff:81.2.69.7:51234 [25/Dec/2026:19:00:00.123] ${HAPROXY} "${REQUEST}"`,
    '81.2.69.7',
  ],
])('a report in a log of %s is of the client that was logged', (_, line, client) => {
  expect(read(line)).toEqual([`19:00:00 ${client} fra 23`, `19:00:00 ${client} iad 98`])
})

test('other requests have no samples, even with a report in their referrer', () => {
  expect(
    read(`81.2.69.7 - - [25/Dec/2026:19:00:00 +0000] "GET / HTTP/1.1" 200 5 "${REQUEST}" "-"`, 'Proxy www started.'),
  ).toEqual([])
})

test.each([
  [['time,client,site,ms', '2026-12-25T19:00:00Z,81.2.69.0/24,fra,23.5']],
  [['sep=;', 'time;client;site;ms', ';;;', '1798225200;81.2.69.0;fra;2.350E+01']],
  [['\ttime\tclient\tsite\tms', '0\t1798225200\t81.2.69.0\tfra\t23.500']],
  [['1798225200,81.2.69.0,fra,23.5']],
  [['\ufeffSite;MS;Note;Client;Time', '', '"fra";23,5;"a;b";81.2.69.0;2026-12-25 20:00 +01:00']],
  [['time\tclient\tsite\tms', '1798225200000\t81.2.69.0\tfra\t23.5']],
])('the CSV %j is one sample', (lines) => {
  expect(read(...lines)).toEqual(['19:00:00 81.2.69.0 fra 23.5'])
})

test.each([
  ['23,5', '1.200', 'fra 1200'],
  ['23.5', '1,200', 'fra 1200'],
  ['23,5', '1,200', 'fra 1.2'],
  ['23', '1,200', 'invalid round trip "1,200"'],
])('after a round trip of %s, %s gives %s', (first, second, expected) => {
  expect(read(...[first, second].map((ms) => `1798225200;81.2.69.0;fra;${ms}`))[1]).toContain(expected)
})

test('a line that cannot be read is refused with the part that is wrong', () => {
  const rows = [
    '03/04/2026,81.2.69.0,fra,1',
    '1798225200,host,fra,1',
    '1798225200,81.2.69.0,fra,-1',
    '1798225200,81.2.69.0,fra,60001',
  ]
  expect(read('a title', 'time,client,site,ms', ...rows)).toEqual([
    'expected the columns time,client,site,ms, or a line of an access log',
    'invalid time',
    'invalid client',
    'invalid round trip',
    'invalid round trip',
  ])
})

test('whatever a visitor sends, a report has at most five samples in range, all of the logged address', async () => {
  const part = fc.oneof(fc.string(), fc.constantFrom('fra:1', ',', '%2C', ':', '9.9.9.9', ' ', 'windrose-rtt='))
  await fc.assert(
    fc.property(fc.array(part), fc.array(part), (user, report) => {
      const [name, sent] = [user, report].map((parts) => parts.join('').replaceAll('"', '\\x22'))
      const found = new SampleReader().read(
        `81.2.69.7 - ${name} [25/Dec/2026:19:00:00 +0000] "GET /?windrose-rtt=${sent} HTTP/1.1" 204 0`,
      )
      const samples = 'problem' in found ? [] : found
      expect(samples.length).toBeLessThanOrEqual(5)
      for (const { client, ms } of samples)
        expect([formatAddress(client), ms >= 0 && ms <= 60_000]).toEqual(['81.2.69.7', true])
    }),
  )
})

test('a number whose comma adds a cell is refused', () => {
  expect(read('time,client,site,ms', '1798225200,81.2.69.0,fra,1,200')).toEqual([expect.stringContaining('more cells')])
})

test('a site with octets that were not UTF-8 is refused with the cause', () => {
  expect(read('time,client,site,ms', '2026-12-25T20:00:00Z,81.2.69.0,k\ufffdln,23')).toEqual(['this is not UTF-8 text'])
})
