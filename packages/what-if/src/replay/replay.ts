import type { ChangedAspect, ReplayBody, ReplayedAnswerBody, ReplayedChangeBody, ReplayedNameBody } from '@windrose/api'
import { formatName, formatRcode, formatRdata, formatRtype, type Message, nameKey, Rtype } from '@windrose/dns'
import { formatAddress, formatPrefix } from '@windrose/ip'
import { type ComposedQuestion, composeQuestion, DryRun, type LikelyAnswer, type Snapshot } from '@windrose/nameserver'
import { QueryLogReader, type RecordedQuery } from '../read-query-log.ts'

/** The part of a replay that is computed from both states. */
type ReplayedQueries = Pick<
  ReplayBody,
  'lines' | 'queries' | 'changed' | 'outside' | 'aspects' | 'names' | 'badLines' | 'badLinesLeftOut'
>

/**
 * Asks two snapshots the same queries, and reports which answers differ, and how. The name server itself composes all possible
 * answers. An answer is computed once for each client class, and reused for its other clients.
 */
export async function replayQueries(
  pieces: AsyncIterable<string> | Iterable<string>,
  snapshotBefore: Snapshot,
  other: Snapshot,
): Promise<ReplayedQueries> {
  const log = new QueryLogReader()
  const total = { lines: 0, queries: 0, changed: 0, outside: 0 }
  const before = new ReplayedSide(snapshotBefore)
  const after = new ReplayedSide(other)
  const names = new Map<string, NameTally>()
  const aspects: Record<ChangedAspect, number> = { records: 0, ttl: 0, scope: 0, rcode: 0 }
  const add = (query: RecordedQuery): void => {
    const key = questionKey(query)
    const question = composeQuestion(query)
    const from = before.answer(question, key)
    const to = after.answer(question, key)
    const changed = ASPECTS.filter((aspect) => differs(aspect, from, to))
    total.lines++
    total.queries += query.count
    if (changed.length > 0) total.changed += query.count
    if (from.sets.rcode === 'REFUSED' && to.sets.rcode === 'REFUSED') total.outside += query.count
    for (const aspect of changed) aspects[aspect] += query.count
    // The log of a flood has no end of names. Those whose answer changes have room of their own.
    if (!names.has(key) && names.size < (changed.length > 0 ? 2 : 1) * NAMES_MAX) names.set(key, new NameTally(query))
    names.get(key)?.add(query, changed, from, to)
  }
  for await (const queries of log.stream(pieces)) for (const query of queries) add(query)
  const listed = names
    .values()
    .map((tally) => tally.toBody())
    .toArray()
  return {
    ...total,
    aspects,
    names: listed.sort((a, b) => b.changed - a.changed || b.queries - a.queries || (a.name < b.name ? -1 : 1)),
    badLines: log.bad,
    badLinesLeftOut: log.badLeftOut,
  }
}

const ASPECTS: readonly ChangedAspect[] = ['rcode', 'records', 'ttl', 'scope']
const NAMES_MAX = 50_000

interface ReplayedAnswer {
  readonly sets: AnswerSets
  readonly scope: number | null
}

/** One of the snapshots, with a cache of its answers. */
class ReplayedSide {
  readonly #dryRun: DryRun
  readonly #known: Map<string, AnswerSets> = new Map()

  constructor(snapshot: Snapshot) {
    this.#dryRun = new DryRun(snapshot)
  }

