import type { DetailLookup } from '@windrose/health'
import type { Override } from '@windrose/overrides'
import type { Clocks } from '@windrose/system'
import type { FleetProber } from '../replication/fleet-prober.ts'
import type { FleetSet } from '../replication/instructions/fleet-set.ts'
import type { Peer } from '../replication/peers.ts'
import type { Replication } from '../replication/replication.ts'
import type { Roster } from '../replication/roster.ts'
import type { EndpointIndex } from '../table/endpoint-index.ts'
import type { Pushes } from '../votes/pushes.ts'
import type { FleetVotes, Voter } from '../votes/vote-counter.ts'
import type { LoadSharing } from './capacity/load-sharing.ts'
import type { Verdicts } from './verdicts.ts'

/** A read-only view of replication, votes and verdicts after a step. Reports and problems read the fleet through this. */
export interface FleetView {
  readonly clock: Clocks
  readonly endpointIndex: EndpointIndex
  readonly replication: Replication
  readonly roster: Roster
  readonly overrides: FleetSet<Override>
  /** The prober of this server. */
  readonly prober: Pick<FleetProber, 'isCut' | 'states' | 'stats' | 'sample'>
  /** All other processes that are known from the stores. `roster` also has those that the stores have forgotten. */
  readonly peers: readonly Peer[]
  readonly pushes: Pushes
  readonly votes: FleetVotes
  readonly verdicts: Verdicts
  readonly capacity: LoadSharing
  /** All processes that vote now, this server first. */
  voters(): readonly Voter[]
  /** The details of the targets that a peer has, by position; without a key those of this server. */
  details(key?: string): DetailLookup
}
