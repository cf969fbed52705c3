import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { realMachine, type StoreAccess } from '@windrose/system'
import type { Store } from '../store.ts'
import { freePort } from '../testing/free-port.ts'
import { PRIMARY_ARGS, RedisSentinel } from '../testing/redis-sentinel.ts'
import { RedisServer } from '../testing/redis-server.ts'
import { until } from '../testing/until.ts'
import { openRedis } from './open-redis.ts'

const AMS = 'server:ams/ns1'
const toStop: { stop(): Promise<void> }[] = []
const stores: Store[] = []
let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-store-'))
})
afterEach(async () => {
  await Promise.all(stores.splice(0).map((store) => store.close()))
  await Promise.all(toStop.splice(0).map((running) => running.stop()))
  rmSync(folder, { recursive: true })
})

async function start(...args: string[]): Promise<RedisServer> {
  const redis = await RedisServer.start(args)
  toStop.push(redis)
  return redis
}

function open(access: StoreAccess): Store {
  const store = openRedis(realMachine, access, { namespace: 'test', name: 'ns1' })
  stores.push(store)
  return store
}

/** Two clients that are opened like this exchange entries and hints. A write does not pass an earlier read. */
async function passes(access: StoreAccess): Promise<void> {
  const a = open(access)
  const b = open(access)
  await until(() => a.link.up && b.link.up)
  const received: string[] = []
  b.listen((key) => received.push(key))
  await a.write([
    [`${AMS}:checks`, Buffer.from('checks')],
    [AMS, Buffer.from('beat')],
  ])
  expect(await b.read([AMS], 100)).toEqual([Uint8Array.from(Buffer.from('beat'))])
  const [former] = await Promise.all([a.read([AMS], 100), a.write([[AMS, Buffer.from('next')]])])
  expect(former).toEqual([Uint8Array.from(Buffer.from('beat'))])
  expect([...(await b.list())].sort()).toEqual([AMS, `${AMS}:checks`])
  await until(() => {
    a.hint(AMS)
    return received.length > 0
  })
}

test('a store without the command INFO is used', async () => {
  const { port } = await start('--rename-command', 'INFO', 'HIDDEN')
  await passes({ url: `redis://127.0.0.1:${port}` })
})

test('after a failover, the client uses the new primary that the Sentinels name', async () => {
  const primary = await start(...PRIMARY_ARGS)
  await start('--replicaof', `127.0.0.1 ${primary.port}`)
  const sentinel = await RedisSentinel.start(primary)
  toStop.push(sentinel)
  const access = { url: `redis+sentinel://127.0.0.1:${sentinel.port}/${sentinel.master}` }
  await passes(access)
  await primary.kill()
  await until(async () => (await sentinel.primaryPort()) !== primary.port, 20_000)
  const [store] = stores
  await until(
    () =>
      store!.write([[AMS, Buffer.from('after')]]).then(
        () => true,
        () => false,
      ),
    20_000,
  )
})

test('Sentinels may ask for a password of their own, and a wrong one is named', async () => {
  const primary = await start('--requirepass', 'inner-secret')
  const options = {
    access: ['requirepass watchword', 'sentinel auth-pass mymaster inner-secret'],
    user: { password: 'watchword' },
  }
  const sentinel = await RedisSentinel.start(primary, { ...options, isAlone: true })
  toStop.push(sentinel)
  const url = `redis+sentinel://:inner-secret@127.0.0.1:${sentinel.port}/mymaster`
  const sentinelPasswordFile = join(folder, 'sentinel')
  execFileSync('sh', ['-c', `printf watchword > ${sentinelPasswordFile}`])
  await passes({ url, sentinelPasswordFile })
  const stranger = open({ url })
  await until(() => /NOAUTH/.test(stranger.link.reason))
  expect(JSON.stringify([stranger.link, stranger.label])).not.toMatch(/secret|watchword/)
})

test('all keys are in one slot of a Cluster, and a URL of one node is reported even if that node has the slot', async () => {
  const args = [
    '--cluster-enabled',
    'yes',
    '--cluster-config-file',
    join(folder, 'nodes.conf'),
    '--cluster-announce-ip',
    '127.0.0.1',
    // By default it is 10,000 above the port, where the kernel may have given it to a client.
    '--cluster-port',
    String(await freePort()),
  ]
  const redis = await start(...args)
  const client = redis.client()
  await client.cluster('ADDSLOTSRANGE', 0, 16_383)
  await until(async () => ((await client.cluster('INFO')) as string).includes('cluster_state:ok'))
  await passes({ url: `redis+cluster://127.0.0.1:${redis.port}` })
  const slots = await Promise.all((await client.keys('*')).map((key) => client.cluster('KEYSLOT', key)))
  expect(new Set(slots).size).toBe(1)
  const direct = open({ url: `redis://127.0.0.1:${redis.port}` })
  await until(() => direct.link.reason.includes('use redis+cluster://'))
  expect(stores[0].link.reason).not.toContain('redis+cluster://')
  client.disconnect()
})

test('TLS needs the right authority and name, and a certificate of the client where Redis asks for one', async () => {
  const openssl = (args: string) => execFileSync('openssl', args.split(' '), { cwd: folder, stdio: 'ignore' })
  const newKey = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
  openssl(`req -x509 ${newKey} -days 2 -subj /CN=ca -keyout ca.key -out ca.pem`)
  for (const name of ['server', 'client']) {
    openssl(
      `req ${newKey} -subj /CN=${name} -addext subjectAltName=DNS:redis.test -keyout ${name}.key -out ${name}.csr`,
    )
    openssl(
      `x509 -req -copy_extensions copy -in ${name}.csr -CA ca.pem -CAkey ca.key -CAcreateserial -days 2 -out ${name}.pem`,
    )
  }
  const file = (name: string) => join(folder, name)
  const port = await freePort()
  const certificate = ['--tls-cert-file', file('server.pem'), '--tls-key-file', file('server.key')]
  await start('--tls-port', String(port), ...certificate, '--tls-ca-cert-file', file('ca.pem'))
  const url = `rediss://127.0.0.1:${port}`
  const access = {
    url,
    caFile: file('ca.pem'),
    certFile: file('client.pem'),
    keyFile: file('client.key'),
    serverName: 'redis.test',
  }
  await passes(access)
  for (const [change, reason] of [
    [{ caFile: undefined }, /--ca-file/],
    [{ serverName: 'other' }, /--server-name/],
    [{ certFile: undefined, keyFile: undefined }, /certificate required|--cert-file|closed|ECONNRESET/],
    [{ caFile: file('missing.pem') }, /missing\.pem/],
  ] as const) {
    const store = open({ ...access, ...change })
    await until(() => reason.test(store.link.reason))
    expect(store.link.up).toBe(false)
  }
})
