import { join } from 'node:path'
import { formatName } from '@windrose/dns'
import { isChallenge } from '@windrose/zone'
import { compileChecks } from './checks/compile-checks.ts'
import { implyHosts } from './checks/implied-hosts.ts'
import { findInheritingVantages } from './checks/inherit-defaults.ts'
import type { Compilation, ConfigurationOptions } from './compilation.ts'
import type { Configuration, ZoneSummary } from './configuration.ts'
import { compileDatabases, includedAmong, openDatabases } from './geo/compile-databases.ts'
import { compileLearnt } from './geo/compile-learnt.ts'
import { compileNetworks } from './geo/compile-networks.ts'
import { compileVantages, compileViews } from './geo/compile-views.ts'
import { refuseBadAreas } from './geo/named-areas.ts'
import { compileGuarantees } from './guarantees/compile-guarantees.ts'
import { formatFleetSettings } from './owners.ts'
import { compileControl } from './process/compile-control.ts'
import { compileHealth } from './process/compile-health.ts'
import { compileListen } from './process/compile-listen.ts'
import { compileNotify } from './process/compile-notify.ts'
import { compileProxyProtocol } from './process/compile-proxy-protocol.ts'
import { compileServer } from './process/compile-server.ts'
import { stateDirOf } from './process/state-dir.ts'
import { findLoadTargets } from './services/compile-capacity.ts'
import type { Inventory } from './services/compile-pools.ts'
import { compileServices } from './services/compile-services.ts'
import { compileSites } from './services/compile-sites.ts'
import { compileSources } from './services/compile-sources.ts'
import { withServedBy } from './services/nest-services.ts'
import { reportCircles } from './services/report-circles.ts'
import { findWaysToServices } from './services/steered-services.ts'
import { compileTemplates } from './templates/compile-templates.ts'
import { warnOfOverruledAreas, warnOfUnknownAreas } from './warnings/areas.ts'
import { warnOfIdleSites } from './warnings/idle-sites.ts'
import { warnOfLargeAnswers } from './warnings/large-answers.ts'
import { refuseGroupedDigits, warnOfLowRates } from './warnings/numbers.ts'
import { warnOfMissingFamilies, warnOfNestedKeys, warnOfSmallPools } from './warnings/services.ts'
import { warnOfMisplacedSites, warnOfNearSites } from './warnings/sites.ts'
import { warnOfUnused } from './warnings/unused.ts'
import { warnOfOrderingWeights } from './warnings/weights.ts'
import { listSteerFiles, steeredServices } from './zones/compile-steer-file.ts'
import { compileZones } from './zones/compile-zones.ts'
import type { ConfiguredZone } from './zones/sign-zone.ts'

/**
 * Turns settings into the configuration that `serve` runs on: names become indexes, texts become addresses, files are read.
 *
 * Adds all problems to the compilation. The result can be used only if none of them is an error.
 */
export function compileConfiguration(
  compilation: Compilation,
  options: ConfigurationOptions,
): { readonly configuration: Omit<Configuration, 'settings'>; readonly zones: readonly ConfiguredZone[] } {
  const { file, settings, reader } = compilation
  const listen = compileListen(compilation, options)
  const proxyProtocol = compileProxyProtocol(compilation, listen)
  const dnsSockets = [...listen, ...(proxyProtocol?.listen ?? [])]
  const control = compileControl(compilation, dnsSockets)
  const sites = compileSites(compilation)
  refuseBadAreas(compilation)
  const vantages = compileVantages(compilation)
  const stateDir = stateDirOf(compilation)
  const updated = join(stateDir, 'regions.mmdb')
  const opened = openDatabases(compilation, updated)
  const rules = compileNetworks(compilation, sites, vantages, opened)
  const views = compileViews(compilation, vantages, rules)
  const checks = compileChecks(compilation)
  const inheriting = findInheritingVantages(settings)
  const inventory: Inventory = { sites, checks, ...inheriting, endpoints: [], probeTargets: new Map() }
  const learnt = compileLearnt(compilation, sites, opened)
  const { services, joinRules, mapSpecs, namedAreas } = compileServices(compilation, {
    inventory,
    rules,
    views,
    learnt: learnt?.map,
    databases: opened,
    listSteered: () => steeredServices(compilation),
  })
  const databases = compileDatabases(compilation, opened, mapSpecs)
  if (opened !== undefined && mapSpecs.some((spec) => spec.sites.length > 0)) {
    const inUse = { sites, services, mapSpecs }
    warnOfIdleSites(compilation, inUse, warnOfNearSites(compilation, inUse, opened))
  }
  const { zones, transfers, updates } = compileZones(compilation, services, options.onlyZone)
  const templates = compileTemplates(compilation, services)
  reportCircles(compilation, services, zones)
  warnOfLargeAnswers(compilation, services, zones)
  warnOfMissingFamilies(compilation, services)
  const probeTargets = [...inventory.probeTargets.values()]
  const sitesWithLoad = findLoadTargets(compilation, inventory, { services, joinRules })
  warnOfLowRates(compilation, checks, probeTargets)
  warnOfUnused(compilation)
  warnOfMisplacedSites(compilation)
  refuseGroupedDigits(compilation)
  warnOfNestedKeys(compilation, services)
  warnOfSmallPools(compilation, services)
  warnOfOrderingWeights(compilation, services)
  warnOfUnknownAreas(compilation, opened, namedAreas)
  warnOfOverruledAreas(compilation, rules, namedAreas)
  const configuration: Omit<Configuration, 'settings'> = {
    file,
    revision: reader.revision(file, formatFleetSettings(settings)),
    files: reader.files(),
    listen,
    ...(proxyProtocol && { proxyProtocol }),
    sites: sitesWithLoad,
    checks,
    ...inheriting,
    services,
    ...findWaysToServices({ services, templates, transfers }, zones),
    ...implyHosts(
      { probeTargets, joinRules, endpoints: withServedBy(inventory.endpoints, services), checks, services },
      zones,
    ),
    sources: { graceMs: settings.sources.grace },
    declaredSources: compileSources(compilation),
    templates,
    hosts: [],
    zones: zones.map(summariseZone),
    steerFiles: listSteerFiles(compilation),
    transfers,
    updates,
    ...compileGuarantees(compilation, { sites, services, templates, zones, databases: opened }),
    geo: {
      databases,
      rules,
      mapSpecs,
      ...(includedAmong(databases, updated) && { updated }),
      ...(learnt && { learnt }),
      isAlongCables: settings.geo.distance !== 'great_circle',
    },
    control,
    ...compileNotify(compilation, {
      services,
      templates,
      hosts: [],
      ...(compilation.teams && { teams: compilation.teams.all }),
    }),
    server: compileServer(
      compilation,
      dnsSockets,
      transfers,
      zones.flatMap(({ secondaries }) => secondaries ?? []),
      updates,
    ),
    stateDir,
    health: compileHealth(compilation, { ...views, listen }),
    log: settings.log,
    takesRevisions: settings.revisions,
  }
  return { configuration, zones }
}

function summariseZone({ apex, records, steered, hasDnssec }: ConfiguredZone): ZoneSummary {
  const { length } = steered.filter((name) => !isChallenge(name))
  return {
    apex: formatName(apex),
    records,
    steered: length,
    ...(hasDnssec && { hasDnssec }),
    ...(length < steered.length && { hasAcme: true }),
  }
}
