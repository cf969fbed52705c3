import { execFile } from 'node:child_process'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { composeMessage, parseMessage, queryMessage, Rtype, readName } from '@windrose/dns'
import { frameMessage } from '@windrose/dns-client'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { composeUpdate, keyFile } from '../../packages/sources/src/testing/update-messages.ts'
import { addresses, dig } from '../support/dig.ts'
import { eventually, windrose } from '../support/processes.ts'
import { NO_OWN_CHECKS, startServer, type TestServer } from '../support/server.ts'

const KEYS = { 'fra.key': keyFile('fra'), 'acme.key': keyFile('acme'), 'wrong.key': keyFile('fra', 'wrong') }
const CHALLENGE = '_acme-challenge.www.gslb.example.com'
const configuration = (zone) => `
sites: { fra: {} }
health: { control: [] }
server: { resolvers: ["127.0.0.1:1"], ${NO_OWN_CHECKS} }
services: { web: { policy: failover, answers: 8, pools: { fra: [192.0.2.1] } } }
zones:
  gslb.example.com:
    ${zone.join('\n    ')}
    steer: { www: web }
    acme: [www]
    updates: [{ tsig: fra.key, site: fra }, { tsig: acme.key, acme: on }]
`

const keys = mkdtempSync(join(tmpdir(), 'windrose-keys-'))
/** The first has a signed zone file. The second transfers the zone from a third, and uses node:dgram. */
const servers: Record<string, TestServer> = {}

beforeAll(async () => {
  const zone = '$TTL 60\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n@ NS ns1\nns1 A 127.0.0.1\n'
  await windrose('keys', 'dnssec', 'generate', 'gslb.example.com', '--dir', keys)
  const primary = 'zones: { gslb.example.com: { records: zone, secondaries: { allow: [127.0.0.0/8] } } }'
  servers.primary = await startServer({
    'windrose.yaml': `health: { control: [] }\n${primary}`,
    zone,
  })
  const signed = configuration(['records: zone', `dnssec: { keys: ${keys} }`])
  const transferred = configuration([`records: { primaries: ["127.0.0.1:${servers.primary.port}"] }`])
  servers.signed = await startServer(
    { 'windrose.yaml': signed, zone, ...KEYS },
    { listen: (port) => [`0.0.0.0:${port}`, `[::1]:${port}`] },
  )
  servers.transferred = await startServer({ 'windrose.yaml': transferred, ...KEYS }, { transport: 'dgram' })
})

afterAll(async () => {
  const codes = await Promise.all(Object.values(servers).map((server) => server.stop()))
  rmSync(keys, { recursive: true })
  expect(codes).toEqual([0, 0, 0])
})

