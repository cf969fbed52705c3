import type { CheckCommon, PortCheck } from './every-check.ts'
import type { TlsOptions } from './tls-options.ts'

/** A TCP connection and, with `expect` or `expectMatches`, a response. */
export interface TcpCheck extends PortCheck {
  readonly type: 'tcp'
  /** Sent after connecting. */
  readonly send?: Octets
  /** Must occur in the response. If undefined, connecting is enough. */
  readonly expect?: Octets
  /** A regular expression that must match in what arrives, read as UTF-8. Not with `expect`. */
  readonly expectMatches?: string
  /** If set, the connection uses TLS. */
  readonly tls?: TlsOptions
}

/** A text that is sent as UTF-8, or octets as hexadecimal digits. */
export type Octets = string | { readonly hex: string }

/** A TLS handshake, without any data after it. */
export interface TlsCheck extends PortCheck, TlsOptions {
  readonly type: 'tls'
}

/** The standard gRPC health service: grpc.health.v1.Health/Check must return SERVING. */
export interface GrpcCheck extends PortCheck {
  readonly type: 'grpc'
  /** If empty, checks the server as a whole. */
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
