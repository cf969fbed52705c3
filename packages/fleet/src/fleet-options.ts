import type { KeyObject } from 'node:crypto'
import type { Prober, ProberMemory } from '@windrose/agent'
import type { ReplicatorMemory, Store, StoreProblem } from '@windrose/store'
import type { Clock, FleetKeys, Log } from '@windrose/system'
import type { DoubtingProber } from './replication/doubt-exchange.ts'
import type { QueryRates } from './replication/entries/server-body.ts'
import type { SavedInstructions } from './replication/instructions/instructions.ts'
import type { SavedRoster } from './replication/roster.ts'
import type { RestoredFleet } from './state/read-saved-fleet.ts'
import type { CountedAnswers } from './verdicts/capacity/counted-answers.ts'
import type { SavedRecords } from './verdicts/records/saved-records.ts'
import type { SavedOverloads } from './verdicts/unreliable/overloads.ts'
import type { VerdictChange } from './verdicts/verdict-change.ts'
import type { SavedPushes } from './votes/pushes.ts'

/** State that survives a restart, in one file. */
export interface SavedFleet extends SavedInstructions, SavedRecords {
  readonly pushes: SavedPushes
  /** The shares of clients that full sites keep and take. */
  readonly shares: unknown
  readonly unreliable: SavedRecords['unreliable'] & { readonly overloads: SavedOverloads }
  readonly prober: ProberMemory | undefined
  readonly exchange: ReplicatorMemory | undefined
  readonly roster: SavedRoster
  /** The marks of `FleetZones`. */
  readonly zones: readonly string[]
  /** When a process that had read the stores last saved the state, in epoch milliseconds. */
  readonly currentAt: number | undefined
  /** Only until the server has heard its fleet. */
  readonly unheard?: true
}

export interface FleetOptions {
  readonly self: { readonly vantage: string; readonly name: string }
  /** The version of windrose. */
  readonly version: string
  readonly commit?: string
  /**
   * Start of the process in epoch milliseconds with fractions. If two processes use the same name, the one that started first
   * keeps it.
   */
  readonly startedAt: number
  readonly namespace: string
  readonly stores: readonly Store[]
  readonly sign?: () => KeyObject | undefined
  /** Undefined: entries need no signature. */
  readonly trust?: () => FleetKeys | undefined
  /** Starts the prober of this server. It calls `onStateChange` when a check result changes. */
  readonly startProber: (memory: ProberMemory | undefined, onStateChange: () => void) => FleetProber
  readonly clock: Clock
  /** A time that has certainly passed, in epoch milliseconds: a clock before it is wrong. */
  readonly notBefore?: number
  readonly saved: RestoredFleet | undefined
  /** False while this server's entry in the stores belongs to the other process of a takeover. */
  readonly mayWrite?: (() => boolean) | undefined
  /** Writes the state file; never called while a write is running. Rejects if the file cannot be written. */
  readonly save: (state: SavedFleet) => Promise<void>
  readonly log: Log
  readonly onVerdictChanges?: (changes: readonly VerdictChange[]) => void
  /** Called when an entry in a store is invalid, or when others ignore this server. */
  readonly onStoreProblem?: (problem: StoreProblem) => void
  /** The answers that this server has given since its start. */
  readonly counted?: () => CountedAnswers
  /** Called at every beat, and whenever health is computed. */
  readonly queryRates?: () => QueryRates
}

export type FleetProber = Pick<
  Prober,
  'setTargets' | 'states' | 'detail' | 'unreliable' | 'isCut' | 'revision' | 'memory' | 'stop' | 'stats'
> &
  DoubtingProber &
  Partial<Pick<Prober, 'changeTargets' | 'doubtClock' | 'counted' | 'passive' | 'early' | 'sampled' | 'sample'>>
