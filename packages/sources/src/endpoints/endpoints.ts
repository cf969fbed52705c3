import type { Server, ServerBase } from '@windrose/core'
import { type FoundProblem, THIS_SERVER } from '@windrose/fleet'
import { TimeShare } from '@windrose/system'
import { formatFirst } from '@windrose/text'
import { followDeclaredSources } from './declared/declared-sources.ts'
import { followDeletedPools } from './deleted-pools.ts'
import { followIdleHosts } from './idle-hosts.ts'
import { GAP_MS, PeerSync } from './lists/peer-sync.ts'
import { SourceJournal } from './lists/source-journal.ts'
import { type ListChange, SourceRegistry } from './lists/source-registry.ts'
import { shareSources } from './lists/source-sharing.ts'
import { SteadyClock } from './lists/steady-clock.ts'
import { addSourceRoutes } from './routes/source-routes.ts'
import { SOURCE_METRICS } from './source-metrics.ts'
import { findNetworkProblems, findSourceProblems } from './source-problems.ts'
import { SourceWriter, type WithSources } from './source-writer.ts'
import { findHostProblems } from './template-hosts.ts'

/**
 * Endpoints that are not in the configuration. Each source has one list in a pool, and replaces it as a whole: through the API
 * (`routes/`), or as a file or an SRV name that the configuration declares (`declared/`).
 *
 * `SourceWriter.replace` decides whether a list is taken. `lists/` keeps the latest lists, on disk and among the servers. Read it in
 * this order: `source-list.ts` (what servers share), `list-state.ts` (what each makes of it), the rules in `leases.ts`,
 * `last-resort.ts` and `grace.ts`, and `source-registry.ts`, which applies them.
 */
export function startSources(server: Server, { registry, journal }: RestoredSources): SourceWriter {
  const { host, served, loader, fleet, metrics, log } = server
  const sources = new SourceWriter(server, registry, journal)
  const withSources = { ...server, sources }
  registry.server = {
    id: server.id,
    verdicts: fleet,
    hasCaughtUp: () => fleet.replication.hasCaughtUp,
    graceMs: () => served.current.compiled.configuration.sources.graceMs,
  }
  fleet.outages.idleHosts = followIdleHosts(registry, served)
  fleet.outages.deletedPools = followDeletedPools(registry, served)
  shareSources(registry, fleet, server.id)
  passTime(withSources)
  server.catchUp.include(() => journal.flush())
  followDeclaredSources(withSources)
  addSourceRoutes(withSources)
  metrics.add(SOURCE_METRICS, withSources)
  registry.followLists((changes) => {
    for (const change of changes) logListChange(log, change)
    // After a loss of power, a server that reaches no store would answer what it had seen removed.
    if (changes.some(({ before, after }) => before !== after)) void journal.flush()
  })
  journal.failure.follow(() => fleet.problems.set('sources_not_saved', findJournalProblems(journal.failure.current)))
  host.clock.every(POLL_MS, () => {
    fleet.problems.setAll(findSourceProblems(withSources))
    fleet.problems.set('outside_networks', findNetworkProblems(served))
    fleet.problems.set('host_left_out', findHostProblems(served, loader.templateCompiler))
    journal.keepTime()
    void journal.repair()
  })
  return sources
}

/** Ends leases, grace periods and tombstones. */
function passTime({ host, fleet, served, transitions, sources }: WithSources): void {
  const { registry } = sources
  const peerSync = new PeerSync(fleet, registry.heardAt)
  const review = (hasChanged: boolean): void => {
    const silentMs = peerSync.listen(registry.clock.now())
    if (silentMs > 0) registry.extendLeases(silentMs)
    registry.review(peerSync.heardAt, hasChanged)
  }
  fleet.parts.onStep(() => review(false))
  const afterChange = new TimeShare(host.clock, REVIEW_SHARE, () => review(true))
  transitions.follow(() => afterChange.ask())
  served.follow(() => afterChange.ask())
  fleet.overrides.follow(() => afterChange.ask())
  let lastWallMs = Number.NEGATIVE_INFINITY
  host.clock.every(FORGET_MS, () => {
    // A clock that jumps ahead would expire tombstones early. It is reported before the next call, so the earlier time is used.
    // The watermarks may rise only while this server has all lists of the others.
    const isSure =
      registry.clock.now() - peerSync.heardAt < GAP_MS && !fleet.problems.all.some(({ kind }) => kind === 'clock_wrong')
    if (isSure && fleet.replication.hasCaughtUp) registry.forgetOld(Math.min(lastWallMs, host.clock.wallMs()))
    lastWallMs = host.clock.wallMs()
  })
  let lastEpochs = 0
  host.clock.every(POLL_MS, async () => {
    review(false)
    // A change in one view, or of an endpoint that is flapping, is not a transition.
    const epochs = fleet.endpointIndex.table.epochs.reduce((sum, epoch) => sum + epoch, 0)
    if (epochs !== lastEpochs) afterChange.ask()
    lastEpochs = epochs
    for (const listing of sources.recent.takeOvertaken(peerSync.heardAt))
      if (listing.isAllowed?.() !== false) await sources.replace(listing)
  })
}

const POLL_MS = 1000
const FORGET_MS = 10_000
/** The share of the main thread's time that reviews may take. Thousands of verdicts may change one after the other. */
const REVIEW_SHARE = 0.02

interface RestoredSources {
  readonly registry: SourceRegistry
  readonly journal: SourceJournal
}

/** The lists that the state directory has. */
export function restoreSources(server: ServerBase): RestoredSources {
  const { lifecycle } = server
  const { ownsState } = lifecycle
  const registry = new SourceRegistry(new SteadyClock(server.host.clock))
  const journal = new SourceJournal(server, registry, server.damage.report)
  if (ownsState.current) journal.own()
  ownsState.follow(() => ownsState.current && journal.own())
  lifecycle.onLeave(() => journal.leave())
  lifecycle.onStop(() => journal.leave())
  return { registry, journal }
}

function findJournalProblems(failure: string | undefined): readonly FoundProblem[] {
  if (failure === undefined) return []
  const message = `${failure}; endpoints of sources would survive a restart only in the stores`
  return [{ level: 'error', subject: '', about: THIS_SERVER, message }]
}

function logListChange(log: Server['log'], change: ListChange): void {
  const { list, added, removed } = change
  if (added.length + removed.length === 0) return
  const { service, site, source, author } = list
  const fields = { service, site, source, author, added: added.length, removed: removed.length }
  log.info({ event: 'source_changed', ...fields }, describeListChange(change))
}

/** `source asg of web/fra added 192.0.2.12; removed 192.0.2.10 (deploy)` */
export function describeListChange({
  list,
  cause,
  added,
  removed,
}: Omit<ListChange, 'replaced' | 'before' | 'after'>): string {
  const some = (verb: string, addresses: readonly string[]): string[] =>
    addresses.length === 0 ? [] : [`${verb} ${formatFirst(addresses, SHOWN_MAX)}`]
  const what = [...some('added', added), ...some('removed', removed)].join('; ')
  const why = cause !== 'expired' ? list.author : added.length > 0 ? 'as a last resort' : 'expired'
  return `source ${list.source} of ${list.service}/${list.site} ${what} (${why})`
}

const SHOWN_MAX = 5
