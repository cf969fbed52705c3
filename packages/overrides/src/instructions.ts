import type { Instruction } from '@windrose/store'

/** A TXT record that proves to a certificate authority who controls a name (RFC 8555 section 8.4). It always has an expiry. */
export interface Challenge extends Instruction {
  /** The owner of the record: `_acme-challenge.www.example.com.` in lower case. */
  readonly name: string
  readonly value: string
  readonly author: string
  readonly expiresAt: number
}

/** The removal of an API token on one server, so that all servers refuse it. */
export interface Revocation extends Instruction {
  /** The hash of the token. */
  readonly sha256: string
}

/** The end of an alert. A server that gets only the end keeps it, because another one may have drained for the start. */
export interface AlertEnd extends Instruction {
  /** The `key` of the `FiringAlert`. */
  readonly key: string
  /** When it ended, in epoch milliseconds, by the clock of its sender. */
  readonly end: number
  readonly author: string
  /** When a drain for the alert would have expired. */
  readonly expiresAt: number
}
