import {
  canonicalRdata,
  composeMessage,
  equalNames,
  formatRcode,
  type Message,
  parseMessage,
  queryMessage,
  ROOT,
  readMasterFile,
  readName,
  rtypeOf,
} from '@windrose/dns'
import type { DnsCheck } from '@windrose/health'

/**
 * The query of a check (RFC 1035 section 4.1), without EDNS. `id` is its transaction id, 0 to 65535. Throws if the name is
 * invalid.
 */
export function composeCheckQuery(check: DnsCheck, id: number): Buffer {
  const { edns: _, ...query } = queryMessage({ ...questionOf(check), id })
  return Buffer.from(composeMessage({ ...query, rd: check.recursionDesired }))
}

/** The result of comparing a message with the check. */
type DnsResult =
  | { readonly kind: 'good'; readonly rcode: string }
  | { readonly kind: 'bad'; readonly reason: string }
  /** A response to another query. */
  | { readonly kind: 'unrelated' }

/** Compares a response with what the check expects. `id` is that of the query. */
export function checkResponse(octets: Buffer, check: DnsCheck, id: number): DnsResult {
  const response = parseMessage(octets)
  if ('malformed' in response) return { kind: 'bad', reason: 'not a DNS response' }
  if (response.id !== id) return { kind: 'unrelated' }
  if (!response.qr) return { kind: 'bad', reason: 'not a DNS response' }
  const rcode = formatRcode(response.rcode)
  if (!check.expectRcodes.includes(rcode))
    return { kind: 'bad', reason: `${rcode}, expected ${check.expectRcodes.join(' or ')}` }
  if (!asksFor(response, check)) return { kind: 'bad', reason: 'the response does not match the query' }
  const missing = missingAnswer(response, check)
  if (missing === undefined) return { kind: 'good', rcode }
  const note = response.tc ? ' (truncated)' : ''
  return { kind: 'bad', reason: `${rcode}, but the answer lacks ${missing}${note}` }
}

function questionOf({ qname, qtype }: DnsCheck) {
  const name = readName(qname, ROOT)
  if ('problem' in name) throw new Error(name.problem)
  return { qname: name, qtype: rtypeOf(qtype)! }
}

/** Whether a response is to the check's question. Some servers omit the question in error responses. */
function asksFor({ questions: [question], rcode }: Message, check: DnsCheck): boolean {
  if (question === undefined) return rcode !== 0
  const { qname, qtype } = questionOf(check)
  return equalNames(question.qname, qname) && question.qtype === qtype
}

function missingAnswer({ answers }: Message, { qtype, expectAnswers = [] }: DnsCheck): string | undefined {
  const rtype = rtypeOf(qtype)!
  const there = new Set(answers.filter((rr) => rr.rtype === rtype).map(({ rdata }) => comparableRdata(rtype, rdata)))
  return expectAnswers.find((wanted) => {
    // A TXT record may be configured without quotes, because its strings are joined anyway.
    const text = qtype === 'TXT' && !wanted.startsWith('"') ? JSON.stringify(wanted) : wanted
    const { records } = readMasterFile({ file: '', origin: ROOT, text: `. 0 IN ${qtype} ${text}` })
    return records[0] === undefined || !there.has(comparableRdata(rtype, records[0].rdata))
  })
}

/** A text that is equal for equal rdata: names in lower case, the strings of a TXT record joined. */
function comparableRdata(rtype: number, rdata: Uint8Array): string {
  if (rtype !== rtypeOf('TXT')) return canonicalRdata(rtype, rdata).toHex()
  let joined = ''
  for (let at = 0; at < rdata.length; at += 1 + rdata[at]!)
    joined += rdata.subarray(at + 1, at + 1 + rdata[at]!).toHex()
  return joined
}
