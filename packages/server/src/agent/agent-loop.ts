import type { Prober } from '@windrose/agent'
import type { CredentialEnds } from '@windrose/core'
import {
  DoubtExchange,
  type DoubtingProber,
  EXPIRING_MAX,
  packMarks,
  SelfReport,
  type ServerBody,
  VotesWriter,
} from '@windrose/fleet'
import { type ProbeTarget, packDetails, packStates, sumFailures } from '@windrose/health'
import type { Replicator, Store } from '@windrose/store'
import type { Clock } from '@windrose/system'
import { type CheckLists, joinCheckLists, serversWithChecks } from './check-lists.ts'
import { SourceTargets } from './source-targets.ts'

interface AgentLoopOptions {
  readonly vantage: string
  readonly replicator: Pick<Replicator, 'received' | 'publish' | 'publishPart' | 'beat'>
  readonly stores: readonly Pick<Store, 'label' | 'deniedUser'>[]
  readonly prober: Pick<
    Prober,
    | 'setTargets'
    | 'changeTargets'
    | 'states'
    | 'detail'
    | 'counted'
    | 'passive'
    | 'early'
    | 'sampled'
    | 'isCut'
    | 'revision'
    | 'stats'
  > &
    DoubtingProber
  /** External DNS servers that show whether this agent is cut off. */
  readonly control: readonly string[]
  /** Its monotonic time is that of a LivedClock. */
  readonly clock: Pick<Clock, 'monotonicMs' | 'wallMs'>
  readonly build: { readonly version: string; readonly commit: string }
  readonly ends: Pick<CredentialEnds, 'due'>
  readonly onLists: (lists: CheckLists) => void
}

/** The main loop of an agent: it probes the targets that servers publish, and sends them the results. */
export class AgentLoop {
  readonly #options: AgentLoopOptions
  readonly #report: SelfReport
  readonly #ofSources = new SourceTargets()
  readonly #votes: VotesWriter
  readonly #doubts: DoubtExchange
  /** The ids of the targets in `#lists`. */
  #listed: ReadonlySet<string> = new Set()
  #blind: ReturnType<SelfReport['make']>['blind']
  #lists: CheckLists | undefined
  /** Versions of the check lists that are probed. */
  #versions = ''
  #published = ''
  #detail = { revision: -1, at: Number.NEGATIVE_INFINITY }
  /** The number of probes skipped since the start, as it was in each minute of the last hour. The oldest is first. */
  #skipped = [{ at: 0, total: 0 }]

  constructor(options: AgentLoopOptions) {
    this.#options = options
    this.#report = new SelfReport(options.prober)
    this.#votes = new VotesWriter(options.replicator, options.prober)
    this.#doubts = new DoubtExchange(options.vantage, options.prober)
  }

  /** The checks that this agent cannot run. */
  get blind(): ReturnType<SelfReport['make']>['blind'] {
    return this.#blind
  }

  /** Undefined until a server has published checks. */
  get lists(): CheckLists | undefined {
    return this.#lists
  }

