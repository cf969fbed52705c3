import { setTimeout as sleep } from 'node:timers/promises'
import { formatName, formatRtype } from '@windrose/dns'
import { formatPrefix } from '@windrose/ip'
import { progress } from '@windrose/terminal'
import type { AskedQuery, Asker } from './asker.ts'
import { type DifferenceKind, differencesOf, isUndecided } from './differences.ts'
import { SeenAnswers, summariseAnswer } from './seen-answers.ts'

/** Limits for the comparison of two servers. */
interface CompareManner {
  /** Maximum number of concurrent questions. */
  readonly concurrency: number
  /** Maximum packets per second, to both servers together. */
  readonly rate: number
  /** Maximum number of times to ask a question whose answers differ, because they may be random. */
  readonly asks: number
  readonly ignored: ReadonlySet<DifferenceKind>
  /** Maximum number of examples for each kind of difference. */
  readonly examples: number
}

/** One question to which two servers give different answers. */
export interface AnswerDifference {
  readonly kind: DifferenceKind
  readonly name: string
  readonly type: string
  /** The client subnet that was sent; null for a difference in TTLs. */
  readonly client: string | null
  readonly server: SideReport
  readonly against: SideReport
}

/** The answers of one server. */
export interface SideReport {
  readonly rcodes: readonly string[]
  readonly answers: readonly string[]
  readonly ttl: { readonly min: number; readonly max: number } | null
  readonly scopes: readonly number[]
}

/** The result of comparing the answers of two servers. */
export interface DiffReport {
  readonly queries: number
  /** Number of questions without a difference, except ignored kinds. */
  readonly equal: number
  readonly different: number
  /** Number of packets to both servers. */
  readonly asked: number
  /** Number of questions by kind of difference, including ignored kinds; for TTLs the number of names. */
  readonly byKind: Readonly<Record<DifferenceKind, number>>
  readonly examples: readonly AnswerDifference[]
}

/** Sends the same questions to two servers and compares the answers. Repeats a question while its answers may differ by chance. */
export async function compareAnswers(
  queries: readonly AskedQuery[],
  { server, against }: { server: Asker; against: Asker },
  manner: CompareManner,
): Promise<DiffReport> {
  const pacer = new Pacer(manner.rate / 2)
  const byKind: Record<DifferenceKind, number> = { lost: 0, rcode: 0, answers: 0, scope: 0, ttl: 0 }
  const examples: AnswerDifference[] = []
  const ttls = new Map<string, NameTtls>()
  let different = 0
  let asked = 0

  async function compareOne(query: AskedQuery): Promise<void> {
    const ours = new SeenAnswers()
    const theirs = new SeenAnswers()
    do {
      await pacer.wait()
      const [our, their] = await Promise.all([server.ask(query), against.ask(query)])
      ours.add(our && summariseAnswer(our, query))
      theirs.add(their && summariseAnswer(their, query))
      asked += 2
    } while (isUndecided(ours, theirs, manner.asks))
    addTtls(ttls, query, ours, theirs)
    const kinds = differencesOf(ours, theirs, manner.asks)
    for (const kind of kinds) {
      byKind[kind]++
      if (byKind[kind] <= manner.examples) examples.push(exampleOf(kind, query, ours, theirs))
    }
    if (kinds.some((kind) => !manner.ignored.has(kind))) different++
  }

  let next = 0
  let done = 0
  const work = async (): Promise<void> => {
    for (let query = queries[next++]; query !== undefined; query = queries[next++]) {
      await compareOne(query)
      if (++done % 100 === 0) progress(`compared ${done} of ${queries.length} queries`)
    }
  }
  await Promise.all(Array.from({ length: Math.min(manner.concurrency, queries.length) }, work))
  const apart = ttls
    .values()
    .filter(({ ours, theirs }) => areApart(ours, theirs))
    .toArray()
  byKind.ttl = apart.length
  examples.push(...apart.slice(0, manner.examples).map(ttlExample))
  return { queries: queries.length, equal: queries.length - different, different, asked, byKind, examples }
}

/** The TTLs of a name and type, from all clients. */
interface NameTtls {
  readonly name: string
  readonly type: string
  readonly ours: number[]
  readonly theirs: number[]
}

function addTtls(all: Map<string, NameTtls>, query: AskedQuery, ours: SeenAnswers, theirs: SeenAnswers): void {
  const name = formatName(query.qname)
  const type = formatRtype(query.qtype)
  const key = `${name} ${type}`
  const known = all.getOrInsert(key, { name, type, ours: [], theirs: [] })
  known.ours.push(...ours.ttls)
  known.theirs.push(...theirs.ttls)
}

/** Whether the TTL ranges of the two servers do not overlap. Single TTLs change with health, but their bounds do not. */
function areApart(ours: readonly number[], theirs: readonly number[]): boolean {
  const our = rangeOf(ours)
  const their = rangeOf(theirs)
  return our !== null && their !== null && (our.max < their.min || their.max < our.min)
}

function rangeOf(ttls: readonly number[]): SideReport['ttl'] {
  if (ttls.length === 0) return null
  return { min: ttls.reduce((a, b) => Math.min(a, b)), max: ttls.reduce((a, b) => Math.max(a, b)) }
}

function ttlExample({ name, type, ours, theirs }: NameTtls): AnswerDifference {
  const side = (ttls: readonly number[]): SideReport => ({ rcodes: [], answers: [], ttl: rangeOf(ttls), scopes: [] })
  return { kind: 'ttl', name, type, client: null, server: side(ours), against: side(theirs) }
}

function exampleOf(kind: DifferenceKind, query: AskedQuery, ours: SeenAnswers, theirs: SeenAnswers): AnswerDifference {
  return {
    kind,
    name: formatName(query.qname),
    type: formatRtype(query.qtype),
    client: query.client === undefined ? null : formatPrefix(query.client),
    server: sideOf(ours),
    against: sideOf(theirs),
  }
}

function sideOf({ isLost, rcodes, records, ttls, scopes }: SeenAnswers): SideReport {
  if (isLost) return { rcodes: [], answers: [], ttl: null, scopes: [] }
  return {
    rcodes: [...rcodes.keys()].sort(),
    answers: [...records.keys()].sort(),
    ttl: rangeOf(ttls),
    scopes: [...scopes].sort((a, b) => a - b),
  }
}

/** Limits packets to a fixed, even rate. After a pause it does not send faster to catch up. */
class Pacer {
  readonly #gapMs: number
  #nextMs = 0

  constructor(perSecond: number) {
    this.#gapMs = 1000 / perSecond
  }

  /** Resolves when the caller may send. */
  async wait(): Promise<void> {
    const now = performance.now()
    const at = Math.max(this.#nextMs, now)
    this.#nextMs = at + this.#gapMs
    // Timers have a resolution of a millisecond at best, so do not wait for less.
    if (at - now >= 1) await sleep(at - now)
  }
}
