import { createServer, type Server } from 'node:net'
import { sendNotify } from '@windrose/answering'
import { readTsigKey } from '@windrose/config'
import {
  composeMessage,
  type Message,
  type Name,
  parseMessage,
  type Rr,
  Rtype,
  readMasterFile,
  readName,
} from '@windrose/dns'
import { frameMessage } from '@windrose/dns-client'
import type { TsigKey } from '@windrose/nameserver'
import { openQuery } from '../../packages/answering/src/transfer/tsig.ts'
import { addresses, dig } from '../support/dig.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'
import { THREE_SITES } from '../support/zone.ts'

const HOST = '127.0.0.2'
const KEY = 'key "fleet" { algorithm hmac-sha256; secret "c2VjcmV0"; };\n'
const key = readTsigKey(KEY) as TsigKey
const apex = readName('gslb.example.') as Name

/** The records of a zone, with the SOA as the first and the last one. */
function zoneOf(serial: number, address: string, ns = '@ NS ns1'): readonly Rr[] {
  const text = `$TTL 60\n@ SOA ns1 h ${serial} 3600 3600 3600 60\n${ns}\nns1 A 192.0.2.53\nchanged A ${address}\n`
  const { records } = readMasterFile({ file: 'zone', text, origin: apex, include: () => ({ problem: 'none' }) })
  return [...records, records[0]!]
}

let server: TestServer
let primary: Server
let zone = zoneOf(5, '192.0.2.1')
/** Changes the signed messages of a transfer, which contain one record each. */
let damage = (messages: readonly Buffer[]): Iterable<Buffer> => messages

beforeAll(async () => {
  primary = createServer((socket) => {
    socket.on('error', () => undefined)
    socket.on('data', (octets) => {
      const query = octets.subarray(2)
      const { session } = openQuery(query, [key], Date.now)!
      const message = parseMessage(query) as Message
      const isTransfer = message.questions[0]!.qtype === Rtype.AXFR
      const messages = (isTransfer ? zone : zone.slice(0, 1)).map((record) => {
        const answer = session!.sign(composeMessage({ ...message, qr: true, answers: [record], additionals: [] }))
        return frameMessage(answer)
      })
      for (const part of isTransfer ? damage(messages) : messages) if (socket.writable) socket.write(part)
      if (isTransfer) socket.end()
    })
  })
  await new Promise<void>((resolve) => primary.listen(0, '127.0.0.1', resolve))
  const { port } = primary.address() as { port: number }
  const records = `records: { primaries: ["127.0.0.1:${port}"], tsig: fleet.key }`
  const config = THREE_SITES.replace('records: gslb.example.zone', records)
  server = await startServer({ 'windrose.yaml': config, 'fleet.key': KEY }, HOST)
})
afterAll(async () => {
  await server.stop()
  primary.close()
})

const changed = async () => addresses(await dig(HOST, server.port, 'changed.gslb.example'))
/** Signed, so its answer must be signed too. */
const notify = () =>
  sendNotify({ address: HOST, family: 4, port: server.port }, { apex, key, from: '127.0.0.1', now: Date.now })

test('a signed NOTIFY gets a signed answer, and the zone is transferred', async () => {
  await eventually(changed, ([address]) => address === '192.0.2.1')
  zone = zoneOf(6, '192.0.2.2')
  expect(await notify()).toBeUndefined()
  await eventually(changed, ([address]) => address === '192.0.2.2')
})

test.each<[string, readonly Rr[], typeof damage, RegExp]>([
  ['ends early', zoneOf(7, '192.0.2.3'), (all) => all.slice(0, -1), /ended too early/],
  ['lacks a message', zoneOf(7, '192.0.2.3'), (all) => all.filter((_, i) => i !== 2), /signature is wrong/],
  [
    'has a wrong octet',
    zoneOf(7, '192.0.2.3'),
    (all) =>
      all.map((message, i) =>
        i === 2 ? Buffer.from(message.toString('latin1').replace('ns1', 'ns2'), 'latin1') : message,
      ),
    /signature is wrong/,
  ],
  [
    'never ends',
    zoneOf(7, '192.0.2.3'),
    (all) => [all[0]!, ...Array(200).fill(unsigned(all[1]!))],
    /signatures are missing/,
  ],
  ['has lost its NS records', zoneOf(8, '192.0.2.3', ''), (all) => all, /zone refused, still serving the old one/],
])('a zone that %s does not replace the old one, and the log gives the reason', async (_, records, fault, reason) => {
  zone = records
  damage = fault
  const before = server.running.output.length
  await notify()
  await eventually(
    async () => `${server.running.output.slice(before)}${JSON.stringify(await statusOf(server))}`,
    (output) => reason.test(output),
    20_000,
  )
  expect(await changed()).toEqual(['192.0.2.2'])
})

test('the status says that the newest transfer was refused, and why', async () => {
  expect((await server.verb('status')).output).toMatch(
    /gslb\.example\.zone refused, still serving the old one(.|\n)*NS/,
  )
})

test('the correction of a refused zone is served although its serial is lower than that of the refused one', async () => {
  damage = (all) => all
  zone = zoneOf(7, '192.0.2.7')
  await notify()
  await eventually(changed, ([address]) => address === '192.0.2.7')
})

test('a zone whose serial has shrunk is not transferred, and the status says so; the next good one is', async () => {
  damage = (all) => all
  zone = zoneOf(4, '192.0.2.4')
  await notify()
  await eventually(
    async () => JSON.stringify(await statusOf(server)),
    (output) => /its serial 4 is older than \d here/.test(output),
  )
  zone = zoneOf(9, '192.0.2.9')
  await notify()
  await eventually(changed, ([address]) => address === '192.0.2.9')
})

test.each([
  ['was emptied by a power failure', () => ''],
  ['has a record that is refused', (copy: string) => `${copy}gslb.example. 60 IN DS 1 8 2 AB\n`],
])('a server whose copy of the zone %s starts, and gets the zone again', async (_, change) => {
  // A zone is served before its copy is written.
  const copy = await eventually(
    async () => server.read('state/zones/gslb.example.zone'),
    (text) => text !== '',
  )
  await server.halt('SIGKILL')
  server.write('state/zones/gslb.example.zone', change(copy))
  await server.start()
  await eventually(changed, ([address]) => address === '192.0.2.9')
})

/** A message with its length, without the TSIG record. */
function unsigned(framed: Buffer): Buffer {
  const message = parseMessage(framed.subarray(2)) as Message
  const bare = composeMessage({ ...message, additionals: [] })
  return frameMessage(bare)
}
