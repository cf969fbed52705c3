import { type Name, Rtype } from '@windrose/dns'
import type { Answer } from '../answer.ts'
import { dnssecRecordsFor } from '../dnssec/dnssec-records.ts'
import type { Exchange } from '../exchange.ts'
import type { Runtime } from '../runtime.ts'
import { countSigned } from '../steered/answer-shape.ts'
import { RECORD_FIXED } from '../steered/compose-variant.ts'
import { excessOctets } from './write-response.ts'

/**
 * Leaves out the addresses at the end of a chain that do not fit, and signs the others. `last` is what the name that was just
 * visited adds to `whole`, whose signatures follow all other answers.
 */
export function shortenSigned(exchange: Exchange, runtime: Runtime, whole: Answer, owner: Name, last: Answer): Answer {
  const excess = last.spareAnswers === 0 ? 0 : excessOctets(exchange, runtime, whole)
  if (excess <= 0) return whole
  const { length } = last.answers
  const fitting = length - Math.ceil(excess / (RECORD_FIXED + last.answers[0]!.rdata.length))
  const dropped = Math.min(last.spareAnswers, length - countSigned(fitting, length))
  const kept = { ...last, answers: last.answers.slice(0, -dropped) }
  const renewed = dnssecRecordsFor(runtime, owner, exchange.query.qtype, kept).answers
  const records = whole.answers.filter(({ rtype }) => rtype !== Rtype.RRSIG)
  const earlier = whole.answers.slice(records.length, whole.answers.length - renewed.length)
  return { ...whole, answers: [...records.slice(0, -dropped), ...earlier, ...renewed] }
}
