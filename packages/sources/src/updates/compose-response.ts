import type { Tsig } from '@windrose/answering'
import { composeMessage, EdnsOption, type Message, Opcode, queryMessage, Rcode, ROOT, Rtype } from '@windrose/dns'
import { UDP_PAYLOAD } from '@windrose/nameserver'
import type { UpdateOutcome } from './update-outcome.ts'

/**
 * The response to an UPDATE, before it is signed. `request` is undefined if it was unreadable. Only a client that has sent EDNS
 * may get an extended error (RFC 6891 7). Its text is cut so that the response is never truncated.
 */
export function composeResponse(
  id: number,
  request: Message | undefined,
  tsig: Tsig,
  outcome: UpdateOutcome,
): Uint8Array {
  const { edns: _, ...blank } = queryMessage({ qname: ROOT, qtype: Rtype.SOA, id })
  const questions = request?.questions.slice(0, 1) ?? []
  const response = { ...blank, qr: true, opcode: Opcode.UPDATE, rcode: outcome?.rcode ?? Rcode.NOERROR, questions }
  if (request?.edns === undefined) return composeMessage(response)
  const size = Math.min(UDP_PAYLOAD, Math.max(512, request.edns.payloadSize))
  const room =
    size - FIXED_OCTETS - (questions[0]?.qname.length ?? 0) - tsig.name.length - tsig.algorithm.length - tsig.mac.length
  const options =
    outcome === undefined
      ? []
      : [
          {
            code: EdnsOption.EXTENDED_ERROR,
            data: Buffer.concat([
              Buffer.of(0, outcome.infoCode),
              Buffer.from(outcome.reason).subarray(0, Math.max(0, room)),
            ]),
          },
        ]
  return composeMessage({
    ...response,
    edns: { payloadSize: UDP_PAYLOAD, version: 0, dnssecOk: request.edns.dnssecOk, options },
  })
}

/** The header, and the fixed fields of the zone, the OPT, the extended error and the TSIG record. */
const FIXED_OCTETS = 12 + 4 + 11 + 6 + 32
