import { createHmac, timingSafeEqual } from 'node:crypto'
import { equalNames, HEADER_OCTETS, type Name, Rclass, Rcode, Reader, Rtype, readName } from '@windrose/dns'
import type { CheckTsig, TsigKey } from '@windrose/nameserver'

/**
 * One side of an exchange signed with TSIG: a query, and the messages that answer it. Each signature also covers the one before
 * it (RFC 8945 5.3.1), so that a missing message is noticed.
 */
export class TsigSession {
  readonly #key: TsigKey
  readonly #now: () => number
  #lastMac: Uint8Array = new Uint8Array(0)
  /** Number of signatures by both sides. */
  #signatures = 0
  /** Messages since the last signature. */
  #unsigned: Uint8Array[] = []

  /** `now` is in milliseconds since 1970. */
  constructor(key: TsigKey, now: () => number) {
    this.#key = key
    this.#now = now
  }

  /** Adds the TSIG record to the next message. */
  sign(message: Uint8Array): Uint8Array {
    return this.#sign(message, encodeTimers(this.#now()), NO_ERROR)
  }

  /** Signs the answer to a query whose clock differs too much from ours: it has the query's time, then ours (RFC 8945 5.2.3). */
  signLate(message: Uint8Array, { timers }: Tsig): Uint8Array {
    return this.#sign(message, timers, encodeError(BADTIME, encodeTimers(this.#now()).subarray(0, 6)))
  }

  /** Signs the answer to a query whose signature is right, but truncated (RFC 8945 5.2.4). */
  signTruncated(message: Uint8Array): Uint8Array {
    return this.#sign(message, encodeTimers(this.#now()), encodeError(BADTRUNC))
  }

