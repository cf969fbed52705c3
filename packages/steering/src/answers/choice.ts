import { type Basis, type Decision, isAllDown } from '../decision.ts'
import type { NestedDecision, PoolState } from '../health/pool-state.ts'
import type { ByHealth } from '../health/sort-by-health.ts'
import type { Tier } from '../policies/tier.ts'
import type { Endpoint } from '../service.ts'

/** The endpoints that serve, the tier they come from, and why. */
export interface Choice extends TierMembers {
  readonly basis: Basis
  /** Index of the tier; -1 when no tier has an endpoint that may be served. */
  readonly tier: number
  /** How far down the list of bases it was found; -1 for none. */
  readonly level: number
  /** The basis of a later tier that would serve, if the failover to it were not pending. */
  readonly pending?: Basis
}

/** What one tier serves on a given basis. */
export interface TierMembers {
  /** Its endpoints, in the order of the file. */
  readonly endpoints: readonly Endpoint[]
  readonly nested: readonly NestedDecision[]
}

/**
 * Chooses what serves: tries the bases from best to worst, each over all tiers before the next basis.
 *
 *   up            the first tier with a pool that has enough up: the up endpoints of such pools
 *   panic         the first tier with anything up: its up endpoints
 *   standby       the first tier with an endpoint on standby that is up
 *   flapping      the first tier with an endpoint that flaps, and is up now; then those on standby
 *   unknown       the first tier with an endpoint that is not probed yet, stale, or not reached by most vantages; then those on standby
 *   drained       the first tier with a drained endpoint that is not down: up before flapping before unknown
 *   disputed      the first tier with an endpoint that is down by the votes, although some place sees it up
 *   all-down      the first tier with an endpoint that is passive; then with one that is down
 *   unreachable   the same for those that send no packet back, although others did
 *   never-up      the same for those that have failed every probe, by their signs of life. From `disputed` on, standby and
 *                 drained ones come last
 *   all-down      the same for those that their source reports as not ready, while a ready one responds
 *   none          every candidate is forced down, or there is none
 *
 * A better basis in a later tier beats a worse one in an earlier tier: a far site that works is better than a near one that does
 * not. A nested service serves on the basis of its own decision.
 *
 * Among drained endpoints that are equally healthy, a team's come before the platform's. Otherwise a team could send its clients
 * to a site that the platform keeps them out of, by draining its other pools (T6).
 *
 * Pools that manual failback holds come after other drained ones, and the last tier first. That one took over from the others,
 * and its clients must not fall back to them.
 *
 * A tier whose manual failover is pending loses no clients to a later one, whatever its basis (H14).
 */
export function chooseEndpoints(tiers: readonly Tier[]): Choice {
  const best = chooseBest(tiers)
  for (let tier = 0; tier < best.tier; tier++)
    if (tiers[tier]!.some(({ isPending }) => isPending))
      return { ...chooseBest([tiers[tier]!]), tier, pending: best.basis }
  return best
}

/** Whether a choice has only dead endpoints, so that `on_all_down` applies. */
export function hasOnlyDead({ basis, pending = basis }: Choice): boolean {
  return isAllDown(pending)
}

function chooseBest(tiers: readonly Tier[]): Choice {
  for (const [number, level] of LEVELS.entries()) {
    for (const [index, tier] of level.isHeld ? [...tiers.entries()].reverse() : tiers.entries()) {
      const serving = serveLevel(level, tier)
      if (serving !== undefined) return { basis: level.basis, tier: index, level: number, ...serving }
    }
  }
  return { basis: 'none', tier: -1, level: -1, endpoints: [], nested: [] }
}

/** What another tier would serve on the same basis; nothing if the basis does not apply to it. */
export function serveAlike({ level }: Choice, tier: Tier): TierMembers {
  const found = LEVELS[level]
  return (found && serveLevel(found, tier)) ?? { endpoints: [], nested: [] }
}

/** What a tier serves on the best basis, `up`; undefined if it has nothing there. */
export function serveUp(tier: Tier): TierMembers | undefined {
  return serveLevel(UP, tier)
}

/** What a pool serves on one basis; nothing if the basis does not apply to the pool. */
interface Level {
  readonly basis: Basis
  /** Set if this level has the pools that manual failback holds. */
  readonly isHeld?: true
  /** Set if this level has the endpoints that only a team has drained. */
  readonly isByTeam?: true
  /** Set if no nested service serves at this level, because its basis does not tell whether its endpoints are passive. */
  readonly isOwn?: true
  readonly serve: (state: PoolState) => readonly Endpoint[]
}

