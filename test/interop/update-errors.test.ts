import { join } from 'node:path'
import { keyFile } from '../../packages/sources/src/testing/update-messages.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { dig } from '../support/dig.ts'
import { eventually, Running } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'

/** nsupdate sends the same messages to windrose and to BIND. In them, `~` stands for the zone. */
const ZONE = '$TTL 60\n@ SOA ns1 h 1 3600 900 604800 30\n@ NS ns1\nns1 A 127.0.0.1\na.b TXT text\n*.any TXT text\n'
const CONFIGURATION = `
sites: { fra: {} }
health: { control: [] }
services: { web: { policy: failover, pools: { fra: [] } } }
zones: { gslb.example: { records: zone, steer: { www: web }, updates: [{ tsig: fra.key, site: fra }] } }
`
const tsigArgument = (algorithm = 'hmac-sha256', secret = 'secret of fra') => `${algorithm}:fra:${btoa(secret)}`
let server: TestServer
let bind: Running
let bindPort: number

beforeAll(async () => {
  server = await startServer({
    'windrose.yaml': CONFIGURATION,
    zone: ZONE,
    'bind/zone': ZONE,
    'fra.key': keyFile('fra'),
  })
  bindPort = await freePort()
  server.write(
    'named.conf',
    `options { directory "${server.folder}/bind"; pid-file none; session-keyfile none; listen-on port ${bindPort} { 127.0.0.1; };
      listen-on-v6 { none; }; recursion no; dnssec-validation no; notify no; };
    controls { };
    ${keyFile('fra')}
    zone "gslb.example" { type primary; file "zone"; allow-update { key fra; }; };`,
  )
  bind = new Running('named', ['-g', '-n', '1', '-c', join(server.folder, 'named.conf')])
  await eventually(
    () => bind.output,
    (output) => / running$/m.test(output),
  )
})

afterAll(async () => {
  await bind.stop()
  await server.stop()
})

/** What nsupdate prints, and what the key reads back afterwards. */
async function update(port: number, lines: string, key: string) {
  server.write(
    'lines',
    `server 127.0.0.1 ${port};zone ~;${lines};send;`.replaceAll(';', '\n').replaceAll('~', 'gslb.example.'),
  )
  const nsupdate = new Running('nsupdate', ['-v', '-y', key, 'lines'], { cwd: server.folder })
  await nsupdate.closed
  const { answer } = await dig('127.0.0.1', port, '-y', tsigArgument(), 'www.gslb.example')
  return { printed: nsupdate.output || 'NOERROR', records: answer.toSorted() }
}

test.each([
  ['delete www.~ CNAME;delete www.~ TXT;add www.~ 300 A 192.0.2.1', 'NOERROR'],
  ['add www.~ 30 A 192.0.2.2;add www.~ 900 A 192.0.2.3;add www.~ 5 AAAA 2001:db8::1', 'NOERROR'],
  ['add www.~ 0 A 192.0.2.2', 'NOERROR'],
  ['delete none.~;delete b.~;delete a.b.~ TXT other;delete www.~ A 192.0.2.1', 'NOERROR'],
  ['yxdomain ns1.~;yxrrset ~ SOA;yxrrset ~ NS ns1.~;nxdomain b.~;nxdomain x.any.~;nxrrset www.~ CNAME', 'NOERROR'],
  ['yxdomain none.~;delete www.~', 'NXDOMAIN'],
  ['nxdomain ns1.~', 'YXDOMAIN'],
  ['nxrrset ns1.~ A', 'YXRRSET'],
  ['yxrrset ns1.~ AAAA', 'NXRRSET'],
  ['yxrrset ns1.~ A 192.0.2.9', 'NXRRSET'],
  ['delete www.other.example. A', 'NOTZONE'],
  ['zone other.example.;delete www.~ A', 'NOTAUTH'],
])('%j has the same result as in BIND: %s', async (lines, rcode) => {
  const ours = await update(server.port, lines, tsigArgument())
  expect(ours).toEqual(await update(bindPort, lines, tsigArgument()))
  expect(ours.printed).toContain(rcode)
})

test.each([
  ['BADTRUNC', tsigArgument('hmac-sha256-128')],
  ['BADSIG', tsigArgument('hmac-sha256-128', 'another secret')],
])('a truncated signature gets %s, as from BIND', async (error, key) => {
  const ours = await update(server.port, 'delete www.~', key)
  expect(ours).toEqual(await update(bindPort, 'delete www.~', key))
  expect(ours.printed).toContain(error)
})

test('a signature of less than half its length gets FORMERR, as from BIND', async () => {
  for (const port of [server.port, bindPort])
    expect((await update(port, 'delete www.~', tsigArgument('hmac-sha256-80'))).printed).toContain(
      'update failed: FORMERR',
    )
})
