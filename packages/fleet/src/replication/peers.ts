import {
  type CountedProbes,
  createTargetList,
  type DetailLookup,
  findUnreliable,
  type ProbeTarget,
  packStates,
  positionsIn,
  readDetails,
  type TargetIds,
  type TargetList,
  TargetState,
  unpackStates,
} from '@windrose/health'
import type { PeerEntry } from '@windrose/store'
import { Memo, SILENCE_MS, writerKey } from '@windrose/system'
import { fieldsOf } from './entries/fields-of.ts'
import { unpackMarks } from './entries/passive-marks.ts'
import { readPublishedChecks } from './entries/published-checks.ts'
import { readServerBody, type ServerBody } from './entries/server-body.ts'
import { FrontIndex } from './front-index.ts'
import type { VotesReader } from './keyed/keyed-votes.ts'
import {
  type BeatResults,
  borrowersIn,
  bridgeGap,
  entryThatCounts,
  openVotes,
  type ProcessVotes,
  passiveTargetsOf,
} from './peer-votes.ts'
import { repeatFindings, withTwins } from './twins/findings.ts'
import { NO_TWINS, type TwinIds, TwinTargets } from './twins/twin-targets.ts'

/** Another server or an agent, as it is known from the stores. */
export interface Peer {
  /** `agent:eu-west/probe-1` */
  readonly key: string
  readonly kind: 'server' | 'agent'
  readonly vantage: string
  readonly name: string
  /** When its process started, in epoch milliseconds by its clock. */
  readonly start: number
  /** Whether it has written something new within SILENCE_MS. */
  readonly isAlive: boolean
  /** Milliseconds of LivedClock since its last new entry; Infinity if none was seen yet. */
  readonly ageMs: number
  /** Milliseconds of LivedClock since its entry was first seen. */
  readonly knownMs: number
  readonly body: ServerBody
  /** Its check results, by position of the target. */
  readonly states: Uint8Array
  /** The ids of the targets that it finds passive. */
  readonly passive: ReadonlySet<string>
  /** Undefined while all its targets pass. */
  readonly counted?: CountedProbes | undefined
  /** Whether its votes on the targets of sources are older than its beat, and are left out of `states`. */
  readonly isBehind?: boolean
  /**
   * Whether its beat has votes for a list of targets that has not arrived yet, and it has no recent others. They are left out of `states`.
   */
  readonly lacksList?: boolean
}

/**
 * Reads the check results of other processes for the targets of this server. A writer sends results by position in a target list,
 * and names the list by its hash: the list may be this server's or that of another server. Results of targets that only
 * endpoints of sources have come by id. If a writer has a target only with another timing, its vote on that twin counts.
 */
export class Peers {
  readonly #received: () => ReadonlyMap<string, PeerEntry>
  /** This server's target lists, the present one first. For a moment after a change, peers still use an old one. */
  #lists: readonly [TargetList, ...TargetList[]] = [createTargetList([])]
  /** The present list with the targets of sources. */
  #all: TargetIds = { ids: [] }
  readonly #votes = new Map<string, ProcessVotes>()
  /** Target lists of other servers, by the object that they were read from. */
  #published: ReadonlyMap<unknown, TargetList> = new Map()
  /** What was last read, by writer: most writers send the same at every beat. */
  readonly #read = new Map<
    string,
    { readonly from: unknown; readonly body: ServerBody; readonly declared: BeatResults }
  >()
  readonly #details = new Map<string, { readonly from: unknown; readonly lookup: DetailLookup }>()

  readonly #twinTargets = new TwinTargets()
  #twins = NO_TWINS
  readonly #fronts = new FrontIndex()

  constructor(received: () => ReadonlyMap<string, PeerEntry>) {
    this.#received = received
  }

