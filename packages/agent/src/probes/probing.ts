import type { Attempt } from './attempt.ts'
import type { CheckFiles } from './check-files.ts'
import type { ResolveName } from './resolve-name.ts'
import type { TrustStore } from './tls/trust-store.ts'

/** A running probe, as passed to the code for each type of check. */
export interface Probing {
  readonly attempt: Attempt
  /** The IP address that this probe connects to. */
  readonly address: string
  /** The endpoint as configured: an address, or the host name that was resolved to `address`. */
  readonly name: string
  readonly surroundings: ProbeSurroundings
}

/** Shared by all probes of a process, but for `onConnect`. */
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
  /** Called when the target has accepted a TCP connection. */
  readonly onConnect?: () => void
}
