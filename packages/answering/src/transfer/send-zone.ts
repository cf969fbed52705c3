import {
  composeMessage,
  equalNames,
  formatName,
  HEADER_OCTETS,
  isNewerSerial,
  type Message,
  parseMessage,
  type Question,
  type Rr,
  Rtype,
  readSoa,
} from '@windrose/dns'
import { formatAddress, isListed } from '@windrose/ip'
import {
  findSiteKey,
  isSameKey,
  keyRecords,
  type Sign,
  type Snapshot,
  type TsigKey,
  type ZoneCopy,
} from '@windrose/nameserver'
import { recordsAt, rrsetRecords, zoneSoa } from '@windrose/zone'
import { copyRecords } from './copy-records.ts'
import { formatTsigError, type OpenedQuery, openQuery, type TsigSession } from './tsig.ts'

/** The data for answering zone transfers. */
export interface TransferOptions {
  readonly copies: readonly ZoneCopy[]
  /** All keys of the server: a query may be signed even if the zone does not require it. */
  readonly keys: readonly TsigKey[]
  /** The snapshot, which has the records of the keys of DNS UPDATE. Without it, only copies are transferred. */
  readonly snapshot?: Snapshot
  readonly sign: Sign
  /** The clock, in milliseconds since 1970. */
  readonly now: () => number
  readonly onTransfer: (event: TransferEvent) => void
}

/** An event for the log: a whole zone was sent, or was refused to a client that may be a secondary with a wrong configuration. */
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
 * zone, or only the SOA if the client's copy is current (RFC 1995 section 4). The UPDATE key of a site that may not have the
 * whole zone gets its own records.
 *
 * Returns undefined for other queries, and for transfers that are not allowed: the caller then refuses them.
 */
export function sendZone(
  query: Uint8Array,
  client: ClientAddress,
  options: TransferOptions,
): Iterator<Uint8Array, undefined> | undefined {
  const { copies, keys, sign, now, onTransfer } = options
  if (!asksForZone(query)) return undefined
  const message = parseMessage(query)
  if ('malformed' in message || message.qr || message.questions.length !== 1) return undefined
  const [question] = message.questions as [Question]
  const copy = copies.find(({ image }) => equalNames(soaOf(image).owner, question.qname))
  if (copy === undefined) return sendOwnRecords(query, message, options)
  const opened = openQuery(query, copy.key === undefined ? keys : [copy.key], now)
  const soa = soaOf(copy.image)
  const subject = `${formatName(soa.owner)} to ${formatAddress(client.source.slice(0, client.family === 4 ? 4 : 16))}`
  const refusal = refusalOf(copy, client, opened)
  if (refusal !== undefined) {
    const own = sendOwnRecords(query, message, options, copy.key)
    if (own === undefined) onTransfer({ kind: 'zone_refused', message: `refused to transfer ${subject}: ${refusal}` })
    return own
  }
  const [known] = message.authorities
  const isCurrent =
    question.qtype === Rtype.IXFR &&
    known?.rtype === Rtype.SOA &&
    !isNewerSerial(readSoa(soa).serial, readSoa(known).serial)
  if (isCurrent) return composeTransfer(message, [[soa]], opened?.session)
  const sent = { kind: 'zone_sent', message: `transferred ${subject}: serial ${readSoa(soa).serial}` } as const
  const rrsets = wholeZone(copy, sign, Math.floor(now() / 1000))
  return composeTransfer(message, rrsets, opened?.session, () => onTransfer(sent))
}

/**
 * Answers the AXFR of a site's UPDATE key with the SOA, the apex NS and the key's own records, so that a tool which deletes what it
 * does not know can delete nothing of others. There is no RRSIG, as in `readBack`.
 *
 * A secondary must not take this for the zone. So the key of the secondaries never gets it, and neither does IXFR.
 */
function sendOwnRecords(
  query: Uint8Array,
  message: Message,
  { snapshot, keys, now }: TransferOptions,
  ofSecondaries?: TsigKey,
): Iterator<Uint8Array, undefined> | undefined {
  const { qname, qtype } = message.questions[0]!
  // A tool would forget the addresses that a server lacks before it has heard its fleet, and never delete them.
  if (snapshot === undefined || snapshot.unheard !== undefined || qtype !== Rtype.AXFR) return undefined
  const { key, session, error } = openQuery(query, keys, now) ?? {}
  if (key === undefined || error !== 0 || (ofSecondaries && isSameKey(key, ofSecondaries))) return undefined
  const rule = findSiteKey(snapshot, qname, key)
  const soa = recordsAt(snapshot.zones, qname, Rtype.SOA)
  if (rule === undefined || soa.length === 0) return undefined
  const servers = recordsAt(snapshot.zones, qname, Rtype.NS)
  return composeTransfer(message, joined([soa, servers], keyRecords(snapshot, rule), [soa]), session)
}

function* joined<Item>(...parts: readonly Iterable<Item>[]): Generator<Item, undefined> {
  for (const part of parts) yield* part
  return undefined
}

/** Why this client does not get the zone; undefined if it does. */
function refusalOf({ allow, key }: ZoneCopy, { source, family }: ClientAddress, opened: OpenedQuery | undefined) {
  if (allow !== undefined && !isListed(allow, source, family)) return '"allow" does not list this address'
  if (opened === undefined) return key && 'the query is not signed'
  return opened.error === 0 ? undefined : formatTsigError(opened.error)
}

/**
 * Whether a query asks for a zone transfer. It looks only at the question and allocates nothing, because it is called for every query over
 * TCP.
 */
export function asksForZone(query: Uint8Array): boolean {
  let at = HEADER_OCTETS
  while (at < query.length && query[at] !== 0) at += query[at]! + 1
  if (at + 2 >= query.length || (query[2]! & 0xf8) !== 0) return false
  const qtype = (query[at + 1]! << 8) | query[at + 2]!
  return qtype === Rtype.AXFR || qtype === Rtype.IXFR
}

function soaOf(image: ZoneCopy['image']): Rr {
  return rrsetRecords(image, zoneSoa(image))[0]!
}

/** The records of a transfer, which starts and ends with the SOA record (RFC 5936 section 2.2). */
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

/** The size at which a message is ended. Compression pointers cannot refer to names after 16 KiB (RFC 1035 section 4.1.4). */
const MESSAGE_OCTETS = 16_000
/**
 * The most signatures in one message. That limits its work to about a millisecond, because other clients are answered between two messages.
 */
const MESSAGE_SIGNATURES = 20
