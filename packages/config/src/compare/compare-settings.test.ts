import { readWritten, ZONE_FILE } from '../testing/written-configuration.ts'
import { compareSettings } from './compare-settings.ts'

const BASE = `
listen: 127.0.0.1:5300
geo: { networks: [networks.yaml], areas: { eu: ["country:DE", "country:AT"] } }
sites: { fra: { country: DE }, iad: { country: US }, "1": { country: SG }, "2": { country: JP } }
checks: { up: { type: http, interval: 5s } }
services:
  web: { policy: failover, checks: [up], ttl: 60s, pools: { fra: [192.0.2.1, { address: 192.0.2.2 }], iad: [192.0.2.3] } }
  old: { policy: { failover: { trickle: 0.1 } }, checks: [], pools: { "1": [192.0.2.4], "2": [192.0.2.5] } }
zones: { example.org: { records: zone, steer: { www: web }, secondaries: { tsig: tsig.key } } }
`
const keyFileText = (octet) =>
  `key "a" { algorithm hmac-sha256; secret "${Buffer.alloc(32, octet).toString('base64')}"; };`
const FILES = {
  'windrose.yaml': BASE,
  zone: ZONE_FILE,
  'networks.yaml': '[{ prefix: 10.0.0.0/8, sites: [fra] }]',
  'tsig.key': keyFileText(1),
}

async function changesOf(files, withMachine = true) {
  const before = await readWritten(FILES)
  const after = await readWritten({ ...FILES, ...files })
  expect(after.problems.filter(({ severity }) => severity === 'error')).toEqual([])
  return compareSettings(before.configuration.settings, after.configuration.settings, withMachine)
}

const edited = (from, to) => ({ 'windrose.yaml': BASE.replace(from, to) })

test.each([
  [':5300', ':53', 'listen is 127.0.0.1:53, was 127.0.0.1:5300'],
  [', "country:AT"', '', 'geo.areas.eu is [country:DE], was [country:DE, country:AT]'],
  ['2.2 }', '2.2, standby: on }', 'services.web.pools.fra[1].standby is on, was not set'],
  ['fra: [192', 'fra: [192.0.2.9, 192', 'services.web.pools.fra[0]: 192.0.2.9 added'],
  ['[192.0.2.3]', '{ endpoints: [192.0.2.3], min_healthy: 1 }', 'services.web.pools.iad.min_healthy is 1, was not set'],
  ['trickle: 0.1', 'trickle: 0.2', 'services.old.policy.failover.trickle is 0.2, was 0.1'],
  ['checks: [up]', 'checks: { any: [up] }', 'services.web.checks is { any: [up] }, was [up]'],
  [/(fra: \[1.*\]), (iad: .*\])/, '$2, $1', 'services.web.pools: order changed'],
  [/("1": \[.*\]), ("2": \[.*\])/, '$2, $1', 'services.old.pools: order changed'],
  ['192.0.2.1, { address: 192.0.2.2 }', '{ address: 192.0.2.2 }, 192.0.2.1', 'services.web.pools.fra: order changed'],
])('replacing %s by "%s" is listed as: %s', async (from, to, line) => {
  expect(await changesOf(edited(from, to))).toEqual([line])
})

test('other forms of the same values, comments and the split into files are no changes', async () => {
  const text = BASE.replace('60s', '{ max: 1m }').replace('{ address: 192.0.2.2 }', '192.0.2.2')
  const [web] = / {2}web: .*\n/.exec(text)
  const main = `${text.replace(web, '')}include: part.yaml\nlog: { level: info }`
  const files = { 'windrose.yaml': main, 'part.yaml': `services:\n${web}` }
  expect(await changesOf({ ...files, zone: `; a comment\n${ZONE_FILE}` })).toEqual([])
})

test('each named file whose content differs is listed, also beside a changed setting', async () => {
  const files = {
    'networks.yaml': '[]',
    'tsig.key': keyFileText(2),
    zone: `${ZONE_FILE}a TXT b\n`,
    ...edited('5s', '6s'),
  }
  expect(await changesOf(files)).toEqual([
    'checks.up.interval is 6s, was 5s',
    'file networks.yaml changed',
    'file zone changed',
    'file tsig.key changed',
  ])
})

test.each([
  ['interval: 5s', 'interval: 5s, path: "/a?key=hush"'],
  ['interval: 5s', 'interval: 5s, method: POST, body: hush'],
  ['interval: 5s', 'interval: 5s, headers: { x-key: hush }'],
  ['checks: { up', 'checks: { run: { type: command, command: [run, hush] }, up'],
  ['[networks.yaml]', '[networks.yaml, { prefix: 10.1.0.0/16, sites: [iad], comment: hush }]'],
  ['listen:', 'notify: [{ url: "https://example.net/hush" }]\nlisten:'],
  ['listen:', 'notify: [{ url_file: a, headers: { X-Key: hush } }]\nlisten:'],
  ['listen:', 'health: { stores: ["redis://:hush@127.0.0.1"] }\nlisten:'],
])('a value that may be secret is not shown when "%s" becomes "%s"', async (from, to) => {
  const lines = await changesOf(edited(from, to))
  expect(lines).not.toEqual([])
  expect(lines.join()).not.toContain('hush')
})

test('without machine settings, the fleet settings of the same section are still compared', async () => {
  const files = edited(':5300', ':53\nserver: { nsid: a, edns_payload: 1400 }')
  expect(await changesOf(files, false)).toEqual(['server.edns_payload is 1400, was not set'])
})
