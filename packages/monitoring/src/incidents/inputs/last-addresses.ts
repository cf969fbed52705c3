import type { FamilyRecord, PoolRecord } from '@windrose/fleet'
import { FAMILIES } from '@windrose/guarantees'
import type { Family } from '@windrose/steering'
import { elapsedMs } from '@windrose/system'

/* With nested services, one service can have several pools at a site. These functions read them as one. */

/** The pool that had a site's last healthy address. Undefined if the site still has one, or if this process has never seen one. */
export function findLastServingPool(pools: readonly PoolRecord[], family: Family): FamilyRecord | undefined {
  const [last] = pools.map((pool) => pool[family]).sort((a, b) => elapsedMs(a.servedUntil, b.servedUntil))
  return Number.isFinite(last?.servedUntil) ? last : undefined
}

/** Whether a site has served, and now has only addresses of a family that have never worked. */
export function isReplaced(pools: readonly PoolRecord[]): boolean {
  return FAMILIES.some((family) => {
    const loss = findLastServingPool(pools, family)
    if (loss === undefined) return false
    const listed = pools.map((pool) => pool[family]).filter(({ state }) => state !== 'empty')
    // After a long time without addresses, the next ones are a new start, and no replacement.
    const isNewStart = listed.every(
      ({ state, since }) => state === 'starting' && elapsedMs(loss.servedUntil, since) > REPLACING_MS,
    )
    return !isNewStart && listed.every(({ best }) => best === 'never up')
  })
}

const REPLACING_MS = 300_000
