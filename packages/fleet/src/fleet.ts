import type { Prober } from '@windrose/agent'
import type {
  Challenge,
  Clearing,
  DetailLookup,
  Instruction,
  Override,
  ProbeTarget,
  Push,
  Revocation,
  Votes,
} from '@windrose/health'
import { toPublishedTarget } from '@windrose/health'
import { Exchange, Throttle } from '@windrose/store'
import { Announcer, digestOf } from './announcer.ts'
import { Ballot, type Voter } from './ballot.ts'
import { findProblems } from './find-problems.ts'
import type { FleetOptions, FleetProber, SavedFleet } from './fleet-options.ts'
import { findServiceProblems } from './fleet-problems.ts'
import { FleetSet, type SavedSet } from './fleet-set.ts'
import { type CountedAnswers, LoadSharing } from './load-sharing.ts'
import { ManualFailback } from './manual-failback.ts'
import { onceEach } from './once-each.ts'
import { PARTS, type PartName } from './parts.ts'
import { type ProblemClock, Problems } from './problems.ts'
import { Pushes } from './pushes.ts'
import { isChallenge, isOverride, isRevocation, logOverride } from './read-instruction.ts'
import { readServerBody } from './server-body.ts'
import { StateSaver } from './state-saver.ts'
import { countTargets } from './unseen-targets.ts'
import { type Turn, Verdicts } from './verdicts.ts'
import type { Watched } from './watched.ts'
import { type Witness, Witnesses } from './witnesses.ts'

/**
 * The health of everything that this server answers with, from its own checks and those of others. There is no leader: all
 * servers compute the same result from the same entries.
 *
 * Call `beat` every BEAT_MS.
 */
export class Fleet {
  readonly #options: FleetOptions
  readonly #exchange: Exchange
  readonly #prober: FleetProber
  readonly #announcer: Announcer
  readonly #pushes = new Pushes()
  readonly #witnesses: Witnesses
  readonly #isUnread = onceEach()
  readonly #verdicts: Verdicts
  readonly #saver: StateSaver
  readonly overrides: FleetSet<Override>
  readonly challenges: FleetSet<Challenge>
  readonly revoked: FleetSet<Revocation>
  readonly problems: Problems
  readonly capacity: LoadSharing
  #watched: Watched
  readonly #ballot: Ballot
  readonly #failback: ManualFailback
  /** The overrides in force when problems of services were last checked. */
  #judged: readonly Override[] | undefined
  /** Services whose answers may have changed, but whose epochs were not moved yet. */
  readonly #moved = new Set<number>()
  /** Whether a target has pushed since the others were told. */
  #hasPushes = false
  readonly #judgePushes: () => void
  #beats = 0
  #refused = 0

