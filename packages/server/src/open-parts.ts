import type { Answering, CountedLoad } from '@windrose/answering'
import {
  BEAT_LOG_MS,
  BeatLog,
  type EndpointIndex,
  indexEndpoints,
  type SavedFleet,
  SourceRegistry,
} from '@windrose/fleet'
import { type Compiled, createGeneration, type Generation, openServed } from '@windrose/snapshot'
import type { Source } from '@windrose/system'
import { WhatIfThread } from '@windrose/what-if'
import { followServed } from './core/follow-served.ts'
import { type OpenedFleet, openFleet } from './core/open-fleet.ts'
import { Readiness } from './core/readiness.ts'
import { TransitionLog } from './core/transition-log.ts'
import { watchAlertDrains } from './features/alerts/commit-drains.ts'
import { watchAliases } from './features/aliases/aliases.ts'
import { readSavedAliases, saveAliases } from './features/aliases/saved-aliases.ts'
import { watchDelegations } from './features/delegation/watch-delegations.ts'
import { GuaranteeWatch } from './features/guarantees/guarantee-watch.ts'
import { History } from './features/history/history.ts'
import { IncidentTracker } from './features/incidents/incident-tracker.ts'
import { shareDashboardUrl } from './features/notices/dashboard-url.ts'
import { openNotifier } from './features/notices/open-notifier.ts'
import { followLearntMap } from './features/reload/follow-learnt-map.ts'
import { Rollouts } from './features/rollouts/rollouts.ts'
import { DeclaredSources } from './features/sources/declared/declared-sources.ts'
import { SourceJournal } from './features/sources/source-journal.ts'
import { SourceWriter } from './features/sources/source-writer.ts'
import { watchHosts } from './features/sources/watch-hosts.ts'
import { watchSources } from './features/sources/watch-sources.ts'
import { buildSummary } from './features/status/summary.ts'
import { ANSWER_RATES_MS, AnswerRates } from './features/traffic/answer-rates.ts'
import { ClientShares } from './features/traffic/client-shares.ts'
import { QueryRateMeter } from './features/traffic/query-rates.ts'
import { TRAFFIC_POLL_MS, Traffic } from './features/traffic/traffic.ts'
import { UpdateHandler } from './features/updates/update-handler.ts'
import { feedSecondaries } from './features/zones/feed-secondaries.ts'
import { FollowedZones } from './features/zones/follow-primaries.ts'
import type { Closers } from './host/closers.ts'
import { watchLoopLag } from './host/metrics/loop-lag.ts'
import type { RunningParts } from './running-parts.ts'
import type { AssemblyOptions } from './start-options.ts'

