import { X509Certificate } from 'node:crypto'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { packRevision, readConfiguration, readTokens } from '@windrose/config'
import { findToken } from '@windrose/system'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { Origin } from '../support/origins.ts'
import { eventually, Running, WINDROSE, windrose, windroseIn } from '../support/processes.ts'

const PLACES = ['--zone', 'gslb.example.com', '--site', 'fra=192.0.2.10', '--site', 'iad=198.51.100.10']
const SITES = [...PLACES, '--check', 'https://www.example.com/']
let dir: string
const started: Running[] = []
const read = (path: string) => readFileSync(join(dir, path), 'utf8')
const init = (...args: string[]) => windrose('init', '--dir', dir, ...args)

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'windrose-init-'))
})

afterEach(async () => {
  await Promise.all(started.splice(0).map((running) => running.stop()))
  rmSync(dir, { recursive: true })
})

test('init writes a configuration that check accepts, says what it assumed, and never overwrites', async () => {
  const { code, output } = await init(...SITES)
  expect(code).toBe(0)
  expect(output).toContain('fra is in Frankfurt am Main, DE, from the airport code FRA')
  expect(output).toContain('gslb.example.com. 300 IN NS ns1.gslb.example.com.')
  expect(output).toContain('ns1.gslb.example.com. 300 IN A 192.0.2.53')
  expect(await readConfiguration(join(dir, 'windrose.yaml'))).toMatchObject({ problems: [] })

  writeFileSync(join(dir, 'windrose.yaml'), 'mine')
  rmSync(join(dir, 'NEXT-STEPS.txt'))
  expect(await init(...SITES)).toMatchObject({ code: 1, output: expect.stringContaining('never overwrites') })
  expect(read('windrose.yaml')).toBe('mine')
  expect(existsSync(join(dir, 'NEXT-STEPS.txt'))).toBe(false)
})

test('init writes nothing through a link, into a folder of an earlier run, or for answers that check refuses', async () => {
  symlinkSync('elsewhere', join(dir, 'windrose.yaml'))
  expect((await init(...SITES)).code).toBe(1)
  mkdirSync(join(dir, 'ns2'))
  expect((await init(...SITES, '--servers', '192.0.2.53,198.51.100.53')).output).toContain('never overwrites')
  expect((await init(...SITES, '--servers', '192.0.2.53:8053')).output).toContain('is taken by "listen"')
  expect(readdirSync(dir).sort()).toEqual(['ns2', 'windrose.yaml'])
})

test('init asks on a terminal, and without one says which flags it needs', async () => {
  expect(await init()).toMatchObject({ code: 2, output: expect.stringContaining('needs --zone, --site and --check') })
  expect(await init(...PLACES)).toMatchObject({ code: 2, output: expect.stringContaining('init needs --check') })
  expect(readdirSync(dir)).toEqual([])
  const answers = 'no.example\\nnull@Oslo=::1\\n\\nhttp://no.example/a b?c=\\"\\n\\n'
  const typed = new Running('sh', ['-c', `printf "${answers}" | script -qec "${WINDROSE} init" /dev/null`], {
    cwd: dir,
  })
  expect(await typed.closed).toBe(0)
  const { configuration } = await readConfiguration(join(dir, 'windrose.yaml'))
  expect(configuration.sites).toMatchObject([{ name: 'null', country: 'NO', title: 'Oslo' }])
  expect(configuration.checks).toMatchObject([{ type: 'http', path: '/a%20b?c=%22' }])
})

test('each machine gets a valid folder, and no secret is in two of them', async () => {
  const { output } = await init(...SITES, '--servers', 'fra=192.0.2.53,iad=2001:db8::53', '--agent', 'sin', '--json')
  const { files, warnings } = JSON.parse(output)
  expect(warnings).toEqual([])
  const secrets = files.filter((file) => /\.(key|password|token)$/.test(file))
  expect(secrets).toHaveLength(14)
  for (const file of secrets) {
    expect(statSync(file).mode & 0o777).toBe(0o600)
    const secret = readFileSync(file, 'utf8').trim()
    expect(files.filter((other) => readFileSync(other, 'utf8').includes(secret))).toEqual([file])
  }
  expect(read('NEXT-STEPS.txt')).toContain(' WINDROSE_API_FALLBACKS="https://[2001:db8::53]:8053"')
  const authority = new X509Certificate(read('operator/ca.crt'))
  for (const [name, own, other] of [
    ['ns1', '192.0.2.53', '2001:db8::53'],
    ['ns2', '2001:db8::53', '192.0.2.53'],
  ]) {
    expect(await readConfiguration(join(dir, name, 'windrose/windrose.yaml'))).toMatchObject({ problems: [] })
    const tokens = readTokens(read(`${name}/windrose/tokens.yaml`))
    expect(findToken(tokens, read('operator/admin.token').trim())).toMatchObject({ role: 'administer' })
    for (const file of [`${name}/windrose/${name}.crt`, `${name}/redis/windrose.crt`]) {
      const cert = new X509Certificate(read(file))
      expect([cert.verify(authority.publicKey), cert.checkIP(own), cert.checkIP(other)]).toEqual([true, own, undefined])
    }
  }
})

