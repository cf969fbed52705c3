import {
  composeMessage,
  equalNames,
  isNewer,
  type Message,
  parseMessage,
  printName,
  type Question,
  Reader,
  type Rr,
  Rtype,
  readSoa,
} from '@windrose/dns'
import { isListed, printAddress } from '@windrose/ip'
import type { Sign, TsigKey, ZoneCopy } from '@windrose/nameserver'
import { rrsetRecords, zoneSoa } from '@windrose/zone'
import { copyRecords } from './copy-records.ts'
import { type OpenedQuery, openQuery, printTsigError, type TsigSession } from './tsig.ts'

/** The data for answering zone transfers. */
export interface TransferOptions {
  readonly copies: readonly ZoneCopy[]
  /** All keys of the server: a query may be signed even if the zone does not require it. */
  readonly keys: readonly TsigKey[]
  readonly sign: Sign
  /** Milliseconds since 1970. */
  readonly now: () => number
  readonly onTransfer: (event: TransferEvent) => void
}

/** A whole zone was sent, or was refused to a client that may be a secondary with a wrong configuration. */
export interface TransferEvent {
  readonly kind: 'zone_sent' | 'zone_refused'
  readonly message: string
}

/** The address of the client. */
export interface ClientAddress {
  /** 4 or 16 octets. */
  readonly source: Uint8Array
  readonly family: 4 | 6
}

/**
 * Returns the messages that answer a zone transfer (AXFR, RFC 5936), composed one by one on demand. IXFR also gets the whole
 * zone, or only the SOA if the client's copy is current (RFC 1995 section 4).
 *
 * Returns undefined for other queries, and for transfers that are not allowed: the caller then refuses them.
 */
export function sendZone(
  query: Uint8Array,
  client: ClientAddress,
  { copies, keys, sign, now, onTransfer }: TransferOptions,
): Iterator<Uint8Array, undefined> | undefined {
  if (!asksForZone(query)) return undefined
  const message = parseMessage(query)
  if ('malformed' in message || message.qr || message.questions.length !== 1) return undefined
  const [question] = message.questions as [Question]
  const copy = copies.find(({ image }) => equalNames(soaOf(image).owner, question.qname))
  if (copy === undefined) return undefined
  const opened = openQuery(query, copy.key === undefined ? keys : [copy.key], now)
  const soa = soaOf(copy.image)
  const subject = `${printName(soa.owner)} to ${printAddress(client.source.slice(0, client.family === 4 ? 4 : 16))}`
  const refusal = refusalOf(copy, client, opened)
  if (refusal !== undefined) {
    onTransfer({ kind: 'zone_refused', message: `refused to transfer ${subject}: ${refusal}` })
    return undefined
  }
  const [known] = message.authorities
  const isCurrent =
    question.qtype === Rtype.IXFR && known?.rtype === Rtype.SOA && !isNewer(readSoa(soa).serial, readSoa(known).serial)
  if (isCurrent) return composeTransfer(message, [[soa]], opened?.session)
  const sent = { kind: 'zone_sent', message: `transferred ${subject}: serial ${readSoa(soa).serial}` } as const
  const rrsets = wholeZone(copy, sign, Math.floor(now() / 1000))
  return composeTransfer(message, rrsets, opened?.session, () => onTransfer(sent))
}

/** Why this client does not get the zone; undefined if it does. */
function refusalOf({ allow, key }: ZoneCopy, { source, family }: ClientAddress, opened: OpenedQuery | undefined) {
  if (allow !== undefined && !isListed(allow, source, family)) return '"allow" does not list this address'
  if (opened === undefined) return key && 'the query is not signed'
  return opened.error === 0 ? undefined : printTsigError(opened.error)
}

/** Looks only at the question, because this is called for every query over TCP. */
function asksForZone(query: Uint8Array): boolean {
  const reader = new Reader(query, 0)
  reader.skip(2)
  const isQuery = (reader.u16() & 0xf800) === 0
  reader.skip(8)
  reader.name()
  const qtype = reader.u16()
  return isQuery && (qtype === Rtype.AXFR || qtype === Rtype.IXFR)
}

function soaOf(image: ZoneCopy['image']): Rr {
  return rrsetRecords(image, zoneSoa(image))[0]!
}

/** A transfer starts and ends with the SOA record (RFC 5936 section 2.2). */
function* wholeZone(copy: ZoneCopy, sign: Sign, now: number): Generator<readonly Rr[], undefined> {
  yield* copyRecords(copy, sign, now)
  yield [soaOf(copy.image)]
  return undefined
}

function* composeTransfer(
  query: Message,
  rrsets: Iterable<readonly Rr[]>,
  session: TsigSession | undefined,
  onEnd?: () => void,
): Generator<Uint8Array, undefined> {
  const compose = (answers: readonly Rr[]): Uint8Array => {
    const { edns: asked, ...rest } = query
    const edns = asked === undefined ? {} : { edns: { ...asked, options: [] } }
    const message = composeMessage({ ...rest, ...edns, qr: true, aa: true, answers, authorities: [], additionals: [] })
    return session === undefined ? message : session.sign(message)
  }
  let answers: Rr[] = []
  let octets = 0
  let signatures = 0
  for (const rrset of rrsets) {
    for (const record of rrset) {
      const size = record.owner.length + record.rdata.length + 10
      if (answers.length > 0 && (octets + size > MESSAGE_OCTETS || signatures === MESSAGE_SIGNATURES)) {
        yield compose(answers)
        answers = []
        octets = 0
        signatures = 0
      }
      answers.push(record)
      octets += size
      if (record.rtype === Rtype.RRSIG) signatures++
    }
  }
  yield compose(answers)
  onEnd?.()
  return undefined
}

/** Compression pointers cannot refer to names after 16 KiB (RFC 1035 section 4.1.4). */
const MESSAGE_OCTETS = 16_000
/** Limits the work per message to about a millisecond, because other clients are answered between two messages. */
const MESSAGE_SIGNATURES = 20