  constructor(options: FleetOptions, watched: Watched) {
    const { saved, clock, log, timeMs, self, namespace, stores, sign, trust, onStoreProblem, later } = options
    this.#options = options
    this.#watched = watched
    this.problems = new Problems(log, this.clock)
    this.capacity = new LoadSharing(options.counted ?? (() => NOTHING_COUNTED), saved?.shares)
    this.#saver = new StateSaver({ ...options, problems: this.problems, state: () => this.#saveInSteps() })
    this.#verdicts = new Verdicts(saved?.verdicts ?? {}, clock.now())
    // When a site with thousands of endpoints fails, its results arrive one after the other, and a step looks at all of them.
    const soon = (run: () => void): (() => void) => {
      const throttle = new Throttle(run, STEP_MS, this.clock.now, later)
      return () => (this.#watched.targets.length < MANY_TARGETS ? run() : throttle.ask())
    }
    const stepSoon = soon(() => this.step())
    this.#judgePushes = soon(() => {
      this.#sayPushes(true)
      this.step()
    })
    this.#exchange = new Exchange({
      self: { kind: 'server', ...self },
      namespace,
      stores,
      parts: PARTS,
      clock: () => clock.now(),
      startedAt: options.startedAt,
      remembered: saved?.exchange,
      onHeard: stepSoon,
      onOwnPart: (part, body) => {
        for (const name of SET_NAMES) if (name === part) this[name].merge(body, timeMs())
      },
      onProblem: (problem) => {
        if (problem.event === 'entry_refused') this.#refused++
        onStoreProblem?.(problem)
      },
      sign,
      trust,
      later,
    })
    this.#prober = options.startProber(saved?.prober, stepSoon)
    this.#announcer = new Announcer(this.#exchange, this.#prober, options)
    this.#witnesses = new Witnesses(() => this.#exchange.heard)
    this.#ballot = new Ballot(self, this.#prober, this.#witnesses, this.#exchange)
    this.#pushes.merge(saved?.pushes, clock.now())
    this.overrides = new FleetSet(this.#exchange, 'overrides', isOverride)
    this.challenges = new FleetSet(this.#exchange, 'challenges', isChallenge)
    this.revoked = new FleetSet(this.#exchange, 'revoked', isRevocation)
    for (const name of SET_NAMES) this[name].begin(saved?.[name], timeMs())
    this.#failback = new ManualFailback(this.overrides, log)
    this.#sayPushes(false)
    this.adopt(watched)
  }

  /** Switches to another configuration, or to other endpoints in `changed` rows. Fills the table; known verdicts stay. */
  adopt(watched: Watched, changed?: readonly number[]): void {
    const before = this.#watched
    this.#watched = watched
    if (changed !== undefined) {
      this.#verdicts.follow(watched, before, changed, this.#moved)
      this.#moveEpochs()
      if (watched.list === before.list) return
    } else {
      this.#verdicts.reset(watched, before)
      this.#failback.reset()
      this.#judged = undefined
    }
    this.#pushes.forgetGone(before, watched)
    this.#witnesses.setList(watched.list)
    this.#prober.setTargets(watched.targets, watched.configuration.health.control ?? [])
    this.#exchange.sayPart('checks', { list: watched.list.hash, targets: watched.targets.map(toPublishedTarget) }, true)
    this.step()
  }

  /** Call it every BEAT_MS: writes what this server knows, reads the others, and decides. */
  async beat(): Promise<void> {
    this.capacity.measure(this.#watched, this.#options.clock.now())
    if (this.#hasPushes) this.#sayPushes(false)
    // Endpoints that have never worked change no verdict: from time to time, look at all services without news.
    if (this.#beats % 5 === 0) this.#judged = undefined
    this.step()
    this.#announcer.sayDetails(this.#watched, this.#options.clock.now())
    await this.#exchange.beat()
    this.#beats++
    this.#saver.beat(this.capacity.state)
  }

  /** Computes the verdicts from everything that is known now. Cheap if nothing has changed. */
  step(): void {
    const { self, log, onTurns } = this.#options
    const [now, timeMs] = [this.clock.now(), this.clock.timeMs()]
    const watched = this.#watched
    const { isCut } = this.#prober
    this.#hearParts(timeMs)
    for (const [event, override] of this.overrides.passTime(timeMs)) logOverride(log, event, override)
    this.challenges.passTime(timeMs)
    const situation = { ...this.#ballot.count(watched, this.#pushes, this.#verdicts, now), isCut, now, timeMs }
    const decide = (): readonly Turn[] => {
      const { inForce: overrides, planned } = this.overrides
      return this.#verdicts.step(watched, { ...situation, overrides, planned }, this.#moved)
    }
    const turns = decide()
    const isNews = turns.length > 0 || this.#verdicts.isRestless || this.overrides.inForce !== this.#judged
    const { witnesses } = this
    const votingMs = (key: string): number => this.#ballot.votingMs(key, now)
    const isHeld = this.#failback.step({ ...situation, watched, vantage: self.vantage, witnesses, votingMs, isNews })
    if (isHeld) decide()
    const servers = witnesses.filter(({ kind, isAlive }) => kind === 'server' && isAlive)
    for (const service of this.capacity.step(this, self, servers, now)) this.#moved.add(service)
    this.#moveEpochs()
    if (turns.length > 0 || isHeld) this.#saver.noteTurn()
    if (turns.length > 0) onTurns?.(turns)
    if (isNews || isHeld) {
      this.#judged = this.overrides.inForce
      this.problems.setAll(findServiceProblems(watched, this.details(), isCut))
    }
    const body = this.#announcer.say(watched, { ...this.capacity.said, steady: this.#failback.steadyMs }, situation)
    const found = findProblems(this, this.#options, body)
    this.problems.setAll(found)
    this.#prober.doubtClock?.(found.get('clock_wrong')!.some(({ subject }) => subject === ''))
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
  async change<T extends Instruction>(set: FleetSet<T>, change: Partial<SavedSet<T>>): Promise<void> {
    if (!set.merge(change, this.#options.timeMs())) return
    this.step()
    await this.save()
  }

  /**
   * Records a state that a target has pushed to this server. Most pushes repeat the last state: there may be thousands a second, so
   * the others get them with the next beat.
   */
  push({ id, check }: ProbeTarget, push: Omit<Push, 'takenAt'>): void {
    const now = this.#options.clock.now()
    const before = this.#pushes.of(id)
    this.#pushes.push(id, { ...push, takenAt: now }, this.#options.timeMs())
    this.#hasPushes = true
    if (before?.status === push.status && check.type === 'push' && now - before.takenAt < check.ttlMs) return
    this.#judgePushes()
  }

  /** Sends a part to the others; `partOf` reads theirs. */
  publish(part: PartName, body: object, isUrgent = false): void {
    this.#exchange.sayPart(part, body, isUrgent)
  }

  /** Data of other processes. */
  get exchange(): Pick<Exchange, 'heard' | 'hasReadStores' | 'isDisplaced'> {
    return this.#exchange
  }
  get watched(): Watched {
    return this.#watched
  }
  get votes(): Votes {
    return this.#ballot.votes
  }
  get verdicts(): Verdicts {
    return this.#verdicts
  }
  get pushes(): Pushes {
    return this.#pushes
  }
  /** All other processes that are known from the stores. */
  get witnesses(): readonly Witness[] {
    return this.#ballot.witnesses
  }
  /** All processes that vote now, this server first. */
  voters(): readonly Voter[] {
    return this.#ballot.voters(this.#watched)
  }
  /** The details of the targets that a witness has, by position; without a key those of this server. */
  details(key?: string): DetailLookup {
    if (key !== undefined) return this.#witnesses.details(key)
    const { ids } = this.#watched.list
    return (position) => this.#prober.detail(ids[position]!)
  }
  get clock(): ProblemClock {
    const { clock, timeMs } = this.#options
    return { now: () => clock.now(), timeMs }
  }
  /** The prober of this server. */
  get prober(): Pick<Prober, 'isCut' | 'eyes' | 'stats'> {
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
    return this.#ballot.hasSeenHealth
  }
  /** Whether the first answers should wait a moment: somebody who was not heard yet disagrees with this server's checks. */
  get awaitsWitnesses(): boolean {
    return this.#ballot.awaitsWitnesses(this.#watched)
  }

  /** Number of targets without any result, which this server has not probed yet either. Targets that push are not counted. */
  countUnseen(): number {
    return countTargets(this.#watched, this.votes.global, this.details()).unseen
  }

  /** A digest of all verdicts that this server steers by. */
  get digest(): string {
    return digestOf(this.#watched)
  }

  /** The present state to save for the next start. */
  get state(): SavedFleet {
    const steps = this.#saveInSteps()
    for (;;) {
      const { done, value } = steps.next()
      if (done) return value
    }
  }

  *#saveInSteps(): Generator<void, SavedFleet> {
    const now = this.#options.clock.now()
    const verdicts = yield* this.#verdicts.save(now)
    return {
      verdicts,
      overrides: this.overrides.saved,
      challenges: this.challenges.saved,
      revoked: this.revoked.saved,
      pushes: this.#pushes.save(this.#watched, now),
      shares: this.capacity.state,
      prober: this.#prober.memory(),
      exchange: this.#exchange.memory(),
    }
  }

  /** Adds what operators and targets told the previous process after it handed over its `state`. */
  async recall({ overrides, challenges, revoked = { made: [], cleared: [] }, pushes }: SavedFleet): Promise<void> {
    if (this.#pushes.merge(pushes, this.#options.clock.now())) this.step()
    await this.change(this.overrides, overrides)
    await this.change(this.challenges, challenges)
    await this.change(this.revoked, revoked)
  }

  /** Resolves when the present state is in the state file, or cannot be written. */
  save(): Promise<void> {
    return this.#saver.save()
  }

  async stop(): Promise<void> {
    await this.save()
    await Promise.all([this.#exchange.stop(), this.#prober.stop()])
  }

  #sayPushes(isUrgent: boolean): void {
    this.#hasPushes = false
    this.#exchange.sayPart('pushes', this.#pushes.said(this.#watched, this.#options.clock.now()), isUrgent)
  }

  /**
   * Moves the epochs once for all consequences of a change: verdicts, shares, a drain. It runs after the table is written: a
   * thread that decides in between stores its answer under the old epoch, so it is soon replaced.
   */
  #moveEpochs(): void {
    for (const service of this.#moved) Atomics.add(this.#watched.table.epochs, service, 1)
    this.#moved.clear()
  }

  /** Reads the instructions and pushes of other servers. */
  #hearParts(epochMs: number): void {
    for (const heard of this.#exchange.heard.values()) {
      const { kind, parts, body, heardAt } = heard
      if (kind !== 'server') continue
      for (const name of SET_NAMES) if (this[name].hear(heard, epochMs)) this.#saver.noteNews()
      const pushes = parts.get('pushes')
      // The age of an entry is known only after its writer was seen to write again.
      if (pushes === undefined || !Number.isFinite(heardAt) || !this.#isUnread(pushes)) continue
      if (this.#pushes.hear(pushes.body, readServerBody(body).lived, heardAt)) this.#saver.noteNews()
    }
  }
}

/** Each name is also that of a part, and of a field of the state file. */
const SET_NAMES = ['overrides', 'challenges', 'revoked'] as const
const STEP_MS = 50
const MANY_TARGETS = 500
const NOTHING_COUNTED: CountedAnswers = { pools: [], moved: [] }
