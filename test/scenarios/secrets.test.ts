import { spawnSync } from 'node:child_process'
import { chmodSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { RedisServer } from '../../packages/store/src/testing/redis-server.ts'
import { windrose, windroseIn } from '../support/processes.ts'
import { startServer } from '../support/server.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-secrets-'))
const file = (name: string) => join(folder, name)
afterAll(() => rmSync(folder, { recursive: true }))

const run = (...args: string[]) => windroseIn({ directory: folder }, ...args)
const ZONE = '@ 60 IN SOA ns hostmaster 1 1h 15m 1w 30s\n  60 IN NS ns.invalid.\n'
const CONFIG = `
sites: { ams: { country: NL } }
services: { web: { policy: all, pools: { ams: [192.0.2.1] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
`

test('store acl makes a password in a private file, and prints only its hash', async () => {
  const redis = await RedisServer.start()
  const redisCli = (input: string) =>
    spawnSync('redis-cli', ['-p', `${redis.port}`], { input, encoding: 'utf8' }).stdout
  const works = (password: string) => redisCli(`AUTH windrose-server ${password}`) === 'OK\n'
  try {
    const { stdout, stderr } = await run('store', 'acl')
    const password = readFileSync(file('windrose-server.password'), 'utf8').trim()
    expect(stdout + stderr).not.toContain(password)
    expect(statSync(file('windrose-server.password')).mode & 0o777).toBe(0o600)
    redisCli(stdout)
    expect([works(password), works('wrong')]).toEqual([true, false])
    expect((await run('store', 'acl')).stdout).toBe(stdout)
  } finally {
    await redis.stop()
  }
})

test('store acl refuses a password file that is empty or cannot be made', async () => {
  writeFileSync(file('empty'), '')
  expect(await run('store', 'acl', '--password-file', 'empty')).toMatchObject({ code: 1, stdout: '' })
  expect(await run('store', 'acl', '--password-file', 'no/folder')).toMatchObject({ code: 1, stdout: '' })
})

test('geo update sends the login of a URL, and never prints its password', async () => {
  const logins: unknown[] = []
  const server = createServer((request, response) => {
    logins.push(request.headers.authorization)
    response.writeHead(404).end()
  })
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve))
  for (const host of [`127.0.0.1:${server.address().port}`, '[wrong']) {
    const { code, output } = await windrose(
      'geo',
      'update',
      '--to',
      file('x.mmdb'),
      '--url',
      `http://user:s3cret@${host}/x.mmdb`,
    )
    expect([code === 0, output.includes('s3cret')]).toEqual([false, false])
  }
  server.close()
  expect(logins).toEqual([`Basic ${btoa('user:s3cret')}`])
})

test('check warns of secrets that everybody can read, of tokens that everybody can change, and of fleet keys among DNSSEC keys', async () => {
  await run('keys', 'dnssec', 'generate', 'gslb.example', '--dir', 'keys')
  expect((await run('keys', 'fleet', 'ams/ns1', '--dir', 'keys')).stderr).toContain('warning: keys has DNSSEC keys')
  await run('keys', 'token', 'alice', '--role', 'read')
  const certificate =
    '-x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout tls.key -out tls.crt -subj /CN=t'
  spawnSync('openssl', ['req', ...certificate.split(' ')], { cwd: folder })
  for (const name of ['cookie', 'password', 'hook']) writeFileSync(file(name), 'a'.repeat(32))
  writeFileSync(file('zone'), ZONE)
  writeFileSync(
    file('windrose.yaml'),
    `${CONFIG.replace('steer:', 'dnssec: { keys: keys }, steer:')}
listen: [127.0.0.1:5300]
server: { cookie_secrets: [cookie] }
control: { cert_file: tls.crt, key_file: tls.key, tokens: tokens.yaml }
notify: [{ url_file: hook }]
health: { stores: [{ url: "redis://127.0.0.1", password_file: password }], keys: keys/fleet.yaml, signing_key: keys/server-ams-ns1.pem }`,
  )
  const secrets = ['cookie', 'hook', 'keys/server-ams-ns1.pem', 'password', 'tls.key', 'tokens.yaml']
  const exposed = async (mode: number) => {
    for (const name of secrets) chmodSync(file(name), mode)
    return [...(await run('check')).stderr.matchAll(/(\S+) is world-(?:readable|writable)/g)]
      .map(([, path]) => path)
      .sort()
  }
  expect(await exposed(0o666)).toEqual(secrets.map(file))
  expect(await exposed(0o640)).toEqual([])
  expect((await run('check')).stderr).toContain('has the private fleet key server-ams-ns1.pem')
})

test('keys token refuses names that are empty or have control characters, and times that are out of range', async () => {
  const make = async (...args: string[]) =>
    (await run('keys', 'token', '--role', 'read', '--file', 'more.yaml', ...args)).code
  expect(
    await Promise.all([make(''), make('a\nb'), make('a\u202e'), make('a', '--for', '0s'), make('a', '--for', '3651d')]),
  ).toEqual([2, 2, 2, 2, 2])
  expect(await make('Zo\u00eb M', '--for', '90d')).toBe(0)
  const [expires] = /\d{4}-\S+/.exec((await run('keys', 'tokens', '--file', 'more.yaml')).stdout)!
  expect(Math.round((Date.parse(expires) - Date.now()) / 86_400_000)).toBe(90)
})

test('with the token of a reader, replay sends the texts of a candidate that the server may not read', async () => {
  const token = (await run('keys', 'token', 'ci', '--role', 'read', '--file', 'ci.yaml')).stdout
  const files = { 'windrose.yaml': CONFIG, zone: ZONE, 'tokens.yaml': readFileSync(file('ci.yaml'), 'utf8') }
  const server = await startServer(files, { control: (own) => `listen: ${own}, tokens: tokens.yaml` })
  try {
    writeFileSync(file('ci.token'), token)
    chmodSync(file('ci.token'), 0o644)
    writeFileSync(file('zone'), ZONE)
    writeFileSync(file('new.yaml'), `listen: [127.0.0.1:5300]${CONFIG.replace('192.0.2.1', '192.0.2.2')}`)
    writeFileSync(file('queries'), 'www.gslb.example\n')
    const { code, output } = await server.verb(
      'replay',
      file('queries'),
      '--candidate',
      file('new.yaml'),
      '--token-file',
      file('ci.token'),
    )
    expect([code, output]).toEqual([1, expect.stringContaining('192.0.2.2')])
    expect(output).toContain('ci.token is world-readable')
  } finally {
    await server.stop()
  }
})
