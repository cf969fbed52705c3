import type { Exchange } from '../exchange.ts'

/** Info codes of extended DNS errors, which tell a person why a response looks as it does: RFC 8914 section 4. */
export const InfoCode = {
  OTHER: 0,
  STALE_ANSWER: 3,
  NOT_READY: 14,
  PROHIBITED: 18,
  NOT_AUTHORITATIVE: 20,
  NOT_SUPPORTED: 21,
} as const
export type InfoCode = (typeof InfoCode)[keyof typeof InfoCode]

/** Octets of the option: code, length, info code. */
export const EXTENDED_ERROR = 6

/**
 * Adds an extended error to the OPT of the response. Must be called before anything is written. Does nothing if the query has no
 * EDNS or its source is rate limited.
 */
export function addExtendedError({ query, reply }: Exchange, code: InfoCode): void {
  if (!query.edns || reply.isLimited) return
  if (reply.infoCode === 0) reply.optLength += EXTENDED_ERROR
  reply.infoCode = code
}
