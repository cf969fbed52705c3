import type { Fleet } from '@windrose/fleet'
import { stateOfPush, type TargetDetail, TargetState } from '@windrose/health'
import { PUSHES, type VoterReport } from './probe-results.ts'

/** All that the alarm takes from a fleet: the answers in force, and the reports as they have arrived. */
export type WatchedFleet = Pick<Fleet, 'endpointIndex' | 'voters' | 'details' | 'pushes' | 'clock'>

/** The latest results of each voting process, and the pushes. */
export function listReports(fleet: WatchedFleet): readonly VoterReport[] {
  const probed = fleet.voters().map(({ key, vantage, reported: states, counted }): VoterReport => {
    // Details are large, and a healthy fleet never needs them.
    let lookup: VoterReport['details'] | undefined
    const details: VoterReport['details'] = (position) => {
      lookup ??= fleet.details(key)
      return lookup(position)
    }
    return { vantage, states, details, counted }
  })
  return fleet.endpointIndex.pushing.length === 0 ? probed : [...probed, reportPushes(fleet)]
}

/** Endpoints that push are their own vantage. One that has never pushed is like an address that was never reached. */
function reportPushes({ endpointIndex: { targets, pushing }, pushes, clock }: WatchedFleet): VoterReport {
  const states = new Uint8Array(targets.length)
  const now = clock.now()
  const silent = new Set<number>()
  for (const { position, id, ttlMs } of pushing) {
    const push = pushes.of(id)
    if (push === undefined) silent.add(position)
    else states[position] = pushes.strandedAt(id) === undefined ? stateOfPush(push, ttlMs, now) : TargetState.none
  }
  return { vantage: PUSHES, states, details: (position) => (silent.has(position) ? NO_PUSH : undefined) }
}

const NO_PUSH: TargetDetail = { isUp: false, reason: 'no push yet', hasFailed: true }
