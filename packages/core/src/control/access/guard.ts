import type { RouteSpec } from '@windrose/api'
import type { ControlConfiguration, Grant } from '@windrose/config'
import { readAddress } from '@windrose/ip'
import type { Role } from '@windrose/system'
import { ApiError } from '../../api-error.ts'
import type { Caller } from '../../routes.ts'
import { identify, isRemoteAmong, type RequestCredentials } from './caller.ts'
import type { Grants } from './grants.ts'
import { isLimited } from './token-limits.ts'

/** The part of a request that decides whether it is allowed. */
interface GuardedRequest extends RequestCredentials {
  readonly method: string
  /** The role that the request needs; undefined: none. */
  readonly needs: Role | undefined
  /** For a push: the name of its check. */
  readonly check?: string | undefined
  readonly touches: RouteSpec['touches']
  /** The team in the path. */
  readonly team?: string | undefined
}

/** The settings by which `guard` admits the requests to one address of the API. */
export interface GuardRules {
  /** `readers` and `proxy` are read for each request: a reload may change them. */
  readonly readers: ControlConfiguration['readers']
  readonly proxy?: ControlConfiguration['proxy']
  /** The address in the configuration of the API. */
  readonly address: string
  /** Whether only this machine can reach the API, over HTTP. Otherwise it uses HTTPS. */
  readonly isLocal: boolean
  readonly grants: Grants
  /** Epoch milliseconds. */
  readonly now: () => number
}

/**
 * Checks whether a request is allowed. Returns the caller, if it is known; otherwise throws an ApiError.
 *
 *   Host     For a local API: a loopback name or address, or the configured one. So a page on another name that resolves to this
 *            machine cannot use the API (DNS rebinding).
 *   Origin   If present, it must be the same host: pages of other origins cannot send requests in the name of a user.
 *   role     Needed for reading too, except by `readers`. Loopback is no exception: a proxy on this machine brings everybody there.
 *   limits   A team administers only the routes that have its name in the path. A limited caller can change something only by a
 *            route that declares what it touches.
 */
export function guard(request: GuardedRequest, rules: GuardRules): Caller | undefined {
  const { method, headers, needs } = request
  const { host, origin } = headers
  if (typeof host !== 'string' || (rules.isLocal && !isOwnHost(host, rules.address))) {
    throw new ApiError(403, `the Host header must name this server: localhost or ${rules.address}`)
  }
  if (
    origin !== undefined &&
    !(typeof origin === 'string' && isSameOrigin(origin, host, rules.isLocal ? 'http' : 'https'))
  ) {
    throw new ApiError(403, `requests from pages of ${String(origin).slice(0, 200)} are refused`)
  }
  const { callers: found, proxyUser } = identify(request, rules)
  const callers = inOrderOfTrial(found, request)
  const caller = firstOf(callers)
  const isReading = needs === 'read' && SAFE_METHODS.has(method)
  if (needs === undefined || (isReading && isFreeToRead(request, rules))) return caller
  if (proxyUser !== undefined) {
    throw new ApiError(403, `"${proxyUser}" has no role: add the user or one of its groups to control.proxy`)
  }
  if (caller === undefined) {
    const isWrong = headers['authorization'] !== undefined
    throw new ApiError(
      401,
      isWrong
        ? 'wrong token for this server, or an expired or revoked one'
        : `sign in, or send "Authorization: Bearer TOKEN"; to make a token, run "windrose keys token NAME --role ${needs}"`,
    )
  }
  // Browsers send it with every change.
  if (caller.by === 'session' && !SAFE_METHODS.has(method) && origin === undefined) {
    throw new ApiError(403, 'Origin header missing: a session can change something only from the dashboard')
  }
  const admitted = firstOf(callers.filter((caller) => findRefusal(caller, request, needs) === undefined))
  if (admitted !== undefined) return admitted
  throw new ApiError(403, findRefusal(caller, request, needs)!)
}

function firstOf([first, ...others]: readonly Caller[]): Caller | undefined {
  return first === undefined || others.length === 0 ? first : { ...first, others }
}

