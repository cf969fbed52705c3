import { type DetailLookup, isUnready, type ProbeTarget, type Push } from '@windrose/health'
import type { AlertEnd, Challenge, Override, Revocation } from '@windrose/overrides'
import type { Clearing, Instruction } from '@windrose/store'
import { type Clocks, type Moment, startClocks } from '@windrose/system'
import type { FleetOptions } from './fleet-options.ts'
import { ExpectedOutages } from './problems/expected-outages.ts'
import { findProblems } from './problems/find-problems.ts'
import { Problems } from './problems/problems.ts'
import { ServiceProblems, type UnservedSubject } from './problems/service-problems.ts'
import { Announcer, verdictDigest } from './replication/announcer.ts'
import type { PartSharing } from './replication/entries/part-sharing.ts'
import type { ServerBody } from './replication/entries/server-body.ts'
import type { FleetProber } from './replication/fleet-prober.ts'
import type { FleetSet, SetChange } from './replication/instructions/fleet-set.ts'
import { Instructions } from './replication/instructions/instructions.ts'
import type { Peer } from './replication/peers.ts'
import { Replication } from './replication/replication.ts'
import { Roster } from './replication/roster.ts'
import { TargetDistributor } from './replication/target-distributor.ts'
import type { SavedFleet } from './state/make-saved-fleet.ts'
import { makeSavedFleet } from './state/make-saved-fleet.ts'
import { dropOldOverloads } from './state/old-overloads.ts'
import type { RestoredFleet } from './state/read-saved-fleet.ts'
import { recallDown } from './state/recall-down.ts'
import { StateSaver } from './state/state-saver.ts'
import { paceSteps } from './step-pace.ts'
import type { EndpointIndex } from './table/endpoint-index.ts'
import { LoadSharing } from './verdicts/capacity/load-sharing.ts'
import type { FleetView } from './verdicts/fleet-view.ts'
import { GLOBAL } from './verdicts/records/pool-record.ts'
import { TableUpdater } from './verdicts/table-updater.ts'
import { MoveExchange } from './verdicts/unreliable/move-exchange.ts'
import { Verdicts } from './verdicts/verdicts.ts'
import { AuxiliaryTargets } from './votes/auxiliary-targets.ts'
import { type Contact, firstContact, lacksContact, steadyMs } from './votes/contact.ts'
import { Pushes, PushSharing } from './votes/pushes.ts'
import { countTargets, type FleetVotes, VoteCounter, type Voter } from './votes/vote-counter.ts'

/**
 * The health of everything that this server answers with, from its own checks and those of others. There is no leader: all
 * servers compute the same result from the same entries.
 *
 * This class joins the layers. Call `beat` every BEAT_MS. Read `step` first: it is the way from check results to the health table.
 */
export class Fleet implements FleetView {
  readonly vantage: string
  readonly clock: Clocks
  readonly #options: FleetOptions
  readonly #prober: FleetProber
  readonly #saver: StateSaver
  #endpointIndex: EndpointIndex

  readonly replication: Replication
  /** The parts through which features share their data with the other servers. */
  readonly parts: PartSharing
  readonly roster: Roster
  readonly overrides: FleetSet<Override>
  readonly challenges: FleetSet<Challenge>
  readonly revoked: FleetSet<Revocation>
  readonly resolved: FleetSet<AlertEnd>
  readonly #instructions: Instructions
  readonly #announcer: Announcer
  readonly #targets: TargetDistributor

  readonly pushes: Pushes = new Pushes()
  readonly auxiliary: AuxiliaryTargets
  readonly #voteCounter: VoteCounter
  readonly #pushSharing: PushSharing
  readonly #stepAfterPush: () => void

  readonly verdicts: Verdicts
  readonly capacity: LoadSharing
  readonly #moves: MoveExchange
  readonly #table: TableUpdater

  readonly problems: Problems
  readonly outages: ExpectedOutages = new ExpectedOutages(() => this.overrides.inForce)
  readonly #serviceProblems = new ServiceProblems(() => this.outages.idleHosts())

