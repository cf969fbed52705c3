import assert from 'node:assert'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { EdnsOption, formatRr, formatRtype, type Message, Rcode, type Rr, Rtype } from '@windrose/dns'
import { composeQuery } from '../../packages/nameserver/src/testing/fixture.ts'
import { eventually, Running, windrose } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { metric } from '../support/status.ts'
import { TcpClient } from '../support/tcp-client.ts'
import { readResponse, UdpClient } from '../support/udp-client.ts'
import { startValidator, trustAnchors } from './validator.ts'

/** As `init` writes it: the name servers have their addresses in the zone. */
const PLAIN = `$TTL 1h
@ SOA ns1 hostmaster 1 1h 15m 1w 30s
@ NS ns1
@ NS ns2
ns1 A 127.0.0.1
ns2 A 127.0.0.1
`
const RICH = `${PLAIN}host A 192.0.2.1
host AAAA 2001:db8::1
mx MX 10 host
mx-steered MX 10 www
_sip._tcp SRV 0 0 5060 host
www HTTPS 1 . alpn=h2
svc HTTPS 1 www alpn=h2
*.wild MX 10 host
*.link CNAME mx
a.b.empty TXT "text"
link CNAME www
far CNAME www.plain.test.
dangling CNAME missing
old DNAME wild
secure NS ns.secure
secure DS 1 13 2 ${'ab'.repeat(32)}
ns.secure A 127.0.0.1
insecure NS host
`
const configuration = (keys: string): string => `
sites: { fra: { country: DE } }
services:
  web: { policy: all, pools: { fra: [192.0.2.10, "2001:db8::10"] } }
  six: { policy: all, pools: { fra: ["2001:db8::6"] } }
  cdn: { policy: failover, pools: { fra: [{ cname: host.rich.test }] } }
  flat: { policy: failover, pools: { fra: [{ alias: host.rich.test }] } }
zones:
  plain.test: { records: plain, steer: { www: web }, dnssec: { keys: ${keys} } }
  rich.test:
    records: rich
    steer: { "@": web, www: web, "*.app": web, six: six, cdn: cdn, flat: flat }
    acme: [www]
    dnssec: { keys: ${keys} }
server: { udp_threads: 1, tcp: { idle_timeout: 1h }, resolvers: ["127.0.0.1:1"] }
`

/** The names of each zone, and names that wildcards, a DNAME or nothing answers. */
const LABELS = {
  'plain.test.': 'ns1 ns2 www missing',
  'rich.test.': `ns1 ns2 host mx mx-steered _sip._tcp _tcp www svc wild *.wild x.wild x.y.wild link *.link x.link empty b.empty
    a.b.empty far dangling old x.old app *.app x.app six cdn flat _acme-challenge.www x.missing`,
}
const NAMES = Object.entries(LABELS).flatMap(([apex, labels]) => [
  apex,
  ...labels.split(/\s+/).map((label) => `${label}.${apex}`),
])

/** All assigned types but those of transfers, with the gaps between them and one for private use. */
const TYPES = [...Array.from({ length: 264 }, (_, i) => i + 1), 32_768, 32_769, 65_280].filter(
  (type) => type !== Rtype.AXFR && type !== Rtype.IXFR,
)

/** A resolver refuses the meta types (RFC 6895 3.1), and nothing signs an RRSIG. */
const canBeValidated = (type: number): boolean =>
  type !== Rtype.OPT && type !== Rtype.RRSIG && (type < 128 || type >= Rtype.ANY)

const folder = mkdtempSync(join(tmpdir(), 'windrose-every-question-'))
let server: TestServer
let unbound: Running
let tcp: TcpClient
let udp: UdpClient
let resolver: UdpClient
let cookie: Uint8Array = new Uint8Array(8)

