import { splitEndpointId } from '@windrose/overrides'

/**
 * Finds the former ids (`SERVICE/SITE/TARGET`) of endpoints whose service or site was renamed: removed ones with the same target.
 * Among several, the one with the same service counts, then the one with the same site.
 */
export function findFormerIds(ids: readonly string[], before: readonly string[]): ReadonlyMap<string, string> {
  const [present, known] = [new Set(ids), new Set(before)]
  const gone = new Map<string, string[]>()
  for (const id of before) {
    if (present.has(id)) continue
    const target = splitEndpointId(id).endpoint
    gone.set(target, [...(gone.get(target) ?? []), id])
  }
  const former = new Map<string, string>()
  if (gone.size === 0) return former
  for (const id of ids) {
    const { service, site, endpoint } = splitEndpointId(id)
    const same = known.has(id) ? undefined : gone.get(endpoint)
    if (same === undefined) continue
    const ofService = same.filter((one) => splitEndpointId(one).service === service)
    const ofSite = same.filter((one) => splitEndpointId(one).site === site)
    const [only] = [ofService, ofSite, same].find((some) => some.length === 1) ?? []
    if (only !== undefined) former.set(id, only)
  }
  return former
}
