import { randomInt } from 'node:crypto'
import { composeMessage, formatRcode, type Name, Opcode, parseMessage, queryMessage, Rcode, Rtype } from '@windrose/dns'
import { exchangeUdp, type NoResponse, type ServerAddress } from '@windrose/dns-client'
import type { TsigKey } from '@windrose/nameserver'
import { TsigSession } from './tsig.ts'

/** The zone that a NOTIFY announces, and how to send it. */
export interface NotifyRequest {
  readonly apex: Name
  readonly key: TsigKey | undefined
  /** The source address, because secondaries accept NOTIFY only from known addresses. If undefined, the system chooses. */
  readonly from: string | undefined
  /** The clock, in milliseconds since 1970. */
  readonly now: () => number
}

/**
 * Notifies a secondary that a zone has changed (RFC 1996), and repeats this until it answers. Resolves to undefined if it accepted,
 * otherwise to the reason. Never rejects.
 */
export function sendNotify(
  secondary: ServerAddress,
  { apex, key, from, now }: NotifyRequest,
): Promise<string | undefined> {
  const id = randomInt(0x10000)
  const { edns: _, ...query } = queryMessage({ qname: apex, qtype: Rtype.SOA, id })
  const octets = composeMessage({ ...query, opcode: Opcode.NOTIFY, aa: true })
  let session: TsigSession | undefined
  return exchangeUdp(secondary, {
    compose: () => {
      session = key && new TsigSession(key, now)
      return session?.sign(octets) ?? octets
    },
    read: (answer) => {
      const parsed = parseMessage(answer)
      if ('malformed' in parsed || parsed.id !== id || !parsed.qr || parsed.opcode !== Opcode.NOTIFY) return undefined
      return { failure: parsed.rcode === Rcode.NOERROR ? session?.check(answer) : formatRcode(parsed.rcode) }
    },
    waitsMs: WAITS_MS,
    from,
    isBackground: true,
  }).then(
    ({ failure }) => failure,
    ({ cause }: NoResponse) => cause?.message ?? 'no answer',
  )
}

/** The wait after each attempt: six attempts within a minute. */
const WAITS_MS = [1000, 2000, 4000, 8000, 16_000, 32_000]
