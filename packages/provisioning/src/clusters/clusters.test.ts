import { X509Certificate } from 'node:crypto'
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { PassThrough } from 'node:stream'
import { text } from 'node:stream/consumers'
import { CommandFailure, withSurroundings } from '@windrose/terminal'
import fc from 'fast-check'
import { parse } from 'yaml'
import { readCertificates } from '../folder/authorities.ts'
import { withFolderTokens } from '../folder/derived/folder-tokens.ts'
import { formatTokenList } from '../folder/derived/token-list.ts'
import { readClusters } from '../init/init-clusters.ts'
import { init } from '../init/init-verb.ts'
import { addMachine } from '../members/add-verb.ts'
import { removeMachine } from '../members/remove-verb.ts'
import { renew } from '../members/renew-verb.ts'
import { sync } from '../sync/sync-verb.ts'
import { parseSecret } from './secret-file.ts'
import { readValues } from './values-file.ts'

const ANSWERS = {
  kubernetes: true,
  zone: 'gslb.example.com',
  servers: ['fra=192.0.2.53,iad=198.51.100.53'],
  notify: 'slack=https://hooks.example.com/secret',
  image: 'registry.example.com:5000/windrose:1.10',
}

const quietly = (verb) =>
  withSurroundings({ stdout: new PassThrough().resume(), stderr: new PassThrough().resume() }, verb)

let dir: string
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'windrose-clusters-'))
  await quietly(() => init({ ...ANSWERS, dir }))
})
afterEach(() => rmSync(dir, { recursive: true }))

const read = (path) => readFileSync(join(dir, path), 'utf8')
const edit = (path, from, to) => writeFileSync(join(dir, path), read(path).replace(from, to))
const valuesOf = (site) => parse(read(`${site}/values.yaml`), { version: '1.1' })
const ownFileOf = (site) => parse(valuesOf(site).configuration)
const storesOf = (site) => ownFileOf(site).health.stores.map(({ url }) => url)
const secretOf = (site) =>
  Object.fromEntries(
    Object.entries(parseSecret(read(`${site}/secret.yaml`))).map(([name, bytes]) => [name, `${bytes}`]),
  )
const synced = (more = {}) => quietly(() => sync({ dir, ...more }))
const add = (more) => quietly(() => addMachine({ dir, ...more }))
const everything = () =>
  readdirSync(dir, { recursive: true, withFileTypes: true }).flatMap((entry) =>
    entry.isFile() ? [[entry.name, readFileSync(join(entry.parentPath, entry.name), 'utf8')]] : [],
  )

async function warningsOfSync() {
  const stderr = new PassThrough()
  await withSurroundings({ stdout: new PassThrough().resume(), stderr }, () => sync({ dir }))
  return text(stderr.end())
}

function put(path, content) {
  mkdirSync(dirname(join(dir, path)), { recursive: true })
  writeFileSync(join(dir, path), content)
}

test("each cluster has its own keys, the others' public ones, and values without any secret", () => {
  const fra = secretOf('fra')
  const iad = secretOf('iad')
  const own = ['fleet.key', 'redis.password', 'token', 'api.key', 'store.key']
  for (const name of own) expect(fra[name]).not.toBe(iad[name])
  for (const name of ['fleet.yaml', 'tokens.yaml', 'redis.conf', 'ca.crt']) expect(fra[name]).toBe(iad[name])
  for (const name of [...own, 'notify.url']) expect(read('fra/values.yaml')).not.toContain(fra[name].trim())
  expect(Object.keys(parse(fra['fleet.yaml']).servers)).toEqual(['fra/*', 'iad/*'])
  expect(fra['tokens.yaml']).toMatch(/controller-iad.*register.*iad/s)
  expect(storesOf('fra')).toEqual(['rediss://gslb-windrose-store:6380', 'rediss://198.51.100.53:6380'])
  expect(valuesOf('iad')).toMatchObject({
    image: { repository: 'registry.example.com:5000/windrose', tag: '1.10' },
    resources: { requests: { cpu: '250m' } },
    zones: { 'gslb.yaml': read('gslb/gslb.yaml') },
  })
  expect(ownFileOf('iad')).toMatchObject({ notify: [{ url_file: 'notify.url' }] })
  expect(parse(read('gslb/gslb.yaml'))).toMatchObject({
    checks: { app: { type: 'https', expect: { status: '200-499' }, tls: { verify: 'off' } } },
    zones: { 'gslb.example.com': { templates: { '*': 'nearest', '*.failover': 'failover' } } },
  })
  expect(read('.gitignore')).toContain('/*/secret.yaml')
})

