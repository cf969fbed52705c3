import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { Rcode } from '@windrose/dns'
import { type Libc, loadLibc } from '@windrose/system'
import { proxyHeader } from '../../packages/answering/src/testing/proxy-headers.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { addresses, dig } from '../support/dig.ts'
import { hostilePacket, seededRandom } from '../support/mutations.ts'
import { namespaceOf } from '../support/namespace.ts'
import { startPrimary } from '../support/primary.ts'
import { eventually, windrose } from '../support/processes.ts'
import { NO_OWN_CHECKS, startServer, type TestServer } from '../support/server.ts'
import { metric, statusOf } from '../support/status.ts'
import { TcpClient } from '../support/tcp-client.ts'
import { composeQuery, type Question, readResponse, UdpClient } from '../support/udp-client.ts'
import { CLIENT, describeAsRoot, SERVER, type VethPair, vethPair } from '../support/veth.ts'
import { AMERICA, ASHBURN, COUNTRIES, FRANKFURT, LONDON, THREE_SITES, ZONE } from '../support/zone.ts'

const LOOPBACK = { 4: '127.0.0.1', 6: '::1' } as const
const PLANTED_BUGS = ['--import', pathToFileURL(join(__dirname, '../support/fatal-name.mjs')).href]
const keys = mkdtempSync(join(tmpdir(), 'windrose-keys-'))

beforeAll(async () => {
  expect((await windrose('keys', 'dnssec', 'generate', 'gslb.example', '--dir', keys)).code).toBe(0)
})
afterAll(() => rmSync(keys, { recursive: true }))

describe('UDP by mmsg', () => transportSuite('mmsg'))
describe('UDP by dgram', () => transportSuite('dgram'))
describeAsRoot('UDP by xdp', () => transportSuite('xdp'))

async function loopback(): Promise<VethPair> {
  const libc = (await loadLibc()) as Libc
  return { libc, server: namespaceOf(libc), client: namespaceOf(libc), close: () => undefined }
}

