import { isSharing } from '../health/endpoint-health.ts'
import { healthOf } from '../health/health-table.ts'
import type { PoolState } from '../health/pool-state.ts'
import type { Step } from '../service.ts'
import { clientAreaIn } from './geo.ts'
import type { StepContext, Tier } from './tier.ts'

/**
 * Joins the pools that share their clients into one tier. Pools that are marked as sharing their clients join the tier of the first one
 * (C11), if they serve at the same time anyway. The tiers of `failover` never do, and neither does a pool that `geo` lists only as a spare.
 * Fences have dropped their pools already.
 *
 * `steps` are those that have made the tiers. Returns the same list if nothing changes.
 */
export function shareClients(
  tiers: readonly Tier[],
  steps: readonly Step[],
  circumstances: StepContext,
): readonly Tier[] {
  const isSharing = (state: PoolState): boolean => isSharingPool(state, circumstances)
  const at = tiers.findIndex((tier) => tier.some(isSharing))
  if (at < 0) return tiers
  const first = tiers[at]!.find(isSharing)!
  const joins = (state: PoolState): boolean =>
    isSharing(state) && steps.every((step) => mayServeTogether(step, [first.position, state.position], circumstances))
  const later = tiers.slice(at + 1)
  const joining = later.flatMap((tier) => tier.filter(joins))
  if (joining.length === 0) return tiers
  const joined = [...tiers[at]!, ...joining].sort((a, b) => a.position - b.position)
  const rest = later.map((tier) => tier.filter((state) => !joining.includes(state)))
  return [...tiers.slice(0, at), joined, ...rest.filter(({ length }) => length > 0)]
}

/** Whether a pool is marked as sharing its clients. One marked endpoint is enough, because an endpoint that is forced up has no mark. */
export function isSharingPool({ inService }: PoolState, { client, health }: StepContext): boolean {
  return inService.up.some(({ index }) => isSharing(healthOf(health, index, client.view)))
}

/** Whether a step lets these pools have clients at the same time. */
export function mayServeTogether(step: Step, positions: readonly number[], { client }: StepContext): boolean {
  const hasAll = (group: readonly number[]): boolean => positions.every((position) => group.includes(position))
  if (step.kind === 'failover') return step.tiers.some(hasAll)
  if (step.kind !== 'geo') return true
  const { tiers } = clientAreaIn(step, client)
  const areUnlisted = !tiers.some((group) => positions.some((position) => group.includes(position)))
  const isFirstSomewhere = (position: number): boolean =>
    step.areas.some((area) => area.tiers[0]?.includes(position) ?? !area.fence)
  return areUnlisted || tiers.some(hasAll) || positions.every(isFirstSomewhere)
}
