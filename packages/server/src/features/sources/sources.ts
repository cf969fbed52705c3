import type { Server, ServerBase } from '../../core/server.ts'
import { DeclaredSources } from './declared/declared-sources.ts'
import { SourceJournal } from './lists/source-journal.ts'
import type { ListChange } from './lists/source-registry.ts'
import { SourceRegistry } from './lists/source-registry.ts'
import { shareSources } from './lists/source-sharing.ts'
import { addSourceRoutes } from './routes/source-routes.ts'
import { SOURCE_METRICS } from './source-metrics.ts'
import { findSourceProblems } from './source-problems.ts'
import type { WithSources } from './source-writer.ts'
import { SourceWriter } from './source-writer.ts'
import { watchHosts } from './watch-hosts.ts'

type Parts = Pick<WithSources, 'fleet' | 'sources' | 'log' | 'now'>

interface RestoredSources {
  readonly registry: SourceRegistry
  readonly journal: SourceJournal
}

/** The lists that the state directory has. */
export function restoreSources({ lifecycle, stateDir, log, now }: ServerBase): RestoredSources {
  const registry = new SourceRegistry()
  const journal = new SourceJournal(stateDir, registry, log, now)
  const { ownsState } = lifecycle
  if (ownsState.current) journal.own()
  ownsState.follow(() => (ownsState.current ? journal.own() : journal.leave()))
  lifecycle.onStop(() => journal.leave())
  return { registry, journal }
}

export function startSources(core: Server, { registry, journal }: RestoredSources): SourceWriter {
  const { lifecycle, served, loader, fleet, metrics } = core
  const server = { ...core, sources: new SourceWriter(core, registry, journal) }
  shareSources(registry, fleet.parts, core.host.clock.wallMs)
  lifecycle.onStop(watchSources(server, journal))
  lifecycle.onStop(watchHosts(served, loader.hostCompiler, fleet))
  const declared = new DeclaredSources(server)
  declared.start()
  lifecycle.onStop(() => declared.stop())
  addSourceRoutes(server)
  metrics.add(SOURCE_METRICS, server)
  return server.sources
}

/** Logs the changes of sources, and lists their problems while they last. Returns a function that stops it. */
export function watchSources(server: Parts, journal: SourceJournal): () => void {
  const { fleet, sources, log } = server
  sources.registry.followLists((changes) => {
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
    fleet.problems.setAll(findSourceProblems(server))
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
