import { TargetState } from './target-state.ts'

/** The states that a target can push. */
export const PUSH_STATUSES = ['ok', 'warning', 'critical'] as const
/** A status that a push may report. */
export type PushStatus = (typeof PUSH_STATUSES)[number]

/** The state that a target reported. */
export interface Push {
  readonly status: PushStatus
  /** The reason, for people; may be empty. */
  readonly reason: string
  /** When a server received it, in milliseconds of this process's LivedClock. */
  readonly takenAt: number
}

/**
 * The state of a target from its last push. A push is valid for `ttlMs`. After that the target is down until the next push. A target that
 * never pushed is unknown.
 */
export function stateOfPush(push: Push | undefined, ttlMs: number, now: number): TargetState {
  if (push === undefined) return TargetState.none
  return push.status === 'critical' || now - push.takenAt >= ttlMs ? TargetState.down : TargetState.up
}

/** The reason for the state of a pushing target, in words. */
export function explainPush(push: Push | undefined, ttlMs: number, now: number): string {
  if (push === undefined) return 'no push yet'
  if (now - push.takenAt >= ttlMs) return `no push within ${ttlMs / 1000} s`
  return push.reason === '' ? `pushed ${push.status}` : push.reason
}
