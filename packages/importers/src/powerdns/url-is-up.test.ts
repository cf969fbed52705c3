import { execFile, execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { imported } from '../testing/imported.ts'

const PAGES: Readonly<Record<string, readonly [status: number, body: string, location?: string]>> = {
  '/empty': [200, ''],
  '/text': [200, 'all is fine\n'],
  '/moved': [302, 'fine', '/text'],
  '/accepted': [202, 'fine'],
  '/broken': [500, 'fine'],
}

let folder: string
let server: Server

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-url-'))
  const made = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-subj', '/CN=another.example']
  execFileSync('openssl', ['req', '-x509', ...made, '-keyout', 'key', '-out', 'cert'], { cwd: folder, stdio: 'pipe' })
  const [key, cert] = ['key', 'cert'].map((name) => readFileSync(join(folder, name)))
  server = createServer({ key: key!, cert: cert! }, (request, response) => {
    const [status, body, location] = PAGES[request.url!]!
    response.writeHead(status, location === undefined ? {} : { location }).end(body)
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
})
afterAll(async () => {
  await new Promise((resolve) => server.close(resolve))
  rmSync(folder, { recursive: true })
})

/** A command check passes with exit code 0, and fails with 2. */
test.each([
  ['/empty', '', 0],
  ['/text', "stringmatch='is fine'", 0],
  ['/text', "stringmatch='*FINE'", 2],
  ['/moved', '', 0],
  ['/accepted', '', 2],
  ['/accepted', "httpcode=202, stringmatch='fine'", 0],
  ['/broken', "stringmatch='fine'", 2],
])(
  'the script for ifurlextup judges %s with {%s} as PowerDNS does, whatever the certificate',
  async (path, options, code) => {
    const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}${path}`
    const zone = `$TTL 60
@ SOA ns1 hostmaster 1 7200 1800 86400 60
@ NS ns1
ns1 A 192.0.2.53
x LUA A "ifurlextup({{['192.0.2.1']='${url}', ['192.0.2.2']='${url}'}}, {${options}})"
`
    const { checks, files } = await imported('powerdns', { 'example.com': zone }, { input: 'example.com' })
    const [[name, ...values]] = Object.values(checks).map((check) => (check as { command: string[] }).command) as [
      string[],
    ]
    writeFileSync(join(folder, name!), files[`local/${name}`]!)
    const ended = await new Promise((resolve) => {
      const child = execFile('/bin/sh', [join(folder, name!), ...values], () => resolve(child.exitCode))
    })
    expect(ended).toBe(code)
  },
)
