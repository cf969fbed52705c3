import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { endProcess } from '../peers/peer.ts'
import { askByFetch } from './ask-by-fetch.ts'
import { CLIENTS, type Client, type Request } from './outcome.ts'

export interface Asking {
  readonly url: string
  readonly from: number
  /** Go and Java have the settings of docs/stubborn-clients.md. */
  readonly isTuned: boolean
}

const SOURCES = fileURLToPath(new URL('../../clients/', import.meta.url))
/** Debian's packages of Python are only for this one. */
const PYTHON = '/usr/bin/python3'

/**
 * The seven clients. Each program gets one argument for each URL, `URL,FROM,tuned` or `URL,FROM,default`. From then on it asks once a
 * second, gives up after 3 s, and prints `URL BEGAN ENDED SITE`, with `-` for a failure.
 */
export class ClientPrograms {
  readonly requests: Request[] = []
  readonly #folder: string
  readonly #env: NodeJS.ProcessEnv
  readonly #children: ChildProcess[] = []
  #page = ''
  /** It serves the browsers' page, and takes their lines. */
  readonly #server = createServer(async (request, response) => {
    if (request.method !== 'POST') return response.setHeader('content-type', 'text/html').end(this.#page)
    const lines = await text(request).catch(() => '')
    for (const line of lines.split('\n')) this.#record(request.url!.slice(1) as Client, line)
    return response.end()
  })

  /** Compiles the programs, and makes all of them trust `authority`. */
  constructor(folder: string, authority: string) {
    this.#folder = folder
    const trust = { SSL_CERT_FILE: authority, NODE_EXTRA_CA_CERTS: authority, REQUESTS_CA_BUNDLE: authority }
    // Nothing else is inherited, such as the address of a proxy.
    this.#env = { PATH: process.env['PATH'], HOME: folder, ...trust }
    const run = (program: string, ...args: string[]): unknown =>
      execFileSync(program, args, {
        cwd: folder,
        env: { ...this.#env, GO111MODULE: 'off', GOPATH: '/usr/share/gocode' },
        stdio: 'pipe',
      })
    for (const database of ['.pki/nssdb', 'firefox']) {
      mkdirSync(join(folder, database), { recursive: true })
      run('certutil', '-N', '--empty-password', '-d', `sql:${database}`)
      run('certutil', '-A', '-n', 'bench', '-t', 'C,,', '-i', authority, '-d', `sql:${database}`)
    }
    const off = [
      'network.captive-portal-service.enabled',
      'network.connectivity-service.enabled',
      'datareporting.policy.dataSubmissionEnabled',
    ]
    writeFileSync(join(folder, 'firefox/user.js'), off.map((name) => `user_pref("${name}", false);\n`).join(''))
    run('go', 'build', '-o', 'ask', join(SOURCES, 'ask.go'))
    run('javac', '-d', '.', join(SOURCES, 'Ask.java'))
    run('keytool', '-importcert', '-noprompt', '-file', authority, '-keystore', 'trust', '-storepass', 'benchmark')
  }

  async start(askings: readonly Asking[]): Promise<void> {
    const args = askings.map(({ url, from, isTuned }) => `${url},${from},${isTuned ? 'tuned' : 'default'}`)
    const askAll = (writer: string): string =>
      `for (const one of ${JSON.stringify(args)}) (${askByFetch})(one, ${writer})`
    this.#page = `<script>const lines = []; ${askAll('(line) => lines.push(line)')}
      setInterval(() => fetch(location.pathname, { method: 'POST', body: lines.splice(0).join('\\n') }), 2000)</script>`
    await once(this.#server.listen(0, '127.0.0.1'), 'listening')
    const page = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`
    const quiet = ['--disable-gpu', '--disable-background-networking', '--disable-component-update']
    const commands: Record<Client, readonly string[]> = {
      // Without a debugging port, a headless Chromium ends when its page has loaded.
      Chromium: [
        'chromium',
        '--headless',
        '--no-sandbox',
        ...quiet,
        '--remote-debugging-port=0',
        '--user-data-dir=chromium',
        `${page}/Chromium`,
      ],
      Firefox: ['firefox-esr', '--headless', '--profile', 'firefox', `${page}/Firefox`],
      Go: ['./ask', ...args],
      Java: [
        'java',
        '-XX:TieredStopAtLevel=1',
        '-Djavax.net.ssl.trustStore=trust',
        '-Djavax.net.ssl.trustStorePassword=benchmark',
        'Ask',
        ...args,
      ],
      'Node.js': [process.execPath, '-e', askAll('console.log')],
      Python: [PYTHON, '-u', join(SOURCES, 'ask.py'), 'requests', ...args],
      curl: [PYTHON, '-u', join(SOURCES, 'ask.py'), 'curl', ...args],
    }
    for (const client of CLIENTS) {
      const [program, ...rest] = commands[client]
      const child = spawn(program!, rest, { cwd: this.#folder, env: this.#env, stdio: ['ignore', 'pipe', 'ignore'] })
      createInterface({ input: child.stdout }).on('line', (line) => this.#record(client, line))
      this.#children.push(child)
    }
  }

  async stop(): Promise<void> {
    await Promise.all(this.#children.splice(0).map(endProcess))
    this.#server.close().closeAllConnections()
  }

  #record(client: Client, line: string): void {
    const [, url, began, ended, site] = /^(https:\S+) (\d+) (\d+) (\S+)$/.exec(line) ?? []
    if (url === undefined) return
    this.requests.push({
      client,
      url,
      beganAt: Number(began),
      endedAt: Number(ended),
      site: site === '-' ? undefined : site,
    })
  }
}

/** The clients and the proxies, each with its version. */
export function formatVersions(): string {
  const programs = {
    Chromium: ['chromium', '--version'],
    Firefox: ['firefox-esr', '--version'],
    Go: ['go', 'version'],
    Java: ['java', '--version'],
    "Python's requests": [PYTHON, '-c', 'import requests; print(requests.__version__)'],
    curl: ['curl', '--version'],
    nginx: ['/usr/sbin/nginx', '-v'],
    Caddy: ['caddy', 'version'],
  }
  const versions = Object.entries(programs).map(([name, [program, ...args]]) => {
    const { stdout, stderr } = spawnSync(program!, args, { encoding: 'utf8' })
    return `${name} ${/\d+\.\d+/.exec(`${stdout}${stderr}`)?.[0]}`
  })
  return versions.join(', ')
}
