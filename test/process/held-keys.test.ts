import { chmodSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { ALGORITHMS, CHAINS_FILE, dsRdata, makeZoneKey, serializeChains, toKeyFileTexts } from '@windrose/dnssec'
import { readName } from '../../packages/dns/src/index.ts'
import { realMachine, StateFile } from '../../packages/system/src/index.ts'
import { addresses, dig } from '../support/dig.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'

const apex = readName('gslb.example.')
const KEY = makeZoneKey(apex, ALGORITHMS.ecdsa, { Publish: 1, Activate: 1 })
const ZONE = '$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n'
// Nothing listens at the resolver's port, so the parent is never asked.
const configWith = (more) =>
  `server: { check_ds: 5m, resolvers: ["127.0.0.1:1"] }\nzones: { gslb.example: { records: z.zone${more} } }\n`

let server: TestServer

beforeEach(async () => {
  server = await startServer({ 'windrose.yaml': configWith(''), 'z.zone': ZONE })
  await server.halt()
  const folder = join(server.folder, 'keys')
  const { publicText, privateText } = toKeyFileTexts(KEY)
  server.write(`keys/${KEY.name}.key`, publicText)
  server.write(`keys/${KEY.name}.private`, privateText)
  chmodSync(join(folder, `${KEY.name}.private`), 0o600)
  const chains = new Map([['gslb.example.', { ds: [dsRdata(apex, KEY)], folder, until: Number.POSITIVE_INFINITY }]])
  const file = new StateFile(realMachine.disk, join(server.folder, 'state', CHAINS_FILE))
  await file.save(() => ({ zones: serializeChains(chains) }))
})
afterEach(() => server.stop())

test('a server whose own file has lost "dnssec" starts with the key that the DS record names', async () => {
  await server.start()
  const { text } = await dig('127.0.0.1', server.port, 'gslb.example', 'DNSKEY', '+dnssec')
  expect(text).toMatch(new RegExp(`RRSIG.* ${KEY.tag} `))
  expect((await server.verb('status')).output).toContain('gslb.example. is still signed with its former key')
})

test('a server whose key is gone answers, and has the problem that pages', async () => {
  server.write('windrose.yaml', configWith(', dnssec: { keys: keys }'))
  rmSync(join(server.folder, 'keys'), { recursive: true })
  await server.start()
  expect(addresses(await dig('127.0.0.1', server.port, 'ns1.gslb.example'))).toEqual(['127.0.0.1'])
  expect((await statusOf(server)).problems.map(({ kind }) => kind)).toContain('zone_unresolvable')
})
