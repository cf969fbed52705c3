import type { ProberMemory } from '@windrose/agent'
import type { ProblemOptions } from './problems/find-problems.ts'
import type { FleetProber } from './replication/fleet-prober.ts'
import type { ReplicationOptions } from './replication/replication-options.ts'
import type { SavedFleet } from './state/make-saved-fleet.ts'
import type { RestoredFleet } from './state/read-saved-fleet.ts'
import type { CountedAnswers } from './verdicts/capacity/counted-answers.ts'
import type { VerdictChange } from './verdicts/verdict-change.ts'

/** The options of `Fleet`. */
export interface FleetOptions extends ReplicationOptions, ProblemOptions {
  /** Starts the prober of this server. It calls `onStateChange` when a check result changes. */
  readonly startProber: (memory: ProberMemory | undefined, onStateChange: () => void) => FleetProber
  readonly saved: RestoredFleet | undefined
  /** Writes the state file; never called while a write is running. Rejects if the file cannot be written. */
  readonly save: (state: SavedFleet) => Promise<void>
  readonly onVerdictChanges?: (changes: readonly VerdictChange[]) => void
  /** The answers that this server has given since its start. */
  readonly counted?: () => CountedAnswers
}
