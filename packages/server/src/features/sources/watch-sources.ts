import type { ListChange } from '@windrose/fleet'
import type { RunningParts } from '../../running-parts.ts'
import type { SourceJournal } from './source-journal.ts'
import { findSourceProblems } from './source-problems.ts'

type Parts = Pick<RunningParts, 'fleet' | 'sources' | 'log' | 'now'>

/** Logs the changes of sources, and lists their problems while they last. Returns a function that stops it. */
export function watchSources(parts: Parts, journal: SourceJournal): () => void {
  const { fleet, log } = parts
  fleet.sources.followLists((changes) => {
    for (const change of changes) {
      const { list, added, removed } = change
      if (added.length + removed.length === 0) continue
      const { service, site, source, author } = list
      const fields = {
        event: 'source_changed',
        service,
        site,
        source,
        author,
        added: added.length,
        removed: removed.length,
      }
      log.info(fields, describeListChange(change))
    }
  })
  const poll = setInterval(() => {
    journal.repair()
    fleet.problems.setAll(findSourceProblems(parts))
    const message = `${journal.failure}; endpoints of sources would survive a restart only in the stores`
    fleet.problems.set(
      'sources_not_saved',
      journal.failure === undefined ? [] : [{ level: 'error', subject: '', message }],
    )
  }, POLL_MS).unref()
  return () => clearInterval(poll)
}

const POLL_MS = 1000

/** `source asg of web/fra added 192.0.2.12, removed 192.0.2.10 (deploy)` */
export function describeListChange({ list, cause, added, removed }: Omit<ListChange, 'before' | 'after'>): string {
  const some = (verb: string, addresses: readonly string[]): string[] => {
    const more = addresses.length > SHOWN_MAX ? ` and ${addresses.length - SHOWN_MAX} more` : ''
    return addresses.length === 0 ? [] : [`${verb} ${addresses.slice(0, SHOWN_MAX).join(', ')}${more}`]
  }
  const what = [...some('added', added), ...some('removed', removed)].join('; ')
  return `source ${list.source} of ${list.service}/${list.site} ${what} (${cause === 'expired' ? 'expired' : list.author})`
}

const SHOWN_MAX = 5