beforeAll(async () => {
  for (const apex of Object.keys(LABELS)) await windrose('keys', 'dnssec', 'generate', apex, '--dir', folder)
  server = await startServer({ 'windrose.yaml': configuration(folder), plain: PLAIN, rich: RICH })
  tcp = await TcpClient.open('127.0.0.1', server.port)
  udp = new UdpClient('127.0.0.1', server.port)
  const anchors = []
  for (const apex of Object.keys(LABELS)) {
    const { answers, edns } = await ask(apex, Rtype.DNSKEY)
    anchors.push({ apex, dnskey: answers[0]!.rdata })
    cookie = edns!.options.find(({ code }) => code === EdnsOption.COOKIE)!.data
  }
  writeFileSync(join(folder, 'anchors'), trustAnchors(anchors))
  // Unbound must fetch each answer over TCP, and derive none from earlier ones.
  const settings = [
    'tcp-upstream: yes',
    ...['msg', 'rrset'].flatMap((cache) => [`${cache}-cache-size: 0`, `${cache}-cache-slabs: 1`]),
    'val-log-level: 2',
    'aggressive-nsec: no',
    'qname-minimisation: no',
    'harden-below-nxdomain: no',
  ]
  const { running, port } = await startValidator('unbound', {
    folder,
    anchors,
    host: '127.0.0.1',
    port: server.port,
    settings,
  })
  unbound = running
  resolver = new UdpClient('127.0.0.1', port)
  await eventually(() => resolver.ask({ name: 'localhost', isRecursive: true }, 1000), Boolean)
})

afterAll(async () => {
  for (const client of [tcp, udp, resolver]) client?.close()
  await Promise.all([unbound?.stop(), server?.stop()])
  rmSync(folder, { recursive: true })
})

/** Asks over TCP, and over UDP with the cookie. Both must give the same records, so one validation holds for both. */
async function ask(name: string, type: number): Promise<Message> {
  const question = `${name} ${formatRtype(type)}`
  const query = composeQuery(question, { dnssecOk: true, options: [{ code: EdnsOption.COOKIE, data: cookie }] })
  const { message } = readResponse(await tcp.exchange(query))
  const format = ({ rcode, answers, authorities, additionals }: Message): string =>
    [question, rcode, ...[...answers, ...authorities, ...additionals].map(formatRecord)].join('\n')
  assert.strictEqual(format((await udp.exchange(query))!.message), format(message))
  assert(message.rcode === Rcode.NOERROR || message.rcode === Rcode.NXDOMAIN, format(message))
  return message
}

/** Without the TTL, which a signature does not cover. */
function formatRecord(record: Rr): string {
  return formatRr({ ...record, ttl: 0 })
}

async function isValid(name: string, type: number): Promise<boolean> {
  // Below a DNAME, unbound 1.17 fails for some types: it looks for a signature of the synthesised CNAME, which has none.
  if (name.endsWith('.old.rich.test.')) {
    const where = ['@127.0.0.1', '-p', String(server.port), '-a', join(folder, 'anchors'), '+root=rich.test', '+tcp']
    const delv = new Running('delv', [...where, name, `TYPE${type}`])
    await delv.closed
    return delv.output.includes('fully validated') && !/failed: (?!ncache)/.test(delv.output)
  }
  const query = composeQuery(`${name} ${formatRtype(type)}`, { dnssecOk: true, message: { rd: true } })
  return (await resolver.exchange(query))?.message.ad === true
}

test.each(NAMES)('%s has a valid answer for every type, over TCP and over UDP with a cookie', async (name) => {
  const proven = await metric(server, 'windrose_dns_cookie_queries_total')
  const invalid: string[] = []
  // ANY comes first, because unbound would answer it with any records that it has just fetched.
  for (const type of new Set([Rtype.ANY, ...TYPES])) {
    await ask(name, type)
    // The DS records of an apex belong to the parent.
    if (!canBeValidated(type) || (type === Rtype.DS && name in LABELS)) continue
    if (!(await isValid(name, type))) invalid.push(formatRtype(type))
  }
  assert.strictEqual(invalid.join(), '', `invalid: ${invalid.join()}\n${unbound.output}`)
  expect(await metric(server, 'windrose_dns_cookie_queries_total')).toBeGreaterThanOrEqual(proven + 2 * TYPES.length)
})

test.each([
  ['secure.rich.test.', Rtype.DS],
  ['insecure.rich.test.', Rtype.NSEC],
])('every referral to %s has the valid proof of whether the child is signed', async (cut, proofType) => {
  expect(await isValid(cut, Rtype.DS)).toBe(true)
  const { answers, authorities } = await ask(cut, Rtype.DS)
  const validated = [...answers, ...authorities].map(formatRecord)
  for (const name of [cut, `ns.${cut}`]) {
    for (const type of TYPES.filter((candidate) => name !== cut || candidate !== Rtype.DS)) {
      const proof = (await ask(name, type)).authorities.filter(({ rtype }) => rtype !== Rtype.NS)
      expect([type, ...proof.map(({ rtype }) => rtype)]).toEqual([type, proofType, Rtype.RRSIG])
      expect(validated).toEqual(expect.arrayContaining(proof.map(formatRecord)))
    }
  }
})
