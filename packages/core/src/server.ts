import type { Answering } from '@windrose/answering'
import type { FileContents, KeptToken } from '@windrose/config'
import type { Fleet, SavedFleet } from '@windrose/fleet'
import type { Compiled, OpenedSources, Served, ZoneSerials } from '@windrose/snapshot'
import type { Store } from '@windrose/store'
import type { Source, StateFile, Value } from '@windrose/system'
import type { Logger } from 'pino'
import type { CatchUp } from './catch-up.ts'
import type { DamagedState } from './damaged-state.ts'
import type { Host } from './host.ts'
import type { Lifecycle } from './lifecycle.ts'
import type { Metrics } from './metrics/metric.ts'
import type { QueryRateMeter } from './query-rates.ts'
import type { Readiness } from './readiness.ts'
import type { Routes } from './routes.ts'
import type { TransitionLog } from './transition-log.ts'

/** What a server starts from. */
export interface ServerOptions {
  readonly host: Host
  readonly lifecycle: Lifecycle
  readonly log: Logger
  readonly self: Server['self']
  readonly compiled: Compiled
  readonly configFile: string
  /** `ADDRESS:PORT`, instead of the addresses in the configuration. */
  readonly listen?: readonly string[] | undefined
  /** The state of the process that this one replaces. By default it is read from the state directory. */
  readonly inherited?: SavedFleet | undefined
}

/** What a server has before its first snapshot: enough for a feature to read its saved state. */
export interface ServerBase {
  /** Its timers end with the server. */
  readonly host: Host
  readonly lifecycle: Lifecycle
  readonly log: Logger
  readonly stateDir: string
  /** A file in the state directory, with the upgrades that `migrations` has for its name. The server does not stop in the middle of a write. */
  stateFile(name: string): StateFile
  /** A `stateFile` reports its own damage. Other files of the state directory are reported by their readers. */
  readonly damage: DamagedState
}

/** The core of a server, which answers queries by health. Each feature gets it, and adds its routes, metrics and timers. */
export interface Server extends ServerBase {
  /** The name of this server in the fleet, and both parts as `vantage/name`. */
  readonly self: { readonly vantage: string; readonly name: string }
  readonly id: string
  /** The configuration with all other sources, and the snapshot that queries are answered from. */
  readonly served: Served
  /** The ways in which `served` changes. */
  readonly loader: ServedLoader
  /** Health, instructions, problems and shared parts, from this server and the others. */
  readonly fleet: Fleet
  readonly stores: readonly Store[]
  /** Whether it serves what the fleet knew at its start. */
  readonly catchUp: CatchUp
  readonly transitions: TransitionLog
  /** Undefined until queries are answered. */
  readonly answering: Source<Answering | undefined>
  readonly queryRates: QueryRateMeter
  readonly readiness: Readiness
  readonly routes: Routes
  /** The tokens of `control.tokens` that are not revoked. The control API sets them. */
  readonly tokens: Value<readonly KeptToken[]>
  /** The certificate that the control API presents, in PEM. The control API sets it. */
  readonly apiCertificate: Value<{ readonly file: string; readonly text: string } | undefined>
  readonly metrics: Metrics
}

/** The parts that load files and other sources into the served state. */
export interface ServedLoader extends Omit<OpenedSources, 'served' | 'stop'> {
  /** New contents for zone files, by path. They are compiled, served and saved there. */
  readonly pendingZones: Value<FileContents>
  /** Transferred zones that are older than their SOA allows. */
  readonly expiredZones: Value<readonly string[]>
  /** Signed zones that are left to the name servers which have their keys. */
  readonly keylessZones: Value<readonly string[]>
  /** What the next compilation numbers the copies for secondaries by. */
  readonly serials: Value<ZoneSerials | undefined>
}
