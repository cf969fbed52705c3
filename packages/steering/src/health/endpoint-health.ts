/**
 * The health of one endpoint in one view, as steering reads it: a *cell* of the health table. The package `fleet` makes it from the
 * votes, the endpoint's past and the override that applies.
 */
export type EndpointHealth = Up | Down | Passive | Unknown

interface Common {
  /** An override made the state, whatever the checks say. Such an endpoint has no other marks, and forced down is never served. */
  readonly isForced: boolean
  readonly drain: Drain | undefined
  /** Seconds before checks can change the state; Infinity if they never can. It bounds the TTL. */
  readonly stability: number
}

/** The endpoint passes its checks. */
export interface Up extends Common {
  readonly state: 'up'
  /** Set while it gets only some of its clients. */
  readonly limit: Limit | undefined
  /** Its pool has not failed lately, so clients that its limit turns away stay within that pool. */
  readonly isRejoined: boolean
  /** Its pool shares the clients of other pools that have this mark. */
  readonly isSharing: boolean
  /** Most vantages have never reached it, so it ranks as unknown. */
  readonly isUnreached: boolean
}

/** The endpoint has passed its checks before, and fails them now. */
export interface Down extends Common {
  readonly state: 'down'
  /** It has fallen repeatedly. */
  readonly isFlapping: boolean
  /** Some vantage sees it up. */
  readonly isDisputed: boolean
  /** It sends no packet back, although other endpoints did. */
  readonly isSilent: boolean
  /** Its source reports it as not ready, while a ready endpoint fails its checks but responds. */
  readonly isOutranked: boolean
  /** Its pool has manual failback, and loses no clients to a later tier yet. */
  readonly isFailoverPending: boolean
}

/** The endpoint is alive, and leaves the work to another one, as a replica does. */
export interface Passive extends Common {
  readonly state: 'passive'
  /** It has just become passive, so the checks may not have seen its successor yet. */
  readonly isSteppingDown: boolean
}

/** The endpoint has no verdict. */
export interface Unknown extends Common {
  readonly state: 'unknown'
  /** It has fallen repeatedly. */
  readonly isFlapping: boolean
  /** It was up when somebody last saw it. */
  readonly isStale: boolean
  /** Set if it has failed every probe: with silence, an error such as 5xx, or a sign of life such as a redirect. */
  readonly failsWith: 'silence' | 'error' | 'life' | undefined
}

/** Why an endpoint that is up gets only a part of its clients, and that part in percent. */
export type Limit =
  /** It has fallen repeatedly, or is avoided as unreliable. */
  | { readonly reason: 'flapping'; readonly percent: 0 }
  /** The ramp of a new endpoint, or of one that has recovered. */
  | { readonly reason: 'warming' | 'recovering'; readonly percent: (typeof RAMP_PERCENTS)[number] }
  /** Its pool gives up clients because it fails some of them. */
  | { readonly reason: 'shedding'; readonly percent: (typeof SHEDDING_PERCENTS)[number] }

export const RAMP_PERCENTS = [10, 25, 50] as const
export const SHEDDING_PERCENTS = [25, 50, 75] as const

/** A drained endpoint is served only when nothing else is up. */
export interface Drain {
  /** A team's drain gives way before the platform's. Manual failback makes a `hold`, which is never partial. */
  readonly owner: 'platform' | 'team' | 'hold'
  /** The clients that it moves: a whole percentage from 1 to 100. */
  readonly percent: number
  /** The clients that are being decided for are among those of a partial drain. */
  readonly hasCohort?: true
}

export const FULL_DRAIN: Drain = { owner: 'platform', percent: 100 }

const PLAIN = { isForced: false, drain: undefined, stability: Number.POSITIVE_INFINITY }
export const UP: Up = {
  state: 'up',
  ...PLAIN,
  limit: undefined,
  isRejoined: false,
  isSharing: false,
  isUnreached: false,
}
export const DOWN: Down = {
  state: 'down',
  ...PLAIN,
  isFlapping: false,
  isDisputed: false,
  isSilent: false,
  isOutranked: false,
  isFailoverPending: false,
}
export const PASSIVE: Passive = { state: 'passive', ...PLAIN, isSteppingDown: false }
export const UNKNOWN: Unknown = { state: 'unknown', ...PLAIN, isFlapping: false, isStale: false, failsWith: undefined }
export const FORCED_UP: Up = { ...UP, isForced: true }
export const FORCED_DOWN: Down = { ...DOWN, isForced: true }

