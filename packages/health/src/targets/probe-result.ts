import type { LoadFigure } from '../checks/load.ts'

/**
 * The kinds of failure that decisions depend on. `silent`: no packet came back from the target. `closed`: the connection was refused, reset
 * or closed early. `unresolved`: its name has no address.
 */
export type FailureKind = 'silent' | 'closed' | 'unresolved'

/** The result of one probe. */
export interface ProbeResult {
  /**
   * How the probe has ended. `inconclusive` is a problem of the agent itself, such as no free file descriptor or an unreadable CA file. It
   * reveals nothing about the target and never changes a verdict.
   */
  readonly outcome: 'success' | 'failure' | 'inconclusive'
  /** The reason, for people: `status 200`, `connection refused`. Must not contain numbers that differ from probe to probe. */
  readonly reason: string
  /** Present if a failure is of a kind that decisions depend on. They never read the `reason`. */
  readonly kind?: FailureKind
  /** Whether the target works but needs attention, for example because its certificate expires soon. */
  readonly degraded: boolean
  /** Whether it is degraded because a certificate of its chain expires soon. */
  readonly isExpiring?: true
  /** Set for a success if the target is alive, but leaves the work to another one. Its reporter votes "down", with a mark. */
  readonly isPassive?: true
  /** The time from the start of the probe to its end. */
  readonly durationMs: number
  /** Of a failure: how long its open connection waited for the turn of its handshake. `durationMs` leaves this out. */
  readonly waitedMs?: number
  /** With `keep_connection`: the part of that time after the connection was open. It compares between old and new ones. */
  readonly exchangeMs?: number
  /** With `keep_connection`: whether the failure is a complete response, after which the connection stays open. */
  readonly isAnswered?: boolean
  /** Whether the response had status 429, whether or not the check accepts that. */
  readonly isRateLimited?: true
  /**
   * Set for an inconclusive result if the origin has limited this prober. Unlike other such results, any number of these keep the state.
   */
  readonly isLimit?: true
  /** Set for a failure that a limiter may have caused: the load of the probes before it, which its origin has not borne yet. */
  readonly unborneLoad?: number
  /** Set for such a failure if the probes before it have used up the burst of a strict limit, which takes a moment to admit the next. */
  readonly followsBurst?: true
  /** The failure of the first application, if a front has asked two. */
  readonly first?: ProbeResult
  /** Set for a failure whose request waited in vain beside another one that did. Both may show one and the same pause. */
  readonly isRepeat?: true
  /** Of a failure: the status of its response, if that is 500 or more. */
  readonly serverError?: number
  /** Set for a failure if the application seems to run. It sent a status below 500, or took the connection and was slow to greet. */
  readonly showsLife?: true
  /** The one of `impliedHosts` that this result is for. */
  readonly host?: string
  /** Of a success whose `host` is a stopgap: in how many probes the better names are asked again. */
  readonly searchIn?: number
  /** The target's load, if the check reads it and the probe succeeded. */
  readonly load?: LoadFigure
}

/** Whether a proxy has routed the request, and its application has not responded: status 502 or 504. No limiter or unknown name causes that. */
export function isGatewayError({ serverError }: ProbeResult): boolean {
  return serverError === 502 || serverError === 504
}
