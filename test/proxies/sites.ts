import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { connect as connectHttp2 } from 'node:http2'
import { Agent, request } from 'node:https'
import { connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { makeCertificates } from '../../bench/src/clients/certificates.ts'
import type { ProxySettings } from '../../bench/src/clients/recipes.ts'
import { Site } from '../../bench/src/clients/site.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { eventually, Running } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'

export const ADDRESSES = { fra: '127.0.1.10', iad: '127.0.2.10', sin: '127.0.3.10' }
export const CLIENT = '127.0.9.9'
const HOST = 'www.example.com'

type SiteName = keyof typeof ADDRESSES

export interface Asked {
  method?: string
  path?: string
  headers?: Record<string, string>
  body?: string
  /** The body has no Content-Length. */
  isStreamed?: boolean
  isHttp2?: boolean
  /** It goes to ::1, and comes from there. */
  isIpv6?: boolean
}

/**
 * Sites with real proxies, and a windrose. `www` fails over from fra to iad by its check of `/`. The names `fra`, `iad` and `sin` always
 * have that site. An application responds with its site; it dies at `/crash`, after it has read the request.
 * Like many frameworks, it redirects a request that it takes for plain HTTP.
 */
export function useSites() {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-proxies-'))
  const certificates = makeCertificates(folder, HOST)
  const trust = { ca: readFileSync(certificates.authority), servername: HOST }
  /** What the applications got, without probes and health checks. */
  const received: { site: string; method: string; client: unknown; body: string }[] = []
  /** The applications that respond to everything with this status. */
  const failing = new Map<SiteName, number>()
  /** The applications whose health page alone has this status, or hangs. */
  const health = new Map<SiteName, number | 'hangs'>()
  /** The path of each request that the applications got, without probes. */
  const paths: string[] = []
  let stops: (() => unknown)[] = []
  let server = undefined as unknown as TestServer
  let port = 0
  let agent = new Agent()

  /** Replaces windrose by one that has seen no site come and go. */
  async function startWindrose() {
    await server?.stop()
    const fixed = Object.entries(ADDRESSES).map(
      ([site, address]) => `  ${site}: { policy: all, pools: { ${site}: [${address}] } }`,
    )
    server = await startServer({
      zone: '@ 1h SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ 1h NS ns1\nns1 1h A 127.0.0.1\n',
      'windrose.yaml': `health: { control: [] }
sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
checks:
  home: { type: https, host: ${HOST}, port: ${port}, path: /, interval: 1s, timeout: 900ms, tls: { verify: "off" } }
services:
  www: { policy: failover, checks: [home], pools: { fra: [${ADDRESSES.fra}], iad: [${ADDRESSES.iad}] } }
${fixed.join('\n')}
zones: { gslb.example: { records: zone, steer: { www: www, fra: fra, iad: iad, sin: sin } } }
`,
    })
  }

  beforeAll(async () => {
    port = await freePort()
    await startWindrose()
  })
  beforeEach(() => {
    agent = new Agent({ ...trust, keepAlive: true })
    stops = [() => agent.destroy()]
    received.length = 0
    paths.length = 0
    failing.clear()
    health.clear()
  })
  afterEach(() => Promise.all(stops.map((stop) => stop())))
  afterAll(async () => {
    await server.stop()
    rmSync(folder, { recursive: true, force: true })
  })

  /** `asks` is the name that its proxy looks up. */
  async function start(name: SiteName, { asks = 'www', ...more }: Partial<ProxySettings> & { asks?: string }) {
    const nameServer = `127.0.0.1:${server.port}`
    // nginx would find the health of the last test in its cache.
    rmSync(join(folder, name), { recursive: true, force: true })
    const site = new Site(
      {
        ...{ folder: join(folder, name), address: ADDRESSES[name], port, hasHttp2: true, host: HOST, certificates },
        steeredName: `${asks}.gslb.example`,
        relaysTo: name === 'fra' ? ADDRESSES.iad : ADDRESSES.fra,
        nameServers: [nameServer, nameServer],
        ...more,
      },
      async (incoming, response) => {
        const { url = '', method = '', headers, socket } = incoming
        const body = await text(incoming).catch(() => 'cut off')
        if (url !== '/healthz' && headers['user-agent'] !== 'windrose-agent')
          received.push({ site: name, method, client: headers['x-forwarded-for'], body })
        if (headers['user-agent'] !== 'windrose-agent') paths.push(url)
        const status = (url === '/healthz' ? health.get(name) : undefined) ?? failing.get(name) ?? 200
        if (url === '/crash') socket.destroy()
        else if (headers['x-forwarded-proto'] !== 'https') response.writeHead(301, { location: url }).end()
        else if (status !== 'hangs') response.writeHead(status, { 'cache-control': 'no-store' }).end(name)
      },
    )
    stops.push(() => site.stop())
    await site.start()
    return site
  }

  /** Sends a request to fra. Over HTTP/1.1 it keeps its connection. */
  async function send({ body, method = body ? 'POST' : 'GET', path = '/', isStreamed, isHttp2, ...more }: Asked = {}) {
    const headers = { ...more.headers, ...(body && !isStreamed && { 'content-length': String(body.length) }) }
    const [host, localAddress] = more.isIpv6 ? ['::1', '::1'] : [ADDRESSES.fra, CLIENT]
    const session = isHttp2 && connectHttp2(`https://${HOST}:${port}`, { ...trust, host, localAddress })
    const sent = session
      ? session.request({ ...headers, ':method': method, ':path': path, ':authority': HOST })
      : request({ agent, host, localAddress, port, method, path, headers: { ...headers, host: HOST } })
    // A proxy may respond with an error before it has read the body.
    sent.on('error', () => undefined)
    if (body) sent.write(body)
    sent.end()
    try {
      const [response] = await once(sent, 'response')
      return { status: response.statusCode ?? response[':status'], body: await text(session ? sent : response) }
    } finally {
      if (session) session.destroy()
    }
  }

  /** Resolves with the site that served the request, or with the status of an error. */
  async function ask(asked?: Asked) {
    const { status, body } = await send(asked)
    return status === 200 ? body : status
  }

  /** In place of the site's proxy, something accepts connections and never responds. */
  async function silence(name: SiteName) {
    const mute = createServer((socket) => stops.push(() => socket.destroy())).listen(port, ADDRESSES[name])
    stops.push(() => mute.close())
    await once(mute, 'listening')
  }

  /** The `address:port` of a name server that is gone: it refuses connections, or its machine is silent. */
  async function deadNameServer(how: 'refusing' | 'silent') {
    const dead = await freePort()
    if (how === 'refusing') return `127.0.0.1:${dead}`
    const udp = createSocket('udp4').bind(dead, '127.0.0.1')
    // The kernel ignores further connections once the backlog of a stopped process is full.
    const script = `net.createServer().listen({ host: '127.0.0.1', port: ${dead}, backlog: 1 }, () => {
      fs.writeSync(1, 'listening'); process.kill(process.pid, 'SIGSTOP') })`
    const tcp = new Running(process.execPath, ['-e', script])
    await eventually(() => tcp.output, Boolean)
    const backlog = [1, 2].map(() => connect(dead, '127.0.0.1').on('error', () => undefined))
    await Promise.all(backlog.map((socket) => once(socket, 'connect')))
    stops.push(
      () => udp.close(),
      () => tcp.stop('SIGKILL'),
      ...backlog.map((socket) => () => socket.destroy()),
    )
    return `127.0.0.1:${dead}`
  }

  return {
    folder,
    received,
    paths,
    failing,
    health,
    start,
    send,
    ask,
    deadNameServer,
    silence,
    startWindrose,
    server: () => server,
    agent: () => agent,
  }
}