  /** The checks of all targets. */
  get checks(): readonly ProbeTarget['check'][] {
    const checks = new Set<ProbeTarget['check']>()
    for (const { check } of this.#allTargets()) checks.add(check)
    return [...checks]
  }

  /** Call it every BEAT_MS. */
  async beat(): Promise<void> {
    this.receive()
    this.publish()
    this.#sendDetails()
    this.#votes.publishDetails(this.#options.clock.monotonicMs())
    await this.#options.replicator.beat()
  }

  /** Reads the check lists of servers, and changes the probed targets if a list is new. */
  receive(): void {
    const { replicator, prober, control, clock, onLists } = this.#options
    const servers = serversWithChecks(replicator.received.values(), clock.monotonicMs())
    const versions = servers
      .map(({ key, parts }) => `${key} ${parts.get('checks')!.incarnation} ${parts.get('checks')!.part}`)
      .join()
    if (servers.length === 0) return
    this.#doubts.followTurns(servers, clock.monotonicMs())
    this.#doubts.hear(servers)
    this.#doubts.hearRequests(servers)
    const { added, gone, isRedefined } = this.#ofSources.read(servers)
    if (versions !== this.#versions) {
      this.#versions = versions
      this.#lists = joinCheckLists(servers)
      this.#listed = new Set(this.#lists.targets.map(({ id }) => id))
      prober.setTargets([...this.#allTargets()], control)
      onLists(this.#lists)
    } else if (isRedefined) prober.setTargets([...this.#allTargets()], control)
    else if (added.length + gone.length > 0) {
      prober.changeTargets(
        added.filter(({ id }) => !this.#listed.has(id)),
        gone.filter((id) => !this.#listed.has(id)),
      )
    }
  }

  *#allTargets(): Generator<ProbeTarget> {
    yield* this.#lists?.targets ?? []
    for (const target of this.#ofSources.targets) if (!this.#listed.has(target.id)) yield target
  }

  /** Sends the results; at once if any result changed, or a doubt is new. */
  publish(): void {
    const { replicator, prober, build } = this.#options
    this.#votes.publish(this.#ofSources.list, 0)
    const states = prober.isCut
      ? {}
      : Object.fromEntries((this.#lists?.lists ?? []).map((list) => [list.hash, packStates(prober.states(list))]))
    const counted = prober.isCut ? undefined : prober.counted()
    const early = prober.isCut ? undefined : prober.early()
    const passive = prober.isCut ? undefined : packMarks(this.#lists?.lists ?? [], prober.passive())
    const body = {
      cut: prober.isCut,
      words: states,
      passive,
      counted,
      early,
      version: build.version,
      commit: build.commit,
    }
    const sampled = prober.isCut ? undefined : prober.sampled()
    const text = JSON.stringify([body, sumFailures(sampled)])
    const report = this.#report.make(
      this.#allTargets(),
      this.#options.clock.monotonicMs(),
      this.#options.clock.wallMs(),
    )
    this.#blind = report.blind
    const doubts = this.#doubts.tell(this.#options.clock.monotonicMs())
    replicator.publish(
      {
        ...body,
        sampled,
        ...report,
        ...doubts.fields,
        skipped: this.#countSkipped(),
        ...this.#denials(),
        ...this.#expiring(),
      },
      doubts.isUrgent || text !== this.#published,
    )
    this.#published = text
  }

  /** Servers show these in their status, with the command that repairs the rules. */
  #denials(): Pick<ServerBody, 'denied'> {
    const denied = this.#options.stores.flatMap(({ label, deniedUser }) =>
      deniedUser === undefined ? [] : [{ store: label, user: deniedUser }],
    )
    return denied.length === 0 ? {} : { denied }
  }

  /** An agent has no receivers, so the servers make the tickets. */
  #expiring(): Pick<ServerBody, 'expiring'> {
    const due = this.#options.ends.due.slice(0, EXPIRING_MAX)
    return due.length === 0 ? {} : { expiring: due.map(({ subject, title, endsAt }) => ({ subject, title, endsAt })) }
  }

  /** The number of probes skipped in the last hour. */
  #countSkipped(): number {
    const now = this.#options.clock.monotonicMs()
    const total = Object.values(this.#options.prober.stats().skipped).reduce((sum, count) => sum + count, 0)
    if (now - this.#skipped.at(-1)!.at >= MINUTE_MS) this.#skipped.push({ at: now, total })
    this.#skipped = this.#skipped.filter(({ at }) => now - at <= 60 * MINUTE_MS)
    return total - this.#skipped[0]!.total
  }

  /** Sends reasons, latencies and loads less often, because they are large and not urgent. */
  #sendDetails(): void {
    const { replicator, prober, clock } = this.#options
    const { revision, at } = this.#detail
    if (this.#lists === undefined || prober.revision === revision || clock.monotonicMs() - at < DETAIL_MS) return
    this.#detail = { revision: prober.revision, at: clock.monotonicMs() }
    const details = this.#lists.lists.map((list) => [list.hash, packDetails(list.ids.map((id) => prober.detail(id)))])
    replicator.publishPart('detail', Object.fromEntries(details))
  }
}

const DETAIL_MS = 5000
const MINUTE_MS = 60_000
