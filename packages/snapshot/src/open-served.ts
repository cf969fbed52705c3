import type { FileContents } from '@windrose/config'
import type { DnsClient } from '@windrose/dns-client'
import type { Fleet } from '@windrose/fleet'
import type { Log, Machine, Source } from '@windrose/system'
import type { AddedEndpoint } from './added-endpoint.ts'
import { aliasNames } from './alias/alias-names.ts'
import { AliasResolver, type SavedAliases } from './alias/alias-resolver.ts'
import { FileSource, type FileSourceOptions } from './file-source.ts'
import { CompileQueue } from './reload/compile-queue.ts'
import { GeoUpdater } from './reload/geo-updater.ts'
import { LoadStatus } from './reload/load-status.ts'
import { PendingZoneCompiler } from './reload/pending-zone-compiler.ts'
import { PendingZones } from './reload/pending-zones.ts'
import { Reloader } from './reload/reloader.ts'
import { listedServiceNames, TemplateCompiler } from './reload/template-compiler.ts'
import { followCopies, ZoneRenewer } from './reload/zone-renewer.ts'
import { type FirstGeneration, Served } from './served.ts'
import type { FleetHearing } from './unheard.ts'

/** The options of `openServed`. */
export interface ServedOptions extends FileSourceOptions, Pick<Machine, 'clock' | 'disk'> {
  readonly dns: DnsClient
  /**
   * New contents for files of the configuration, such as a transferred zone. They are saved to the file after they have compiled.
   * If they have errors they are refused, and the file stays as it was.
   */
  readonly pendingZones: Source<FileContents>
  /** `ADDRESS:PORT` of the resolvers for aliases; if empty, those of the system. */
  readonly resolvers: readonly string[]
  /** The addresses of aliases from before a restart. */
  readonly savedAliases?: SavedAliases
  /** Endpoints that are added to those of the configuration. */
  readonly endpoints: Source<readonly AddedEndpoint[]>
  /** Transferred zones that are older than their SOA allows. */
  readonly expired: Source<readonly string[]>
  /** Signed zones that are left to the name servers which have their keys. */
  readonly keyless: Source<readonly string[]>
  readonly hearing: Source<FleetHearing>
  readonly fleet: Pick<Fleet, 'adopt' | 'endpointIndex' | 'challenges'>
  /** Notifies the answering threads that compiling starts (true) or has ended (false). */
  readonly yieldCpu: (isBusy: boolean) => void
  readonly log: Log
  /** Aborted when the server begins to stop. */
  readonly stopping: AbortSignal
}

/**
 * The sources that `openServed` has opened. The configuration of the files is not among them: `served` has it, together with all others.
 */
export interface OpenedSources {
  readonly served: Served
  readonly aliases: AliasResolver
  readonly reloader: Reloader
  readonly pendingZoneCompiler: PendingZoneCompiler
  readonly zoneRenewer: ZoneRenewer
  readonly geoUpdater: GeoUpdater
  readonly templateCompiler: TemplateCompiler
  readonly loadStatus: LoadStatus
  /** Drops running lookups, and resolves when the served zones are saved. The timers end with the clock. */
  stop(): Promise<void>
}

/** Opens all sources of the served state. Sources that depend on the configuration follow `files`, as aliases do. */
export function openServed(options: ServedOptions, first: FirstGeneration): OpenedSources {
  const { endpoints, expired, keyless, hearing, fleet, resolvers, log, clock, disk, dns } = options
  const challenges = {
    get current() {
      return fleet.challenges.inForce
    },
    follow: (onChange: () => void) => fleet.challenges.follow(onChange),
  }
  const files: FileSource = new FileSource(
    options,
    first.configured,
    () => served.runTimeRecords,
    () => listedServiceNames(endpoints.current),
  )
  const aliases = new AliasResolver({ servers: resolvers, saved: options.savedAliases, clock, dns, log })
  const served: Served = new Served(
    { files, aliases, endpoints, challenges, expired, keyless, hearing },
    first,
    fleet,
    clock,
    log,
  )
  const followNames = (): void => aliases.setNames(aliasNames(files.current.configuration, files.current.zones))
  files.follow(followNames)
  followNames()
  const pendingZones = new PendingZones(options.pendingZones, disk, log)
  const loadStatus = new LoadStatus(files, pendingZones, clock.wallMs)
  const context = {
    files,
    queue: new CompileQueue(options.yieldCpu, (isHurried) => options.compiler.hurry?.(isHurried)),
    status: loadStatus,
    log,
    clock,
    disk,
    stopping: options.stopping,
  }
  const pendingZoneCompiler = new PendingZoneCompiler(context, pendingZones)
  const zoneRenewer = new ZoneRenewer(context)
  followCopies(clock, served, [challenges, aliases], () => void zoneRenewer.renewZones())
  const templateCompiler = new TemplateCompiler(context, endpoints)
  const geoUpdater = new GeoUpdater(context)
  return {
    served,
    aliases,
    reloader: new Reloader(context, options.file, pendingZoneCompiler),
    pendingZoneCompiler,
    zoneRenewer,
    geoUpdater,
    templateCompiler,
    loadStatus,
    stop: () => {
      aliases.setNames([])
      return pendingZoneCompiler.saved()
    },
  }
}
