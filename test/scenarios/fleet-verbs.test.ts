import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { readConfiguration } from '@windrose/config'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { eventually, Running, WINDROSE, windrose } from '../support/processes.ts'

const SITES = ['--zone', 'gslb.example', '--site', 'fra=192.0.2.10', 'iad=198.51.100.10', '--check', 'none']
const KEY = `${'A'.repeat(42)}E=`
const TRUST = ['--key', KEY, '--password-hash', 'a'.repeat(64)]
let dir: string
const started: Running[] = []
const read = (path) => readFileSync(join(dir, path), 'utf8')
const edit = (path, from, to) => writeFileSync(join(dir, path), read(path).replace(from, to))
/** The output ends with the steps that the verb has left in a file. */
async function fleet(verb, ...args) {
  const result = await windrose('fleet', verb, '--dir', dir, ...args)
  const [steps] = /(?<=follow )\S+\/NEXT-STEPS.txt/.exec(result.output) ?? []
  return steps === undefined ? result : { ...result, output: result.output + read(steps) }
}
const init = (servers = 'fra=192.0.2.53,iad=198.51.100.53') =>
  windrose('init', '--dir', dir, ...SITES, '--servers', servers, '--agent', 'sin')
const readAll = () =>
  Object.fromEntries(
    readdirSync(dir, { recursive: true }).flatMap((path) =>
      statSync(join(dir, path)).isFile() ? [[path, read(path)]] : [],
    ),
  )

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'windrose-fleet-'))
})

afterEach(async () => {
  await Promise.all(started.splice(0).map((running) => running.stop()))
  rmSync(dir, { recursive: true })
})

test('a new server has the edits of the first one, and none of its private keys', async () => {
  await init()
  cpSync(join(dir, 'ns1/windrose/fleet.key'), join(dir, 'ns1/windrose/rotated.key'))
  edit('ns1/windrose/windrose.yaml', 'signing_key: fleet.key', 'signing_key: rotated.key # mine')
  writeFileSync(join(dir, 'ns1/windrose/transfer.key'), 'shared', { mode: 0o600 })
  const { steps } = JSON.parse(
    (await fleet('add', '--server', 'dns@gru=203.0.113.53', 'dns@gru=2001:db8::53', '--json')).output,
  )
  expect(read('dns/windrose/windrose.yaml')).toContain('signing_key: fleet.key # mine')
  expect(read('dns/windrose/windrose.yaml')).not.toContain('ns1')
  expect(statSync(join(dir, 'dns/windrose/transfer.key')).mode & 0o777).toBe(0o600)
  const own = Object.entries(readAll()).flatMap(([path, text]) => (path.startsWith('dns/') ? text : []))
  for (const name of ['fleet.key', 'ns1.key', 'redis.password']) expect(own).not.toContain(read(`ns1/windrose/${name}`))
  expect(steps.flatMap(({ lines }) => lines)).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/--exclude=.*rotated.key/),
      'dns.gslb.example. 300 IN AAAA 2001:db8::53',
    ]),
  )
  const { configuration } = await readConfiguration(join(dir, 'dns/windrose/windrose.yaml'))
  expect(configuration.health).toMatchObject({ name: 'dns', vantage: 'gru' })
})

test.each([
  ['ns3', '--server', 'ns3@gru=203.0.113.53', '--store'],
  ['ns3', '--server', 'ns3@sin=203.0.113.53'],
  ['agent-syd', '--agent', 'syd'],
])('removing %s after adding it with %s %s leaves the other files as they were', async (name, ...args) => {
  await init()
  edit(
    'gslb/gslb.yaml',
    'vantages: { fra: {}, iad: {}, sin: {} }',
    'vantages:\n    fra: {} # mine\n    iad: {}\n    sin: {}',
  )
  await fleet('sync', '--folder-only')
  // These files remember the earlier copies.
  const before = Object.fromEntries(Object.entries(readAll()).filter(([path]) => !path.endsWith('sync.json')))
  for (const kept of [`${name}.removed`, `${name}.removed-2`]) {
    expect(await fleet('add', ...args)).toMatchObject({ code: 0 })
    expect(read('agent-sin/windrose/fleet.yaml')).toBe(read(`${name}/windrose/fleet.yaml`))
    expect(read('ns2/redis/redis-windrose.conf')).toContain(`user windrose-${name} #`)
    expect(await fleet('remove', name)).toMatchObject({ code: 0, output: expect.stringContaining(kept) })
  }
  expect(readAll()).toMatchObject(before)
})

