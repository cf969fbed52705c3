/**
 * Where a store is, and the login for it. Files are read again for every connection, so that secrets can change without a
 * restart.
 */
export interface StoreAccess {
  /** As readRedisUrl reads it. */
  readonly url: string
  readonly username?: string | undefined
  readonly passwordFile?: string | undefined
  /** PEM: the authorities that may sign the store's certificate; no others are trusted. */
  readonly caFile?: string | undefined
  /** PEM: the client certificate and its key. */
  readonly certFile?: string | undefined
  readonly keyFile?: string | undefined
  /** The name in the store's certificate, if it is not the host of the URL. */
  readonly serverName?: string | undefined
  /** The login for Sentinels, which have their own users. */
  readonly sentinelUsername?: string | undefined
  readonly sentinelPasswordFile?: string | undefined
}

/** The parts of a store URL: addresses and login. */
export interface RedisUrl {
  readonly kind: 'single' | 'sentinel' | 'cluster'
  /** One address, or several for Sentinels or a Cluster. */
  readonly hosts: readonly HostPort[]
  /** The name of the primary at the Sentinels. */
  readonly master: string
  /** The number of the database. */
  readonly db: number
  readonly isTls: boolean
  readonly username: string | undefined
  readonly password: string | undefined
}

/** A host with its port. */
export interface HostPort {
  readonly host: string
  readonly port: number
}

/**
 * Reads where Redis is:
 *
 *   redis://[USER[:PASSWORD]@]HOST[:PORT][/DB]        one Redis; rediss:// over TLS
 *   redis+sentinel://HOST:PORT,HOST:PORT/MASTER       the primary that Sentinels name; rediss+sentinel://
 *   redis+cluster://HOST:PORT,HOST:PORT               a Redis Cluster; rediss+cluster://
 */
export function readRedisUrl(text: string): RedisUrl | { readonly problem: string } {
  // Everything before the last @ is user and password. So their special characters need no escapes.
  const match = /^(rediss?)(?:\+(sentinel|cluster))?:\/\/(?:(.*)@)?([^/@]+)(?:\/([^/@]*))?$/.exec(text)
  if (match === null)
    return { problem: `invalid URL "${withoutPassword(text)}": expected redis://HOST:PORT or rediss://` }
  const [, scheme, kind = 'single', userInfo = '', places = '', rest = ''] = match
  const [, username = '', password = ''] = (/^([^:]*):?(.*)$/s.exec(userInfo) ?? []).map(decode)
  const hosts = places
    .split(',')
    .map((place) => readHostPort(place, kind === 'sentinel' ? SENTINEL_PORT : DEFAULT_PORT))
  const bad = hosts.indexOf(undefined)
  if (bad >= 0) return { problem: `invalid address "${places.split(',')[bad]}": expected HOST:PORT` }
  if (kind === 'sentinel' && rest === '')
    return { problem: 'missing name of the master: redis+sentinel://HOST:PORT/MASTER' }
  if (kind === 'single' && hosts.length > 1)
    return { problem: 'several hosts need redis+sentinel:// or redis+cluster://' }
  if (kind === 'single' && !/^\d*$/.test(rest)) return { problem: `invalid database "${rest}": expected a number` }
  return {
    kind: kind as RedisUrl['kind'],
    hosts: hosts as HostPort[],
    master: kind === 'sentinel' ? decode(rest) : '',
    db: kind === 'single' ? Number(rest) : 0,
    isTls: scheme === 'rediss',
    username: username || undefined,
    password: password || undefined,
  }
}

/**
 * Removes the password, for logs and messages, even if the text is not a valid URL: the user ends at the first colon, the
 * password at the last @.
 */
export function withoutPassword(url: string): string {
  const [, scheme = '', rest = ''] = /^([^/]*\/\/)?(.*)$/s.exec(url) ?? []
  return scheme + rest.replace(/^([^:]*):.*@/s, '$1:***@')
}

const DEFAULT_PORT = 6379
const SENTINEL_PORT = 26_379

function readHostPort(text: string, usual: number): HostPort | undefined {
  const match = /^(?:\[([0-9a-fA-F:.]+)\]|([^\s:[\]@]+))(?::(\d{1,5}))?$/.exec(text)
  const port = Number(match?.[3] ?? usual)
  if (match === null || port < 1 || port > 65_535) return undefined
  return { host: (match[1] ?? match[2])!, port }
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}
