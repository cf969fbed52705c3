import type { PortCheck } from './every-check.ts'
import type { TlsOptions } from './tls-options.ts'

/** PING over RESP, after AUTH where there is a password. */
export interface RedisCheck extends PortCheck {
  readonly type: 'redis'
  /** User name for AUTH (Redis 6 and later). Default: the user `default`. */
  readonly user?: string
  readonly passwordFile?: string
  /** The probe fails while this key exists. Operators set it for maintenance. */
  readonly mustNotExist?: string
  readonly tls?: TlsOptions
}

/**
 * Sends a start-up message. A server that asks for a password accepts connections, so this is enough: the check does not log in.
 */
export interface PostgresCheck extends PortCheck {
  readonly type: 'postgres'
  readonly user: string
  /** Default: the database with the name of the user. */
  readonly database?: string
  /** If set, the server must accept an SSLRequest, and its certificate is checked. */
  readonly tls?: TlsOptions
}

/** Waits for the greeting that the server sends first, and tries to log in without a password. The server may refuse that. */
export interface MysqlCheck extends PortCheck {
  readonly type: 'mysql'
  /** Default: `windrose`. */
  readonly user?: string
  /** If set, the server must offer TLS, and its certificate is checked. */
  readonly tls?: TlsOptions
}
