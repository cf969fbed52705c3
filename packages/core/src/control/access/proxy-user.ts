import { isUtf8 } from 'node:buffer'
import type { ControlConfiguration, Grant } from '@windrose/config'
import { ApiError } from '../../api-error.ts'

/** The headers of a request. */
export interface SentHeaders {
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>
  /** Names and values in turn, as they were sent. */
  readonly rawHeaders: readonly string[]
}

/** A user that a proxy has signed in, with a grant for each entry of `control.proxy` that matches. There may be none. */
export interface ProxyUser {
  readonly name: string
  readonly grants: readonly Grant[]
}

/** Reads the headers of a proxy; undefined if they name no user. Throws an ApiError if the header of the groups is repeated. */
export function readProxyUser(
  { headers, rawHeaders }: SentHeaders,
  { header, role, groupsHeader, groups = [], users = [] }: NonNullable<ControlConfiguration['proxy']>,
): ProxyUser | undefined {
  const user = headers[header]
  const name = typeof user === 'string' ? decode(user) : ''
  if (!USER.test(name)) return undefined
  // Groups are separated by commas, so only the raw headers show whether one of two is the client's.
  const [sent = '', second] = rawHeaders.filter(
    (_, i) => i % 2 === 1 && rawHeaders[i - 1]!.toLowerCase() === groupsHeader,
  )
  if (second !== undefined) {
    throw new ApiError(
      400,
      `the header ${groupsHeader} is repeated: the proxy must replace it, and send all groups in one`,
    )
  }
  const own = new Set(sent.split(',').map((group) => decode(UNPADDED.exec(group)?.[0] ?? '')))
  const matching = [...users.filter((user) => user.name === name), ...groups.filter((group) => own.has(group.name))]
  if (matching.length > 0) return { name, grants: matching.map((grant) => ({ ...grant, name })) }
  return { name, grants: role === 'none' ? [] : [{ name, role }] }
}

/** Node reads a header as Latin-1. Proxies send UTF-8, and a name in Latin-1 is hardly ever valid as that. */
function decode(value: string): string {
  const octets = Buffer.from(value, 'latin1')
  return isUtf8(octets) ? octets.toString() : value
}

/** Only spaces and tabs pad an element of a list (RFC 9110 section 5.6.1). Any other white space is part of the name. */
const UNPADDED = /[^ \t](.*[^ \t])?/

/** No commas: Node joins two headers of the same name with one, and the first header could be the client's. */
const USER = /^[^\p{Cc},]{1,200}$/u
