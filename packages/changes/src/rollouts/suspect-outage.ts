import type { Fleet, IndexedEndpoint } from '@windrose/fleet'
import { ownDetails } from './trial-states.ts'

/**
 * Says so if the endpoints that abort a rollout seem to have failed with their site. The rollout is aborted all the same (ER3), but
 * nobody should look for a mistake in a check during a fire. `fallen` have gone down under unchanged checks, and `passing` pass
 * changed ones.
 */
export function suspectOutage(
  fleet: Fleet,
  failing: readonly IndexedEndpoint[],
  fallen: readonly IndexedEndpoint[],
  passing: readonly IndexedEndpoint[],
): string | undefined {
  const siteOf = (endpoint: IndexedEndpoint): string => fleet.verdicts.records.of(endpoint).pool.site
  const [site, ...others] = new Set(failing.map(siteOf))
  const isThere = (endpoint: IndexedEndpoint): boolean => siteOf(endpoint) === site
  if (site === undefined || others.length > 0 || passing.some(isThere)) return undefined
  const suspicion = `site ${site} may be down, and the change may be harmless`
  if (fallen.some(isThere)) return `${suspicion} (unchanged checks have failed there too)`
  const details = ownDetails(fleet)
  const isSilent = failing.every(({ counting }) => counting.every((position) => details(position)?.isSilent))
  return isSilent && passing.length > 0 ? `${suspicion} (changed checks pass at other sites)` : undefined
}