  constructor(options: FleetOptions, endpointIndex: EndpointIndex) {
    const { saved, clock, log, self } = options
    this.clock = startClocks(clock)
    const { now, timeMs } = this.clock
    const timing = { monotonicMs: now, after: clock.after }
    const soon = (run: () => void): (() => void) => paceSteps(timing, () => this.#endpointIndex.targets.length, run)
    const stepSoon = soon(() => this.step())
    const onReceived = (): void => this.#saver.noteMinorChange()
    const contact = firstContact({ now: now(), timeMs: timeMs() }, saved?.currentAt)
    this.vantage = self.vantage
    this.#options = options
    this.#endpointIndex = endpointIndex
    this.problems = new Problems(log, this.clock)
    this.capacity = new LoadSharing(options.counted ?? (() => ({ pools: [], moved: [] })), saved?.shares)
    this.#saver = new StateSaver({
      ...options,
      now,
      problems: this.problems,
      state: () => makeSavedFleet(this, this.#instructions, this.#prober),
    })
    this.verdicts = new Verdicts(endpointIndex, dropOldOverloads(saved, timeMs()) ?? {}, now())
    this.replication = new Replication(options, endpointIndex, this.clock, {
      awaitsOwnVotes: () => this.contact.awaitsOwnVotes,
      onReceived: stepSoon,
    })
    const { replicator, peers, parts, uptimes } = this.replication
    this.parts = parts
    this.#prober = options.startProber(recallDown(saved?.prober, endpointIndex, this.verdicts), stepSoon)
    this.#voteCounter = new VoteCounter(self, this.#prober, this.replication, contact)
    this.#announcer = new Announcer(replicator, this.#prober, peers, options)
    this.#targets = new TargetDistributor(replicator, this.#prober)
    this.#moves = new MoveExchange(parts, this.verdicts.records, this.verdicts.unreliable)
    this.roster = new Roster(options, parts)
    this.auxiliary = new AuxiliaryTargets(this, this.#targets, this.#prober, peers)
    const timers = { start: options.startedAt, monotonicMs: clock.monotonicMs, uptimes }
    const savedEndpoints = Object.keys(saved?.verdicts?.[GLOBAL] ?? {})
    const context = { parts, timeMs, timers, onReceived }
    this.#instructions = new Instructions(context, saved, savedEndpoints, endpointIndex.configuration)
    this.overrides = this.#instructions.overrides
    this.challenges = this.#instructions.challenges
    this.revoked = this.#instructions.revoked
    this.resolved = this.#instructions.resolved
    this.pushes.merge(saved?.pushes, now())
    this.#pushSharing = new PushSharing(this.pushes, parts, this.clock, self, onReceived)
    this.#pushSharing.publish(endpointIndex, false)
    this.#stepAfterPush = soon(() => {
      this.#pushSharing.publish(this.#endpointIndex, true)
      this.step()
    })
    const { verdicts, overrides, capacity } = this
    this.#table = new TableUpdater({ self, voteCounter: this.#voteCounter, verdicts, overrides, capacity, log })
    this.adopt(endpointIndex)
  }

  /** Switches to another configuration, or to other endpoints in `changed` rows. Fills the table; known verdicts stay. */
  adopt(endpointIndex: EndpointIndex, changed?: readonly number[]): void {
    const before = this.#endpointIndex
    this.#endpointIndex = endpointIndex
    this.replication.zones.adopt(endpointIndex.configuration)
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
    this.replication.peers.setList(endpointIndex.list, endpointIndex.common, endpointIndex.targets)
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
    await this.replication.exchange()
    this.#saver.beat(this.capacity.state, this.replication.zones.marks)
    this.replication.catchUp(() => this.step())
  }

  /** Computes the verdicts from everything that is known now. Cheap if nothing has changed. */
  step(): void {
    const at = { now: this.clock.now(), timeMs: this.clock.timeMs() }
    const { awaitsOwnVotes } = this.contact
    this.replication.receive()
    this.#instructions.passTime(at.timeMs, this.#options.log)
    const tally = this.#voteCounter.count(this, at)
    const { changes, mustSave } = this.#table.update(this, { ...tally, ...at })

    // Answers follow the new table from here on. The rest informs the disk, the operators and the other servers.
    const { received } = this.replication.replicator
    if (this.roster.update(received, this.peers, at.now, at.timeMs)) this.#saver.noteMinorChange()
    if (mustSave) this.#saver.noteVerdictChange()
    else if (changes.length > 0) this.#saver.noteMinorChange()
    if (changes.length > 0) this.#options.onVerdictChanges?.(changes)
    this.#findServiceProblems()
    const body = this.#announce(at)
    if (awaitsOwnVotes && !tally.contact.awaitsOwnVotes && this.replication.beats > 0) void this.beat()
    const found = findProblems(this, this.#options, body, this.#announcer.trust)
    this.problems.setAll(found)
    this.#prober.doubtClock?.(found.get('clock_wrong')!.some(({ subject }) => subject === ''))
  }

  #announce(at: Moment): ServerBody {
    const figures = {
      ...this.capacity.published,
      uptime: Math.round(this.#options.clock.monotonicMs()),
      steady: steadyMs(this.contact),
      zones: this.replication.zones.marks,
    }
    this.#moves.step(this.#endpointIndex, at.now)
    const moment = { ...at, requests: this.verdicts.requests }
    return this.#announcer.publish(this, [...this.votes.vantages.keys()], figures, moment)
  }

  #findServiceProblems(): void {
    const found = this.#serviceProblems
    if (found.update(this.#endpointIndex, lacksContact(this.contact), this.clock.now())) this.problems.setAll(found.all)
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

  get endpointIndex(): EndpointIndex {
    return this.#endpointIndex
  }
  get prober(): FleetView['prober'] {
    return this.#prober
  }
  get contact(): Contact {
    return this.#voteCounter.contact
  }
  get peers(): readonly Peer[] {
    return this.#voteCounter.peers
  }
  get votes(): FleetVotes {
    return this.#voteCounter.votes
  }
  voters(): readonly Voter[] {
    return this.#voteCounter.voters(this.#endpointIndex)
  }
  details(key?: string): DetailLookup {
    return this.#voteCounter.details(this.#endpointIndex, key)
  }
  /** The clients of a service that have no healthy address. */
  unservedOf({ index }: { readonly index: number }): readonly UnservedSubject[] {
    return this.#serviceProblems.unservedOf(index)
  }
  /** Whether any health was ever known. Before that, answers mean nothing. */
  get hasSeenHealth(): boolean {
    return this.#voteCounter.hasSeenHealth
  }
  /** Whether the first answers should wait a moment for a peer that disagrees. */
  get expectsDissent(): boolean {
    return this.#voteCounter.expectsDissent(this.#endpointIndex)
  }
  /** Number of targets without a state in this row, which this server has not probed yet either. Targets that push are not counted. */
  countUnseen(states: Uint8Array = this.votes.global): number {
    return countTargets(this.#endpointIndex, states, this.details()).unseen
  }
  /** A digest of all verdicts that this server steers by. */
  get digest(): string {
    return verdictDigest(this.#endpointIndex)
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
    await Promise.all([this.replication.replicator.stop(this.#announcer.farewell(hasSuccessor)), this.#prober.stop()])
  }
}
