import {
  EdnsOption,
  equalNames,
  type Message,
  type Name,
  parseClientSubnet,
  printRcode,
  printRdata,
  Rtype,
} from '@windrose/dns'

/** The answers of one server to one question, which was asked once or several times. */
export class SeenAnswers {
  asked = 0
  /** Whether a try got no response. */
  isLost = false
  /** How often each response code was received. */
  readonly rcodes: Map<string, number> = new Map()
  /** The number of answers that contained each record. */
  readonly records: Map<string, number> = new Map()
  readonly scopes: Set<number> = new Set()
  readonly ttls: number[] = []

  add(summary: AnswerSummary | undefined): void {
    this.asked++
    if (summary === undefined) {
      this.isLost = true
      return
    }
    count(this.rcodes, summary.rcode)
    for (const record of summary.answers) count(this.records, record)
    if (summary.scope !== undefined) this.scopes.add(summary.scope)
    if (summary.ttl !== undefined) this.ttls.push(summary.ttl)
  }
}

function count(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1)
}

export type DifferenceKind = 'lost' | 'rcode' | 'answers' | 'scope' | 'ttl'

/**
 * The differences between two servers on one question. A record counts only if one server gave it at least `needed` times and the
 * other never, because rare random answers may be missed by chance. TTLs are compared by name over all clients.
 */
export function differencesOf(one: SeenAnswers, other: SeenAnswers, needed: number): DifferenceKind[] {
  if (one.rcodes.size === 0 && other.rcodes.size === 0) return []
  if (one.isLost || other.isLost) return ['lost']
  const kinds: DifferenceKind[] = []
  if (mostOneSided(one.rcodes, other.rcodes) >= needed) kinds.push('rcode')
  if (mostOneSided(one.records, other.records) >= needed) kinds.push('answers')
  const isSameScope = one.scopes.size === other.scopes.size && [...one.scopes].every((scope) => other.scopes.has(scope))
  if (!isSameScope) kinds.push('scope')
  return kinds
}

/** The highest count of a record or response code that only one of the servers has given; 0 if they agree. */
export function evidenceOf(one: SeenAnswers, other: SeenAnswers): number {
  return Math.max(mostOneSided(one.rcodes, other.rcodes), mostOneSided(one.records, other.records))
}

function mostOneSided(one: ReadonlyMap<string, number>, other: ReadonlyMap<string, number>): number {
  return [...one, ...other].reduce(
    (most, [key, times]) => (one.has(key) && other.has(key) ? most : Math.max(most, times)),
    0,
  )
}

/** The part of a response that is compared. */
interface AnswerSummary {
  readonly rcode: string
  /** The sorted rdata at the queried name; for a CNAME `CNAME TARGET`. The records of the target are not compared. */
  readonly answers: readonly string[]
  /** The smallest TTL of these records, in seconds; undefined without records. */
  readonly ttl: number | undefined
  /** The ECS scope; undefined without the option. */
  readonly scope: number | undefined
}

export function summarise(message: Message, { qname, qtype }: { qname: Name; qtype: number }): AnswerSummary {
  const own = message.answers.filter(
    ({ owner, rtype }) => equalNames(owner, qname) && (rtype === qtype || rtype === Rtype.CNAME),
  )
  const answers = own.map(({ rtype, rdata }) =>
    rtype === qtype ? printRdata(rtype, rdata) : `CNAME ${printRdata(rtype, rdata)}`,
  )
  const option = message.edns?.options.find(({ code }) => code === EdnsOption.CLIENT_SUBNET)
  return {
    rcode: printRcode(message.rcode),
    answers: answers.sort(),
    ttl: own.length === 0 ? undefined : Math.min(...own.map(({ ttl }) => ttl)),
    scope: option === undefined ? undefined : parseClientSubnet(option.data)?.scopeLength,
  }
}
