import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { keyFile } from '../../packages/sources/src/testing/update-messages.ts'
import { ROOT } from '../source-files.ts'
import { addresses, type Dug, dig } from '../support/dig.ts'
import { TestFleet } from '../support/fleet.ts'
import { eventually, Running } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'

/** OpenTofu and the provider hashicorp/dns run the example of the manual against two servers. */
const EXAMPLE = /```hcl file=main\.tf\n(.*?)```/s.exec(
  readFileSync(join(ROOT, 'docs/how-to/dns-update.md'), 'utf8'),
)![1]!
/** Where conda-forge puts providers. With another tofu, name a folder that `tofu providers mirror` has filled. */
const PLUGINS =
  process.env['TOFU_PLUGINS'] ?? join(execFileSync('which', ['tofu'], { encoding: 'utf8' }).trim(), '../../plugins')
const SECRET = btoa('secret of fra')

let fleet: TestFleet
const servers: TestServer[] = []

beforeAll(async () => {
  fleet = await TestFleet.start({ servers: ['fra', 'iad'] })
  for (const vantage of ['fra', 'iad']) {
    const configuration = `${fleet.health(vantage)}
sites: { fra: {}, iad: {} }
server: { resolvers: ["127.0.0.1:1"] }
sources: { grace: 0s }
services:
  web: { policy: failover, pools: { iad: [198.51.100.10], fra: [] } }
  app: { policy: failover, pools: { fra: [] } }
zones:
  gslb.example.com:
    records: zone
    steer: { www: web }
    templates: { "*.apps": app }
    updates: [{ tsig: fra.key, site: fra, names: [www], templates: ["*.apps"] }]
`
    const zone = '$TTL 60\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n@ NS ns1\nns1 A 127.0.0.1\n'
    servers.push(await startServer({ 'windrose.yaml': configuration, zone, 'fra.key': keyFile('fra') }))
  }
})

afterAll(async () => {
  await Promise.all(servers.map((server) => server.stop()))
  await fleet.stop()
})

function want(wanted: string[], more = '') {
  const text = EXAMPLE.replace('ns1.gslb.example.com', '127.0.0.1')
  servers[0].write('tofu/main.tf', text.replace(/addresses = .*/, `addresses = ${JSON.stringify(wanted)}\n${more}`))
}

async function tofu({ port }: TestServer, ...args: string[]) {
  const env = { CHECKPOINT_DISABLE: '1', DNS_UPDATE_PORT: `${port}`, TF_VAR_key_secret: SECRET }
  const running = new Running('tofu', args, { cwd: join(servers[0].folder, 'tofu'), env })
  if ((await running.closed) !== 0) throw new Error(running.output)
  return running.output
}

const untilRead = ({ port }: TestServer, wanted: string[]) =>
  eventually(
    () => dig('127.0.0.1', port, '-y', `hmac-sha256:fra:${SECRET}`, 'www.gslb.example.com'),
    (dug) => dug.status === 'NOERROR' && addresses(dug).join() === wanted.toSorted().join(),
  )

test('Terraform creates, changes, imports and destroys endpoints, and any server then gives it an empty plan', async () => {
  const [first, other] = servers
  await untilRead(first, [])
  want(['192.0.2.12'], 'ttl = 120')
  await tofu(first, 'init', `-plugin-dir=${PLUGINS}`)
  await tofu(first, 'apply', '-auto-approve')
  await untilRead(other, ['192.0.2.12'])
  expect(await tofu(other, 'plan')).toContain('No changes')

  const many = Array.from({ length: 100 }, (_, i) => `192.0.2.${100 + i}`)
  want(many, 'ttl = 120')
  expect(await tofu(first, 'apply', '-auto-approve')).toContain('0 added, 1 changed, 0 destroyed')
  expect((await first.verb('endpoint', 'list')).output.match(/192\.0\.2\.\d+/g)).toEqual(many)
  await first.halt('SIGKILL')
  await first.start()
  await untilRead(first, many)
  await tofu(first, 'state', 'rm', 'dns_a_record_set.www')
  await tofu(first, 'import', 'dns_a_record_set.www', 'www.gslb.example.com.')
  expect(await tofu(first, 'plan')).toContain('No changes')

  await untilRead(other, many)
  want(['192.0.2.13'])
  await tofu(other, 'apply', '-auto-approve')
  expect(await tofu(other, 'plan')).toContain('No changes')
  await tofu(other, 'destroy', '-auto-approve')
  await untilRead(first, [])
})

test('Terraform creates hosts of a template on all servers, changes their TTL, and removes them', async () => {
  const [first, other] = servers
  const wantHosts = (ttl: number) => {
    want([`192.0.2.1\${count.index}`], `count = 3\nttl = ${ttl}`)
    const file = join(first.folder, 'tofu/main.tf')
    first.write('tofu/main.tf', readFileSync(file, 'utf8').replace('= "www"', `= "h\${count.index}.apps"`))
  }
  const untilAll = async (isRight: (dug: Dug, host: number) => boolean) => {
    for (const { port } of servers)
      for (const host of [0, 1, 2])
        await eventually(
          () => dig('127.0.0.1', port, `h${host}.apps.gslb.example.com`),
          (dug) => isRight(dug, host),
        )
  }
  wantHosts(60)
  await tofu(first, 'init', `-plugin-dir=${PLUGINS}`)
  expect(await tofu(first, 'apply', '-auto-approve')).toContain('3 added')
  expect(await tofu(first, 'plan')).toContain('No changes')
  await untilAll((dug, host) => addresses(dug).join() === `192.0.2.1${host}`)
  expect(await tofu(other, 'plan')).toContain('No changes')

  wantHosts(120)
  expect(await tofu(first, 'apply', '-auto-approve')).toContain('3 added, 0 changed, 3 destroyed')
  expect(await tofu(first, 'plan')).toContain('No changes')
  await tofu(first, 'destroy', '-auto-approve')
  await untilAll(({ status }) => status === 'NXDOMAIN')
})
