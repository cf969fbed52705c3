import { ROOT } from '@windrose/dns'
import { readPrefix } from '@windrose/ip'
import { findTextProblem, ROLES, type Role } from '@windrose/system'
import { parse, Scalar, stringify } from 'yaml'
import * as z from 'zod'
import { nameSchema } from '../schema/name.ts'
import { timeSchema } from '../schema/time.ts'
import { asciiName } from '../values/ascii-host.ts'
import { readChallengeName } from '../values/challenge-name.ts'

/** What a token may touch. Sites, services and sources may be patterns with `*`. A missing list allows everything. */
export interface TokenLimits {
  readonly sites?: readonly string[]
  readonly services?: readonly string[]
  readonly sources?: readonly string[]
  /** Prefixes that the addresses of endpoints must lie in. */
  readonly networks?: readonly string[]
  /** The names whose ACME challenges it may set, as a certificate has them. A wildcard has the challenge of the name above it. */
  readonly domains?: readonly string[]
}

/** The rights of a token in the control API. */
export interface Grant extends TokenLimits {
  /** For the log: the name of the token. */
  readonly name: string
  readonly role: Role
  /** It counts only for the files, services and names of this team. */
  readonly team?: string
  /** The only check that a `push` token may report to. */
  readonly check?: string
}

/** A token as it is stored: the file does not reveal the token itself. */
export interface KeptToken extends Grant {
  /** SHA-256 in hexadecimal digits. This is enough for 256 random bits; a password would need more. */
  readonly sha256: string
  /** When the token stops working, in ISO 8601 with a time zone. Default: never. */
  readonly expires?: string
  /** When a token with an end was made, in the same form. The file has it in a comment. */
  readonly issued?: string
}

/** The roles that each limit applies to. */
const LIMITED_ROLES: Readonly<Record<keyof TokenLimits, readonly Role[]>> = {
  sites: ['register', 'alert', 'operate'],
  services: ['register', 'alert', 'operate'],
  sources: ['register'],
  networks: ['register'],
  domains: ['acme'],
}

/** Why a token cannot have these limits; undefined if it can. */
export function findLimitProblem(grant: Omit<Grant, 'name'>): string | undefined {
  if (grant.team !== undefined && !nameSchema.safeParse(grant.team).success)
    return `invalid team ${JSON.stringify(grant.team.slice(0, 100))}: expected a name from "teams" of the configuration`
  for (const [kind, roles] of Object.entries(LIMITED_ROLES)) {
    const values = grant[kind as keyof TokenLimits]
    if (values === undefined) continue
    if (!roles.includes(grant.role))
      return `a limit to ${kind} is for the role ${roles.join(' or ')}, not ${grant.role}`
    const { isValid, expected } = kind === 'networks' ? NETWORK : kind === 'domains' ? DOMAIN : PATTERN
    const wrong = values.find((text) => !isValid(text))
    if (wrong === undefined) continue
    return `invalid ${kind.slice(0, -1)} ${JSON.stringify(wrong.slice(0, 100))}: expected ${expected}`
  }
  return undefined
}

/** The valid values of one kind of limit. */
interface LimitSyntax {
  readonly isValid: (text: string) => boolean
  readonly expected: string
}

const PATTERN: LimitSyntax = {
  isValid: (text) => /^[\w*.:-]{1,255}$/.test(text),
  expected: 'a name, or a pattern with *',
}
const NETWORK: LimitSyntax = {
  isValid: (text) => readPrefix(text)?.hostBitsSet === false,
  expected: 'a prefix without host bits, such as 192.0.2.0/24',
}
const DOMAIN: LimitSyntax = {
  isValid: (text) =>
    !('problem' in readChallengeName(text, ROOT)) && /^(\*\.)?[\w-]+(\.[\w-]+)+\.?$/.test(asciiName(text)),
  expected: 'the full name of a certificate, such as www.example.com or *.example.com',
}

const limit = z.array(z.string()).min(1).exactOptional()

const schema = z.record(
  z.string(),
  z
    .strictObject({
      role: z.enum(ROLES),
      team: z.string().exactOptional(),
      check: z.string().exactOptional(),
      sites: limit,
      services: limit,
      sources: limit,
      networks: limit,
      domains: limit,
      sha256: z.string().regex(/^[0-9a-f]{64}$/),
      expires: timeSchema.transform((time) => new Date(time).toISOString().replace('.000Z', 'Z')).exactOptional(),
    })
    .refine(({ role, check }) => (role === 'push') === (check !== undefined)),
)

const ISSUED = /sha256: ["']?([0-9a-f]{64})["']? +# issued (\d{4}-\d\d-\d\dT[\d:]{8}Z)/g

/** Reads what `formatTokens` wrote. */
export function readTokens(text: string): readonly KeptToken[] | { readonly problem: string } {
  const unreadable = findTextProblem(text)
  if (unreadable !== undefined) return { problem: unreadable }
  let document: unknown
  try {
    document = parse(text) ?? {}
  } catch (error) {
    return { problem: (error as Error).message.split('\n')[0]! }
  }
  const read = schema.safeParse(document)
  if (read.success) {
    const starts = new Map(text.matchAll(ISSUED).map(([, sha256, issued]) => [sha256, issued]))
    const tokens = Object.entries(read.data).map(([name, token]) => {
      const issued = starts.get(token.sha256) ?? ''
      return { name, ...token, ...(!Number.isNaN(Date.parse(issued)) && { issued }) }
    })
    const wrong = tokens.find((token) => findLimitProblem(token) !== undefined)
    return wrong === undefined ? tokens : { problem: `invalid token "${wrong.name}": ${findLimitProblem(wrong)}` }
  }
  const [name, field] = read.error.issues[0]!.path
  if (name === undefined) return { problem: 'expected tokens by name' }
  if (field !== undefined && Object.hasOwn(LIMITED_ROLES, field)) {
    return { problem: `invalid "${String(field)}" of token "${String(name)}": expected a list with at least one entry` }
  }
  if (field === 'team') return { problem: `invalid "team" of token "${String(name)}": expected the name of one team` }
  if (field === 'expires') {
    return { problem: `invalid "expires" of token "${String(name)}": expected a time such as 2027-03-01T00:00:00Z` }
  }
  return {
    problem: `invalid token "${String(name)}": expected a role (${ROLES.join(', ')}), a sha256, and for push a check`,
  }
}

/** Formats tokens as the text of the tokens file. */
export function formatTokens(tokens: readonly KeptToken[]): string {
  const entries = tokens.map(({ name, issued, ...token }) => {
    const sha256 = new Scalar(token.sha256)
    if (issued !== undefined) sha256.comment = ` issued ${issued}`
    return [name, { ...token, sha256 }]
  })
  return stringify(Object.fromEntries(entries))
}

/** Whether a token has expired at a time, in epoch milliseconds. */
export function hasExpired({ expires }: KeptToken, nowMs: number): boolean {
  return expires !== undefined && Date.parse(expires) <= nowMs
}
