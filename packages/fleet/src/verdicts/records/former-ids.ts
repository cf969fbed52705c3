import { parseEndpointId, parsePoolId, serviceOfId } from '@windrose/text'

/**
 * Finds the former ids (`SERVICE/SITE/TARGET`) of endpoints whose service or site was renamed: removed ones with the same target.
 * Among several, the one with the same service counts, then the one with the same site.
 */
export function findFormerIds(ids: readonly string[], before: readonly string[]): ReadonlyMap<string, string> {
  const present = new Set(ids)
  const known = new Set(before)
  const removed = before.filter((id) => !present.has(id))
  const gone = Map.groupBy(removed, (id) => parseEndpointId(id).endpoint)
  const former = new Map<string, string>()
  if (gone.size === 0) return former
  for (const id of ids) {
    const { service, site, endpoint } = parseEndpointId(id)
    const same = known.has(id) ? undefined : gone.get(endpoint)
    if (same === undefined) continue
    const ofService = same.filter((other) => serviceOfId(other) === service)
    const ofSite = same.filter((other) => parsePoolId(other).site === site)
    const [only] = [ofService, ofSite, same].find((some) => some.length === 1) ?? []
    if (only !== undefined) former.set(id, only)
  }
  return former
}