test('sync changes nothing in a new folder, carries later edits to all clusters, and keeps what is their own', async () => {
  const before = everything()
  await synced()
  expect(everything()).toEqual(before)
  const { checksum } = valuesOf('fra').fleet
  edit('fra/values.yaml', 'replicas: 2', 'replicas: 3 # ours')
  edit('fra/values.yaml', '  control:', '  server: { udp_threads: 2 }\n  control:')
  appendFileSync(join(dir, 'gslb/gslb.example.com.zone'), '  ; indented\r\nnew IN TXT "ü # x"\r\n')
  put('shared/receivers.yaml', 'notify: [{ url_file: notify.url, format: json }]')
  const tokens = [{ name: 'ci', role: 'read', sha256: 'c'.repeat(64) }]
  withFolderTokens(dir, (file) => writeFileSync(file, formatTokenList({ tokens, revoked: [] })))
  const edited = everything()
  await synced({ dryRun: true })
  expect(everything()).toEqual(edited)
  await synced()
  for (const site of ['fra', 'iad']) {
    expect(valuesOf(site).zones['gslb.example.com.zone']).toContain('  ; indented\nnew IN TXT "ü # x"\n')
    expect(ownFileOf(site).notify).toEqual([{ url_file: 'notify.url', format: 'json' }])
    expect(secretOf(site)['tokens.yaml']).toContain('c'.repeat(64))
  }
  expect(read('fra/values.yaml')).toMatch(/replicas: 3 # ours.*udp_threads: 2/s)
  expect(valuesOf('fra').fleet.checksum).not.toBe(checksum)
})

test('a store that gets another address gets a certificate for it, and the others follow', async () => {
  edit('fra/values.yaml', /(?<=^store:.*)192\.0\.2\.53/m, '192.0.2.54')
  await synced()
  expect(storesOf('iad')).toContain('rediss://192.0.2.54:6380')
  expect(new X509Certificate(secretOf('fra')['store.crt']).checkIP('192.0.2.54')).toBeDefined()
})

const NO_BALANCER_ADDRESS = /(?<=^store:.*), service: .*(?= })/m
const setStoreAddress = (address) =>
  edit('operator/clusters.yaml', 'store: true', `store: true, store_address: ${address}`)

test.each(['', ', service: { loadBalancerIP: "" }', ', service: { loadBalancerIP: null }', ', service: null'])(
  'a store with the values "%s" has the address in clusters.yaml, and keeps it when the fleet grows',
  async (service) => {
    edit('fra/values.yaml', NO_BALANCER_ADDRESS, service)
    setStoreAddress('192.0.2.54')
    await add({ agent: 'syd' })
    expect(await warningsOfSync()).not.toContain('store_address')
    expect(storesOf('iad')).toContain('rediss://192.0.2.54:6380')
    expect(read('agent-syd/windrose-agent')).toContain('--store rediss://192.0.2.54:6380')
    expect(new X509Certificate(secretOf('fra')['store.crt']).checkIP('192.0.2.54')).toBeDefined()
    expect(valuesOf('fra').store.service?.loadBalancerIP).toBeFalsy()
  },
)

test('a store without any address is taken to share that of the name servers, and sync says so', async () => {
  edit('fra/values.yaml', NO_BALANCER_ADDRESS, '')
  expect(await warningsOfSync()).toMatch(/store of fra .* at 192.0.2.53, .*store_address in operator.clusters.yaml/)
  expect(storesOf('iad')).toContain('rediss://192.0.2.53:6380')
})

test('the address of a store may be in both files, in any spelling', async () => {
  edit('fra/values.yaml', /(?<=^store:.*)192\.0\.2\.53/m, '"2001:DB8:0::54"')
  setStoreAddress('"2001:db8::54"')
  await synced()
  expect(storesOf('iad')).toContain('rediss://[2001:db8::54]:6380')
})