  /** The answer to a question. `name` identifies a name and type. */
  answer(question: ComposedQuestion, name: string): ReplayedAnswer {
    const { key, scope = null } = this.#dryRun.source(question)
    const known = this.#known.get(`${name} ${key}`)
    const sets = known ?? answerSets(this.#dryRun.likelyAnswers(question))
    if (this.#known.size > NAMES_MAX) this.#known.clear()
    if (known === undefined) this.#known.set(`${name} ${key}`, sets)
    return { sets, scope }
  }
}

function differs(aspect: ChangedAspect, from: ReplayedAnswer, to: ReplayedAnswer): boolean {
  switch (aspect) {
    case 'rcode':
      return from.sets.rcode !== to.sets.rcode
    case 'records':
      return from.sets.recordsKey !== to.sets.recordsKey
    case 'ttl':
      return from.sets.ttl !== to.sets.ttl
    case 'scope':
      return from.scope !== to.scope
  }
}

/** The changes of one name and type; equal changes are counted together. */
class NameTally {
  readonly #query: RecordedQuery
  readonly #changes: Map<
    string,
    ReplayedChangeBody & { queries: number; examples: ReplayedChangeBody['examples'][number][] }
  > = new Map()
  #queries = 0
  #changed = 0

  constructor(query: RecordedQuery) {
    this.#query = query
  }

  add(query: RecordedQuery, aspects: readonly ChangedAspect[], from: ReplayedAnswer, to: ReplayedAnswer): void {
    this.#queries += query.count
    if (aspects.length === 0) return
    this.#changed += query.count
    const key = aspects.map((aspect) => `${aspect} ${aspectKey(aspect, from)} ${aspectKey(aspect, to)}`).join('\n')
    const change = this.#changes.getOrInsertComputed(key, () => ({
      aspects,
      queries: 0,
      from: pick(aspects, from),
      to: pick(aspects, to),
      examples: [],
    }))
    change.queries += query.count
    if (change.examples.length < EXAMPLES_MAX) change.examples.push(exampleOf(query))
  }

  toBody(): ReplayedNameBody {
    const changes = [...this.#changes.values()].sort((a, b) => b.queries - a.queries)
    return {
      name: formatName(this.#query.qname),
      type: formatRtype(this.#query.qtype),
      queries: this.#queries,
      changed: this.#changed,
      changes: changes.slice(0, CHANGES_MAX),
      changesLeftOut: Math.max(0, changes.length - CHANGES_MAX),
    }
  }
}

const EXAMPLES_MAX = 3
const CHANGES_MAX = 100

function aspectKey(aspect: ChangedAspect, { sets, scope }: ReplayedAnswer): string {
  const values = { rcode: sets.rcode, records: sets.recordsKey, ttl: sets.ttl, scope }
  return String(values[aspect])
}

function pick(aspects: readonly ChangedAspect[], { sets, scope }: ReplayedAnswer): ReplayedAnswerBody {
  const { rcode, records, ttl } = sets
  const values = { rcode, records, ttl, scope }
  return Object.fromEntries(aspects.map((aspect) => [aspect, values[aspect]]))
}

function exampleOf({ line, client, resolver }: RecordedQuery): ReplayedChangeBody['examples'][number] {
  return { line, client: client === undefined ? null : formatPrefix(client), resolver: formatAddress(resolver) }
}

function questionKey({ qname, qtype }: RecordedQuery): string {
  return `${nameKey(qname)} ${qtype}`
}

/** The possible answers to a question: sets of records, regardless of their order, with the share of each. */
interface AnswerSets {
  readonly rcode: string
  /** The sets of records, the largest share first. */
  readonly records: readonly { readonly share: number; readonly set: readonly string[] }[]
  /** The smallest TTL of the records; null if there are none. */
  readonly ttl: number | null
  /** A key that is equal for answers with equal records and shares. */
  readonly recordsKey: string
}

/** Merges answers that differ only in the order of their records. */
function answerSets(answers: readonly LikelyAnswer[]): AnswerSets {
  const shares = new Map<string, { share: number; set: readonly string[] }>()
  const rcodes = new Set<number>()
  let ttl: number | null = null
  for (const { share, response } of answers) {
    rcodes.add(response.rcode)
    for (const record of response.answers) ttl = Math.min(ttl ?? record.ttl, record.ttl)
    const set = formatSet(response)
    const key = set.join('\n')
    const known = shares.get(key)
    if (known === undefined) shares.set(key, { share, set })
    else known.share += share
  }
  const records = [...shares]
    .sort(([a, first], [b, other]) => other.share - first.share || (a < b ? -1 : 1))
    .map(([, { share, set }]) => ({ share: roundShare(share), set }))
  const recordsKey = [...shares]
    .map(([key, { share }]) => `${key} ${roundShare(share)}`)
    .sort()
    .join('\n')
  return { rcode: [...rcodes].map(formatRcode).sort().join(' or ') || 'none', records, ttl, recordsKey }
}

/** The answer section, sorted; for a referral the name servers in the authority section. */
function formatSet({ answers, authorities }: Message): readonly string[] {
  const referral = answers.length > 0 ? [] : authorities.filter(({ rtype }) => rtype === Rtype.NS)
  return [...answers, ...referral]
    .map(({ owner, rtype, rdata }) => {
      if (rtype === Rtype.A || rtype === Rtype.AAAA) return formatRdata(rtype, rdata)
      const whose = rtype === Rtype.NS && referral.length > 0 ? `${formatName(owner)} ` : ''
      return `${whose}${formatRtype(rtype)} ${formatRdata(rtype, rdata)}`
    })
    .sort()
}

/** Rounds a share, so that sums of the same shares in another order are equal. */
function roundShare(share: number): number {
  return Math.round(share * 1e9) / 1e9
}
