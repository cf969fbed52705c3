import type { Role } from '@windrose/api'
import type { ControlConfiguration, Grant } from '@windrose/config'
import { readAddress } from '@windrose/ip'
import { ApiError } from '../../core/api-error.ts'
import type { Caller } from '../../core/routes.ts'
import { findCaller, isAmong, type Shown } from './caller.ts'
import type { Grants } from './grants.ts'

/** The part of a request that decides whether it is allowed. */
interface GuardedRequest extends Shown {
  readonly method: string
  /** The role that the request needs; undefined: none. */
  readonly needs: Role | undefined
  /** For a push: the name of its check. */
  readonly check?: string | undefined
}

export interface GuardRules {
  /** `readers` and `proxy` are read for each request: a reload may change them. */
  readonly readers: ControlConfiguration['readers']
  readonly proxy?: ControlConfiguration['proxy']
  /** The address in the configuration of the API. */
  readonly address: string
  /** True if only this machine can reach the API, over HTTP. Otherwise it uses HTTPS, and reading needs a role too. */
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
 *   role     Needed for all methods that may change something, and for what a reader may not see. Other machines also need it
 *            for reading, except `readers`.
 */
export function guard(request: GuardedRequest, rules: GuardRules): Caller | undefined {
  const { method, headers, needs, check } = request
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
  const caller = findCaller(request, rules)
  const isReading = needs === 'read' && SAFE_METHODS.has(method)
  if (needs === undefined || (isReading && isFreeToRead(request, rules))) return caller
  if (caller === undefined) {
    const isWrong = headers['authorization'] !== undefined
    throw new ApiError(
      401,
      isWrong
        ? 'wrong token for this server, or an expired or revoked one'
        : 'sign in, or send "Authorization: Bearer TOKEN"',
    )
  }
  // Browsers send it with every change.
  if (caller.by === 'session' && !SAFE_METHODS.has(method) && origin === undefined) {
    throw new ApiError(403, 'Origin header missing: a session can change something only from the dashboard')
  }
  if (mayUse(caller, needs, check)) return caller
  const role = caller.check === undefined ? caller.role : `push for the check ${caller.check}`
  throw new ApiError(403, `"${caller.name}" has the role ${role}; this needs ${needs}`)
}

/** Whether reading needs no sign-in: on this machine, and for the networks in `readers`. */
export function isFreeToRead({ remote }: Pick<Shown, 'remote'>, { isLocal, readers }: GuardRules): boolean {
  return isLocal || isAmong(remote, readers)
}

/** Whether the role allows the request. `check` is the check that is pushed to. */
function mayUse({ role, check: own }: Grant, needs: Role, check?: string): boolean {
  // Tokens of programs allow one kind of request.
  if (RANKS[role] === PROGRAM) return needs === role && check === own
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
  return name === 'localhost' || name === own || isLoopback(name)
}

/** 127.0.0.0/8 (RFC 1122 3.2.1.3) and ::1 (RFC 4291 2.5.3). */
export function isLoopback(text: string): boolean {
  const address = readAddress(text)
  if (address === undefined) return false
  if (address.length === 4) return address[0] === 127
  return address.every((octet, i) => octet === (i === 15 ? 1 : 0))
}

function isSameOrigin(origin: string, host: string, scheme: string): boolean {
  return origin.toLowerCase() === `${scheme}://${host}`.toLowerCase()
}
