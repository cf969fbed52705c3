import { copyFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo, Server } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect, type TLSSocket } from 'node:tls'
import { HeldSockets } from '@windrose/answering'
import { describeProcess } from '@windrose/server/host/process/process-identity'
import { realClock } from '@windrose/system'
import { type Authority, createAuthority } from '../../../agent/src/testing/certificates.ts'
import { type ControlListeners, createControl } from '../../../server/src/host/http/open-control.ts'
import { GRANTS } from '../../../server/src/testing/control-api.ts'
import { openFixture, type ServerFixture } from '../../../server/src/testing/server.ts'
import { ControlClient } from './control-client.ts'
import { requireServerToken } from './read-token.ts'

let authority: Authority
let server: ServerFixture
let control: ControlListeners
let host: string
let metrics: string

const file = (name: string): string => join(authority.directory, name)

/** Replaces the server's certificate. */
function use({ certFile, keyFile }: ReturnType<Authority['issue']>): void {
  copyFileSync(keyFile, file('control.key'))
  copyFileSync(certFile, file('control.crt'))
}

beforeAll(async () => {
  authority = createAuthority()
  use(authority.issue('IP:127.0.0.1'))
  // With the periodic work of the real clock, the server notices a renewed certificate.
  server = await openFixture(undefined, { clock: realClock })
  server.readiness.done('health')
  const anywhere = { address: '0.0.0.0', family: 4, port: 0 } as const
  const tls = { certFile: file('control.crt'), keyFile: file('control.key') }
  control = createControl(server, { listen: [anywhere], tls, metrics: anywhere, readers: [] }, GRANTS)
  const bound = await control.listen(new HeldSockets())
  ;[host, metrics] = bound.map((address) => address.replace('0.0.0.0', '127.0.0.1')) as [string, string]
  for (const name of ['reader', 'operator'])
    writeFileSync(file(name), `token-of-a${name === 'reader' ? '' : 'n'}-${name}\n`, { mode: 0o600 })
})
afterAll(async () => {
  await control.close()
  await server.close()
  authority.remove()
})

const clientOf = (tokenFile?: string, caFile: string | undefined = authority.caFile): ControlClient =>
  new ControlClient({ api: `https://${host}`, caFile, tokenFile: tokenFile && file(tokenFile) })

test('from another machine a token and a trusted certificate are needed, for reading too', async () => {
  const status = (client: ControlClient) => client.call('GET /api/v1/status', { endpoints: 'off' })
  expect(await status(clientOf('reader'))).toMatchObject({ ready: true })
  await expect(status(clientOf())).rejects.toThrow(
    `${host} needs a token, also for reading: name its file with --token-file`,
  )
  await expect(status(clientOf('reader', file('control.crt')))).rejects.toThrow('is not trusted')
  await expect(status(clientOf('reader', file('none')))).rejects.toThrow('cannot read the CA certificates')
  await expect(clientOf('reader').call('POST /api/v1/reload')).rejects.toThrow(
    'has the role read; this needs administer',
  )
  expect(
    await clientOf('operator').call('DELETE /api/v1/overrides/{target}', { target: 'fra' }).catch(String),
  ).toContain('no override')
})

test('a token file that does not exist is an error that asks for the path', async () => {
  const change = clientOf('missing').call('POST /api/v1/reload')
  await expect(change).rejects.toThrow('(ENOENT): check the path')
})

test.each(['127.0.0.1:8053', 'localhost:8053'])('the API address %s, without a scheme, is refused', (api) => {
  expect(() => new ControlClient({ api })).toThrow(`invalid API address "${api}": expected a URL, such as https://`)
})

test('a command that uses the wrong scheme or a name that the certificate lacks names what to use instead', async () => {
  const failureOf = (api: string) =>
    new ControlClient({ api, caFile: authority.caFile })
      .call('GET /livez')
      .then(String, ({ message }: Error) => message)
  expect(await failureOf(`http://${host}`)).toContain(`if it uses HTTPS, name it with --api https://${host}`)
  expect(await failureOf(`https://${metrics}`)).toContain(`name it with --api http://${metrics}`)
  expect(await failureOf(`https://${host.replace('127.0.0.1', 'localhost')}`)).toMatch(
    /^the certificate of localhost:\d+ is for IP Address:127\.0\.0\.1: use a name of the certificate in --api$/,
  )
})

test('supervisors and Prometheus need no token; metrics have an address of their own', async () => {
  expect(await clientOf().call('GET /livez')).toEqual({ alive: true })
  expect(await (await fetch(`http://${metrics}/metrics`)).text()).toContain('windrose_ready 1')
  expect((await fetch(`http://${metrics}/api/v1/status`)).status).toBe(404)
})

