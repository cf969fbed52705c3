import { type Contact, type Fleet, isInMinority } from '@windrose/fleet'
import { type ProbeTarget, turnMs } from '@windrose/health'
import { BEAT_MS, type LivedTime, Memo, minOf, SILENCE_MS } from '@windrose/system'

/** The state of this server that decides whether it may send a notification. */
export interface Sender {
  readonly now: LivedTime
  readonly contact: Pick<Contact, 'phase' | 'awaitsPeers' | 'lastCut' | 'votingSince'>
  readonly vantage: string
  /** The number of servers that try to send before this one. */
  readonly rank: number
  readonly isOnlyServer: boolean
  /** For how long it has heard no other server. */
  readonly aloneMs: number
  /** Whether it hears fewer than half of the vantages. */
  readonly isInMinority: boolean
  /** For so long after a start or a repair, verdicts may still describe the time before. */
  readonly recoveryMs: number
}

/** The longest time from seeing a failure until the first server sends its page (EA1). */
export const DEADLINE_MS = 130_000

/** Describes this server as a sender of notifications. `server` is its name: `vantage/name`. */
export function describeSender(fleet: Fleet, server: string): Sender {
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
    aloneMs: minOf([clock.now(), ...others.map(({ ageMs }) => ageMs)]),
    recoveryMs: RECOVERY.of(targets, [], () => recoveryMs(targets)),
  }
}

const RECOVERY = new Memo<number>()

/** How long the slowest check takes to change its result either way, and others to receive that. */
function recoveryMs(targets: readonly ProbeTarget[]): number {
  const slowest = targets.reduce((most, { check }) => Math.max(most, turnMs(check)), 0)
  // One check that runs hourly must not hold back the notifications of all others.
  return Math.min(slowest + SILENCE_MS + BEAT_MS, DEADLINE_MS)
}