test('the steps name what the command cannot do: a zone that is kept elsewhere, and a Redis of your own', async () => {
  await init()
  rmSync(join(dir, 'gslb'), { recursive: true })
  edit('ns1/windrose/windrose.yaml', '  stores:\n', '  stores:\n    - redis://u:secret@redis.example\n')
  const { output } = await fleet('add', '--server', 'sin=203.0.113.53')
  expect(output).toMatch(/login at redis:\S+redis.example.*addresses of ns3.gslb.example. to gslb.example yourself/s)
  expect(output).not.toContain('secret@')
})

test('a new server gets no key or password of the first one from another path, and the steps name its private address', async () => {
  await init()
  const secrets = { 'keys/fleet.key': 'private', 'other.password': 'password' }
  mkdirSync(join(dir, 'ns1/windrose/keys'))
  for (const [path, text] of Object.entries(secrets)) writeFileSync(join(dir, 'ns1/windrose', path), text)
  edit('ns1/windrose/windrose.yaml', 'signing_key: fleet.key', 'signing_key: /etc/windrose/keys/fleet.key')
  edit('ns1/windrose/windrose.yaml', 'password_file: redis', 'password_file: other')
  edit('ns1/windrose/windrose.yaml', 'listen: [192.0.2.53:53]', 'listen: [10.0.0.5:53]')
  edit('ns1/windrose/windrose.yaml', 'control:', 'server:\n  nsid: ns1\ncontrol:')
  const { output } = await fleet('add', '--server', 'sin=203.0.113.53')
  expect(output).toMatch(/behind NAT.*--exclude=\S*keys\/fleet.key,other.password/s)
  expect(Object.keys(secrets).filter((path) => `ns3/windrose/${path}` in readAll())).toEqual([])
  expect(read('ns3/windrose/windrose.yaml')).not.toMatch(/ns1|other\.password/)
})

test('a removal warns of what remains, names every zone, keeps a vantage that may be in use, and frees no number', async () => {
  await init()
  writeFileSync(
    join(dir, 'gslb/b.zone'),
    '$TTL 60\n@ SOA a b 1 1 1 1 1\n@ NS ns1.gslb.example.\n@ NS ns2.gslb.example.\n',
  )
  edit('gslb/gslb.yaml', 'zones:\n', 'include: more.yaml\nzones:\n  b.example: { records: b.zone }\n')
  expect((await fleet('remove', 'ns2')).output).toMatch(
    /needs two servers, two stores and three vantages.*zones of included files.*parent of b.example.*FAILED/s,
  )
  expect([read('gslb/b.zone').includes('ns2'), read('gslb/gslb.yaml').includes('iad: {}')]).toEqual([false, true])
  expect((await fleet('add', '--server', 'sin=203.0.113.53')).output).toContain('Wrote ns3/')
})

test('a removal lists every kind of secret that the machine had', async () => {
  await init()
  expect((await fleet('remove', 'ns2')).output).toContain(
    'cookie secrets, the files of checks, the URLs of receivers and all Redis passwords.',
  )
})

const RECORD = 'operator/members.yaml'
const FORMAT = 'operator/format'
/** Makes the folder one of 0.4.0. */
const forgetRecord = () => {
  for (const path of [RECORD, FORMAT]) rmSync(join(dir, path))
}
const certify = (name, names) =>
  execFileSync(
    'openssl',
    `req -x509 -subj /CN=x -key ${name}.key -out ${name}.crt -addext subjectAltName=${names}`.split(' '),
    { cwd: join(dir, name, 'windrose') },
  )