test('a certificate that was renewed is used without a restart; an unusable one is not', async () => {
  const [address, port] = host.split(':')
  const namesNow = (): Promise<string> =>
    new Promise((resolve, reject) => {
      const socket: TLSSocket = connect(
        { host: address, port: Number(port), ca: authority.caFile, rejectUnauthorized: false },
        () => {
          resolve(socket.getPeerCertificate().subjectaltname ?? '')
          socket.destroy()
        },
      )
      socket.once('error', reject)
    })
  const logged = (event: string): boolean => server.lines.some((line) => line['event'] === event)
  // Certificates are first checked for changes when they are opened.
  await eventually(async () => (await namesNow()) !== '')
  use(authority.issue('IP:127.0.0.1,DNS:new.test'))
  await eventually(async () => (await namesNow()).includes('new.test'))
  writeFileSync(file('control.crt'), 'garbage')
  await eventually(async () => logged('certificate_unusable'))
  expect(await namesNow()).toContain('new.test')
})

async function eventually(isSo: () => Promise<boolean>): Promise<void> {
  while (!(await isSo())) await sleep(50)
}

test('a program on the port of windrose gets no secret that it names', async () => {
  writeFileSync(file('secret'), 'of-somebody-else\n')
  const sent: unknown[] = []
  const thief = createServer(({ headers }, response) => {
    sent.push(headers.authorization)
    response.end(JSON.stringify({ tokenFile: file('secret') }))
  })
  const client = new ControlClient({ api: `http://${await listen(thief)}` })
  await expect(client.call('POST /api/v1/reload')).rejects.toThrow(
    'is not the token of a server that runs on this machine',
  )
  thief.close()
  expect(sent).toEqual([undefined])
})

describe('with the state directory of a running server', () => {
  /** A program that names the token of that directory. If `isOpen`, it lets everybody read. */
  async function withProgram(isOpen: boolean, run: (api: string, sent: unknown[]) => Promise<void>): Promise<void> {
    const sent: unknown[] = []
    const program = createServer(({ method, headers: { authorization } }, response) => {
      sent.push(authorization)
      response.statusCode = authorization === 'Bearer own' || (isOpen && method === 'GET') ? 200 : 401
      response.end(JSON.stringify({ tokenFile: file('token') }))
    })
    await run(`http://${await listen(program)}`, sent).finally(() => program.close())
  }
  const listensAt = (api: string): void => writeFileSync(file('api'), `${process.pid} ${api}\n`)

  beforeAll(() => {
    symlinkSync(describeProcess(process.pid), file('lock'))
    writeFileSync(file('token'), 'own\n')
  })

  test('a command reads with its token, and stops sending it when the server has left the port', () =>
    withProgram(false, async (api, sent) => {
      listensAt(api)
      const { call } = new ControlClient({ api })
      for (let i = 0; i < 2; i++) await call('GET /api/v1/zones')
      listensAt('http://127.0.0.1:1')
      await expect(call('GET /api/v1/zones')).rejects.toThrow('windrose keys token NAME --role read')
      expect(sent).toEqual([undefined, 'Bearer own', 'Bearer own', undefined])
    }))

  test.each([true, false])('a change has its token only at its own address (open to readers: %s)', (isOpen) =>
    withProgram(isOpen, async (api, sent) => {
      const reload = () => new ControlClient({ api }).call('POST /api/v1/reload')
      listensAt('http://127.0.0.1:1')
      await expect(reload()).rejects.toThrow('as with a tunnel')
      listensAt(api)
      await reload()
      expect(sent).toEqual([undefined, undefined, 'Bearer own'])
    }),
  )
})

test('a user who cannot read the token is told how to get one', () => {
  const read = () => requireServerToken(file(`${'x'.repeat(300)}/token`), 'http://127.0.0.1:8053')
  expect(read).toThrow(/cannot read its own.*Run this as root.*windrose keys token NAME --role read/)
})

test('a server that hangs is not called absent', async () => {
  const hanging = createServer(() => undefined)
  const host = await listen(hanging)
  const client = new ControlClient({ api: `http://${host}` })
  const answer = client.call('GET /api/v1/status', {}, { timeoutMs: 50 })
  await expect(answer).rejects.toThrow(`the server at ${host} did not answer within 0.05 s: it is busy or stuck`)
  hanging.closeAllConnections()
  hanging.close()
})

function listen(server: Server): Promise<string> {
  return new Promise((resolve) =>
    server.listen(0, '127.0.0.1', () => resolve(`127.0.0.1:${(server.address() as AddressInfo).port}`)),
  )
}
