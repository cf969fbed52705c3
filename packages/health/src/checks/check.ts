import type { LoadField } from './load.ts'
import type { TlsOptions } from './tls-options.ts'

/**
 * What is probed, and how. Defaults are filled in when the configuration is read, so that every agent runs exactly the same
 * check. Optional settings that are not used are left out, so that a check keeps its id when a new version adds settings.
 */
export type Check = ProbedCheck | PushCheck

/** A check that an agent runs. */
export type ProbedCheck =
  | HttpCheck
  | HttpsCheck
  | TcpCheck
  | TlsCheck
  | DnsCheck
  | GrpcCheck
  | IcmpCheck
  | RedisCheck
  | PostgresCheck
  | MysqlCheck
  | CommandCheck

/**
 * Defaults for all checks.
 *
 * Three failures is the default of Route 53 and HAProxy. A target that comes back needs more successes than it needed failures to
 * go down. The jitter is large enough to spread agents that were started together, and small
 * enough not to delay detection noticeably.
 */
export const CHECK_DEFAULTS: {
  readonly intervalMs: number
  readonly rise: number
  readonly fall: number
  readonly jitter: number
} = { intervalMs: 5000, rise: 5, fall: 3, jitter: 0.1 }

/** The standard ports of the services; tcp and grpc have none. */
export const DEFAULT_PORTS: Readonly<Partial<Record<Check['type'], number>>> = {
  http: 80,
  https: 443,
  tls: 443,
  dns: 53,
  redis: 6379,
  postgres: 5432,
  mysql: 3306,
}

/** Defaults for dns checks. The port for TLS is that of RFC 7858 section 3.1. */
export const DNS_DEFAULTS: {
  readonly qtype: DnsCheck['qtype']
  readonly expectRcodes: DnsCheck['expectRcodes']
  readonly tlsPort: number
} = { qtype: 'A', expectRcodes: ['NOERROR'], tlsPort: 853 }

/** Among `impliedHosts`, this stands for the `host` of the check, or else for the address or name of the target. */
export const OWN_HOST = ''

/** The user of postgres and mysql checks that name none. */
export const DEFAULT_DATABASE_USER = 'windrose'

/** The default timeout: half the interval, as in gdnsd, but at most 3 s, because users do not wait longer for a page. */
export function defaultTimeoutMs(intervalMs: number): number {
  return Math.min(intervalMs / 2, 3000)
}

/** The names of the checks that say which vantages count, and so never lower a rank. Checks that differ in this may share a target. */
export function findLenientChecks(checks: readonly Check[]): ReadonlySet<string> {
  return new Set(
    checks.flatMap((check) => (check.isAnyVantageEnough || check.vantages !== undefined ? check.name : [])),
  )
}

/** Whether a new connection of a check takes a TLS handshake. */
export function usesTls(check: Check): boolean {
  return check.type === 'https' || check.type === 'tls' || ('tls' in check && check.tls !== undefined)
}

/** Whether a probe may cost a TLS handshake, if only after a redirect. */
export function mayUseTls(check: Check): boolean {
  return usesTls(check) || 'followsSite' in check
}

/** How many kept connections a prober replaces in a second, or one for each site if that is more. */
export const RENEWALS_PER_SECOND = 20

/** With `down_after`: the least time by which a probe must exceed the usual duration to start further ones. */
export const OVERDUE_MIN_MS = 100
/** With `down_after`: the least time between the starts of the extra probes that follow a failure. */
export const FOLLOW_UP_MS = 100

