import type { Answering, AnswerUpdate } from '@windrose/answering'
import type { BeatLog, Fleet } from '@windrose/fleet'
import type { AliasResolver, LoadStatus, PendingZoneCompiler, Reloader, Served } from '@windrose/snapshot'
import type { Store } from '@windrose/store'
import type { WhatIfRunner } from '@windrose/what-if'
import type { Readiness } from './core/readiness.ts'
import type { TransitionLog } from './core/transition-log.ts'
import type { History } from './features/history/history.ts'
import type { IncidentTracker } from './features/incidents/incident-tracker.ts'
import type { Notifier } from './features/notices/notifier.ts'
import type { Rollouts } from './features/rollouts/rollouts.ts'
import type { SourceWriter } from './features/sources/source-writer.ts'
import type { AnswerRates } from './features/traffic/answer-rates.ts'
import type { ClientShares } from './features/traffic/client-shares.ts'
import type { QueryRateMeter } from './features/traffic/query-rates.ts'
import type { Traffic } from './features/traffic/traffic.ts'
import type { FollowedZones } from './features/zones/follow-primaries.ts'
import type { Logger } from './host/log/log.ts'
import type { LoopLag } from './host/metrics/loop-lag.ts'

/** The parts of a running server that the control API and the metrics use. A route picks those that it needs. */
export interface RunningParts {
  /** Epoch milliseconds. */
  readonly startedAt: number
  /** Epoch milliseconds. */
  readonly now: () => number
  readonly stateDir: string
  readonly readiness: Readiness
  /** The configuration with all other sources, and the snapshot that queries are answered from. */
  readonly served: Served
  readonly reloader: Reloader
  readonly rollouts: Rollouts
  readonly followedZones: FollowedZones
  readonly pendingZoneCompiler: PendingZoneCompiler
  readonly loadStatus: LoadStatus
  readonly aliases: AliasResolver
  /** Takes the lists of sources. `fleet.sources` has them. */
  readonly sources: SourceWriter
  /** Answers DNS UPDATE: see `UpdateHandler`. */
  readonly updates: { readonly answer: AnswerUpdate; readonly counts: Readonly<Record<string, number>> }
  /** Health and overrides, from this server and the others. */
  readonly fleet: Fleet
  /** The name of this server in the fleet. */
  readonly self: { readonly vantage: string; readonly name: string }
  readonly stores: readonly Store[]
  readonly transitions: TransitionLog
  readonly beatLog: BeatLog
  readonly answerRates: AnswerRates
  readonly queryRates: QueryRateMeter
  readonly traffic: Traffic
  readonly incidents: IncidentTracker
  readonly notifier: Notifier
  readonly history: History
  readonly log: Logger
  readonly loopLag: LoopLag
  /** Answers what-if questions outside the threads that answer clients. */
  readonly whatIf: WhatIfRunner
  readonly clientShares: ClientShares
  /** Undefined until queries are answered. */
  readonly answering: () => Answering | undefined
}
