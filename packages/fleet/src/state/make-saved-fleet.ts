import type { Replicator } from '@windrose/store'
import type { Clocks } from '@windrose/system'
import type { FleetProber, SavedFleet } from '../fleet-options.ts'
import type { FleetZones } from '../replication/fleet-zones.ts'
import type { Instructions } from '../replication/instructions/instructions.ts'
import type { Roster } from '../replication/roster.ts'
import type { EndpointIndex } from '../table/endpoint-index.ts'
import type { LoadSharing } from '../verdicts/capacity/load-sharing.ts'
import { saveRecords } from '../verdicts/records/saved-records.ts'
import type { Verdicts } from '../verdicts/verdicts.ts'
import type { Pushes } from '../votes/pushes.ts'

interface FleetView {
  readonly clock: Clocks
  readonly verdicts: Verdicts
  readonly pushes: Pushes
  readonly capacity: LoadSharing
  readonly endpointIndex: EndpointIndex
  readonly roster: Roster
  readonly zones: FleetZones
  readonly currentAt: number | undefined
  readonly hasHeard: boolean
}

/** Makes the content of the state file in short steps. All but the records is read in the last step, so it is up to date. */
export function* makeSavedFleet(
  fleet: FleetView,
  instructions: Instructions,
  prober: FleetProber,
  replicator: Replicator,
): Generator<void, SavedFleet> {
  const now = fleet.clock.now()
  const records = yield* saveRecords(fleet.verdicts.records, now)
  return {
    ...records,
    unreliable: { ...records.unreliable, overloads: fleet.verdicts.unreliable.saveOverloads(now) },
    ...instructions.saved,
    pushes: fleet.pushes.save(fleet.endpointIndex, now),
    shares: fleet.capacity.state,
    prober: prober.memory(),
    exchange: replicator.memory(),
    roster: fleet.roster.saved,
    zones: fleet.zones.marks,
    currentAt: fleet.currentAt,
    ...(fleet.hasHeard ? {} : { unheard: true }),
  }
}
