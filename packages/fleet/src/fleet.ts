import { type DetailLookup, isUnready, type ProbeTarget, type Push } from '@windrose/health'
import { PART_UPGRADES } from '@windrose/migrations'
import type { AlertEnd, Challenge, Override, Revocation } from '@windrose/overrides'
import type { Clearing, Instruction } from '@windrose/store'
import { PARTS, Replicator } from '@windrose/store'
import { type Clocks, type Moment, startClocks } from '@windrose/system'
import type { FleetOptions, FleetProber, SavedFleet } from './fleet-options.ts'
import { ExpectedOutages } from './problems/expected-outages.ts'
import { findProblems } from './problems/find-problems.ts'
import { Problems } from './problems/problems.ts'
import { ServiceProblems, type UnservedSubject } from './problems/service-problems.ts'
import { Announcer, digestOf } from './replication/announcer.ts'
import { SharedParts, type Sharing } from './replication/entries/part-sharing.ts'
import { FleetZones } from './replication/fleet-zones.ts'
import type { FleetSet, SetChange } from './replication/instructions/fleet-set.ts'
import { Instructions } from './replication/instructions/instructions.ts'
import { PeerUptimes } from './replication/instructions/peer-uptimes.ts'
import { type Peer, Peers } from './replication/peers.ts'
import { Roster } from './replication/roster.ts'
import { TargetDistributor } from './replication/target-distributor.ts'
import { makeSavedFleet } from './state/make-saved-fleet.ts'
import type { RestoredFleet } from './state/read-saved-fleet.ts'
import { recallDown } from './state/recall-down.ts'
import { StateSaver } from './state/state-saver.ts'
import { paceSteps } from './step-pace.ts'
import type { EndpointIndex } from './table/endpoint-index.ts'
import { LoadSharing } from './verdicts/capacity/load-sharing.ts'
import { TableUpdater } from './verdicts/table-updater.ts'
import { MoveExchange } from './verdicts/unreliable/move-exchange.ts'
import { Verdicts } from './verdicts/verdicts.ts'
import { AuxiliaryTargets } from './votes/auxiliary-targets.ts'
import { type Contact, firstContact, lacksContact, nextContact, steadyMs } from './votes/contact.ts'
import { Pushes, PushSharing } from './votes/pushes.ts'
import { countTargets, type FleetVotes, VoteCounter, type Voter } from './votes/vote-counter.ts'

/**
 * The health of everything that this server answers with, from its own checks and those of others. There is no leader: all
 * servers compute the same result from the same entries.
 *
 * Call `beat` every BEAT_MS. Read `step` first: it is the way from check results to the health table.
 */
export class Fleet {
  readonly #options: FleetOptions
  readonly #replicator: Replicator
  readonly #prober: FleetProber
  readonly #announcer: Announcer
  readonly #instructions: Instructions
  readonly #uptimes: PeerUptimes
  readonly #pushSharing: PushSharing
  readonly #parts: SharedParts
  readonly #moves: MoveExchange
  readonly #targets: TargetDistributor
  readonly #peers = new Peers(() => this.#replicator.received)
  readonly #voteCounter: VoteCounter
  readonly #table: TableUpdater
  readonly outages: ExpectedOutages = new ExpectedOutages(() => this.overrides.inForce)
  readonly #serviceProblems = new ServiceProblems(() => this.outages.idleHosts())
  readonly #saver: StateSaver
  readonly #stepAfterPush: () => void
  readonly #onCaughtUp: (() => void)[] = []
  readonly vantage: string
  readonly clock: Clocks
  readonly overrides: FleetSet<Override>
  readonly challenges: FleetSet<Challenge>
  readonly revoked: FleetSet<Revocation>
  readonly resolved: FleetSet<AlertEnd>
  readonly pushes: Pushes = new Pushes()
  readonly verdicts: Verdicts
  readonly problems: Problems
  readonly capacity: LoadSharing
  readonly auxiliary: AuxiliaryTargets
  readonly roster: Roster
  readonly zones: FleetZones
  #endpointIndex: EndpointIndex
  #contact: Contact
  #hasHeard: boolean
  #hasCaughtUp: boolean
  #beats = 0
  #refused = 0

