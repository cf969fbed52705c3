import {
  EdnsOption,
  equalNames,
  formatRcode,
  formatRdata,
  type Message,
  type Name,
  parseClientSubnet,
  Rtype,
} from '@windrose/dns'

/** The answers of one server to one question, which was asked once or several times. */
export class SeenAnswers {
  asked = 0
  /** Whether a try got no response. */
  isLost = false
  /** The number of answers with a record that an earlier answer had. */
  repeats = 0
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
    if (summary.answers.some((record) => this.records.has(record))) this.repeats++
    for (const record of summary.answers) count(this.records, record)
    if (summary.scope !== undefined) this.scopes.add(summary.scope)
    if (summary.ttl !== undefined) this.ttls.push(summary.ttl)
  }
}

function count(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1)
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

/** The part of a response that is compared. */
export function summariseAnswer(message: Message, { qname, qtype }: { qname: Name; qtype: number }): AnswerSummary {
  const own = message.answers.filter(
    ({ owner, rtype }) => equalNames(owner, qname) && (rtype === qtype || rtype === Rtype.CNAME),
  )
  const answers = own.map(({ rtype, rdata }) =>
    rtype === qtype ? formatRdata(rtype, rdata) : `CNAME ${formatRdata(rtype, rdata)}`,
  )
  const option = message.edns?.options.find(({ code }) => code === EdnsOption.CLIENT_SUBNET)
  return {
    rcode: formatRcode(message.rcode),
    answers: answers.sort(),
    ttl: own.length === 0 ? undefined : Math.min(...own.map(({ ttl }) => ttl)),
    scope: option === undefined ? undefined : parseClientSubnet(option.data)?.scopeLength,
  }
}