test('a new server joins the recorded zone, whatever the certificates say', async () => {
  await init()
  for (const name of ['ns1', 'ns2']) certify(name, `DNS:${name}.corp.example`)
  const { assumptions, steps } = JSON.parse((await fleet('add', '--server', 'sin=203.0.113.53', '--json')).output)
  expect(assumptions).toEqual([])
  expect(steps.flatMap(({ lines }) => lines)).toContain('gslb.example. 300 IN NS ns3.gslb.example.')
  expect(read(RECORD)).toContain('ns3: { vantage: sin, addresses: [203.0.113.53:53], store: false }')
})

test('for a folder without a record, the first command says what it has assumed, and records it', async () => {
  await init()
  const recorded = read(RECORD)
  forgetRecord()
  certify('ns1', 'DNS:windrose.corp.example,DNS:ns1.gslb.example,IP:192.0.2.53')
  expect((await fleet('add', '--agent', 'syd')).output).toContain(`Assumed, and now recorded in ${RECORD}:
  the servers have their names in the zone gslb.example
  ns1 is a server at fra, with 192.0.2.53, and a store
  ns2 is a server at iad, with 198.51.100.53, and a store
  there is an agent at sin
`)
  expect((await fleet('remove', 'agent-syd')).output).not.toContain('Assumed')
  expect(read(RECORD)).toBe(recorded)
})

test('a machine that an earlier release has added is told of the next one', async () => {
  await init()
  const recorded = read(RECORD)
  await fleet('add', '--agent', 'syd')
  writeFileSync(join(dir, RECORD), recorded)
  rmSync(join(dir, FORMAT))
  expect((await fleet('add', '--agent', 'gru')).output).toMatch(
    /:\n {2}there is an agent at syd\n.*agent-sin agent-syd;/s,
  )
})

test('a new server has none of the settings that name the first one, and the steps list them', async () => {
  await init()
  const own = 'ns1/windrose/windrose.yaml'
  edit(own, '  tokens:', '  url: https://ns1.gslb.example:8053\n  tokens:')
  edit(own, 'control:', 'server:\n  nsid: one\n  chaos: { id: one, version: x }\ncontrol:')
  edit(own, 'control:', '  proxy_protocol: { listen: [192.0.2.53:5353], from: [10.0.0.0/8] }\ncontrol:')
  edit(own, 'ca_file: ca.crt', 'cert_file: client.crt, key_file: client.key, ca_file: ca.crt')
  for (const kind of ['crt', 'key'])
    cpSync(join(dir, `ns1/windrose/ns1.${kind}`), join(dir, `ns1/windrose/client.${kind}`))
  expect((await fleet('add', '--server', 'sin=203.0.113.53')).output).toContain(
    'control.url, server.chaos.id, server.nsid, server.proxy_protocol, health.stores[0].cert_file and health.stores[0].key_file.',
  )
  expect(read('ns3/windrose/windrose.yaml')).not.toMatch(/ns1|: one|5353|client\./)
  expect(read('ns3/windrose/windrose.yaml')).toContain('chaos: { version: x }')
  expect(Object.keys(readAll()).filter((path) => path.startsWith('ns3/windrose/client'))).toEqual([])
  expect(await readConfiguration(join(dir, 'ns3/windrose/windrose.yaml'))).toMatchObject({ problems: [] })

  edit(own, '192.0.2.53:5353', '127.0.0.1:5353')
  await fleet('add', '--server', 'gru=203.0.113.54')
  expect(read('ns4/windrose/windrose.yaml')).toContain('127.0.0.1:5353')
})

test('a new agent has the options of the first one, but not its identity, however that is written', async () => {
  await init()
  writeFileSync(
    join(dir, 'agent-sin/windrose-agent'),
    `#OPTIONS="--vantage old"\nTZ=UTC\nOPTIONS="--store rediss://192.0.2.53:6380 --vantage=sin \\\n  --max-running 9 --name a \\
      --metrics 203.0.113.40:9153 --signing-key=/etc/windrose/rotated.key --cert-file a.crt --key-file a.key"\n`,
  )
  expect((await fleet('add', '--agent', 'gru')).output).toContain('them: --cert-file, --key-file and --metrics.')
  expect(read('agent-gru/windrose-agent').split('\n').slice(1)).toEqual([
    'TZ=UTC',
    'OPTIONS="--vantage gru --store rediss://192.0.2.53:6380 --max-running 9 --name agent --username windrose-agent-gru ' +
      '--password-file /etc/windrose/redis.password --signing-key /etc/windrose/fleet.key"',
    '',
  ])
})

