import type { ProbeResult } from '@windrose/health'
import type { ProbeAttempt } from './attempt.ts'
import type { CheckFiles } from './check-files.ts'
import type { ResolveName } from './resolve-name.ts'
import type { HandshakeGate } from './tls/handshake-gate.ts'
import type { TrustStore } from './tls/trust-store.ts'

/** A running probe, as passed to the code for each type of check. */
export interface Probing extends ProbeHooks {
  readonly attempt: ProbeAttempt
  /** The IP address that this probe connects to. */
  readonly address: string
  /** The endpoint as configured: an address, or the host name that was resolved to `address`. */
  readonly name: string
  /** One of the check's `impliedHosts`. */
  readonly host?: string | undefined
  readonly site?: string | undefined
  readonly owner?: string | undefined
  readonly surroundings: ProbeSurroundings
}

/** What all probes of a process share. */
export interface ProbeSurroundings {
  readonly resolveName: ResolveName
  readonly trust: TrustStore
  readonly localFiles: CheckFiles
  /** Epoch milliseconds, to check the dates of certificates. */
  readonly now: () => number
  /** Whether the clocks of other processes contradict `now`. */
  readonly isClockDoubted?: () => boolean
  /** Milliseconds in which the process did not run, since any fixed time. */
  readonly lostMs?: () => number
  /** The part of `lostMs` that consists of short delays. */
  readonly busyMs?: () => number
  readonly handshakes?: HandshakeGate
}

/** What the prober adds to one probe. */
export interface ProbeHooks {
  /** Called when the target has accepted a TCP connection. */
  readonly onConnect?: (() => void) | undefined
  /** Called when the target has completed a TLS handshake, and its certificate is accepted. */
  readonly onHandshake?: (() => void) | undefined
  /** Whether the probes before this one may have used up a limit of the origin. */
  readonly followsBurst?: boolean
  /** The kept connection, for checks with `keep_connection`. */
  readonly reuse?: ConnectionReuse | undefined
  /** The earlier results, for checks with `impliedHosts`. */
  readonly earlier?: EarlierResults | undefined
  /** The name that passed before a restart or a change of timing. It counts while `earlier` has no success. */
  readonly recalled?: PassedHost | undefined
  /** Whether the check has passed with this name at any address. */
  readonly hasPassedElsewhere?: ((host: string) => boolean) | undefined
}

/** The host name with which a target has passed its check. */
export interface PassedHost extends Pick<ProbeResult, 'searchIn'> {
  readonly host: string
}

/** What the earlier probes of a target have found. */
export interface EarlierResults {
  readonly latest: ProbeResult
  /** The latest result of each outcome. */
  readonly results: Partial<Record<ProbeResult['outcome'], ProbeResult>>
}

/** Passes an open connection from one probe to the next. */
export interface ConnectionReuse {
  /** The connection to use in place of a new one. */
  readonly idle: IdleConnection | undefined
  /** The probe sets this if its connection can take another request. */
  left: IdleConnection | undefined
}

/** A connection that waits for the next probe. */
export interface IdleConnection {
  readonly isOpen: boolean
  close(): void
}
