import { packetRoom } from '@windrose/answering'
import type { Configuration } from '@windrose/config'
import type { Source } from '@windrose/system'
import type { Compiled } from '../compile/compiled.ts'
import type { PendingZones } from './pending-zones.ts'
import type { ReloadFailure } from './reload-outcome.ts'

export interface ReloadCounts {
  readonly config: { readonly success: number; readonly failure: number }
  readonly geo: { readonly success: number; readonly failure: number }
}

/** The outcomes of loading files, for the status and the metrics. */
export class LoadStatus {
  readonly #files: Source<Compiled>
  readonly #pendingZones: Pick<PendingZones, 'failure'>
  readonly #now: () => number
  /** The configuration at the start of the process. */
  readonly #started: Compiled['configuration']
  readonly #counts = { config: { success: 0, failure: 0 }, geo: { success: 0, failure: 0 } }
  #loadedAt: number
  #reloadFailure: ReloadFailure | undefined
  #renewalFailure: ReloadFailure | undefined
  #geoFailure: ReloadFailure | undefined

  /** `now` gives epoch milliseconds. */
  constructor(files: Source<Compiled>, pendingZones: Pick<PendingZones, 'failure'>, now: () => number) {
    this.#files = files
    this.#pendingZones = pendingZones
    this.#now = now
    this.#started = files.current.configuration
    this.#loadedAt = now()
    const refused = files.current.start?.refused
    this.#reloadFailure = refused && { at: now(), message: refused.refusal, problems: refused.problems }
  }

  /** Epoch milliseconds of the last load of the configuration. */
  get loadedAt(): number {
    return this.#loadedAt
  }

  /** Set if the last reload failed, the last renewal of keys and serials, or the newest transfer of a zone. */
  get lastFailure(): ReloadFailure | undefined {
    return this.#reloadFailure ?? this.#renewalFailure ?? this.#pendingZones.failure
  }

  /** Set if the present databases cannot be used. */
  get lastGeoFailure(): ReloadFailure | undefined {
    return this.#geoFailure
  }

  get counts(): ReloadCounts {
    return this.#counts
  }

  /** Configuration keys whose new values need a restart. */
  get restartNeeded(): readonly string[] {
    return changedAtStart(this.#started, this.#files.current.configuration)
  }

  /** A reload that succeeds has also renewed the zones and read the databases. */
  noteReload(failure?: ReloadFailure): void {
    this.#counts.config[failure === undefined ? 'success' : 'failure']++
    this.#reloadFailure = failure
    if (failure !== undefined) return
    this.#loadedAt = this.#now()
    this.#renewalFailure = undefined
    this.#geoFailure = undefined
  }

  noteRenewal(failure?: ReloadFailure): void {
    this.#renewalFailure = failure
  }

  noteGeo(failure?: ReloadFailure): void {
    this.#counts.geo[failure === undefined ? 'success' : 'failure']++
    this.#geoFailure = failure
  }
}

/** Changed keys that need a restart, because sockets, threads and files of the process depend on their old values. */
function changedAtStart(started: Configuration, now: Configuration): string[] {
  const differs = (pick: (configuration: Configuration) => unknown): boolean =>
    JSON.stringify(pick(started)) !== JSON.stringify(pick(now))
  return [
    ...(differs(({ listen }) => listen) ? ['listen'] : []),
    ...(differs(({ control }) => control.listen) ? ['control.listen'] : []),
    ...(differs(({ control }) => control.metrics) ? ['control.metrics'] : []),
    ...(differs(({ control }) => control.tls) ? ['control.cert_file'] : []),
    ...(differs(({ server }) => server.udpThreads) ? ['server.udp_threads'] : []),
    ...(differs(({ server }) => server.xdp) ? ['server.xdp'] : []),
    ...(differs(({ proxyProtocol }) => proxyProtocol) ? ['server.proxy_protocol'] : []),
    ...(differs(({ server }) => server.tcp) ? ['server.tcp'] : []),
    // The memory for packets is allocated at the start and cannot grow.
    ...(roomFor(now) > roomFor(started) ? ['server.edns_payload'] : []),
    ...(differs(({ server }) => server.resolvers) ? ['server.resolvers'] : []),
    ...(differs(({ stateDir }) => stateDir) ? ['state_dir'] : []),
    ...(differs(({ health }) => health.stores) ? ['health.stores'] : []),
    ...(differs(({ health }) => [health.namespace, health.vantage, health.name]) ? ['health.name'] : []),
    ...(differs(({ health }) => [health.keysFile, health.signingKeyFile]) ? ['health.keys'] : []),
    ...(differs(({ health }) => health.localDir) ? ['health.local_dir'] : []),
  ]
}

function roomFor({ server }: Configuration): number {
  return packetRoom(server.settings.udpPayload)
}
