import type { CommandCheck } from './command-check.ts'
import type { GrpcCheck, IcmpCheck, TcpCheck, TlsCheck } from './connection-checks.ts'
import type { MysqlCheck, PostgresCheck, RedisCheck } from './database-checks.ts'
import type { DnsCheck } from './dns-check.ts'
import type { HttpCheck, HttpsCheck } from './http-check.ts'
import type { PushCheck } from './push-check.ts'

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
 * go down. The interval is that of gdnsd. The jitter is large enough to spread agents that were started together, and small
 * enough not to delay detection noticeably.
 */
export const CHECK_DEFAULTS: {
  readonly intervalMs: number
  readonly rise: number
  readonly fall: number
  readonly jitter: number
} = { intervalMs: 10_000, rise: 5, fall: 3, jitter: 0.1 }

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

/** Half the interval, as in gdnsd, but at most 3 s: users do not wait longer for a page. */
export function defaultTimeoutMs(intervalMs: number): number {
  return Math.min(intervalMs / 2, 3000)
}

/** The longest time from the death of a target until a reporter reports it. */
export function detectionMs({ intervalMs, fall, timeoutMs }: Check): number {
  return intervalMs * fall + timeoutMs
}
