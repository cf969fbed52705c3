import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { composeMessage, type Message, Opcode, parseMessage, Rcode } from '@windrose/dns'
import { frameMessage } from '@windrose/dns-client'
import { LOCAL_HEADER, proxyHeader, rawHeader } from '../../packages/answering/src/testing/proxy-headers.ts'
import { composeUpdate, keyFile } from '../../packages/sources/src/testing/update-messages.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { endProcess, eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { metric, statusOf } from '../support/status.ts'
import { TcpClient } from '../support/tcp-client.ts'
import { type Answered, composeQuery, readResponse, UdpClient } from '../support/udp-client.ts'
import { ASHBURN, FRANKFURT, THREE_SITES, ZONE } from '../support/zone.ts'

/** The first two are in the geo database of test servers. */
const GERMAN = '5.1.1.9'
const AMERICAN = '17.1.1.9'
const SECONDARY = '198.51.100.7'
const PRIMARY = '127.0.0.9'
const WWW = composeQuery({ name: 'www.gslb.example' })
const WHO = composeQuery({ name: 'who.gslb.example', type: 'TXT' })
const LONG = composeQuery({ name: 'long.gslb.example', type: 'TXT' })
const BIG = composeQuery({ name: 'big.gslb.example', type: 'TXT' })
const AXFR = composeQuery({ name: 'gslb.example', type: 'AXFR' })
const KEY = keyFile('fra')

const textOf = ({ message }: Answered): string => Buffer.from(message.answers[0]!.rdata).toString('latin1')

