import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { composeMessage, type Message, type Name, parseMessage, Rtype, readMasterFile, readName } from '@windrose/dns'
import { frameMessage } from '@windrose/dns-client'

/** The primary of a small zone, over TCP. Its SOA asks for a refresh only after an hour. */
export async function startPrimary(
  host: string,
  apex: string,
): Promise<{ port: number; serial: number; close(): void }> {
  const server = createServer((socket) => {
    socket.on('error', () => undefined)
    socket.on('data', (octets) => {
      const text = `$TTL 60\n@ SOA ns1 h ${primary.serial} 3600 3600 3600 60\n@ NS ns1\nns1 A 192.0.2.53\n`
      const origin = readName(`${apex}.`) as Name
      const { records } = readMasterFile({ file: 'zone', text, origin, include: () => ({ problem: 'none' }) })
      const query = parseMessage(octets.subarray(2)) as Message
      const answers = query.questions[0]!.qtype === Rtype.SOA ? records.slice(0, 1) : [...records, records[0]!]
      socket.write(
        frameMessage(composeMessage({ ...query, qr: true, aa: true, answers, authorities: [], additionals: [] })),
      )
    })
  })
  await once(server.listen(0, host), 'listening')
  const primary = { port: (server.address() as AddressInfo).port, serial: 1, close: () => void server.close() }
  return primary
}
