import { readFileSync } from 'node:fs'
import type { Command } from '../peers/peer.ts'
import type { Certificates } from './certificates.ts'

export const RECIPES = ['nginx', 'HAProxy', 'Caddy'] as const
export type Recipe = (typeof RECIPES)[number]

/** What a user fills into a recipe, and where the proxy runs. */
export interface ProxySettings {
  /** Without one, it is a plain nginx. */
  readonly recipe?: Recipe | undefined
  readonly folder: string
  readonly address: string
  /** Without one, the recipe loses its line for IPv6, as on a machine that has none. */
  readonly ipv6Address?: string | undefined
  /** All sites have the same. */
  readonly port: number
  readonly hasHttp2: boolean
  /** The name in the clients' URL. */
  readonly host: string
  readonly steeredName: string
  readonly certificates: Certificates
  /** The authority that it trusts, if that is not its own. */
  readonly authority?: string | undefined
  /** `address:port` */
  readonly application: string
  /** The address of the other site that its recipe lists. */
  readonly relaysTo: string
  /** Two of `address:port`. */
  readonly nameServers: readonly [string, string]
  /** A plain nginx then closes each connection after its request. */
  readonly closesConnections?: boolean | undefined
}

/** Connections over loopback come from this address, unless they choose another. */
const RELAYS_COME_FROM = '127.0.0.1'

/** The configuration of a proxy, and the command that runs it from `file`. A recipe is the shipped file, with other values. */
export function configureProxy(settings: ProxySettings, file: string): Command & { readonly text: string } {
  const { recipe, folder, address, port, hasHttp2, host, certificates, authority = certificates.authority } = settings
  const common = {
    'www.example.com': host,
    'www.gslb.example.com': settings.steeredName,
    '/etc/ssl/private/www.pem': certificates.server,
    '127.0.0.1:8080': settings.application,
    '198.51.100.10': settings.relaysTo,
    '203.0.113.10': '127.0.0.3',
    '192.0.2.1': RELAYS_COME_FROM,
    '198.51.100.1': '127.0.0.2',
    '192.0.2.53:53': settings.nameServers[0],
    '198.51.100.53:53': settings.nameServers[1],
    '443': String(port),
  }
  const trust = { '/etc/ssl/certs/ca-certificates.crt': authority }
  const ipv6 = settings.ipv6Address === undefined ? '' : `[${settings.ipv6Address}]`
  const withIpv6 = (text: string): string =>
    ipv6 === '' ? text.replace(/^ *# Delete the next line .*\n.*\n/m, '') : text.replace('[::]', ipv6)
  if (recipe === 'HAProxy') {
    const text = fillIn('haproxy.cfg', {
      ...common,
      ...trust,
      'bind :443': `bind ${address}:${port}`,
      'h2,': hasHttp2 ? 'h2,' : '',
      '-www': `-${address}-${port}`,
    })
    // -dW makes a warning an error. Without a limit, HAProxy reserves memory for as many connections as it may have open files.
    return {
      text: `global\n    maxconn 1000\n    log stderr local0 err\n${withIpv6(text)}`,
      program: 'haproxy',
      args: ['-db', '-dW', '-f', file],
    }
  }
  if (recipe === 'Caddy') {
    const site = `${host}:${port} {\n\tbind ${address} ${ipv6}`
    const options = `admin off\nauto_https off\nservers {\nprotocols h1${hasHttp2 ? ' h2' : ''}\n}`
    const home = ['HOME', 'XDG_DATA_HOME', 'XDG_CONFIG_HOME'].map((name) => `${name}=${folder}`)
    return {
      text: `{\n${options}\n}\n${fillIn('Caddyfile', { ...common, 'www.example.com {': site, '192.0.2.10': address })}`,
      program: 'env',
      args: [...home, `SSL_CERT_FILE=${authority}`, 'caddy', 'run', '--adapter=caddyfile', `--config=${file}`],
    }
  }
  const listen = `listen ${address}:${port} ssl${hasHttp2 ? ' http2' : ''}`
  const own = { 'listen 443 ssl http2': listen, ' http2': hasHttp2 ? ' http2' : '', '/run/': `${folder}/` }
  const server =
    recipe === 'nginx'
      ? withIpv6(fillIn('nginx.conf', { ...common, ...trust, ...own }))
      : `server { ${listen}; ssl_certificate ${certificates.server}; ssl_certificate_key ${certificates.server};
           ${settings.closesConnections ? 'keepalive_timeout 0;' : ''}
           location / { proxy_pass http://${settings.application}; proxy_set_header X-Forwarded-Proto https; } }`
  const folders = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (kind) => `${kind}_temp_path ${folder}/${kind};`,
  )
  const text = `user root; pid ${folder}/pid; daemon off; events {}
http { access_log off; ${folders.join(' ')}\n${server} }\n`
  return { text, program: 'nginx', args: ['-e', 'stderr', '-c', file] }
}

/** Throws if the recipe lacks one of the examples, so that a change of a recipe cannot leave an outside address in it. */
function fillIn(name: string, values: Readonly<Record<string, string>>): string {
  const recipe = readFileSync(new URL(`../../../deploy/proxies/${name}`, import.meta.url), 'utf8')
  const examples = Object.keys(values).sort((a, b) => b.length - a.length)
  const text = recipe.replace(
    new RegExp(examples.join('|').replace(/[.{]/g, '\\$&'), 'g'),
    (example) => values[example]!,
  )
  const fault =
    examples.find((example) => !recipe.includes(example)) ??
    /\b(192\.0\.2|198\.51\.100|203\.0\.113)\.\d+/.exec(text)?.[0]
  if (fault !== undefined) throw new Error(`the example "${fault}" does not fit deploy/proxies/${name}`)
  return text
}
