import type { Replicator } from '@windrose/store'
import type { LoadSharing } from '../capacity/load-sharing.ts'
import type { FleetProber, SavedFleet } from '../fleet-options.ts'
import type { Instructions } from '../instructions/instructions.ts'
import type { Pushes } from '../instructions/pushes.ts'
import type { ProblemClock } from '../problems/problems.ts'
import type { EndpointIndex } from '../verdicts/endpoint-index.ts'
import type { Verdicts } from '../verdicts/verdicts.ts'
import type { Roster } from './roster.ts'

interface FleetView {
  readonly clock: ProblemClock
  readonly verdicts: Verdicts
  readonly pushes: Pushes
  readonly capacity: LoadSharing
  readonly endpointIndex: EndpointIndex
  readonly roster: Roster
  readonly currentAt: number | undefined
  readonly hasHeard: boolean
}

/** Makes the content of the state file in short steps. All but the verdicts is read in the last step, so it is up to date. */
export function* makeSavedFleet(
  fleet: FleetView,
  instructions: Instructions,
  prober: FleetProber,
  replicator: Replicator,
): Generator<void, SavedFleet> {
  const now = fleet.clock.now()
  const verdicts = yield* fleet.verdicts.save(now)
  return {
    verdicts,
    newcomers: fleet.verdicts.newcomers.saved,
    pools: fleet.verdicts.pools.save(now, fleet.endpointIndex.configuration.health.rampMs),
    unreliable: fleet.verdicts.unreliable.save(now),
    absent: fleet.verdicts.absent.saved,
    ...instructions.saved,
    pushes: fleet.pushes.save(fleet.endpointIndex, now),
    shares: fleet.capacity.state,
    prober: prober.memory(),
    exchange: replicator.memory(),
    roster: fleet.roster.saved,
    currentAt: fleet.currentAt,
    ...(fleet.hasHeard ? {} : { unheard: true }),
  }
}
