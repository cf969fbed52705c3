import { teamOfAuthor } from '@windrose/system'
import type { ListState } from './list-state.ts'
import { listKey, type SourceList } from './source-list.ts'

/*
 * A site report is an empty list that records when a source last sent all its lists of a site. Sources of different owners may have
 * one name, so its `service` names the owner: `*` for the platform, and `*:shop` for a team.
 */

/** One owner's source at a site. */
export type SiteSource = Pick<SourceList, 'site' | 'source' | 'author'>

interface States {
  stateOf(key: string): ListState | undefined
}

const WHOLE_SITE = '*'

/** Whether the `service` of a list stands for a whole site. */
export function isSiteReport(service: string): boolean {
  return service === WHOLE_SITE || service.startsWith(`${WHOLE_SITE}:`)
}

/** The `service` of the site reports of an author. */
export function reportService(author: string): string {
  const team = teamOfAuthor(author)
  return team === undefined ? WHOLE_SITE : `${WHOLE_SITE}:${team}`
}

/** A key that is equal for all lists of one owner's source at a site. */
export function reportKey({ site, source, author }: SiteSource): string {
  return listKey({ service: reportService(author), site, source })
}

/** The last report of an owner's source on a whole site. */
export function latestReport(states: States, from: SiteSource): ListState | undefined {
  return states.stateOf(reportKey(from))
}
