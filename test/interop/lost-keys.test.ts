import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { dig } from '../support/dig.ts'
import { eventually, Running, windrose } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'

/** Name servers ask each other on port 53. */
const PARENT = '127.0.54.1'
const RESOLVER = '127.0.54.2'
const NS1 = '127.0.54.3'
const NS2 = '127.0.54.4'
const SOA = '$TTL 60\n@ SOA ns1 host 1 1h 15m 1w 30\n'
const HOSTS = `@ NS ns1\n@ NS ns2\nns1 A ${NS1}\nns2 A ${NS2}\n`
const folder = mkdtempSync(join(tmpdir(), 'windrose-lost-keys-'))
const servers: TestServer[] = []
let unbound: Running | undefined

afterAll(async () => {
  await unbound?.stop()
  for (const server of servers) await server.stop()
  rmSync(folder, { recursive: true })
})

async function serve(address: string, configuration: string, zone: string): Promise<TestServer> {
  const files = { 'windrose.yaml': configuration, zone }
  servers.push(await startServer(files, { listen: () => [`${address}:53`] }))
  return servers.at(-1)!
}

/** Starts a validating resolver with an empty cache. */
async function restartUnbound(ds: string): Promise<void> {
  await unbound?.stop()
  const settings = `server:
  directory: "${folder}"
  chroot: ""
  username: ""
  pidfile: "${folder}/unbound.pid"
  use-syslog: no
  interface: ${RESOLVER}@53
  do-not-query-localhost: no
  do-ip6: no
  trust-anchor: "${ds}"
remote-control:
  control-enable: no
stub-zone:
  name: "."
  stub-addr: ${PARENT}
stub-zone:
  name: "example."
  stub-addr: ${PARENT}
`
  writeFileSync(join(folder, 'unbound.conf'), settings)
  unbound = new Running('unbound', ['-d', '-c', join(folder, 'unbound.conf')])
  await untilStatus(RESOLVER, 'NOERROR', 'ns1.example')
}

function untilStatus(address: string, status: string, name = 'www.shop.example') {
  return eventually(
    () => dig(address, 53, name, 'A', '+recurse'),
    (reply) => reply.status === status,
  )
}

test('unbound passes over a server that has lost its keys, which answers again when no other server has them', async () => {
  const keysAt = (address: string) => join(folder, address)
  await windrose('keys', 'dnssec', 'generate', 'shop.example', '--dir', keysAt('made'))
  const { output } = await windrose('keys', 'dnssec', 'ds', 'shop.example', '--dir', keysAt('made'))
  const ds = `shop.example. ${/IN DS .*/.exec(output)![0]}`
  const delegation = `${SOA}@ NS ns1\nns1 A ${PARENT}\n$ORIGIN shop.example.\n${HOSTS}${ds}\n`
  await serve(PARENT, 'zones: { example: { records: zone } }\n', delegation)
  await restartUnbound(ds)
  const serveSigned = async (address: string) => {
    cpSync(keysAt('made'), keysAt(address), { recursive: true })
    const configuration = `server: { resolvers: [${RESOLVER}], check_delegation: off, check_ds: 5m }
zones: { shop.example: { records: zone, dnssec: { keys: ${keysAt(address)} } } }
`
    return serve(address, configuration, `${SOA}${HOSTS}www A 192.0.2.1\n* A 192.0.2.2\n`)
  }
  const ns1 = await serveSigned(NS1)
  const ns2 = await serveSigned(NS2)
  const loseKeys = async (server: TestServer, address: string) => {
    await eventually(async () => existsSync(join(server.folder, 'state/chains.json')), Boolean)
    await server.halt()
    rmSync(keysAt(address), { recursive: true })
    mkdirSync(keysAt(address))
    await server.start()
  }

  await loseKeys(ns1, NS1)
  await untilStatus(NS1, 'SERVFAIL')
  // A new resolver picks its first server at random.
  for (let round = 0; round < 5; round++) {
    await restartUnbound(ds)
    for (let i = 0; i < 4; i++) {
      const { status, flags } = await dig(RESOLVER, 53, `host${i}.shop.example`, 'A', '+recurse', '+dnssec')
      expect([status, flags]).toEqual(['NOERROR', expect.arrayContaining(['ad'])])
    }
  }

  await loseKeys(ns2, NS2)
  for (const address of [NS1, NS2]) await untilStatus(address, 'NOERROR')

  cpSync(keysAt('made'), keysAt(NS1), { recursive: true })
  expect(await ns1.reload()).toBe(200)
  await untilStatus(NS2, 'SERVFAIL')
  expect((await dig(NS1, 53, 'www.shop.example', 'A', '+dnssec')).answer).toHaveLength(2)
}, 180_000)
