import { isIP } from 'node:net'
import { type Disk, loadSecret, type RedisUrl, readRedisUrl, type StoreAccess } from '@windrose/system'

/** A `StoreAccess` with the contents of its files. */
export interface RedisLogin extends RedisUrl {
  readonly sentinelUsername: string | undefined
  readonly sentinelPassword: string | undefined
  /** The settings of TLS; undefined without TLS. */
  readonly tls:
    | { readonly ca?: string; readonly cert?: string; readonly key?: string; readonly servername?: string }
    | undefined
}

/** Reads the files that a store's login names. Rejects if the URL is invalid or a file cannot be read. */
export async function readRedisLogin(disk: Disk, access: StoreAccess): Promise<RedisLogin> {
  const at = readRedisUrl(access.url)
  if ('problem' in at) throw new Error(at.problem)
  const read = async (file: string | undefined) => {
    if (file === undefined) return undefined
    if (!(await disk.stat(file)).isFile()) throw new Error(`${file} is not a regular file`)
    return loadSecret(disk, file)
  }
  const isTls = at.isTls || [access.caFile, access.certFile, access.keyFile, access.serverName].some(Boolean)
  const { host } = at.hosts[0]!
  const tls = {
    ca: await read(access.caFile),
    cert: await read(access.certFile),
    key: await read(access.keyFile),
    // Node sends no name by itself, and a front that routes by name drops such clients (RFC 6066 section 3).
    servername: access.serverName ?? (isTls && at.kind === 'single' && isIP(host) === 0 ? host : undefined),
  }
  const given = Object.fromEntries(Object.entries(tls).filter(([, value]) => value !== undefined))
  return {
    ...at,
    username: access.username ?? at.username,
    password: (await read(access.passwordFile)) ?? at.password,
    sentinelUsername: access.sentinelUsername,
    sentinelPassword: await read(access.sentinelPasswordFile),
    tls: isTls ? given : undefined,
  }
}

/** The Redis user that logs in. */
export function redisUserOf({ url, username }: StoreAccess): string {
  const at = readRedisUrl(url)
  return username ?? ('problem' in at ? undefined : at.username) ?? 'default'
}

/** What is wrong with the access, as far as it can be checked without a connection. */
export async function storeAccessProblem(disk: Disk, access: StoreAccess): Promise<string | undefined> {
  try {
    await readRedisLogin(disk, access)
    return undefined
  } catch (error) {
    return (error as Error).message
  }
}
