import { join } from 'node:path'
import type { RolloutsBody } from '@windrose/api'
import type { RevisionFiles } from '@windrose/config'
import type { Server } from '@windrose/core'
import { ApiError } from '@windrose/core'
import type { FoundProblem } from '@windrose/fleet'
import { SILENCE_MS } from '@windrose/system'
import { describeRollouts, findLost, logPhases } from './describe-rollouts.ts'
import { headRollout, mergeLedgers, type Rollout, type RolloutLedger, runningRollout } from './ledger.ts'
import { ownRollouts, previousOf, teamHeadsOf } from './owners.ts'
import { compressRevision, type PackedRevision, RevisionCache } from './revision-cache.ts'
import { RevisionFollower } from './revision-follower.ts'
import { type RolloutPeer, RolloutPeers, type RolloutsPart } from './rollout-peers.ts'
import { RolloutSaver } from './rollout-saver.ts'
import { nextRollout, stepRollouts } from './step-rollouts.ts'
import { RolloutTurns, type Waiter } from './turns.ts'

/**
 * This server's share in rollouts (docs/decisions/servers-drive-a-rollout.md). It merges the ledgers of the others, adds its own
 * facts, publishes the result and has it saved. The rules are in `step-rollouts.ts`.
 */
export class RolloutDriver {
  readonly turns: RolloutTurns = new RolloutTurns()
  readonly #server: Server
  /**
   * Whether the stores take entries without a signature. Whoever can write to a store could then change every answer. Stores and keys
   * change only with a restart.
   */
  readonly #isUnsigned: boolean
  readonly #peers: RolloutPeers
  readonly #cache: RevisionCache
  readonly #follower: RevisionFollower
  readonly #saver: RolloutSaver
  readonly #merged = new WeakSet<RolloutsPart>()
  #ledger: RolloutLedger = []
  #running = { id: '', since: 0 }
  #following: Promise<void> | undefined
  #hasStarted = false

  constructor(server: Server) {
    const { host, served, stateDir } = server
    const { health } = served.current.compiled.configuration
    this.#server = server
    this.#isUnsigned =
      health.stores.length > 0 && (health.keysFile === undefined || health.signingKeyFile === undefined)
    this.#peers = new RolloutPeers(server)
    this.#cache = new RevisionCache(host, join(stateDir, 'rollouts'), server.damage.report)
    this.#follower = new RevisionFollower(server, (hash) => this.obtain(hash))
    this.#saver = new RolloutSaver(server, this.#cache, this.#follower)
    this.#load()
    // The others wait for this server from its first beat on.
    this.#publish()
  }

  /** Begins to take part in rollouts. Call it when this process answers queries and owns the state directory. */
  start(): void {
    // The process that this one replaces may have gone on.
    this.#load()
    this.#hasStarted = true
    this.#server.host.clock.every(STEP_MS, () => this.#step())
  }

