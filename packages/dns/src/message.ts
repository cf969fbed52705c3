import type { Edns } from './edns.ts'
import type { Name } from './name.ts'
import type { Rr } from './rr.ts'

/**
 * A whole message as a value (RFC 1035 section 4.1), for tools, tests and other code outside the query path.
 *
 * The OPT record is in `edns` and not among the additional records, and `rcode` has all 12 bits. `z` is the reserved bit of the
 * header.
 */
export interface Message {
  readonly id: number
  readonly qr: boolean
  readonly opcode: number
  readonly aa: boolean
  readonly tc: boolean
  readonly rd: boolean
  readonly ra: boolean
  readonly z: boolean
  readonly ad: boolean
  readonly cd: boolean
  readonly rcode: number
  readonly questions: readonly Question[]
  readonly answers: readonly Rr[]
  readonly authorities: readonly Rr[]
  readonly additionals: readonly Rr[]
  readonly edns?: Edns
}

/** The question of a message (RFC 1035 section 4.1.2). */
export interface Question {
  readonly qname: Name
  readonly qtype: number
  readonly qclass: number
}

/** Flags in the second 16 bits of the header: RFC 1035 section 4.1.1, AD and CD from RFC 4035 section 3.2. */
export const HeaderFlag = {
  QR: 0x8000,
  AA: 0x0400,
  TC: 0x0200,
  RD: 0x0100,
  RA: 0x0080,
  Z: 0x0040,
  AD: 0x0020,
  CD: 0x0010,
} as const

/** The length of a message's header (RFC 1035 section 4.1.1). */
export const HEADER_OCTETS = 12
/** Maximum length of a message: over TCP the length field has 16 bits (RFC 1035 section 4.2.2). */
export const MESSAGE_OCTETS_MAX = 0xffff