/** Position of the best basis on which a pool serves: 0 is the best, LEVELS.length means that all of it is forced down. */
export function servingLevel(state: PoolState): number {
  if (state.condition === 'ok') return 0
  const level = LEVELS.findIndex((candidate) => serveLevel(candidate, [state]) !== undefined)
  return level < 0 ? LEVELS.length : level
}

/** Returns the choice for endpoints that serve on another basis. */
export function chooseLevel(choice: Choice, level: number): Choice {
  return { ...choice, level, basis: LEVELS[level]?.basis ?? 'none' }
}

/** What a tier serves at one level; undefined if its basis does not apply. */
function serveLevel(level: Level, tier: Tier): TierMembers | undefined {
  // For a single pool this must stay the same list object: answers are cached by it.
  const endpoints = tier.length === 1 ? level.serve(tier[0]!) : tier.flatMap(level.serve)
  const nested = tier.flatMap(({ nested: inner, condition }) =>
    inner !== undefined && (level === UP ? condition === 'ok' : servesNested(level, inner.decision)) ? inner : [],
  )
  const serves = endpoints.length > 0 || nested.length > 0
  return serves ? { endpoints, nested: nested.filter(({ decision }) => decision.variants.length > 0) } : undefined
}

/**
 * Whether the decision of a nested service belongs to this level. The basis `drained` tells neither whose drain it is nor how healthy the
 * endpoints are, so the level has to match too. Holds are the exception: they order only the pools of their own service.
 */
function servesNested(level: Level, decision: Decision): boolean {
  if (decision.basis !== level.basis || level.isOwn) return false
  if (level.basis !== 'drained') return true
  return isAmongHeld(decision) ? !level.isByTeam : level === LEVELS[decision.level]
}

const UP: Level = { basis: 'up', serve: ({ condition, inService }) => (condition === 'ok' ? inService.up : []) }

const LEVELS: readonly Level[] = [
  UP,
  { basis: 'panic', serve: ({ inService }) => inService.up },
  { basis: 'standby', serve: ({ standby }) => standby.up },
  { basis: 'flapping', serve: ({ inService }) => inService.flapping },
  { basis: 'flapping', serve: ({ standby }) => standby.flapping },
  { basis: 'unknown', serve: ({ inService }) => inService.unknown },
  { basis: 'unknown', serve: ({ standby }) => standby.unknown },
  ...unheldLevels('drained', 'up'),
  ...unheldLevels('drained', 'flapping'),
  {
    basis: 'drained',
    isHeld: true,
    serve: ({ drained, isHeld }) => (isHeld ? [...drained.up, ...drained.flapping] : []),
  },
  ...drainedLevels('drained', 'unknown'),
  ...failedLevels('disputed', 'disputed'),
  ...failedLevels('all-down', 'passive').map((level): Level => ({ ...level, isOwn: true })),
  ...failedLevels('all-down', 'down'),
  ...failedLevels('unreachable', 'unreachable'),
  ...failedLevels('never-up', 'living'),
  ...failedLevels('never-up', 'responding'),
  ...failedLevels('never-up', 'neverUp'),
  ...failedLevels('all-down', 'unready'),
]

function failedLevels(basis: Basis, rank: keyof ByHealth): readonly Level[] {
  return [
    { basis, serve: ({ inService }) => inService[rank] },
    { basis, serve: ({ standby }) => standby[rank] },
    ...drainedLevels(basis, rank),
  ]
}

function drainedLevels(basis: Basis, rank: keyof ByHealth): readonly Level[] {
  return [
    ...unheldLevels(basis, rank),
    { basis, isHeld: true, serve: ({ drained, isHeld }) => (isHeld ? drained[rank] : []) },
  ]
}

function unheldLevels(basis: Basis, rank: keyof ByHealth): readonly Level[] {
  return [
    { basis, isByTeam: true, serve: ({ drainedByTeam, isHeld }) => (isHeld ? [] : drainedByTeam[rank]) },
    { basis, serve: ({ drained, isHeld }) => (isHeld ? [] : drained[rank]) },
  ]
}

/** Whether a choice was made among the endpoints that only a team has drained. */
export function isAmongTeamDrains({ level }: Choice): boolean {
  return LEVELS[level]?.isByTeam === true
}

/** Whether a choice was made among the pools that manual failback holds. */
export function isAmongHeld({ level }: Pick<Choice, 'level'>): boolean {
  return LEVELS[level]?.isHeld === true
}
