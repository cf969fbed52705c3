import type { Configuration, FileContents, Sandbox } from '@windrose/config'
import type { Problem } from '@windrose/dns'
import type { BodyImage, Signing } from '@windrose/nameserver'
import type { ClientMap } from '@windrose/steering'
import type { ZoneImage } from '@windrose/zone'
import type { CompiledCopy } from '../copy/copy-zones.ts'

/** The compiled configuration, ready to be served, as the compile thread returns it. Large parts are in shared memory. */
export interface Compiled {
  readonly configuration: ServedConfiguration
  readonly zones: ZoneImage
  readonly bodies: BodyImage
  /** Undefined if no zone is signed. */
  readonly keys?: CompiledKeys
  /** The zones as secondaries get them. */
  readonly copies: readonly CompiledCopy[]
  readonly geography: Geography
  /** The contents of the files that this was compiled from. */
  readonly contents: FileContents
  readonly warnings: readonly Problem[]
}

export interface CompiledKeys extends Pick<Signing, 'signers'> {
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
  extends Pick<Compiled, 'zones' | 'bodies' | 'keys' | 'copies' | 'contents' | 'warnings'> {
  readonly summaries: readonly ZoneSummary[]
}

/**
 * The configuration without the records of its zones. These are in the zone image, and copying them between threads would take
 * too long.
 */
export interface ServedConfiguration extends Omit<Configuration, 'zones'> {
  readonly zones: readonly ZoneSummary[]
}

export interface ZoneSummary {
  /** `gslb.example.com.` */
  readonly apex: string
  /** Records of the master file. */
  readonly records: number
  /** Number of steered names. */
  readonly steered: number
}

/** The client maps, and the databases they were compiled from. */
export interface Geography {
  /** Indexed by the `clientMap` of a service. */
  readonly maps: readonly ClientMap[]
  readonly databases: readonly DatabaseSummary[]
  /** Epoch milliseconds. `geo.networks` entries that expired before this time are not in the maps. */
  readonly madeAt: number
}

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
  readonly sandbox?: Sandbox
}

/** A request to the compile thread. */
export type CompileRequest =
  | { readonly kind: 'everything'; readonly files: ConfigurationFiles }
  | { readonly kind: 'zones'; readonly files: ConfigurationFiles; readonly geography: Geography }
  | { readonly kind: 'geography'; readonly geo: Configuration['geo'] }

/** What the compile thread gets. */
export interface CompileTask {
  readonly request: CompileRequest
  /** Whether it runs at a lower priority than the other threads. */
  readonly isBehind: boolean
}

/** Compiles outside the answering threads. Never rejects: errors are returned as a CompileRefusal. */
export interface Compiler {
  everything(files: ConfigurationFiles): Promise<Compiled | CompileRefusal>
  /** Compiles only the zones and keeps the client maps. */
  zones(files: ConfigurationFiles, geography: Geography): Promise<CompiledZones | CompileRefusal>
  geography(geo: Configuration['geo']): Promise<Geography | CompileRefusal>
}

export type ConfiguredEndpoint = ServedConfiguration['endpoints'][number]
