import { createSocket, type Socket } from 'node:dgram'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Name, readName } from '@windrose/dns'
import { realDnsClient } from '@windrose/dns-client'
import { realClock, realMachine, Value } from '@windrose/system'
import { checkServed } from '../../packages/cli/src/check/check-live.ts'
import { checkDelegation, createResolvers } from '../../packages/monitoring/src/delegation/check-delegation.ts'
import { startDelegation } from '../../packages/monitoring/src/delegation/delegation.ts'
import { isFoundAtParent } from '../../packages/monitoring/src/delegation/find-zone.ts'
import { compileEverything } from '../../packages/snapshot/src/compile/compile-everything.ts'
import type { Compiled } from '../../packages/snapshot/src/compile/compiled.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { TestClock } from '../../packages/system/src/testing/test-clock.ts'
import { dig } from '../support/dig.ts'
import { eventually, Running, windrose } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'

/** A private Internet: a name server for the root and "example", a resolver that starts there, and our server. */
const ROOT = '127.0.0.1'
const RESOLVER = '127.0.53.2'
const NS1 = '127.0.53.3'
const NS2 = '127.0.53.4'
const UDP_ONLY = '127.0.53.5'

/**
 * For each zone, by its first label: its second name server, and the records of the parent. `ds` stands for the correct DS
 * record.
 */
const ZONES: Readonly<Record<string, { readonly ns2: string; readonly parent: string }>> = {
  right: { ns2: NS2, parent: `NS ns1\nNS ns2\nns1 A ${NS1}\nns2 A ${NS2}\nds` },
  noglue: { ns2: NS2, parent: `NS ns1\nNS ns2\nns1 A ${NS1}\nds` },
  wrongglue: { ns2: NS2, parent: `NS ns1\nNS ns2\nns1 A ${NS1}\nns2 A ${NS1}\nds` },
  other: { ns2: NS2, parent: `NS ns1\nNS ns.example.\nns1 A ${NS1}\nds` },
  wrongds: { ns2: NS2, parent: `NS ns1\nNS ns2\nns1 A ${NS1}\nns2 A ${NS2}\nDS 1 13 2 ${'ab'.repeat(32)}` },
  nods: { ns2: NS2, parent: `NS ns1\nNS ns2\nns1 A ${NS1}\nns2 A ${NS2}` },
  lame: { ns2: ROOT, parent: `NS ns1\nNS ns2\nns1 A ${NS1}\nns2 A ${ROOT}\nds` },
  notcp: { ns2: UDP_ONLY, parent: `NS ns1\nNS ns2\nns1 A ${NS1}\nns2 A ${UDP_ONLY}\nds` },
  nowhere: { ns2: NS2, parent: '' },
}

const folder = mkdtempSync(join(tmpdir(), 'windrose-delegation-'))
const running: Running[] = []
let server: TestServer
let proxy: Socket
let port: number
let compiled: Compiled
let surroundings: Parameters<typeof checkDelegation>[1]
const ds = new Map<string, string>()