test('all zones that share a file get the new server, and lose it again', async () => {
  await init()
  const shared = '$TTL 60\n@ SOA a b 1 1 1 1 1\n@ NS ns1.gslb.example.\n'
  writeFileSync(join(dir, 'gslb/parked.zone'), shared)
  const zones = { 'a.example': 'parked.zone', 'b.example': './parked.zone', 'twin.example': 'gslb.example.zone' }
  const lines = Object.entries(zones).map(([apex, file]) => `  ${apex}: { records: ${file} }\n`)
  edit('gslb/gslb.yaml', 'zones:\n', `zones:\n${lines.join('')}`)
  const { output } = await fleet('add', '--server', 'sin=203.0.113.53')
  expect(output).not.toContain('yourself')
  for (const apex of [...Object.keys(zones), 'gslb.example']) {
    const record = `${apex}. 300 IN NS ns3.gslb.example.`
    expect(output).toContain(record)
    const exported = await windrose('zone', 'export', apex, '--config', join(dir, 'gslb/gslb.yaml'))
    expect(exported.output).toMatch(/NS\s+ns3.gslb.example\./)
  }
  expect((await fleet('remove', 'ns3')).output).not.toContain('yourself')
  expect([read('gslb/parked.zone'), read('gslb/gslb.example.zone').includes('ns3')]).toEqual([shared, false])
})

test('a folder without stores cannot grow', async () => {
  await windrose('init', '--dir', dir, ...SITES, '--servers', 'fra=192.0.2.53,iad=198.51.100.53', '--no-store')
  expect(await fleet('add', '--agent', 'sin')).toMatchObject({ code: 1, output: expect.stringContaining('--no-store') })
})

