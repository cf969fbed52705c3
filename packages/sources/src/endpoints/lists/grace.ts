import type { HealthView } from './health-view.ts'
import { answeredHeldOf, type Grace, type HeldEndpoint, type ListState, timeFailure } from './list-state.ts'
import type { ListTerms } from './list-terms.ts'
import {
  familyIndexOf,
  hasMissed,
  type ListedEndpoint,
  remainsOf,
  SOURCE_LIMITS,
  withoutStandby,
} from './source-list.ts'

/*
 * A healthy endpoint that its source drops stays for a grace period, unless it is removed by name or with `force`. `graceOf`
 * decides that, and is asked twice. The server that takes a listing writes the result into the lists (`markHeld`), because only it
 * sees all lists of a site change together. It may know less than the others, so each server also decides by its own verdicts when
 * a list arrives (`holdDropped`).
 */

/** An endpoint that is answered when a new version arrives. */
type Present = ListedEndpoint | HeldEndpoint

/** How much smaller a new version is. */
interface Shrinkage {
  /** It lists less than half of what the last version listed, so the source may be broken. */
  readonly isSudden: boolean
  /** It lists at least half of what is answered, held endpoints included. */
  readonly hasRecovered: boolean
}

/** The grace period that a dropped endpoint gets; undefined if it goes at once. */
function graceOf(endpoint: Present, isHealthy: boolean, { isSudden, hasRecovered }: Shrinkage): Grace | undefined {
  // A held endpoint loses the report of its source, so one that is not ready would come up.
  if (endpoint.ready === false) return undefined
  if ('hold' in endpoint) return isSudden || (endpoint.hold === 'sudden' && !hasRecovered) ? 'sudden' : 'replaced'
  if (!isHealthy) return undefined
  return isSudden ? 'sudden' : 'replaced'
}

function measureShrinkage(present: readonly Present[], next: readonly ListedEndpoint[]): Shrinkage {
  // Standby endpoints must not hide the loss of the others.
  const halves = (before: readonly Present[]): boolean =>
    next.length < before.length / 2 || withoutStandby(next).length < withoutStandby(before).length / 2
  return { isSudden: halves(present.filter((endpoint) => !('hold' in endpoint))), hasRecovered: !halves(present) }
}

/** The endpoints that a source lists for one service, and the state of the list that they replace. */
export interface Replacement {
  readonly before: ListState | undefined
  readonly endpoints: readonly ListedEndpoint[]
  /** The last addresses of a family count as dropped suddenly, and stay for BRIDGE_MS even if they are not healthy. */
  readonly isBridged?: boolean | undefined
}

/**
 * For how long the last addresses of a family stay after they were deleted. Terraform changes a TTL by deleting the RRset and adding it
 * again. Without an address in between, the host would be compiled out of its zone, and resolvers would cache the denial.
 */
export const BRIDGE_MS = 10_000

/**
 * Returns the new endpoints of each list that a source has sent at once. Those that it has dropped suddenly are added, with `heldUntil`.
 * Standby endpoints are left to `holdDropped`, because they are not among the `endpoints` of a list. `offsetMs` converts the time of the
 * SteadyClock to the time of day. `isWhole` is true if the lists are all those of a site.
 */
export function markHeld(
  replacements: readonly Replacement[],
  { graceMs, wallMs, offsetMs }: Readonly<Record<'graceMs' | 'wallMs' | 'offsetMs', number>>,
  health: HealthView,
  isWhole = false,
): readonly (readonly ListedEndpoint[])[] {
  const present = replacements.map(({ before }): readonly Present[] =>
    before ? withoutStandby([...before.listed, ...before.held.filter(({ hold }) => hold === 'sudden')]) : [],
  )
  const measured = measureShrinkage(present.flat(), withoutStandby(replacements.flatMap(({ endpoints }) => endpoints)))
  const shrinkage = isWhole && dropsOneHost(replacements, health) ? { ...measured, isSudden: false } : measured
  return replacements.map(({ before, endpoints, isBridged = false }, i) => {
    const families = new Set(endpoints.map(({ address }) => familyIndexOf(address)))
    const wanted = new Set(endpoints.map(({ address }) => address))
    const held = present[i]!.flatMap((endpoint): ListedEndpoint[] => {
      const { address } = endpoint
      if (wanted.has(address)) return []
      const isHealthy = health.isHealthy(before!.list, address)
      const isLast = isBridged && !families.has(familyIndexOf(address))
      if (!isLast && graceOf(endpoint, isHealthy, shrinkage) !== 'sudden') return []
      if ('hold' in endpoint) return [{ ...remainsOf(endpoint), heldUntil: endpoint.until + offsetMs }]
      const forMs = Math.max(isHealthy ? graceMs : 0, isLast ? BRIDGE_MS : 0)
      return forMs > 0 ? [{ ...endpoint, heldUntil: wallMs + forMs }] : []
    })
    return [...endpoints, ...held.slice(0, SOURCE_LIMITS.endpoints)]
  })
}

