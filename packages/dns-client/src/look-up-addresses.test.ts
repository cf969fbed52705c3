import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { composeMessage, formatName, parseMessage, Rcode, ROOT, Rtype, readMasterFile, readName } from '@windrose/dns'
import { formatAddress, readPrefix } from '@windrose/ip'
import { realDnsClient } from './dns-client.ts'
import { FrameReader, frameMessage, lookUpAddresses, Resolvers } from './index.ts'

const closers = []
afterEach(() => {
  for (const close of closers.splice(0)) close()
})

const records = (...lines) => readMasterFile({ file: '', origin: ROOT, text: lines.join('\n') }).records
const reply = (query, fields = {}) => composeMessage({ ...query, qr: true, ra: true, ...fields })
const GOOD = { answers: records('www.example. 60 IN A 192.0.2.1') }

/** A resolver on loopback. `respond` returns the messages to send. */
async function serve(respond) {
  for (;;) {
    const tcp = createServer((connection) => {
      const frames = new FrameReader()
      connection.on('error', () => undefined)
      connection.on('data', (octets) => {
        for (const query of frames.read(octets))
          for (const message of respond(parseMessage(query), 'tcp')) connection.write(frameMessage(message))
      })
    }).listen(0, '127.0.0.1')
    await once(tcp, 'listening')
    const { port } = tcp.address()
    const udp = createSocket('udp4').on('message', (query, peer) => {
      for (const message of respond(parseMessage(query), 'udp')) udp.send(message, peer.port, peer.address)
    })
    closers.push(() => [tcp.close(), udp.close()])
    // The same port may be taken for UDP.
    const isBound = await once(udp.bind(port, '127.0.0.1'), 'listening').catch(() => false)
    if (isBound) return { address: '127.0.0.1', port }
  }
}

async function lookUp(servers, { client, timeoutMs = 60_000, signal } = {}) {
  const resolvers = new Resolvers(realDnsClient, await Promise.all(servers), { timeoutMs, signal })
  const { addresses, ttl } = await lookUpAddresses(resolvers, readName('www.example.'), Rtype.A, client)
  return `${addresses.map((address) => formatAddress(address))} ${ttl}`
}

test('a truncated response is fetched over TCP, even if it ends in the middle of a record', async () => {
  const server = serve((query, over) => [
    over === 'tcp' ? reply(query, GOOD) : reply({ ...query, edns: undefined }, { ...GOOD, tc: true }).slice(0, -2),
  ])
  expect(await lookUp([server])).toBe('192.0.2.1 60')
})

test('messages with another ID or question, and echoes of the query, are ignored', async () => {
  const server = serve((query) => [
    Uint8Array.of(1),
    composeMessage(query),
    reply(query, { id: query.id ^ 1 }),
    reply(query, { questions: [] }),
    reply(query, { questions: [{ ...query.questions[0], qname: readName('other.example.') }] }),
    reply(query, GOOD),
  ])
  expect(await lookUp([server])).toBe('192.0.2.1 60')
})

test('a query is sent again when its packet is lost', async () => {
  let queries = 0
  const server = serve((query) => (queries++ === 0 ? [] : [reply(query, GOOD)]))
  expect(await lookUp([server], { timeoutMs: 1000 })).toBe('192.0.2.1 60')
})

test.each([
  ['answers SERVFAIL', (query) => reply(query, { rcode: Rcode.SERVFAIL })],
  ['sends a referral', (query) => reply(query, { authorities: records('example. 60 IN NS ns.example.') })],
  ['sends a malformed response', (query) => reply(query, GOOD).slice(0, -3)],
])('the next resolver is asked if the first one %s', async (_, respond) => {
  const servers = [serve((query) => [respond(query)]), serve((query) => [reply(query, GOOD)])]
  expect(await lookUp(servers)).toBe('192.0.2.1 60')
})

test.each([
  ['EDNS', (query) => query.edns !== undefined, Rcode.FORMERR],
  ['the client subnet', (query) => query.edns.options.length > 0, Rcode.REFUSED],
])('a resolver that rejects %s is asked again without it', async (_, isRejected, rcode) => {
  const server = serve((query) => [reply(query, isRejected(query) ? { rcode } : GOOD)])
  expect(await lookUp([server], { client: readPrefix('198.51.100.0/24').prefix })).toBe('192.0.2.1 60')
})

test('only the addresses at the end of a chain count, with its shortest TTL, also if it takes two queries', async () => {
  const answers = {
    'www.example.': records('www.example. 20 IN CNAME cdn.example.', 'stray.example. 60 IN A 192.0.2.9'),
    'cdn.example.': records('edge.example. 60 IN A 192.0.2.2', 'cdn.example. 60 IN CNAME edge.example.'),
  }
  const server = serve((query) => [reply(query, { answers: answers[formatName(query.questions[0].qname)] })])
  expect(await lookUp([server])).toBe('192.0.2.2 20')
})

test('a loop of CNAMEs is a failure', async () => {
  const server = serve((query) => [reply(query, { answers: records('www.example. 20 IN CNAME www.example.') })])
  await expect(lookUp([server])).rejects.toThrow('more than 16 CNAMEs')
})

test('a lookup ends when it is aborted', async () => {
  const ended = new AbortController()
  const server = serve(() => {
    ended.abort()
    return []
  })
  await expect(lookUp([server], { signal: ended.signal })).rejects.toThrow('cancelled')
})
