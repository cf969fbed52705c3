import { join } from 'node:path'
import type { FileContents } from '@windrose/config'
import type { CountedAnswers, Fleet, FleetProblem, Incident } from '@windrose/fleet'
import type { GrowingSet, Override } from '@windrose/health'
import type { Compiled, FinishedReload } from '@windrose/snapshot'
import type { LoggedTransition } from '../../core/transition-log.ts'
import type { Logger } from '../../host/log/log.ts'
import type { SourceRegistry } from '../sources/lists/source-registry.ts'
import { describeChanges } from './describe-changes.ts'
import { dayOf, HistoryFiles, type HistoryLine, KEPT_MS, type TimeRange } from './history-files.ts'
import { KeptConfigurations } from './kept-configurations.ts'
import { LoadGatherer } from './load-history.ts'
import { OverrideHistory } from './override-history.ts'
import { SOURCE_DAY_OCTETS, SourceHistory, type SourceLine } from './source-history.ts'

/** A configuration that was loaded or refused. */
export interface ConfigurationLine extends HistoryLine {
  readonly kind: 'configuration'
  readonly server: string
  readonly by: string
  readonly revision: string
  readonly changes: readonly string[]
  readonly error: string | null
}

type TransitionLine = HistoryLine & LoggedTransition & { readonly kind: 'transition' }
type IncidentLine = HistoryLine & { readonly kind: 'incident'; readonly incident: Incident }
type ToldLine = HistoryLine & { readonly kind: 'told'; readonly told: object }

/** A problem of `windrose status` that began or ended. */
export interface ProblemLine extends HistoryLine, Pick<FleetProblem, 'level' | 'subject' | 'message'> {
  readonly kind: 'problem'
  readonly action: 'began' | 'ended'
}

/** The revision that this server answers with, written at every load and once a day. */
type ServedLine = HistoryLine & { readonly kind: 'served'; readonly revision: string }

/** The shares of clients that full sites keep and take, written when they change. */
type SharesLine = HistoryLine & { readonly kind: 'shares'; readonly shares: SitesShares }
export type SitesShares = readonly (readonly [site: string, keeps: number, takes: number])[]

interface Sources {
  readonly stateDir: string
  readonly fleet: Fleet
  readonly registry: SourceRegistry
  /** `vantage/name` of this server. */
  readonly server: string
  readonly counted: () => CountedAnswers
  readonly log: Logger
  /** Epoch milliseconds. */
  readonly now: () => number
}

/** The events of the last week, as this server saw them. They survive restarts. */
export class History {
  readonly files: HistoryFiles
  readonly lists: SourceHistory
  readonly #sources: Sources
  readonly #timer: NodeJS.Timeout
  readonly #loads = new LoadGatherer()
  /** The first verdicts of endpoints of sources, which could push out all other verdicts. */
  readonly #joinings: HistoryFiles
  readonly #configurations: KeptConfigurations
  #served: Pick<Compiled, 'configuration' | 'contents'> | undefined
  #servedAt = 0
  #told: object | undefined
  #keeping: Promise<void> = Promise.resolve()
  #shares = { text: '', at: 0 }
  #problems: ReadonlyMap<string, FleetProblem> = new Map()
  readonly #overrides: OverrideHistory
  /** The last known revision of each other server. */
  readonly #revisions = new Map<string, string>()

  constructor(sources: Sources) {
    this.#sources = sources
    this.files = new HistoryFiles(join(sources.stateDir, 'history'), sources.log)
    const listFiles = new HistoryFiles(join(sources.stateDir, 'history/sources'), sources.log, SOURCE_DAY_OCTETS)
    this.lists = new SourceHistory(listFiles, sources.registry, sources.now)
    this.#joinings = new HistoryFiles(join(sources.stateDir, 'history/first-verdicts'), sources.log)
    this.#configurations = new KeptConfigurations(join(sources.stateDir, 'history/configurations'))
    this.#overrides = new OverrideHistory(this.files, sources.fleet.overrides)
    this.#timer = setInterval(() => this.poll(), POLL_MS).unref()
  }

