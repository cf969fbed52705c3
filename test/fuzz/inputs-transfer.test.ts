import { createServer } from 'node:net'
import { sendZone } from '@windrose/answering/transfer/send-zone'
import { checkTsig, TsigSession } from '@windrose/answering/transfer/tsig'
import { readTsigKey } from '@windrose/config'
import { composeMessage, type Name, parseMessage, queryMessage, Rtype, readMasterFile, readName } from '@windrose/dns'
import { frameMessage } from '@windrose/dns-client'
import type { TsigKey, ZoneCopy } from '@windrose/nameserver'
import { buildZone } from '@windrose/zone'
import { receiveZone } from '../../packages/answering/src/transfer/receive-zone.ts'
import { hostilePacket, seededRandom } from '../support/mutations.ts'

/** As in inputs.test.ts. */
const INPUTS = Number(process.env['FUZZ_INPUTS'] ?? 100)
const SEED = Number(process.env['FUZZ_SEED'] ?? 1)
jest.setTimeout(180_000 + 1000 * INPUTS)

const apex = readName('example.') as Name
const key = readTsigKey('key "fleet" { algorithm hmac-sha256; secret "c2VjcmV0"; };') as TsigKey
const seconds = 1_800_000_000
const now = (): number => seconds * 1000
const query = composeMessage(queryMessage({ qname: apex, qtype: Rtype.AXFR, id: 7 }))
const signed = (): Uint8Array => new TsigSession(key, now).sign(query)

const text = `$TTL 60\n@ SOA ns h 7 1 1 9 1\n@ NS ns\nns A 192.0.2.53\n${Array.from({ length: 900 }, (_, i) => `n${i} TXT "${i}"`).join('\n')}`
const { records } = readMasterFile({ file: 'zone', text, origin: apex, include: () => ({ problem: 'none' }) })
const position = { file: 'zone', line: 1, column: 1 }
const copy: ZoneCopy = { image: buildZone({ apex, records, steered: [], position }).zone!.image, key }
const options = { copies: [copy], keys: [key], sign: () => new Uint8Array(64), now, onTransfer: () => undefined }
const source = { source: new Uint8Array(16), family: 4 } as const

test('a signed query with a changed octet is never accepted, and always gets a readable answer', () => {
  const random = seededRandom(SEED)
  const answer = composeMessage({ ...queryMessage({ qname: apex, qtype: Rtype.AXFR }), qr: true })
  for (let i = 0; i < 10 * INPUTS; i++) {
    const packet = hostilePacket(signed(), random)
    const checked = checkTsig(packet, [key], seconds)
    // The ID may differ, because the TSIG record contains the original one.
    if (checked?.isAccepted) expect(packet.subarray(2, query.length)).toEqual(signed().subarray(2, query.length))
    if (checked !== undefined) expect(parseMessage(checked.sign(answer))).not.toHaveProperty('malformed')
    const messages = sendZone(packet, source, options)
    if (messages !== undefined) expect(parseMessage(messages.next().value!)).not.toHaveProperty('malformed')
  }
})

test('any transfer ends with the whole zone or an error', async () => {
  const random = seededRandom(SEED)
  const server = createServer((socket) => {
    socket.on('error', () => undefined)
    socket.on('data', (octets) => {
      const asked = octets.subarray(2)
      const messages = sendZone(asked, source, options)
      if (messages === undefined) {
        const soa = { ...queryMessage({ qname: apex, qtype: Rtype.SOA }), id: octets.readUInt16BE(2), qr: true }
        const checked = checkTsig(asked, [key], seconds)!
        socket.write(frameMessage(checked.sign(composeMessage({ ...soa, answers: [records[0]!] }))))
        return
      }
      const all = [...{ [Symbol.iterator]: () => messages }]
      const spoilt = Math.floor(random() * (all.length + 1))
      for (const [i, message] of all.entries()) {
        const sent = i === spoilt ? hostilePacket(message, random) : message
        // Some messages are lost, or have a wrong length.
        if (i !== spoilt || random() < 0.8) socket.write(random() < 0.95 ? frameMessage(sent) : sent)
      }
      socket.end()
    })
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as { port: number }
  const request = { apex, key, serial: undefined, now }
  const results = new Set<string>()
  for (let i = 0; i < INPUTS; i++) {
    const received = await receiveZone({ address: '127.0.0.1', port }, request)
    if (received.kind === 'new') results.add(received.text)
    else expect(received).toEqual({ kind: 'failed', reason: expect.stringMatching(/./) })
  }
  server.close()
  expect([...results].map((zone) => zone.split('\n').length - 1)).toEqual([records.length])
})