/** The settings that all types of check have. */
export interface CheckCommon {
  /** The check's name in the configuration. Does not affect the probe. */
  readonly name: string
  /** The time from the start of one probe to the start of the next. */
  readonly intervalMs: number
  /** The time limit for the whole probe: name lookup, connection, handshake and answer. Less than the interval. */
  readonly timeoutMs: number
  /** Number of successes in a row after which a target is up. */
  readonly rise: number
  /** Number of failures after which a target is down: in a row, unless `tolerant` is set. */
  readonly fall: number
  /** If set, a target is down only when no probe has succeeded for this long, and doubts start extra probes. */
  readonly downAfterMs?: number
  /** For how long further probes may use a connection. Default: each probe connects. */
  readonly keepConnectionMs?: number
  /** Maximum random delay of a start, as a share of the interval (0 to 1). */
  readonly jitter: number
  /**
   * If set, failures of an `up` target add up until there are this many successes in a row. So a target that fails every second
   * probe goes down in the end (an idea from gdnsd). 1 is the default.
   */
  readonly tolerant?: number
  /**
   * The vantages that vote, also on an address that they have never reached. Names are sorted. Default: those that have reached the
   * address. It does not affect the probe, but the id of a target covers it, because votes are counted by target.
   */
  readonly vantages?: 'all' | readonly string[]
  /**
   * Set if an address keeps its rank although most outside vantages have never reached it. It applies without `vantages`, and does not
   * affect the probe.
   */
  readonly isAnyVantageEnough?: true
  /** A pool that this check finds unreliable is paged, and loses its clients. Otherwise there is a note. Does not affect the probe. */
  readonly whenUnreliable?: 'avoid'
  /** Set if nobody has asked for `avoid`, so that it moves no clients that could not return by themselves. */
  readonly sparesManualFailback?: true
  /**
   * Turns quick samples off. By default, a check that avoids unreliable pools takes extra samples at its fast interval while a target is in
   * doubt.
   */
  readonly quickSamples?: 'off'
  /** Lets the last "up" keep its rank while nobody can run the check. By default it ranks as unknown. Does not affect the probe. */
  readonly withoutData?: 'keep'
  /** Delay of the first probe after the agent has started or the check was added. Default: none. */
  readonly initialDelayMs?: number
  /** The interval while the latest results contradict the verdict. Less than the interval. Default: the interval itself. */
  readonly fastIntervalMs?: number
  /** The agent's address from which it sends probes. Default: chosen by the system. */
  readonly sourceAddress?: string
  /** A probe that takes longer and succeeds is reported as degraded. */
  readonly slowerThanMs?: number
  /** Maximum number of probes of this check that run at the same time in one agent. Default: the limit of the agent. */
  readonly maxConcurrent?: number
  /** Maximum number of probes of this check that one agent starts per second. Default: no limit. */
  readonly maxRate?: number
  /** Set if its targets are not endpoints. Their state is their latest result, and they have no part in the connectivity test. */
  readonly isAuxiliary?: true
}

/** A check that connects to a port. */
export interface PortCheck extends CheckCommon {
  /** The port, 1 to 65535. */
  readonly port: number
  /** Sends a PROXY protocol header first, as for a connection that the proxy itself makes. */
  readonly proxyProtocol?: 'v1' | 'v2'
}

/** A TCP connection and, with `expect` or `expectMatches`, a response. */
export interface TcpCheck extends PortCheck {
  readonly type: 'tcp'
  /** What is sent after connecting. */
  readonly send?: Octets
  /** What must occur in the response. If undefined, connecting is enough. */
  readonly expect?: Octets
  /** A regular expression that must match in what arrives, read as UTF-8. Not with `expect`. */
  readonly expectMatches?: string
  /** An answer that meets this shows that the target is alive, but passive. This comes before the expectations, and needs one. */
  readonly passiveWhen?: PassiveBody
  /** If set, the connection uses TLS. */
  readonly tls?: TlsOptions
}

/** The conditions for what a passive target sends. All must hold. */
export interface PassiveBody {
  /** A text that must occur in it, as UTF-8 octets. */
  readonly body?: string
  /** A regular expression that must match in it, read as UTF-8. */
  readonly bodyMatches?: string
}

/** A text that is sent as UTF-8, or octets as hexadecimal digits. */
export type Octets = string | { readonly hex: string }

/** A TLS handshake, without any data after it. */
interface TlsCheck extends PortCheck, TlsOptions {
  readonly type: 'tls'
}

