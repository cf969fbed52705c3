import { join } from 'node:path'
import type { FileContents } from '@windrose/config'
import type { LoggedTransition, Server } from '@windrose/core'
import { countedLoad } from '@windrose/core'
import type { FleetProblem } from '@windrose/fleet'
import { FILES_FORMAT } from '@windrose/migrations'
import type { Override } from '@windrose/overrides'
import type { Compiled, FinishedReload } from '@windrose/snapshot'
import type { SourceRegistry } from '@windrose/sources'
import type { TwoPhaseSet } from '@windrose/store'
import { ChallengeHistory } from './challenge-history.ts'
import { affectedServices, describeChanges } from './describe-changes.ts'
import { HistoryFiles, type HistoryLine, type TimeRange, utcDayOf, WEEK_MS } from './history-files.ts'
import { KeptConfigurations } from './kept-configurations.ts'
import { LoadGatherer } from './load-history.ts'
import { OverrideHistory } from './override-history.ts'
import { RunningTimes } from './running-times.ts'
import { SOURCE_DAY_OCTETS, SourceHistory } from './source-history.ts'

/** A configuration that was loaded or refused. */
export interface ConfigurationLine extends HistoryLine {
  readonly kind: 'configuration'
  readonly server: string
  readonly by: string
  readonly revision: string
  /** Why it was applied or rolled back. */
  readonly reason?: string
  /** The team whose rollout it was. */
  readonly team?: string
  readonly rollout?: FinishedReload['rollout']
  /** The services that it may affect; left out if that may be any. */
  readonly services?: readonly string[]
  readonly changes: readonly string[]
  readonly error: string | null
}

type TransitionLine = HistoryLine & LoggedTransition & { readonly kind: 'transition' }

/** A problem of `windrose status` that began or ended. */
export interface ProblemHistoryLine extends HistoryLine, Pick<FleetProblem, 'level' | 'subject' | 'message'> {
  readonly kind: 'problem'
  readonly action: 'began' | 'ended'
  /** Its kind. A stored line may lack it. */
  readonly problem?: string
}

/** A configuration that the server began to answer with. */
export interface ServedFiles {
  readonly revision: string
  /** 1 if it is left out. */
  readonly filesFormat?: number
}

/** The revision that is served. It is written at every load, and once a day. */
type ServedLine = HistoryLine & ServedFiles & { readonly kind: 'served' }

/** The shares of clients that full sites keep and take, written when they change. */
type SharesLine = HistoryLine & { readonly kind: 'shares'; readonly shares: SavedSiteShares }
/** The shares of clients that full sites keep and take, as the history stores them. */
export type SavedSiteShares = readonly (readonly [site: string, keeps: number, takes: number])[]

/** The events of the last week, as this server saw them. They survive restarts. Other features add their own kinds to `files`. */
export class History {
  readonly files: HistoryFiles
  readonly lists: SourceHistory
  readonly challenges: ChallengeHistory
  readonly running: RunningTimes
  readonly #server: Server
  readonly #now: () => number
  readonly #loads = new LoadGatherer()
  /** The first verdicts of endpoints of sources, which could push out all other verdicts. */
  readonly #joinings: HistoryFiles
  readonly #configurations: KeptConfigurations
  readonly #overrides: OverrideHistory
  /** The last known revision of each other server. */
  readonly #revisions = new Map<string, string>()
  #served: { readonly revision: string; readonly contents: FileContents; readonly at: number } | undefined
  #keeping: Promise<void> = Promise.resolve()
  #shares = { text: '', at: 0 }
  #problems: ReadonlyMap<string, FleetProblem> = new Map()

