import { formatFirst } from '@windrose/text'
import type { Draft, ValueWithOrigin, YamlSection } from './draft.ts'
import { freeName } from './names.ts'
import { canSplit, listPools, renamePools, splitPool, type WrittenPool } from './written-pools.ts'

/**
 * Puts the pools that share an address at one site, so that one drain takes the address out of all services. A source names the sites
 * of each record separately: `eu`, `eu-central-1` and `primary` may be one load balancer. No answer changes.
 */
export function joinSites(draft: Draft): void {
  splitMixedPools(draft)
  const renames = new Map<YamlSection, Map<string, string>>()
  for (const [pool, site] of nameSites(draft, groupPools(listPools(draft)).groups)) {
    if (site === pool.site) continue
    renames.getOrInsertComputed(pool.service, () => new Map()).set(pool.site, site)
  }
  for (const [service, names] of renames) renamePools(service, names)
  const used = new Set(listPools(draft).map(({ site }) => site))
  for (const site of draft.sites.keys()) if (!used.has(site)) draft.sites.delete(site)
  reportMixedPools(draft)
}

/** Names the weighted records that could not be split, and so hand out addresses of other sites. */
function reportMixedPools(draft: Draft): void {
  const pools = listPools(draft)
  const located = pools.filter(({ isDrawn }) => !isDrawn)
  const sites = new Map(located.flatMap(({ site, targets }) => targets.map((target) => [target, site])))
  const drawn = new Map<unknown, WrittenPool>(
    pools.filter((pool) => pool.isDrawn && !pool.isNested).map((pool) => [pool.service, pool]),
  )
  for (const [name, service] of draft.services) {
    const { value, origin } = service as ValueWithOrigin
    const pool = drawn.get(value)
    if (pool === undefined || origin.position === undefined) continue
    const others = new Set(pool.targets.flatMap((target) => sites.get(target) ?? []))
    others.delete(pool.site)
    if (others.size === 0) continue
    draft.toDo(
      origin.position,
      `service ${name}: its pool at "${pool.site}" has addresses of ${formatFirst(
        [...others].map((site) => `"${site}"`),
        5,
      )}: a pool at each site would change the answers`,
      'when you drain one of those sites, drain its address in this service too',
    )
  }
}

/** Pools that belong to one site. */
interface Group {
  readonly pools: WrittenPool[]
  readonly services: Set<YamlSection>
  /** The site of the pools that cannot move, if there are any. */
  fixedSite: string | undefined
}

/** Splits the pools of weighted records by site. Such records become one pool, although their addresses may be at several sites. */
function splitMixedPools(draft: Draft): void {
  const pools = listPools(draft)
  const { byTarget } = groupPools(pools.filter((pool) => !canSplit(pool)))
  for (const pool of pools.filter(canSplit)) splitPool(draft, pool, (target) => byTarget.get(target))
}

/** Groups the pools that share an address. Small pools come first, so that a pool with the addresses of two rival sites joins neither. */
function groupPools(pools: readonly WrittenPool[]): { groups: Group[]; byTarget: Map<string, Group> } {
  const byTarget = new Map<string, Group>()
  const groups = new Set<Group>()
  const { fixed = [], free = [] } = Object.groupBy(pools, ({ isFixed }) => (isFixed ? 'fixed' : 'free'))
  for (const [site, members] of Map.groupBy(fixed, ({ site }) => site)) {
    const group = createGroup(members, site)
    groups.add(group)
    for (const target of members.flatMap(({ targets }) => targets)) byTarget.getOrInsert(target, group)
  }
  for (const pool of free.toSorted((a, b) => a.targets.length - b.targets.length)) {
    const own = createGroup([pool])
    const sharing = [...new Set(pool.targets.flatMap((target) => byTarget.get(target) ?? [])), own]
    const isOneSite =
      !(pool.isDrawn && pool.targets.some((target) => !byTarget.has(target))) &&
      sharing.every((group, i) => sharing.slice(0, i).every((other) => canJoin(group, other)))
    const [joined, ...others] = isOneSite ? sharing.toSorted((a, b) => b.pools.length - a.pools.length) : [own]
    groups.add(joined!)
    for (const other of others) {
      absorb(joined!, other)
      groups.delete(other)
      for (const target of other.pools.flatMap(({ targets }) => targets)) byTarget.set(target, joined!)
    }
    for (const target of pool.targets) byTarget.getOrInsert(target, joined!)
  }
  return { groups: [...groups], byTarget }
}

function createGroup(pools: WrittenPool[], fixedSite?: string): Group {
  return { pools, services: new Set(pools.map(({ service }) => service)), fixedSite }
}

/** Whether two groups can share a site: a service has at most one pool at a site. */
function canJoin(a: Group, b: Group): boolean {
  return a.services.isDisjointFrom(b.services) && (a.fixedSite === undefined || b.fixedSite === undefined)
}

function absorb(group: Group, other: Group): void {
  for (const pool of other.pools) group.pools.push(pool)
  for (const service of other.services) group.services.add(service)
  group.fixedSite ??= other.fixedSite
}

/** Chooses the site of each pool, and adds missing sites. Groups may share a name, as the addresses of one region do. */
function nameSites(draft: Draft, groups: readonly Group[]): Map<WrittenPool, string> {
  const holders = new Map<string, Group>()
  const sites = new Map<WrittenPool, string>()
  const candidates = groups.map((group) => ({ group, names: rankNames(group) }))
  // Pools that cannot move choose first, and then those that agree on their name.
  const urgency = ({ group, names }: (typeof candidates)[number]): number =>
    group.fixedSite === undefined ? names.length : 0
  for (const { group, names } of candidates.toSorted((a, b) => urgency(a) - urgency(b))) {
    const fits = (name: string): boolean => !holders.has(name) || canJoin(holders.get(name)!, group)
    const isTaken = (name: string): boolean => draft.sites.has(name) || holders.has(name)
    const name =
      group.fixedSite ??
      names.find(fits) ??
      (names.length > 0 ? freeName(names[0]!, isTaken) : findNeutralName(isTaken))
    if (group.pools.some(({ site }) => site !== name)) draft.site(name)
    absorb(
      holders.getOrInsertComputed(name, () => createGroup([])),
      group,
    )
    for (const pool of group.pools) sites.set(pool, name)
  }
  return sites
}

function findNeutralName(isTaken: (name: string) => boolean): string {
  for (let number = 1; ; number++) if (!isTaken(`site-${number}`)) return `site-${number}`
}

/** The names of a group's pools: the most frequent first, and mere roles last. A role that is untrue for one of them is left out. */
function rankNames({ pools }: Group): string[] {
  const byName = Map.groupBy(pools, ({ site }) => site)
  const count = (name: string): number => byName.get(name)!.length
  const ranks = byName
    .keys()
    .filter((name) => RANK.test(name))
    .toArray()
  const isTrue = (name: string): boolean => !ROLE.test(name) || ranks.every((rank) => rank === name)
  return byName
    .keys()
    .filter(isTrue)
    .toArray()
    .toSorted((a, b) => Number(ROLE.test(a)) - Number(ROLE.test(b)) || count(b) - count(a))
}

/** The names that the importers give to a pool for its part in one service. */
const ROLE = /^(main|primary|secondary|standby|backup|default|part)(-\d+)?$/
/** The roles that say when a pool is used. */
const RANK = /^(primary|secondary|standby|backup)(-\d+)?$/
