/**
 * The health of one endpoint in one view, as steering reads it: a *cell* of the health table. The package `fleet` makes it from the
 * votes, the endpoint's past and the override that applies.
 */
export type EndpointHealth = Up | Down | Passive | Unknown

interface Common {
  /** Whether an override made the state, whatever the checks say. Such an endpoint has no other marks, and forced down is never served. */
  readonly isForced: boolean
  readonly drain: Drain | undefined
  /** Seconds before checks can change the state; Infinity if they never can. It bounds the TTL. */
  readonly stability: number
}

/** The health of an endpoint that passes its checks. */
export interface Up extends Common {
  readonly state: 'up'
  /** Why it gets only some of its clients, if it does. */
  readonly limit: Limit | undefined
  /** Whether its pool has not failed lately, so that clients that its limit turns away stay within that pool. */
  readonly isRejoined: boolean
  /** Whether its pool shares the clients of other pools that have this mark. */
  readonly isSharing: boolean
  /** Whether most outside vantages have never reached it. It then ranks as unknown. */
  readonly isUnreached: boolean
}

/** The health of an endpoint that has passed its checks before, and fails them now. */
export interface Down extends Common {
  readonly state: 'down'
  /** Whether it has fallen repeatedly. */
  readonly isFlapping: boolean
  /** Whether some vantage sees it up. */
  readonly isDisputed: boolean
  /** Whether it sends no packet back, although other endpoints did. */
  readonly isSilent: boolean
  /** Whether its source reports it as not ready, while a ready endpoint fails its checks but responds. */
  readonly isOutranked: boolean
  /** Whether its pool has manual failback, and loses no clients to a later tier yet. */
  readonly isFailoverPending: boolean
}

/** The health of an endpoint that is alive, and leaves the work to another one, as a replica does. */
export interface Passive extends Common {
  readonly state: 'passive'
  /** Whether it has just become passive, so that the checks may not have seen its successor yet. */
  readonly isSteppingDown: boolean
}

/** The health of an endpoint that has no verdict. */
export interface Unknown extends Common {
  readonly state: 'unknown'
  /** Whether it has fallen repeatedly. */
  readonly isFlapping: boolean
  /** Whether it was up when somebody last saw it. */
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

/** The steps of a ramp: the percentages of its clients that a returning endpoint gets. */
export const RAMP_PERCENTS = [10, 25, 50] as const
/** The percentages of its clients that a shedding pool can keep. */
export const SHEDDING_PERCENTS = [25, 50, 75] as const

/** The drain of an endpoint. A drained endpoint is served only when nothing else is up. */
export interface Drain {
  /** Who made the drain. A team's drain gives way before the platform's. Manual failback makes a `hold`, which is never partial. */
  readonly owner: 'platform' | 'team' | 'hold'
  /** The clients that it moves: a whole percentage from 1 to 100. */
  readonly percent: number
  /** The clients that are being decided for are among those of a partial drain. */
  readonly hasCohort?: true
}

/** The platform's drain of all clients. */
export const FULL_DRAIN: Drain = { owner: 'platform', percent: 100 }

const PLAIN = { isForced: false, drain: undefined, stability: Number.POSITIVE_INFINITY }
/** An endpoint that is up, with all its flags off. */
export const UP: Up = {
  state: 'up',
  ...PLAIN,
  limit: undefined,
  isRejoined: false,
  isSharing: false,
  isUnreached: false,
}
/** An endpoint that is down, with all its flags off. */
export const DOWN: Down = {
  state: 'down',
  ...PLAIN,
  isFlapping: false,
  isDisputed: false,
  isSilent: false,
  isOutranked: false,
  isFailoverPending: false,
}
/** A passive endpoint with all its flags off. */
export const PASSIVE: Passive = { state: 'passive', ...PLAIN, isSteppingDown: false }
/** An endpoint without a verdict, and with all its flags off. */
export const UNKNOWN: Unknown = { state: 'unknown', ...PLAIN, isFlapping: false, isStale: false, failsWith: undefined }
/** An endpoint that an override forces up. */
export const FORCED_UP: Up = { ...UP, isForced: true }
/** An endpoint that an override forces down. */
export const FORCED_DOWN: Down = { ...DOWN, isForced: true }

/** The state of an endpoint as people see it. Servers store and compare these numbers. */
export const Verdict = { unknown: 0, up: 1, down: 2, flapping: 3 } as const
/** What the votes say of an endpoint. */
export type Verdict = (typeof Verdict)[keyof typeof Verdict]

/** The verdict that people see. Flapping and shedding hide the present result. */
export function cellVerdict(cell: EndpointHealth): Verdict {
  return isShownFlapping(cell) ? Verdict.flapping : presentResult(cell)
}

/** What the votes say now: up, down or unknown. A passive endpoint counts as down. */
export function presentResult({ state }: EndpointHealth): Verdict {
  return state === 'up' ? Verdict.up : state === 'unknown' ? Verdict.unknown : Verdict.down
}

/** Returns an endpoint's health with this result, and all its flags off. */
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

/** Whether an endpoint is up, although most outside vantages have never reached it. */
export function isUnreachedEndpoint(cell: EndpointHealth): boolean {
  return cell.state === 'up' && cell.isUnreached
}

/** Whether an endpoint is up, and its pool gives up a part of its clients. */
export function isShedding(cell: EndpointHealth): boolean {
  return cell.state === 'up' && cell.limit?.reason === 'shedding'
}

/** Whether an endpoint is up, and its pool shares the clients of other pools. */
export function isSharing(cell: EndpointHealth): boolean {
  return cell.state === 'up' && cell.isSharing
}

/** Whether an override forces an endpoint down. */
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
