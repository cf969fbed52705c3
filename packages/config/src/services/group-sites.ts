import type { Site } from '../configuration.ts'
import type { ServiceSettings } from '../schema/service.ts'

/**
 * Groups the sites that must not be together in one answer: each site alone, or all sites that share a risk group directly or through
 * others. The result gives the group number of a site index, or undefined if the service does not ask for groups.
 */
export function groupSites(
  distinctBy: ServiceSettings['distinct_by'],
  sites: readonly Site[],
): (site: number) => number | undefined {
  if (distinctBy === undefined) return () => undefined
  if (distinctBy === 'site') return (site) => site
  const groups = sites.map((_, index) => index)
  const firstOf = new Map<string, number>()
  for (const [index, { riskGroups }] of sites.entries()) {
    for (const risk of riskGroups) {
      const first = firstOf.get(risk)
      if (first === undefined) firstOf.set(risk, index)
      else mergeGroups(groups, groups[first]!, groups[index]!)
    }
  }
  return (site) => groups[site]
}

function mergeGroups(groups: number[], kept: number, merged: number): void {
  for (const [index, group] of groups.entries()) if (group === merged) groups[index] = kept
}
