import type { Family } from '@windrose/steering'
import type { Group } from './clients.ts'
import { treeOf } from './pools.ts'
import { type Breach, searchLosses } from './search.ts'
import type { Trial } from './trial.ts'

/**
 * Proves that clients get healthy addresses after any loss of up to `lost` sites, in each family that they have in `intended`: the
 * service with every pool filled and nothing drained. Spill and trickle only add sites that are up, so they cannot break this.
 */
export function proveSurvival(
  trial: Trial,
  intended: Trial,
  groups: readonly Group[],
  lost: number,
): Breach | undefined {
  const followsIpv4 = treeOf(trial.service).some(({ missingFamily }) => missingFamily === 'same_site')
  const needed = new Map<Group, readonly Family[]>()
  for (const group of groups) {
    const families = intended.ask(group.client, []).flatMap(({ family, sites }) => (sites.length > 0 ? family : []))
    needed.set(group, families)
  }
  return searchLosses(groups, lost, (group, down) => {
    const answers = trial.ask(group.client, down)
    const has = (wanted: Family): boolean => answers.some(({ family, sites }) => family === wanted && sites.length > 0)
    // With one site for both families, clients of a site without IPv6 use IPv4.
    const missing = needed.get(group)!.find((family) => !has(family) && !(followsIpv4 && has('ipv4')))
    const family = answers.find(({ isUnwell }) => isUnwell)?.family ?? missing
    if (family !== undefined) return { member: group.members[0]!, family, down, full: [], site: undefined }
    return { consulted: answers.flatMap(({ consulted }) => consulted) }
  })
}
