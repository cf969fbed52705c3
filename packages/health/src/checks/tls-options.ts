/** How to make a TLS connection and check the certificate. Files are on the agent's machine. */
export interface TlsOptions {
  /** Whether the certificate must be valid for the server name and signed by a trusted authority. */
  readonly verify: boolean
  /** The name for SNI and for the certificate. Default: the check's `host` if it has one, otherwise the target's name. */
  readonly serverName?: string
  /** A PEM file with the only authorities to trust. Default: those of Node. */
  readonly caFile?: string
  /** A PEM file with the agent's client certificate and its intermediate certificates. Needs `keyFile`. */
  readonly certFile?: string
  /** A PEM file with the key of that certificate. */
  readonly keyFile?: string
  /** The oldest version to accept. Default: TLS 1.2. */
  readonly minVersion?: TlsVersion
  /** The newest version to offer. Default: TLS 1.3. */
  readonly maxVersion?: TlsVersion
  /**
   * A target is degraded if a certificate of its chain expires in fewer days. 0 turns this off.
   * Default: EXPIRY_CONCERN_DAYS, at most a sixth of each certificate's lifetime; off without `verify`.
   */
  readonly minDaysLeft?: number
}

/** The versions of TLS that a check can use. OpenSSL's default security level blocks older versions, and RFC 8996 deprecates them. */
type TlsVersion = 'TLSv1.2' | 'TLSv1.3'

/**
 * How many days before its expiry a certificate makes a target degraded, by default. With only two weeks left, its automatic renewal has
 * probably failed.
 */
export const EXPIRY_CONCERN_DAYS = 14