/** The standard gRPC health service: grpc.health.v1.Health/Check must return SERVING. */
export interface GrpcCheck extends PortCheck {
  readonly type: 'grpc'
  /** The name of the gRPC service. If empty, the server is checked as a whole. */
  readonly service: string
  /** The :authority header. Default: the target's address or name. */
  readonly host?: string
  /** Metadata of the call, by name. Cannot replace headers of the protocol itself. */
  readonly headers?: Readonly<Record<string, string>>
  readonly tls?: TlsOptions
}

/** One echo request and its reply. */
export interface IcmpCheck extends CheckCommon {
  readonly type: 'icmp'
}

/** One query to a name server, and the expected answer. */
export interface DnsCheck extends PortCheck {
  readonly type: 'dns'
  readonly transport: 'udp' | 'tcp'
  /** The name to ask for. It is sent as written, with or without a final dot. */
  readonly qname: string
  /** A mnemonic: `A`, `AAAA`, `SOA`. */
  readonly qtype: DnsCheckQtype
  /** The RD flag. */
  readonly recursionDesired: boolean
  /** Names of RCODEs. The response must have one of them. */
  readonly expectRcodes: readonly string[]
  /** Texts that must each be the rdata of a record in the answer section, in presentation format. */
  readonly expectAnswers?: readonly string[]
  /** DNS over TLS (RFC 7858); with the transport `tcp`. */
  readonly tls?: TlsOptions
}

/** The types whose rdata the check can format in presentation format, and so compare. */
export const DNS_CHECK_QTYPES = ['A', 'AAAA', 'CAA', 'CNAME', 'MX', 'NS', 'PTR', 'SOA', 'SRV', 'TXT'] as const

type DnsCheckQtype = (typeof DNS_CHECK_QTYPES)[number]

/** The RCODEs of RFC 1035 section 4.1.1 and of RFC 2136. */
export const DNS_CHECK_RCODES = [
  'NOERROR',
  'FORMERR',
  'SERVFAIL',
  'NXDOMAIN',
  'NOTIMP',
  'REFUSED',
  'YXDOMAIN',
  'YXRRSET',
  'NXRRSET',
  'NOTAUTH',
  'NOTZONE',
] as const

/** PING over RESP, after AUTH where there is a password. */
export interface RedisCheck extends PortCheck {
  readonly type: 'redis'
  /** User name for AUTH (Redis 6 and later). Default: the user `default`. */
  readonly user?: string
  readonly passwordFile?: string
  /** A key that makes the probe fail while it exists. Operators set it for maintenance. */
  readonly mustNotExist?: string
  readonly tls?: TlsOptions
}

/**
 * A check of PostgreSQL, which sends a start-up message. A server that asks for a password accepts connections, so this is enough: the
 * check does not log in.
 */
export interface PostgresCheck extends PortCheck {
  readonly type: 'postgres'
  readonly user: string
  /** The database to name. Default: the one with the name of the user. */
  readonly database?: string
  /** If set, the server must accept an SSLRequest, and its certificate is checked. */
  readonly tls?: TlsOptions
}

/**
 * A check of MySQL, which waits for the greeting that the server sends first, and tries to log in without a password. The server may refuse
 * that.
 */
export interface MysqlCheck extends PortCheck {
  readonly type: 'mysql'
  /** The user to log in as. Default: `windrose`. */
  readonly user?: string
  /** If set, the server must offer TLS, and its certificate is checked. */
  readonly tls?: TlsOptions
}

/** A program on the agent's machine whose exit code reports the state of the target, like a Nagios plugin. */
export interface CommandCheck extends CheckCommon {
  readonly type: 'command'
  /** Passed to the program as WINDROSE_PORT, which is not set if this is undefined. */
  readonly port?: number
  /** The program and its arguments. They do not pass through a shell. */
  readonly argv: readonly [program: string, ...args: string[]]
  /** Names of the agent's environment variables that are passed to the program. */
  readonly env: readonly string[]
}

/** A check whose target reports its own state, and must repeat this within `ttlMs`. Nothing is probed. */
interface PushCheck extends CheckCommon {
  readonly type: 'push'
  readonly ttlMs: number
}

/**
 * The settings that other checks need and a push check does not. Pushes have no interval, so there may be no second one to
 * confirm the first: each decides at once.
 */
