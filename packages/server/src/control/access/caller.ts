import type { ControlConfiguration, Grant } from '@windrose/config'
import { containsAddress, type Prefix, readAddress } from '@windrose/ip'
import type { Caller } from '../../core/routes.ts'
import type { Grants } from './grants.ts'
import { readSessionCookie } from './session-cookie.ts'

/** The part of a request that identifies the caller. */
export interface Shown {
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>
  /** The address of the client. */
  readonly remote: string
}

/** Authenticates the caller by a token, by the user name that a proxy sends, or by the session cookie of a browser. */
export function findCaller(
  { headers, remote }: Shown,
  {
    grants,
    proxy,
    now,
  }: { readonly grants: Grants; readonly proxy?: ControlConfiguration['proxy']; readonly now: () => number },
): Caller | undefined {
  // A proxy may forward the credentials that it got itself, such as a password (Basic).
  const [, token] = /^Bearer +(\S+) *$/i.exec(String(headers['authorization'])) ?? []
  if (token !== undefined) {
    const grant = grants.ofToken(token, now())
    return grant && { ...grant, by: 'token' }
  }
  if (proxy !== undefined && isAmong(remote, proxy.addresses)) {
    const user = headers[proxy.header]
    if (typeof user === 'string' && USER.test(user)) return { name: user, role: proxy.role, by: 'proxy' }
  }
  const session = readSessionCookie(headers)
  const grant = session === undefined ? undefined : grants.ofSession(session, now())
  return grant && { ...grant, by: 'session' }
}

/** No commas: Node joins two headers of the same name with one, and the first header could be the client's. */
const USER = /^[^\p{Cc},]{1,200}$/u

/** Whether the address of a socket is in one of the prefixes. */
export function isAmong(remote: string, prefixes: readonly Prefix[]): boolean {
  const address = readAddress(remote.replace(/^::ffff:(?=\d+\.)/, ''))
  return address !== undefined && prefixes.some((prefix) => containsAddress(prefix, address))
}

/**
 * The author to record: the name of the caller. The server's own token belongs to nobody in particular, so with it the name in
 * the request counts.
 */
export function authorOf(caller: Grant | undefined, named: string | undefined): string {
  return caller?.name || named || 'administrator'
}
