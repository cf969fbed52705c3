import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Authority, createAuthority } from '../../packages/agent/src/testing/certificates.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { ROOT } from '../source-files.ts'
import { eventually, Running } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { THREE_SITES, ZONE } from '../support/zone.ts'

const FRONT = '127.0.0.6'
/** The client's address, and its network as windrose sees it. */
const CLIENT = '127.7.7.7'
const NETWORK = '127.7.7.0/24'

describe('dnsdist with the documented configuration', () => {
  const page = readFileSync(join(ROOT, 'docs/how-to/encrypted-dns.md'), 'utf8')
  const block = (language: string): string => new RegExp(`\`\`\`${language}\n([^]*?)\`\`\``).exec(page)![1]!
  const ports = new Map<string, number>()
  let authority: Authority
  let server: TestServer
  let dnsdist: Running

  beforeAll(async () => {
    const own = block('yaml').replace(/^listen.*\n/m, '')
    server = await startServer({
      'windrose.yaml': `${THREE_SITES.replace('www: web', 'www: web, who: whoami')}${own}`,
      'gslb.example.zone': ZONE,
    })
    authority = createAuthority()
    const { certFile, keyFile } = authority.issue(`IP:${FRONT}`)
    for (const port of ['53', '853', '443']) ports.set(port, await freePort(FRONT))
    const lua = block('lua')
      .replace(/192\.0\.2\.53:(\d+)/g, (_, port) => `${FRONT}:${ports.get(port)}`)
      .replaceAll('/etc/dnsdist/ns1.crt', certFile)
      .replaceAll('/etc/dnsdist/ns1.key', keyFile)
      .replace('127.0.0.1:5300', `127.0.0.1:${server.port}`)
      .replaceAll('gslb.example.com.', 'gslb.example.')
    // Without the last line dnsdist would ask PowerDNS's name servers whether it is out of date.
    writeFileSync(join(server.folder, 'dnsdist.conf'), `${lua}\nsetSecurityPollSuffix("")\n`)
    dnsdist = new Running('dnsdist', ['--supervised', '-C', join(server.folder, 'dnsdist.conf')])
    await eventually(
      () => ask('53', 'who', 'TXT'),
      (text) => text.includes('resolver'),
    ).catch((error: Error) => {
      throw new Error(`${error.message}\n${dnsdist.output}`)
    })
  })
  afterAll(async () => {
    await dnsdist?.stop()
    await server?.stop()
    authority?.remove()
  })

  async function ask(port: string, name: string, type: string, ...options: string[]): Promise<string> {
    const where = [`@${FRONT}`, '-p', String(ports.get(port)), '-b', CLIENT, '+timeout=5', '+retry=0']
    const kdig = new Running('kdig', [...where, ...options, `${name}.gslb.example`, type])
    await kdig.closed
    return kdig.output
  }

  test.each([
    ['53', []],
    ['53', ['+tcp']],
    ['853', ['+tls']],
    ['443', ['+https']],
  ])("a query to the port for %s with %j is answered for the client's network", async (port, options) => {
    expect(await ask(port, 'who', 'TXT', ...options)).toContain(`"client-subnet ${NETWORK}"`)
    expect(await ask(port, 'www', 'A', ...options)).toMatch(/www\.gslb\.example\.\s+30\s+IN\s+A\s/)
  })

  test('a client subnet that a resolver sends is kept', async () => {
    expect(await ask('53', 'who', 'TXT', '+subnet=81.2.69.0/24')).toContain('"client-subnet 81.2.69.0/24"')
  })
})
