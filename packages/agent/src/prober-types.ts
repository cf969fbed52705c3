import type {
  Check,
  CountedProbes,
  EarlyScores,
  ProbeResult,
  ProbeTarget,
  SampleCounts,
  TargetDetail,
  TargetIds,
} from '@windrose/health'
import type { Clock } from '@windrose/system'
import type { askControl } from './control-rounds.ts'
import type { Observation } from './observations.ts'
import type { LimitedCheck, LimitsMemory } from './origin-limits.ts'
import type { HostsMemory } from './passed-hosts.ts'
import type { probe } from './probes/probe.ts'
import type { ReporterMemory } from './reporter.ts'
import type { DurationCounts } from './schedule/duration-histogram.ts'
import type { SchedulerStats } from './schedule/scheduler.ts'
import type { Turn } from './schedule/turns.ts'
import type { ScoresMemory } from './scores.ts'

/** Probes targets until it is stopped, and keeps what this agent sees of them. */
export interface Prober {
  /**
   * Sets the targets to probe. Push checks are ignored, because their targets report by themselves. Targets with a known id keep
   * their state and schedule. Those with another timing keep their state if that is "down", or the check has only become more patient.
   * Otherwise they keep their vote until their first result.
   * `control` are the `ADDRESS:PORT` of DNS servers outside that should always answer; if empty, the
   * network is assumed to work.
   */
  setTargets(targets: readonly ProbeTarget[], control: readonly string[]): void
  /** Like `setTargets`, but at a cost that does not depend on the targets that stay. The new ones are probed at once. */
  changeTargets(added: readonly ProbeTarget[], gone: readonly string[]): void
  /** Reports whether the clocks of other processes contradict this machine's. Then dates of certificates prove nothing. */
  doubtClock(isDoubted: boolean): void
  /** For checks with `down_after`: sets when in their interval this place probes. */
  takeTurn(turn: Turn): void
  /** The ids of the targets that the other places should look at, since the last call. `onStateChange` announces them. */
  takeDoubts(): readonly string[]
  /** Probes targets at once that another place doubts. */
  hearDoubts(ids: readonly string[]): void
  /**
   * Takes a quick sample of each target whose check and budget allow one. Until the next call, `listener` gets the results of all quick
   * samples.
   */
  sample(ids: readonly string[], listener: SampleListener | undefined): void
  /** Whether neither a control server nor another site responds. This prober then must not vote. */
  readonly isCut: boolean
  /** The `TargetState` for each position of the list, even while cut off. */
  states(list: TargetIds): Uint8Array
  /** Why a target has its state; undefined before the first result. */
  detail(id: string): TargetDetail | undefined
  /** The ids of the targets that this prober finds unreliable. The cost does not depend on the other targets. */
  unreliable(): readonly string[]
  /** The ids of the targets that are "down" because they are passive. The same set as long as nothing changes. */
  passive(): ReadonlySet<string>
  /** The counted probes that the states do not show. `onStateChange` announces them. */
  counted(): CountedProbes | undefined
  /** What quick samples have found; undefined if nothing. `onStateChange` announces it. */
  early(): EarlyScores | undefined
  /** The running counts of the targets in doubt; undefined if there are none. `onStateChange` announces each failure. */
  sampled(): SampleCounts | undefined
  /** A counter that grows when the result of `states`, `detail` or `isCut` changes, or the name with which a target passes. */
  readonly revision: number
  /** State for the next start, as plain JSON; undefined if there is none yet. */
  memory(): ProberMemory | undefined
  stats(): ProberStats
  /** Ends all probes, timers and connections. */
  stop(): Promise<void>
}

/** Receives the result of each quick sample. */
export type SampleListener = (id: string, hasFailed: boolean) => void

/** What a prober keeps across a restart. */
export interface ProberMemory extends ReporterMemory, ScoresMemory, HostsMemory, LimitsMemory {}

/** The options of `startProber`. */
export interface ProberOptions {
  /**
   * The name of the process. It determines when in the interval each target is probed, so that agents do not probe at the same
   * time.
   */
  readonly name: string
  /** Where the process stands. It may be the name of a site. */
  readonly vantage?: string | undefined
  /** The directory with the secrets, certificates and commands that checks name. Without it, such checks are inconclusive. */
  readonly localDir?: string | undefined
  /** The file descriptors that probes and kept connections may take. */
  readonly descriptors?: number | undefined
  /** Maximum number of probes at the same time. By default as many as there are descriptors for, and at least 1,000. */
  readonly maxRunning?: number | undefined
  /** The resolvers for host names, `ADDRESS:PORT`. Default: those of the machine. */
  readonly resolvers?: readonly string[] | undefined
  readonly memory?: ProberMemory | undefined
  /** Returns a number from 0 to below 1. */
  readonly random: () => number
  /** Returns epoch milliseconds, to check the dates of certificates. */
  readonly now: () => number
  /** Called when a state or `isCut` changes or a doubt arises, possibly many times in one turn of the event loop. */
  readonly onStateChange: () => void
  /** Called for every change of a target's state or details. */
  readonly onObservation?: (id: string, observation: Observation) => void
  /** Called for every result. */
  readonly onResult?: (target: ProbeTarget, result: ProbeResult) => void
}

/** The figures that a prober reports about itself. */
export interface ProberStats extends SchedulerStats {
  readonly isCut: boolean
  /** Whether no control server has ever answered, so that it may be cut off without knowing. */
  readonly isUntested?: boolean
  /** Whether all its paths to the outside lose packets, so that its timeouts count for little. */
  readonly isLossy?: boolean
  /** Set while it lacks processor time: the percentage of the time in which it could not run. Probes get that time on top. */
  readonly starvedPercent?: number | undefined
  /** The checks whose origins limit this prober. */
  readonly limited?: readonly LimitedCheck[]
  /** Durations of probes that succeeded or failed, by type of check. */
  readonly durations: readonly (DurationCounts & { readonly type: Check['type'] })[]
}

/** The clock and network that a prober uses. A simulation has its own. */
export interface ProberHost {
  readonly clock: Clock
  /**
   * The kept connections that are renewed in a second. A simulation lowers it, so that its few targets keep their connections as thousands
   * do.
   */
  readonly renewalsPerSecond?: number
  readonly probe: typeof probe
  readonly askControl: typeof askControl
}
