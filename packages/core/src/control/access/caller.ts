import type { ControlConfiguration, Grant } from '@windrose/config'
import { containsAddress, type Prefix, readAddress } from '@windrose/ip'
import { authorInTeam, teamOfAuthor } from '@windrose/system'
import type { Caller } from '../../routes.ts'
import type { Grants } from './grants.ts'
import { readProxyUser, type SentHeaders } from './proxy-user.ts'
import { readSessionCookie } from './session-cookie.ts'

/** The part of a request that identifies the caller. */
export interface RequestCredentials extends SentHeaders {
  /** The address of the client. */
  readonly remote: string
}

/** The grants of a caller, and without any, the user that a proxy has named. Only the user of a proxy can have several. */
export interface Identity {
  readonly callers: readonly Caller[]
  readonly proxyUser?: string | undefined
}

/** Authenticates the caller by a token, by the user name that a proxy sends, or by the session cookie of a browser. */
export function identify(
  shown: RequestCredentials,
  {
    grants,
    proxy,
    now,
  }: { readonly grants: Grants; readonly proxy?: ControlConfiguration['proxy']; readonly now: () => number },
): Identity {
  const { headers, remote } = shown
  // A proxy may forward the credentials that it got itself, such as a password (Basic).
  const [, token] = /^Bearer +(\S+) *$/i.exec(String(headers['authorization'])) ?? []
  if (token !== undefined) {
    const grant = grants.ofToken(token, now())
    return { callers: grant === undefined ? [] : [{ ...grant, by: 'token' }] }
  }
  const user = proxy !== undefined && isRemoteAmong(remote, proxy.addresses) ? readProxyUser(shown, proxy) : undefined
  if (user !== undefined && user.grants.length > 0)
    return { callers: user.grants.map((grant) => ({ ...grant, by: 'proxy' })) }
  const session = readSessionCookie(headers)
  const grant = session === undefined ? undefined : grants.ofSession(session, now())
  return grant === undefined ? { callers: [], proxyUser: user?.name } : { callers: [{ ...grant, by: 'session' }] }
}

/** Whether the caller administers the whole fleet. The role alone does not say so: a team's token has it too. */
export function administersFleet(caller: Grant | undefined): boolean {
  return caller?.role === 'administer' && caller.team === undefined
}

/** Whether the address of a socket is in one of the prefixes. */
export function isRemoteAmong(remote: string, prefixes: readonly Prefix[]): boolean {
  const address = readAddress(remote.replace(/^::ffff:(?=\d+\.)/, ''))
  return address !== undefined && prefixes.some((prefix) => containsAddress(prefix, address))
}

/**
 * The author to record: the name of the caller, with its team. The server's own token belongs to nobody in particular, so with it the name in
 * the request counts.
 */
export function authorOf(caller: Grant | undefined, named: string | undefined): string {
  if (caller?.team !== undefined) return authorInTeam(caller.name, caller.team)
  return caller?.name || named || 'administrator'
}

/** The owner of an override or a list: `the team shop` or `the platform`. */
export function formatOwner({ author }: { readonly author: string }): string {
  const team = teamOfAuthor(author)
  return team === undefined ? 'the platform' : `the team ${team}`
}
