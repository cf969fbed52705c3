import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { addresses, dig } from '../support/dig.ts'
import { eventually, Running, windrose } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { metric } from '../support/status.ts'
import { FILES, THREE_SITES, ZONE } from '../support/zone.ts'

const SECRET = 'c2VjcmV0IG9mIGEgdGVzdCwgbG9uZyBlbm91Z2g='
const KEY = `key "fleet" { algorithm hmac-sha256; secret "${SECRET}"; };\n`
const HOST = '127.0.0.2'
/** Names with long records, so that a transfer has many messages. */
const NAMES = 300
/** The key of a second provider, which the zone file has and our key signs (RFC 8901 model 2). */
const FOREIGN_KEY = `256 3 13 ${Buffer.alloc(64, 7).toString('base64')}`

interface Secondary {
  readonly port: number
  /** The configuration of the secondary, with the port of windrose. */
  readonly configuration: (folder: string, port: number, primary: number) => string
  readonly command: (file: string) => readonly [string, ...string[]]
}

const SECONDARIES: Readonly<Record<string, Omit<Secondary, 'port'>>> = {
  BIND: {
    command: (file) => ['named', '-g', '-c', file, '-n', '1'],
    configuration: (folder, port, primary) => `${KEY}
options {
  directory "${folder}"; pid-file "${folder}/pid"; session-keyfile "${folder}/session.key";
  listen-on port ${port} { 127.0.0.1; }; listen-on-v6 { none; };
  recursion no; dnssec-validation no; empty-zones-enable no; notify no;
};
controls { };
zone "gslb.example" {
  type secondary; file "zone"; primaries port ${primary} { ${HOST} key fleet; }; allow-transfer { 127.0.0.1; };
};
`,
  },
  Knot: {
    command: (file) => ['knotd', '-c', file],
    configuration: (folder, port, primary) => `
server:
  listen: 127.0.0.1@${port}
  rundir: "${folder}"
  udp-workers: 1
  tcp-workers: 1
  background-workers: 1
log:
  - target: stderr
    any: info
database:
  storage: "${folder}"
key:
  - id: fleet
    algorithm: hmac-sha256
    secret: ${SECRET}
remote:
  - id: windrose
    address: ${HOST}@${primary}
    key: fleet
acl:
  - id: told
    address: ${HOST}
    key: fleet
    action: notify
  - id: test
    address: 127.0.0.1
    action: transfer
zone:
  - domain: gslb.example
    storage: "${folder}"
    master: windrose
    acl: [told, test]
`,
  },
  NSD: {
    command: (file) => ['nsd', '-d', '-c', file],
    configuration: (folder, port, primary) => `
server:
  ip-address: 127.0.0.1@${port}
  username: ""
  chroot: ""
  database: ""
  server-count: 1
  verbosity: 2
  zonesdir: "${folder}"
  pidfile: "${folder}/pid"
  xfrdfile: "${folder}/xfrd"
  xfrdir: "${folder}"
  zonelistfile: "${folder}/list"
remote-control:
  control-enable: no
key:
  name: fleet
  algorithm: hmac-sha256
  secret: "${SECRET}"
zone:
  name: gslb.example
  zonefile: zone
  request-xfr: AXFR ${HOST}@${primary} fleet
  allow-notify: ${HOST} fleet
  provide-xfr: 127.0.0.1 NOKEY
`,
  },
}

let folder: string
let server: TestServer
const ports: Record<string, number> = {}
const running: Record<string, Running> = {}
/** The zone as `windrose zone export` writes it. */
let exported: string

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-secondaries-'))
  await windrose('keys', 'dnssec', 'generate', 'gslb.example', '--dir', join(folder, 'keys'))
  for (const name of Object.keys(SECONDARIES)) ports[name] = await freePort()
  const notify = Object.values(ports).map((port) => `"127.0.0.1:${port}"`)
  const names = Array.from({ length: NAMES }, (_, i) => `n${i} TXT "${i}" "${'x'.repeat(200)}"`).join('\n')
  server = await startServer(
    {
      ...FILES,
      'windrose.yaml': `${THREE_SITES}    dnssec: { keys: ${folder}/keys }
    secondaries: { tsig: fleet.key, notify: [${notify}] }
`,
      'gslb.example.zone': `${ZONE}@ DNSKEY ${FOREIGN_KEY}\nsub NS ns.sub\nns.sub A 192.0.2.60\n${names}\n`,
      'fleet.key': KEY,
    },
    HOST,
  )
  for (const [name, { command, configuration }] of Object.entries(SECONDARIES)) {
    mkdirSync(join(folder, name))
    const file = join(folder, name, 'conf')
    writeFileSync(file, configuration(join(folder, name), ports[name]!, server.port))
    const [program, ...args] = command(file)
    running[name] = new Running(program, args)
  }
  exported = (await windrose('zone', 'export', 'gslb.example', '-c', join(server.folder, 'windrose.yaml'))).output
  await expectValid(exported)
})
afterAll(async () => {
  await Promise.all([server?.stop(), ...Object.values(running).map((secondary) => secondary.stop())])
  rmSync(folder, { recursive: true, force: true })
})

