import type { ProberMemory } from '@windrose/agent'
import type { ReplicatorMemory } from '@windrose/store'
import type { FleetProber } from '../replication/fleet-prober.ts'
import type { Instructions, SavedInstructions } from '../replication/instructions/instructions.ts'
import type { SavedRoster } from '../replication/roster.ts'
import type { FleetView } from '../verdicts/fleet-view.ts'
import type { SavedRecords } from '../verdicts/records/saved-records.ts'
import { saveRecords } from '../verdicts/records/saved-records.ts'
import type { SavedOverloads } from '../verdicts/unreliable/overloads.ts'
import type { SavedPushes } from '../votes/pushes.ts'
import { presentMemory } from './recall-down.ts'

/** Makes the content of the state file in short steps. All but the records is read in the last step, so it is up to date. */
export function* makeSavedFleet(
  fleet: FleetView,
  instructions: Instructions,
  prober: FleetProber,
): Generator<void, SavedFleet> {
  const { replication } = fleet
  const now = fleet.clock.now()
  const records = yield* saveRecords(fleet.verdicts.records, now)
  return {
    ...records,
    unreliable: { ...records.unreliable, overloads: fleet.verdicts.unreliable.saveOverloads(now) },
    ...instructions.saved,
    pushes: fleet.pushes.save(fleet.endpointIndex, now),
    shares: fleet.capacity.state,
    prober: presentMemory(prober, fleet.endpointIndex.list),
    exchange: replication.replicator.memory(),
    roster: fleet.roster.saved,
    zones: replication.zones.marks,
    currentAt: replication.currentAt,
    watchedAt: replication.watchedAt,
    ...(replication.hasHeard ? {} : { unheard: true }),
  }
}

/** State that survives a restart, in one file. */
export interface SavedFleet extends SavedInstructions, SavedRecords {
  readonly pushes: SavedPushes
  /** The shares of clients that full sites keep and take. */
  readonly shares: unknown
  readonly unreliable: SavedRecords['unreliable'] & { readonly overloads: SavedOverloads }
  readonly prober: ProberMemory | undefined
  readonly exchange: ReplicatorMemory | undefined
  readonly roster: SavedRoster
  /** The marks of `FleetZones`. */
  readonly zones: readonly string[]
  /** When a process that had read the stores last saved the state, in epoch milliseconds. */
  readonly currentAt: number | undefined
  /** The members that were last heard before this time are lost. Epoch milliseconds. */
  readonly watchedAt: number | undefined
  /** Present only until the server has heard its fleet. */
  readonly unheard?: true
}
