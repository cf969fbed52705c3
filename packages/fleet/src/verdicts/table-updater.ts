import type { Override } from '@windrose/overrides'
import { Verdict } from '@windrose/steering'
import type { Log } from '@windrose/system'
import type { FleetSet } from '../replication/instructions/fleet-set.ts'
import type { ReplicationOptions } from '../replication/replication-options.ts'
import type { EndpointIndex } from '../table/endpoint-index.ts'
import type { VoteCounter } from '../votes/vote-counter.ts'
import type { LoadPeers, LoadSharing } from './capacity/load-sharing.ts'
import { ManualFailback } from './manual-failback.ts'
import type { VerdictChange } from './verdict-change.ts'
import type { Verdicts } from './verdicts.ts'
import type { VerdictInputs } from './write-table.ts'

interface Sources {
  readonly self: ReplicationOptions['self']
  readonly voteCounter: VoteCounter
  readonly verdicts: Verdicts
  readonly overrides: FleetSet<Override>
  readonly capacity: LoadSharing
  readonly log: Log
}

interface TableUpdate {
  readonly changes: readonly VerdictChange[]
  /** Whether verdicts or drains have changed: not even a crash may lose that. */
  readonly mustSave: boolean
}

/** Writes everything that answers depend on into the health table: verdicts, overrides and shares, then new epochs. */
export class TableUpdater {
  readonly #sources: Sources
  readonly #failback: ManualFailback
  /** Services whose answers may have changed, but whose epochs were not moved yet. */
  readonly #moved = new Set<number>()
  /** The overrides in force at the last update with a change. Undefined if the next one must check all pools. */
  #knownOverrides: readonly Override[] | undefined

  constructor(sources: Sources) {
    this.#sources = sources
    this.#failback = new ManualFailback(sources.overrides, sources.log, sources.verdicts.records)
  }

  /** Switches to another configuration. The next update fills its table. */
  reset(endpointIndex: EndpointIndex, before: EndpointIndex): void {
    this.#sources.verdicts.reset(endpointIndex, before)
    this.#failback.reset()
    this.#knownOverrides = undefined
  }

  /** Fills the `changed` rows, which now have other endpoints. */
  replaceRows(endpointIndex: EndpointIndex, before: EndpointIndex, changed: readonly number[]): void {
    this.#sources.verdicts.follow(endpointIndex, before, changed, this.#moved)
    this.#moveEpochs(endpointIndex)
    // A pool that shrinks changes no verdict.
    this.#knownOverrides = undefined
  }

  /** `situation` has the votes that the ballot has just counted. */
  update(fleet: LoadPeers, situation: Omit<VerdictInputs, 'overrides' | 'planned'>): TableUpdate {
    const { self, voteCounter, verdicts, overrides, capacity } = this.#sources
    const { endpointIndex } = fleet
    const { peers } = voteCounter
    const { now } = situation
    const writeVerdicts = (): readonly VerdictChange[] =>
      verdicts.step(
        endpointIndex,
        { ...situation, overrides: overrides.inForce, planned: overrides.planned },
        this.#moved,
      )

    const changes = writeVerdicts()
    const hasChanged = this.#moved.size > 0 || overrides.inForce !== this.#knownOverrides
    // A pool with manual failback is drained in the same update in which it fails.
    const drainsChanged = this.#failback.step({ ...situation, peers, endpointIndex, hasChanged })
    if (drainsChanged) writeVerdicts()
    const servers = peers.filter(({ kind, isAlive }) => kind === 'server' && isAlive)
    for (const service of capacity.step(fleet, self, servers, now)) this.#moved.add(service)
    this.#moveEpochs(endpointIndex)
    if (hasChanged || drainsChanged) this.#knownOverrides = overrides.inForce
    // Hundreds of endpoints may come up or join in a second. After a crash they are probed at once, so their first verdicts can wait.
    const isFirst = ({ endpoint, from, to }: VerdictChange): boolean =>
      from === Verdict.unknown &&
      (to === Verdict.up || endpointIndex.configuration.endpoints[endpoint.index]!.endpoint.source !== undefined)
    return {
      changes: changes.filter(({ from, to, wasPassive, isPassive }) => from !== to || wasPassive !== isPassive),
      mustSave: !changes.every(isFirst) || drainsChanged,
    }
  }

  /**
   * Moves the epochs once for all consequences of a change: verdicts, shares, a drain. It runs after the table is written: a
   * thread that decides in between stores its answer under the old epoch, so it is soon replaced.
   */
  #moveEpochs({ table }: EndpointIndex): void {
    for (const service of this.#moved) Atomics.add(table.epochs, service, 1)
    this.#moved.clear()
  }
}