/** The records of a zone in a fixed order, without signatures, which differ each time. */
function recordsIn(text: string): readonly string[] {
  const records = text.split('\n').filter((line) => /^[^;\s]/.test(line) && !/\sIN\s+RRSIG\s/.test(line))
  return [...new Set(records.map((line) => line.replace(/\s+/g, ' ').toLowerCase()))].sort()
}

/** Checks all signatures of a zone. */
async function expectValid(zone: string): Promise<void> {
  const file = join(folder, 'verified')
  writeFileSync(file, zone)
  const verified = new Running('ldns-verify-zone', [file])
  expect([await verified.closed, verified.output]).toEqual([0, expect.stringContaining('Zone is verified')])
}

/** A zone as dig transfers it. */
async function transfer(host: string, port: number, ...options: readonly string[]): Promise<string> {
  const args = [
    `@${host}`,
    '-p',
    `${port}`,
    '+noall',
    '+answer',
    '+onesoa',
    '+nosplit',
    ...options,
    'gslb.example',
    'AXFR',
  ]
  const asked = new Running('dig', args)
  await asked.closed
  return asked.output
}

const withKey = ['-y', `hmac-sha256:fleet:${SECRET}`]

describe.each(Object.keys(SECONDARIES))('%s as a secondary', (name) => {
  test('a secondary has the zone record by record, with valid signatures', async () => {
    const transferred = await eventually(
      () => transfer('127.0.0.1', ports[name]!),
      (text) => text.includes('SOA'),
      30_000,
    ).catch((error) => {
      throw new Error(`${error.message}\n${running[name]!.output}\n${server.running.output}`)
    })
    expect(recordsIn(transferred)).toEqual(recordsIn(exported))
    expect(recordsIn(transferred).length).toBeGreaterThan(2 * NAMES)
    expect(transferred).toContain(FOREIGN_KEY)
    await expectValid(transferred)
    expect(addresses(await dig('127.0.0.1', ports[name]!, 'www.gslb.example')).toSorted()).toEqual([
      '192.0.2.10',
      '198.51.100.10',
      '203.0.113.10',
    ])
  })
})

test('secondaries are notified when a service has changed, and the serial grows', async () => {
  const serialOf = async (host: string, port: number) => (await dig(host, port, 'gslb.example', 'SOA')).answer[0]!
  const before = await serialOf(HOST, server.port)
  server.write('windrose.yaml', server.read('windrose.yaml').replace('sin: [203.0.113.10]', 'sin: [203.0.113.11]'))
  expect((await server.verb('reload')).code).toBe(0)
  for (const port of Object.values(ports)) {
    await eventually(
      async () => addresses(await dig('127.0.0.1', port, 'www.gslb.example')),
      (found) => found.includes('203.0.113.11') && !found.includes('203.0.113.10'),
      30_000,
    )
    expect(await serialOf('127.0.0.1', port)).toEqual(await serialOf(HOST, server.port))
  }
  expect(await serialOf(HOST, server.port)).not.toEqual(before)
})

test('nobody transfers the zone without the key, or with another secret; the log and a metric say so', async () => {
  expect(recordsIn(await transfer(HOST, server.port, ...withKey)).length).toBeGreaterThan(NAMES)
  expect(await transfer(HOST, server.port)).toMatch(/Transfer failed/)
  expect(await transfer(HOST, server.port, '-y', 'hmac-sha256:fleet:b3RoZXI=')).toMatch(/tsig indicates error/)
  expect(await transfer(HOST, server.port, '-y', `hmac-sha256:other:${SECRET}`)).toMatch(/tsig indicates error/)
  expect(readFileSync(join(server.folder, 'state/zones/serials.json'), 'utf8')).not.toContain(SECRET)
  expect(await metric(server, 'windrose_zone_transfers_total{result="refused"}')).toBe(3)
  expect(server.running.output).toMatch(/transferred gslb\.example\. to 127\.0\.0\.1: serial \d+/)
  expect(server.running.output).toMatch(/refused to transfer gslb\.example\. to 127\.0\.0\.1: the query is not signed/)
})

test.each([
  ['A', []],
  ['SOA', ['+opcode=notify']],
  ['SOA', ['+tcp', '+dnssec']],
])('dig accepts the signature of an answer to a signed query for %s %j', async (qtype, options) => {
  const { text } = await dig(HOST, server.port, ...withKey, '+norec', ...options, 'www.gslb.example', qtype)
  expect(text).toMatch(/TSIG PSEUDOSECTION:\nfleet\.\s.* NOERROR 0/)
  expect(text).not.toMatch(/WARNING|Couldn't verify/)
})
