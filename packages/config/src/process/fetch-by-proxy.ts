import { BlockList, isIP } from 'node:net'
import { allowDistantHosts } from '@windrose/system'
import type { Dispatcher } from 'undici'
import { splitLogin } from '../values/url-login.ts'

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

/**
 * Like `fetch`, which ignores proxies. The first URL decides on the proxy for its redirections too. `ca` has the authorities to
 * trust instead of the usual ones, in PEM.
 */
export async function fetchByProxy(url: URL, init: RequestInit, proxies: Proxies, ca?: string): Promise<Response> {
  allowDistantHosts()
  const proxy = proxyFor(url, proxies)
  if (proxy === undefined && url.protocol === 'http:') return fetch(url, init)
  const through = proxy === undefined ? undefined : readProxy(proxy)
  // The library is large, and many servers never need it. It is CommonJS, so a bundle has only its default export.
  const { default: undici } = await import('undici')
  const key = JSON.stringify([proxy, ca])
  const tls = ca === undefined ? {} : { ca }
  // With HTTP/2, the retry of a request that has timed out would use the same dead connection.
  const allowH2 = false
  // Many proxies allow tunnels only to port 443.
  const dispatcher =
    agents.get(key) ??
    (through === undefined
      ? new undici.Agent({ allowH2, connect: tls })
      : new undici.ProxyAgent({ ...through, allowH2, proxyTunnel: false, requestTls: { ...tls, allowH2 } }))
  agents.set(key, dispatcher)
  return undici.fetch(url, { ...(init as object), dispatcher }) as Promise<unknown> as Promise<Response>
}

const agents = new Map<string, Dispatcher>()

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

/** The proxy for a URL; undefined if it is reached directly. */
export function proxyFor(url: URL, { http, https, except }: Proxies): string | undefined {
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
