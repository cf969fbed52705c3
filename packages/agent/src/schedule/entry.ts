import type { ProbeTarget } from '@windrose/health'
import type { Cancel } from '@windrose/system'
import type { ProbeAbort } from '../probes/probe-signal.ts'
import type { SkipReason } from './check-load.ts'
import type { OriginPace } from './origin-pace.ts'
import type { Sampler } from './sampler.ts'

/** What the scheduler knows of one target. */
export interface ScheduleEntry {
  target: ProbeTarget
  /** False until its first probe begins, and while the retry of a kept connection waits for room. */
  started: boolean
  /** Whether the target is probed at its fast interval: each result sets the timer for the next probe. */
  hurried: boolean
  /** Until when a manual failover waits for its results. */
  awaitedUntil: number
  /** Number of times in a row that its probe was skipped for lack of room. */
  refusals: number
  /** Ends the timer of its next probe. */
  cancel: Cancel | undefined
  /** Whether a probe of the schedule is running. */
  isRunning: boolean
  /** When its latest probe began, extra ones included. */
  startedAt: number
  /** When the last probe began that is followed by a whole interval. */
  routineAt: number | undefined
  /** The number of its running probes, and what ends them all. */
  running: number
  abort: ProbeAbort | undefined
  /** Of a command: the end of its last run, while one runs or waits. */
  lastRun: Promise<unknown> | undefined
  /** The slot of its last counted probe. Undefined if that has proved nothing, so that the next probe counts. */
  countedSlot: number | undefined
  /** The number of its next scheduled probes that leave a kept connection, because a quick sample has failed on a new one. */
  newConnections: number
  /** How far its last new TLS connection got. The next one will probably get as far. A handshake that fails quickly counts too. */
  reached: 'nothing' | 'connection' | 'handshake'
  /** `startedAt` as of its last new TLS connection that the origin did not pace. */
  unpacedAt: number
  readonly pace: OriginPace
  /** A sample and a counted probe run to their end, unless the target is removed. */
  readonly sampler: Sampler
  readonly removed: ProbeAbort
  /** Starts or skips its due probe. `waitedFor` is the limit of its check, if that has delayed it. */
  readonly start: (waitedFor: SkipReason | undefined) => void
  /** Takes its due probe out of the queue in which it waits. The next field does so for an extra one. */
  withdraw: Cancel | undefined
  withdrawExtra: Cancel | undefined
  /** Since when its due probe waits. */
  queuedAt: number | undefined
  /**
   * The monotonic time of slot 0. There is one slot per interval. Slots are counted instead of adding up times, which would cause
   * rounding errors.
   */
  firstSlotAt: number
  /** The slot that the timer is set for. Before the first probe, the slot before that of the second. */
  slot: number
}

/**
 * Runs a command after the target's last run has ended. A program may take a lock, or much memory, so it never runs twice at once for one
 * target.
 */
export async function runAlone<Result>(entry: ScheduleEntry, run: () => Promise<Result>): Promise<Result> {
  const own = entry.lastRun?.then(run) ?? run()
  entry.lastRun = own
  const result = await own
  if (entry.lastRun === own) entry.lastRun = undefined
  return result
}

/** The slot of a probe that begins at `time`. Timers may be a little early. */
export function slotAt({ firstSlotAt, target }: ScheduleEntry, time: number): number {
  return Math.floor((time - firstSlotAt) / target.check.intervalMs + EARLY)
}

/** By how much a timer may be early, as a share of the interval. */
const EARLY = 0.02

/** The first slot that starts at or after `time`. */
export function slotFrom({ firstSlotAt, target }: ScheduleEntry, time: number): number {
  return Math.ceil((time - firstSlotAt) / target.check.intervalMs)
}