  constructor(options: FleetOptions, endpointIndex: EndpointIndex) {
    const { saved, clock, log, self, stores, onStoreProblem } = options
    this.clock = startClocks(clock)
    const { now, timeMs } = this.clock
    const timing = { monotonicMs: now, after: clock.after }
    this.vantage = self.vantage
    this.#options = options
    this.#contact = firstContact({ now: now(), timeMs: timeMs() }, saved?.currentAt)
    this.#endpointIndex = endpointIndex
    this.#hasCaughtUp = stores.length === 0
    this.#hasHeard = this.#hasCaughtUp || (saved !== undefined && saved.unheard !== true)
    this.problems = new Problems(log, this.clock)
    this.capacity = new LoadSharing(options.counted ?? (() => ({ pools: [], moved: [] })), saved?.shares)
    this.#saver = new StateSaver({
      ...options,
      now,
      problems: this.problems,
      state: () => makeSavedFleet(this, this.#instructions, this.#prober, this.#replicator),
    })
    this.verdicts = new Verdicts(endpointIndex, saved ?? {}, now())
    const soon = (run: () => void): (() => void) => paceSteps(timing, () => this.#endpointIndex.targets.length, run)
    const stepSoon = soon(() => this.step())
    this.#stepAfterPush = soon(() => {
      this.#pushSharing.publish(this.#endpointIndex, true)
      this.step()
    })
    const isTakeover = options.mayWrite?.() === false
    this.zones = new FleetZones(options, endpointIndex.configuration)
    this.#replicator = new Replicator({
      ...options,
      self: { kind: 'server', ...self },
      parts: PARTS,
      upgrades: PART_UPGRADES,
      clock: timing,
      isOfFleet: (body) => this.zones.admit(body),
      remembered: saved?.exchange,
      mayWrite: isTakeover ? options.mayWrite : () => !this.#contact.awaitsOwnVotes && options.mayWrite?.() !== false,
      onReceived: stepSoon,
      onOwnPart: (part, body) => (part === 'checks' ? this.#peers.recall(body) : this.#parts.recall(part, body)),
      onProblem: (problem) => {
        if (problem.event === 'entry_refused') this.#refused++
        onStoreProblem?.(problem)
      },
    })
    this.#prober = options.startProber(recallDown(saved?.prober, endpointIndex, this.verdicts), stepSoon)
    this.#announcer = new Announcer(this.#replicator, this.#prober, this.#peers, options)
    this.#targets = new TargetDistributor(this.#replicator, this.#prober)
    this.#voteCounter = new VoteCounter(self, this.#prober, this.#peers)
    this.#parts = new SharedParts(this.#replicator)
    this.#moves = new MoveExchange(this.#parts, this.verdicts.records, this.verdicts.unreliable)
    this.roster = new Roster(options, this.#parts)
    this.auxiliary = new AuxiliaryTargets(this, this.#targets, this.#prober, this.#peers)
    const onReceived = (): void => this.#saver.noteMinorChange()
    this.#uptimes = new PeerUptimes(clock)
    const timers = { start: options.startedAt, monotonicMs: clock.monotonicMs, uptimes: this.#uptimes }
    const context = { parts: this.#parts, timeMs, timers, onReceived }
    this.#instructions = new Instructions(context, saved, endpointIndex.configuration)
    this.overrides = this.#instructions.overrides
    this.challenges = this.#instructions.challenges
    this.revoked = this.#instructions.revoked
    this.resolved = this.#instructions.resolved
    this.pushes.merge(saved?.pushes, now())
    this.#pushSharing = new PushSharing(this.pushes, this.#parts, this.clock, self, onReceived)
    this.#pushSharing.publish(endpointIndex, false)
    const { verdicts, overrides, capacity } = this
    this.#table = new TableUpdater({ self, voteCounter: this.#voteCounter, verdicts, overrides, capacity, log })
    this.adopt(endpointIndex)
  }

  /** Switches to another configuration, or to other endpoints in `changed` rows. Fills the table; known verdicts stay. */
  adopt(endpointIndex: EndpointIndex, changed?: readonly number[]): void {
    const before = this.#endpointIndex
    this.#endpointIndex = endpointIndex
    this.zones.adopt(endpointIndex.configuration)
    const hasFollowed = this.#instructions.adopt(endpointIndex.configuration, changed)
    if (changed === undefined) this.#table.reset(endpointIndex, before)
    else this.#table.replaceRows(endpointIndex, before, changed)
    if (changed !== undefined && endpointIndex.list === before.list) {
      this.#targets.change(before, endpointIndex)
      // No probe announces what a source reports of readiness.
      const hasTurned = (row: number): boolean =>
        isUnready(endpointIndex.endpoints[row]?.rule) !== isUnready(before.endpoints[row]?.rule)
      if (hasFollowed || changed.some(hasTurned)) this.step()
      else this.#findServiceProblems()
      return
    }
    this.pushes.forgetGone(before, endpointIndex)
    this.#peers.setList(endpointIndex.list, endpointIndex.common, endpointIndex.targets)
    if (changed !== undefined && endpointIndex.common === before.common) this.#targets.change(before, endpointIndex)
    else this.#targets.set(endpointIndex)
    this.step()
  }

  /** Call it every BEAT_MS: writes what this server knows, reads the others, and decides. */
  async beat(): Promise<void> {
    this.capacity.measure(this.#endpointIndex, this.clock.now())
    if (this.pushes.hasUnsent) this.#pushSharing.publish(this.#endpointIndex, false)
    this.#announcer.sourceDigest.update(this.#endpointIndex, this.clock.now())
    this.step()
    // Some problems are reported only when they have lasted.
    this.problems.setAll(this.#serviceProblems.all)
    this.#announcer.publishDetails(this.clock.now())
    this.#parts.prepareBeat()
    await this.#replicator.beat()
    this.#beats++
    this.#saver.beat(this.capacity.state, this.zones.marks)
    if (this.#hasCaughtUp || !this.#replicator.hasReadFleet) return
    this.step()
    this.#hasCaughtUp = true
    for (const run of this.#onCaughtUp) run()
  }

  /** Whether this process has read all parts of the servers in a store, and their owners have got them. True without stores. */
  get hasCaughtUp(): boolean {
    return this.#hasCaughtUp
  }

  /** When the state was last up to date, in epoch milliseconds. A start that reads no store does not make it younger. */
  get currentAt(): number | undefined {
    return this.#hasCaughtUp ? this.clock.timeMs() : this.#options.saved?.currentAt
  }

  /** Calls `run` when `hasCaughtUp` turns true. */
  onCaughtUp(run: () => void): void {
    this.#onCaughtUp.push(run)
  }

  /** Whether this process or an earlier one has called `noteHeard`: then the disk has what the fleet knew at some time. */
  get hasHeard(): boolean {
    return this.#hasHeard
  }

  noteHeard(): Promise<void> {
    this.#hasHeard = true
    return this.save()
  }

  /** Computes the verdicts from everything that is known now. Cheap if nothing has changed. */
  step(): void {
    const [now, timeMs] = [this.clock.now(), this.clock.timeMs()]
    this.#uptimes.measure(this.#replicator.received)
    this.#parts.step()
    this.#instructions.passTime(timeMs, this.#options.log)
    const [peers, { awaitsOwnVotes }] = [this.#peers.all(now), this.#contact]
    const contact = this.#updateContact(peers, { now, timeMs })
    const situation = { ...this.#voteCounter.count(this, peers, now), contact, now, timeMs }
    const { changes, mustSave } = this.#table.update(this, situation)
    // Answers follow the new table from here on. The rest informs the disk, the operators and the other servers.
    if (this.roster.update(this.#replicator.received, peers, now, timeMs)) this.#saver.noteMinorChange()
    if (mustSave) this.#saver.noteVerdictChange()
    else if (changes.length > 0) this.#saver.noteMinorChange()
    if (changes.length > 0) this.#options.onVerdictChanges?.(changes)
    this.#findServiceProblems()
    const uptime = Math.round(this.#options.clock.monotonicMs())
    const figures = { ...this.capacity.published, uptime, steady: steadyMs(contact), zones: this.zones.marks }
    this.#moves.step(this.#endpointIndex)
    const moment = { now, timeMs, requests: this.verdicts.requests }
    const body = this.#announcer.publish(this, [...this.votes.vantages.keys()], figures, moment)
    if (awaitsOwnVotes && !contact.awaitsOwnVotes && this.#beats > 0) void this.beat()
    const found = findProblems(this, this.#options, body)
    this.problems.setAll(new Map([...found, ['own_key_not_trusted', this.#announcer.trust.findProblems(peers)]]))
    this.#prober.doubtClock?.(found.get('clock_wrong')!.some(({ subject }) => subject === ''))
  }

  #updateContact(peers: readonly Peer[], at: Moment): Contact {
    const stores = { hasStores: this.hasStores, hasReadStores: this.#replicator.hasReadStores }
    const { list, targets, configuration } = this.#endpointIndex
    const own = { failsTest: this.#prober.isCut, ownStates: this.#prober.states(list), targets }
    const place = { vantage: this.vantage, sites: configuration.sites }
    this.#contact = nextContact(this.#contact, { ...stores, ...own, ...place, ...at, peers })
    return this.#contact
  }

  #findServiceProblems(): void {
    const [found, isCut] = [this.#serviceProblems, lacksContact(this.#contact)]
    if (found.update(this.#endpointIndex, isCut, this.clock.now())) this.problems.setAll(found.all)
  }

  override(made: Override): Promise<void> {
    return this.change(this.overrides, { made: [made] })
  }

  clear(clearing: Clearing): Promise<void> {
    return this.change(this.overrides, { cleared: [clearing] })
  }

  /**
   * Applies a change of instructions. It is in force on this server when this returns, even if other servers are unreachable, and
   * on disk when the promise resolves.
   */
  async change<T extends Instruction>(set: FleetSet<T>, change: SetChange<T>): Promise<void> {
    if (!set.change(change, this.clock.timeMs())) return
    this.step()
    await this.save()
  }

  /**
   * Records a state that a target has pushed to this server. Most pushes repeat the last state: there may be thousands a second, so
   * the others get them with the next beat.
   */
  push(target: ProbeTarget, push: Omit<Push, 'takenAt'>): void {
    if (this.#pushSharing.add(target, push)) this.#stepAfterPush()
  }

  /** A feature shares its data with the other servers through this. */
  get parts(): Sharing {
    return this.#parts
  }
  /** Data of other processes. */
  get replicator(): Pick<
    Replicator,
    'received' | 'strangers' | 'hasReadStores' | 'hasReadAllStores' | 'reachesStore' | 'isDisplaced'
  > {
    return this.#replicator
  }
  get endpointIndex(): EndpointIndex {
    return this.#endpointIndex
  }
  get contact(): Contact {
    return this.#contact
  }
  get votes(): FleetVotes {
    return this.#voteCounter.votes
  }
  get hasStores(): boolean {
    return this.#options.stores.length > 0
  }

  /** All other processes that are known from the stores. `roster` also has those that the stores have forgotten. */
  get peers(): readonly Peer[] {
    return this.#voteCounter.peers
  }
  /** All processes that vote now, this server first. */
  voters(): readonly Voter[] {
    return this.#voteCounter.voters(this.#endpointIndex, this.#contact)
  }
  /** The details of the targets that a peer has, by position; without a key those of this server. */
  details(key?: string): DetailLookup {
    if (key !== undefined) return this.#peers.details(key)
    const { ids } = this.#endpointIndex.list
    return (position) => this.#prober.detail(ids[position]!)
  }
  /** The clients of a service that have no healthy address. */
  unservedOf({ index }: { readonly index: number }): readonly UnservedSubject[] {
    return this.#serviceProblems.unservedOf(index)
  }
  /** The prober of this server. */
  get prober(): Pick<FleetProber, 'isCut' | 'states' | 'stats' | 'sample'> {
    return this.#prober
  }
  /** Number of exchanges with the stores since the start, including failed ones. */
  get beats(): number {
    return this.#beats
  }
  /** Number of damaged or wrongly signed entries of others; the same entry counts once a minute. */
  get refusedEntries(): number {
    return this.#refused
  }
  /** Whether any health was ever known. Before that, answers mean nothing. */
  get hasSeenHealth(): boolean {
    return this.#voteCounter.hasSeenHealth
  }
  /** Whether the first answers should wait a moment: a peer whose beat has not arrived yet disagrees with this server's checks. */
  get expectsDissent(): boolean {
    return this.#contact.awaitsPeers && this.#voteCounter.expectsDissent(this.#endpointIndex)
  }
  /** Number of targets without a state in this row, which this server has not probed yet either. Targets that push are not counted. */
  countUnseen(states: Uint8Array = this.votes.global): number {
    return countTargets(this.#endpointIndex, states, this.details()).unseen
  }
  /** A digest of all verdicts that this server steers by. */
  get digest(): string {
    return digestOf(this.#endpointIndex)
  }
  /** A digest of the endpoints of sources, for `sourcesDiffer`. */
  get sourceDigest(): string {
    return this.#announcer.sourceDigest.text
  }
  /** The present state to save for the next start. */
  get state(): SavedFleet {
    return this.#saver.state
  }

  /** Adds what operators and targets sent to the previous process after it handed over its `state`. */
  async recall(last: Partial<RestoredFleet>): Promise<void> {
    const hasPushes = this.pushes.merge(last.pushes, this.clock.now())
    const hasInstructions = this.#instructions.merge(last, this.clock.timeMs())
    if (hasPushes || hasInstructions) this.step()
    if (hasInstructions) await this.save()
  }

  /** Resolves when the present state is in the state file, or cannot be written. */
  save(): Promise<void> {
    return this.#saver.save()
  }

  async stop(hasSuccessor = false): Promise<void> {
    await this.save()
    await Promise.all([this.#replicator.stop(this.#announcer.farewell(hasSuccessor)), this.#prober.stop()])
  }
}
