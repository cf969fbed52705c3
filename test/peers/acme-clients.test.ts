import { X509Certificate } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { keyFile } from '../../packages/sources/src/testing/update-messages.ts'
import { ROOT } from '../source-files.ts'
import { eventually, Running, WINDROSE } from '../support/processes.ts'

/**
 * Real clients against windrose and Pebble, the test authority of Let's Encrypt. All run in a network namespace that has only
 * loopback, where windrose has port 53 and is the system's resolver.
 */
const folder = mkdtempSync(join(tmpdir(), 'windrose-acme-'))
const SECRET = btoa('secret of acme')
const DIRECTORY = 'https://127.0.0.1:14000/dir'
const FILES = {
  'windrose.yaml': `
listen: 127.0.0.1:53
state_dir: state
geo: { databases: [${join(ROOT, 'geo-data/test.mmdb')}] }
health: { control: [] }
server: { resolvers: [127.0.0.1] }
sites: { fra: {} }
services: { web: { policy: failover, pools: { fra: [] } } }
zones:
  gslb.example.com:
    records: zone
    dnssec: { keys: keys }
    steer: { "@": web, www: web, "*.app": web }
    acme: [www, app]
    updates: [{ tsig: fra.key, site: fra }, { tsig: acme.key, acme: on }]
`,
  zone: '$TTL 60\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n@ NS ns1\nns1 A 127.0.0.1\n',
  'fra.key': keyFile('fra'),
  'acme.key': keyFile('acme'),
  'resolv.conf': 'nameserver 127.0.0.1\n',
  'add.txt': 'update add www.gslb.example.com 60 A 192.0.2.12\nsend\n',
  'rfc2136.ini': Object.entries({ server: '127.0.0.1', name: 'acme', secret: SECRET, algorithm: 'HMAC-SHA256' })
    .map(([key, value]) => `dns_rfc2136_${key} = ${value}\n`)
    .join(''),
  'pebble.json': JSON.stringify({
    pebble: {
      listenAddress: '127.0.0.1:14000',
      certificate: 'ca.pem',
      privateKey: 'ca.key',
      httpPort: 5002,
      tlsPort: 5001,
    },
  }),
}
const env = {
  ...Object.fromEntries(['http_proxy', 'https_proxy', 'HTTP_PROXY', 'HTTPS_PROXY'].map((name) => [name, ''])),
  PEBBLE_VA_NOSLEEP: '1',
  PEBBLE_WFE_NONCEREJECT: '0',
  REQUESTS_CA_BUNDLE: join(folder, 'ca.pem'),
  LEGO_CA_CERTIFICATES: join(folder, 'ca.pem'),
  RFC2136_NAMESERVER: '127.0.0.1',
  RFC2136_TSIG_KEY: 'acme',
  RFC2136_TSIG_ALGORITHM: 'hmac-sha256.',
  RFC2136_TSIG_SECRET: SECRET,
}
let server: Running
let pebble: Running

function inside(command) {
  const namespaces = ['--target', `${server.process.pid}`, '--user', '--net', '--mount', '--preserve-credentials']
  return new Running('nsenter', [...namespaces, `--wd=${folder}`, ...command.split(' ')], { env })
}

async function outputOf(running) {
  if ((await running.closed) !== 0) throw new Error(running.output)
  return running.output
}

const started = async (running, line) => {
  await eventually(
    () => running.output,
    (output) => output.includes(line) || running.process.exitCode !== null,
  )
  expect(running.output).toContain(line)
}
const namesOf = (file) => new X509Certificate(readFileSync(join(folder, file))).subjectAltName.split(', ').sort()

beforeAll(async () => {
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text, { mode: 0o600 })
  const request =
    'req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.pem -subj /CN=pebble -addext subjectAltName=IP:127.0.0.1'
  await outputOf(new Running('openssl', request.split(' '), { cwd: folder }))
  const generate = 'keys dnssec generate gslb.example.com --dir keys'
  await outputOf(new Running(process.execPath, [WINDROSE, ...generate.split(' ')], { cwd: folder }))
  const script = 'ip link set lo up && mount --bind resolv.conf /etc/resolv.conf && exec "$@" serve -c windrose.yaml'
  server = new Running('unshare', ['-rnm', 'sh', '-c', script, 'sh', process.execPath, WINDROSE], { cwd: folder })
  await started(server, 'answering on')
  pebble = inside('pebble -config pebble.json -dnsserver 127.0.0.1:53')
  await started(pebble, 'ACME directory available')
})

afterAll(async () => {
  await pebble?.stop()
  await server?.stop()
  rmSync(folder, { recursive: true })
})

test('nsupdate finds the zone and its primary without being told', async () => {
  await outputOf(inside('nsupdate -k fra.key add.txt'))
  expect(await outputOf(inside('dig @127.0.0.1 +short www.gslb.example.com'))).toBe('192.0.2.12\n')
})

test('certbot gets a certificate for a name and its wildcard, and leaves no record', async () => {
  const command = [
    `certbot certonly -n --server ${DIRECTORY} --agree-tos --register-unsafely-without-email`,
    '--config-dir certbot --work-dir certbot --logs-dir certbot',
    '--dns-rfc2136 --dns-rfc2136-credentials rfc2136.ini --dns-rfc2136-propagation-seconds 0',
    '-d app.gslb.example.com -d *.app.gslb.example.com',
  ]
  await outputOf(inside(command.join(' ')))
  expect(namesOf('certbot/live/app.gslb.example.com/cert.pem')).toEqual([
    'DNS:*.app.gslb.example.com',
    'DNS:app.gslb.example.com',
  ])
  expect(await outputOf(inside('dig @127.0.0.1 +short _acme-challenge.app.gslb.example.com TXT'))).toBe('')
})

test('lego gets a certificate, and leaves no record', async () => {
  const options = `--server ${DIRECTORY} --accept-tos --email ops@example.com --path lego --dns.resolvers 127.0.0.1:53`
  await outputOf(inside(`lego ${options} --dns rfc2136 -d www.gslb.example.com run`))
  expect(namesOf('lego/certificates/www.gslb.example.com.crt')).toEqual(['DNS:www.gslb.example.com'])
  expect(await outputOf(inside('dig @127.0.0.1 +short _acme-challenge.www.gslb.example.com TXT'))).toBe('')
})