  /** Sets this server's targets. `all` has the ids of `targets`, and begins with those of `list`. */
  setList(all: TargetIds, list: TargetList, targets: readonly ProbeTarget[] = []): void {
    this.#all = all
    this.#twinTargets.setTargets(targets)
    this.#fronts.setTargets(targets)
    if (list === this.#lists[0]) return
    this.#lists = [list, ...this.#lists.filter(({ hash }) => hash !== list.hash).slice(0, OLD_LISTS)]
    this.#readAgain()
  }

  /** Takes the part `checks` of the process that ran before this one. Agents still vote in its list. */
  recall(body: unknown): void {
    const { list } = readPublishedChecks(body)
    if (this.#listOf(list.hash) === undefined) this.#lists = [...this.#lists, list]
    this.#twinTargets.recall(body)
    this.#readAgain()
  }

  /** The twins as of the last call of `all`. */
  get twins(): TwinIds {
    return this.#twins
  }

  /** The lists of the other servers. The same array as long as nothing changes. */
  get published(): readonly TargetList[] {
    const lists = [...this.#published.values()]
    return PUBLISHED.of(this, lists, () => lists)
  }

  /** All known processes, except those that were stopped. */
  all(now: number): readonly Peer[] {
    const received = this.#received()
    this.#learnLists(received)
    const twins = this.#twinTargets.find(received.values(), now)
    if (twins !== this.#twins) this.#readAgain()
    this.#twins = twins
    for (const key of this.#votes.keys()) if (!received.has(key)) this.#votes.delete(key)
    return [...received.values()].flatMap((latest) => {
      const key = writerKey(latest)
      const entry = entryThatCounts(latest, this.#votes.get(key), now)
      const ageMs = now - entry.receivedAt
      const { body: sent, declared } = this.#readBody(key, entry)
      if (sent.left) return []
      const votes = this.#readVotes(entry, declared, ageMs < SILENCE_MS && !sent.cut, now)
      const borrowsNothing = twins === NO_TWINS && this.#fronts.isEmpty
      const body = borrowsNothing ? sent : { ...sent, ...repeatFindings(sent, borrowersIn(votes)) }
      const states = body.cut ? new Uint8Array(this.#all.ids.length) : votes.row.of(this.#all)
      if (entry.kind === 'agent') votes.last = { entry: { ...entry }, list: this.#all, states }
      return {
        key,
        kind: entry.kind,
        vantage: entry.vantage,
        name: entry.name,
        start: entry.start,
        isAlive: ageMs < SILENCE_MS,
        ageMs,
        knownMs: now - entry.since,
        body,
        states,
        passive: passiveTargetsOf(votes),
        counted: body.counted,
        isBehind: votes.isBehind,
        lacksList: votes.declared.lacksList === true,
      }
    })
  }

  /** Reasons, latencies and loads of a process, by position of the target. */
  details(key: string): DetailLookup {
    const common = this.#commonDetails(key)
    const keyed = this.#votes.get(key)?.keyed
    const { ids } = this.#all
    const { length } = this.#lists[0].ids
    const twins = this.#twinsForDetails(key)
    const byId = (id: string) =>
      keyed?.detail(id) ?? keyed?.detail(twins.get(id)?.find((twin) => keyed.has(twin)) ?? id)
    const lookUp: DetailLookup = (position) =>
      (position < length ? common(position) : undefined) ?? byId(ids[position]!)
    return (position) => {
      const detail = lookUp(position)
      const front = detail === undefined ? this.#fronts.frontAt(position) : undefined
      return front === undefined ? detail : lookUp(positionsIn(this.#all).get(front)!)
    }
  }

  /** The ids of the targets that a process finds unreliable. */
  unreliable(key: string): readonly string[] {
    const { list, packed } = this.#findDetails(this.#detailPart(key)) ?? {}
    const common = findUnreliable(packed).flatMap((position) => list?.ids[position] ?? [])
    const votes = this.#votes.get(key)
    return votes === undefined ? common : withTwins([...common, ...votes.keyed.unreliable], borrowersIn(votes))
  }

  /** What a process has published by the ids of targets, if that is as recent as its beats. */
  keyedVotes(key: string): Pick<VotesReader, 'state' | 'detail'> | undefined {
    const keyed = this.#votes.get(key)?.keyed
    return keyed?.isCurrent ? keyed : undefined
  }

  #readVotes(writer: PeerEntry, latest: BeatResults, isVoting: boolean, now: number): ProcessVotes {
    const known = this.#votes.get(writer.key)
    const votes = known?.start === writer.start ? known : openVotes(writer.start, latest, known, this.#fronts)
    this.#votes.set(writer.key, votes)
    if (writer.kind === 'agent') bridgeGap(votes, known, writer, now)
    // A new list and the beat that names it arrive one after the other. Without the last votes, verdicts would turn in between.
    if (!latest.lacksList) votes.placedAt = writer.receivedAt
    const declared = latest.lacksList && now - votes.placedAt < SILENCE_MS ? votes.declared : latest
    const twinsOf = (id: string): readonly string[] => [
      ...(this.#twins.ours.get(id) ?? []),
      ...this.#fronts.listApplications(id),
    ]
    for (const id of withTwins(votes.keyed.read(writer, isVoting, now), twinsOf)) votes.row.touch(id)
    const isBehind = isVoting && !votes.keyed.isCurrent
    if (declared !== votes.declared || isBehind !== votes.isBehind || this.#twins !== votes.twins) votes.row.touchAll()
    votes.twins = this.#twins
    votes.declared = declared
    votes.isBehind = isBehind
    return votes
  }

  #commonDetails(key: string): DetailLookup {
    const body = this.#detailPart(key)
    const known = this.#details.get(key)
    if (known !== undefined && known.from === body) return known.lookup
    const lookup = this.#readDetails(body, this.#twinsForDetails(key))
    this.#details.set(key, { from: body, lookup })
    return lookup
  }

  /** An agent soon runs this server's own checks, and a rollout knows from its details when it has. */
  #twinsForDetails(key: string): TwinIds['theirs'] {
    return (this.#received().get(key)?.kind === 'server' ? this.#twins : NO_TWINS).theirs
  }

  #detailPart(key: string): unknown {
    return this.#received().get(key)?.parts.get('detail')?.body
  }

  #findDetails(body: unknown): { readonly list: TargetList; readonly packed: unknown } | undefined {
    const details = fieldsOf(body)
    // An agent has details for the lists of all servers: prefer this server's own.
    const list = [...this.#lists, ...this.#published.values()].find(({ hash }) => details[hash] !== undefined)
    return list && { list, packed: details[list.hash] }
  }

  #readDetails(body: unknown, twins: TwinIds['theirs']): DetailLookup {
    const { list, packed } = this.#findDetails(body) ?? {}
    if (list === undefined) return () => undefined
    const lookup = readDetails(packed, list.ids.length)
    if (list === this.#lists[0]) return lookup
    const positions = positionsIn(list)
    const placed = this.#lists[0].ids.map((id) =>
      positions.get(twins.get(id)?.find((twin) => !positions.has(id) && positions.has(twin)) ?? id),
    )
    return (position) => (placed[position] === undefined ? undefined : lookup(placed[position]))
  }

  #readBody(
    key: string,
    { body: from, kind }: PeerEntry,
  ): { readonly body: ServerBody; readonly declared: BeatResults } {
    const known = this.#read.get(key)
    if (known !== undefined && known.from === from) return known
    const body = readServerBody(from)
    // An agent probes what any server publishes.
    const mayBeOnTrial = kind === 'agent' || body.onTrial === true
    const isSame = known !== undefined && formatResults(known.body) === formatResults(body)
    const read = { from, body, declared: isSame ? known.declared : { ...this.#unpack(body, kind), mayBeOnTrial } }
    this.#read.set(key, read)
    return read
  }

  #unpack({ words, passive: marks }: ServerBody, kind: Peer['kind']): BeatResults {
    const passive = unpackMarks(marks, (hash) => this.#listOf(hash))
    const [list] = this.#lists
    const { hash: own, ids } = list
    const states =
      words[own] === undefined ? undefined : (unpackStates(words[own], ids.length) ?? new Uint8Array(ids.length))
    if (states !== undefined && (kind === 'server' || this.#twins === NO_TWINS)) return { list, states, passive }
    const byId = new Map<string, number>()
    for (const [hash, packed] of Object.entries(words)) {
      const other = hash === own ? undefined : this.#listOf(hash)
      const unpacked = other && unpackStates(packed, other.ids.length)
      for (const [i, state] of unpacked?.entries() ?? []) byId.set(other!.ids[i]!, state)
    }
    if (states !== undefined) return { list, states, byId, passive }
    const lacksList = byId.size === 0 && Object.keys(words).some((hash) => this.#listOf(hash) === undefined)
    return { list, states: Uint8Array.from(ids, (id) => byId.get(id) ?? TargetState.none), byId, passive, lacksList }
  }

  #listOf(hash: string): TargetList | undefined {
    return [...this.#lists, ...this.#published.values()].find((list) => list.hash === hash)
  }

  /** Reads the target lists of other servers, which may run another configuration. */
  #learnLists(received: ReadonlyMap<string, PeerEntry>): void {
    const published = new Map<unknown, TargetList>()
    for (const { kind, parts } of received.values()) {
      const body = parts.get('checks')?.body
      if (kind === 'server' && body !== undefined)
        published.set(body, this.#published.get(body) ?? readPublishedChecks(body).list)
    }
    const isNew = published.keys().some((body) => !this.#published.has(body))
    this.#published = published
    // Forget the data of processes that are gone.
    if (isNew || this.#read.size > received.size) this.#readAgain()
  }

  #readAgain(): void {
    this.#read.clear()
    this.#details.clear()
  }
}

function formatResults({ words, passive, onTrial }: ServerBody): string {
  return JSON.stringify([words, passive, onTrial])
}

/** The check results of a peer in the form in which it sends them. */
export function packedStates(list: TargetList, states: Uint8Array): Readonly<Record<string, string>> {
  return { [list.hash]: packStates(states) }
}

const OLD_LISTS = 4
const PUBLISHED = new Memo<readonly TargetList[]>()

/** Whether a server or agent votes. It does while its heartbeats arrive and it is not cut off. */
export function isVoting({ isAlive, body }: Peer): boolean {
  return isAlive && !body.cut
}
