import { once } from 'node:events'
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import tls from 'node:tls'
import { receiverName } from '@windrose/monitoring/notifications/receivers/receivers'
import { createAuthority } from '../../../../agent/src/testing/certificates.ts'
import { sendHeartbeat, sendNotification } from './send-notification.ts'

const DOWN = { status: 'down', text: 'site fra is down for web' }

let folder: string
let receiver: Server
let status = 200
let location = {}
let reply: string
let lastHeaders: object
const received: { path: string; user?: string; body: unknown }[] = []
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-notify-'))
  receiver = createServer(async (request, response) => {
    const chunks: Buffer[] = []
    for await (const chunk of request) chunks.push(chunk as Buffer)
    lastHeaders = request.headers
    const { authorization } = request.headers
    const user = authorization === undefined ? {} : { user: authorization }
    const body = request.method === 'GET' ? 'GET' : JSON.parse(Buffer.concat(chunks).toString())
    received.push({ path: request.url!, ...user, body })
    response.writeHead(request.url === '/prefix' ? 404 : status, location).end(reply)
  })
  await new Promise<void>((resolve) => receiver.listen(0, '127.0.0.1', resolve))
})
beforeEach(() => {
  status = 200
  location = {}
  reply = 'no such channel'
  received.splice(0)
})
afterAll(() => {
  receiver.close()
  rmSync(folder, { recursive: true })
})
const url = (): string => `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`

test('a notice goes to the URL in a file', async () => {
  const urlFile = join(folder, 'slack')
  writeFileSync(urlFile, `${url()}/services/T0\n`)
  await sendNotification({ kind: 'url', urlFile, format: 'slack' }, DOWN)
  expect(received).toEqual([{ path: '/services/T0', body: DOWN }])
})

test('a notice goes to the URL that its file had, while the disk of that file hangs', async () => {
  const disk = new Proxy(
    {},
    { get: () => () => Promise.reject(Object.assign(new Error('hangs'), { code: 'ETIMEDOUT' })) },
  )
  const target = { kind: 'url', urlFile: '/nowhere', loadedUrl: `${url()}/known\n`, format: 'slack' }
  await sendNotification(target, DOWN, disk)
  await expect(sendNotification(target, DOWN)).rejects.toThrow()
  expect(received).toEqual([{ path: '/known', body: DOWN }])
})

test.each([
  ['', ['/api/v2/alerts']],
  ['/prefix', ['/prefix', '/prefix/api/v2/alerts']],
  ['/prefix/api/v2/alerts', ['/prefix/api/v2/alerts']],
  ['/proxy', ['/proxy']],
])('alerts for an Alertmanager at "%s" are posted to %j', async (path, paths) => {
  const time = await sendNotification({ kind: 'url', url: `${url()}${path}`, format: 'alertmanager' }, [])
  expect(received.map((request) => request.path)).toEqual(paths)
  expect(time).toBeLessThanOrEqual(Date.now())
})

test('the user and password of a URL are sent as Basic authentication', async () => {
  await sendNotification({ kind: 'url', url: url().replace('//', '//oncall:100%s3%3Acret@'), format: 'json' }, DOWN)
  expect(received).toMatchObject([{ user: `Basic ${Buffer.from('oncall:100%s3:cret').toString('base64')}` }])
})

test('a redirected notice is an error that names the new server, but not the path, which may be a secret', async () => {
  status = 301
  location = { location: 'https://new.example.com/services/T0' }
  await expect(sendNotification({ kind: 'url', url: url(), format: 'json' }, DOWN)).rejects.toThrow(
    /^status 301, redirected to https:\/\/new\.example\.com: configure the new URL$/,
  )
})

test('a notice follows a redirection that repeats the request, as from http to https', async () => {
  status = 308
  location = { location: '/alerts' }
  const refusal = sendNotification({ kind: 'url', url: url(), format: 'json' }, DOWN)
  await expect(refusal).rejects.toThrow('status 308, redirected')
  expect(received).toMatchObject([{ path: '/' }, { path: '/alerts', body: DOWN }])
})

test.each([
  [307, 'http'],
  [308, 'https'],
])('a notice and its password do not follow status %d to another host over %s', async (redirect, scheme) => {
  let connections = 0
  const other = createServer().on('connection', (socket) => {
    connections++
    socket.destroy()
  })
  await new Promise<void>((resolve) => other.listen(0, '127.0.0.2', resolve))
  const origin = `${scheme}://127.0.0.2:${(other.address() as AddressInfo).port}`
  status = redirect
  location = { location: `${origin}/alerts` }
  const target = { kind: 'url', url: url().replace('//', '//oncall:secret@'), format: 'json' } as const
  const error = await sendNotification(target, DOWN).catch((reason) => reason)
  other.close()
  expect(connections).toBe(0)
  expect(error.message).toBe(`status ${redirect}, redirected to ${origin}: configure the new URL`)
})

test('a command reads the notice as JSON', async () => {
  const command = join(folder, 'page')
  writeFileSync(command, `#!/bin/sh\ncat >${folder}/read\n`)
  chmodSync(command, 0o755)
  await sendNotification({ kind: 'command', command }, DOWN)
  expect(JSON.parse(readFileSync(join(folder, 'read'), 'utf8'))).toEqual(DOWN)
})

