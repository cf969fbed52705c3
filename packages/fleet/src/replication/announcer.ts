import { hash } from 'node:crypto'
import type { Prober } from '@windrose/agent'
import { type ProbeTarget, packDetails, sumFailures, TargetState } from '@windrose/health'
import { healthOf, packedRows } from '@windrose/steering'
import type { Replicator } from '@windrose/store'
import { Memo } from '@windrose/system'
import { comparedBits, countComparable } from '../table/comparable-cells.ts'
import type { EndpointIndex } from '../table/endpoint-index.ts'
import type { KnownVerdicts } from '../table/known-verdicts.ts'
import { DoubtExchange, type DoubtingProber, type ProbeRequests } from './doubt-exchange.ts'
import { packMarks } from './entries/passive-marks.ts'
import { SelfReport } from './entries/self-report.ts'
import type { ServerBody } from './entries/server-body.ts'
import { VotesWriter } from './keyed/keyed-votes.ts'
import { SourceDigest } from './keyed/source-digest.ts'
import { packedStates } from './peers.ts'
import type { ReplicationOptions } from './replication-options.ts'
import { ServerTrust } from './server-trust.ts'
import type { TargetFindings } from './twins/findings.ts'
import { LentVotes, type OtherTargets, type OwnResults } from './twins/lent-votes.ts'

type Publisher = Pick<Replicator, 'publish' | 'publishPart' | 'received'>
type About = Pick<
  ReplicationOptions,
  'self' | 'version' | 'commit' | 'queryRates' | 'reload' | 'stores' | 'sign' | 'trust'
>
type OwnStates = Pick<Prober, 'isCut' | 'stats'> & OwnResults & DoubtingProber

/** Sends this server's check results and the digest of its verdicts to the others. */
export class Announcer {
  readonly #replicator: Publisher
  readonly #prober: OwnStates
  readonly #about: About
  readonly #report: SelfReport
  readonly #others: OtherTargets
  readonly #results: LentVotes
  readonly #votes: VotesWriter
  readonly #doubts: DoubtExchange
  readonly sourceDigest: SourceDigest = new SourceDigest()
  readonly trust: ServerTrust
  #published = ''
  #body: object = {}
  #digest = { text: '', at: 0 }
  #detailed = { revision: -1, hash: '', at: Number.NEGATIVE_INFINITY }

  constructor(replicator: Publisher, prober: OwnStates, others: OtherTargets, about: About) {
    this.#replicator = replicator
    this.#prober = prober
    this.#about = about
    this.trust = new ServerTrust(about)
    this.#report = new SelfReport(prober)
    this.#others = others
    this.#results = new LentVotes(prober)
    this.#votes = new VotesWriter(replicator, this.#results)
    this.#doubts = new DoubtExchange(about.self.vantage, prober)
  }

  /**
   * Publishes the body of this server's beat. Call it at every beat, and at once when a check result changes. `vantages` are those that
   * vote. Returns what was sent.
   */
  publish(
    { endpointIndex, verdicts }: { readonly endpointIndex: EndpointIndex; readonly verdicts: KnownVerdicts },
    vantages: readonly string[],
    more: Pick<ServerBody, 'load' | 'shares' | 'steady' | 'uptime' | 'zones'>,
    { now, timeMs, requests }: { readonly now: number; readonly timeMs: number; readonly requests: ProbeRequests },
  ): ServerBody {
    const { list, targets, configuration } = endpointIndex
    const { isCut } = this.#prober
    const results = this.#results
    results.update(endpointIndex, this.#others, verdicts)
    this.#votes.publish(...results.keyed)
    const own = this.#prober.states(list)
    const lists = isCut ? [] : results.lists
    const states: ServerBody['words'] = Object.fromEntries(
      lists.flatMap((voted) => Object.entries(packedStates(voted, results.states(voted)))),
    )
    const { counted, early, sampled }: TargetFindings = isCut ? {} : results.findings()
    const passive = packMarks(lists, results.passive())
    const text = `${isCut} ${Object.values(states)} ${JSON.stringify([passive, counted, early, sumFailures(sampled)])}`
    const { version, commit, queryRates } = this.#about
    const queries = queryRates === undefined ? {} : { queries: queryRates() }
    const { revision, bareRevision } = configuration
    const digest = verdictDigest(endpointIndex)
    if (digest !== this.#digest.text) this.#digest = { text: digest, at: timeMs }
    const lived = Math.round(now)
    const report = this.#report.make(withoutState(targets, own), now, timeMs)
    this.#doubts.hear(this.#replicator.received.values(), this.#others.twins.ours)
    const doubts = this.#doubts.tell(now, requests)
    const places = this.#doubts.takeTurn(vantages)
    const body = {
      cut: isCut,
      words: states,
      passive,
      onTrial: results.isWithholding || undefined,
      counted,
      early,
      sampled,
      version,
      commit,
      ...report,
      revision,
      bareRevision,
      reload: this.#about.reload?.(),
      digest,
      digestAt: this.#digest.at,
      sources: this.sourceDigest.text,
      lived,
      trusts: this.trust.published,
      ...queries,
      ...more,
    }
    this.#replicator.publish({ ...body, ...doubts.fields, places }, doubts.isUrgent || text !== this.#published)
    this.#published = text
    this.#body = body
    return body
  }

  /** A replica says that it leaves, unless another process takes its place. All other servers are missed while they are away. */
  farewell(hasSuccessor: boolean): object | undefined {
    return this.trust.isReplica && !hasSuccessor ? { ...this.#body, left: true } : undefined
  }

  /** Sends reasons and latencies less often, because they are large and not urgent. `now` is in milliseconds of LivedClock. */
  publishDetails(now: number): void {
    this.#votes.publishDetails(now)
    const { revision, hash, at } = this.#detailed
    const { lists } = this.#results
    const hashes = lists.map((list) => list.hash).join()
    if (hashes === hash && (this.#prober.revision === revision || now - at < DETAIL_MS)) return
    this.#detailed = { revision: this.#prober.revision, hash: hashes, at: now }
    const details = lists.map((list) => [list.hash, packDetails(list.ids.map((id) => this.#results.detail(id)))])
    this.#replicator.publishPart('detail', Object.fromEntries(details))
  }
}

/** A digest of all verdicts that a server steers by. Servers with the same revision and digest give the same answers. */
export function verdictDigest({ configuration, table }: EndpointIndex): string {
  const count = countComparable(configuration.endpoints)
  return DIGESTS.of(table, [packedRows(table.health, count)], () => {
    const verdicts = new Uint8Array(count)
    for (let row = 0; row < verdicts.length; row++) verdicts[row] = comparedBits(healthOf(table.health, row))
    return hash('sha1', verdicts, 'hex').slice(0, 12)
  })
}

const DIGESTS = new Memo<string>()

/** A check that cannot run leaves its target without a state, so the details of all others need not be read. */
function* withoutState(targets: readonly ProbeTarget[], states: Uint8Array): Generator<ProbeTarget> {
  for (let i = states.indexOf(TargetState.none); i >= 0; i = states.indexOf(TargetState.none, i + 1)) yield targets[i]!
}

const DETAIL_MS = 10_000