beforeAll(async () => {
  port = await freePort(ROOT)
  mkdirSync(join(folder, 'keys'))
  const delegations: string[] = []
  const files: Record<string, string> = {
    'windrose.yaml': `
sites: { fra: {} }
services: { web: { policy: failover, pools: { fra: [192.0.2.1] } } }
zones:
${Object.keys(ZONES)
  .map(
    (label) => `  ${label}.example: { records: ${label}.zone, steer: { www: web }, dnssec: { keys: ${folder}/keys } }`,
  )
  .join('\n')}
`,
  }
  for (const [label, { ns2, parent }] of Object.entries(ZONES)) {
    const apex = `${label}.example`
    await windrose('keys', 'dnssec', 'generate', apex, '--dir', join(folder, 'keys'))
    const { output } = await windrose('keys', 'dnssec', 'ds', apex, '--dir', join(folder, 'keys'))
    const record = /IN (DS .*)/.exec(output)![1]!
    ds.set(label, record)
    const lines = parent.replace('ds', record).split('\n')
    delegations.push(`$ORIGIN ${apex}.`, ...lines.map((line) => (/^(NS|DS) /.test(line) ? `@ ${line}` : line)))
    files[`${label}.zone`] = `$TTL 60\n@ SOA ns1 host 1 1h 15m 1w 30\n@ NS ns1\n@ NS ns2\nns1 A ${NS1}\nns2 A ${ns2}\n`
  }
  const soa = '$TTL 60\n@ SOA ns.example. host.example. 1 3600 900 604800 30\n@ NS ns.example.\n'
  write('root.zone', `${soa}example. NS ns.example.\nns.example. A ${ROOT}\n`)
  write('example.zone', `${soa}ns.example. A ${ROOT}\n${delegations.join('\n')}\n`)
  const master = (apex: string, file: string) => `zone "${apex}" { type primary; file "${file}"; check-integrity no; };`
  write(
    'named.conf',
    `options { directory "${folder}"; pid-file "${folder}/named.pid"; session-keyfile "${folder}/session.key"; port ${port};
  listen-on port ${port} { ${ROOT}; }; listen-on-v6 { none; }; empty-zones-enable no; recursion no; };
controls { };
${master('.', 'root.zone')}
${master('example', 'example.zone')}
`,
  )
  write(
    'unbound.conf',
    `server:
  directory: "${folder}"
  chroot: ""
  username: ""
  pidfile: "${folder}/unbound.pid"
  use-syslog: no
  interface: ${RESOLVER}@${port}
  do-not-query-localhost: no
  do-ip6: no
  module-config: "iterator"
remote-control:
  control-enable: no
stub-zone:
  name: "."
  stub-addr: ${ROOT}@${port}
stub-zone:
  name: "nowhere.example"
  stub-addr: ${NS1}@${port}
stub-zone:
  name: "example"
  stub-addr: ${ROOT}@${port}
`,
  )
  running.push(new Running('named', ['-g', '-c', join(folder, 'named.conf'), '-n', '1']))
  running.push(new Running('unbound', ['-d', '-c', join(folder, 'unbound.conf')]))
  server = await startServer(files, { listen: () => [`${NS1}:${port}`, `${NS2}:${port}`] })
  // A server that answers on port 53 only over UDP.
  proxy = createSocket('udp4')
  proxy.on('message', (query, from) => {
    const inner = createSocket('udp4').unref()
    inner.on('message', (response) => {
      proxy.send(response, from.port, from.address)
      inner.close()
    })
    inner.send(query, port, NS1)
  })
  await new Promise<void>((resolve) => proxy.bind(port, UDP_ONLY, resolve))
  const everything = await compileEverything(realMachine, { file: join(server.folder, 'windrose.yaml') })
  if ('refusal' in everything) throw new Error(JSON.stringify(everything.problems))
  compiled = everything
  surroundings = { host: { dns: realDnsClient, clock: realClock }, resolvers: [{ address: RESOLVER, port }], port }
  await eventually(
    () => dig(RESOLVER, port, 'ns.example', 'A'),
    ({ answer }) => answer.length === 1,
  )
})

afterAll(async () => {
  for (const program of running) await program.stop()
  proxy.close()
  await server.stop()
  rmSync(folder, { recursive: true, force: true })
})

function write(name: string, text: string): void {
  writeFileSync(join(folder, name), text)
}

function zoneOf(label: string): Parameters<typeof checkDelegation>[0] {
  const zone = Object.keys(ZONES).indexOf(label)
  return { apex: readName(`${label}.example.`) as Name, zones: compiled.zones, signer: compiled.keys!.signers[zone] }
}

/** The output of `windrose check --live`, which finds the zone's own name servers at port 53 only. */
function checkLive(zone: string, ...options: readonly string[]) {
  const servers = ['--resolver', `${RESOLVER}:${port}`, '--parent', `${ROOT}:${port}`]
  return windrose('check', join(server.folder, 'windrose.yaml'), '--live', zone, ...servers, ...options)
}

async function check(label: string): Promise<string[]> {
  const { findings } = await checkDelegation(zoneOf(label), surroundings)
  return findings.map(({ level, message, hint }) => `${level}: ${message} | ${hint}`)
}

test('a correctly delegated zone has no findings, and all its servers were asked', async () => {
  const { findings, servers } = await checkDelegation(zoneOf('right'), surroundings)
  expect([findings, servers]).toEqual([[], [`ns1.right.example. ${NS1}`, `ns2.right.example. ${NS2}`]])
})

test.each(['right', 'wrongglue', 'other', 'wrongds', 'nods', 'lame', 'notcp'])(
  'without a configuration, the delegation of %s.example has the same findings as with one',
  async (label) => {
    expect(await checkServed(zoneOf(label).apex, surroundings)).toEqual(
      await checkDelegation(zoneOf(label), surroundings),
    )
  },
)

test('check --live without a configuration asks the parent, and a named file must exist', async () => {
  const live = ['--live', 'nowhere.example', '--resolver', `${RESOLVER}:${port}`, '--parent', `${ROOT}:${port}`]
  expect(await windrose('check', ...live)).toEqual({
    code: 1,
    output: expect.stringMatching(/no windrose.yaml here.*error: the parent has no name server/s),
  })
  expect(await windrose('check', 'none.yaml', ...live)).toEqual({
    code: 1,
    output: expect.stringMatching(/cannot read.*none.yaml/),
  })
})

test('without a configuration, a zone whose name servers all fail is an error', async () => {
  const elsewhere = { ...surroundings, parent: { address: ROOT, port }, port: 9 }
  const { findings } = await checkServed(zoneOf('right').apex, elsewhere)
  expect(findings).toMatchObject([{ level: 'error', message: expect.stringContaining('no name server answers') }])
})

