import { SESSION_MS } from './grants.ts'

type Headers = Readonly<Record<string, string | readonly string[] | undefined>>

/** Reads the session that a browser sends. */
export function readSessionCookie(headers: Headers): string | undefined {
  const { cookie } = headers
  if (typeof cookie !== 'string') return undefined
  const prefix = `${nameFor(headers)}=`
  return cookie
    .split('; ')
    .find((pair) => pair.startsWith(prefix))
    ?.slice(prefix.length)
}

/**
 * Returns the `Set-Cookie` header for a session; without a session it deletes the cookie. Scripts cannot read the cookie, and
 * pages of other sites do not send it.
 */
export function formatSessionCookie(headers: Headers, isSecure: boolean, session?: string): string {
  const seconds = session === undefined ? 0 : SESSION_MS / 1000
  const secure = isSecure ? '; Secure' : ''
  return `${nameFor(headers)}=${session ?? ''}; Path=/; Max-Age=${seconds}; HttpOnly; SameSite=Strict${secure}`
}

/** A browser sends the cookies of a host to all of its ports. The port in the name separates two servers behind SSH tunnels. */
function nameFor({ host }: Headers): string {
  const [port = ''] = /\d+$/.exec(String(host).replace(/^\[.*\]|^[^:]*/, '')) ?? []
  return `windrose${port}`
}
