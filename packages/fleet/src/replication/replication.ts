import { PART_UPGRADES } from '@windrose/migrations'
import { PARTS, Replicator, type ReplicatorMemory } from '@windrose/store'
import type { Clocks } from '@windrose/system'
import type { EndpointIndex } from '../table/endpoint-index.ts'
import { SharedParts } from './entries/part-sharing.ts'
import { FleetZones } from './fleet-zones.ts'
import { PeerUptimes } from './instructions/peer-uptimes.ts'
import { Peers } from './peers.ts'
import type { ReplicationOptions } from './replication-options.ts'

/** The part of the state file that belongs to replication. */
export interface SavedReplication {
  readonly exchange?: ReplicatorMemory | undefined
  readonly zones?: unknown
  /** When a process that had read the stores last saved the state, in epoch milliseconds. */
  readonly currentAt?: number | undefined
  readonly watchedAt?: number | undefined
  /** Whether the server has yet to hear its fleet. */
  readonly unheard?: unknown
}

/** How the layers above steer the exchange. */
interface Hooks {
  /** Whether the entry has to wait for the first results of this server's probes. */
  readonly awaitsOwnVotes: () => boolean
  readonly onReceived: () => void
}

/** The exchange of entries with the other servers and agents: what they have sent, and how far this server has caught up with it. */
export class Replication {
  readonly replicator: Replicator
  readonly peers: Peers = new Peers(() => this.replicator.received)
  readonly parts: SharedParts
  readonly zones: FleetZones
  readonly uptimes: PeerUptimes
  readonly hasStores: boolean
  readonly #clock: Clocks
  readonly #savedAt: number | undefined
  readonly #savedWatchedAt: number | undefined
  readonly #onCaughtUp: (() => void)[] = []
  #hasHeard: boolean
  #hasCaughtUp: boolean
  #beats = 0
  #refusedEntries = 0

  constructor(
    options: ReplicationOptions & { readonly saved: SavedReplication | undefined },
    { configuration }: EndpointIndex,
    clock: Clocks,
    { awaitsOwnVotes, onReceived }: Hooks,
  ) {
    const { self, saved, mayWrite } = options
    this.hasStores = options.stores.length > 0
    this.#hasHeard = !this.hasStores || (saved !== undefined && saved.unheard !== true)
    this.#hasCaughtUp = !this.hasStores
    this.#clock = clock
    this.#savedAt = saved?.currentAt
    this.#savedWatchedAt = saved?.watchedAt
    this.zones = new FleetZones(options.trust, saved?.zones, configuration)
    this.uptimes = new PeerUptimes(options.clock)
    const isTakeover = mayWrite?.() === false
    this.replicator = new Replicator({
      ...options,
      self: { kind: 'server', ...self },
      parts: PARTS,
      upgrades: PART_UPGRADES,
      clock: { monotonicMs: clock.now, after: options.clock.after },
      isOfFleet: (body) => this.zones.admit(body),
      remembered: saved?.exchange,
      mayWrite: isTakeover ? mayWrite : () => !awaitsOwnVotes() && mayWrite?.() !== false,
      onReceived,
      onOwnPart: (part, body) => (part === 'checks' ? this.peers.recall(body) : this.parts.recall(part, body)),
      onProblem: (problem) => {
        if (problem.event === 'entry_refused') this.#refusedEntries++
        options.onStoreProblem?.(problem)
      },
    })
    this.parts = new SharedParts(this.replicator)
  }

  /** Hands what has arrived since the last call to the owners of the parts. */
  receive(): void {
    this.uptimes.measure(this.replicator.received)
    this.parts.step()
  }

  /** Writes this server's entry to the stores, and reads those of the others. */
  async exchange(): Promise<void> {
    this.parts.prepareBeat()
    await this.replicator.beat()
    this.#beats++
  }

  /** Catches up, once the whole fleet has been read: `step` puts it in force before anybody is told. */
  catchUp(step: () => void): void {
    if (this.#hasCaughtUp || !this.replicator.hasReadFleet) return
    step()
    this.#hasCaughtUp = true
    for (const run of this.#onCaughtUp) run()
  }

  /** Whether this process has read all parts of the servers in a store, and their owners have got them. True without stores. */
  get hasCaughtUp(): boolean {
    return this.#hasCaughtUp
  }

  /** Calls `run` when `hasCaughtUp` turns true. */
  onCaughtUp(run: () => void): void {
    this.#onCaughtUp.push(run)
  }

  /** Whether this process or an earlier one has called `noteHeard`: then the disk has what the fleet knew at some time. */
  get hasHeard(): boolean {
    return this.#hasHeard
  }

  noteHeard(): void {
    this.#hasHeard = true
  }

  /** When the state was last up to date, in epoch milliseconds. A start that reads no store does not make it younger. */
  get currentAt(): number | undefined {
    return this.#hasCaughtUp ? this.#clock.timeMs() : this.#savedAt
  }

  /** `Replicator.watchedFrom` in epoch milliseconds. Until a store works, it is that of an earlier process. */
  get watchedAt(): number | undefined {
    const agoMs = this.#clock.now() - this.replicator.watchedFrom
    return Number.isFinite(agoMs) ? Math.round(this.#clock.timeMs() - agoMs) : this.#savedWatchedAt
  }

  /** Number of exchanges with the stores since the start, including failed ones. */
  get beats(): number {
    return this.#beats
  }

  /** Number of damaged or wrongly signed entries of others; the same entry counts once a minute. */
  get refusedEntries(): number {
    return this.#refusedEntries
  }
}