/** The deletion of one application does not look like a broken source, even if it was the only one. */
function dropsOneHost(replacements: readonly Replacement[], health: HealthView): boolean {
  const [first, second] = replacements.filter(
    ({ before, endpoints }) => endpoints.length < (before?.listed.length ?? 0),
  )
  return second === undefined && first?.endpoints.length === 0 && health.isHost(first.before!.list)
}

/** The endpoints to hold when `next` replaces `before`. `stepGrace` then releases those that are not needed. */
export function holdDropped(
  before: ListState | undefined,
  { list, listed }: ListState,
  { graceMs, isForced, holdMs }: ListTerms & { readonly graceMs: number },
  health: HealthView,
): readonly HeldEndpoint[] {
  const present = new Map<string, Present>(
    before && [...before.listed, ...answeredHeldOf(before)].map((endpoint) => [endpoint.address, endpoint]),
  )
  const held = new Map<string, HeldEndpoint>()
  const keep = (kept: ListedEndpoint, hold: Grace, forMs: number): void => {
    const { address, standby } = kept
    const known = present.get(address)
    const earlier = known && 'hold' in known ? known : undefined
    // A broken source repeats itself, which must not extend the grace period.
    const until = Math.min(health.now + forMs, earlier?.until ?? Number.POSITIVE_INFINITY)
    const endpoint = { ...remainsOf(kept), ...(standby && { standby }) }
    if (until > health.now) held.set(address, { ...endpoint, hold, until, failedAt: earlier?.failedAt })
  }
  for (const endpoint of list.endpoints) {
    const known = present.get(endpoint.address)
    // An endpoint that this server has already released does not come back.
    const canStay = known === undefined ? before === undefined : known.ready !== false
    if (endpoint.heldUntil !== undefined && canStay) keep(endpoint, 'sudden', holdMs(endpoint.heldUntil))
  }
  if (before === undefined || isForced) return [...held.values()]

  const wanted = new Set(listed.map(({ address }) => address))
  const replaced = new Set(list.edits?.replaced)
  const isDeleted = (address: string): boolean => list.edits?.at[address] !== undefined && !replaced.has(address)
  const dropped = present
    .values()
    .filter(({ address }) => !wanted.has(address) && !held.has(address) && !isDeleted(address))
    .toArray()
  const measured = measureShrinkage([...present.values()], listed)
  // The writer of a whole site has measured all its lists together. That stands unless it did not know the last version.
  const shrinkage = list.isWhole && !hasMissed(list, before.list) ? { ...measured, isSudden: false } : measured
  for (const endpoint of dropped) {
    const grace = graceOf(endpoint, health.isHealthy(list, endpoint.address), shrinkage)
    if (grace !== undefined) keep(endpoint, grace, graceMs)
  }
  return [...held.values()].slice(0, SOURCE_LIMITS.endpoints)
}

/** The next state of an endpoint in its grace period: the same object if nothing changes, and undefined if it goes. */
export function stepGrace(endpoint: HeldEndpoint, state: ListState, health: HealthView): HeldEndpoint | undefined {
  if (!health.hasVerdicts) return endpoint
  if (endpoint.hold === 'replaced' && !lacksReplacement(endpoint, state, health)) return undefined
  return timeFailure(endpoint, health.isDown(state.list, endpoint.address), health.now)
}

function lacksReplacement(endpoint: HeldEndpoint, { list, listed }: ListState, health: HealthView): boolean {
  if (!health.hasChecks(list, endpoint.address))
    return listed.length === 0 && health.isHost(list) && health.isNeeded(list, endpoint.address)
  // A list that has become empty awaits no new endpoint, so its clients go to other pools if they can.
  const isAwaited = listed.length > 0 && !health.isReplaced(list, endpoint)
  return isAwaited || health.isNeeded(list, endpoint.address)
}
