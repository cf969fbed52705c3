/** Checks against Apache, nginx and HAProxy: the PROXY protocol, and client certificates. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createAuthority } from '../../packages/agent/src/testing/certificates.ts'
import { runProbe } from '../../packages/agent/src/testing/served.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { eventually } from '../support/processes.ts'

const authority = createAuthority()
const { directory, caFile } = authority
const own = authority.issue('DNS:web.test')
const { certFile, keyFile } = authority.issue('DNS:agent.test')
const tls = { verify: true, caFile, serverName: 'web.test' }
chmodSync(directory, 0o755)
writeFileSync(join(directory, 'page'), 'ok')
chmodSync(join(directory, 'page'), 0o644)
writeFileSync(join(directory, 'both.pem'), `${own.cert}${own.key}`)
const closers = []
afterEach(() => Promise.all(closers.splice(0).map((close) => close())))
afterAll(() => authority.remove())

const ARGUMENTS = {
  apache2: ['-d', directory, '-f', 'server.conf', '-DFOREGROUND'],
  nginx: ['-p', directory, '-e', 'log', '-c', 'server.conf'],
  haproxy: ['-db', '-f', 'server.conf'],
}

/** Starts a server with settings for its address and port, and returns the port. */
async function start(program, settingsFor, address = '127.0.0.1') {
  const port = await freePort()
  writeFileSync(
    join(directory, 'server.conf'),
    settingsFor(`${address.includes(':') ? `[${address}]` : address}:${port}`),
  )
  const env = { ...process.env, PATH: `${process.env.PATH}:/usr/sbin` }
  // Apache signals its whole process group when it stops.
  const child = spawn(program, ARGUMENTS[program], { env, cwd: directory, stdio: 'ignore', detached: true })
  closers.push(() => child.kill() && once(child, 'exit'))
  await eventually(
    () => runProbe({ type: 'tcp', port }, address),
    ({ outcome }) => outcome === 'success',
  )
  return port
}

const apache = (at, more) => `${['mpm_event', 'authz_core', 'remoteip', 'headers', 'ssl']
  .map((name) => `LoadModule ${name}_module /usr/lib/apache2/modules/mod_${name}.so\n`)
  .join('')}ServerName web.test
Listen ${at}
User nobody
Group nogroup
ErrorLog log
PidFile pid
DocumentRoot ${directory}
SSLEngine on
SSLCertificateFile both.pem
${more}
`
const haproxy = (at, options) => `defaults
  mode http
  timeout client 60s
frontend web
  bind ${at} ssl crt both.pem ${options}
  http-request return status 200 hdr client %[src]
`
const WITH_PROXY = {
  apache2: (at) => apache(at, 'RemoteIPProxyProtocol On\nHeader set client expr=%{REMOTE_ADDR}'),
  nginx: (at) => `daemon off; master_process off; pid pid; events {} http { access_log off; server {
    listen ${at} ssl proxy_protocol; ssl_certificate both.pem; ssl_certificate_key both.pem; root .;
    set_real_ip_from 127.0.0.0/8; set_real_ip_from ::1; real_ip_header proxy_protocol; add_header client $remote_addr; } }`,
  haproxy: (at) => haproxy(at, 'accept-proxy'),
}

test.each(
  Object.keys(WITH_PROXY).flatMap((program) => [
    [program, '127.0.0.1', '127.0.0.7'],
    [program, '::1', '::1'],
  ]),
)('%s at %s accepts both versions of the PROXY header, and sees the client %s', async (program, address, source) => {
  const port = await start(program, WITH_PROXY[program], address)
  const check = { type: 'https', port, path: '/page', sourceAddress: source, ...tls } as const
  const expectHeaders = [{ name: 'client', equals: source }]
  for (const proxyProtocol of ['v1', 'v2'] as const)
    expect(await runProbe({ ...check, expectHeaders, proxyProtocol }, address)).toMatchObject({ reason: 'status 200' })
  expect(await runProbe(check, address)).toMatchObject({ outcome: 'failure' })
})

test('Apache gets a client certificate for one path only with max_version 1.2', async () => {
  const settings = `SSLCACertificateFile ${caFile}\n<Location /page>\nSSLVerifyClient require\n</Location>`
  const port = await start('apache2', (at) => apache(at, settings))
  const check = { type: 'https', port, path: '/page', certFile, keyFile, ...tls } as const
  expect(await runProbe(check)).toMatchObject({ reason: expect.stringMatching(/^status 403/) })
  expect(await runProbe({ ...check, maxVersion: 'TLSv1.2' })).toMatchObject({ reason: 'status 200' })
})

test('a tls check sees that HAProxy rejects a missing client certificate only with max_version 1.2', async () => {
  const port = await start('haproxy', (at) => haproxy(at, `ca-file ${caFile} verify required`))
  const outcomeOf = async (check) => (await runProbe({ port, ...tls, ...check })).outcome
  expect(await outcomeOf({ type: 'tls' })).toBe('success')
  expect(await outcomeOf({ type: 'tls', maxVersion: 'TLSv1.2' })).toBe('failure')
  expect(await outcomeOf({ type: 'tls', maxVersion: 'TLSv1.2', certFile, keyFile })).toBe('success')
  expect(await outcomeOf({ type: 'https' })).toBe('failure')
  expect(await outcomeOf({ type: 'https', certFile, keyFile })).toBe('success')
})