export const PUSH_TIMING: Pick<PushCheck, 'intervalMs' | 'timeoutMs' | 'rise' | 'fall' | 'jitter'> = {
  intervalMs: 0,
  timeoutMs: 0,
  rise: 1,
  fall: 1,
  jitter: 0,
}

/** An HTTP request and the expected answer. */
export interface HttpRequestCheck extends PortCheck {
  /** With TLS, HTTP/2 is negotiated by ALPN. Without TLS it is used directly (RFC 9113 section 3.3). Default: HTTP/1.1. */
  readonly version?: '2'
  readonly method: string
  /** The path to request. It starts with a slash, and includes the query string. */
  readonly path: string
  /** The Host header. Default: the target's address or name. */
  readonly host?: string
  /** The names to ask for, in order, until one passes. The id of a target does not cover them. See `OWN_HOST`. */
  readonly impliedHosts?: readonly string[]
  /**
   * The service whose application the check asks, if several share the address. Its `impliedHosts` begin with the names of that service,
   * and go on with those of its front. See `findFront`.
   */
  readonly application?: string
  /** Gives the applications of sources a front of their own, because the usual one is the target of a configured service. */
  readonly hasOwnFront?: true
  /** The first of `impliedHosts` is known to lead to the application, so only a rejection of that name lets the others count. */
  readonly isRouted?: true
  readonly headers: Readonly<Record<string, string>>
  /** The body of the request, which is sent as UTF-8. */
  readonly body?: string
  readonly auth?: HttpAuth
  /** The ranges that the status must be in. */
  readonly expectStatus: readonly StatusRange[]
  /** Set if the user has written `expectStatus`. Status 429 then passes or fails by it, and is no limit on the prober. */
  readonly isStatusWritten?: true
  /** A status in one of these ranges is also a success, but reported as degraded. */
  readonly degradedStatus?: readonly StatusRange[]
  /** A response that meets all these conditions shows that the target is alive, but passive. This comes before the expectations. */
  readonly passiveWhen?: PassiveBody & { readonly status?: readonly StatusRange[] }
  /** A text that must occur, as UTF-8 octets, in the first `bodyLimit` octets of the body. */
  readonly expectBody?: string
  /** A regular expression that must match in the first `bodyLimit` octets of the body, read as UTF-8. */
  readonly expectBodyMatches?: string
  readonly expectHeaders?: readonly HeaderExpectation[]
  /** Maximum number of octets of the body to read before closing the connection. */
  readonly bodyLimit: number
  /** Maximum number of redirects to follow, always to the target's own address and port. Default: none. */
  readonly redirects?: number
  /** In place of `redirects`: follows those within the site, also to https and other ports. A redirect to another host passes. */
  readonly followsSite?: true
  /** Where the answer reports the target's load. This never changes a verdict. Default: not read. */
  readonly load?: LoadField
}

/** First and last status, inclusive. */
export type StatusRange = readonly [from: number, to: number]

/** A header that must be present, optionally with this text or matching this regular expression, or that must be absent. */
export interface HeaderExpectation {
  readonly name: string
  readonly absent?: true
  readonly equals?: string
  readonly matches?: string
}

/** Credentials. Secrets stay in files on the agent's machine, because checks are published to all agents. */
export type HttpAuth =
  | { readonly scheme: 'basic'; readonly user: string; readonly passwordFile: string }
  | { readonly scheme: 'bearer'; readonly tokenFile: string }

/** An HTTP request without TLS. */
export interface HttpCheck extends HttpRequestCheck {
  readonly type: 'http'
}

/** An HTTP request over TLS. */
export interface HttpsCheck extends HttpRequestCheck, TlsOptions {
  readonly type: 'https'
}

/** Defaults for http and https checks. */
export const HTTP_DEFAULTS: {
  readonly method: string
  readonly path: string
  readonly expectStatus: readonly StatusRange[]
  readonly bodyLimit: number
} = { method: 'GET', path: '/', expectStatus: [[200, 299]], bodyLimit: 65_536 }