describe.each(['signed', 'transferred'])('in a %s zone', (kind) => {
  /** Runs nsupdate or knsupdate. Returns what it has printed, which is nothing on success. */
  const run = ([program, ...args], lines, address = '127.0.0.1') =>
    new Promise((resolve) => {
      const { folder, port } = servers[kind]
      const child = execFile(program, args, { cwd: folder }, (error, out, err) =>
        resolve(`${error ? 'failed: ' : ''}${out}${err}`),
      )
      child.stdin.end([`server ${address} ${port}`, ...lines, 'send', ''].join('\n'))
    })
  const ask = (...question) => dig('127.0.0.1', servers[kind].port, ...question)
  const answered = async () => addresses(await ask('www.gslb.example.com'))

  test.each([
    ['UDP', [], '127.0.0.1'],
    ['UDP and IPv6', [], '::1'],
    ['TCP', ['-v'], '127.0.0.1'],
  ])('nsupdate finds the zone, and adds and deletes an endpoint over %s', async (_, flags, address) => {
    const nsupdate = ['nsupdate', '-k', 'fra.key', ...flags]
    expect(
      await run(
        nsupdate,
        ['prereq nxrrset www.gslb.example.com A', 'add www.gslb.example.com 60 A 192.0.2.2'],
        address,
      ),
    ).toBe('')
    expect(await answered()).toEqual(['192.0.2.1', '192.0.2.2'])
    expect(await run(nsupdate, ['delete www.gslb.example.com A 192.0.2.2'], address)).toBe('')
    expect(await answered()).toEqual(['192.0.2.1'])
  })

  test('dig reads the records of a key back, with a valid TSIG and without an RRSIG', async () => {
    const nsupdate = ['nsupdate', '-k', 'fra.key']
    expect(await run(nsupdate, ['add www.gslb.example.com 900 A 192.0.2.4'])).toBe('')
    for (const transport of ['+notcp', '+tcp']) {
      const { answer, text } = await ask(
        '-k',
        join(servers[kind].folder, 'fra.key'),
        'www.gslb.example.com',
        '+dnssec',
        transport,
      )
      expect(answer).toEqual(['www.gslb.example.com. 900 A 192.0.2.4'])
      expect(text).not.toContain("Couldn't verify")
    }
    expect(await answered()).toEqual(['192.0.2.1', '192.0.2.4'])
    expect(await run(nsupdate, ['delete www.gslb.example.com A 192.0.2.4'])).toBe('')
  })

  test('dig transfers the records of a key in several messages, with valid TSIGs and without DNSSEC records', async () => {
    const nsupdate = ['nsupdate', '-v', '-k', 'fra.key']
    const records = Array.from({ length: 600 }, (_, i) => `www.gslb.example.com. 60 AAAA 2001:db8::1:${i + 1}`)
    expect(
      await run(
        nsupdate,
        records.map((record) => `add ${record}`),
      ),
    ).toBe('')
    const { text } = await ask('-k', join(servers[kind].folder, 'fra.key'), 'gslb.example.com', 'AXFR')
    expect(text).toMatch(/XFR size: 603 records \(messages [2-9]/)
    expect(text).not.toMatch(/Couldn't verify|could not be validated|RRSIG|DNSKEY|192\.0\.2\.1/)
    expect((await ask('gslb.example.com', 'AXFR')).text).toContain('Transfer failed')
    expect(
      await run(
        nsupdate,
        records.map((record) => `delete ${record}`),
      ),
    ).toBe('')
  })

  test('knsupdate sets and deletes a challenge', async () => {
    const knsupdate = ['knsupdate', '-y', `hmac-sha256:acme:${btoa('secret of acme')}`]
    expect(await run(knsupdate, ['zone gslb.example.com.', `add ${CHALLENGE}. 60 TXT "token"`])).toBe('')
    const { answer } = await ask(CHALLENGE, 'TXT', '+dnssec')
    expect(answer.map((line) => line.split(' ')[2])).toEqual(kind === 'signed' ? ['TXT', 'RRSIG'] : ['TXT'])
    expect(await run(knsupdate, ['zone gslb.example.com.', `del ${CHALLENGE}. TXT`])).toBe('')
    expect((await ask(CHALLENGE, 'TXT')).answer).toEqual([])
  })

  test("the messages of cert-manager's solver are answered from the address that was asked", async () => {
    // A connected socket takes datagrams from that address only.
    const socket = createSocket('udp4')
    await new Promise((resolve) =>
      socket.connect(servers[kind].port, kind === 'signed' ? '127.0.0.2' : '127.0.0.1', resolve),
    )
    const value = 'x'.repeat(43)
    for (const [verb, records] of [
      ['add', [`${CHALLENGE}. 0 TXT "${value}"`]],
      ['delete', []],
    ]) {
      const { packet, session } = composeUpdate([`${verb} ${CHALLENGE}. TXT ${value}`], {
        key: KEYS['acme.key'],
        edns: false,
      })
      socket.send(packet)
      const [response] = await once(socket, 'message')
      expect([parseMessage(response).rcode, session.check(response)]).toEqual([0, undefined])
      expect((await ask(CHALLENGE, 'TXT')).answer).toEqual(records)
    }
    socket.close()
  })

  test('updates without the right key are refused and counted', async () => {
    const lines = ['zone gslb.example.com', 'add www.gslb.example.com 60 A 192.0.2.3']
    expect(await run(['nsupdate'], lines)).toContain('update failed: REFUSED')
    expect(await run(['nsupdate', '-k', 'wrong.key'], lines)).toContain('NOTAUTH(BADSIG)')
    expect(await run(['nsupdate', '-k', 'acme.key'], lines)).toContain('update failed: REFUSED')
    expect(await answered()).toEqual(['192.0.2.1'])
    const metrics = await (await fetchApi(`${servers[kind].api}/metrics`)).text()
    expect(metrics).toContain('windrose_dns_updates_total{result="refused"} 1')
    expect(metrics).toMatch(/windrose_dns_updates_total\{result="rejected"\} [2-9]/)
    await eventually(
      () => servers[kind].running.output,
      (log) => log.includes('the key may change only TXT records, not A'),
    )
  })
})

test('a query behind an update on one connection sees the change, also if the client has closed its side', async () => {
  const update = composeUpdate(['add www AAAA 2001:db8::2'], { key: KEYS['fra.key'] }).packet
  const query = composeMessage(queryMessage({ qname: readName('www.gslb.example.com.'), qtype: Rtype.AAAA }))
  const socket = connect(servers.signed.port, '127.0.0.1').end(Buffer.concat([update, query].map(frameMessage)))
  const octets = Buffer.concat(await socket.toArray())
  const end = 2 + octets.readUInt16BE(0)
  expect(parseMessage(octets.subarray(2, end))).toMatchObject({ opcode: 5, rcode: 0 })
  expect(parseMessage(octets.subarray(end + 2)).answers).toHaveLength(1)
})
