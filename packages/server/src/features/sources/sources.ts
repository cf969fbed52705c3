import type { FoundProblem } from '@windrose/fleet'
import { printFirst } from '@windrose/text'
import type { Server, ServerBase } from '../../core/server.ts'
import { followDeclaredSources } from './declared/declared-sources.ts'
import { SourceJournal } from './lists/source-journal.ts'
import { type ListChange, SourceRegistry } from './lists/source-registry.ts'
import { shareSources } from './lists/source-sharing.ts'
import { addSourceRoutes } from './routes/source-routes.ts'
import { SOURCE_METRICS } from './source-metrics.ts'
import { findSourceProblems } from './source-problems.ts'
import { SourceWriter } from './source-writer.ts'
import { findHostProblems } from './template-hosts.ts'

/**
 * Endpoints that are not in the configuration. Each source has one list in a pool, and replaces it as a whole: through the API
 * (`routes/`), or as a file or an SRV name that the configuration declares (`declared/`).
 *
 * `SourceWriter.replace` decides whether a list is taken. `lists/` keeps the latest lists, on disk and among the servers. Leases end
 * in `lists/leases.ts`.
 */
export function startSources(server: Server, { registry, journal }: RestoredSources): SourceWriter {
  const { host, served, loader, fleet, metrics, log } = server
  const sources = new SourceWriter(server, registry, journal)
  const withSources = { ...server, sources }
  shareSources(registry, fleet.parts, host.clock.wallMs)
  fleet.parts.onStep(() => registry.endLeases(host.clock.wallMs()))
  server.catchUp.include(() => journal.flush())
  followDeclaredSources(withSources)
  addSourceRoutes(withSources)
  metrics.add(SOURCE_METRICS, withSources)
  registry.followLists((changes) => {
    for (const change of changes) logListChange(log, change)
  })
  host.clock.every(POLL_MS, async () => {
    fleet.problems.setAll(findSourceProblems(withSources))
    fleet.problems.set('host_left_out', findHostProblems(served, loader.templateCompiler))
    await journal.repair(server.lifecycle.stopping)
    fleet.problems.set('sources_not_saved', findJournalProblems(journal))
  })
  return sources
}

const POLL_MS = 1000

interface RestoredSources {
  readonly registry: SourceRegistry
  readonly journal: SourceJournal
}

/** The lists that the state directory has. */
export function restoreSources(server: ServerBase): RestoredSources {
  const { lifecycle } = server
  const { ownsState } = lifecycle
  const registry = new SourceRegistry()
  const journal = new SourceJournal(server, registry)
  if (ownsState.current) journal.own()
  ownsState.follow(() => (ownsState.current ? journal.own() : journal.leave()))
  lifecycle.onStop(() => journal.leave())
  return { registry, journal }
}

function findJournalProblems({ failure }: SourceJournal): readonly FoundProblem[] {
  if (failure === undefined) return []
  const message = `${failure}; endpoints of sources would survive a restart only in the stores`
  return [{ level: 'error', subject: '', message }]
}

function logListChange(log: Server['log'], change: ListChange): void {
  const { list, added, removed } = change
  if (added.length + removed.length === 0) return
  const { service, site, source, author } = list
  const fields = { service, site, source, author, added: added.length, removed: removed.length }
  log.info({ event: 'source_changed', ...fields }, describeListChange(change))
}

/** `source asg of web/fra added 192.0.2.12; removed 192.0.2.10 (deploy)` */
export function describeListChange({ list, cause, added, removed }: Omit<ListChange, 'before' | 'after'>): string {
  const some = (verb: string, addresses: readonly string[]): string[] =>
    addresses.length === 0 ? [] : [`${verb} ${printFirst(addresses, SHOWN_MAX)}`]
  const what = [...some('added', added), ...some('removed', removed)].join('; ')
  return `source ${list.source} of ${list.service}/${list.site} ${what} (${cause === 'expired' ? 'expired' : list.author})`
}

const SHOWN_MAX = 5