const none = () => undefined
const inOlderFolder = (prepare) => () => {
  forgetRecord()
  prepare()
}
test.each([
  ['name the machine', ['add'], none],
  ['expected SITE=ADDRESS or NAME@SITE', ['add', '--server', '203.0.113.53'], none],
  ['expected SITE=ADDRESS or NAME@SITE', ['add', '--server', 'ns3=203.0.113.53'], none],
  ['once for each family', ['add', '--server', 'sin=203.0.113.53', 'sin=203.0.113.54'], none],
  ['once for each family', ['add', '--server', 'sin=203.0.113.53', 'gru=2001:db8::1'], none],
  ['is reserved', ['add', '--server', 'gslb@sin=203.0.113.53'], none],
  ['ns2 has the address', ['add', '--server', 'sin=198.51.100.53'], none],
  ['loopback addresses, or none', ['add', '--server', 'sin=127.0.0.1'], none],
  ['has ns2 already', ['add', '--server', 'ns2@sin=203.0.113.53'], none],
  ['has agent-sin already', ['add', '--agent', 'sin'], none],
  ['it has ns1, ns2 and agent-sin', ['remove', 'ns3'], none],
  ['is not a folder of', ['remove', 'ns1'], () => rmSync(join(dir, 'operator'), { recursive: true })],
  ['the only server', ['remove', 'ns1'], () => fleet('remove', 'ns2')],
  [
    'the only store',
    ['remove', 'ns1'],
    () => fleet('remove', 'ns2').then(() => fleet('add', '--server', 'sin=203.0.113.53')),
  ],
  [
    'lacks listen, health.vantage',
    ['remove', 'ns1'],
    inOlderFolder(() => edit('ns2/windrose/windrose.yaml', 'name: ns2', 'name: x')),
  ],
  [
    'no key for an agent at sin-old',
    ['add', '--agent', 'syd'],
    inOlderFolder(() => cpSync(join(dir, 'agent-sin'), join(dir, 'agent-sin-old'), { recursive: true })),
  ],
  ['agent-sin is the folder of a machine, but .* does not list it', ['sync'], () => edit(RECORD, '[sin]', '[]')],
  ['members.yaml is missing, or lists no server', ['sync'], () => rmSync(join(dir, RECORD))],
  ['members.yaml: expected "zone"', ['sync'], () => edit(RECORD, /^zone.*/m, '')],
  [
    'member.yaml lacks the server ns2',
    ['remove', 'ns2', '--lost'],
    () => fleet('remove', 'ns2').then(() => writeFileSync(join(dir, 'ns2.removed/member.yaml'), '')),
  ],
  ...[['add', '--agent', 'syd'], ['remove', 'ns2'], ['renew'], ['sync']].map((args) => [
    'has format 99, but this windrose knows formats up to',
    args,
    () => writeFileSync(join(dir, FORMAT), '99\n'),
  ]),
  ['operator/format is damaged', ['sync'], () => writeFileSync(join(dir, FORMAT), '')],
  ['do not tell their zone', ['remove', 'ns1'], inOlderFolder(() => certify('ns2', 'DNS:ns2.corp.example'))],
  ['lists ns2, but .* is missing', ['add', '--agent', 'syd'], () => rmSync(join(dir, 'ns2'), { recursive: true })],
  ['members.yaml: invalid address .* Correct it first', ['remove', 'ns1'], () => edit(RECORD, ':53]', ':x]')],
  ['gslb.yaml: .* Correct it first', ['add', '--agent', 'syd'], () => edit('gslb/gslb.yaml', 'sites:', 'sites: [')],
  [
    'fleet.yaml: .* Correct it first',
    ['add', '--agent', 'syd'],
    () => edit('agent-sin/windrose/fleet.yaml', 'agents:', 'x:'),
  ],
  ['not a certificate', ['add', '--agent', 'syd'], inOlderFolder(() => edit('ns2/windrose/ns2.crt', /.*/s, 'x'))],
  [
    'does not belong to',
    ['add', '--server', 'sin=203.0.113.53'],
    () => edit('operator/ca.key', /.*/s, read('ns1/windrose/ns1.key')),
  ],
  ['agent-syd exists: move it away', ['add', '--agent', 'syd'], () => writeFileSync(join(dir, 'agent-syd'), '')],
  [
    'has a server ns3.gslb.example already',
    ['add', '--server', 'sin=203.0.113.53'],
    () => edit('gslb/gslb.example.zone', /$/, 'ns3 A 203.0.113.9\n'),
  ],
  ['invalid private address "24"', ['add', '--server', 'sin=203.0.113.53/24'], none],
  ['PUBLIC/PRIVATE of one family', ['add', '--server', 'sin=203.0.113.53/fd00::1'], none],
  ['PUBLIC/PRIVATE of one family', ['add', '--server', 'sin=203.0.113.53/0.0.0.0'], none],
  ['PUBLIC/PRIVATE of one family', ['add', '--server', 'sin=203.0.113.53/127.0.0.1'], none],
  ['not a Debian package', ['sync', '--package', 'package.json'], none],
  ['expected a file of at most 512 MiB', ['sync', '--package', '.'], none],
  ['sync.json .unknown phase', ['sync'], () => writeFileSync(join(dir, 'ns1/sync.json'), '{ "phase": "x" }')],
  ['is a trial', ['sync'], () => edit(RECORD, '192.0.2.53', '127.0.0.1')],
  ['is a trial', ['renew'], () => edit(RECORD, '192.0.2.53', '127.0.0.1')],
  ['has no authority that windrose has made', ['renew'], () => rmSync(join(dir, 'operator/ca.crt'))],
  ['has a damaged certificate', ['renew'], () => edit('operator/ca.crt', /\nMII.*/, '')],
  ['invalid server', ['recover', 'ns1;x'], none],
  ['invalid server', ['recover', 'ns1', '--lost', 'ns1'], none],
  ['invalid machine', ['distrust', 'server:sin/N.3'], none],
  ['invalid member', ['distrust', 'ns3'], none],
  ['invalid store', ['distrust', 'server:sin/ns3', '--store', 'rediss://a"b'], none],
  ['cannot find .*fleet.yaml', ['distrust', 'server:sin/ns3'], none],
  ['invalid key', ['trust', 'server:sin/ns3', ...TRUST, '--key', 'x'], none],
  ['invalid hash', ['trust', 'server:sin/ns3', ...TRUST, '--password-hash', 'x on'], none],
])('"%s" refuses %j, and nothing changes', async (message, args, prepare) => {
  await init()
  await prepare()
  const before = readAll()
  const { code, output } = await fleet(...args)
  expect([code > 0, output]).toEqual([true, expect.stringMatching(message)])
  expect(readAll()).toEqual(before)
})

