import { type Fleet, isInMinority } from '@windrose/fleet'
import { type ProbeTarget, turnMs } from '@windrose/health'
import { BEAT_MS, Memo, SILENCE_MS } from '@windrose/system'
import { DEADLINE_MS, type NoticeSender } from './send-now.ts'

/** Describes this server as a sender of notices. `server` is its name: `vantage/name`. */
export function describeSender(fleet: Fleet, server: string): NoticeSender {
  const { peers, prober, contact, clock, endpointIndex } = fleet
  const others = peers.filter(({ kind }) => kind === 'server')
  // A server that fails its connectivity test may not reach the receivers either, so it comes after all that pass.
  const ahead = others.filter(
    ({ isAlive, body, vantage, name }) =>
      isAlive && (body.cut === prober.isCut ? `${vantage}/${name}` < server : prober.isCut),
  )
  const { targets } = endpointIndex
  return {
    now: clock.now(),
    contact,
    vantage: fleet.vantage,
    isInMinority: isInMinority(contact),
    rank: ahead.length,
    isOnlyServer: others.length === 0,
    recoveryMs: RECOVERY.of(targets, [], () => recoveryMs(targets)),
  }
}

const RECOVERY = new Memo<number>()

/** How long the slowest check takes to change its result either way, and others to receive that. */
function recoveryMs(targets: readonly ProbeTarget[]): number {
  const slowest = targets.reduce((most, { check }) => Math.max(most, turnMs(check)), 0)
  // One check that runs hourly must not hold back the notices of all others.
  return Math.min(slowest + SILENCE_MS + BEAT_MS, DEADLINE_MS)
}
