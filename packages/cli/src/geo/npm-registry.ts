import { homedir } from 'node:os'
import { join, resolve } from 'node:path'
import { type Proxies, proxiesOf, readText } from '@windrose/system'

/** The npm registry that is configured on this machine. */
export interface Registry {
  /** Ends in a slash. */
  readonly url: string
  readonly headers: Readonly<Record<string, string>>
  readonly proxies: Proxies
}

/**
 * The registry of a package, from the environment, the user's .npmrc or the machine's, in this order, as `npm help config`
 * describes it. `read` returns the text of a file, or an empty text if there is none.
 */
export function registryOf(
  name: string,
  env: NodeJS.ProcessEnv = process.env,
  read: (file: string) => string = readIfThere,
): Registry {
  const files = [
    env['npm_config_userconfig'] ?? env['NPM_CONFIG_USERCONFIG'] ?? join(homedir(), '.npmrc'),
    ...MACHINE_FILES,
  ]
  const settings = files.map((file) => readSettings(read(file), env))
  const find = (key: string): string | undefined => settings.map((npmrc) => npmrc.get(key)).find(Boolean)
  const scope = /^(@[^/]+)\//.exec(name)?.[1]
  const setting = (key: string): string | undefined => {
    const variable = `npm_config_${key.replace('-', '_')}`
    const value = env[variable] || env[variable.toUpperCase()] || find(key)
    return value === 'null' || value === 'false' ? undefined : value
  }
  const found = (scope && find(`${scope}:registry`)) ?? setting('registry') ?? 'https://registry.npmjs.org/'
  const url = found.endsWith('/') ? found : `${found}/`
  const authorization = loginFor(url, find)
  const proxy = setting('https-proxy') ?? setting('proxy')
  const { http, https, except } = proxiesOf(env)
  return {
    url,
    headers: authorization === undefined ? {} : { authorization },
    proxies: { http: proxy ?? http, https: proxy ?? https, except: setting('noproxy') ?? except },
  }
}

/** The login for the longest part of the registry's path that has one. */
function loginFor(url: string, find: (key: string) => string | undefined): string | undefined {
  for (let key = url.replace(/^\w+:/, ''); key.length > 2; key = key.replace(/([^/]+|\/)$/, '')) {
    const [token, basic, user, password] = LOGIN_KEYS.map((name) => find(`${key}:${name}`))
    if (token !== undefined) return `Bearer ${token}`
    if (basic !== undefined) return `Basic ${basic}`
    if (user === undefined || password === undefined) continue
    return `Basic ${Buffer.from(`${user}:${Buffer.from(password, 'base64')}`).toString('base64')}`
  }
  return undefined
}

const LOGIN_KEYS = ['_authToken', '_auth', 'username', '_password']

/** The machine's npmrc in npm's own folder (for Node from a package, from nodejs.org, and in /usr/local), and that of Debian. */
const MACHINE_FILES = [
  resolve(process.execPath, '../../etc/npmrc'),
  '/usr/etc/npmrc',
  '/usr/local/etc/npmrc',
  '/etc/npmrc',
]

function readSettings(text: string, env: NodeJS.ProcessEnv): ReadonlyMap<string, string> {
  const lines = text.split('\n').map((line) => /^\s*([^#;=\s][^=]*?)\s*=\s*(.*?)\s*$/.exec(line))
  const withValues = (value: string): string => value.replace(/\$\{(\w+)\}/g, (whole, name) => env[name] ?? whole)
  return new Map(lines.flatMap((line) => (line === null ? [] : [[line[1]!, withValues(unquote(line[2]!))] as const])))
}

/** A value without its quotes. Without quotes, a comment may follow it. */
function unquote(value: string): string {
  return /^(["'])(.*)\1$/.exec(value)?.[2] ?? value.replace(/\s*[;#].*/, '')
}

function readIfThere(file: string): string {
  try {
    return readText(file)
  } catch {
    return ''
  }
}