  constructor(server: Server, registry: SourceRegistry) {
    const { host, fleet } = server
    const folder = join(server.stateDir, 'history')
    this.#server = server
    this.#now = host.clock.wallMs
    this.files = new HistoryFiles(server, folder)
    this.running = new RunningTimes(this.files, this.#now())
    const listFiles = new HistoryFiles(server, join(folder, 'sources'), SOURCE_DAY_OCTETS)
    this.lists = new SourceHistory(listFiles, registry, this.#now)
    this.challenges = new ChallengeHistory(new HistoryFiles(server, join(folder, 'challenges')), fleet.challenges)
    this.#joinings = new HistoryFiles(server, join(folder, 'first-verdicts'))
    this.#configurations = new KeptConfigurations(host, join(folder, 'configurations'))
    this.#overrides = new OverrideHistory(this.files, fleet.overrides)
    // By the next poll, a clock that has jumped may have made the fleet forget an entry.
    fleet.overrides.follow(() => this.#overrides.poll(this.#now()))
    fleet.challenges.follow(() => void this.challenges.poll(this.week))
    this.#overrides.poll(this.#now())
  }

  /** Records what no other code reports: configurations of other servers, problems, loads, and the shares of full sites. */
  poll(): void {
    const { fleet, answering } = this.#server
    this.#overrides.poll(this.#now())
    void this.challenges.poll(this.week)
    this.running.poll(this.#now())
    this.#pollShares()
    this.#pollProblems()
    if (this.#served !== undefined && utcDayOf(this.#now()) !== utcDayOf(this.#served.at)) {
      this.#addServed(this.#served.revision, this.#served.contents)
    }
    for (const { kind, isAlive, vantage, name, body } of fleet.peers) {
      const server = `${vantage}/${name}`
      const before = this.#revisions.get(server)
      if (kind !== 'server' || !isAlive || body.revision === before) continue
      this.#revisions.set(server, body.revision)
      if (before !== undefined)
        this.#addConfiguration({ server, by: '', revision: body.revision, changes: [], error: null })
    }
    const load = this.#loads.poll(() => countedLoad(answering), fleet, this.#now())
    if (load !== undefined) this.files.add(load)
  }

  addTransition(transition: LoggedTransition): void {
    const isFirst = this.lists.takeFirstVerdict(transition.endpoint) && transition.from === 'unknown'
    const files = isFirst ? this.#joinings : this.files
    files.add({ kind: 'transition', ...transition } satisfies TransitionLine)
  }

  addStart({ configuration: { revision }, contents }: Compiled): void {
    this.#addConfiguration({ server: this.#server.id, by: 'start', revision, changes: [], error: null })
    this.#addServed(revision, contents)
  }

  /** Records who reloaded the configuration, and what changed or why it was refused. */
  addReload({ by, reason, ofTeam: team, rollout, outcome, before, after }: FinishedReload): void {
    const { revision } = after.configuration
    const error = outcome.reloaded ? null : outcome.failure.message
    const changes = outcome.reloaded ? describeChanges(before, after) : []
    const services = outcome.reloaded && affectedServices(before, after)
    this.#addConfiguration({
      server: this.#server.id,
      by,
      revision,
      ...(reason && { reason }),
      ...(team && { team }),
      ...(rollout && { rollout }),
      ...(services && { services }),
      changes,
      error,
    })
    if (outcome.reloaded) this.#addServed(revision, after.contents)
  }

  /** The changes of verdicts in a range, newest first. */
  async transitions(range: TimeRange, limit: number): Promise<readonly LoggedTransition[]> {
    const lines = await this.files.newest<TransitionLine>('transition', range, limit)
    // First verdicts get only the room that the others leave.
    const room = limit - lines.length
    const first = room === 0 ? [] : await this.#joinings.newest<TransitionLine>('transition', range, room)
    const all = first.length === 0 ? lines : [...lines, ...first].sort((a, b) => b.at - a.at || b.sequence - a.sequence)
    return all.map(({ kind: _, ...transition }) => transition)
  }

  /** The revision that this server answered with at a time of the last week; undefined if that is unknown. */
  async servedAt(at: number): Promise<ServedFiles | undefined> {
    const [line] = await this.files.newest<ServedLine>('served', { from: 0, to: at }, 1)
    return line
  }

  /** The files of a configuration of the last week; undefined if they were not kept. */
  async configurationFiles(revision: string): Promise<FileContents | undefined> {
    await this.#keeping
    return this.#configurations.read(revision)
  }

  /** How full sites shared their clients at a time of the last week. */
  async sharesAt(at: number): Promise<SavedSiteShares> {
    const [line] = await this.files.newest<SharesLine>('shares', { from: 0, to: at }, 1)
    return line?.shares ?? []
  }

  /** All overrides of the week, or `since` an earlier time, including those that servers have already forgotten. */
  async overrides(since: number = Number.POSITIVE_INFINITY): Promise<TwoPhaseSet<Override>> {
    const { from, to } = this.week
    return this.#overrides.read({ from: Math.min(from, since), to })
  }

  /** These overrides under the names that their addresses had at a time. */
  renamedAt(overrides: readonly Override[], at: number): Promise<readonly Override[]> {
    return this.#overrides.renamedAt(overrides, at)
  }

  /** Whether drains by alerts may be missing from `overrides` at this time. */
  lacksOverridesAt(at: number): Promise<boolean> {
    return this.#overrides.hasGapAt(at)
  }

  get week(): TimeRange {
    const to = this.#now()
    return { from: to - WEEK_MS, to }
  }

  /** Records the last overrides, and waits for the disk. */
  async close(): Promise<void> {
    this.#overrides.poll(this.#now())
    this.running.write(this.#now())
    await this.challenges.poll(this.week)
    await this.flush()
  }

  /** Resolves when everything is written, or cannot be written. */
  async flush(): Promise<void> {
    await this.#keeping
    await Promise.all(
      [this.files, this.lists.files, this.challenges.files, this.#joinings].map((files) => files.flush()),
    )
  }

  #addServed(revision: string, contents: FileContents): void {
    const at = this.#now()
    this.#served = { revision, contents, at }
    this.files.add({ kind: 'served', at, revision, filesFormat: FILES_FORMAT } satisfies ServedLine)
    const keep = (): Promise<void> => this.#configurations.keep(revision, contents, at)
    // If it cannot be written, neither can the lines above: they are reported.
    this.#keeping = this.#keeping.then(keep).catch(() => undefined)
  }

  #pollShares(): void {
    const { fleet } = this.#server
    const shares = fleet.capacity
      .sites(fleet.endpointIndex)
      .flatMap(({ site, keeps, takes }) =>
        keeps < 1 || takes < 1 ? [[site, roundShare(keeps), roundShare(takes)] as const] : [],
      )
    const text = JSON.stringify(shares)
    const at = this.#now()
    if (text === this.#shares.text || at - this.#shares.at < SHARES_MS) return
    this.#shares = { text, at }
    this.files.add({ kind: 'shares', at, shares } satisfies SharesLine)
  }

  #pollProblems(): void {
    const { fleet } = this.#server
    const before = this.#problems
    this.#problems = new Map(fleet.problems.all.map((problem) => [`${problem.kind} ${problem.subject}`, problem]))
    const add = (
      action: ProblemHistoryLine['action'],
      { kind: problem, level, subject, message }: FleetProblem,
    ): void =>
      this.files.add({
        kind: 'problem',
        at: this.#now(),
        action,
        problem,
        level,
        subject,
        message,
      } satisfies ProblemHistoryLine)
    for (const [key, problem] of this.#problems) if (!before.has(key)) add('began', problem)
    for (const [key, problem] of before) if (!this.#problems.has(key)) add('ended', problem)
  }

  #addConfiguration(line: Omit<ConfigurationLine, 'kind' | 'at'>): void {
    this.files.add({ kind: 'configuration', at: this.#now(), ...line } satisfies ConfigurationLine)
  }
}

/**
 * The shortest time between two lines of shares. Shares may change at every step of the capacity, and a day has room for one line a minute.
 */
const SHARES_MS = 60_000

function roundShare(share: number): number {
  return Math.round(share * 100) / 100
}
