import type { Family } from '@windrose/steering'
import type { GroupMember, GuaranteeGroup } from './clients.ts'

/** A state in which some clients do not get what is guaranteed. Sites are indexes. */
export interface Breach {
  readonly member: GroupMember
  readonly family: Family
  readonly down: readonly number[]
  readonly full: readonly number[]
  /** Where they go; undefined if they get no healthy address. */
  readonly site: number | undefined
}

/** Evaluates one group after one loss. If all is well, returns the sites whose loss can change the group's answers. */
export type Evaluate<Clients = GuaranteeGroup, Found = Breach> = (
  group: Clients,
  down: readonly number[],
) => Found | { readonly consulted: readonly number[] }

/**
 * Finds a breach with the fewest lost sites, among all losses of up to `most`.
 *
 * The loss of a site that a decision did not consult leaves its answers as they are. So every loss has the answers of a loss that
 * is reached by taking away consulted sites one by one, and only those are tried: with `nearest` that is one of each size.
 */
export function searchLosses<Clients, Found extends object>(
  groups: readonly Clients[],
  most: number,
  evaluate: Evaluate<Clients, Found>,
): Found | undefined {
  let open = groups.map((group) => ({ group, losses: [[]] as readonly (readonly number[])[] }))
  for (let size = 0; size <= most && open.length > 0; size++) {
    const next: typeof open = []
    for (const { group, losses } of open) {
      const larger = new Map<string, readonly number[]>()
      for (const down of losses) {
        const found = evaluate(group, down)
        if (!('consulted' in found)) return found
        for (const site of size === most ? [] : found.consulted) {
          if (down.includes(site)) continue
          const loss = withSite(down, site)
          larger.set(loss.join(), loss)
        }
      }
      if (larger.size > 0) next.push({ group, losses: [...larger.values()] })
    }
    open = next
  }
  return undefined
}

/** All losses of up to `most` of these sites, the smallest first. */
export function* listLosses(sites: readonly number[], most: number): Generator<readonly number[]> {
  function* choose(size: number, from: number): Generator<readonly number[]> {
    if (size === 0) yield []
    for (let i = from; size > 0 && i <= sites.length - size; i++) {
      for (const rest of choose(size - 1, i + 1)) yield [sites[i]!, ...rest]
    }
  }
  for (let size = 0; size <= Math.min(most, sites.length); size++) yield* choose(size, 0)
}

/** A sorted list with one more site. */
export function withSite(sites: readonly number[], site: number): readonly number[] {
  return [...sites, site].sort((a, b) => a - b)
}

/** Leaves out every site without which `breachOf` still finds a breach. */
export function shrinkBreach(
  first: Breach,
  list: 'down' | 'full',
  breachOf: (sites: readonly number[]) => Breach | undefined,
): Breach {
  return first[list].reduce((least, site) => breachOf(least[list].filter((other) => other !== site)) ?? least, first)
}
