import type { Answering, AnsweringOptions, TransportChoice } from '@windrose/answering'
import type { Compiler } from '@windrose/snapshot'
import type { Logger } from './host/log/log.ts'

/** Options for the start of a server. */
export interface StartOptions {
  readonly configFile: string
  /** `ADDRESS:PORT`, instead of the addresses in the configuration. */
  readonly listen?: readonly string[]
  readonly log: Logger
  /** The UDP transport. Default: the fastest one that works on this machine. */
  readonly transport?: TransportChoice
  /** Whether to take over from a server that uses the same state directory, if there is one. */
  readonly takeover?: boolean
  /** Command-line arguments that start another process like this one, for upgrades. */
  readonly args?: readonly string[]
  /** The folder of the installed program. The server copies it, so that another version can be installed while it runs. */
  readonly program?: URL
}

/** What else a server is assembled from: the parts that run in their own threads. */
export interface AssemblyOptions extends StartOptions {
  readonly compiler: Compiler
  readonly startAnswering: (options: AnsweringOptions) => Promise<Answering>
}
