import { teamOfAuthor } from '@windrose/system'
import { isDrainAfterFall } from './drain-after-fall.ts'
import type { Override } from './override.ts'

/** Who has made an override. A `hold` of manual failback belongs to the owner of the service, who may force the pool up. */
export type OverrideOwner = 'platform' | 'team' | 'hold'

/**
 * Who has made an override. Stores and state files have the owner only in the text of the author. It is read once, and kept beside the
 * override.
 */
export function overrideOwner(override: Override): OverrideOwner {
  return OWNERS.getOrInsertComputed(override, () => readOwner(override))
}

function readOwner(override: Override): OverrideOwner {
  if (isDrainAfterFall(override)) return 'hold'
  return teamOfAuthor(override.author) === undefined ? 'platform' : 'team'
}

/** Whether an operator of the platform has made the override, and not a team or a manual failback. */
export function isOfPlatform(override: Override): boolean {
  return overrideOwner(override) === 'platform'
}

const OWNERS = new WeakMap<Override, OverrideOwner>()
