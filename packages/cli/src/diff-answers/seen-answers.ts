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
  lost = 0
  /** How often each response code was received. */
  readonly rcodes: Map<string, number> = new Map()
  /** The number of answers that contained each record. */
  readonly records: Map<string, number> = new Map()
  readonly scopes: Set<number> = new Set()
  readonly ttls: number[] = []
  readonly #sets: Set<string> = new Set()

  add(summary: AnswerSummary | undefined): void {
    this.asked++
    if (summary === undefined) {
      this.lost++
      return
    }
    count(this.rcodes, summary.rcode)
    for (const record of summary.answers) count(this.records, record)
    this.#sets.add(summary.answers.join(' '))
    if (summary.scope !== undefined) this.scopes.add(summary.scope)
    if (summary.ttl !== undefined) this.ttls.push(summary.ttl)
  }

  /** Whether every answer was the same. */
  get isConstant(): boolean {
    return this.#sets.size <= 1 && this.rcodes.size <= 1
  }
}

function count(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1)
}

export type DifferenceKind = 'lost' | 'rcode' | 'answers' | 'scope' | 'ttl'

/**
 * The differences between two servers on one question. A record counts only if one server gave it at least `often` times and the
 * other never, because rare random answers may be missed by chance. TTLs are compared by name over all clients.
 */
export function differencesOf(one: SeenAnswers, other: SeenAnswers, often: number): DifferenceKind[] {
  const isSilent = (seen: SeenAnswers): boolean => seen.lost === seen.asked
  if (isSilent(one) || isSilent(other)) return isSilent(one) && isSilent(other) ? [] : ['lost']
  const kinds: DifferenceKind[] = []
  if (isOneSided(one.rcodes, other.rcodes, often)) kinds.push('rcode')
  if (isOneSided(one.records, other.records, often)) kinds.push('answers')
  const isSameScope = one.scopes.size === other.scopes.size && [...one.scopes].every((scope) => other.scopes.has(scope))
  if (!isSameScope) kinds.push('scope')
  return kinds
}

/** Whether both servers have given the same records and response codes. */
export function agree(one: SeenAnswers, other: SeenAnswers): boolean {
  return !isOneSided(one.rcodes, other.rcodes, 1) && !isOneSided(one.records, other.records, 1)
}

function isOneSided(one: ReadonlyMap<string, number>, other: ReadonlyMap<string, number>, often: number): boolean {
  const hasOwn = (mine: ReadonlyMap<string, number>, theirs: ReadonlyMap<string, number>): boolean =>
    [...mine].some(([key, times]) => times >= often && !theirs.has(key))
  return hasOwn(one, other) || hasOwn(other, one)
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
