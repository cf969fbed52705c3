import type { Pool } from '@windrose/steering'
import { type Compilation, isKnownEntry, reportAtKey, reportError } from '../compilation.ts'
import { suggest } from '../problems/hint.ts'
import type { TierSettings } from '../schema/policy.ts'
import type { DocumentPath } from '../yaml/document-path.ts'

/** The pools that a step can refer to, in their order. */
export type NamedPools = readonly Pick<Pool, 'siteName'>[]

/** Turns tiers of sites into groups of pool indexes, most preferred first. Each site may be listed once. */
export function compileTiers(
  compilation: Compilation,
  pools: NamedPools,
  { tiers, path }: { tiers: readonly TierSettings[]; path: DocumentPath },
): readonly (readonly number[])[] {
  const seen = new Set<number>()
  return tiers
    .map((tier, i) => {
      const tierPath = [...path, i]
      return [tier].flat().flatMap((site, j) => {
        const sitePath = typeof tier === 'string' ? tierPath : [...tierPath, j]
        const pool = poolAt(compilation, pools, site, sitePath)
        if (pool === undefined) return []
        if (seen.has(pool)) reportError(compilation, sitePath, `"${site}" is listed twice`)
        seen.add(pool)
        return [pool]
      })
    })
    .filter((tier) => tier.length > 0)
}

/** The index of the pool at a site. If the service has none there, reports a problem and returns undefined. */
export function poolAt(
  compilation: Compilation,
  pools: NamedPools,
  site: string,
  path: DocumentPath,
): number | undefined {
  const index = pools.findIndex((pool) => pool.siteName === site)
  if (index !== -1) return index
  const names = pools.map((pool) => pool.siteName)
  const message = isKnownEntry(compilation, 'sites', site)
    ? `the service has no pool at "${site}"`
    : `there is no site "${site}"`
  const hint = suggest(site, () => names, names.length === 0 ? undefined : `its pools are at ${names.join(', ')}`)
  reportAtKey(compilation, { severity: 'error', path, message, hint })
  return undefined
}