describe.each(['mmsg', 'dgram'] as const)('a listener for the PROXY protocol, with UDP by %s', (transport) => {
  let server: TestServer
  let port: number
  const configuration = (from = '127.0.0.1'): string =>
    `${THREE_SITES.replace('www: web', 'www: web, who: whoami')}    secondaries: { allow: [${SECONDARY}] }
    updates: [{ tsig: fra.key, site: fra }]
  copy.example: { records: { primaries: ["${PRIMARY}:1"] } }
health: { control: [] }
server:
  udp_threads: 1
  rate_limit: { octets: 1000 }
  query_log: { file: queries.jsonl, one_in: 1 }
  proxy_protocol: { listen: ["127.0.0.1:${port}"], from: [${from}] }
`

  beforeAll(async () => {
    port = await freePort()
    const zone = `${ZONE}long IN TXT ( ${`"${'a'.repeat(250)}" `.repeat(4)})\n`
    const files = { 'windrose.yaml': configuration(), 'gslb.example.zone': zone, 'fra.key': KEY, 'queries.jsonl': '' }
    // The primary of copy.example does not exist, so the test does not wait for readiness.
    server = await startServer(files, { transport, early: true, warmUp: true })
    await eventually(
      () => statusOf(server),
      (status) => status.transport.name === transport,
    )
  })
  afterAll(() => server.stop())

  async function overUdp(header: Uint8Array, query: Uint8Array): Promise<Answered> {
    const socket = createSocket('udp4')
    socket.send([header, query], port, '127.0.0.1')
    const [response] = await once(socket, 'message').finally(() => socket.close())
    return readResponse(response)
  }

  /** Undefined if the server closes the connection instead. */
  async function overTcp(header: Uint8Array, query: Uint8Array): Promise<Answered | undefined> {
    const client = await TcpClient.open('127.0.0.1', port)
    client.socket.write(Buffer.concat([header, frameMessage(query)]))
    const [response] = await client.received(1).finally(() => client.close())
    return response && readResponse(response)
  }

  const HOPS = { udp: overUdp, tcp: overTcp }
  const from = async (client: string, over: 'udp' | 'tcp', query: Uint8Array, hop = over): Promise<Answered> =>
    (await HOPS[hop](proxyHeader(client, over), query))!

  /** Whether any of many long responses in a row is truncated. */
  async function isLimited(ask: () => Promise<Answered>): Promise<boolean> {
    return (await Promise.all(Array.from({ length: 40 }, ask))).some(({ tc }) => tc)
  }

  describe.each(['udp', 'tcp'] as const)('over %s', (over) => {
    test('steering and the query log see the client, of either family', async () => {
      expect((await from(GERMAN, over, WWW)).addresses).toBe(FRANKFURT)
      expect(textOf(await from('2001:db8::9', over, WHO))).toContain('resolver 2001:db8::9')
      expect((await from(AMERICAN, over, WWW)).addresses).toBe(ASHBURN)
      await eventually(
        () => server.read('queries.jsonl'),
        (text) => text.includes('"resolver":"17.1.1.0/24"'),
      )
    })

    test("a proxy's health check is answered for the proxy itself", async () => {
      expect(textOf((await HOPS[over](LOCAL_HEADER, WHO))!)).toContain('resolver 127.0.0.1')
    })

    test('a NOTIFY counts only if the client is a primary', async () => {
      const query = parseMessage(composeQuery({ name: 'copy.example', type: 'SOA' })) as Message
      const notify = composeMessage({ ...query, opcode: Opcode.NOTIFY })
      expect((await from(PRIMARY, over, notify)).rcode).toBe(Rcode.NOERROR)
      expect((await from(GERMAN, over, notify)).rcode).toBe(Rcode.NOTIMP)
    })

    test('the response to a signed UPDATE goes to the proxy', async () => {
      const { packet } = composeUpdate(['delete www A 192.0.2.77'], { key: KEY, zone: 'gslb.example.' })
      expect((await from('198.51.100.8', over, packet)).rcode).toBe(Rcode.NOERROR)
    })
  })

  test('a zone is transferred only to an allowed client that has reached the proxy over TCP', async () => {
    expect((await from(SECONDARY, 'tcp', AXFR)).message.answers.length).toBeGreaterThan(5)
    expect((await from(GERMAN, 'tcp', AXFR)).rcode).toBe(Rcode.REFUSED)
    expect((await from(SECONDARY, 'udp', AXFR, 'tcp')).rcode).toBe(Rcode.REFUSED)
  })

  test('a cookie is valid only for the client that got it', async () => {
    const query = parseMessage(WWW) as Message
    const withCookie = (data: Uint8Array): Uint8Array =>
      composeMessage({ ...query, edns: { ...query.edns!, options: [{ code: 10, data }] } })
    const { message } = await from('198.18.1.1', 'udp', withCookie(new Uint8Array(8)))
    const proven = withCookie(message.edns!.options.find(({ code }) => code === 10)!.data)
    await from('198.18.1.2', 'udp', proven)
    expect(await metric(server, 'windrose_dns_cookie_queries_total')).toBe(0)
    await from('198.18.1.1', 'udp', proven)
    expect(await metric(server, 'windrose_dns_cookie_queries_total')).toBe(1)
  })

  test.each([
    ['udp', '198.18.2'],
    ['tcp', '198.18.3'],
  ] as const)('the rate limit holds for each client over UDP that is forwarded over %s', async (hop, network) => {
    await eventually(() => isLimited(() => from(`${network}.1`, 'udp', LONG, hop)), Boolean)
    expect((await from(`${network.replace('18', '19')}.1`, 'udp', LONG, hop)).tc).toBe(false)
  })

  test('a client over TCP that is forwarded over UDP has no rate limit, and ordinary listeners keep theirs', async () => {
    expect(await isLimited(() => from('198.18.4.1', 'tcp', LONG, 'udp'))).toBe(false)
    expect(textOf(await from('198.18.4.1', 'tcp', WHO, 'udp'))).toContain('transport tcp')
    const direct = new UdpClient('::1', server.port)
    const ask = async () => (await direct.ask({ name: 'long.gslb.example', type: 'TXT' }))!
    await eventually(() => isLimited(ask), Boolean).finally(() => direct.close())
  })

  test('a long response is truncated unless both the client and the proxy use TCP', async () => {
    expect((await from('198.18.5.1', 'tcp', BIG, 'udp')).tc).toBe(true)
    expect((await from('198.18.5.2', 'udp', BIG, 'tcp')).tc).toBe(true)
    expect((await from('198.18.5.3', 'tcp', BIG, 'tcp')).tc).toBe(false)
  })

  test.each([
    ['untrusted_sender', '127.0.0.2', proxyHeader(GERMAN, 'udp')],
    ['missing_header', '127.0.0.1', new Uint8Array(0)],
    ['invalid_header', '127.0.0.1', rawHeader(0x21, 0)],
  ])('a datagram is dropped and counted as %s', async (reason, sender, header) => {
    const socket = createSocket('udp4')
    await once(socket.bind(0, sender), 'listening')
    const responses: Buffer[] = []
    socket.on('message', (response) => responses.push(response)).send([header, WWW], port, '127.0.0.1')
    await eventually(
      () => metric(server, `windrose_dns_proxy_dropped_total{reason="${reason}"}`),
      (count) => count === 1,
    )
    await from(GERMAN, 'udp', WWW)
    socket.close()
    expect(responses).toEqual([])
  })

  test('a connection without a valid header is closed', async () => {
    expect(await overTcp(new Uint8Array(0), WWW)).toBeUndefined()
    expect(await overTcp(rawHeader(0x21, 0), WWW)).toBeUndefined()
    for (const reason of ['missing_header', 'invalid_header'])
      expect(await metric(server, `windrose_dns_proxy_dropped_total{reason="${reason}"}`)).toBe(2)
  })

  test('an ordinary listener believes no header, and "windrose query" asks there', async () => {
    const socket = createSocket('udp4')
    socket.send([proxyHeader(GERMAN, 'udp'), WWW], server.port, '127.0.0.1')
    const [response] = await once(socket, 'message').finally(() => socket.close())
    expect(readResponse(response).addresses).toBe('')
    expect((await statusOf(server)).listen).toEqual([`127.0.0.1:${server.port}`, `[::1]:${server.port}`])
    expect((await server.verb('query', 'static.gslb.example')).output).toContain('192.0.2.80')
  })

  test('the server tells "check --production" that a proxy may lead to it', async () => {
    const headers = { authorization: `Bearer ${server.read('state/token').trim()}` }
    const setup = await (await fetch(`${server.api}/api/v1/setup`, { headers })).json()
    expect(setup).toMatchObject({ nameServers: [{ isProxied: true }] })
  })

  test('a reload keeps the listeners and their proxies, and says that a change needs a restart', async () => {
    server.write('windrose.yaml', configuration('127.0.0.3'))
    expect((await server.verb('reload')).output).toMatch(
      /restart.*server\.proxy_protocol|server\.proxy_protocol.*restart/,
    )
    expect((await from(GERMAN, 'udp', WWW)).addresses).toBe(FRANKFURT)
    server.write('windrose.yaml', configuration())
  })

  if (transport === 'mmsg')
    test('a process that takes over goes on reading headers on the sockets that it inherits', async () => {
      const first = (await statusOf(server)).pid
      expect((await server.verb('upgrade')).code).toBe(0)
      const { pid } = await eventually(
        () => statusOf(server).catch(() => ({ pid: first })),
        (status) => status.pid !== first,
      )
      try {
        await eventually(() => server.running.process.exitCode !== null, Boolean)
        for (const over of ['udp', 'tcp'] as const) expect((await from(AMERICAN, over, WWW)).addresses).toBe(ASHBURN)
      } finally {
        await endProcess(pid)
      }
    })
})