/** Creates the parts of a server except sockets and answering threads. `answering` has a value when those are running. */
export function openParts(
  compiled: Compiled,
  options: AssemblyOptions,
  saved: SavedFleet | undefined,
  answering: Source<Answering | undefined>,
  closers: Closers,
): RunningParts & Pick<OpenedFleet, 'own' | 'leave'> {
  const { log } = options
  const { configuration } = compiled
  const now = Date.now
  const transitions = new TransitionLog()
  const savedAliases = readSavedAliases(configuration.stateDir, log)
  const registry = new SourceRegistry()
  const journal = new SourceJournal(configuration.stateDir, registry, log, now)
  if (saved === undefined) journal.own()
  closers.add(() => journal.leave())
  const first = createGeneration(compiled, savedAliases, registry.current)
  const counted = () => answering.current?.load() ?? NOTHING_COUNTED
  const queryRates = new QueryRateMeter(
    () => answering.current,
    () => performance.now(),
  )
  const opened = openFleet(
    configuration,
    saved,
    endpointIndexOf(first),
    log,
    { counted, queryRates: () => queryRates.read(), sources: registry },
    transitions,
  )
  const { fleet } = opened
  closers.add(() => opened.stop())
  const beatLog = new BeatLog(fleet)
  const beating = setInterval(() => beatLog.take(), BEAT_LOG_MS).unref()
  closers.add(() => clearInterval(beating))
  const answerRates = new AnswerRates(performance.now())
  const counting = setInterval(() => answerRates.take(counted(), performance.now()), ANSWER_RATES_MS).unref()
  closers.add(() => clearInterval(counting))
  const followed = new FollowedZones(log, now)
  closers.add(() => followed.stop())
  const serving = openServed(
    {
      compiler: options.compiler,
      file: options.configFile,
      listen: options.listen,
      resolvers: configuration.server.resolvers,
      savedAliases,
      endpoints: registry,
      pendingZones: [followed],
      expired: followed.expired,
      fleet,
      log,
      now,
      yieldCpu: (isBusy) => answering.current?.yieldCpu(isBusy),
    },
    first,
  )
  closers.add(() => serving.stop())
  const { served, aliases, reloader, pendingZoneCompiler, zoneRenewer, loadStatus } = serving
  closers.add(saveAliases(aliases, configuration.stateDir, log))
  followed.open(served, pendingZoneCompiler, answering, fleet.problems)
  closers.add(feedSecondaries({ served, zoneRenewer, fleet, answering, log, now }))
  followServed({ served, answering, fleet, log })
  closers.add(watchDelegations(served, fleet.problems))
  closers.add(watchAliases({ aliases, served, fleet }))
  const sources = new SourceWriter({ fleet, served, self: opened.self, now }, journal)
  closers.add(watchSources({ fleet, sources, log, now }, journal))
  closers.add(watchAlertDrains({ fleet, log, now }))
  closers.add(watchHosts(served, serving.hostCompiler, fleet))
  const declared = new DeclaredSources({ served, fleet, sources, self: opened.self, stores: opened.stores, log, now })
  declared.start()
  closers.add(() => declared.stop())
  shareDashboardUrl(served, fleet)
  const loopLag = watchLoopLag()
  closers.add(() => loopLag.stop())
  const whatIf = new WhatIfThread()
  closers.add(() => whatIf.stop())
  const guarantees = new GuaranteeWatch({ served, fleet, whatIf })
  guarantees.start()
  closers.add(() => guarantees.stop())
  const server = `${opened.self.vantage}/${opened.self.name}`
  const { stateDir } = configuration
  const traffic = new Traffic({ served, fleet, server, counting: () => answering.current, stateDir, log, now })
  closers.add(() => traffic.stop())
  const sampling = setInterval(() => traffic.poll(), TRAFFIC_POLL_MS).unref()
  closers.add(() => clearInterval(sampling))
  const clientShares = new ClientShares({ served, fleet, whatIf, traffic, now })
  const history = new History({ stateDir: configuration.stateDir, fleet, server, counted, log, now })
  history.addStart(compiled)
  closers.add(() => history.stop())
  reloader.follow((reload) => history.addReload(reload))
  closers.add(followLearntMap(served, reloader))
  const notifier = openNotifier({ served, fleet, server, history, summary: () => buildSummary(parts, ''), log, now })
  const incidents = new IncidentTracker({ fleet, server, clientShares, history, notifier, log })
  closers.add(() => incidents.stop())
  transitions.follow((transition) => {
    history.addTransition(transition)
    incidents.pollSoon()
  })
  const rollouts = new Rollouts({ fleet, served, reloader, server, log })
  closers.add(() => rollouts.stop())
  const parts: ReturnType<typeof openParts> = {
    startedAt: now(),
    now,
    stateDir: configuration.stateDir,
    readiness: new Readiness(),
    served,
    reloader,
    rollouts,
    followedZones: followed,
    pendingZoneCompiler,
    loadStatus,
    aliases,
    fleet,
    sources,
    updates: new UpdateHandler({ fleet, served, sources, self: opened.self, log, now }),
    own: () => {
      opened.own()
      journal.own()
    },
    leave: () => {
      void rollouts.stop()
      journal.leave()
      return opened.leave()
    },
    self: opened.self,
    stores: opened.stores,
    transitions,
    beatLog,
    answerRates,
    queryRates,
    traffic,
    incidents,
    notifier,
    history,
    log,
    loopLag,
    whatIf,
    clientShares,
    answering: () => answering.current,
  }
  return parts
}

const NOTHING_COUNTED: CountedLoad = { pools: [], moved: [] }

export function endpointIndexOf({ compiled, table }: Pick<Generation, 'compiled' | 'table'>): EndpointIndex {
  return indexEndpoints(compiled.configuration, table)
}
