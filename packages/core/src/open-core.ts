import type { Answering, AnswerUpdate } from '@windrose/answering'
import type { FileContents, KeptToken } from '@windrose/config'
import { type Fleet, indexEndpoints } from '@windrose/fleet'
import { openStateFile } from '@windrose/migrations'
import {
  type AddedEndpoint,
  createGeneration,
  type FleetHearing,
  openServed,
  type SavedAliases,
  type ZoneSerials,
} from '@windrose/snapshot'
import { type Source, Value } from '@windrose/system'
import { CatchUp } from './catch-up.ts'
import { DamagedState } from './damaged-state.ts'
import { addCoreMetrics } from './metrics/core-metrics.ts'
import { Metrics } from './metrics/metric.ts'
import { openFleet } from './open-fleet.ts'
import { countedLoad, QueryRateMeter } from './query-rates.ts'
import { Readiness } from './readiness.ts'
import { Routes } from './routes.ts'
import type { Server, ServerBase, ServerOptions } from './server.ts'
import { ServerRun } from './server-run.ts'
import { TransitionLog } from './transition-log.ts'

/** Opens what a server has before its first snapshot: its state directory and its log. */
export function openBase({ host, lifecycle, log, compiled }: ServerOptions): ServerBase {
  const { stateDir } = compiled.configuration
  const damage = new DamagedState(stateDir, lifecycle.clock)
  return {
    host: { ...host, clock: lifecycle.clock },
    lifecycle,
    log,
    stateDir,
    damage,
    stateFile: (name) => {
      const file = openStateFile(host.disk, stateDir, name, damage.report)
      lifecycle.onStop(() => file.settled())
      return file
    },
  }
}

/** What features have saved, and the first snapshot must have. */
interface Restored {
  readonly aliases: SavedAliases
  readonly sources: Source<readonly AddedEndpoint[]>
}

interface Core {
  readonly server: Server
  /** Call it when all features have started. */
  run(onUpdate: AnswerUpdate): ServerRun
}

/** Joins the fleet and makes the first snapshot. Throws a StartRefused. */
export function openCore(base: ServerBase, options: ServerOptions, restored: Restored): Core {
  const { host, lifecycle, log } = base
  const { self, compiled } = options
  const answering = new Value<Answering | undefined>(undefined)
  const queryRates = new QueryRateMeter(() => answering.current, host.clock.monotonicMs)
  const transitions = new TransitionLog()
  const first = createGeneration(compiled, restored.aliases, restored.sources.current)
  // The fleet publishes its first beat before anything can be loaded.
  let loadStatus: Server['loader']['loadStatus'] | undefined
  const { fleet, stores } = openFleet(
    base,
    options,
    indexEndpoints(first.compiled.configuration, first.table, first.snapshot.maps),
    transitions,
    {
      counted: () => countedLoad(answering),
      queryRates: () => queryRates.read(),
      reload: () => loadStatus?.reload,
    },
  )

  const pendingZones = new Value<FileContents>(new Map())
  const expiredZones = new Value<readonly string[]>([])
  const keylessZones = new Value<readonly string[]>([])
  const serials = new Value<ZoneSerials | undefined>(undefined)
  const hearing = new Value<FleetHearing>(fleet.replication.hasHeard ? 'heard' : 'unheard')
  const { served, stop, ...loader } = openServed(
    {
      ...host,
      file: options.configFile,
      listen: options.listen,
      resolvers: compiled.configuration.server.resolvers,
      savedAliases: restored.aliases,
      endpoints: restored.sources,
      pendingZones,
      expired: expiredZones,
      keyless: keylessZones,
      serials,
      hearing,
      fleet,
      log,
      stopping: lifecycle.stopping,
      yieldCpu: (isBusy) => answering.current?.yieldCpu(isBusy),
    },
    first,
  )
  loadStatus = loader.loadStatus
  lifecycle.onStop(stop)

  const core = {
    ...base,
    self,
    id: `${self.vantage}/${self.name}`,
    served,
    loader: { ...loader, pendingZones, expiredZones, keylessZones, serials },
    fleet,
    stores,
    transitions,
    answering,
    queryRates,
    readiness: new Readiness(),
    routes: new Routes(),
    tokens: new Value<readonly KeptToken[]>([]),
    apiCertificate: new Value<Server['apiCertificate']['current']>(undefined),
    metrics: new Metrics(),
  }
  const server: Server = { ...core, catchUp: new CatchUp(core, hearing) }
  // After a takeover the verdicts of the previous process are used, so there is no wait.
  if (lifecycle.ownsState.current) server.readiness.waitFor('health', () => describeMissingHealth(fleet))
  const showDamage = (): void => fleet.problems.set('state_damaged', base.damage.problems.current)
  base.damage.problems.follow(showDamage)
  showDamage()
  followServed(server)
  addCoreMetrics(server)
  return { server, run: (onUpdate) => new ServerRun(server, answering, onUpdate) }
}

/** The server is not ready until it knows the health of at least one endpoint. */
function describeMissingHealth(fleet: Fleet): string | undefined {
  if (fleet.hasSeenHealth) return undefined
  const lost = fleet.problems.all.find(({ kind }) => kind === 'stores_lost')
  return `health: no verdict yet, ${lost?.message ?? `${fleet.countUnseen()} targets not probed`}`
}

/** Hands each new snapshot to the answering threads, and applies the settings of each new configuration. */
function followServed({ served, answering, log }: Server): void {
  const publish = (): void => answering.current?.publish(served.current.snapshot)
  served.follow(publish)
  answering.follow(publish)

  const logQueries = (): void => answering.current?.logQueries(served.current.compiled.configuration.server.queryLog)
  served.followFiles(logQueries)
  answering.follow(logQueries)

  const setLevel = (): void => {
    log.level = served.current.compiled.configuration.log.level
  }
  served.followFiles(setLevel)
  setLevel()
}
