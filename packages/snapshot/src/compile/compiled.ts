import type {
  Configuration,
  FileContents,
  KnownFiles,
  KnownKeys,
  RevisionFiles,
  Sandbox,
  TeamsFiles,
  ZoneSummary,
} from '@windrose/config'
import type { HeldKeys } from '@windrose/dnssec'
import type { ProvenFiles } from '@windrose/guarantees'
import type { Signing } from '@windrose/nameserver'
import type { ClientMap } from '@windrose/steering'
import type { Problem } from '@windrose/text'
import type { BlockList, KeptBuilds, ZoneSet } from '@windrose/zone'
import type { AddedEndpoint } from '../added-endpoint.ts'
import type { CompiledCopy } from '../copy/copy-zones.ts'
import type { RunTimeRecords } from '../copy/run-time-records.ts'
import type { ZoneSerials } from '../copy/zone-serials.ts'

/** The compiled configuration, ready to be served, as the compile thread returns it. Large parts are in shared memory. */
export interface Compiled {
  readonly configuration: Configuration
  readonly zones: ZoneSet
  readonly bodies: BlockList
  /** Undefined if no zone is signed. */
  readonly keys?: CompiledKeys
  /** The zones as secondaries get them. */
  readonly copies: readonly CompiledCopy[]
  readonly geography: Geography
  /** The contents of the files that this was compiled from. */
  readonly contents: FileContents
  readonly kept: KeptCompilation
  readonly warnings: readonly Problem[]
  /** The warnings that have a `slip`. `warnings` has only the first of many. */
  readonly slips?: readonly Problem[]
  /** Only at the start of a server with a saved revision: the hash of its own file, and why the revision is not served, if so. */
  readonly start?: { readonly ownRevision: string; readonly refused?: CompileRefusal }
}

/** The signers of all signed zones, and when their keys next change. */
export interface CompiledKeys extends Pick<Signing, 'signers'> {
  /** The folder of the keys of each signer. */
  readonly folders: readonly (string | undefined)[]
  /**
   * Epoch milliseconds at which the zones must be compiled again: at the next date of a key, or on the next day if secondaries
   * need new signatures. Infinity if never.
   */
  readonly changeAt: number
  /** Zones whose last key expires soon: their apexes, and when in epoch milliseconds. */
  readonly ending: readonly { readonly zone: string; readonly at: number }[]
}

/** The parts that change when master files change. */
export interface CompiledZones
  extends Pick<Compiled, 'zones' | 'bodies' | 'keys' | 'copies' | 'contents' | 'kept' | 'warnings' | 'slips'> {
  readonly summaries: readonly ZoneSummary[]
}

/** What a compilation leaves for the next one, which then takes no time for files and zones that are unchanged. */
export interface KeptCompilation {
  readonly files: KnownFiles
  readonly builds: KeptBuilds
  /** The zones and services that have passed their test queries: see `proveSnapshot`. */
  readonly proven?: string
  readonly zoneKeys?: KnownKeys | undefined
  /** By apex in lower case: the keys that sign since the start in place of those of the configuration. A reload ends that. */
  readonly heldKeys?: ReadonlyMap<string, HeldKeys> | undefined
}

/** The client maps, and the databases they were compiled from. */
export interface Geography {
  /** Indexed by the `clientMap` of a service. */
  readonly maps: readonly ClientMap[]
  /** For each map, the `mapSpecKey` of what it was made for. */
  readonly specs: readonly string[]
  readonly databases: readonly DatabaseSummary[]
  /** Epoch milliseconds. `geo.networks` entries that expired before this time are not in the maps. */
  readonly madeAt: number
  /** A hash of all specs and of the state of the databases. Undefined if a database had just changed. */
  readonly key?: string | undefined
  /** Only at the start of a server: the keys of the files that it has read from the state directory. */
  readonly restored?: readonly string[]
}

/** A geo database as the status shows it. */
export interface DatabaseSummary {
  /** Absolute path. */
  readonly file: string
  /** The type in its metadata, such as `GeoLite2-City`. */
  readonly type: string
  readonly precision: 'city' | 'country' | 'asn'
  /** Epoch milliseconds. */
  readonly builtAt: number
  /** The attribution that its licence requires; empty if the vendor is unknown. */
  readonly attribution: string
}

/** Why compiling failed, with the positions of errors in files if there are any. */
export interface CompileRefusal {
  readonly refusal: string
  readonly problems: readonly Problem[]
  /** Set if the compile thread failed. If it was never started, the files are not the cause; if it ended, they may be. */
  readonly thread?: 'not started' | 'ended'
}