  /** Serves and saves the revision in force, as the stores have it at the start. */
  async catchUp(): Promise<void> {
    if (this.unavailable !== undefined) return
    this.#mergePeers()
    await this.#following
    this.#following = this.#follower.serveGood(this.#ledger)
    await this.#following.finally(() => {
      this.#following = undefined
    })
    if (this.#server.lifecycle.ownsState.current) await this.#saveSoon()
  }

  /** Why a server that has never heard its fleet cannot tell yet which names there are. */
  get lack(): string | undefined {
    if (this.unavailable !== undefined) return undefined
    const peers = this.#peers.all
    if (peers.length === 0 && !this.#server.fleet.replication.replicator.hasReadAllStores)
      return 'has found no other server, and has not read all stores yet'
    const unread = peers.find(
      ({ takesPart, isLost, reported }) => takesPart && (reported ? !this.#merged.has(reported) : !isLost),
    )
    if (unread !== undefined) return `has not read the rollouts of ${unread.server} yet`
    const { serving, problem } = this.#follower
    const good = this.#follower.goodIn(this.#ledger)
    if (good === null || this.#ledger.length === 0) return undefined
    if (serving === null) return problem ?? 'does not serve the revision in force yet'
    return this.#saver.hasSavedOrFailed ? undefined : 'has not saved the revision in force yet'
  }

  /** Whether this server has only its own files, while a living one serves the revision in force. */
  get isOutdated(): boolean {
    const good = this.#follower.goodIn(this.#ledger)
    if (this.unavailable !== undefined || good === null || this.#follower.serving !== null) return false
    return this.#peers.all.some(({ isLost, reported }) => !isLost && reported?.serving === good)
  }

  /** The own files as this server last served them, if it has kept them. */
  get ownSettings(): RevisionFiles | undefined {
    return this.#follower.own.revisionFor()
  }

  /** Resolves when nothing is being written. */
  async settled(): Promise<void> {
    await this.#saver.saving
  }

  get #isRunning(): boolean {
    return this.#hasStarted && !this.#server.lifecycle.stopping.aborted
  }

  get ledger(): RolloutLedger {
    return this.#ledger
  }

  /** Why this server takes no revisions, if it does not. */
  get unavailable(): string | undefined {
    if (!this.#server.served.current.compiled.configuration.takesRevisions) {
      return 'this server takes no revisions: set "revisions: on" in its local configuration, and reload'
    }
    if (!this.#isUnsigned) return undefined
    return 'revisions travel only signed: run "windrose keys fleet", set health.keys and health.signing_key, and restart'
  }

  /** Whether the stores have been read. Until then, the ledger of this server may be days old. */
  get isInformed(): boolean {
    return this.#isRunning && this.#server.fleet.replication.replicator.hasReadStores
  }

  /** All rollouts and servers, as the control API shows them. */
  list(): Omit<RolloutsBody, 'notes' | 'awaitsVantages'> {
    const { host, id: server } = this.#server
    const { unavailable } = this
    const self = { server, takesPart: unavailable === undefined, isLost: false, reported: this.#ownPart() }
    return describeRollouts(this.#ledger, [self, ...this.#peers.all], unavailable, host.clock.wallMs())
  }

  /** By rollout: the endpoints that it has added, and that too few of the named vantages reach. */
  findUnreached(): ReadonlyMap<string, readonly string[]> {
    return this.#follower.newAddresses.findUnreached()
  }

  /** A revision from this server's memory or disk, or from another server. */
  async obtain(hash: string): Promise<PackedRevision | undefined> {
    const known = this.#cache.peek(hash)
    if (known !== undefined) return known
    const { host, loader } = this.#server
    const { applied } = loader.reloader
    const packed =
      applied !== undefined && this.#follower.serving === hash
        ? await compressRevision(host.compression, applied)
        : ((await this.#cache.get(hash)) ?? (await this.#peers.fetch(hash)))
    if (packed !== undefined) this.#cache.add(packed)
    return packed
  }

  /** The revision in force; undefined for the own files. Throws an ApiError if this server lacks it. */
  async obtainInForce(): Promise<RevisionFiles | undefined> {
    // At the end of a split, the ledger of the other side arrives before its revision.
    for (let waitedMs = 0; waitedMs <= SILENCE_MS; waitedMs += RETRY_MS) {
      if (waitedMs > 0) await this.#server.host.clock.sleep(RETRY_MS)
      const good = this.#follower.goodIn(this.#ledger)
      const packed = good === null ? undefined : await this.obtain(good)
      // Only the files of teams must be carried over. Without them, a new apply is the way out of a revision that is lost.
      if (packed !== undefined || headRollout(this.#ledger)?.heads === undefined) return packed?.revision
    }
    throw new ApiError(503, 'this server does not have the revision in force yet: ask another server')
  }

  /** Whether an owner that has joined `turns` may begin now. */
  isDue(waiter: Waiter): boolean {
    const { fleet, id: self } = this.#server
    const living = this.#peers.all.filter(({ takesPart, isLost }) => takesPart && !isLost)
    const peers = living.map(({ server, reported }) => ({ server, waiting: reported?.waiting ?? [] }))
    return this.turns.isDue(waiter, { ledger: this.#ledger, self, peers, now: fleet.clock.now() })
  }

  /** Ends the problem of a lost rollout. Resolves when that is on the disk. */
  async dismiss(rollout: Rollout, dismissedBy: string): Promise<void> {
    this.#merge([{ ...rollout, dismissedBy }])
    await this.flush()
  }

  /** Begins a rollout that follows the head, with this server as the first. Resolves with its id when it is on the disk. */
  async begin(
    asked: Omit<Parameters<typeof nextRollout>[1], 'id' | 'first' | 'at'>,
    packed: PackedRevision | undefined,
  ): Promise<string> {
    const { host, id: first } = this.#server
    const id = host.chance.hex(5)
    if (packed !== undefined) this.#cache.add(packed)
    const rollout = nextRollout(this.#ledger, { ...asked, id, first, at: host.clock.wallMs() })
    // The last rollout of a team whose files go must not count as lost.
    const were = teamHeadsOf(headRollout(this.#ledger))
    const are = teamHeadsOf(rollout)
    const gone = new Set(Object.entries(were).flatMap(([team, last]) => (Object.hasOwn(are, team) ? [] : last)))
    this.#merge([
      rollout,
      ...this.#ledger.flatMap((known) => (gone.has(known.id) ? { ...known, dismissedBy: asked.author } : [])),
    ])
    // The own file may be the one that is applied, and a restart would read it.
    await this.#follower.keepOwn(this.#ledger)
    await this.flush()
    return id
  }

  /** Ends a rollout because somebody asks for it. Resolves when that is on the disk. */
  async abort(rollout: Rollout, { author, reason }: Pick<Rollout, 'author' | 'reason'>): Promise<void> {
    const { host, id: by } = this.#server
    const why = `${author} has ended it${reason === '' ? '' : `: ${reason}`}`
    this.#merge([{ ...rollout, aborted: { by, why, at: host.clock.wallMs(), isAsked: true } }])
    await this.flush()
  }

  /** Resolves when this server serves the revision in force again, or has refused that. */
  async untilBack(): Promise<void> {
    await this.#following
    this.#step()
    await this.#following
  }

  /** Resolves when the present ledger and its revision are on the disk, or cannot be written. */
  async flush(): Promise<void> {
    if (this.#ledger.length === 0 || this.#ledger === this.#saver.savedLedger) return
    await this.#saver.saving
    this.#step()
    await this.#saver.saving
  }

  #step(): void {
    if (!this.#isRunning) return
    const isOn = this.unavailable === undefined
    const peers = isOn ? this.#mergePeers() : []
    if (isOn && this.isInformed) {
      this.#addFacts(peers)
      this.#following ??= this.#follow().finally(() => {
        this.#following = undefined
      })
      void this.#saveSoon()
    }
    if (!isOn) this.#server.fleet.verdicts.release(this.#server.fleet.endpointIndex)
    this.#publish()
    this.#server.fleet.problems.set('revision_not_served', isOn ? this.#findProblems(peers) : [])
    this.#server.fleet.problems.set('revision_lost', isOn ? findLost(this.#ledger) : [])
  }

  /**
   * Merges the ledgers of the others, and returns the servers that take part. That is not done on receipt, because facts need all that has
   * arrived.
   */
  #mergePeers(): readonly RolloutPeer[] {
    const peers = this.#peers.all.filter(({ takesPart }) => takesPart)
    for (const { reported } of peers) {
      if (reported === undefined || this.#merged.has(reported)) continue
      this.#merged.add(reported)
      this.#merge(reported.ledger)
    }
    return peers
  }

  #saveSoon(): Promise<void> {
    return this.#saver.save(this.#ledger, this.#inUse())
  }

  #addFacts(peers: readonly RolloutPeer[]): void {
    const { fleet, id: self } = this.#server
    const running = runningRollout(this.#ledger)
    const now = fleet.clock.now()
    if (running !== undefined && running.id !== this.#running.id) this.#running = { id: running.id, since: now }
    const members = [self, ...peers.filter(({ isLost }) => !isLost).map(({ server }) => server)]
    const finding = running === undefined ? 'pending' : this.#follower.evaluate(running)
    const view = { self, members, finding, knownMs: now - this.#running.since, timeMs: fleet.clock.timeMs() }
    const next = stepRollouts(this.#ledger, view)
    if (next !== this.#ledger) this.#merge(next)
  }

  #merge(other: RolloutLedger): void {
    const before = this.#ledger
    this.#ledger = mergeLedgers(before, other)
    if (this.#ledger !== before) logPhases(before, this.#ledger, this.#server.log)
  }

  async #follow(): Promise<void> {
    // This server offers both revisions to the others, whichever of them it serves.
    for (const hash of this.#inUse()) await this.obtain(hash)
    if (this.#isRunning) await this.#follower.follow(this.#ledger)
  }

  /** The last good revision, and that of the running rollout, or else the platform's before: a new server must be able to roll back. */
  #inUse(): readonly string[] {
    const ledger = this.#ledger
    const { head } = ownRollouts(ledger, undefined)
    const other = runningRollout(ledger) ?? (head && ledger.find(({ id }) => id === previousOf(head)))
    return [other?.content, this.#follower.goodIn(ledger)].filter((hash) => hash != null)
  }

  #ownPart(): RolloutsPart {
    if (this.unavailable !== undefined)
      return { isOff: true, ledger: NO_ROLLOUTS, serving: null, waiting: this.turns.waiting }
    const { serving, isSwitching, problem } = this.#follower
    return { ledger: this.#ledger, serving: isSwitching ? SWITCHING : serving, problem, waiting: this.turns.waiting }
  }

  #publish(): void {
    const part = this.#ownPart()
    this.#peers.publish(part, part.isOff ? [] : this.#inUse().flatMap((hash) => this.#cache.peek(hash) ?? []))
  }

  #findProblems(peers: readonly RolloutPeer[]): readonly FoundProblem[] {
    const self = { server: this.#server.id, isLost: false, reported: this.#ownPart() }
    return [self, ...peers].flatMap(({ server, isLost, reported }): FoundProblem[] => {
      if (isLost || reported?.problem === undefined) return []
      return [
        {
          level: 'error',
          subject: server,
          about: { machine: server },
          message: `server ${server} ${reported.problem}`,
          afterMs: PROBLEM_MS,
        },
      ]
    })
  }

  #load(): void {
    const saved = this.#saver.load()
    if (saved !== undefined) this.#ledger = mergeLedgers(this.#ledger, saved)
  }
}

const NO_ROLLOUTS: RolloutLedger = []
/**
 * What a server reports in place of a hash while it compiles. The others then take it for behind: its present revision may be replaced by
 * one that is aborted already.
 */
const SWITCHING = 'switching'
const STEP_MS = 100
/** The wait before a missing revision is reported. A revision may take some beats longer to arrive than its rollout. */
const PROBLEM_MS = 10_000

const RETRY_MS = 500
