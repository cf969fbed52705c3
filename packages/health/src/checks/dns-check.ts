import type { PortCheck } from './every-check.ts'
import type { TlsOptions } from './tls-options.ts'

/** One query to a name server, and the expected answer. */
export interface DnsCheck extends PortCheck {
  readonly type: 'dns'
  readonly transport: 'udp' | 'tcp'
  /** Sent as written, with or without a final dot. */
  readonly qname: string
  /** A mnemonic: `A`, `AAAA`, `SOA`. */
  readonly qtype: DnsCheckQtype
  /** The RD flag. */
  readonly recursionDesired: boolean
  /** Names of RCODEs. The response must have one of them. */
  readonly expectRcodes: readonly string[]
  /** Each must be the rdata of a record in the answer section, in presentation format. */
  readonly expectAnswers?: readonly string[]
  /** DNS over TLS (RFC 7858); with the transport `tcp`. */
  readonly tls?: TlsOptions
}

/** The types whose rdata the check can print in presentation format, and so compare. */
export const DNS_CHECK_QTYPES = ['A', 'AAAA', 'CAA', 'CNAME', 'MX', 'NS', 'PTR', 'SOA', 'SRV', 'TXT'] as const

export type DnsCheckQtype = (typeof DNS_CHECK_QTYPES)[number]

/** The RCODEs of RFC 1035 section 4.1.1 and of RFC 2136. */
export const DNS_CHECK_RCODES = [
  'NOERROR',
  'FORMERR',
  'SERVFAIL',
  'NXDOMAIN',
  'NOTIMP',
  'REFUSED',
  'YXDOMAIN',
  'YXRRSET',
  'NXRRSET',
  'NOTAUTH',
  'NOTZONE',
] as const