/** The files to read a configuration from. */
export interface ConfigurationFiles {
  readonly file: string
  /** From the command line: replaces `listen` in the file. */
  readonly listen?: readonly string[] | undefined
  /** Contents to use instead of files on disk. */
  readonly contents?: FileContents
  /** Its fleet settings replace those of `file`, which must have `revisions: on`. */
  readonly revision?: RevisionFiles | undefined
  readonly sandbox?: Sandbox
  /** The names that sources have endpoints for. Those that a template allows get a service. */
  readonly hosts?: readonly string[]
  /** Where no server runs yet: the endpoints of sources, from which `hosts` and `runTime` are made. */
  readonly added?: readonly AddedEndpoint[]
  /** The revision comes from a request: secrets refuse it, and the contents get it without comments and unused files. */
  readonly isSent?: boolean | undefined
  /** With `isSent`: only the files of this team are new. */
  readonly team?: string | undefined
  /** The files of teams, for a configuration that is not a revision. */
  readonly teams?: TeamsFiles | undefined
  /** No server is started with the file. If it has fleet settings alone, what only servers have may be missing. */
  readonly allowsFleetFile?: boolean
  /** Whether a broken guarantee refuses the configuration. Otherwise guarantees are not proven here. */
  readonly holdsGuarantees?: boolean
  /** With `team`: it returns to earlier files, which are held only to the platform's guarantees. */
  readonly isRollback?: boolean | undefined
  /** What the server has now. A guarantee that a service breaks there too refuses nothing. */
  readonly inForce?: ProvenFiles | undefined
  /** The configuration is only what another one is compared with, so no test queries are tried on it. */
  readonly isBaseline?: boolean
  /** Mistakes are only warnings, as in a stored revision: the files are those of the past, or a revision is served in their place. */
  readonly toleratesMistakes?: boolean | undefined
  /** For the copies that secondaries get. */
  readonly runTime?: RunTimeRecords
  /** For these copies too. Default: those in the state directory. */
  readonly serials?: ZoneSerials | undefined
  /** DNSSEC keys that are used in place of their folders: see `withServedKeys`. */
  readonly zoneKeys?: KnownKeys | undefined
  readonly heldKeys?: KeptCompilation['heldKeys']
  /** The server starts with it. Keys that the last seen DS records name then go on signing. */
  readonly isStart?: boolean
  /** Only at the start of a server: the client maps that this build has saved in the state directory are used again. */
  readonly mapBuild?: string | undefined
  /** From the last compilation. */
  readonly before?: KeptCompilation & { readonly geography?: Geography }
}

/** The hashes of the fleet settings in a server's own files. */
export interface OwnHashes extends Pick<Configuration, 'revision' | 'bareRevision'> {
  /** From `editHashOf`. */
  readonly editHash: string
  /** The hashes hold while these files have this `digestOfContents`. Absent if they depend on more. */
  readonly read?: { readonly paths: readonly string[]; readonly digest: string }
}

/** A request to the compile thread. */
export type CompileRequest =
  | { readonly kind: 'everything'; readonly files: ConfigurationFiles }
  | { readonly kind: 'zones'; readonly files: ConfigurationFiles; readonly geography: Geography }
  | { readonly kind: 'geography'; readonly geo: Configuration['geo'] }
  | { readonly kind: 'hashes'; readonly files: ConfigurationFiles; readonly known: OwnHashes | undefined }

/**
 * The time after which a running server gives up a compilation. It is long: on a machine under attack the compile thread gets little
 * processor time, and the reload may be what helps.
 */
export const COMPILE_LIMIT_MS = 180_000

/** Compiles outside the answering threads. Never rejects: errors are returned as a CompileRefusal. */
export interface Compiler {
  /** A compilation whose `signal` is aborted ends with a refusal. */
  everything(files: ConfigurationFiles, signal?: AbortSignal): Promise<Compiled | CompileRefusal>
  /** Compiles only the zones and keeps the client maps. */
  zones(files: ConfigurationFiles, geography: Geography): Promise<CompiledZones | CompileRefusal>
  geography(geo: Configuration['geo']): Promise<Geography | CompileRefusal>
  /** `known` is the last result, which saves the compilation if no file has changed. */
  hashes(files: ConfigurationFiles, known: OwnHashes | undefined): Promise<OwnHashes | CompileRefusal>
  /** While true, compilations run at normal priority, the running one included. Absent if priorities mean nothing to it. */
  hurry?(isHurried: boolean): void
}