test('behind NAT, each server uses its private address for itself alone, and its files tell both addresses', async () => {
  await init('fra=192.0.2.53/10.0.1.5,fra=2001:db8::53,iad=198.51.100.53')
  expect((await fleet('add', '--server', 'sin=203.0.113.53/10.0.3.5', '--store')).output).not.toMatch(
    // A random key may have these letters too.
    /10\.0\.|\sNAT\b|\slogin/,
  )
  const addressesIn = (path) => [...new Set(read(path).match(/\b(?!127)\d+(\.\d+){3}/g))].sort()
  expect(addressesIn('ns1/windrose/windrose.yaml')).toEqual(['10.0.1.5', '198.51.100.53', '203.0.113.53'])
  expect(addressesIn('ns3/windrose/windrose.yaml')).toEqual(['10.0.3.5', '192.0.2.53', '198.51.100.53'])
  expect(addressesIn('ns3/redis/redis-windrose.conf')).toEqual(['10.0.3.5'])
  expect(read('gslb/gslb.example.zone') + read('agent-sin/windrose-agent')).not.toContain('10.0.')
  const recorded = read(RECORD)
  forgetRecord()
  await fleet('remove', 'agent-sin')
  expect(read(RECORD)).toBe(recorded.replace('[sin]', '[]'))
})

test('a fleet has at most 13 servers', async () => {
  await init(Array.from({ length: 13 }, (_, i) => `192.0.2.${i + 20}`).join())
  expect(await fleet('add', '--server', 'sin=203.0.113.53')).toMatchObject({
    code: 1,
    output: expect.stringContaining('13 servers'),
  })
})

test('a machine keeps the key that it knows, and says when its store did not take a change', async () => {
  await init('fra=127.33.0.53:5331,iad=127.34.0.53:5331')
  const trust = (member, name) => windrose('fleet', 'trust', member, ...TRUST, '--dir', join(dir, name))
  expect(await trust('server:fra/ns1', 'ns2')).toMatchObject({
    code: 1,
    output: expect.stringContaining('another key'),
  })
  expect(await windrose('fleet', 'distrust', 'server:iad/ns1', '--dir', join(dir, 'ns2'))).toMatchObject({
    code: 1,
    output: expect.stringContaining('has server:fra/ns1'),
  })
  expect(await trust('server:sin/ns3', 'ns2')).toMatchObject({
    code: 3,
    output: expect.stringContaining('Its file has it'),
  })
  expect(read('ns2/redis/redis-windrose.conf')).toContain('user windrose-ns3')
})

test('the steps of a trial add a server to running stores, and remove it again', async () => {
  const follow = async (steps) => {
    for (const [, program, words] of steps.matchAll(/^ +(redis-server|windrose(?= serve)|for(?= machine)) (.*)/gm)) {
      if (program !== 'for') {
        started.push(new Running(program === 'windrose' ? WINDROSE : program, words.split(' '), { cwd: dir }))
        continue
      }
      const script = `PATH="${dirname(process.execPath)}:$PATH"; windrose() { "${WINDROSE}" "$@" || exit; }; for ${words}`
      const loop = new Running('bash', ['-c', script], { cwd: dir })
      expect([await loop.closed, loop.output]).toEqual([0, expect.stringMatching(/(the store at .*){2}/s)])
    }
  }
  const untilUp = (address, count) =>
    eventually(
      async () => (await fetchApi(`http://${address}:8053/api/v1/status`).catch(() => undefined))?.json(),
      (status) => status?.stores.filter(({ up }) => up).length === count,
    )
  await init('fra=127.33.0.53:5331,iad=127.34.0.53:5331')
  await follow(read('NEXT-STEPS.txt'))
  await untilUp('127.33.0.53', 2)
  await follow((await fleet('add', '--server', 'sin=127.35.0.53:5331')).output)
  await untilUp('127.35.0.53', 2)
  await follow((await fleet('remove', 'ns3')).output)
  await untilUp('127.35.0.53', 0)
})
