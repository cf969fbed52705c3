import type { CheckCommon } from './every-check.ts'

/** The target reports its own state, and must repeat this within `ttlMs`. Nothing is probed. */
export interface PushCheck extends CheckCommon {
  readonly type: 'push'
  readonly ttlMs: number
}

/**
 * The settings that other checks need and a push check does not. Pushes have no interval, so there may be no second one to
 * confirm the first: each decides at once.
 */
export const PUSH_TIMING: Pick<PushCheck, 'intervalMs' | 'timeoutMs' | 'rise' | 'fall' | 'jitter'> = {
  intervalMs: 0,
  timeoutMs: 0,
  rise: 1,
  fall: 1,
  jitter: 0,
}
