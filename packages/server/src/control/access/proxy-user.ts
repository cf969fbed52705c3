import type { ControlConfiguration, Grant } from '@windrose/config'
import { ApiError } from '../../core/api-error.ts'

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
  const name = headers[header]
  if (typeof name !== 'string' || !USER.test(name)) return undefined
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
  const own = new Set(sent.split(',').map((group) => group.trim()))
  const matching = [...users.filter((user) => user.name === name), ...groups.filter((group) => own.has(group.name))]
  if (matching.length > 0) return { name, grants: matching.map((grant) => ({ ...grant, name })) }
  return { name, grants: role === 'none' ? [] : [{ name, role }] }
}

/** No commas: Node joins two headers of the same name with one, and the first header could be the client's. */
const USER = /^[^\p{Cc},]{1,200}$/u
