import { networkInterfaces } from 'node:os'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { addresses, dig } from '../support/dig.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { TcpClient } from '../support/tcp-client.ts'
import { composeQuery, readResponse } from '../support/udp-client.ts'
import { FILES } from '../support/zone.ts'

/** A port at which the server listens on all addresses. */
let everywhere: number
let server: TestServer

beforeAll(async () => {
  everywhere = await freePort('0.0.0.0')
  const listen = (port: number) => [`127.0.0.1:${port}`, `0.0.0.0:${everywhere}`, `[::]:${everywhere}`]
  server = await startServer(FILES, { transport: 'mmsg', listen, warmUp: true })
})

afterAll(async () => {
  expect(await server.stop()).toBe(0)
})

test('a client that never reads is disconnected, and does not delay others', async () => {
  const { port } = server
  const query = (id: number) => composeQuery({ name: 'big.gslb.example', id, type: 'TXT' })
  const deaf = await TcpClient.open('127.0.0.1', port)
  deaf.socket.pause()
  const many = Array.from({ length: 2000 }, (_, i) => query(i))
  let sent = 0
  while (!deaf.socket.destroyed && sent < 20) {
    deaf.send(...many)
    sent++
    const client = await TcpClient.open('127.0.0.1', port)
    client.send(composeQuery({ name: 'static.gslb.example', id: sent }))
    expect((await client.received(1)).map((packet) => readResponse(packet).message.id)).toEqual([sent])
    client.close()
  }
  // A socket notices its end only when something is written to it, because nothing is read from it.
  await eventually(
    () => {
      if (!deaf.socket.destroyed) deaf.send(query(0))
      return deaf.socket.destroyed
    },
    (ended) => ended,
  )
  deaf.close()
})

const own = Object.values(networkInterfaces())
  .flatMap((list) => list ?? [])
  .filter(({ address, internal }) => !internal && !address.startsWith('fe80'))
  .map(({ address }) => address)

// dig ignores responses from another address than the one that it queried.
test.each(['127.0.0.1', '127.0.0.9', '::1', ...own])(
  'responses of a listener on all addresses to queries at %s come from the same address',
  async (address) => {
    const dug = await dig(address, everywhere, 'static.gslb.example')
    expect(addresses(dug)).toEqual(['192.0.2.80'])
    expect(dug.text).not.toContain('unexpected source')
    expect(addresses(await dig(address, everywhere, 'static.gslb.example', '+tcp'))).toEqual(['192.0.2.80'])
  },
)
