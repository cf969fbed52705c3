import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Rcode } from '@windrose/dns'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { eventually, Running } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'
import { UdpClient } from '../support/udp-client.ts'
import { FRANKFURT, TESTBURG, THREE_SITES } from '../support/zone.ts'

const SECRET = 'c2VjcmV0IG9mIGEgdGVzdCwgbG9uZyBlbm91Z2g='
const KEY = `key "fleet" { algorithm hmac-sha256; secret "${SECRET}"; };\n`
const HOST = '127.0.0.2'

/** 160 kB, so that a transfer has many messages. */
const zoneText = (serial: number, address: string): string => `$TTL 300
@ SOA ns1 hostmaster ${serial} 3600 1 1 60
@ NS ns1
ns1 A 192.0.2.53
www A 192.0.2.99
changed A ${address}
${Array.from({ length: 700 }, (_, i) => `n${i} A 10.0.${i >> 8}.${i & 255}\n  TXT "${'x'.repeat(200)}"`).join('\n')}
`

interface Primary {
  readonly command: (file: string) => readonly [string, ...string[]]
  /** The configuration of the primary on its port, with the port of windrose. */
  readonly configuration: (folder: string, port: number, secondary: number) => string
}

const PRIMARIES: Readonly<Record<string, Primary>> = {
  BIND: {
    command: (file) => ['named', '-g', '-c', file, '-n', '1'],
    configuration: (folder, port, secondary) => `${KEY}
options {
  directory "${folder}"; pid-file "${folder}/pid"; session-keyfile "${folder}/session.key";
  listen-on port ${port} { 127.0.0.1; }; listen-on-v6 { none; };
  recursion no; dnssec-validation no; empty-zones-enable no; notify-delay 0;
};
controls { };
zone "bind.example" {
  type primary; file "zone"; allow-transfer { key fleet; };
  notify explicit; also-notify { ${HOST} port ${secondary} key fleet; };
};
`,
  },
  Knot: {
    command: (file) => ['knotd', '-c', file],
    configuration: (folder, port, secondary) => `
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
    address: ${HOST}@${secondary}
    key: fleet
acl:
  - id: fleet
    key: fleet
    action: transfer
zone:
  - domain: knot.example
    file: "${folder}/zone"
    notify: windrose
    acl: fleet
`,
  },
  NSD: {
    command: (file) => ['nsd', '-d', '-c', file],
    configuration: (folder, port, secondary) => `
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
  name: nsd.example
  zonefile: zone
  notify: ${HOST}@${secondary} fleet
  provide-xfr: 127.0.0.0/8 fleet
`,
  },
}

const NAMES = Object.keys(PRIMARIES)
const zoneOf = (name: string): string => `${name.toLowerCase()}.example`
const running: Record<string, Running> = {}
let folder: string
let ports: Readonly<Record<string, number>>
let server: TestServer
let client: UdpClient

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-primary-'))
  ports = Object.fromEntries(await Promise.all(NAMES.map(async (name) => [name, await freePort()] as const)))
  const zones = NAMES.map((name) => {
    const records = `{ primaries: ["127.0.0.1:${ports[name]}"], tsig: fleet.key }`
    return `  ${zoneOf(name)}: { records: ${records}, steer: { www: web } }\n`
  })
  const sites = THREE_SITES.slice(0, THREE_SITES.indexOf('zones:'))
  server = await startServer(
    { 'windrose.yaml': `${sites}zones:\n${zones.join('')}`, 'fleet.key': KEY },
    { host: HOST, early: true },
  )
  client = new UdpClient(HOST, server.port)
})
afterAll(async () => {
  client.close()
  await Promise.all([server.stop(), ...Object.values(running).map((primary) => primary.stop())])
  rmSync(folder, { recursive: true, force: true })
})

const ask = (label: string, name: string) => client.ask({ name: `${label}.${zoneOf(name)}`, subnet: TESTBURG })
const changed = async (name: string) => (await ask('changed', name))?.addresses
/** The control API answers before the DNS threads do. A query that comes before them is lost, so it is soon repeated. */
const untilListening = () =>
  eventually(
    () => client.ask({ name: zoneOf(NAMES[0]) }, 500),
    (answer) => answer !== undefined,
  )
/** Waits for a problem in the status of the server. */
const hasProblem = (text: string) =>
  eventually(
    async () => (await statusOf(server)).problems.map(({ message }) => message).join('\n'),
    (messages) => messages.includes(text),
  )

/** Waits until all three zones have this address, which the primaries send at about the same time. */
const become = (address: string) =>
  eventually(
    () => Promise.all(NAMES.map(changed)),
    (found) => found.every((answer) => answer === address),
  ).catch((error) => {
    const outputs = [...Object.values(running), server.running].map(({ output }) => output.slice(-3000))
    throw new Error(`${error.message}\n${outputs.join('\n')}`)
  })

test('a zone that no primary has sent yet is refused, and the status gives the reason', async () => {
  await untilListening()
  for (const name of NAMES) {
    expect((await ask('changed', name))?.rcode).toBe(Rcode.REFUSED)
    await hasProblem(`cannot transfer ${zoneOf(name)}. from a primary, it is not served`)
  }
})

test('zones are transferred from BIND, Knot and NSD', async () => {
  for (const name of NAMES) {
    const own = join(folder, name)
    mkdirSync(own)
    writeFileSync(join(own, 'zone'), zoneText(1, '192.0.2.1'))
    const { command, configuration } = PRIMARIES[name]!
    writeFileSync(join(own, 'conf'), configuration(own, ports[name]!, server.port))
    const [program, ...args] = command(join(own, 'conf'))
    running[name] = new Running(program, args)
  }
  await become('192.0.2.1')
  for (const name of NAMES) {
    expect((await ask('n699', name))?.addresses).toBe('10.0.2.187')
    // The primary does not have the steered names.
    expect((await ask('www', name))?.addresses).toBe(FRANKFURT)
  }
})

test('a NOTIFY of BIND, Knot or NSD is followed by a transfer', async () => {
  for (const name of NAMES) {
    writeFileSync(join(folder, name, 'zone'), zoneText(2, '192.0.2.2'))
    running[name]!.signal('SIGHUP')
  }
  await become('192.0.2.2')
})

test('followed zones are served from their copies when the primaries are gone, and the status says so', async () => {
  for (const primary of Object.values(running)) await primary.stop()
  await server.halt()
  await server.start()
  await untilListening()
  for (const name of NAMES) expect([name, await changed(name)]).toEqual([name, '192.0.2.2'])
  for (const name of NAMES)
    await hasProblem(`${zoneOf(name)}. from a primary, still serving serial 2 past its SOA expire time`)
})
