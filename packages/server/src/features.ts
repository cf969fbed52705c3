import {
  followReferrers,
  runningRollout,
  startConfig,
  startMigration,
  startOrphans,
  startReload,
  startRollouts,
  startTeams,
  startWhatIf,
} from '@windrose/changes'
import type { ServerOptions, ServerRun } from '@windrose/core'
import { openBase, openCore } from '@windrose/core'
import {
  OverrideReach,
  startAlertDrains,
  startDeploys,
  startDrills,
  startOverrides,
  withDrainObstacles,
} from '@windrose/drains'
import { startHistory, startTraffic } from '@windrose/history'
import {
  listOutsideServers,
  startAlarm,
  startAvailability,
  startCertificates,
  startCredentials,
  startDelegation,
  startGuarantees,
  startHeartbeats,
  startIncidents,
  startLastingFaults,
  startNameServers,
  startNotifications,
  startStatus,
  startUnreliable,
  watchTokens,
} from '@windrose/monitoring'
import {
  restoreAliases,
  restoreSources,
  startAcme,
  startAliases,
  startPushes,
  startSources,
  startUpdates,
  startZones,
} from '@windrose/sources'

/**
 * All that a server does, in the order of the start. Each feature is a folder in the package of its subject, gets what it needs of
 * earlier ones as arguments, and stops before them. `features` are for tests. Throws a StartRefused.
 */
export function startFeatures(options: ServerOptions): { readonly run: ServerRun; readonly features: object } {
  const base = openBase(options)
  const savedAliases = restoreAliases(base)
  const savedSources = restoreSources(base)
  // The core: health from probes and stores, and snapshots of the configuration.
  const core = openCore(base, options, { aliases: savedAliases.addresses, sources: savedSources.registry })
  const { server } = core
  const referrers = followReferrers(server, savedSources.registry)

  // What is answered.
  const reach: OverrideReach = new OverrideReach(server, {
    isLost: (id) => lostServers.has(id),
    isRunning: (id) => lostServers.isRunning(id),
    listOutside: () => listOutsideServers(server, status.dashboards),
  })
  const overrides = startOverrides(server, reach, (service) => traffic.byClass(service)?.counts) // drains, and forced up or down
  startReload(server, referrers, savedSources.registry) // reads the configuration again
  startZones(server) // transfers zones from primaries, and notifies secondaries
  startAliases(server, savedAliases) // keeps the addresses of names in other zones
  const sources = startSources(server, savedSources) // endpoints from the API, files and SRV records, with their leases
  startAcme(server, (id) => lostServers.isRunning(id)) // _acme-challenge records
  const updates = startUpdates(server, sources) // DNS UPDATE, for endpoints and challenges
  startPushes(server) // health that endpoints report themselves
  startAlertDrains(server) // drains by Alertmanager

  // What is watched and remembered.
  startUnreliable(server) // pools that are up, but fail a steady share of their probes
  startCertificates(server) // certificates of endpoints that expire soon
  const readEnds = startCredentials(server) // its own certificates and tokens that expire soon
  watchTokens(server) // tokens that only some servers accept
  startDelegation(server) // compares the NS and DS records of the parent zone
  startGuarantees(server) // proves the guarantees again after each change
  const { traffic, clientShares } = startTraffic(server) // query statistics, and where clients go
  const history = startHistory(server, sources.registry) // a week of verdicts, changes and loads
  const { incidents, recorder, listAliases, costs } = startIncidents(server, { history, clientShares }) // outages of sites, and their reports
  const isOnTrial = (endpoint: string): boolean => server.fleet.verdicts.isOnTrial(endpoint)
  const { alarms, shares } = startAlarm(server, isOnTrial, traffic.countAnswers) // answers and requests that fail
  startAvailability(server, { shares, incidents, listAliases, costs }) // 13 months of the share of requests that fail
  startLastingFaults(server, incidents) // dead machines and broken paths that move no client
  // The status, and the views of the dashboard.
  const status = startStatus(server, incidents, readEnds, {
    spread: () => reach.spread(),
    addObstacles: (open, summary) => withDrainObstacles(server, open, summary),
  })
  const lostServers = startNameServers(server, status.dashboards, traffic) // queries the name servers from all vantages
  const notifier = startNotifications(server, { incidents, recorder, alarms, history, dashboards: status.dashboards }) // pages and webhooks
  startHeartbeats(server, notifier) // calls dead man's switches

  // What operators try and change.
  const plan = startWhatIf(server, { history, traffic, added: sources.registry, referrers }) // explain, simulate, replay and plan
  startDeploys(server, overrides, reach, lostServers, clientShares) // a drain that harms no client, and ends when its target works
  startDrills(server, clientShares) // a drain that ends at the first trouble
  const rollouts = startRollouts(server, plan) // apply and rollback, on all servers
  startTeams(server, rollouts, plan) // the same for the files of each team
  startConfig(server, rollouts) // the fleet settings in force, as files
  startOrphans(server, referrers, () => runningRollout(rollouts.ledger) !== undefined) // what names something that is gone
  startMigration(server, history) // overrides in other files and keys

  const features = { sources, updates, traffic, clientShares, history, incidents, shares, status, notifier, rollouts }
  return { run: core.run((update) => updates.answer(update)), features }
}