/** What every transport must do. The tests run where the clients are. */
function transportSuite(transport: 'mmsg' | 'dgram' | 'xdp'): void {
  const isXdp = transport === 'xdp'
  const [hosts, clientHost] = isXdp ? [SERVER, CLIENT[4]] : [LOOPBACK, LOOPBACK[4]]
  let network: VethPair
  let server: TestServer
  let primary: Awaited<ReturnType<typeof startPrimary>>
  let leave: (() => void) | undefined
  let proxyPort: number
  const closers: { close(): void }[] = []
  const configuration = (more = ''): string =>
    `${THREE_SITES}    dnssec: { keys: ${keys} }
  sent.example: { records: gslb.example.zone, secondaries: { allow: [${clientHost}] } }
  copy.example: { records: { primaries: ["${clientHost}:${primary.port}"] } }
${COUNTRIES}server: { ${NO_OWN_CHECKS}, udp_threads: 1, xdp: [${isXdp ? 'eth0' : ''}],
  proxy_protocol: { listen: ["${hosts[4]}:${proxyPort}"], from: [${clientHost}] }, ${more} }
`

  beforeAll(async () => {
    proxyPort = await freePort()
    network = await (isXdp ? vethPair() : loopback())
    primary = await network.client.within(() => startPrimary(clientHost, 'copy.example'))
    const zone = `${ZONE}long IN TXT ( ${`"${'a'.repeat(250)}" `.repeat(4)})\n`
    const listen = (port: number) => [`${hosts[4]}:${port}`, `[${hosts[6]}]:${port}`]
    const files = { 'windrose.yaml': configuration(), 'gslb.example.zone': zone }
    server = await network.server.within(() =>
      startServer(files, { transport: isXdp ? 'auto' : transport, listen, node: PLANTED_BUGS, warmUp: true }),
    )
    leave = network.client.enter()
  })

  afterAll(async () => {
    leave?.()
    for (const closer of [...closers, primary, network]) closer.close()
    expect(await server.stop()).toBe(0)
  })

  const ask = (...question: string[]) => dig(hosts[4], server.port, ...question)
  const status = () => network.server.within(() => statusOf(server))
  const sample = (name: string) => network.server.within(() => metric(server, name))
  const reloadWith = async (more: string): Promise<void> => {
    server.write('windrose.yaml', configuration(more))
    expect(await network.server.within(() => server.reload())).toBe(200)
  }

  test('status and a metric name the transport', async () => {
    const { name, reason } = (await status()).transport
    expect(name).toBe(transport)
    expect(await sample(`windrose_udp_transport_info{transport="${name}",reason="${reason}"}`)).toBe(1)
  })

  test('each query is counted once, for its family and for the thread of the transport', async () => {
    for (const family of [4, 6, 6] as const) await dig(hosts[family], server.port, 'static.gslb.example')
    expect(await sample('windrose_dns_queries_total{transport="udp",family="ipv4"}')).toBe(1)
    expect(await sample('windrose_dns_queries_total{transport="udp",family="ipv6"}')).toBe(2)
    expect((await status()).threads.filter(({ queries }) => queries > 0)).toEqual([
      { name: isXdp ? 'xdp-eth0-0' : 'udp-0', queries: 3, restarts: 0, kernelDrops: 0, sendFailures: 0 },
    ])
  })

  test.each([4, 6] as const)('answers steered and static names and denials over IPv%i', async (family) => {
    const askHost = (...question: string[]) => dig(hosts[family], server.port, ...question)
    const steered = await askHost('www.gslb.example', `+subnet=${LONDON}`)
    expect(addresses(steered)).toEqual([FRANKFURT])
    expect(steered.subnet).toMatch(/^81\.2\.69\.0\/24\/(?:[1-9]|1\d|2[0-4])$/)
    expect(addresses(await askHost('www.gslb.example', `+subnet=${AMERICA}`))).toEqual([ASHBURN])
    expect(await askHost('static.gslb.example')).toMatchObject({
      status: 'NOERROR',
      flags: ['qr', 'aa', 'rd'],
      answer: ['static.gslb.example. 3600 A 192.0.2.80'],
    })
    expect(await askHost('nothing.gslb.example')).toMatchObject({ status: 'NXDOMAIN', answer: [] })
  })

  test('a response that is too long for UDP is truncated, and complete over TCP', async () => {
    const cut = await ask('big.gslb.example', 'TXT', '+ignore')
    expect(cut).toMatchObject({ flags: ['qr', 'aa', 'tc', 'rd'], answer: [] })
    const whole = await ask('big.gslb.example', 'TXT')
    expect(whole.text).toContain('(TCP)')
    expect(whole.answer).toHaveLength(1)
  })

  test('packets that are not DNS messages do no harm if they are empty, too short or too long', async () => {
    const noise = createSocket('udp4')
    const heard: number[] = []
    noise.on('message', (packet) => heard.push(packet.length))
    const long = new Uint8Array(20_000)
    long.set(composeQuery({ name: 'static.gslb.example', id: 7 }))
    // It announces more records than fit into it, and the missing ones may have been cut off.
    long[7] = 1
    for (const packet of [new Uint8Array(0), new Uint8Array(1), new Uint8Array(11), long]) {
      for (let i = 0; i < 70; i++) noise.send(packet, server.port, hosts[4])
    }
    const client = new UdpClient(hosts[4], server.port)
    try {
      expect((await client.ask({ name: 'static.gslb.example' }))?.addresses).toBe('192.0.2.80')
      expect((await status()).threads.filter(({ restarts }) => restarts > 0)).toEqual([])
      // Only the long ones get a response: a format error with header and question.
      expect(heard.every((length) => length < 60)).toBe(true)
    } finally {
      noise.close()
      client.close()
    }
  })

  test('2,000 noisy and damaged packets over UDP and 200 over TCP leave every thread alive and answering', async () => {
    const random = seededRandom(4711)
    const good = composeQuery({ name: 'www.gslb.example', subnet: LONDON, id: 7 })
    const noise = new UdpClient(hosts[4], server.port)
    const asker = new UdpClient(hosts[4], server.port)
    closers.push(noise, asker)
    for (let i = 0; i < 2000; i++) {
      noise.send(hostilePacket(good, random))
      // Wait for an answer now and then, so that packets are not just dropped by a full receive buffer.
      if (i % 100 === 99) expect((await asker.ask({ name: 'static.gslb.example' }))?.addresses).toBe('192.0.2.80')
    }
    for (let i = 0; i < 200; i++) {
      const client = await TcpClient.open(hosts[4], server.port)
      closers.push(client)
      if (i % 2 === 0) client.send(hostilePacket(good, random))
      else client.socket.write(hostilePacket(good, random))
      client.socket.end()
      if (i % 20 === 19) await client.untilClosed()
      client.close()
    }
    expect(addresses(await ask('www.gslb.example', `+subnet=${LONDON}`))).toEqual([FRANKFURT])
    expect(addresses(await ask('www.gslb.example', `+subnet=${LONDON}`, '+tcp'))).toEqual([FRANKFURT])
    const { threads } = await status()
    expect(threads.length).toBeGreaterThanOrEqual(2)
    expect(threads.map(({ restarts }) => restarts)).toEqual(threads.map(() => 0))
  })

  test('steered answers and denials are signed', async () => {
    const steered = await ask('www.gslb.example', '+dnssec', `+subnet=${LONDON}`)
    expect(steered.answer.map((line) => line.split(' ')[2])).toEqual(['A', 'RRSIG'])
    expect((await ask('nothing.gslb.example', '+dnssec')).authority.join()).toContain('RRSIG NSEC')
  })

  test('a listener for the PROXY protocol steers the client that the header names', async () => {
    const socket = createSocket('udp4')
    closers.push(socket)
    for (const [client, site] of Object.entries({ '81.2.69.1': FRANKFURT, '8.8.8.8': ASHBURN })) {
      socket.send([proxyHeader(client, 'udp'), composeQuery({ name: 'www.gslb.example' })], proxyPort, hosts[4])
      expect(readResponse((await once(socket, 'message'))[0]).addresses).toBe(site)
    }
  })

  test('ANY at a signed apex gets one RRset with its signature', async () => {
    const { answer } = await ask('gslb.example', 'ANY', '+dnssec', '+tcp')
    expect(answer).toEqual(['gslb.example. 3600 NS ns1.gslb.example.', expect.stringContaining('RRSIG NS ')])
  })

  test('an exception costs its query a SERVFAIL, is counted and logged, and leaves the other queries alone', async () => {
    const client = new UdpClient(hosts[4], server.port)
    closers.push(client)
    const names = Array.from({ length: 40 }, (_, i) => (i % 2 === 0 ? 'buggy' : 'static'))
    const answers = await client.askAll(names.map((name) => ({ name: `${name}.gslb.example` })))
    expect(answers.map((answer) => [answer?.rcode, answer?.addresses])).toEqual(
      names.map((name) => (name === 'buggy' ? [Rcode.SERVFAIL, ''] : [Rcode.NOERROR, '192.0.2.80'])),
    )
    const thread = isXdp ? 'xdp-eth0-0' : 'udp-0'
    expect(await sample(`windrose_dns_exceptions_total{thread="${thread}"}`)).toBe(20)
    const line = await eventually(() => /^.*"answer_failed".*\n/m.exec(server.running.output)?.[0], Boolean)
    expect(JSON.parse(line!)).toMatchObject({
      level: 'error',
      thread,
      packet: expect.stringContaining(Buffer.from('buggy').toString('hex')),
      msg: expect.stringContaining('buggy.gslb.example. A'),
    })
  })

  test('an exception costs only a SERVFAIL over TCP, in a transfer and behind a proxy', async () => {
    const buggy = composeQuery({ name: 'buggy.gslb.example' })
    for (const port of [server.port, proxyPort]) {
      const client = await TcpClient.open(hosts[4], port)
      closers.push(client)
      if (port === proxyPort) client.socket.write(proxyHeader(clientHost, 'tcp'))
      client.send(
        buggy,
        composeQuery({ name: 'buggy.gslb.example', type: 'AXFR' }),
        composeQuery({ name: 'www.gslb.example' }),
      )
      const rcodes = (await client.received(3)).map((response) => readResponse(response).rcode)
      expect(rcodes).toEqual([Rcode.SERVFAIL, Rcode.SERVFAIL, Rcode.NOERROR])
    }
    const socket = createSocket('udp4')
    closers.push(socket)
    socket.send([proxyHeader(clientHost, 'udp'), buggy], proxyPort, hosts[4])
    expect(readResponse((await once(socket, 'message'))[0]).rcode).toBe(Rcode.SERVFAIL)
    expect(await sample('windrose_dns_exceptions_total{thread="tcp"}')).toBe(4)
    expect((await status()).threads.filter(({ restarts }) => restarts > 0)).toEqual([])
  })

  test('a NOTIFY of the primary is answered, and the zone is transferred', async () => {
    primary.serial = 2
    expect(await ask('copy.example', 'SOA', '+opcode=notify')).toMatchObject({ status: 'NOERROR' })
    await eventually(
      () => ask('copy.example', 'SOA'),
      ({ answer }) => / h\.copy\.example\. 2 /.test(answer.join()),
    )
  })

  test('the query log has the query, the address of its sender and the answer', async () => {
    await reloadWith('query_log: { file: queries.jsonl, one_in: 1 }')
    await ask('www.gslb.example', `+subnet=${LONDON}`)
    const line = await eventually(
      () => (existsSync(join(server.folder, 'queries.jsonl')) ? server.read('queries.jsonl') : ''),
      (text) => text.endsWith('\n'),
    )
    expect(JSON.parse(line)).toMatchObject({
      resolver: clientHost.replace(/\d+$/, '0/24'),
      client: LONDON,
      answer: [FRANKFURT],
    })
    // Logged queries take another path, which needs the exception barrier too.
    expect((await ask('buggy.gslb.example')).status).toBe('SERVFAIL')
  })

  test('a client above the rate limit gets truncated answers, and its cookie is accepted', async () => {
    await reloadWith('rate_limit: { octets: 1000 }')
    const [, cookie] = /COOKIE: ([0-9a-f]+)/.exec((await ask('static.gslb.example', '+cookie')).text)!
    const client = new UdpClient(hosts[4], server.port)
    closers.push(client)
    const answers = await client.askAll(Array<Question>(500).fill({ name: 'long.gslb.example', type: 'TXT' }))
    expect(answers).not.toContain(undefined)
    expect(answers.filter((answer) => answer?.tc).length).toBeGreaterThan(400)
    expect((await ask('long.gslb.example', 'TXT', '+ignore', `+cookie=${cookie}`)).answer).toHaveLength(1)
    expect(await sample('windrose_dns_cookie_queries_total')).toBe(1)
  })
}