test('a command has ended when its own process ends, even if it left a program running in the background', async () => {
  const command = join(folder, 'leaves')
  writeFileSync(command, `#!/bin/sh\nsleep 60 &\necho $! >${folder}/pid\n`)
  chmodSync(command, 0o755)
  await sendNotification({ kind: 'command', command }, DOWN)
  process.kill(Number(readFileSync(join(folder, 'pid'), 'utf8')))
})

test('a refused notice is an error with the reason', async () => {
  status = 404
  await expect(sendNotification({ kind: 'url', url: url(), format: 'json' }, DOWN)).rejects.toThrow(
    'status 404: no such channel',
  )
  const gone = createServer()
  await new Promise<void>((resolve) => gone.listen(0, '127.0.0.1', resolve))
  const { port } = gone.address() as AddressInfo
  await new Promise((resolve) => gone.close(resolve))
  const closed = { kind: 'url', url: `http://127.0.0.1:${port}`, format: 'json' } as const
  await expect(sendNotification(closed, DOWN)).rejects.toThrow('ECONNREFUSED')
  const command = join(folder, 'fails')
  writeFileSync(command, '#!/bin/sh\necho no modem >&2; exit 3\n')
  chmodSync(command, 0o755)
  await expect(sendNotification({ kind: 'command', command }, DOWN)).rejects.toThrow('exit code 3: no modem')
  await expect(sendNotification({ kind: 'command', command: '/nowhere' }, DOWN)).rejects.toThrow('ENOENT')
})

test("a company's certificate is trusted by ca_file, or else by the authorities of the machine", async () => {
  const own = createAuthority()
  const other = createAuthority()
  const secure = createTlsServer(own.issue('IP:127.0.0.1'), (_, response) => response.end())
  await once(secure.listen(0, '127.0.0.1'), 'listening')
  const target = { kind: 'url', url: `https://127.0.0.1:${secure.address().port}`, format: 'json' }
  const sendWith = (machine: string, file?: string) => {
    jest.spyOn(tls, 'getCACertificates').mockReturnValue([readFileSync(machine, 'utf8')])
    return sendNotification({ ...target, ca: file && { file } }, DOWN)
  }
  try {
    await sendWith(other.caFile, own.caFile)
    await sendWith(own.caFile)
    await expect(sendWith(other.caFile)).rejects.toThrow('into "ca_file"')
    await expect(sendWith(own.caFile, other.caFile)).rejects.toThrow('into "ca_file"')
  } finally {
    jest.restoreAllMocks()
    own.remove()
    other.remove()
    secure.close().closeAllConnections()
  }
})

test('a heartbeat is a GET request, which fails if it is refused or sent on to a sign-in page', async () => {
  const target = { url: `${url().replace('//', '//a:b@')}/ping?status=up` }
  await sendHeartbeat(target)
  expect(received).toEqual([{ path: '/ping?status=up', user: 'Basic YTpi', body: 'GET' }])
  status = 404
  await expect(sendHeartbeat(target)).rejects.toThrow('status 404')
  status = 302
  location = { location: '/sign-in' }
  await expect(sendHeartbeat(target)).rejects.toThrow('status 302')
})

function withSecrets(token = 'first-token\n') {
  const secret = { file: join(folder, 'token') }
  const key = { file: join(folder, 'key') }
  writeFileSync(secret.file, token)
  writeFileSync(key.file, 'Key the-api-key\r\n')
  return { kind: 'url', format: 'json', url: url(), auth: { secret }, headers: { 'x-org': 'dns', 'x-key': key } }
}

describe.each([
  ['notice', (target) => sendNotification(target, DOWN)],
  ['heartbeat', (target) => sendHeartbeat(target)],
])('a %s', (_, send) => {
  test('has the headers of its receiver, with the secrets that their files have now', async () => {
    const target = withSecrets()
    await send(target)
    expect(lastHeaders).toMatchObject({
      authorization: 'Bearer first-token',
      'x-org': 'dns',
      'x-key': 'Key the-api-key',
    })
    withSecrets('second-token')
    await send(target)
    expect(lastHeaders.authorization).toBe('Bearer second-token')
  })

  test('is not sent with an invalid secret', async () => {
    await expect(send(withSecrets('hush\nhush'))).rejects.toThrow(/token: invalid token: (?!.*hush)/)
    expect(received).toEqual([])
  })

  test('follows no redirect if it has headers', async () => {
    status = 307
    location = { location: '/other' }
    await expect(send(withSecrets())).rejects.toThrow('configure the new URL')
    expect(received).toHaveLength(1)
  })

  test('hides the secrets that a refusal quotes', async () => {
    status = 401
    reply = 'wrong: first-token, the-api-key'
    await expect(send(withSecrets())).rejects.toThrow('status 401: wrong: ***, ***')
  })
})

test('a receiver keeps its name in the ledger when it gets headers', () => {
  expect(receiverName(withSecrets())).toBe(receiverName({ kind: 'url', format: 'json', url: url() }))
})

test.each(['OK (not found)', '{"ok":false,"msg":"Monitor not found or not active."}'])(
  'a heartbeat fails with status 200 and %s',
  async (text) => {
    reply = text
    await expect(sendHeartbeat({ url: url() })).rejects.toThrow('does not know this heartbeat')
  },
)

test.each(['OK', 'OK (rate limited)', '{"ok":true}'])('a heartbeat is delivered with %s', async (text) => {
  reply = text
  expect(await sendHeartbeat({ url: url() })).toBe(`status 200: ${text}`)
})
