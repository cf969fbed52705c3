import { hash } from 'node:crypto'
import type { TwoPhaseSet } from '@windrose/store'
import {
  formatOverrideTarget,
  formatPoolId,
  HOLD_AUTHOR,
  isHold,
  type OverrideTarget,
  type PoolId,
} from '@windrose/text'
import type { Override } from './override.ts'

/**
 * The drain for a pool with `failback: manual` that went down. It keeps the pool out of service until an operator clears it.
 * Every server that notices this makes the same drain: its id depends only on the pool and the number of earlier drains.
 * `isElsewhere` tells a drain that has followed its addresses to another pool, and so no longer holds this one.
 */
export function drainAfterFall(
  { service, site }: PoolId,
  { made, cleared }: TwoPhaseSet<Override>,
  timeMs: number,
  isElsewhere: (drain: Override) => boolean = () => false,
): Override | undefined {
  const idOf = (count: number): string => hash('sha256', `failback ${service}/${site} ${count}`, 'hex').slice(0, 8)
  let count = 0
  while (cleared.has(idOf(count)) || (made.has(idOf(count)) && isElsewhere(made.get(idOf(count))!))) count++
  const id = idOf(count)
  if (made.has(id)) return undefined
  const target = { kind: 'pool', service, site } as const
  return { id, target, action: 'drain', reason: reasonFor(target), author: HOLD_AUTHOR, createdAt: timeMs }
}

/** An override with another target, to show it after its addresses were renamed. The reason of a hold gets the command for that target. */
export function withTarget(made: Override, target: OverrideTarget): Override {
  if (formatOverrideTarget(target) === formatOverrideTarget(made.target)) return made
  const renamed = (service: string): string =>
    'service' in made.target && 'service' in target && service === made.target.service ? target.service : service
  return {
    ...made,
    target,
    ...(isDrainAfterFall(made) && { reason: reasonFor(target) }),
    ...(made.outage && { outage: made.outage.map(renamed) }),
    made,
  }
}

function reasonFor(target: OverrideTarget): string {
  return `the pool failed and has "failback: manual"; to use it again: windrose failback ${formatHeldPool(target)}`
}

/** The pool that `windrose failback` takes. After a merge, a hold has only some of its endpoints. */
export function formatHeldPool(target: OverrideTarget): string {
  return target.kind === 'endpoint' ? formatPoolId(target) : formatOverrideTarget(target)
}

/** Whether an override is a hold (`isHold`). Unlike the API, a server still knows the target with which it was made: a pool. */
export function isDrainAfterFall(override: Override): boolean {
  const { action, author, target, percent } = override.made ?? override
  return target.kind === 'pool' && isHold({ action, author, percent, kind: target.kind })
}
