import http from 'node:http'
import https from 'node:https'
import { type AddressInfo, connect, type Socket } from 'node:net'
import fastify from 'fastify'
import { createAuthority, type Identity } from '../../../../agent/src/testing/certificates.ts'
import { boundHttpClients, refusePipelining } from './bound-http-clients.ts'

let server: http.Server
/** Of an HTTPS server. */
let identity: Identity | undefined
let port: number
const sockets: Socket[] = []

async function open(max: number, stalledMs?: number): Promise<void> {
  const answer: http.RequestListener = (request, response) => {
    if (request.url === '/late') response.flushHeaders()
    else response.end('here')
  }
  server = identity ? https.createServer(identity, answer) : http.createServer(answer)
  boundHttpClients(server, max, stalledMs)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  port = (server.address() as AddressInfo).port
}

afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.destroy()
  server.closeAllConnections()
  await new Promise((resolve) => server.close(resolve))
})

/** A connection that the server has accepted. */
async function connected(): Promise<Socket> {
  const accepted = new Promise((resolve) => server.once('connection', resolve))
  const socket = connect(port, '127.0.0.1')
  socket.on('error', () => undefined)
  sockets.push(socket)
  await accepted
  return socket
}

/** Asks on a connection of its own, which stays open. */
function ask(path: string): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    const { get, Agent } = identity ? https : http
    const agent = new Agent({ keepAlive: true })
    get({ port, host: '127.0.0.1', path, agent, rejectUnauthorized: false }, (response) => {
      sockets.push(response.socket)
      response.on('error', () => undefined).resume()
      response.once('end', () => resolve(response.statusCode))
      if (path === '/late') resolve(response.statusCode)
    }).on('error', reject)
  })
}

describe.each(['HTTP', 'HTTPS'])('over %s', (scheme) => {
  beforeAll(() => {
    if (scheme === 'HTTP') return
    const authority = createAuthority()
    identity = authority.selfSigned('IP:127.0.0.1')
    authority.remove()
  })
  afterAll(() => {
    identity = undefined
  })

  test('idle connections do not keep other clients out', async () => {
    await open(3)
    const first = await connected()
    const closed = new Promise((resolve) => first.once('close', resolve))
    for (let i = 0; i < 5; i++) await connected()
    await closed
    expect(await ask('/')).toBe(200)
  })

  test('a running request is not dropped for a new client', async () => {
    await open(2)
    await ask('/late')
    await ask('/late')
    await expect(ask('/')).rejects.toThrow()
  })

  test('a connection that was used and closed is forgotten', async () => {
    await open(1)
    const gone = new Promise((resolve) => server.once('connection', (socket) => socket.once('close', resolve)))
    await ask('/')
    for (const socket of sockets.splice(0)) socket.destroy()
    await gone
    const first = await connected()
    const closed = new Promise((resolve) => first.once('close', resolve).resume())
    await connected()
    await closed
  })
})

test('an idle connection is closed after a while', async () => {
  await open(2, 100)
  const socket = await connected()
  await new Promise((resolve) => socket.once('close', resolve).resume())
})

test('a connection with many pipelined requests is closed, and only few of them are processed', async () => {
  const api = fastify()
  refusePipelining(api)
  let begun = 0
  api.get('/', () => {
    begun++
    return new Promise(() => undefined)
  })
  await api.listen({ host: '127.0.0.1', port: 0 })
  const socket = connect((api.server.address() as AddressInfo).port, '127.0.0.1')
  socket.on('error', () => undefined).write('GET / HTTP/1.1\r\nhost: x\r\n\r\n'.repeat(50))
  await new Promise((resolve) => socket.once('close', resolve).resume())
  expect(begun).toBeLessThanOrEqual(2)
  await api.close()
})
