import { answeredOf, FAILING_MS, type HealthView, type HeldEndpoint, type ListState } from './list-state.ts'
import {
  hasMissed,
  type ListedEndpoint,
  SOURCE_LIMITS,
  type SourceList,
  timeAfter,
  withoutStandby,
} from './source-list.ts'

/*
 * Where grace periods begin and end. The server that takes a list may know less than the others, so each server holds what it sees
 * healthy itself. A removal by name or with `force` has no grace period, and neither has a list that keeps
 * at least half of its endpoints, one of them up.
 */

/** The endpoints to hold when `next` replaces `before`. `reviewHeld` then lets go of those that are not needed. */
export function holdDropped(
  before: ListState | undefined,
  next: ListState,
  { graceMs, wallMs }: { readonly graceMs: number; readonly wallMs: number },
  health: HealthView,
): readonly HeldEndpoint[] {
  const { list, listed } = next
  const heldBefore = before === undefined ? [] : answeredOf(before)
  const present = new Map<string, ListedEndpoint | HeldEndpoint>(
    [...(before?.listed ?? []), ...heldBefore].map((one) => [one.address, one]),
  )
  const held = new Map<string, HeldEndpoint>()
  const hold = ({ address, weight, standby }: ListedEndpoint, why: HeldEndpoint['why'], forMs: number): void => {
    const known = present.get(address)
    // A broken source repeats itself, which must not extend the grace period.
    const until = Math.min(
      health.now + forMs,
      known !== undefined && 'until' in known ? known.until : Number.POSITIVE_INFINITY,
    )
    if (until > health.now)
      held.set(address, { address, ...(weight !== undefined && { weight }), ...(standby && { standby }), why, until })
  }
  for (const one of list.endpoints) {
    if (one.heldUntil === undefined || present.get(one.address)?.ready === false) continue
    const forMs = timeAfter(list, one.heldUntil)
    if (present.has(one.address)) hold(one, 'sudden', forMs)
    // What has left here stays away. A new server may get the version long after it was written.
    else if (before === undefined)
      hold(
        one,
        'sudden',
        Math.min(list.writtenAt === undefined ? Number.POSITIVE_INFINITY : forMs, one.heldUntil - wallMs),
      )
  }
  if (before === undefined) return [...held.values()]
  if (isForced(before.list, list)) {
    // Release 0.2.0 leaves out standby endpoints because it does not know them. An upgraded server lists them again.
    for (const one of list.writtenAt === undefined ? present.values() : []) {
      const isLeftOut = one.standby && !held.has(one.address) && !listed.some(({ address }) => address === one.address)
      if (isLeftOut && health.isHealthy(list, one.address)) hold(one, 'replaced', graceMs)
    }
    return [...held.values()]
  }

  const wanted = new Set(listed.map(({ address }) => address))
  // The server that takes the listing of a whole site judges it, but only against what it knows.
  const isSudden = (!list.isWhole || hasMissed(list, before.list)) && isHalved(before.listed, listed)
  const hasRecovered = !isHalved([...present.values()], listed)
  for (const [address, one] of present) {
    // If it were held, it would be up without the report of its source.
    if (one.ready === false) continue
    if (wanted.has(address) || held.has(address) || list.edits?.at[address] !== undefined) continue
    const staysSudden = 'why' in one && one.why === 'sudden' && !hasRecovered
    if ('why' in one || health.isHealthy(list, address))
      hold(one, isSudden || staysSudden ? 'sudden' : 'replaced', graceMs)
  }
  return [...held.values()].slice(0, SOURCE_LIMITS.endpoints)
}

/** Standby endpoints do not hide the loss of the others. */
function isHalved(before: readonly ListedEndpoint[], after: readonly ListedEndpoint[]): boolean {
  return after.length < before.length / 2 || withoutStandby(after).length < withoutStandby(before).length / 2
}

/** Release 0.2.0 does not say whether it was forced, so its lists hold only what they name. */
function isForced(before: SourceList, { at, forcedAt, writtenAt, edits }: SourceList): boolean {
  // Edits name what was removed in the versions between.
  if (edits !== undefined) return forcedAt === at
  return writtenAt === undefined || (forcedAt !== undefined && forcedAt > before.at)
}

/** Lets go of held endpoints that are dead, over or no longer needed, and calls in lapsed ones that are needed. */
export function reviewHeld(state: ListState, health: HealthView): ListState {
  const held = state.held.flatMap((one) => review(one, state, health) ?? [])
  return held.length === state.held.length && held.every((one, i) => one === state.held[i]) ? state : { ...state, held }
}

function review(one: HeldEndpoint, { list, listed }: ListState, health: HealthView): HeldEndpoint | undefined {
  const { address, why, until, isNeeded, failedAt } = one
  if (until <= health.now || (why !== 'lapsed' && health.isDown(list, address))) return undefined
  if (why === 'sudden' || !health.hasVerdicts) return one
  if (why === 'replaced') {
    // A list that has become empty awaits nothing, so its clients go to other pools if there are any.
    const isAwaited =
      health.hasChecks(list, address) &&
      !(listed.length > 0 ? health.isReplaced(list, one) : health.hasListedUp(list, address))
    return isAwaited ? one : undefined
  }
  if (health.hasListedUp(list, address)) return isNeeded ? { ...one, isNeeded: undefined, failedAt: undefined } : one
  if (health.isHealthy(list, address))
    return isNeeded && failedAt === undefined ? one : { ...one, isNeeded: true, failedAt: undefined }
  if (failedAt === undefined) return { ...one, isNeeded: true, failedAt: health.now }
  return health.now - failedAt < FAILING_MS ? one : undefined
}
