/** The intervals of the controller, in milliseconds. Tests shorten them. */
export interface ControllerTimes {
  /** Changes within this time go out in one request. */
  readonly mergeMs: number
  /** Unchanged lists are sent again after this time. */
  readonly renewMs: number
  /** The first pause after a failure. It doubles up to `retryMaxMs`. */
  readonly retryMs: number
  readonly retryMaxMs: number
  /** The wait for an answer of the API server. */
  readonly requestMs: number
  /** No further page of a list is requested after this time. */
  readonly listMs: number
  /** The length of one watch. */
  readonly watchMs: number
  /** Between two checks for a custom resource that the cluster lacks. */
  readonly absentMs: number
  /** Between two Events. */
  readonly eventMs: number
  /** The bounds for the TTL of a load balancer's addresses. */
  readonly resolveMinMs: number
  readonly resolveMaxMs: number
}

/** The intervals that docs/how-to/kubernetes.md states. */
export const CONTROLLER_TIMES: ControllerTimes = {
  mergeMs: 25,
  renewMs: 60_000,
  retryMs: 500,
  retryMaxMs: 15_000,
  requestMs: 30_000,
  listMs: 300_000,
  watchMs: 45_000,
  absentMs: 30_000,
  eventMs: 200,
  resolveMinMs: 5000,
  resolveMaxMs: 60_000,
}
