import { once } from 'node:events'
import { connect, createServer, type Server } from 'node:net'
import { Opcode } from '@windrose/dns'

/** One message of a client. `ms` is infinite if the client closed its connection without a response. */
export interface TimedMessage {
  readonly isUpdate: boolean
  readonly ms: number
}

/** Passes TCP connections on to a name server on loopback, and times the first message of each until its response begins. */
export async function startTimingProxy(port: number, serverPort: number, timed: TimedMessage[]): Promise<Server> {
  const proxy = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: '127.0.0.1', port: serverPort, noDelay: true })
    client.once('data', (octets: Buffer) => {
      const start = performance.now()
      // The opcode follows the length and the ID.
      const isUpdate = ((octets[4]! >> 3) & 0xf) === Opcode.UPDATE
      let ms = Number.POSITIVE_INFINITY
      server.once('data', () => {
        ms = performance.now() - start
      })
      client.once('close', () => timed.push({ isUpdate, ms }))
    })
    for (const socket of [client, server]) socket.on('error', () => undefined)
    client.on('end', () => client.destroy()).on('close', () => server.destroy())
    client.pipe(server).pipe(client)
  })
  await once(proxy.listen(port, '127.0.0.1'), 'listening')
  return proxy
}