test('check --live prints what is wrong and how to correct it, and its exit code says so', async () => {
  const { code, output } = await checkLive('nowhere.example')
  expect([code, output]).toEqual([
    1,
    expect.stringMatching(/error: nowhere\.example\. is not delegated\n {4}add there: /),
  ])
  const { output: json } = await checkLive('nowhere.example', '--json')
  expect(JSON.parse(json)).toMatchObject({ ok: false, servers: [], findings: [{ level: 'error' }] })
  expect(await checkLive('unknown.example')).toMatchObject({
    code: 1,
    output: expect.stringContaining('no zone "unknown.example"'),
  })
  const closed = await checkLive('right.example', '--parent', `${UDP_ONLY}:9`)
  expect([closed.code, closed.output]).toEqual([3, expect.stringContaining('cannot ask the parent of right.example')])
})

test.each([
  [
    'noglue',
    'error: the parent has no address (glue) for ns2.noglue.example.: resolvers cannot find it',
    `add there: ns2.noglue.example. IN A ${NS2}`,
  ],
  [
    'wrongglue',
    `error: the parent sends resolvers to ${NS1} for ns2.wrongglue.example., the zone file has ${NS2}`,
    `correct the glue there: ns2.wrongglue.example. IN A ${NS2}`,
  ],
  [
    'wrongds',
    'error: no DS record of the parent names a key of wrongds.example.: validating resolvers refuse its answers',
    'if some servers have the right keys, copy these to the others and reload; otherwise replace the DS records with: wrongds.example. IN DS',
  ],
  [
    'nods',
    'warn: nods.example. is signed, but the parent has no DS record: resolvers do not validate its answers',
    'add there: nods.example. IN DS',
  ],
  [
    'lame',
    `error: ns2.lame.example. (${ROOT}) does not answer for lame.example.: is not authoritative`,
    'serve the zone there and open port 53, or remove the name server from the parent and the zone file',
  ],
  [
    'notcp',
    `error: ns2.notcp.example. (${UDP_ONLY}) does not answer over TCP: connect ECONNREFUSED ${UDP_ONLY}:PORT`,
    'open port 53 for TCP',
  ],
  [
    'nowhere',
    'error: nowhere.example. is not delegated',
    `add there: nowhere.example. IN NS ns1.nowhere.example.; nowhere.example. IN NS ns2.nowhere.example.; ns1.nowhere.example. IN A ${NS1}; ns2.nowhere.example. IN A ${NS2}`,
  ],
])('%s: reports the problem and its correction', async (label, message, hint) => {
  const [finding, ...others] = await check(label)
  expect(others).toEqual([])
  const whole = hint.endsWith('IN DS') ? hint.replace('IN DS', `IN ${ds.get(label)}`) : hint
  expect(finding).toBe(`${message.replace('PORT', String(port))} | ${whole}`)
})

test('name servers that only the parent or only the zone has are reported', async () => {
  expect(await check('other')).toEqual([
    'warn: the parent has no NS record for ns2.other.example., a name server of other.example. | add there: other.example. IN NS ns2.other.example.',
    'warn: the parent has an NS record for ns.example., which the zone file of other.example. lacks | remove the NS record there, or add it to the zone file',
    `error: ns.example. (${ROOT}) does not answer for other.example.: is not authoritative | serve the zone there and open port 53, or remove the name server from the parent and the zone file`,
  ])
})

test('a server with server.check_delegation lists wrong delegations as problems', async () => {
  const configuration = {
    ...compiled.configuration,
    server: { ...compiled.configuration.server, checkDelegationMs: 3_600_000, resolvers: [RESOLVER] },
  }
  const served = { current: { compiled: { ...compiled, configuration } }, followFiles: () => undefined }
  const clock = new TestClock()
  const dns = { ask: (question) => realDnsClient.ask({ ...question, port }) }
  const found = new Map()
  const unsaved = { stateFile: () => ({ load: () => undefined }), lifecycle: { ownsState: { current: false } } }
  const problems = await new Promise<readonly { level: string; message: string }[]>((resolve) => {
    const set = (kind, list) => (kind === 'delegation' ? resolve(list) : found.set(kind, list))
    startDelegation({
      ...unsaved,
      loader: { keylessZones: new Value([]) },
      host: { clock, dns },
      served,
      fleet: { problems: { set, all: [] } },
    })
    void clock.advance(60_000)
  })
  expect(problems.filter(({ level }) => level === 'error')).toHaveLength(7)
  expect(found.get('zone_unresolvable')).toMatchObject([{ subject: 'wrongds.example.' }])
  expect(problems.find(({ message }) => message.includes('no DS record of the parent'))).toBeDefined()
})

test('unbound finds a delegated zone at its parent, but not one that it resolves only through a stub zone', async () => {
  expect((await dig(RESOLVER, port, 'nowhere.example', 'NS', '+recurse')).answer).toHaveLength(2)
  const found = ['example.', 'nowhere.example.', 'absent.example.'].map((apex) =>
    isFoundAtParent(readName(apex) as Name, createResolvers(surroundings)),
  )
  expect(await Promise.all(found)).toEqual([true, false, false])
})
