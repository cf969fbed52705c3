import { type Configuration, findOtherTeam, teamsIn } from '@windrose/config'
import { formatOwner } from '@windrose/core'
import { teamOfAuthor } from '@windrose/system'
import { hasEndpoints, type ListState } from './lists/list-state.ts'
import type { SiteSource } from './lists/site-report.ts'
import { type ListedEndpoint, listKey, type SourceList } from './lists/source-list.ts'
import type { SourceRegistry } from './lists/source-registry.ts'
import { formatSource } from './source-failures.ts'

/*
 * A list belongs to the team of its author, or else to the platform (T6). A pool has one list of each name, because the key of
 * a list in the stores and the journal names no owner.
 */

/** Whether the list exists, and belongs to the owner that the author acts for. */
export function isOwnList(list: SourceList | undefined, author: string): boolean {
  return list !== undefined && teamOfAuthor(list.author) === teamOfAuthor(author)
}

/** The lists with endpoints, or with a host that lacks them, that have this name at a site: those of the author's owner, and those of others. */
export function listsAtSite(
  registry: SourceRegistry,
  { site, source, author }: SiteSource,
): Record<'own' | 'foreign', readonly SourceList[]> {
  const all = new Set([...registry.inForce, ...registry.addressless].map(({ list }) => list))
  const lists = [...all].filter((list) => list.source === source && list.site === site)
  return {
    own: lists.filter((list) => isOwnList(list, author)),
    foreign: lists.filter((list) => !isOwnList(list, author)),
  }
}

/** Whether a team has left the list in a service that another team has now. Its endpoints do not count there. */
export function isLeftBehind(configuration: Configuration, { service, author }: SourceList): boolean {
  return findOtherTeam(configuration, service, teamOfAuthor(author)) !== undefined
}

/**
 * Why the author may not put these endpoints in the place of a list; undefined if it may. The owner of the service takes a list
 * over with the same addresses: that is how a source goes on with another token when its service has moved.
 */
export function findOtherOwner(
  configuration: Configuration,
  known: ListState | undefined,
  author: string,
  endpoints: readonly ListedEndpoint[],
): string | undefined {
  if (known === undefined || !hasEndpoints(known) || isOwnList(known.list, author)) return undefined
  const { list, listed } = known
  // The servers write the list of an SRV name on behalf of the service's owner.
  if (list.source.startsWith('srv:')) return undefined
  const owned = `${formatSource(listKey(list))} belongs to ${formatOwner(list)}`
  if (endpoints.length === 0) return `${owned}: ask its owner or an administrator to remove it`
  const addresses = new Set(endpoints.map(({ address }) => address))
  const isSame = listed.length === addresses.size && listed.every(({ address }) => addresses.has(address))
  if (listed.length === 0 || isLeftBehind(configuration, list)) return undefined
  if (teamsIn(configuration)(list.service) !== teamOfAuthor(author)) return `${owned}: give your source another name`
  if (isSame) return undefined
  return `${owned}: send the same addresses to take it over, or give your source another name`
}