test('sync warns of files that Helm or Argo CD may refuse', async () => {
  put('gslb/large.zone', ';'.repeat(240 * 1024))
  expect(await warningsOfSync()).not.toContain('KiB')
  put('gslb/large.zone', ';'.repeat(250 * 1024))
  expect(await warningsOfSync()).toMatch(/have 25\d KiB. Above 250 KiB, Helm may refuse/)
})

test('a new cluster gets a site, pools and a name server, and only the first three have a store', async () => {
  const { 'fleet.key': key } = secretOf('fra')
  await add({ agent: 'syd' })
  edit('agent-syd/windrose-agent', 'OPTIONS="', 'OPTIONS="--max-running 9 ')
  await add({ server: ['sin=203.0.113.53'] })
  await add({ server: ['no@Oslo=2001:db8::53'] })
  const { services, sites, health } = parse(valuesOf('fra').zones['gslb.yaml'])
  for (const part of [sites, services.nearest.pools, services.failover.pools])
    expect(Object.keys(part)).toEqual(['fra', 'iad', 'sin', 'no'])
  expect(Object.keys(health.vantages)).toEqual(['fra', 'iad', 'syd', 'sin', 'no'])
  expect(valuesOf('iad').zones['gslb.example.com.zone']).toMatch(/ns4\S* 3600 IN AAAA 2001:db8::53/)
  expect(valuesOf('no')).toMatchObject({
    store: { enabled: false },
    controller: { site: 'no' },
    image: { tag: '1.10' },
  })
  expect(storesOf('no')).toEqual(
    ['192.0.2.53', '198.51.100.53', '203.0.113.53'].map((address) => `rediss://${address}:6380`),
  )
  expect(secretOf('fra')['redis.conf'].match(/(?<=^user windrose-)\S+/gm)).toEqual([
    'fra',
    'iad',
    'sin',
    'no',
    'agent-syd',
  ])
  expect(read('agent-syd/windrose/fleet.yaml')).toBe(secretOf('no')['fleet.yaml'])
  expect(read('agent-syd/windrose-agent')).toMatch(/--max-running 9 .*--store rediss:..203.0.113.53:6380"/)
  expect(secretOf('fra')['fleet.key']).toBe(key)
})

test('a renewal replaces the key of the authority in three rounds, in each of which old and new files verify each other', async () => {
  const look = () => ['fra', 'iad'].map(secretOf)
  const verifies = (client, server) =>
    ['api.crt', 'store.crt'].every((name) =>
      readCertificates('', client['ca.crt']).some(({ publicKey }) =>
        new X509Certificate(server[name]).verify(publicKey),
      ),
    )
  const confirm = () => sync({ dir, clientsTrustCa: true })
  const first = look()
  const key = read('operator/ca.key')
  const finish = () => renew({ dir, finish: true })
  for (const begin of [() => renew({ dir }), confirm, finish]) {
    const before = look()
    await quietly(() => sync({ dir, clientsTrustCa: true, dryRun: true }))
    await quietly(begin)
    const after = look()
    expect(after[0].checksum).not.toBe(before[0].checksum)
    for (const client of [...before, ...after])
      for (const server of [...before, ...after]) expect(verifies(client, server)).toBe(true)
    // Only a confirmation begins the next round.
    await quietly(() => sync({ dir }))
    if (begin === confirm) await quietly(confirm)
    else if (begin !== finish) await expect(quietly(finish)).rejects.toThrow('still have their old certificates')
    expect(look()).toEqual(after)
  }
  expect(look().map((client) => verifies(client, first[0]))).toEqual([false, false])
  expect(secretOf('fra')['ca.crt']).toBe(read('operator/ca.crt'))
  expect(read('operator/ca.key')).not.toBe(key)
  expect(readdirSync(join(dir, 'operator')).join()).not.toContain('retiring')
})

test('a renewal needs no old key, changes nothing if the configuration is invalid, and cannot begin twice', async () => {
  rmSync(join(dir, 'operator/ca.key'))
  edit('gslb/gslb.yaml', 'policy: nearest', 'policy: nearst')
  await expect(quietly(() => renew({ dir }))).rejects.toThrow('nothing has changed')
  expect(existsSync(join(dir, 'operator/retiring.crt'))).toBe(false)
  edit('gslb/gslb.yaml', 'policy: nearst', 'policy: nearest')
  await quietly(() => renew({ dir }))
  await expect(quietly(() => renew({ dir }))).rejects.toThrow('a renewal has begun already')
})

test("a controller's token gets the networks in its values, and sync asks for them if a check has a secret", async () => {
  edit('gslb/gslb.yaml', 'type: https', 'type: https, auth: { token: api-token }')
  edit('fra/values.yaml', 'privateCA: true', 'privateCA: true\n  networks: [192.0.2.0/24]')
  expect((await warningsOfSync()).match(/controller\.networks in \w+/g)).toEqual(['controller.networks in iad'])
  const tokens = parse(secretOf('iad')['tokens.yaml'])
  expect([tokens['controller-fra'].networks, tokens['controller-iad'].networks]).toEqual([['192.0.2.0/24'], undefined])
})

test('clusters for a whole domain need its zone file, and keep all its records', async () => {
  const answers = { ...ANSWERS, zone: 'example.com', dir: join(dir, 'whole') }
  await expect(quietly(() => init(answers))).rejects.toThrow('--zone-file')
  expect(existsSync(answers.dir)).toBe(false)
  put('old.zone', '@ 300 MX 10 mail.example.net.\nwww 300 A 192.0.2.80\n')
  await quietly(() => init({ ...answers, zoneFile: join(dir, 'old.zone') }))
  expect(read('whole/gslb/example.com.zone')).toMatch(/MX 10 mail.example.net.*A 192.0.2.80/s)
})

test.each([
  ['a typo', () => edit('gslb/gslb.yaml', 'policy: nearest', 'policy: nearst'), /configuration of fra is not valid/],
  ['a damaged record', () => edit('iad/sync.json', '{', '<'), /cannot read .*sync.json .*restore it, or delete it/],
  ['a record of another form', () => put('iad/sync.json', '[]'), /sync.json \(unknown format\)/],
  [
    'an edit of the copies',
    () => edit('iad/values.yaml', 'policy: nearest', 'policy: all'),
    /"zones" in .* was edited/,
  ],
  ['a lost Secret', () => rmSync(join(dir, 'iad/secret.yaml')), /only copy of the cluster's keys/],
  ["another cluster's Secret", () => put('iad/secret.yaml', read('fra/secret.yaml')), /have the same keys/],
  [
    "another cluster's values",
    () => put('iad/values.yaml', read('fra/values.yaml')),
    /controller.site "fra": expected iad/,
  ],
  ['a damaged key', () => edit('iad/secret.yaml', /(?<="fleet.key": ").*(?=")/, 'AAAA'), /is not a private key/],
  ['values that are not YAML', () => put('iad/values.yaml', 'a: ['), /values.yaml: .*Correct it first/],
  ['values without the store', () => edit('iad/values.yaml', /^store:.*/m, ''), /invalid store/],
  ['two addresses of a store', () => setStoreAddress('192.0.2.54'), /store of fra has two addresses: .*54.*53/],
  [
    'two stores at one address',
    () => edit('iad/values.yaml', /(?<=^store:.*)198\.51\.100\.53/m, '192.0.2.53'),
    /stores of fra and iad both have the address 192.0.2.53/,
  ],
  ...['store.example.com', '192.0.2.54:6380', '[192.0.2.53]', '"fe80::1%eth0"', '""'].map((value) => [
    `the store_address ${value}`,
    () => setStoreAddress(value),
    /clusters.yaml: invalid store_address .*expected one IP address/,
  ]),
  [
    'a host name as loadBalancerIP',
    () => edit('fra/values.yaml', /(?<=^store:.*)192\.0\.2\.53/m, 'store.example.com'),
    /invalid store.service.loadBalancerIP: expected an IP address, or ""/,
  ],
  [
    'an address as a network',
    () => edit('iad/values.yaml', 'privateCA: true', 'networks: [192.0.2.1/24]'),
    /invalid controller.networks/,
  ],
  ['very large values', () => put('iad/values.yaml', '#'.repeat(5_000_000)), /more than 4000 KiB/],
  ['a folder in gslb/', () => put('gslb/more/a.zone', ''), /Kubernetes allows no folders/],
  ['a name that the pods have', () => put('shared/token', 'x'), /another file of this name/],
  ['a name in both folders', () => put('gslb/notify.url', 'x'), /another file of this name/],
  ['a binary file in gslb/', () => put('gslb/geo.mmdb', Buffer.from([255, 0, 200, 1])), /only hold text/],
  ['too much in gslb/', () => put('gslb/large.zone', ';'.repeat(1_030_000)), /more than 1000 KiB/],
  ['too much in shared/', () => put('shared/large', 'x'.repeat(200_000)), /more than 250 KiB/],
  ['lost tokens', () => rmSync(join(dir, 'shared/tokens.yaml')), /tokens.yaml is missing/],
  ['lost receivers', () => put('shared/receivers.yaml', ''), /receivers.yaml is missing or empty/],
  ['a list without a store', () => edit('operator/clusters.yaml', /true/g, 'false'), /a server with a store/],
])('sync and add refuse %s, and change nothing', async (_, damage, message) => {
  damage()
  const before = everything()
  await expect(synced()).rejects.toThrow(message)
  await expect(add({ server: ['sin=203.0.113.53'] })).rejects.toThrow(CommandFailure)
  expect(everything()).toEqual(before)
})

test.each([
  [{ server: ['fra=192.0.2.54'] }, /fra exists/],
  [{ server: ['sin=192.0.2.53'] }, /fra has the address/],
  [{ server: ['sin=192.0.2.1,syd=192.0.2.2'] }, /one cluster at a time/],
])('add refuses %j', async (input, message) => {
  await expect(add(input)).rejects.toThrow(message)
})

test('add refuses more clusters than a zone should have name servers', async () => {
  const more = Array.from(
    { length: 11 },
    (_, i) => `  x${i}: { vantage: x${i}, addresses: [10.0.0.${i}:53], store: false }\n`,
  )
  edit('operator/clusters.yaml', 'agents:', `${more.join('')}agents:`)
  await expect(add({ server: ['sin=203.0.113.53'] })).rejects.toThrow('13 clusters, which is the limit')
})

test('the verbs for machines say how to remove a cluster', async () => {
  await expect(async () => removeMachine({ dir, machine: 'fra' })).rejects.toThrow(
    'delete it from operator/clusters.yaml',
  )
})

test.each([
  [{ servers: undefined }, /needs --zone and --servers/],
  [{ kubernetes: false }, /--image needs --kubernetes/],
  [{ image: 'a b' }, /invalid image/],
  [{ servers: ['192.0.2.53'] }, /invalid cluster/],
  [{ servers: ['fra=192.0.2.53/10.0.0.5'] }, /invalid cluster/],
  [{ servers: ['fra=127.0.0.1'] }, /invalid cluster/],
  [{ servers: ['fra=192.0.2.53,fra=192.0.2.54'] }, /a site of its own/],
  [{ servers: ['shared@Oslo=192.0.2.53'] }, /reserved/],
])('init refuses %j', async (answers, message) => {
  await expect(init({ ...ANSWERS, ...answers, dir: join(dir, 'new') })).rejects.toThrow(message)
  expect(existsSync(join(dir, 'new'))).toBe(false)
})

test.each([
  ['http://any.example:8080/healthz', { app: { type: 'http', port: 8080, path: '/healthz', redirects: 'on' } }],
  ['none', undefined],
])('with --check %s, the checks are %j', async (check, checks) => {
  await quietly(() => init({ ...ANSWERS, check, servers: ['dc1@50.11,8.68=192.0.2.53'], dir: join(dir, 'new') }))
  expect(parse(read('new/gslb/gslb.yaml')).checks).toEqual(checks)
})

test('a damaged Secret, file of values or list of clusters is read or refused, and never crashes the command', async () => {
  const readers = [
    [read('fra/secret.yaml'), parseSecret],
    [read('fra/values.yaml'), (text) => readValues('file', text)],
    ['fra=192.0.2.53,dc1@50.1,8.6=2001:db8::53', (text) => readClusters([text])],
  ]
  await fc.assert(
    fc.property(
      fc.constantFrom(...readers),
      fc.nat(),
      fc.nat(20),
      fc.string(),
      ([text, reader], place, length, inserted) => {
        const at = place % text.length
        try {
          reader(text.slice(0, at) + inserted + text.slice(at + length))
        } catch (error) {
          expect(error).toBeInstanceOf(CommandFailure)
        }
      },
    ),
  )
})
