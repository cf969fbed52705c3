import type { Configuration } from '@windrose/config'
import type { Snapshot } from '@windrose/nameserver'

/** One of the two states that are compared: a configuration with verdicts, as a server would use it. */
export interface Side {
  readonly configuration: Configuration
  readonly snapshot: Snapshot
}
