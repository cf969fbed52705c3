import dns from 'node:dns'
import { once } from 'node:events'
import net from 'node:net'
import { Worker } from 'node:worker_threads'
import { realMachine } from '@windrose/system'
import { ControlClient } from '../packages/cli/src/client/control-client.ts'
import { ClusterApi } from '../packages/kubernetes/src/cluster-api.ts'
import { sendHeartbeat, sendNotification } from '../packages/server/src/host/receivers/send-notification.ts'
import { visitRedis } from '../packages/store/src/redis/visit-redis.ts'
import { freePort } from '../packages/store/src/testing/free-port.ts'

jest.setTimeout(60_000)

const SILENT = '127.0.0.2'
const WORKING = '127.0.0.1'
const NODE_DEFAULT_MS = 250

let port: number
let hole: Worker
let working: net.Server
const fillers: net.Socket[] = []

// A listener whose queue is full drops each SYN. To a client, that is a host whose reply has not arrived yet.
beforeAll(async () => {
  working = net.createServer((socket) => socket.destroy()).listen(0, WORKING)
  await once(working, 'listening')
  port = working.address().port
  hole = new Worker(
    `require('node:net').createServer().listen({ host: '${SILENT}', port: ${port}, backlog: 1 }, () => {
      require('node:worker_threads').parentPort.postMessage('listening')
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
    })`,
    { eval: true },
  )
  await once(hole, 'message')
  fillers.push(net.connect(port, SILENT), net.connect(port, SILENT))
  await Promise.all(fillers.map((socket) => once(socket, 'connect')))
  const found = [SILENT, WORKING].map((address) => ({ address, family: 4 }))
  const { lookup } = dns
  jest
    .spyOn(dns, 'lookup')
    .mockImplementation((name, ...rest) =>
      name === 'far.test' ? setImmediate(rest.at(-1), null, found) : lookup(name, ...rest),
    )
})
afterAll(async () => {
  jest.restoreAllMocks()
  for (const socket of fillers) socket.destroy()
  working.close()
  await hole.terminate()
})

const mailbox = (url) => ({ kind: 'url', format: 'email', url, envelope: { from: 'a@b.example', to: 'c@d.example' } })
const askCluster = (url) =>
  new ClusterApi(url, async () => undefined).request('/', { signal: new AbortController().signal, silenceMs: 30_000 })

function askStore(host) {
  return new Promise((_, reject) => {
    const onFailure = (reason) => {
      stop()
      reject(new Error(reason))
    }
    const stop = visitRedis(
      realMachine,
      { url: `redis://${host}` },
      { name: 'test', job: async () => undefined, onFailure },
    )
  })
}

test.each([
  ['a webhook', (host) => sendNotification({ kind: 'url', format: 'json', url: `http://${host}` }, {})],
  ['a heartbeat', (host) => sendHeartbeat({ url: `http://${host}` })],
  ['a mail', (host) => sendNotification(mailbox(`smtp://${host}`), {})],
  [
    'the command',
    (host, signal) => new ControlClient({ api: `https://${host}` }).send({ method: 'GET', path: '/livez' }, { signal }),
  ],
  ['the controller', (host) => askCluster(`http://${host}`)],
  ['a store', askStore],
])('%s waits over a second for the first address of a name, and still reaches the second', async (_, connect) => {
  net.setDefaultAutoSelectFamilyAttemptTimeout(NODE_DEFAULT_MS)
  const startedAt = performance.now()
  const reached = once(working, 'connection').then(() => performance.now())
  const done = new AbortController()
  const ended = connect(`far.test:${port}`, done.signal).catch(() => undefined)
  const tookMs = (await reached) - startedAt
  done.abort()
  await ended
  expect(tookMs).toBeGreaterThan(1300)
})

test.each([
  ['a webhook', (host) => sendNotification({ kind: 'url', format: 'json', url: `http://${host}` }, {})],
  ['the controller', (host) => askCluster(`http://${host}`)],
  ['a store', askStore],
])('%s gives the cause for each address if all fail', async (_, connect) => {
  await expect(connect(`far.test:${await freePort()}`)).rejects.toThrow(
    /ECONNREFUSED 127.0.0.2.*ECONNREFUSED 127.0.0.1/,
  )
})
