import { BlockList, isIP } from 'node:net'
import { Readable } from 'node:stream'
import type { Dispatcher } from 'undici'
import { allowDistantHosts } from '../connections.ts'
import { splitLogin } from './url-login.ts'

/** The proxies for http and https URLs, and the hosts that are reached without one. */
export interface Proxies {
  readonly http: string | undefined
  readonly https: string | undefined
  /** As in NO_PROXY: domains, addresses and prefixes, or `*`, between commas. A name or an address may have a port. */
  readonly except: string
}

/** Reads HTTP_PROXY, HTTPS_PROXY and NO_PROXY. As in curl, the names in lower case win. */
export function proxiesOf(env: NodeJS.ProcessEnv = process.env): Proxies {
  const read = (name: string): string | undefined => env[name] || env[name.toUpperCase()] || undefined
  return { http: read('http_proxy'), https: read('https_proxy'), except: read('no_proxy') ?? '' }
}

/** The part of the options of `fetch` that `fetchByProxy` takes. */
export interface FetchOptions {
  readonly method?: 'GET' | 'POST'
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string
  readonly signal?: AbortSignal
  /** By default redirections are followed. */
  readonly redirect?: 'manual'
}

/**
 * Sends a request through the proxy for its URL, and each redirection through the proxy for its own. `ca` has the authorities to trust
 * instead of the usual ones, in PEM.
 *
 * It does not use `fetch`, which refuses the ports that browsers block, and takes its proxy from NODE_USE_ENV_PROXY.
 */
export async function fetchByProxy(url: URL, init: FetchOptions, proxies: Proxies, ca?: string): Promise<Response> {
  allowDistantHosts()
  // The library is large, and many servers never need it. It is CommonJS, so a bundle has only its default export.
  const { default: undici } = await import('undici')
  const findAgent = (origin: URL): Dispatcher => {
    const proxy = proxyFor(origin, proxies)
    const key = JSON.stringify([proxy, ca])
    const tls = ca === undefined ? {} : { ca }
    // With HTTP/2, the retry of a request that has timed out would use the same dead connection.
    const allowH2 = false
    // Many proxies allow tunnels only to port 443.
    const agent = agents.getOrInsertComputed(key, () =>
      proxy === undefined
        ? new undici.Agent({ allowH2, connect: tls })
        : new undici.ProxyAgent({ ...readProxy(proxy), allowH2, proxyTunnel: false, requestTls: { ...tls, allowH2 } }),
    )
    return agent
  }
  const { redirect, headers, ...request } = init
  const dispatcher = findAgent(url).compose(
    () => (options, handler) => findAgent(new URL(options.origin!)).dispatch(options, handler),
    undici.interceptors.redirect({ maxRedirections: redirect === 'manual' ? 0 : REDIRECTIONS_MAX }),
  )
  const named = Object.entries(headers ?? {}).map(([name, value]) => [name.toLowerCase(), value])
  const reply = await undici.request(url, {
    ...request,
    headers: { ...DEFAULT_HEADERS, ...Object.fromEntries(named) },
    dispatcher,
  })
  const hasBody = !STATUSES_WITHOUT_BODY.includes(reply.statusCode)
  if (!hasBody) await reply.body.dump()
  return new undici.Response(hasBody ? Readable.toWeb(reply.body) : null, {
    status: reply.statusCode,
    headers: Object.entries(reply.headers).map(([name, value]): [string, string] => [name, String(value)]),
  }) as unknown as Response
}

const agents = new Map<string, Dispatcher>()
/** Some web application firewalls refuse a request without these. */
const DEFAULT_HEADERS = { accept: '*/*', 'user-agent': 'windrose' }
const STATUSES_WITHOUT_BODY = [204, 205, 304]
const REDIRECTIONS_MAX = 20

function readProxy(proxy: string): { readonly uri: string; readonly headers: Record<string, string> } {
  const text = proxy.includes('://') ? proxy : `http://${proxy}`
  // The text may contain a password.
  if (!/^https?:/i.test(text) || !URL.canParse(text)) {
    throw new Error('invalid proxy: expected a URL such as http://proxy.example.com:3128')
  }
  const { url, headers } = splitLogin(new URL(text))
  return { uri: url.href, headers: proxyLogin(headers) }
}

function proxyLogin({ authorization }: Readonly<Record<string, string>>): Record<string, string> {
  return authorization === undefined ? {} : { 'proxy-authorization': authorization }
}

/** Whether the host of a URL is this machine by its spelling alone (RFC 6761 6.3). A connection to 0.0.0.0 or :: goes there too. */
export function isLoopbackUrl({ hostname }: URL): boolean {
  return /^(?:(?:.+\.)?localhost\.?|127(?:\.\d+){3}|0\.0\.0\.0|\[::(?:1|ffff:7f\w\w:\w+)?\])$/.test(hostname)
}

/** The proxy for a URL; undefined if it is reached directly. A proxy cannot reach loopback, and must not see its secrets. */
export function proxyFor(url: URL, { http, https, except }: Proxies): string | undefined {
  if (isLoopbackUrl(url)) return undefined
  const isSecure = url.protocol === 'https:'
  const host = url.hostname.replace(/^\[|\]$/g, '')
  const port = url.port || (isSecure ? '443' : '80')
  const entries = except.toLowerCase().split(/[\s,]+/)
  return entries.some((entry) => covers(entry, host, port)) ? undefined : isSecure ? https : http
}

function covers(entry: string, host: string, port: string): boolean {
  if (entry === '*') return true
  const [, network = '', length] = /^(.+)\/(\d+)$/.exec(entry) ?? []
  const version = isIP(network)
  if (version !== 0) {
    if (version !== isIP(host) || Number(length) > (version === 4 ? 32 : 128)) return false
    const list = new BlockList()
    const family = version === 4 ? 'ipv4' : 'ipv6'
    list.addSubnet(network, Number(length), family)
    return list.check(host, family)
  }
  const name = (isIP(entry) ? entry : entry.replace(new RegExp(`:${port}$`), '')).replace(/^\*?\.|^\[|\]$/g, '')
  return name !== '' && (host === name || (isIP(host) === 0 && host.endsWith(`.${name}`)))
}
