import { randomInt } from 'node:crypto'
import { connect, type Socket } from 'node:net'
import {
  composeMessage,
  equalNames,
  formatRcode,
  formatRr,
  isNewerSerial,
  type Name,
  parseMessage,
  queryMessage,
  type Rr,
  Rtype,
  readSoa,
  type SoaTimes,
} from '@windrose/dns'
import type { ServerAddress } from '@windrose/dns-client'
import { FrameReader, frameMessage } from '@windrose/dns-client'
import type { TsigKey } from '@windrose/nameserver'
import { TsigSession } from './tsig.ts'

/** Which zone to transfer from a primary, and how. */
export interface ZoneRequest {
  readonly apex: Name
  readonly key: TsigKey | undefined
  /** The serial of the present copy; undefined if there is none. */
  readonly serial: number | undefined
  /** The serial of a newer copy that was refused, and is not transferred again. */
  readonly refused?: number | undefined
  /** The own address to connect from; by default the system chooses. */
  readonly from?: string | undefined
  /** The clock, in milliseconds since 1970. */
  readonly now: () => number
  /** Ends the transfer as failed. */
  readonly signal?: AbortSignal | undefined
}

/** The result of asking a primary: the copy is current, a new one has arrived, or the transfer has failed. */
export type ReceivedZone =
  | ({ readonly kind: 'current' } & SoaTimes)
  /** `text` is a master file. */
  | ({ readonly kind: 'new'; readonly text: string } & SoaTimes)
  | { readonly kind: 'failed'; readonly reason: string }

/** Limits for a transfer, so that a faulty or hostile primary cannot use up time or memory. */
const QUIET_MAX_MS = 10_000
const WHOLE_MAX_MS = 600_000
const OCTETS_MAX = 128 << 20

/**
 * Asks a primary for the serial of a zone. If it is newer than ours, transfers the whole zone (AXFR, RFC 5936) over the same TCP
 * connection. Never rejects.
 */
export async function receiveZone(primary: ServerAddress, request: ZoneRequest): Promise<ReceivedZone> {
  const socket = connect({
    host: primary.address,
    port: primary.port,
    signal: request.signal,
    ...(request.from && { localAddress: request.from }),
  })
  const late = setTimeout(() => socket.destroy(new Error('the transfer took too long')), WHOLE_MAX_MS)
  socket.setTimeout(QUIET_MAX_MS, () => socket.destroy(new Error('no answer')))
  try {
    const messages = readMessages(socket)
    const times = readSoa((await ask(socket, messages, Rtype.SOA, request)).soa)
    if (times.serial === request.serial || times.serial === request.refused) return { kind: 'current', ...times }
    if (request.serial !== undefined && !isNewerSerial(times.serial, request.serial)) {
      // Another primary may have a newer copy.
      throw new Error(
        `its serial ${times.serial} is older than ${request.serial} here: raise it there, or run "windrose zone retransfer"`,
      )
    }
    const { soa, text } = await ask(socket, messages, Rtype.AXFR, request)
    return { kind: 'new', text, ...readSoa(soa) }
  } catch (error) {
    return { kind: 'failed', reason: (error as Error).message }
  } finally {
    clearTimeout(late)
    socket.destroy()
  }
}

/** Returns the SOA record, and all records up to the final SOA (RFC 5936 2.2) as a master file. */
async function ask(
  socket: Socket,
  messages: AsyncGenerator<Uint8Array, undefined>,
  qtype: number,
  { apex, key, now }: ZoneRequest,
): Promise<{ readonly soa: Rr; readonly text: string }> {
  const id = randomInt(0x10000)
  const { edns: _, ...query } = queryMessage({ qname: apex, qtype, id })
  const session = key === undefined ? undefined : new TsigSession(key, now)
  const octets = composeMessage(query)
  socket.write(frameMessage(session?.sign(octets) ?? octets))
  let soa: Rr | undefined
  // The text of a master file takes a tenth of the memory of record objects, and Buffers take much less than concatenated
  // strings.
  const text: Buffer[] = []
  for (;;) {
    const { value: message } = await messages.next()
    if (message === undefined) throw new Error('the connection ended too early')
    const parsed = parseMessage(message)
    if ('malformed' in parsed) throw new Error(`malformed answer: ${parsed.malformed}`)
    if (parsed.id !== id || !parsed.qr) throw new Error('the response does not match the query')
    const flaw = session?.check(message)
    if (parsed.rcode !== 0) throw new Error(flaw ?? `the primary answered ${formatRcode(parsed.rcode)}`)
    if (flaw !== undefined) throw new Error(flaw)
    const [first] = parsed.answers
    const last = parsed.answers.at(-1)
    if (soa === undefined && (first === undefined || !isSoaOf(first, apex))) {
      throw new Error('the primary does not have this zone')
    }
    const isWhole = qtype === Rtype.SOA || (last !== undefined && last !== (soa ?? first) && isSoaOf(last, apex))
    soa ??= first!
    const records = isWhole && qtype !== Rtype.SOA ? parsed.answers.slice(0, -1) : parsed.answers
    for (const record of records) text.push(Buffer.from(`${formatRr(record)}\n`, 'latin1'))
    if (!isWhole) continue
    if (session?.isComplete === false) throw new Error('the last message is not signed')
    return { soa, text: Buffer.concat(text).toString('latin1') }
  }
}

/** Yields the received messages. */
async function* readMessages(socket: Socket): AsyncGenerator<Uint8Array, undefined> {
  const frames = new FrameReader()
  let total = 0
  for await (const chunk of socket as AsyncIterable<Buffer>) {
    total += chunk.length
    if (total > OCTETS_MAX) throw new Error(`the zone is larger than ${OCTETS_MAX >> 20} MiB`)
    yield* frames.read(chunk)
  }
  return undefined
}

function isSoaOf({ rtype, owner }: Rr, apex: Name): boolean {
  return rtype === Rtype.SOA && equalNames(owner, apex)
}