test('without a store, the servers get nothing of Redis, and init says what they cannot do', async () => {
  const servers = ['--servers', 'fra=192.0.2.53,iad=198.51.100.53']
  expect(await init(...SITES, '--no-store')).toMatchObject({
    code: 2,
    output: expect.stringContaining('needs --servers'),
  })
  expect(await init(...SITES, ...servers, '--no-store', '--agent', 'sin')).toMatchObject({ code: 2 })
  const { files, warnings } = JSON.parse((await init(...SITES, ...servers, '--no-store', '--json')).output)
  expect(warnings.join()).toMatch(/share nothing.*broken link.*cannot add/)
  expect(files.filter((file) => /redis|fleet\.(key|yaml)/.test(file))).toEqual([])
  expect(await readConfiguration(join(dir, 'ns2/windrose/windrose.yaml'))).toMatchObject({ problems: [] })
  // A command that went to the other server would change something else.
  expect(read('NEXT-STEPS.txt')).not.toMatch(/FALLBACKS|6380/)
  expect(read('NEXT-STEPS.txt').match(/windrose apply/g)).toHaveLength(2)
})

test('each server opens its metrics on no public address, and has the URL for pages in a private file', async () => {
  const url = 'https://hooks.example.com/secret?a=b'
  const { output } = await init(
    ...SITES,
    '--servers',
    'fra=192.0.2.53/10.0.1.53,iad=2001:db8::53',
    '--notify',
    `slack=${url}`,
  )
  expect(output).not.toContain(url)
  for (const [name, address] of Object.entries({ ns1: '127.0.0.1', ns2: '127.0.0.1' })) {
    const urlFile = join(dir, name, 'windrose/notify.url')
    expect(await readConfiguration(join(dir, name, 'windrose/windrose.yaml'))).toMatchObject({
      configuration: {
        control: { metrics: { address, port: 9153 } },
        notify: [{ format: 'slack', urlFile, problems: 'ticket', pageAfterMs: 15_000 }],
      },
    })
    expect([readFileSync(urlFile, 'utf8'), statSync(urlFile).mode & 0o777]).toEqual([`${url}\n`, 0o600])
  }
})

test('init writes the fleet settings for git, which check and plan accept without the keys and databases of the servers', async () => {
  await init(...SITES, '--servers', 'fra=192.0.2.53,iad=198.51.100.53')
  const file = join(dir, 'gslb/gslb.yaml')
  const own = join(dir, 'ns1/windrose/windrose.yaml')
  expect(readdirSync(join(dir, 'gslb')).sort()).toEqual(['gslb.example.com.zone', 'gslb.yaml'])
  expect(await packRevision(own)).toEqual(await packRevision(file))
  expect(await windrose('check', file)).toMatchObject({ code: 0, output: expect.stringContaining('valid, 0 warnings') })
  const more = '    dnssec: { keys: keys }\ngeo: { databases: [city.mmdb] }\n'
  writeFileSync(file, read('gslb/gslb.yaml').replace('policy: nearest', 'policy: failover') + more)
  for (const words of [
    ['check', file],
    ['plan', file, '--against', file],
  ]) {
    expect(await windrose(...words)).toMatchObject({ code: 0, output: expect.stringContaining('keys: not checked') })
  }
  rmSync(join(dir, 'ns1/windrose/tokens.yaml'))
  expect(await windrose('check', own)).toMatchObject({ code: 1, output: expect.stringContaining('such as gslb.yaml') })
  // Once a server has started with a file, that file needs all that it names.
  mkdirSync(join(dir, 'state'))
  writeFileSync(join(dir, 'state/own-file'), `${file}\n`)
  expect((await windroseIn({ env: { WINDROSE_STATE_DIR: join(dir, 'state') } }, 'check', file)).code).toBe(1)
})

test('the next steps of a trial start two servers and an agent that share both stores, also for an endpoint that is added', async () => {
  const origin = createServer((socket) => socket.destroy())
  await new Promise((resolve) => origin.listen(0, '127.31.0.10', resolve))
  const added = Origin.http('127.31.0.11', origin.address().port)
  await added.open()
  try {
    const check = `tcp:${origin.address().port}`
    const servers = 'fra=127.31.0.53:5331,iad=127.32.0.53:5331'
    await init(
      '--zone',
      'gslb.example',
      '--site',
      'fra=127.31.0.10',
      'iad=127.32.0.10',
      '--check',
      check,
      '--servers',
      servers,
      '--agent',
      'sin',
    )
    for (const [, program, words] of read('NEXT-STEPS.txt').matchAll(
      /^ +(redis-server|windrose(?= serve| agent)) (.*)/gm,
    )) {
      started.push(new Running(program === 'windrose' ? WINDROSE : program, words.split(' '), { cwd: dir }))
    }
    expect(started).toHaveLength(5)
    const look = async () => (await fetchApi('http://127.32.0.53:8053/api/v1/status').catch(() => undefined))?.json()
    const status = await eventually(
      look,
      (status) => status?.servers.length === 2 && status.agents[0]?.targets > 0 && status.stores.every(({ up }) => up),
    )
    expect(status.stores).toHaveLength(2)
    const control = ['--api', 'http://127.32.0.53:8053', '--token-file', join(dir, 'operator/admin.token')]
    expect(await windrose('endpoint', 'add', `web/fra/${added.address}`, ...control)).toMatchObject({ code: 0 })
    await eventually(look, ({ agents }) => agents[0].targets === 2)
    const anonymous = new Running('redis-cli', [
      '-h',
      '127.31.0.53',
      '-p',
      '6380',
      '--tls',
      '--cacert',
      join(dir, 'operator/ca.crt'),
      'ping',
    ])
    await anonymous.closed
    expect(anonymous.output).toContain('NOAUTH')
  } finally {
    origin.close()
    await added.close()
  }
})

test('the servers of a trial query neither the parent nor the name servers', async () => {
  await init(...SITES, '--servers', 'fra=127.1.0.53,iad=127.2.0.53')
  const { configuration } = await readConfiguration(join(dir, 'ns2/windrose/windrose.yaml'))
  expect(configuration.server).toMatchObject({ checkDelegationMs: undefined, checksNameServers: false })
})
