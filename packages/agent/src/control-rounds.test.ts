import { createSocket, type Socket } from 'node:dgram'
import { askControl } from './control-rounds.ts'

const sockets = new Set<Socket>()
const closeAll = async () => {
  await Promise.all([...sockets].map((socket) => new Promise<void>((resolve) => socket.close(resolve))))
  sockets.clear()
}
afterEach(closeAll)

async function serve(answer: (query: Buffer) => Buffer | undefined, address = '127.0.0.1'): Promise<string> {
  const socket = createSocket(address.includes(':') ? 'udp6' : 'udp4')
  sockets.add(socket)
  socket.on('message', (query, from) => {
    const response = answer(query)
    if (response !== undefined) socket.send(response, from.port, from.address)
  })
  await new Promise<void>((resolve) => socket.bind(0, address, resolve))
  return `${address.includes(':') ? `[${address}]` : address}:${socket.address().port}`
}

test.each(['127.0.0.1', '::1'])(
  'a control server at %s counts as reachable even if it refuses the query for the root',
  async (address) => {
    const received: string[] = []
    const control = await serve((query) => {
      received.push(query.toString('hex', 2))
      const response = Buffer.from(query)
      response.writeUInt16BE(0x8005, 2)
      return response
    }, address)
    expect(await askControl(control, 20_000)).toBe(true)
    expect(received).toEqual(['00000001000000000000' + '00' + '0002' + '0001'])
  },
)

test('a control server counts as unreachable if it is silent, absent, or sends something else', async () => {
  expect(await askControl(await serve(() => undefined), 50)).toBe(false)
  const other = await serve((query) => Buffer.from(query).fill(query[0]! ^ 1, 0, 1))
  expect(await askControl(other, 50)).toBe(false)
  await closeAll()
  expect(await askControl(other, 20_000)).toBe(false)
})