/** The state of an endpoint as people see it. Servers store and compare these numbers. */
export const Verdict = { unknown: 0, up: 1, down: 2, flapping: 3 } as const
export type Verdict = (typeof Verdict)[keyof typeof Verdict]

/** The verdict that people see. Flapping and shedding hide the present result. */
export function cellVerdict(cell: EndpointHealth): Verdict {
  return isShownFlapping(cell) ? Verdict.flapping : presentResult(cell)
}

/** What the votes say now: up, down or unknown. A passive endpoint counts as down. */
export function presentResult({ state }: EndpointHealth): Verdict {
  return state === 'up' ? Verdict.up : state === 'unknown' ? Verdict.unknown : Verdict.down
}

/** An endpoint with this result, and no marks. */
export function plainHealth(result: Verdict): EndpointHealth {
  return result === Verdict.up ? UP : result === Verdict.down ? DOWN : UNKNOWN
}

/** Whether people see an endpoint as flapping. That includes one that is avoided or sheds clients. */
export function isShownFlapping(cell: EndpointHealth): boolean {
  if (cell.state === 'up') return cell.limit?.reason === 'flapping' || cell.limit?.reason === 'shedding'
  return cell.state !== 'passive' && cell.isFlapping
}

/** Whether an endpoint works: it is up or passive. */
export function isWorking({ state }: EndpointHealth): boolean {
  return state === 'up' || state === 'passive'
}

/** Whether an endpoint is up by the present votes, even if it is flapping, and is not drained. */
export function isHealthy(cell: EndpointHealth): boolean {
  return cell.state === 'up' && !isDrained(cell)
}

/** Whether an endpoint is healthy, and not in a pool that all clients avoid because it keeps failing. */
export function takesLoad(cell: EndpointHealth): boolean {
  return cell.state === 'up' && !isDrained(cell) && (cell.limit?.reason !== 'flapping' || cell.isRejoined)
}

/** Whether an endpoint has failed every probe. */
export function isNeverUp(cell: EndpointHealth): boolean {
  return cell.state === 'unknown' && cell.failsWith !== undefined
}

/** Whether an endpoint is down by the votes, although some vantage sees it up. */
export function isDisputed(cell: EndpointHealth): boolean {
  return cell.state === 'down' && cell.isDisputed
}

export function isUnreachedEndpoint(cell: EndpointHealth): boolean {
  return cell.state === 'up' && cell.isUnreached
}

export function isShedding(cell: EndpointHealth): boolean {
  return cell.state === 'up' && cell.limit?.reason === 'shedding'
}

export function isSharing(cell: EndpointHealth): boolean {
  return cell.state === 'up' && cell.isSharing
}

export function isForcedDown(cell: EndpointHealth): boolean {
  return cell.isForced && cell.state === 'down'
}

/** Whether an endpoint is drained for all clients, or for those that are being decided for. */
export function isDrained({ drain }: EndpointHealth): boolean {
  return drain !== undefined && (drain.percent === 100 || drain.hasCohort === true)
}

/** The percentage of clients that a partial drain moves; 0 without one. */
export function partialDrainPercent({ drain }: EndpointHealth): number {
  return drain === undefined || drain.percent === 100 ? 0 : drain.percent
}

/** Whether manual failback has drained an endpoint. */
export function isOnHold({ drain }: EndpointHealth): boolean {
  return drain?.owner === 'hold'
}

/** Whether an operator keeps all clients off an endpoint, by a drain or by forcing it down. */
export function isTakenOut(cell: EndpointHealth): boolean {
  return isDrained(cell) ? !isOnHold(cell) : isForcedDown(cell)
}

/** An endpoint with a drain of all its clients. A drain that it has keeps its owner. */
export function withFullDrain(cell: EndpointHealth): EndpointHealth {
  return { ...cell, drain: { ...(cell.drain ?? FULL_DRAIN), percent: 100 } }
}

/** An endpoint without a drain of all its clients. A partial one stays. */
export function withoutFullDrain(cell: EndpointHealth): EndpointHealth {
  return isDrained(cell) ? { ...cell, drain: undefined } : cell
}