  /** Checks the next message of the answer. Returns undefined if it is valid so far, otherwise the problem. */
  check(message: Uint8Array): string | undefined {
    const tsig = findTsig(message)
    if (tsig === undefined) {
      if (this.#signatures < 2) return 'the answer is not signed: is the key allowed to transfer the zone there?'
      this.#unsigned.push(message)
      // At most 99 messages may be unsigned in a row (RFC 8945 5.3.1).
      return this.#unsigned.length > 99 ? 'signatures are missing' : undefined
    }
    if (tsig.error !== 0) return `the other side refused the key: ${formatTsigError(tsig.error)}`
    if (!equalNames(tsig.name, this.#key.name)) return 'the answer is signed with another key'
    if (this.verify(message, tsig) !== 0) return 'the signature is wrong'
    const seconds = this.lateness(tsig)
    return seconds === 0 ? undefined : `the clocks differ by ${seconds} s`
  }

  /** Whether the last message was signed, as required (RFC 8945 5.3.1). */
  get isComplete(): boolean {
    return this.#signatures >= 2 && this.#unsigned.length === 0
  }

  /**
   * Checks the signature of the next message (RFC 8945 5.2.2): 0, BADSIG, BADTRUNC, or FORMERR for an impossible length. If our key
   * made it, the following signatures also cover this one.
   */
  verify(message: Uint8Array, tsig: Tsig): number {
    const bare = Buffer.from(message.subarray(0, tsig.start))
    bare.writeUInt16BE(tsig.originalId, 0)
    bare.writeUInt16BE(bare.readUInt16BE(10) - 1, 10)
    const mac = this.#digest(bare, tsig.timers, encodeError(tsig.error, tsig.other))
    const { length } = tsig.mac
    if (length === 0) return BADSIG
    if (length > mac.length || length < Math.max(MAC_OCTETS_MIN, mac.length / 2)) return Rcode.FORMERR
    const expected = mac.subarray(0, length)
    if (!timingSafeEqual(expected, tsig.mac)) return BADSIG
    this.#keep(expected)
    return length < mac.length ? BADTRUNC : 0
  }

  /** Seconds by which the clocks differ if this is more than the other side allows, otherwise 0. */
  lateness({ timers }: Tsig): number {
    const difference = Math.abs(this.#now() / 1000 - timers.readUIntBE(0, 6))
    return difference > timers.readUInt16BE(6) ? Math.round(difference) : 0
  }

  #sign(message: Uint8Array, timers: Buffer, error: Buffer): Uint8Array {
    const mac = this.#digest(message, timers, error)
    this.#keep(mac)
    return withTsig(message, this.#key.name, algorithmName(this.#key), timers, mac, error)
  }

  /**
   * Computes the signature of a message. The first signature of each side covers all fields of its TSIG record, later ones only the time.
   */
  #digest(message: Uint8Array, timers: Buffer, error: Buffer): Uint8Array {
    const key = this.#key
    const before = this.#signatures === 0 ? [] : [u16(this.#lastMac.length), this.#lastMac, ...this.#unsigned]
    const variables = this.#signatures < 2 ? [key.name, CLASS_AND_TTL, algorithmName(key), timers, error] : [timers]
    const hash = createHmac(key.algorithm.slice('hmac-'.length), key.secret)
    for (const part of [...before, message, ...variables]) hash.update(part)
    return hash.digest()
  }

  #keep(mac: Uint8Array): void {
    this.#lastMac = mac
    this.#signatures++
    this.#unsigned = []
  }
}

/** A signed query. `session` is set if one of our keys made the signature. `error` is a TSIG error, FORMERR or 0. */
export interface OpenedQuery {
  readonly tsig: Tsig
  readonly session?: TsigSession
  readonly key?: TsigKey
  readonly error: number
}

/**
 * Finds the key that signed a query (RFC 8945 5.2); undefined if the query has no TSIG record. `now` returns milliseconds since
 * 1970.
 */
export function openQuery(query: Uint8Array, keys: readonly TsigKey[], now: () => number): OpenedQuery | undefined {
  const tsig = findTsig(query)
  if (tsig === undefined) return undefined
  const named = keys.filter((key) => equalNames(key.name, tsig.name) && equalNames(algorithmName(key), tsig.algorithm))
  for (const key of named) {
    const session = new TsigSession(key, now)
    const error = session.verify(query, tsig)
    if (error === Rcode.FORMERR) return { tsig, error }
    if (error !== BADSIG) return { tsig, session, key, error: session.lateness(tsig) === 0 ? error : BADTIME }
  }
  return { tsig, error: named.length === 0 ? BADKEY : BADSIG }
}

/** Checks the TSIG record of a query for the name server, which has no cryptography of its own. */
export const checkTsig: CheckTsig = (query, keys, now) => {
  const opened = openQuery(query, keys, () => now * 1000)
  if (opened === undefined || opened.error === Rcode.FORMERR) return undefined
  const { tsig, session, key, error } = opened
  return {
    isAccepted: error === 0,
    key,
    octets: tsig.name.length + tsig.algorithm.length + TSIG_REST,
    sign: (answer) => {
      if (session === undefined) {
        return withTsig(answer, tsig.name, tsig.algorithm, tsig.timers, new Uint8Array(0), encodeError(error))
      }
      if (error === BADTRUNC) return session.signTruncated(answer)
      return error === 0 ? session.sign(answer) : session.signLate(answer, tsig)
    },
  }
}

/** A parsed TSIG record, with its position in the message. */
export interface Tsig {
  readonly start: number
  readonly name: Name
  readonly algorithm: Name
  /** Time signed and fudge. */
  readonly timers: Buffer
  readonly mac: Uint8Array
  readonly originalId: number
  readonly error: number
  readonly other: Uint8Array
}

/** Reads the last record of a message if it is a TSIG, which belongs to the additional section (RFC 8945 5.1). */
function findTsig(message: Uint8Array): Tsig | undefined {
  const reader = new Reader(message)
  reader.skip(4)
  const questions = reader.u16()
  const others = reader.u16() + reader.u16()
  const records = others + reader.u16()
  for (let i = 0; i < questions; i++) {
    reader.name()
    reader.skip(4)
  }
  let start = HEADER_OCTETS
  for (let i = 0; i < records && !reader.short; i++) {
    start = reader.position
    const name = reader.name()
    const rtype = reader.u16()
    reader.skip(6)
    const length = reader.u16()
    if (i < records - 1 || i < others || rtype !== Rtype.TSIG) {
      reader.skip(length)
      continue
    }
    const algorithm = reader.name()
    const timers = Buffer.from(reader.take(8))
    const mac = reader.take(reader.u16())
    const originalId = reader.u16()
    const error = reader.u16()
    const other = reader.take(reader.u16())
    if (reader.short) return undefined
    return { start, name, algorithm, timers, mac, originalId, error, other }
  }
  return undefined
}

function withTsig(
  message: Uint8Array,
  name: Name,
  algorithm: Name,
  timers: Buffer,
  mac: Uint8Array,
  error: Buffer,
): Uint8Array {
  const rdata = Buffer.concat([algorithm, timers, u16(mac.length), mac, message.subarray(0, 2), error])
  const record = Buffer.concat([name, u16(Rtype.TSIG), CLASS_AND_TTL, u16(rdata.length), rdata])
  const signed = Buffer.concat([message, record])
  signed.writeUInt16BE(signed.readUInt16BE(10) + 1, 10)
  return signed
}

function algorithmName({ algorithm }: TsigKey): Name {
  return readName(`${algorithm}.`) as Name
}

function u16(value: number): Buffer {
  return Buffer.of(value >> 8, value & 0xff)
}

function encodeTimers(now: number): Buffer {
  const timers = Buffer.alloc(8)
  timers.writeUIntBE(Math.floor(now / 1000), 0, 6)
  timers.writeUInt16BE(FUDGE_S, 6)
  return timers
}

function encodeError(error: number, other: Uint8Array = new Uint8Array(0)): Buffer {
  return Buffer.concat([u16(error), u16(other.length), other])
}

/** Maximum difference between the clocks: RFC 8945 10. */
const FUDGE_S = 300
/** Class ANY, TTL 0. */
const CLASS_AND_TTL: Buffer = Buffer.of(0, Rclass.ANY, 0, 0, 0, 0)
const NO_ERROR: Buffer = encodeError(0)
/** Octets of type, class, TTL and length, the fixed rdata fields, the longest signature (SHA-512), and a time. */
const TSIG_REST = 10 + 16 + 64 + 6
/** The shortest signature that is accepted (RFC 8945 5.2.2.1). */
const MAC_OCTETS_MIN = 10
/** The error codes of TSIG (RFC 8945 3). */
const BADSIG = 16
const BADKEY = 17
const BADTIME = 18
const BADTRUNC = 22
const ERRORS: ReadonlyMap<number, string> = new Map([
  [BADSIG, 'BADSIG, the secrets differ'],
  [BADKEY, 'BADKEY, unknown key'],
  [BADTIME, 'BADTIME, the clocks differ'],
  [BADTRUNC, 'BADTRUNC, the signature is truncated'],
  [Rcode.FORMERR, 'FORMERR, the signature has an invalid length'],
])

/** Explains a TSIG error code. */
export function formatTsigError(error: number): string {
  return ERRORS.get(error) ?? `error ${error}`
}