/** A role for the whole fleet allows the most, except on a team's own routes. The session shows the highest role. */
function inOrderOfTrial(callers: readonly Caller[], { team, needs }: GuardedRequest): readonly Caller[] {
  const isByRank = team !== undefined || needs === undefined
  const scoreOf = (caller: Caller): number =>
    RANKS[caller.role] + (caller.team !== undefined ? 0 : isByRank ? 0.5 : RANKS.administer)
  return callers.toSorted((a, b) => scoreOf(b) - scoreOf(a))
}

/** Why one grant does not allow the request; undefined if it does. */
function findRefusal(grant: Grant, { method, check, touches, team }: GuardedRequest, needs: Role): string | undefined {
  const { name } = grant
  if (!mayUse(grant, needs, check)) {
    const role = grant.check === undefined ? grant.role : `push for the check ${grant.check}`
    const isSuggested = needs === 'read' || needs === 'acme'
    const hint = isSuggested ? `. To make such a token, run "windrose keys token NAME --role ${needs}"` : ''
    return `"${name}" has the role ${role}; this needs ${needs}${hint}`
  }
  if (grant.team !== undefined && team !== grant.team && (team !== undefined || needs === 'administer')) {
    const needed =
      team === undefined
        ? `administer for the whole fleet. For the team's files or receivers, add --team ${grant.team}`
        : `the team ${team.slice(0, 100)}`
    return `"${name}" is limited to the team ${grant.team}; this needs ${needed}`
  }
  if (SAFE_METHODS.has(method) || touches !== undefined || !isLimited(grant)) return undefined
  return `"${name}" is limited to a team, sites or services; this needs the role ${needs} without limits`
}

/** Whether reading needs no sign-in: only for the networks in `readers`. */
export function isFreeToRead({ remote }: Pick<RequestCredentials, 'remote'>, { readers }: GuardRules): boolean {
  return isRemoteAmong(remote, readers)
}

/** Whether the sender of a request to an open route may see what the role `read` sees. */
export function mayRead(
  caller: Caller | undefined,
  shown: Pick<RequestCredentials, 'remote'>,
  rules: GuardRules,
): boolean {
  return (caller !== undefined && mayUse(caller, 'read')) || isFreeToRead(shown, rules)
}

/** Whether the role allows the request. `check` is the check that is pushed to. */
function mayUse({ role, check: own }: Grant, needs: Role, check?: string): boolean {
  // Tokens of programs allow one kind of request.
  if (RANKS[role] === PROGRAM) return needs === role && check === own
  // A certificate gives control of a name, and outlives the token. An operator cannot change the name's records either.
  if (needs === 'acme') return role === 'administer'
  return RANKS[role] >= RANKS[needs]
}

const PROGRAM = 2
const RANKS: Readonly<Record<Role, number>> = {
  read: 1,
  push: PROGRAM,
  acme: PROGRAM,
  register: PROGRAM,
  alert: PROGRAM,
  operate: 3,
  administer: 4,
}

/** RFC 9110 section 9.2.1: these methods change nothing. */
const SAFE_METHODS: ReadonlySet<string> = new Set(['GET', 'HEAD', 'OPTIONS'])

function isOwnHost(host: string, own: string): boolean {
  const [, inBrackets, plain] = /^(?:\[([^\]]+)\]|([^:[\]]+))(?::\d{1,5})?$/.exec(host) ?? []
  const name = (inBrackets ?? plain ?? '').toLowerCase()
  return name === 'localhost' || name === own || isLoopbackAddress(name)
}

/** 127.0.0.0/8 (RFC 1122 3.2.1.3) and ::1 (RFC 4291 2.5.3). */
export function isLoopbackAddress(text: string): boolean {
  const address = readAddress(text)
  if (address === undefined) return false
  if (address.length === 4) return address[0] === 127
  return address.every((octet, i) => octet === (i === 15 ? 1 : 0))
}

function isSameOrigin(origin: string, host: string, scheme: string): boolean {
  return origin.toLowerCase() === `${scheme}://${host}`.toLowerCase()
}
