import { teamOfAuthor } from '@windrose/system'
import { isDrainAfterFall } from './drain-after-fall.ts'
import type { Override } from './override.ts'

/** Who has made an override. A `hold` of manual failback belongs to the owner of the service, who may force the pool up. */
export type Owner =
  | { readonly kind: 'platform' | 'hold'; readonly team?: undefined }
  | { readonly kind: 'team'; readonly team: string }

/** Stores and state files have the owner only in the text of the author. It is read once, and kept beside the override. */
export function ownerOf(override: Override): Owner {
  const known = OWNERS.get(override)
  if (known !== undefined) return known
  const team = teamOfAuthor(override.author)
  const owner: Owner =
    team === undefined ? { kind: isDrainAfterFall(override) ? 'hold' : 'platform' } : { kind: 'team', team }
  OWNERS.set(override, owner)
  return owner
}

export function isOfPlatform(override: Override): boolean {
  return ownerOf(override).kind === 'platform'
}

const OWNERS = new WeakMap<Override, Owner>()