  /** Records what no other code reports: configurations of other servers, problems, loads, and the shares of full sites. */
  poll(): void {
    const { fleet, counted, now } = this.#sources
    this.#overrides.poll(this.week)
    this.#pollShares()
    this.#pollProblems()
    if (this.#served !== undefined && dayOf(now()) !== dayOf(this.#servedAt)) {
      this.#addServed(this.#served)
      // Receivers of a "down" must hear of the end, even if the outage lasts for more than a week.
      if (this.#told !== undefined) this.addTold(this.#told)
    }
    for (const { kind, isAlive, vantage, name, body } of fleet.peers) {
      const server = `${vantage}/${name}`
      const before = this.#revisions.get(server)
      if (kind !== 'server' || !isAlive || body.revision === before) continue
      this.#revisions.set(server, body.revision)
      if (before !== undefined)
        this.#addConfiguration({ server, by: '', revision: body.revision, changes: [], error: null })
    }
    const load = this.#loads.poll(counted, fleet, now())
    if (load !== undefined) this.files.add(load)
  }

  addTransition(transition: LoggedTransition): void {
    const isFirst = this.lists.takeFirstVerdict(transition.endpoint) && transition.from === 'unknown'
    const files = isFirst ? this.#joinings : this.files
    files.add({ kind: 'transition', ...transition } satisfies TransitionLine)
  }

  /** An incident is written when it begins, changes and ends, and every day; its last line counts. */
  addIncident(incident: Incident): void {
    this.files.add({ kind: 'incident', at: this.#sources.now(), incident } satisfies IncidentLine)
  }

  addTold(told: object): void {
    this.#told = told
    this.files.add({ kind: 'told', at: this.#sources.now(), told } satisfies ToldLine)
  }

  addStart(compiled: Compiled): void {
    const { server } = this.#sources
    const { revision } = compiled.configuration
    this.#addConfiguration({ server, by: 'start', revision, changes: [], error: null })
    this.#addServed(compiled)
  }

  /** Records who reloaded the configuration, and what changed or why it was refused. */
  addReload({ by, outcome, before, after }: FinishedReload): void {
    const { server } = this.#sources
    const { revision } = after.configuration
    const error = outcome.reloaded ? null : outcome.failure.message
    const changes = outcome.reloaded ? describeChanges(before, after) : []
    this.#addConfiguration({ server, by, revision, changes, error })
    if (outcome.reloaded) this.#addServed(after)
  }

  /** Newest first. */
  async transitions(range: TimeRange, limit: number): Promise<readonly LoggedTransition[]> {
    const lines = await take(this.files.read<TransitionLine>('transition', range), limit)
    // They get only the room that the others leave.
    const room = limit - lines.length
    const first = room === 0 ? [] : await take(this.#joinings.read<TransitionLine>('transition', range), room)
    const all = first.length === 0 ? lines : [...lines, ...first].sort((a, b) => b.at - a.at || b.sequence - a.sequence)
    return all.map(({ kind: _, ...transition }) => transition)
  }

  /** Newest first. */
  async sourceChanges(range: TimeRange, limit: number): Promise<readonly SourceLine[]> {
    return take(this.lists.changes(range), limit)
  }

  async configurations(range: TimeRange, limit: number): Promise<readonly ConfigurationLine[]> {
    return take(this.files.read<ConfigurationLine>('configuration', range), limit)
  }

  /** Newest first. */
  async problems(range: TimeRange, limit: number): Promise<readonly ProblemLine[]> {
    return take(this.files.read<ProblemLine>('problem', range), limit)
  }

  /** The revision that this server answered with at a time of the last week; undefined if that is unknown. */
  async revisionAt(at: number): Promise<string | undefined> {
    const [line] = await take(this.files.read<ServedLine>('served', { from: 0, to: at }), 1)
    return line?.revision
  }

  /** The files of a configuration of the last week; undefined if they were not kept. */
  async configurationFiles(revision: string): Promise<FileContents | undefined> {
    await this.#keeping
    return this.#configurations.read(revision)
  }

  /** How full sites shared their clients at a time of the last week. */
  async sharesAt(at: number): Promise<SitesShares> {
    const [line] = await take(this.files.read<SharesLine>('shares', { from: 0, to: at }), 1)
    return line?.shares ?? []
  }

  /** Newest first. */
  async incidents(): Promise<readonly Incident[]> {
    const known = new Map<string, Incident>()
    for await (const { incident } of this.files.read<IncidentLine>('incident', this.week)) {
      if (!known.has(incident.id)) known.set(incident.id, incident)
    }
    return [...known.values()].sort((a, b) => b.downAt - a.downAt)
  }

  /** All overrides of the week, including those that servers have already forgotten. */
  async overrides(): Promise<GrowingSet<Override>> {
    return this.#overrides.read(this.week)
  }

  /** Whether drains by alerts may be missing from `overrides` at this time. */
  lacksOverridesAt(at: number): Promise<boolean> {
    return this.#overrides.hasGapAt(at)
  }

  /** What receivers were last told about incidents; undefined if nothing. */
  async told(): Promise<unknown> {
    const [latest] = await take(this.files.read<ToldLine>('told', this.week), 1)
    return latest?.told
  }

  get week(): TimeRange {
    const to = this.#sources.now()
    return { from: to - KEPT_MS, to }
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer)
    this.#overrides.poll(this.week)
    await this.flush()
  }

  /** Resolves when everything is written, or cannot be written. */
  async flush(): Promise<void> {
    await this.#keeping
    await Promise.all([this.files, this.lists.files, this.#joinings].map((files) => files.flush()))
  }

  #addServed(served: Pick<Compiled, 'configuration' | 'contents'>): void {
    const { revision } = served.configuration
    const at = this.#sources.now()
    this.#served = served
    this.#servedAt = at
    this.files.add({ kind: 'served', at, revision } satisfies ServedLine)
    const keep = (): Promise<void> => this.#configurations.keep(revision, served.contents, at)
    // If it cannot be written, neither can the lines above: they are reported.
    this.#keeping = this.#keeping.then(keep).catch(() => undefined)
  }

  #pollShares(): void {
    const { fleet, now } = this.#sources
    const shares = fleet.capacity
      .sites(fleet.endpointIndex)
      .flatMap(({ site, keeps, takes }) =>
        keeps < 1 || takes < 1 ? [[site, roundShare(keeps), roundShare(takes)] as const] : [],
      )
    const text = JSON.stringify(shares)
    const at = now()
    if (text === this.#shares.text || at - this.#shares.at < SHARES_MS) return
    this.#shares = { text, at }
    this.files.add({ kind: 'shares', at, shares } satisfies SharesLine)
  }

  #pollProblems(): void {
    const { fleet, now } = this.#sources
    const before = this.#problems
    this.#problems = new Map(fleet.problems.all.map((problem) => [`${problem.kind} ${problem.subject}`, problem]))
    const add = (action: ProblemLine['action'], { level, subject, message }: FleetProblem): void =>
      this.files.add({ kind: 'problem', at: now(), action, level, subject, message } satisfies ProblemLine)
    for (const [key, problem] of this.#problems) if (!before.has(key)) add('began', problem)
    for (const [key, problem] of before) if (!this.#problems.has(key)) add('ended', problem)
  }

  #addConfiguration(line: Omit<ConfigurationLine, 'kind' | 'at'>): void {
    this.files.add({ kind: 'configuration', at: this.#sources.now(), ...line } satisfies ConfigurationLine)
  }
}

const POLL_MS = 10_000
/** They may change at every step of the capacity, and a day has room for one line a minute. */
const SHARES_MS = 60_000

function roundShare(share: number): number {
  return Math.round(share * 100) / 100
}

async function take<Line>(lines: AsyncIterable<Line>, limit: number): Promise<readonly Line[]> {
  const taken: Line[] = []
  for await (const line of lines) if (taken.push(line) >= limit) break
  return taken
}
